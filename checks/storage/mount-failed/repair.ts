import type { Pod } from 'kubefault/resources';
import { describe, type Repair } from 'kubefault/sdk';

/** Advice by the words of the problem. The first row that matches wins. */
const advices: readonly (readonly [pattern: RegExp, advice: string])[] = [
  [/hostPath/, 'Correct the hostPath, or run the Pod on a Node that has the path. A new, empty directory has no data.'],
  [/CSI/, 'Start or repair the CSI node plugin on the Node of the Pod.'],
  [
    /device is busy/,
    'Find what holds the device on the Node. If multipathd holds the device, add the device to the blacklist in /etc/multipath.conf.',
  ],
  [/superblock|fsck/, 'Check fsType of the volume. Take a snapshot of the disk before you repair its filesystem.'],
  [/mount helper/, 'Install the client of the filesystem on the Node, such as nfs-common or cifs-utils.'],
  [/permission denied/, 'Allow the Node in the export of the server, or correct the credentials of the volume.'],
  [/its server/, 'Correct the address of the server in the volume, or make the server reachable from the Node.'],
];

export const repairOf = (pod: Pod, problem: string): Repair => ({
  look: describe(pod),
  advice: advices.find(([pattern]) => pattern.test(problem))?.[1],
});

/** The fields of a Pod template whose change can cause this failure. */
export const volumeFields = (message: string): readonly string[] =>
  message.includes('hostPath') ? ['hostPath'] : ['spec.volumes'];
