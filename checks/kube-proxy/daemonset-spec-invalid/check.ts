import { DaemonSet, Node } from 'kubefault/resources';
import {
  allowsNode,
  changeProxy,
  defineCheck,
  excerpt,
  flagValue,
  formatTaint,
  groupBy,
  isVirtualNode,
  misspelt,
  mountedFile,
  patch,
  plural,
  podOfDaemonSet,
  toRef,
  untolerated,
} from 'kubefault/sdk';

/** Matches the program, also within a shell script, and not a path such as `/var/lib/kube-proxy/config.conf`. */
const program = /(?:^|[\s/])kube-proxy(?=\s|$)/;

export default defineCheck({
  version: 1,
  title: 'Every kube-proxy DaemonSet has the command, volumes, privileges and tolerations that it needs',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/reference/command-line-tools-reference/kube-proxy/',
  subject: DaemonSet,
  ignores: ['being-deleted'],
  reads: [Node],
  messages: {
    podNetwork: 'does not set hostNetwork: true, so no Node gets rules for Services',
    notTolerated: 'does not tolerate the taint {taint}, so {nodes} without a kube-proxy',
    otherProgram: 'starts {program}, which is not kube-proxy, and {unready}',
    fileOutside: 'sets --{flag} to {path}, which no volume provides, and {unready}',
    notPrivileged: 'runs kube-proxy without privileged: true or NET_ADMIN, and {unready}',
  },
  repair: 'Correct the Pod template of the DaemonSet, or install kube-proxy again.',

  examine(daemonSet, { cannotTell, list, report, skip }) {
    const { metadata, spec, status } = daemonSet;
    if (metadata.namespace !== 'kube-system' || metadata.name !== 'kube-proxy') return skip('is not kube-proxy');
    const template = spec?.template?.spec ?? {};
    const container = template.containers?.find(({ name }) => name === 'kube-proxy') ?? template.containers?.[0];
    if (!container) return cannotTell('has no container');
    const { desiredNumberScheduled: desired, numberReady: ready } = status ?? {};
    if (desired === undefined || ready === undefined) return cannotTell('its status is not known');
    const pod = podOfDaemonSet(daemonSet);
    const nodes = list(Node).filter(node => !isVirtualNode(node) && allowsNode(pod, node));
    // GKE has such a DaemonSet beside kube-proxy as static Pods.
    if (desired === 0 && nodes.length === 0) return skip('matches no Node');
    const setting = (fields: readonly string[], right: object | undefined, warning?: string) => ({
      fields,
      repair: () =>
        right && {
          ...changeProxy(daemonSet, patch(daemonSet, { spec: { template: { spec: right } } })),
          ...(warning && { warning }),
        },
    });
    const inContainer = (fields: object): object => ({ containers: [{ name: container.name, ...fields }] });
    if (!template.hostNetwork) report('podNetwork', {}, setting(['hostNetwork'], { hostNetwork: true }));

    const tainted = nodes.flatMap(node => untolerated(pod, node).map(taint => ({ node, taint: formatTaint(taint) })));
    for (const [taint, found] of groupBy(tainted, ({ taint }) => taint)) {
      const data = { taint, nodes: found.length === 1 ? '1 Node is' : `${found.length} Nodes are` };
      report('notTolerated', data, {
        ...setting(['tolerations'], { tolerations: [{ operator: 'Exists' }] }),
        key: taint,
        related: found.slice(0, 20).map(({ node }) => toRef(node)),
      });
    }

    // If all Pods are Ready, kube-proxy has all that it needs, even if the DaemonSet looks unusual.
    if (ready >= desired) return;
    const unready = `${plural(desired - ready, 'Pod')} of ${desired} ${desired - ready === 1 ? 'is' : 'are'} not Ready`;
    const { command = [], args = [], securityContext } = container;
    const isMisspelt = misspelt(command[0]?.split('/').at(-1) ?? '', ['kube-proxy']) !== undefined;
    const corrected = [command[0]?.replace(/[^/]*$/, 'kube-proxy'), ...command.slice(1)];
    if (command.length > 0 && !command.concat(args).some(text => program.test(text)))
      report(
        'otherProgram',
        { program: excerpt(command[0] ?? '', 100), unready },
        setting(['command'], isMisspelt ? inContainer({ command: corrected }) : undefined),
      );
    for (const flag of ['config', 'kubeconfig']) {
      const path = flagValue(container, flag);
      if (path?.startsWith('/') && !mountedFile(template, container, path))
        report(
          'fileOutside',
          { flag, path: excerpt(path), unready },
          { key: flag, fields: ['command', 'args', 'volumes', 'volumeMounts'] },
        );
    }
    const canChangeRules = securityContext?.privileged || securityContext?.capabilities?.add?.includes('NET_ADMIN');
    if (!canChangeRules)
      report(
        'notPrivileged',
        { unready },
        setting(
          ['securityContext'],
          inContainer({ securityContext: { privileged: true, allowPrivilegeEscalation: null } }),
          'Makes kube-proxy privileged, as installers do, and replaces its Pods.',
        ),
      );
  },
});
