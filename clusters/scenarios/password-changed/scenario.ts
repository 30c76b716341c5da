import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A program is given a password that its server does not accept, and keeps running',
  fails: {
    'config/credentials-rejected': [{ on: 'Deployment password-changed/cart', message: 'refused' }],
  },
  works: async ({ kubectl }) => (await kubectl(['logs', 'deployment/cart', '--tail=1'])).trim() === 'ok',
});
