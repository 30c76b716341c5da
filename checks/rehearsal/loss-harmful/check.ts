import { Cluster } from 'kubefault/resources';
import { defineCheck, findClusterDns, formatRef, groupBy, joinSome, plural, toRef } from 'kubefault/sdk';
import {
  failsClosed,
  isReported,
  outcomeOf,
  rehearsed,
  Stage,
  shortageOf,
  showOutcomes,
  type Webhook,
} from 'kubefault/sdk/rehearsal';
import { controlPlaneAfter, outageOf, recoveryOf } from './facts.ts';

const self = 'rehearsal/loss-harmful';

export default defineCheck({
  version: 1,
  title: 'A loss of Nodes leaves the cluster working, and every workload gets its Pods back',
  severity: 'high',
  profile: 'rehearsal',
  addedIn: '0.2.0',
  reference: 'https://kubernetes.io/docs/concepts/architecture/nodes/#node-controller',
  subject: Cluster,
  reads: rehearsed,
  messages: {
    etcdQuorum: {
      text: 'loses the quorum of etcd with {nodes}: {left} of {members} left, {needed} needed',
      repair: 'Run three or five members of etcd, in three zones. Without a quorum, no Pod is replaced.',
    },
    noApiServer: {
      text: 'loses every API server with {nodes}',
      repair: 'Run the control plane on several Nodes, in several zones. Without an API server, no Pod is replaced.',
    },
    down: 'is down for good after the loss of {nodes}: {reason}',
    staysShort: 'stays short after the loss of {nodes}: {reason}',
    mayStayShort: { text: 'can stay short after the loss of {nodes}: {reason}', confidence: 'suspected' },
    yields: {
      text: 'has a negative priority, and stays short after the loss of {nodes}: {reason}',
      severity: 'medium',
    },
    interrupted: { text: 'has no Ready Pod for {time} after the loss of {nodes}', severity: 'medium' },
    dnsInterrupted: 'leaves the cluster without DNS for {time} after the loss of {nodes}',
    webhookDown: {
      text: 'loses all Pods of webhook {webhook} with {nodes}. With failurePolicy Fail, the API server refuses its requests until a Pod is back',
      severity: 'medium',
    },
  },
  repair: 'Run several replicas, and spread them over Nodes and zones with topologySpreadConstraints.',
  causedBy: { [self]: 'related' },

  examine(cluster, context) {
    const { report, settings } = context;
    if (settings.rehearsal?.action !== 'loss') return context.skip('has no loss to rehearse');
    const stage = new Stage(settings.rehearsal, context);
    const nodes = joinSome(
      stage.nodes.map(({ name }) => name),
      3,
    );
    const alone = { standsAlone: true, notCausedBy: [self] };

    const { etcd, hasApiServer, notes } = controlPlaneAfter(stage);
    const hasQuorum = !etcd || etcd.left >= etcd.needed;
    if (!hasQuorum) report('etcdQuorum', { ...etcd, members: plural(etcd.members, 'member'), nodes }, alone);
    else if (!hasApiServer) report('noApiServer', { nodes }, alone);
    const hasControlPlane = hasQuorum && hasApiServer;

    const outcome = outcomeOf(stage, stage.nodes, recoveryOf(stage, hasControlPlane));
    showOutcomes(stage, [outcome], notes);
    const dns = findClusterDns(settings, context);
    for (const effect of outcome.effects.filter(({ workload }) => isReported(stage.change, workload))) {
      const { workload: on, pods, missing, setback, isChance } = effect;
      const isPlaceholder = pods.every(({ pod }) => (pod.spec?.priority ?? 0) < 0);
      const time = outageOf(effect, stage);
      if (setback) {
        const isDown = pods.every(pod => !pod.isReady || missing.includes(pod));
        const message = isPlaceholder ? 'yields' : isChance ? 'mayStayShort' : isDown ? 'down' : 'staysShort';
        const cause = hasControlPlane
          ? { ...alone, related: setback.cause ? [setback.cause] : [] }
          : { related: [toRef(cluster)] };
        report(
          message,
          { nodes, reason: shortageOf(effect) },
          { on, standsAlone: true, ...cause, repair: () => setback.repair },
        );
      } else if (time !== undefined && !isPlaceholder) {
        const isAllOfDns =
          pods.some(({ pod }) => dns.includes(pod)) &&
          dns.ready().every(({ spec }) => stage.nodes.some(({ name }) => name === spec?.nodeName));
        report(isAllOfDns ? 'dnsInterrupted' : 'interrupted', { nodes, time }, { ...alone, on });
      }
    }

    const isLost = (webhook: Webhook): boolean => {
      const ready = (webhook.servers ?? []).filter(({ isReady }) => isReady);
      return failsClosed(webhook) && ready.length > 0 && ready.every(({ home }) => stage.nodes.includes(home));
    };
    for (const webhooks of groupBy(stage.webhooks.filter(isLost), ({ of }) => formatRef(of)).values()) {
      const webhook = joinSome(
        webhooks.map(({ spec }) => spec.name ?? ''),
        2,
      );
      report('webhookDown', { webhook, nodes }, { ...alone, on: (webhooks[0] as Webhook).of });
    }
  },
});
