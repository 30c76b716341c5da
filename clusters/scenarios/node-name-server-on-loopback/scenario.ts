import { defineScenario } from 'kubefault/testing';

const config = '/var/lib/kubelet/config.yaml';

export default defineScenario({
  title: 'The kubelet of a worker gives its Pods the loopback nameserver of the Node',
  fails: { 'dns/node-resolv-conf-loopback': [{ on: 'Node <worker>', message: ['loopback', 'inUse'] }] },
  allow: ['probe'],
  // Like systemd-resolved, the step leaves the real nameservers in /run/systemd/resolve.
  fault: ({ onNode }) =>
    onNode(
      'worker',
      `cp ${config} /root/kubelet.yaml
      mkdir -p /run/systemd/resolve && cp /etc/resolv.conf /run/systemd/resolve/
      echo nameserver 127.0.0.53 > /etc/stub-resolv.conf
      sed -i '/^resolvConf:/d' ${config}
      echo 'resolvConf: /etc/stub-resolv.conf' >> ${config}
      systemctl restart kubelet`,
    ),
  repair: ({ onNode }) => onNode('worker', `mv /root/kubelet.yaml ${config} && systemctl restart kubelet`),
});
