import { groupBy } from '../src/group-by.ts';
import { addOns } from '../src/sdk/custom-resources/add-ons/index.ts';
import type { Sheet } from '../src/sdk/custom-resources/sheet.ts';

const code = (texts: readonly string[] = []): string =>
  texts.map(text => `\`${text.replaceAll('|', '\\|')}\``).join('<br>');

const cellsOf = ({ ignore, down, degraded, normal, needs = [], produces = [] }: Sheet): string => {
  const kindsIn = (label: string, links: readonly string[]): readonly string[] =>
    links.length > 0 ? [`${label} ${[...new Set(links.map(link => link.split(' ')[0]))].join(', ')}`] : [];
  const links = [...kindsIn('needs', needs), ...kindsIn('produces', produces)].join('; ');
  return [code(down), code(degraded), ignore ? 'not read' : code(normal), links].join(' | ');
};

/** The sheets of each add-on as a table in Markdown. Kinds with equal rules share a row. */
export const addOnsPage = (): string =>
  addOns
    .map(({ name, reference, sheets }) => {
      const operators = [...new Set(sheets.flatMap(({ operator = [] }) => operator))].map(each => `\`${each}\``);
      return [
        `## ${name}`,
        '',
        `The states come from [the documentation and the API types](${reference}).${operators.length > 0 ? ` Operator: ${operators.join(', ')}.` : ''}`,
        '',
        '| Kind | Blocks | Does not block | Normal | Links |',
        '| --- | --- | --- | --- | --- |',
        ...[...groupBy(sheets, cellsOf)].map(
          ([cells, same]) =>
            `| ${same.map(({ kind, group }) => kind ?? `all of \`${group}\``).join(', ')} | ${cells} |`,
        ),
      ].join('\n');
    })
    .join('\n\n');
