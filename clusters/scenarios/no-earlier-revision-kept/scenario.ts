import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A Deployment has revisionHistoryLimit 0',
  fails: { 'rollout/no-rollback-history': [{ on: 'Deployment no-earlier-revision-kept/cart', message: 'none' }] },
});
