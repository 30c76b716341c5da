import { defineScenario } from 'kubefault/testing';
import { resolvesServices } from '../add-ons-work.ts';
import { changeCorefile } from '../change-corefile.ts';

const added = '    template ANY ANY svc.cluster.local {\n       rcode NXDOMAIN\n    }\n';

export default defineScenario({
  title: 'The Corefile answers NXDOMAIN for all Services',
  fails: { 'dns/corefile-invalid': [{ on: 'ConfigMap kube-system/coredns', message: 'hidesServices' }] },
  fault: cluster => changeCorefile(cluster, corefile => corefile.replace('    kubernetes ', `${added}    kubernetes `)),
  works: resolvesServices,
  repair: cluster => changeCorefile(cluster, corefile => corefile.replace(added, '')),
  within: 300,
});
