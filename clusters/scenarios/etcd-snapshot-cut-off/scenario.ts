import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'The copy of an etcd snapshot was interrupted',
  fails: { 'maintenance/etcd-snapshot-invalid': [{ on: 'Node <control-plane>', message: 'broken' }] },
  allow: ['node-access'],
  fault: ({ onNode }) =>
    onNode(
      'control-plane',
      'mkdir -p /var/backups/etcd && head -c 100000 /var/lib/etcd/member/snap/db > /var/backups/etcd/snapshot.db',
    ),
  works: ({ onNode }) =>
    onNode('control-plane', 'cd /var/backups/etcd && test -s snapshot.db.broken && grep -q /registry/ snapshot-new.db'),
  repair: ({ onNode }) => onNode('control-plane', 'rm -r /var/backups/etcd'),
});
