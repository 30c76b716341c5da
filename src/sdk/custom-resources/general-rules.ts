import {
  type CustomObject,
  conditionsIn,
  hasFields,
  itemsOf,
  kept,
  keptKeys,
  messageKeys,
  reasonKeys,
  type StatusField,
  type StatusPart,
  scalarText,
  timeKeys,
} from './fields.ts';

// These rules name no kind. They compare whole words, so `Failover` is no failure.

const wordSet = (words: string): ReadonlySet<string> => new Set(words.split(/\s+/));

const badWords =
  wordSet(`aborted backoff bad broken cannot conflict conflicted corrupt corrupted crashed crashing critical
  dead degraded denied disconnected down err error errored errors exceeded exception expired fail failed failing failure failures
  fatal fault faulted faulty forbidden impaired incompatible insufficient invalid lost misconfigured mismatch missing
  noncompliant offline orphan orphaned red refused rejected stalled stuck terminal
  timedout timeout unable unauthorized unavailable
  unhealthy unreachable unready unrecoverable unresolvable unresolved unschedulable unsuccessful unsupported violation`);

/** A condition with such a last word is True while the object works. */
const goodWords =
  wordSet(`accepted admitted allowed applied available bound compliant configured connected deployed established
  found green healthy initialized installed ok online programmed provisioned reachable ready reconciled refs registered
  resolved satisfied scheduled succeeded success successful synced synchronized valid validated verified`);

const finishedWords = wordSet('complete completed done finished succeeded');
const pauseWords = wordSet('halted hibernated hibernating paused stopped suspended');
/** Matches a reason that says why a condition is False on purpose. */
const meantReason =
  /disabled|not ?(?:enabled|required|needed|applicable|requested|managed)|unmanaged|skipped|paus|suspend|stopped|hibernat|to ?zero|scaled ?down|no ?traffic|idle|cancel/i;

/** Splits `NotReady`, `HEALTH_ERR` and `example.com/app-ready` into words in lower case. */
const wordsOf = (text: string): readonly string[] =>
  (text.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])/g) ?? []).map(word => word.toLowerCase());

/** `FetchFailed` and `NotReady` are bad. `NoErrors` is not. */
function isBad(text: string): boolean {
  const words = wordsOf(text);
  return words.some((word, i) => {
    const isNegated = words
      .slice(Math.max(0, i - 1), i)
      .some(before => ['no', 'non', 'not', 'without'].includes(before));
    return isNegated
      ? goodWords.has(word) || word === 'running'
      : badWords.has(word) || /.{3}(?:failed|failure|error)$/.test(word);
  });
}

const has = (words: ReadonlySet<string>, text: string): boolean => wordsOf(text).some(word => words.has(word));

/** The conditions that sum up an object. */
const mainTypes =
  /^(?:Ready|Available|Healthy|Synced|Accepted|Admitted|Programmed|Reconciled|ResolvedRefs|Valid|Succeeded)$/i;

/** Is this condition a problem? If the object is Ready, its minor conditions may be False. */
function isFailing({ value, holder }: StatusField, isReady: boolean): boolean {
  const type = scalarText(holder['type']);
  const reason = scalarText(holder['reason']);
  const lastWord = wordsOf(type).at(-1) ?? '';
  if (isBad(type) && (!goodWords.has(lastWord) || isBad(wordsOf(type).slice(-2).join(' ')))) return value === 'True';
  if (value === 'True' || meantReason.test(reason)) return false;
  if (mainTypes.test(type)) return value === 'False' || isBad(reason);
  // Knative and Cluster API mark conditions that do not matter.
  if (holder['severity'] === 'Info') return false;
  if (isReady) return type === 'Progressing' && isBad(reason);
  return isBad(reason) || (value === 'False' && goodWords.has(lastWord));
}

const stateKey = /^(?!previous|desired|target|expected).*(?:phase|state|status|health|result|compliant)$/i;
const errorKey = /^(?:error|errorMessage|failureMessage|failureReason|validationErrors)$/;
const flagKey = /^(?:ready|readyToUse|healthy|success|valid)$/;
const countKey = /^(?:readyReplicas|availableReplicas|numberReady)$/;
/** Parts of a status that tell of the past, or of single attempts. */
const pastKey = /history|events|previous|attempts|^nodes$|^conditions$/i;
/** A longer text is data, such as the state of Terraform. */
const longestState = 200;

const isState = (key: string, value: unknown): boolean =>
  stateKey.test(key) && typeof value === 'string' && value.length <= longestState;

/** The objects one level below the status, also those in lists: `ceph`, `parents[0]`. */
const partsOf = (status: StatusPart): readonly StatusField[] =>
  keptKeys(status)
    .filter(key => !pastKey.test(key))
    .map(key => ({ name: `status.${key}`, value: status[key], holder: status }))
    .flatMap(field => (Array.isArray(field.value) ? itemsOf(field) : [field]))
    .filter(({ value }) => hasFields(value));

const fieldsIn = (holder: unknown, place: string, keys: RegExp): readonly StatusField[] =>
  keptKeys(holder)
    .filter(key => keys.test(key))
    .map(key => ({ name: `${place}.${key}`, value: kept(holder, key), holder: holder as StatusPart }));

const statesIn = (holder: unknown, place: string): readonly StatusField[] =>
  fieldsIn(holder, place, stateKey).filter(({ value }) => isState('state', value));

const pauseKey = /^(?:suspend|suspended|pause|paused|hibernate|hibernated|stopped)$/;
const pauseAnnotation = /(?:paused|suspended|hibernation)$/;

/** Has somebody stopped the object or its controller on purpose? */
function isPaused({ metadata, spec, status }: CustomObject): boolean {
  const { annotations } = metadata;
  return (
    fieldsIn(spec, 'spec', pauseKey).some(({ value }) => value === true) ||
    kept(spec, 'replicas') === 0 ||
    fieldsIn(annotations, '', pauseAnnotation).some(({ value }) => value !== 'false' && value !== 'off') ||
    conditionsIn(status).some(({ name, value }) => pauseWords.has(name.toLowerCase()) && value === 'True') ||
    [status, ...keptKeys(status).map(key => kept(status, key))]
      .flatMap(holder => statesIn(holder, ''))
      .some(({ value }) => pauseWords.has(String(value).toLowerCase()))
  );
}

/** What the general rules say about an object. `not-understood` is never a pass. */
export type GeneralHealth = 'paused' | 'healthy' | 'no-status' | 'not-understood' | StatusField;

/** Examines a status of any form. The result is the first field that reports a failure, if there is such a field. */
export function generalHealthOf(object: CustomObject): GeneralHealth {
  const { status } = object;
  if (isPaused(object)) return 'paused';
  if (!hasFields(status) || Object.keys(status).length === 0) return 'no-status';
  const conditions = conditionsIn(status);
  const states = statesIn(status, 'status');
  const isReady = isTrue(conditions, conditions.some(({ name }) => name === 'Ready') ? /^Ready$/ : /^Available$/);
  const badState = states.find(({ value }) => isBad(String(value)));
  if (
    !badState &&
    states.some(
      ({ name, value }) =>
        /^status\.(?:phase|state|status)$/.test(name) && finishedWords.has(String(value).toLowerCase()),
    )
  )
    return 'healthy';
  const flags = fieldsIn(status, 'status', flagKey);
  const parts = partsOf(status);
  const failure =
    failingIn(conditions, isReady) ??
    badState ??
    parts.flatMap(part => failureInPart(part, object) ?? [])[0] ??
    (isReady ? undefined : failureBeside(object, flags));
  if (failure) return failure;
  const isGood =
    [conditions, ...parts.map(({ value }) => conditionsIn(value))].some(some => isTrue(some, mainTypes)) ||
    states.some(({ value }) => has(goodWords, String(value)) || /^(?:active|running)$/i.test(String(value))) ||
    flags.some(({ value }) => value === true);
  return isGood ? 'healthy' : 'not-understood';
}

const isTrue = (conditions: readonly StatusField[], type: RegExp): boolean =>
  conditions.some(({ holder, value }) => type.test(scalarText(holder['type'])) && value === 'True');

/** The failing condition that tells most. A condition with a message is better than one without. */
function failingIn(conditions: readonly StatusField[], isReady: boolean): StatusField | undefined {
  const failing = conditions.filter(condition => isFailing(condition, isReady));
  return failing.find(({ holder }) => Object.hasOwn(holder, 'message')) ?? failing[0];
}

/** Controllers of the Gateway API leave the conditions of old generations in the status. */
function failureInPart(
  { name, value }: StatusField,
  { metadata: { generation = 0 } }: CustomObject,
): StatusField | undefined {
  const current = conditionsIn(value, `${name} `).filter(
    ({ holder }) => !(Number(holder['observedGeneration']) < generation),
  );
  return failingIn(current, true) ?? statesIn(value, name).find(state => isBad(String(state.value)));
}

/** Finds a failure that neither a condition nor a state reports: an error, `ready: false`, or no ready replica. */
function failureBeside({ spec, status }: CustomObject, flags: readonly StatusField[]): StatusField | undefined {
  const wantsPods = Number(kept(spec, 'replicas') ?? kept(status, 'desiredNumberScheduled')) > 0;
  return (
    fieldsIn(status, 'status', errorKey).find(({ value }) =>
      typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : value,
    ) ??
    flags.find(({ value }) => /^false$/i.test(scalarText(value))) ??
    fieldsIn(status, 'status', countKey).find(({ value }) => wantsPods && value === 0)
  );
}

const besideState = [...reasonKeys, ...messageKeys, ...timeKeys, 'name'];
export const conditionKeys = [
  'type',
  'status',
  'severity',
  'observedGeneration',
  ...reasonKeys,
  ...messageKeys,
  ...timeKeys,
];

/** The paths of the fields that the general rules read in this object, without the indexes of lists. */
export function pathsOfGeneralRules({ metadata, spec, status }: CustomObject): readonly (readonly string[])[] {
  const pathsIn = (holder: unknown, start: readonly string[]): readonly (readonly string[])[] => {
    const states = keptKeys(holder).filter(key => isState(key, kept(holder, key)));
    const conditions = kept(holder, 'conditions') ? conditionKeys.map(key => ['conditions', key]) : [];
    const isRead = states.length > 0 || conditions.length > 0 || holder === status;
    return isRead
      ? [...[...states, ...besideState].map(key => [key]), ...conditions].map(path => [...start, ...path])
      : [];
  };
  const matching = (holder: unknown, ...keys: readonly RegExp[]): readonly string[] =>
    keptKeys(holder).filter(key => keys.some(pattern => pattern.test(key)));
  return [
    ...matching(metadata.annotations, pauseAnnotation).map(key => ['metadata', 'annotations', key]),
    ...[...matching(spec, pauseKey), 'replicas'].map(key => ['spec', key]),
    ...[...matching(status, errorKey, flagKey, countKey), 'observedGeneration', 'desiredNumberScheduled'].map(key => [
      'status',
      key,
    ]),
    ['spec'],
    ['status'],
    ['status', 'error', 'message'],
    ...pathsIn(status, ['status']),
    ...keptKeys(status)
      .filter(key => !pastKey.test(key))
      .flatMap(key => [kept(status, key)].flat().flatMap(part => pathsIn(part, ['status', key]))),
  ];
}
