/** The interface for programs that embed kubefault. Checks import `kubefault/sdk` instead. */
export { type Config, defineConfig } from './config/config.ts';
export { KubefaultError } from './errors.ts';
export type { Source } from './evidence/source.ts';
export type { ExitCode, RunEvent } from './results/event.ts';
export type { Report } from './results/report.ts';
export { type CheckResult, type Finding, type Verdict, verdicts } from './results/result.ts';
export type { Waiver, WaiverEntry } from './results/waiver.ts';
export { parseOptions } from './runner/parse-options.ts';
export { type Plan, plan, type Selection } from './runner/plan.ts';
export { type Registered, register } from './runner/registry.ts';
export { run } from './runner/run.ts';
export type { RunOptions } from './runner/run-options.ts';
export { defaultSettings, type Settings } from './sdk/settings.ts';
export { fixture } from './sources/fixture.ts';
export { type LiveOptions, openLive } from './sources/live/live.ts';
export { openSnapshot, type SnapshotOptions } from './sources/recording/snapshot.ts';
