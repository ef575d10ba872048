/** Phrases that describe ratios and counts. */

import type { TheoremSummary } from '../data/data.ts';
import { rounded } from '../data/rounded.ts';
import { numberText } from './figure/scale.ts';

/** A bound counts as attained from this ratio on. */
export const ATTAINED = 0.999;
/** Above this ratio, the tightness of a bound is given in percent. */
const LOOSE = 0.83;
/** Above this ratio, a phrase gives the remaining distance in percent. */
const CLOSE = 0.95;

/** Describes the tightness of a bound by the largest observed ratio measured/bound, and by its iteration. */
export function tightText(ratio: number, k?: number): string {
  const where = iterationText(k);
  if (ratio >= ATTAINED) return `attained${where}`;
  if (ratio > LOOSE) return `within ${Math.ceil((1 / ratio - 1) * 100)} %${where}`;
  if (ratio <= 1e-3) return 'very loose';
  return `within a factor ${numberText(1 / ratio, 2)}${where}`;
}

/** Returns ' at k = 3', or nothing for a claim without iterations. */
export const iterationText = (k?: number): string => (k === undefined ? '' : ` at k\u00a0=\u00a0${groupedText(k)}`);

/** Tests whether a claim is an equality or an equivalence. */
export const isEquality = ({ is }: { readonly is: string }): boolean => is === '=' || is === '<=>';

/**
 * Returns a phrase such as 'comes within 1.7 % of the bound' or 'reaches at most 0.35 of the bound'.
 *
 * @param exact - The smaller side of the claim divided by the larger one.
 */
export function closenessText(exact: number, is: string): string {
  // A stored ratio is rounded, and its run must get the same words.
  const ratio = rounded(exact);
  if (ratio <= 0) return 'never comes near the bound';
  if (ratio > CLOSE) return `comes within ${numberText((1 - ratio) * 100, 2)} % of the bound`;
  return is === '>='
    ? `stays at ${numberText(1 / ratio, 2)} times the bound or more`
    : `reaches at most ${numberText(ratio, 2)} of the bound`;
}

/** Describes how far a bound is exceeded: '3.9 % above' or '2.1 times'. */
export function beyondText(ratio: number): string {
  if (!Number.isFinite(ratio)) return 'infinitely many times';
  if (ratio < 1.095) return `${numberText((ratio - 1) * 100, 2)} % above`;
  return ratio > 1e6 ? 'more than a million times' : `${numberText(ratio, ratio < 10 ? 2 : 3)} times`;
}

/** Describes a violation: 'reaches 2.1 times the bound' or 'falls to 0.83 of the bound'. */
export function brokenText(ratio: number, is: string): string {
  if (is !== '>=') return `reaches ${beyondText(ratio)} the bound`;
  if (!Number.isFinite(ratio)) return 'falls below the bound';
  return 1 / ratio > CLOSE
    ? `falls ${numberText((1 - 1 / ratio) * 100, 2)} % below the bound`
    : `falls to ${numberText(1 / ratio, 2)} of the bound`;
}

export function stepsText(count: number): string {
  return `${numberText(count, 6)} ${count === 1 ? 'step' : 'steps'}`;
}

/**
 * Formats an integer with thousands separators. `toLocaleString` would delay the first screen by loading locale data.
 */
const groupedText = (count: number): string => String(count).replace(/\B(?=(\d{3})+$)/g, ',');

export function countText(count: number, noun: string): string {
  return `${groupedText(count)} ${noun}${count === 1 ? '' : 's'}`;
}

/** Returns the summary of a theorem, or else its title. */
export function headline({ summary, title }: Pick<TheoremSummary, 'summary' | 'title'>): string {
  return summary ?? title;
}

/** Capitalizes a sentence, unless it starts with a symbol. */
export function upper(text: string): string {
  return /^\p{Ll}\p{L}/u.test(text) || /^a (?!beyond)/.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}

/** Joins words or links as in 'a, b and c'. */
export const listOf = <Item>(items: readonly Item[]) =>
  items.flatMap((item, i) => [i === 0 ? '' : i === items.length - 1 ? ' and ' : ', ', item]);
