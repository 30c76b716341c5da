import { defineScenario } from 'kubefault/testing';
import { etcdctl } from '../etcdctl.ts';

const name = 'reports.example.com';
const report = JSON.stringify({ apiVersion: 'example.com/v1alpha1', kind: 'Report', metadata: { name: 'sales' } });

export default defineScenario({
  title: 'A custom resource gets a new version, and the old version is not served any more',
  fails: {
    'maintenance/crd-stored-version-gone': [{ on: `CustomResourceDefinition ${name}`, message: 'notServed' }],
  },
  healthy: ({ eventually, kubectl }) => eventually('a Report', () => kubectl(['create', '-f', '-'], report)),
  works: async cluster =>
    (await etcdctl(cluster, `get --prefix /registry/example.com/reports/`)).includes('"example.com/v1"'),
  repair: ({ kubectl }) => kubectl(['delete', 'crd', name]),
});
