import { defineScenario } from 'kubefault/testing';

const file = '/etc/systemd/system/kube-apiserver.service';

export default defineScenario({
  title: 'A systemd unit of the API server fails at each start',
  fails: { 'control-plane/component-unit-failed': [{ on: 'Node <control-plane>', message: 'notActive' }] },
  allow: ['node-access'],
  fault: ({ onNode }) =>
    onNode(
      'control-plane',
      `printf '[Service]\\nExecStart=/bin/false\\n[Install]\\nWantedBy=multi-user.target\\n' > ${file}
      systemctl enable --now kube-apiserver`,
    ),
  repair: ({ onNode }) =>
    onNode(
      'control-plane',
      `systemctl disable --now kube-apiserver; rm ${file}; systemctl daemon-reload; systemctl reset-failed`,
    ),
});
