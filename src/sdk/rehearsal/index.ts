/** The model behind `kubefault rehearse`. Checks import it as `kubefault/sdk/rehearsal`. */

export type { PlannedChange } from '../settings.ts';
export type { Budget } from './budgets.ts';
export { isReported, nodesOf, rehearsed } from './change.ts';
export { ClusterModel, type NodeInfo, type PodInfo } from './model.ts';
export { obstacleOn } from './node-rules.ts';
export * from './outcome.ts';
export { keptVolumes, missingKey, replacementOf } from './replacement.ts';
export { type NewPod, Scheduler } from './scheduler.ts';
export { zoneOf } from './scores.ts';
export type { Setback } from './setback.ts';
export { Stage } from './stage.ts';
export { mustLeave } from './trial.ts';
export { failsClosed, type Webhook } from './webhooks.ts';
