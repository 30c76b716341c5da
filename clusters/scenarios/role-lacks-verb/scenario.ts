import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A role no longer allows what a program asks the API server for, and the program keeps running',
  fails: {
    'access/service-account-forbidden': [{ on: 'Deployment role-lacks-verb/cart', message: 'forbidden' }],
  },
  works: ({ kubectl, namespace }) => kubectl(['get', 'services', `--as=system:serviceaccount:${namespace}:default`]),
});
