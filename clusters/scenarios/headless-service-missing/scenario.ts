import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A StatefulSet comes without its headless Service',
  fails: {
    'service/governing-service-missing': [{ on: 'StatefulSet headless-service-missing/db', message: 'missing' }],
  },
  repair: ({ kubectl }) => kubectl(['delete', 'statefulset/db', 'service/db', '--ignore-not-found']),
  works: ({ kubectl, namespace }) =>
    kubectl(['exec', 'db-0', '--', 'nslookup', '-type=a', `db-1.db.${namespace}.svc.cluster.local`]),
});
