/** Writes SVG elements, and text in the subset of HTML that Plotly accepts. */

import { maxOf } from '../../common/arrays.ts';
import { fillLines } from '../../common/layout.ts';

type Attributes = Readonly<Record<string, string | number | undefined>>;

const escapeXml = (text: string): string =>
  text
    .replace(/&(?!(?:amp|lt|gt|quot|#\d+);)/g, '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll(']]>', ']]&gt;')
    // XML has no way to write most control characters, or half of a surrogate pair.
    .replace(/(?![\t\n\r])[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, '\uFFFD')
    .replaceAll('"', '&quot;');

/** Rounds a coordinate to a tenth of a pixel. */
export const round = (value: number): number => Math.round(10 * value) / 10;

export function element(name: string, attributes: Attributes, content = ''): string {
  const pairs = Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined ? [] : ` ${key}="${typeof value === 'number' ? round(value) : escapeXml(value)}"`,
  );
  return `<${name}${pairs.join('')}${content ? `>${content}</${name}>` : '/>'}`;
}

const TAG = /(<\/?(?:i|b|sub|sup)>)/;
const STYLES: Readonly<Record<string, string>> = { '<i>': 'font-style="italic"', '<b>': 'font-weight="bold"' };
/** Vertical offsets in units of the font size. Not every viewer supports `baseline-shift`. */
const SHIFTS: Readonly<Record<string, number>> = { '<sub>': 0.25, '<sup>': -0.4 };

export const linesOf = (html: string): string[] => html.split('<br>');

/** Estimates the width of a text, since there is no font to measure it with. */
export const textWidth = (html: string, size: number): number =>
  0.56 *
  size *
  maxOf(linesOf(html).map((line) => line.replace(new RegExp(TAG, 'g'), '').replace(/&\w+;/g, '&').length));

/** Breaks a text between words, if one of its lines is wider than `width` pixels. */
export function wrapText(html: string, width: number, size: number): string {
  if (textWidth(html, size) <= width) return html;
  return fillLines(html.split(/ |<br>/), width, (line) => textWidth(line, size)).join('<br>');
}

/** Writes a text whose first baseline is at y. */
export function text(html: string, x: number, y: number, size: number, attributes: Attributes = {}): string {
  const lines = linesOf(html).map((line, i) => {
    const open: string[] = [];
    let offset = 0;
    const spans = line.split(TAG).map((part, position) => {
      if (position % 2 === 1) part.startsWith('</') ? open.pop() : open.push(part);
      if (position % 2 === 1 || part === '') return '';
      const shift = size * open.reduce((sum, tag) => sum + (SHIFTS[tag] ?? 0), 0);
      const styles = [...new Set(open.map((tag) => STYLES[tag] ?? `font-size="${round(0.75 * size)}"`))];
      if (shift !== offset) styles.push(`dy="${round(shift - offset)}"`);
      offset = shift;
      return styles.length > 0 ? `<tspan ${styles.join(' ')}>${escapeXml(part)}</tspan>` : escapeXml(part);
    });
    return element('text', { x, y: y + 1.3 * size * i, 'font-size': size, ...attributes }, spans.join(''));
  });
  return lines.join('');
}
