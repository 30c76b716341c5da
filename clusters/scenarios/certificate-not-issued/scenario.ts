import { defineScenario } from 'kubefault/testing';

const definition = 'certificates.cert-manager.io';

/** What cert-manager writes. The cluster has only the definition of its resource. */
const condition = {
  type: 'Ready',
  status: 'False',
  reason: 'DoesNotExist',
  message: 'Issuing certificate as Secret does not exist',
  lastTransitionTime: '2026-01-01T12:00:00Z',
};

export default defineScenario({
  title: 'cert-manager cannot issue a certificate, because the issuer does not exist',
  fails: {
    'workload/custom-resource-not-ready': [{ on: 'Certificate certificate-not-issued/cart', message: 'notReady' }],
  },
  healthy: ({ kubectl }) => kubectl(['wait', '--for=condition=Established', `crd/${definition}`, '--timeout=60s']),
  fault: ({ kubectl }) => {
    const patch = JSON.stringify({ status: { conditions: [condition] } });
    return kubectl(['patch', 'certificate', 'cart', '--subresource=status', '--type=merge', '-p', patch]);
  },
  repair: ({ kubectl }) => kubectl(['delete', 'crd', definition]),
});
