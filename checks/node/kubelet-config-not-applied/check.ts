import { NodeSettings } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { command, defineCheck, onNode, type Repair, settingsOfMachine, systemdUnits } from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every kubelet was restarted after its last change',
  severity: 'low',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [NodeSettings],
  messages: {
    configChanged: 'has a kubelet that was not restarted after its configuration changed at {changed}',
    versionChanged: {
      text: 'runs kubelet {running}, although {installed} is installed',
      severity: 'medium',
    },
    unitChanged: 'has a changed kubelet.service that systemd has not reloaded (NeedDaemonReload)',
  },
  repair: 'Reload systemd on Node {object.name}, and restart the kubelet.',

  examine(node, { cannotTell, derive, read, report, skip }) {
    const settings = settingsOfMachine(node, { cannotTell, derive, read, skip });
    if (!settings) return;
    const { kubeletConfigChanged, kubeletVersion = '' } = settings;
    const unit = systemdUnits(settings).get('kubelet');
    if (!unit) return skip('has no systemd unit kubelet');
    // systemd prints `Thu 2026-01-01 09:00:00 UTC`.
    const started = Date.parse(unit.get('ActiveEnterTimestamp')?.replace(/^\w+ (\S+) (\S+) UTC$/, '$1T$2Z') ?? '');
    if (Number.isNaN(started)) return cannotTell('the start time of its kubelet could not be read');
    const changed = Number(kubeletConfigChanged) * 1000;
    const fix = onNode(node.metadata.name, command`systemctl daemon-reload && systemctl restart kubelet`);
    const repair = (): Repair => ({
      fix,
      warning: 'Applies the change. If the change has an error, the kubelet stays down.',
    });
    if (changed > started) report('configChanged', { changed: new Date(changed).toISOString() }, { repair });
    if (unit.get('NeedDaemonReload') === 'yes') report('unitChanged', {}, { repair });
    const [running, installed] = [
      node.status?.nodeInfo?.kubeletVersion ?? '',
      kubeletVersion.replace('Kubernetes ', ''),
    ];
    if (installed && running && installed !== running)
      report(
        'versionChanged',
        { running, installed },
        {
          repair: () => ({
            fix,
            warning: 'If the minor version changes, upgrade the control plane and drain the Node first.',
          }),
        },
      );
  },
});
