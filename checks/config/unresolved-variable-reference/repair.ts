import type { Pod } from 'kubefault/resources';
import {
  correctArguments,
  misspelt,
  type PodController,
  type Repair,
  setVariable,
  type TemplateContainer,
} from 'kubefault/sdk';

/** Corrects a misspelt variable in the command and the arguments. Otherwise a person has to supply the value. */
export function repairOf(
  object: Pod | PodController,
  { name = '', env = [], envFrom = [] }: TemplateContainer,
  variable: string,
  keysOf: (configMap: string) => readonly string[],
): Repair | undefined {
  const loaded = envFrom.flatMap(({ prefix = '', configMapRef }) =>
    configMapRef?.name ? keysOf(configMapRef.name).map(key => prefix + key) : [],
  );
  const right = misspelt(variable, [...env.flatMap(entry => entry.name ?? []), ...loaded]);
  if (right === undefined) return setVariable(object, name, variable);
  const correct = (word: string): string =>
    word.replace(/\$\$|\$\([^()]*\)/g, found => (found === `$(${variable})` ? `$(${right})` : found));
  return { ...correctArguments(object, name, correct), advice: `Container ${name} has the variable ${right}.` };
}
