import { ControlPlaneMachines, vitalComponents } from 'kubefault/documents';
import { Cluster, Node } from 'kubefault/resources';
import { defineCheck, etcdComplaintOn, excerpt, joinSome, type Repair, staticPodOn } from 'kubefault/sdk';
import { expiredFiles, isExpected, missingFiles, silentMachines, stoppedUnit, unknownFlag } from './facts.ts';
import * as repairs from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'No Node keeps etcd or the API server from running while the API or the Node is silent',
  severity: 'critical',
  profile: 'platform',
  addedIn: '0.2.0',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/',
  subject: Cluster,
  reads: [Node],
  documents: [ControlPlaneMachines],
  messages: {
    nodeStopped: {
      text: 'is a container in state {state}',
      repair: 'Start the container {node}.',
    },
    unitStopped: {
      text: 'cannot start {components}: the systemd unit {unit} is {state}{reason}',
      repair: 'Correct the error in the log of {unit} on Node {node}, then restart the unit.',
    },
    certificatesExpired: {
      text: 'has certificates of the control plane that have expired: {files}',
      repair:
        'Renew the certificates on Node {node}, then restart its static Pods. A certificate authority needs a manual rotation.',
    },
    manifestMissing: {
      text: 'has no manifest in {folder}',
      repair:
        'Move {component}.yaml back to {folder} on Node {node}, or correct staticPodPath in /var/lib/kubelet/config.yaml.',
    },
    manifestBroken: {
      text: 'is not started, because {file} does not parse: {error}',
      repair: 'Correct {file} on Node {node}. The kubelet reads the file again within 20 seconds.',
    },
    unknownFlag: {
      text: 'ends at its start, because {component} does not know the flag --{flag}',
      repair: 'Correct or remove --{flag} in {file} on Node {node}.',
    },
    fileMissing: {
      text: 'needs {path}{flag}, but the Node has no file {hostPath}',
      repair: 'Restore {hostPath} on Node {node}, or correct the path in {file}.',
    },
    fileNotMounted: {
      text: 'needs {path}{flag}, which exists on the Node, but is not mounted in the container',
      repair: 'Add a hostPath volume and a volumeMount for {path} to {file} on Node {node}.',
    },
    frozen: {
      text: 'does not answer, because a signal has stopped its process',
      repair: 'Send the signal CONT to {component} on Node {node}.',
    },
    notStarted: {
      text: 'is not started by the kubelet: {line}',
      repair: 'Correct what the error names, in {file} or on Node {node}.',
    },
    ended: {
      text: 'has ended, and its log says: {line}',
      repair: 'Correct what the line names, in {file} or on Node {node}. The whole log is in /var/log/pods.',
    },
  },

  examine(cluster, { cannotTell, list, read, report }) {
    for (const machine of silentMachines(cluster, { cannotTell, list, read })) {
      const { node, stopped, folder = '/etc/kubernetes/manifests', kubeletFailure } = machine;
      const onNode = (repair: () => Repair) => ({ on: { kind: 'Node', name: node }, repair });
      if (stopped) {
        report(
          'nodeStopped',
          { state: stopped, node },
          onNode(() => repairs.startContainer(machine)),
        );
        continue;
      }
      const expired = expiredFiles(machine);
      const renew = onNode(() => repairs.renewAndRestart(node, folder, expired));
      if (expired.length > 0) report('certificatesExpired', { files: joinSome(expired, 3), node }, renew);

      const expected = vitalComponents.filter(component => isExpected(machine, component));
      const absent = expected.filter(component => machine[component]?.process === 'absent');
      const unit = stoppedUnit(machine, absent);
      const reason = unit?.unit === 'kubelet' && kubeletFailure ? `: ${excerpt(kubeletFailure, 300)}` : '';
      if (unit) {
        const start = onNode(() => repairs.startUnit(node, unit));
        report('unitStopped', { ...unit, components: absent.join(' and '), reason, node }, start);
      }

      // During an outage, control-plane/api-server-down reports an API server that has ended because of etcd.
      const isEtcdReported =
        cluster.outage !== undefined || absent.includes('etcd') || machine.etcd?.process === 'frozen';
      for (const component of expected) {
        const found = machine[component] ?? {};
        const { process, manifests = [], log, kubeletError } = found;
        const [first] = manifests;
        const { file = `${folder}/${component}.yaml`, error } = manifests.find(({ pod }) => pod) ?? first ?? {};
        const on = staticPodOn(machine, component);
        const at = (build: repairs.OfComponent, path = file) => ({ on, repair: () => build(machine, component, path) });
        const data = { component, node, file, folder };
        const flag = unknownFlag(found);
        const missing = missingFiles(found);
        for (const { message, ...names } of missing)
          report(message, { ...data, ...names }, { ...at(repairs.correctPath, names.path), key: names.path });
        if (flag) report('unknownFlag', { ...data, ...flag }, at(repairs.correctFlag, flag.file));
        else if (process === 'frozen') report('frozen', data, at(repairs.resume));
        else if (process === undefined) cannotTell(`Node ${node} does not show whether ${component} runs`);
        else if (process === 'running' || missing.length > 0 || unit?.unit === component) continue;
        else if (!first) report('manifestMissing', data, at(repairs.findManifest));
        else if (error) report('manifestBroken', { ...data, error }, at(repairs.showFile));
        // The stopped kubelet or container runtime is the cause. The log only explains the last exit.
        else if (unit) continue;
        else if (kubeletError)
          report('notStarted', { ...data, line: excerpt(kubeletError, 400) }, at(repairs.showKubelet));
        else if (component === 'kube-apiserver' && isEtcdReported && etcdComplaintOn(machine)) continue;
        else if (log?.end && !log.isOutdated)
          report('ended', { ...data, line: excerpt(log.end, 400) }, at(repairs.correctFlag));
        else cannotTell(`${component} does not run on Node ${node}, and no log names a reason yet`);
      }
    }
  },
});
