/** With thousands apart by commas, or not. */
export const NUMBER = String.raw`[-+]?(?:[1-9]\d{0,2}(?:,\d{3})+|\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?`;
/** Also with a comma before its decimals. */
export const IS_NUMBER = new RegExp(`^(?:${NUMBER}|\\d+,\\d+)$`, 'i');
/** Nothing, or half a number, in which a log broke off. */
const MISSING = /^(?:nan|none|null|n\/a|-|[\d.]+e[-+]?)?$/i;
const THOUSANDS = /^[1-9]\d{0,2}(?:,\d{3})+$/;

/** The number in a cell, NaN if it holds something else, undefined if nothing; of a list, which has a rate for each group of parameters, the first. */
export function numberIn(cell: unknown): number | undefined {
  let one = cell;
  while (Array.isArray(one)) one = one[0];
  if (one === undefined || one === null) return undefined;
  if (typeof one !== 'string') return typeof one === 'number' ? one : Number.NaN;
  const text = one.trim().replace(/^[[(]+([^,\])]*).*$/, '$1');
  if (MISSING.test(text)) return undefined;
  return Number(THOUSANDS.test(text) ? text.replaceAll(',', '') : text.replace(',', '.'));
}

/** The text or number in a cell, as it is written. */
export const textIn = (cell: unknown): string =>
  typeof cell === 'string' || typeof cell === 'number' ? `${cell}` : '';
