import { clean, oneLine } from '../untrusted.ts';

/** Safe HTML. A plain string cannot become HTML by accident, because only this file creates `Markup`. */
export class Markup {
  readonly #html: string;
  constructor(html: string) {
    this.#html = html;
  }
  toString(): string {
    return this.#html;
  }
}

/** A value in a template. Strings are escaped. Undefined and false give no output. */
export type Piece = Markup | string | number | undefined | false | readonly Piece[];

/** Builds HTML from a template, and escapes all strings in it. Put attributes in double quotes. */
export function markup(strings: TemplateStringsArray, ...pieces: readonly Piece[]): Markup {
  return new Markup(strings.map((fixed, i) => `${fixed}${i < pieces.length ? htmlOf(pieces[i]) : ''}`).join(''));
}

/** Takes a string as HTML, without escaping. Only for HTML of this project, or for HTML made of escaped text. */
export const trusted = (html: string): Markup => new Markup(html);

export const lines = (text: string): Markup => new Markup(escaped(clean(text)));

export const commaSeparated = (pieces: readonly Piece[]): Piece => pieces.map((piece, i) => [i > 0 && ', ', piece]);

function htmlOf(piece: Piece): string {
  if (piece === undefined || piece === false) return '';
  if (piece instanceof Markup || typeof piece === 'number') return String(piece);
  return typeof piece === 'string' ? escaped(oneLine(piece)) : piece.map(htmlOf).join('');
}

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
  '`': '&#96;',
};

const escaped = (text: string): string => text.replace(/[&<>"'`]/g, character => entities[character] ?? '');
