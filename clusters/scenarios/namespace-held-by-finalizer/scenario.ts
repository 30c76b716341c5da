import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A namespace is deleted while one of its objects has a finalizer that nobody removes',
  fails: {
    'control-plane/namespace-stuck-terminating': [{ on: 'Namespace namespace-held-by-finalizer', message: 'notEmpty' }],
  },
  fault: ({ kubectl, namespace }) => kubectl(['delete', 'namespace', namespace, '--wait=false']),
  works: async ({ kubectl, namespace }) =>
    (await kubectl(['get', 'namespace', namespace, '--ignore-not-found'])) === '',
  repair: ({ kubectl }) =>
    kubectl(['patch', 'configmap', 'report', '--type=merge', '-p', '{"metadata":{"finalizers":null}}']),
});
