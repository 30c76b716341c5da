import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { packageRoot } from '../src/package-root.ts';
import { wrapped } from '../src/reporters/wrapped.ts';

const columns = 130;
/** The size of a character, and the space around the text, in pixels. */
const [width, height, padding] = [7.8, 18, 16];

/** The attributes for the ANSI codes that turn a style on, and for the codes that turn each style off. */
const styles: Readonly<Record<string, { readonly attribute: string; readonly end: string }>> = {
  1: { attribute: 'font-weight="bold"', end: '22' },
  2: { attribute: 'opacity=".65"', end: '22' },
  31: { attribute: 'fill="#ff7b72"', end: '39' },
  32: { attribute: 'fill="#3fb950"', end: '39' },
  33: { attribute: 'fill="#d29922"', end: '39' },
  36: { attribute: 'fill="#56d4dd"', end: '39' },
};

/** What kubefault prints for the example of the README, whatever its exit code. */
export function printed(args: readonly string[]): Promise<string> {
  const main = join(packageRoot, 'dist/src/cli/main.js');
  const options = { cwd: join(packageRoot, 'clusters/examples'), env: {}, maxBuffer: 2 ** 26 };
  return new Promise((resolve, reject) => {
    execFile(process.execPath, [main, ...args, '--no-config', '-q'], options, (error, stdout) =>
      stdout === '' ? reject(error) : resolve(stdout),
    );
  });
}

export const example = ['--snapshot', 'staging.tar.gz'];

/** Pictures of real output as SVG, by name. */
export async function terminalPictures(): Promise<readonly (readonly [name: string, svg: string])[]> {
  const commands = {
    report: ['run', '-A', ...example],
    rehearsal: ['rehearse', 'drain', 'staging-worker', ...example],
  };
  const pictures = Object.entries(commands).map(async ([name, args]) => {
    const output = await printed([...args, '--color', 'always']);
    const lines = output
      .trimEnd()
      .split('\n')
      .flatMap(line => wrapped(line, columns).split('\n'));
    return [name, svgOf([`$ kubefault ${args.join(' ')}`, ...lines])] as const;
  });
  return await Promise.all(pictures);
}

function svgOf(lines: readonly string[]): string {
  let active: readonly (typeof styles)[string][] = [];
  const rows = lines.map((line, row) => {
    // Every second part is a code.
    const spans = line.split(new RegExp(`${'\x1b'}\\[(\\d+)m`)).map((part, i) => {
      if (i % 2 === 0) {
        const text = part.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
        return text && `<tspan${active.map(({ attribute }) => ` ${attribute}`).join('')}>${text}</tspan>`;
      }
      const style = styles[part];
      active = style ? [...active.filter(other => other !== style), style] : active.filter(({ end }) => end !== part);
      return '';
    });
    return `<text xml:space="preserve" x="${padding}" y="${padding + (row + 0.75) * height}">${spans.join('')}</text>`;
  });
  const size = `width="${Math.ceil(columns * width) + 2 * padding}" height="${lines.length * height + 2 * padding}"`;
  const font = 'font-family="Menlo, Consolas, DejaVu Sans Mono, monospace" font-size="13" fill="#e6edf3"';
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" ${size} ${font}>`,
    `<rect ${size} rx="8" fill="#0d1117"/>`,
    ...rows,
    '</svg>\n',
  ].join('\n');
}
