/** Describes in words what a figure shows. */

import type { LiveAnswer } from '../../session/protocol.js';
import { finite, numberText } from '../figure/scale.js';
import { brokenText, closenessText, stepsText } from '../phrases.js';

/** A verdict in a few words, such as 'Attained', and a sentence that explains it. */
export interface FigureReading {
  readonly word: string;
  readonly summary: string;
  readonly isViolated: boolean;
}

const truthText = (areTrue: boolean): string =>
  areTrue ? 'Both are true here.' : 'Both are false here: neither happens.';

/** A bound counts as attained from this ratio on. */
const ATTAINED = 1 - 1e-4;
/** The relative difference below which two sides count as equal. */
const SAME = 1e-5;

/**
 * Returns a verdict for the displayed run and a sentence about it, which claim nothing beyond that run. In the answer,
 * `reading.worst` is the iteration with the largest ratio measured/bound, `is` is the claim's relation, and `dropped`
 * lists the hypotheses that the test case does not satisfy.
 */
export function readingOf({ series, axis, reading, dropped, testCase }: LiveAnswer): FigureReading {
  const { worst, violated, unmeetable } = reading;
  const { is, index, measured, at } = series;
  const isOutside = dropped.length > 0;
  const isViolated = violated !== undefined;
  // If the reader has removed an assumption (a test case 'drops ...'), the page already shows which. The ids of
  // scenarios are left out, since they would mean nothing to a reader.
  const lacking = dropped.join('; ').replaceAll(/, which \S+ does not satisfy/g, ' is not satisfied');
  const outsideNote = isOutside ? `Nothing is claimed here${testCase.startsWith('drops') ? '' : `: ${lacking}`}.` : '';
  const describe = (word: string, summary: string): FigureReading => ({
    word,
    summary: [summary, outsideNote].filter(Boolean).join(' '),
    isViolated,
  });
  if (!worst) return describe('Nothing to compare', 'The claim applies to no iteration of this run.');
  const after = (row: number): string =>
    at.length === 1
      ? ''
      : axis === 'steps k'
        ? `after ${stepsText(row)}`
        : index === 'row'
          ? ''
          : `at ${index} = ${numberText(row)}`;
  const ending = (row: number): string => (after(row) ? `, ${after(row)}` : '');
  const quantity = QUANTITIES[measured.statistic];
  const holding = (word: string): string => (isOutside ? 'Still true' : word);
  if (is === '<=>') {
    const at = truthText(measured.values[measured.values.length - 1] !== 0);
    return isViolated
      ? describe('Violated', `One side is true and the other is not${ending(violated)}.`)
      : describe(holding('Both sides agree'), at);
  }
  if (is === '=')
    return isViolated
      ? describe('Violated', `The two sides differ${ending(violated)}.`)
      : describe(holding('Both sides agree'), agreementText(Boolean(measured.lower), worst.ratio));
  if (isViolated && unmeetable)
    return describe('Violated', `The bound is negative${ending(violated)}, so it cannot hold.`);
  if (isViolated) return describe('Violated', `${quantity} ${brokenText(worst.ratio, is)}${ending(worst.at)}.`);
  if (worst.ratio >= ATTAINED)
    return describe(holding('Attained'), `${quantity} reaches exactly the bound${ending(worst.at)}.`);
  return describe(
    holding('Holds on this run'),
    `${quantity} ${closenessText(worst.ratio, is)}${worst.ratio <= 0 ? '' : ending(worst.at)}.`,
  );
}

/** Names the statistic of the runs that is compared with the bound. */
const QUANTITIES = {
  'single-run': 'It',
  'worst-run': 'The worst run',
  mean: 'The mean',
  expectation: 'The mean',
  quantile: 'The 1 − δ quantile of the runs',
};

/** Says how closely the two sides of an equality agree. */
function agreementText(isSampled: boolean, ratio: number): string {
  if (isSampled) return 'The mean of the runs is the claimed one, within sampling error.';
  if (ratio - 1 < SAME) return 'They are the same to five digits.';
  return `The largest difference is ${numberText(ratio - 1, 2)} of their size.`;
}

/** Describes a figure for screen readers, with the value and the bound at the largest ratio. */
export function figureName(answer: LiveAnswer): string {
  const { series, reading } = answer;
  const { word, summary } = readingOf(answer);
  const row = Math.max(0, series.at.indexOf(reading.worst?.at ?? Number.NaN));
  const value = series.measured.values[row];
  const bound = series.bound[row];
  const isNumbers = series.is !== '<=>' && finite(value) && finite(bound);
  const last = series.measured.values[series.at.length - 1];
  return [
    `${word}. ${summary}`,
    isNumbers && `The value is ${numberText(value)}, the bound ${numberText(bound)}.`,
    isNumbers && series.at.length > 1 && finite(last) && `It ends at ${numberText(last)}.`,
  ]
    .filter(Boolean)
    .join(' ');
}
