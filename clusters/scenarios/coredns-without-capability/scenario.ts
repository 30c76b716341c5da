import { defineScenario } from 'kubefault/testing';
import { resolvesServices } from '../add-ons-work.ts';

const coredns = 'Deployment kube-system/coredns';
const deployment = ['-n', 'kube-system', 'patch', 'deployment', 'coredns', '--type=json', '-p'];
const path = '/spec/template/spec/containers/0/securityContext/capabilities/add';

export default defineScenario({
  title: 'The new Pods of CoreDNS may not use port 53, because their container lacks a capability',
  fails: {
    'dns/coredns-start-denied': [{ on: coredns, message: 'denied' }],
    'dns/coredns-crash-looping': [{ on: coredns, message: 'crashes' }],
    'workload/crash-loop-back-off': [{ on: coredns, message: 'backOff' }],
    'rollout/progress-deadline-exceeded': [{ on: coredns, message: ['unfinished', 'exceeded'] }],
  },
  mayFail: { 'workload/container-start-error': 'some versions of the container runtime report the refusal themselves' },
  fault: ({ kubectl }) => kubectl([...deployment, JSON.stringify([{ op: 'remove', path }])]),
  works: resolvesServices,
  repair: ({ kubectl }) => kubectl([...deployment, JSON.stringify([{ op: 'add', path, value: ['NET_BIND_SERVICE'] }])]),
});
