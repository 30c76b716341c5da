import { defineScenario } from 'kubefault/testing';
import { resolvesServices } from '../add-ons-work.ts';

/** The kubelets of kind have this address, so the new Service needs it too. */
const service = `
apiVersion: v1
kind: Service
metadata:
  name: kube-dns
  namespace: kube-system
  labels: { k8s-app: kube-dns, kubernetes.io/cluster-service: 'true', kubernetes.io/name: CoreDNS }
spec:
  clusterIP: 10.96.0.10
  selector: { k8s-app: kube-dns }
  ports:
    - { name: dns, port: 53, protocol: UDP, targetPort: 53 }
    - { name: dns-tcp, port: 53, protocol: TCP, targetPort: 53 }
    - { name: metrics, port: 9153, protocol: TCP, targetPort: 9153 }
`;

export default defineScenario({
  title: 'The Service of cluster DNS is deleted',
  fails: { 'dns/resources-missing': [{ on: 'Service kube-system/kube-dns', message: 'noService' }] },
  fault: ({ kubectl }) => kubectl(['-n', 'kube-system', 'delete', 'service', 'kube-dns']),
  works: resolvesServices,
  repair: ({ kubectl }) => kubectl(['-n', 'kube-system', 'apply', '-f', '-'], service),
});
