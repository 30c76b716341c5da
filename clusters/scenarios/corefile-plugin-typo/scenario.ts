import { defineScenario } from 'kubefault/testing';
import { resolvesServices } from '../add-ons-work.ts';
import { changeCorefile } from '../change-corefile.ts';

export default defineScenario({
  title: 'The Corefile names a plugin that does not exist',
  fails: { 'dns/corefile-invalid': [{ on: 'ConfigMap kube-system/coredns', message: 'refused' }] },
  fault: cluster => changeCorefile(cluster, corefile => corefile.replace('loadbalance', 'laodbalance')),
  works: resolvesServices,
  repair: cluster => changeCorefile(cluster, corefile => corefile.replace('laodbalance', 'loadbalance')),
  within: 300,
});
