import { createHash } from 'node:crypto';
import { oneLine } from '../untrusted.ts';
import { type Markup, markup, trusted } from './markup.ts';
import { script } from './script.ts';
import { type Status, statuses, statusTag } from './status.ts';
import { style } from './style.ts';

/** Allows a style or a script by its content, in a content security policy. */
const hashOf = (text: string): string => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

/** Lets the browser use only the style and the script of this page, and load nothing from the network. */
const policy = [
  `default-src 'none'`,
  `style-src ${hashOf(style)}`,
  `script-src ${hashOf(script)}`,
  'img-src data:',
  `base-uri 'none'`,
  `form-action 'none'`,
].join('; ');

const colors: Partial<Readonly<Record<Status, string>>> = { fails: '#b3261e', blind: '#875400', passes: '#116329' };

/** An icon with the colour and the sign of the verdict. Without an icon in the page, the browser would request one. */
function icon(tone: Status): string {
  const font = 'text-anchor="middle" font-family="sans-serif" font-size="11" font-weight="700"';
  const svg = [
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 16">',
    `<rect width="16" height="16" rx="4" fill="${colors[tone] ?? '#57606a'}"/>`,
    `<text x="8" y="12" ${font} fill="#fff">${statuses[tone].shape}</text>`,
    '</svg>',
  ];
  return `data:image/svg+xml,${encodeURIComponent(svg.join(''))}`;
}

/** The HTML before the header of the page. `tone` is the status that the icon shows. */
export const documentStart = (title: string, tone: Status): string => `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<meta name="generator" content="kubefault">
<title>${markup`${oneLine(title)}`}</title>
<link rel="icon" href="${icon(tone)}">
<style>${style}</style>
</head>
<body>
<a class="skip" href="#main">Skip to the verdict</a>
`;

/** The choices of the filter, each with the severities that it shows. */
const severities = [
  ['any', ''],
  ['critical', 'critical'],
  ['high or worse', 'critical high'],
  ['medium or worse', 'critical high medium'],
  ['low', 'low'],
] as const;

/** The form that filters causes and checks. The form is hidden until the script runs. */
export const filter: Markup = markup`<form id="filter" class="filter" role="search" aria-label="Causes and checks" autocomplete="off" hidden>
<label><span>Search</span> <input type="search" name="search" placeholder="object, check, text" aria-controls="shown"></label>
<fieldset><legend>Status</legend>${(Object.keys(statuses) as Status[]).map(
  status => markup`<label><input type="checkbox" name="status" value="${status}"> ${statusTag(status)}</label>`,
)}</fieldset>
<label><span>Severity</span> <select name="severity">${severities.map(([name, value]) => markup`<option value="${value}">${name}</option>`)}</select></label>
<button type="button" name="clear">Show all</button>
<button type="button" name="open" aria-pressed="false">Unfold all</button>
<p id="shown" role="status" aria-live="polite"></p>
</form>
`;

export const documentEnd = (footer: Markup): string =>
  `${markup`<footer class="bottom">${footer}</footer>
${trusted(`<script>${script}</script>`)}
</body>
</html>
`}`;
