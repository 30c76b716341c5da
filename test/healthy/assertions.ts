import type { Test } from 'tap';
import type { Fault } from './kind.ts';

/** The most findings of low and medium severity on a healthy cluster. More advice would hide the faults. */
const mostAdvice = 10;

export function isHealthy(t: Test, profile: string, { checks, exit, reasons }: any): void {
  const found = checks.flatMap(({ check, findings }: any) =>
    findings.map((finding: any) => ({ ...finding, line: `${check.id}: ${textOf(finding)}` })),
  );
  const isSevere = ({ severity }: any): boolean => ['critical', 'high'].includes(severity);
  const advice = found.filter((finding: any) => !isSevere(finding)).map(({ line }: any) => line);
  t.ok(advice.length <= mostAdvice, `gives at most ${mostAdvice} pieces of advice with profile ${profile}`, { advice });
  const open = [
    ...found.filter(isSevere).map(({ line }: any) => line),
    ...checks.flatMap(({ check, gaps, undecided }: any) => [
      ...gaps.map(({ detail }: any) => `${check.id}: ${detail}`),
      ...undecided.map(({ reason }: any) => `${check.id}: ${reason}`),
    ]),
  ];
  t.same({ exit, reasons, open }, { exit: 0, reasons: [], open: [] }, `is healthy with profile ${profile}`);
}

export function isFound(t: Test, part: string, { found: [id, on] }: Fault, { checks, exit }: any): void {
  const findings: string[] = checks.flatMap(({ check, findings }: any) =>
    findings.map((finding: any) => `${check.id}: ${textOf(finding)}`),
  );
  t.ok(
    findings.some(text => text.startsWith(`${id}: ${on} `)),
    `with a broken ${part}, ${id} names ${on}`,
    { findings },
  );
  t.equal(exit, 1, `with a broken ${part} the run blocks`);
}

const textOf = ({ on, text }: any): string => `${on.kind} ${on.namespace ? `${on.namespace}/` : ''}${on.name} ${text}`;
