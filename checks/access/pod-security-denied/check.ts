import { EventsOf } from 'kubefault/documents';
import { Job, Namespace, Pod } from 'kubefault/resources';
import { defineCheck, describeRefused, excerpt, refusedWorkloads, workloads } from 'kubefault/sdk';
import { repairOf } from './repair.ts';

/** `violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (...), ...` */
const violation = /violates PodSecurity "([^"]+)": (.*)/s;

export default defineCheck({
  version: 1,
  title: 'No Pod is rejected by Pod Security Admission',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/security/pod-security-admission/',
  subject: Namespace,
  ignores: ['being-deleted'],
  reads: [...workloads, Job, Pod],
  documents: [EventsOf],
  options: {
    window: { description: 'Older FailedCreate events are ignored', type: 'string', format: 'duration', default: '1h' },
  },
  fields: ['securityContext', 'hostNetwork', 'hostPID', 'hostIPC', 'hostPath', 'hostPort'],
  messages: {
    refused: {
      text: 'enforces PodSecurity {standard}, which {pods} violate: {fields}',
      repair: 'Correct the fields that the message names in the Pod template of {workload}.',
    },
  },

  examine(namespace, { cannotTell, list, older, options, read, report }) {
    const { name } = namespace.metadata;
    const isViolation = (message: string): boolean => violation.test(message);
    const { refused, unclear } = refusedWorkloads(name, isViolation, { list, older, read }, options.window);
    const [first, ...others] = refused;
    if (first) {
      const [, standard = '', fields = ''] = violation.exec(first.message) ?? [];
      const { pods, workload, since, related } = describeRefused([first, ...others]);
      return report(
        'refused',
        { standard, pods, fields: excerpt(fields, 300), workload },
        { since, related, repair: () => repairOf(namespace, refused) },
      );
    }
    if (unclear.length > 0) cannotTell('a workload may lack Pods, and no recent event reports the reason');
  },
});
