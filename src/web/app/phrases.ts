import type { Listed } from '../../api/report/data.js';
import { numberText } from './figure/scale.js';

/** Closer to its bound than a reader could tell: a thousandth. */
const ATTAINED = 0.999;
const LOOSE = 0.83;
/** From here on a share is said by what is missing. */
const CLOSE = 0.95;

/** How tight a bound is, from the largest share of it that was seen. */
export function tightText(share: number | null): string {
  if (share === null) return '–';
  if (share >= ATTAINED) return 'attained';
  if (share > LOOSE) return `within ${Math.ceil((1 / share - 1) * 100)} %`;
  if (share <= 1e-3) return 'very loose';
  return `up to ${numberText(1 / share, 2)} times loose`;
}

/** Whether a claim says that two things are the same, or true together. */
export const isEquality = ({ is }: { readonly is: string }): boolean => is === '=' || is === '<=>';

/**
 * 'comes within 1.7 % of the bound', 'reaches at most 0.35 of the bound', 'stays at 2.7 times the bound or more'
 *
 * @param share  the smaller side of a claim over the larger one
 */
export function shareText(share: number, is: string): string {
  if (share <= 0) return 'never comes near the bound';
  if (share > CLOSE) return `comes within ${numberText((1 - share) * 100, 2)} % of the bound`;
  return is === '>='
    ? `stays at ${numberText(1 / share, 2)} times the bound or more`
    : `reaches at most ${numberText(share, 2)} of the bound`;
}

/** '3.9 % above', '2.1 times': how far beyond a bound. */
export function beyondText(ratio: number): string {
  if (!Number.isFinite(ratio)) return 'infinitely many times';
  if (ratio < 1.095) return `${numberText((ratio - 1) * 100, 2)} % above`;
  return ratio > 1e6 ? 'more than a million times' : `${numberText(ratio, ratio < 10 ? 2 : 3)} times`;
}

/** 'reaches 2.1 times the bound', 'falls to 0.83 of the bound': what a run does that breaks a claim. */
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

/** A whole number with its thousands set apart. The first screen does without `toLocaleString`, which loads locale data. */
const groupedText = (count: number): string => String(count).replace(/\B(?=(\d{3})+$)/g, ',');

export function countText(count: number, noun: string): string {
  return `${groupedText(count)} ${noun}${count === 1 ? '' : 's'}`;
}

/** The headline of a theorem: what it says, or else its title. */
export function headline({ says, title }: Pick<Listed, 'says' | 'title'>): string {
  return says ?? title;
}

/** A sentence begins with a capital letter. */
export function upper(text: string): string {
  return /^\p{Ll}\p{L}/u.test(text) || /^a (?!beyond)/.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}
