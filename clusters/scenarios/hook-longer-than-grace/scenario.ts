import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A Deployment has a preStop hook that takes longer than terminationGracePeriodSeconds',
  fails: {
    'maintenance/grace-period-too-short': [{ on: 'Deployment hook-longer-than-grace/cart', message: 'hookTooLong' }],
  },
});
