import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Service kube-system/kube-dns';

export default defineContract(check, {
  pass: [
    'pass-kubeadm',
    'pass-other-target-port',
    'pass-target-port-unset',
    'pass-no-port-declared',
    'pass-dns-outside',
    'pass-no-pods',
  ],
  fail: {
    'fail-selector': [
      {
        on,
        message: 'otherPods',
        fix: 'kubectl set selector service/kube-dns -n kube-system k8s-app=kube-dns',
        text: 'selector k8s-app=coredns matches none of the DNS Pods, which have k8s-app=kube-dns',
      },
    ],
    'fail-no-selector': [{ on, message: 'otherPods' }],
    'fail-headless': [{ on, message: 'headless', text: 'is headless (clusterIP: None), so it has no ClusterIP' }],
    'fail-no-tcp': [
      {
        on,
        message: 'tcp',
        fix: 'kubectl patch service/kube-dns -n kube-system --type=json -p \'[{"op":"add","path":"/spec/ports/-","value":{"name":"dns-tcp","port":53,"protocol":"TCP","targetPort":53}}]\'',
        text: 'does not route TCP port 53 to the DNS Pods: the Service has no such port',
      },
    ],
    'fail-no-udp': [
      {
        on,
        message: 'udp',
        fix: 'kubectl patch service/kube-dns -n kube-system --type=json -p \'[{"op":"add","path":"/spec/ports/-","value":{"name":"dns","port":53,"protocol":"UDP","targetPort":53}}]\'',
      },
    ],
    'fail-target-port': [
      {
        on,
        message: 'udp',
        fix: 'kubectl patch service/kube-dns -n kube-system --type=json -p \'[{"op":"add","path":"/spec/ports/0/targetPort","value":53}]\'',
        text: 'does not route UDP port 53 to the DNS Pods: targetPort is 9153, but the Pods declare 53',
      },
    ],
  },
  notApplicable: ['na-other-service', 'na-being-deleted'],
  healthyWithout: {
    'Pod metadata.labels.**': 'a Pod without the label is not a cluster DNS Pod',
    'Pod metadata.labels': 'a Pod without the label is not a cluster DNS Pod',
    'Pod spec.containers.**': 'Pods can listen on ports that they do not declare',
    'Pod spec.containers': 'Pods can listen on ports that they do not declare',
    'Pod spec.**': 'Pods can listen on ports that they do not declare',
    'Service spec.clusterIP': 'a Service has a ClusterIP unless it is headless',
    'Service spec.ports[].targetPort': 'targetPort defaults to port, on which the Pods listen',
  },
});
