/** Describes in words what a figure shows. */

import type { LiveAnswer } from '../../session/protocol.ts';
import { finite, numberText } from '../figure/scale.ts';
import { brokenText, closenessText, stepsText } from '../phrases.ts';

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

/** The verdict on a run that is beyond its bound, but is no counterexample to the displayed theorem. */
const BEYOND: Readonly<Record<string, string>> = { '<=': 'Above the bound', '>=': 'Below the bound' };

/**
 * Returns a verdict for the displayed run and a sentence about it. "Violated" is a counterexample that the procedure of
 * `check` has confirmed, within all hypotheses. All other verdicts claim nothing beyond that run.
 */
export function readingOf(answer: LiveAnswer): FigureReading {
  const { series, reading, dropped, otherClaim } = answer;
  const isViolated = reading.violated !== undefined;
  const isOutside = dropped.length > 0;
  // The ids of scenarios would mean nothing to a reader.
  const lacking = dropped.join('; ').replaceAll(/, which \S+ does not satisfy/g, ' is not satisfied');
  const { word, summary } = comparisonOf(answer);
  const remarks = [
    reading.isConfirmed === false && `No counterexample was confirmed${isSampled(series) ? ': it may be chance' : ''}.`,
    isOutside && `Nothing is claimed here: ${lacking}.`,
    otherClaim && `This is another claim: ${otherClaim}.`,
  ];
  return {
    word: reading.isConfirmed ? 'Violated' : isOutside && !isViolated && reading.worst ? 'Outside the theorem' : word,
    summary: [summary, ...remarks].filter(Boolean).join(' '),
    isViolated,
  };
}

const isSampled = ({ measured }: LiveAnswer['series']): boolean => ['mean', 'quantile'].includes(measured.statistic);

/** Compares both sides. `reading.worst` is the iteration with the largest ratio measured/bound. */
function comparisonOf({ series, axis, reading, condition }: LiveAnswer): Pick<FigureReading, 'word' | 'summary'> {
  const { worst, violated, unmeetable, notANumber } = reading;
  const { is, index, measured, at } = series;
  const describe = (word: string, summary: string) => ({ word, summary });
  const ending = (row: number): string => {
    if (at.length === 1 || index === 'row') return '';
    return axis === 'steps k' ? `, after ${stepsText(row)}` : `, at ${index} = ${numberText(row)}`;
  };
  if (notANumber) return describe('No verdict', `The ${notANumber.side} is not a number${ending(notANumber.at)}.`);
  if (!worst)
    return describe(
      'Nothing to compare',
      `The claim applies to no iteration of this run${condition ? `: it needs ${condition}` : ''}.`,
    );
  const quantity = QUANTITIES[measured.statistic];
  const beyond = BEYOND[is] ?? 'The sides differ';
  if (is === '<=>')
    return violated === undefined
      ? describe('Both sides agree', truthText(measured.values.at(-1) !== 0))
      : describe(beyond, `One side is true and the other is not${ending(violated)}.`);
  if (is === '=')
    return violated === undefined
      ? describe('Both sides agree', agreementText(isSampled(series), worst.ratio))
      : describe(beyond, `The two sides differ${ending(violated)}.`);
  const broken = `${quantity} ${brokenText(worst.ratio, is)}${ending(worst.at)}`;
  if (violated !== undefined)
    return describe(beyond, unmeetable ? `The bound is negative${ending(violated)}, so it cannot hold.` : `${broken}.`);
  if (isSampled(series) && worst.ratio > 1 / ATTAINED)
    return describe('Within sampling error', `${broken}. Chance explains that.`);
  if (worst.ratio >= ATTAINED) return describe('Attained', `${quantity} reaches exactly the bound${ending(worst.at)}.`);
  return describe(
    'Holds on this run',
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
function agreementText(isMean: boolean, ratio: number): string {
  if (isMean) return 'The mean of the runs is the claimed one, within sampling error.';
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
