import type { Pod } from 'kubefault/resources';
import {
  type Container,
  changeFlags,
  componentOf,
  describe,
  kubeadmFile,
  manifestOf,
  misspelt,
  mountedFile,
  type Repair,
} from 'kubefault/sdk';

/** Corrects a misspelt folder. Otherwise, the flag gets the file of kubeadm, if the container mounts that file. */
export function useMountedFiles(
  pod: Pod,
  container: Container,
  missing: readonly { readonly flag: string; readonly path: string }[],
): Repair {
  const mounts = (container.volumeMounts ?? []).flatMap(({ mountPath }) => mountPath ?? []);
  const flags: Record<string, string> = {};
  for (const { flag, path } of missing) {
    const folder = path.slice(0, path.lastIndexOf('/'));
    const candidates = [
      misspelt(folder, mounts)?.concat(path.slice(folder.length)),
      misspelt(path, mounts),
      kubeadmFile(componentOf(pod) ?? '', flag),
    ];
    const mounted = candidates.find(candidate => candidate && mountedFile(pod.spec ?? {}, container, candidate));
    if (!mounted) return { look: describe(pod) };
    flags[flag] = mounted;
  }
  return changeFlags(manifestOf(pod), flags, 'If the present path is right, add a hostPath volume instead.');
}
