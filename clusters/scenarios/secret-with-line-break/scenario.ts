import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A password ends with a line break, because its author used echo without -n',
  fails: {
    'config/secret-value-mangled': [{ on: 'Secret secret-with-line-break/db', message: 'lineBreak' }],
  },
  allow: ['secrets'],
  works: async ({ kubectl }) =>
    (await kubectl(['exec', 'deployment/cart', '--', 'sh', '-c', 'echo "[$DB_PASSWORD]"'])).trim() === '[open sesame]',
});
