import type { LiveAnswer } from '../../../api/interactive/protocol.js';
import { finite, numberText } from '../figure/scale.js';
import { brokenText, shareText, stepsText } from '../phrases.js';

export interface FigureReading {
  readonly word: string;
  readonly says: string;
  readonly isBroken: boolean;
}

const sides = (areTrue: boolean): string => (areTrue ? 'Both are true here.' : 'Both are false here: neither happens.');

/** Closer to its bound than a picture shows. */
const ATTAINED = 1 - 1e-4;
/** Relative difference of two sides that are one. */
const SAME = 1e-5;

/** What a figure shows, in a word and a sentence; never more than was found. */
export function readingOf({ series, axis, reading, dropped, place }: LiveAnswer): FigureReading {
  const { worst, broken, unmeetable } = reading;
  const { is, index, quantifier, measured, at } = series;
  const isOutside = dropped.length > 0;
  const isBroken = broken !== undefined;
  // What a counterexample does without is told above the figure; nobody knows scenarios by their ids.
  const lacking = dropped.join('; ').replaceAll(/, which \S+ does not satisfy/g, ' is not satisfied');
  const where = isOutside ? `Nothing is claimed here${place.startsWith('drops') ? '' : `: ${lacking}`}.` : '';
  const say = (word: string, says: string): FigureReading => ({
    word,
    says: [says, where].filter(Boolean).join(' '),
    isBroken,
  });
  if (!worst) return say('Nothing to compare', 'The claim applies to no iteration of this run.');
  const after = (row: number): string =>
    at.length === 1
      ? ''
      : axis === 'steps k'
        ? `after ${stepsText(row)}`
        : index === 'row'
          ? ''
          : `at ${index} = ${numberText(row)}`;
  const ending = (row: number): string => (after(row) ? `, ${after(row)}` : '');
  const who = measured.how.startsWith('one')
    ? 'It'
    : measured.how.startsWith('1 −')
      ? 'The 1 − δ quantile of the runs'
      : measured.how.startsWith('the worst')
        ? 'The worst run'
        : 'The mean';
  if (quantifier === 'rate')
    return isBroken
      ? say('Violated', 'It falls more slowly than claimed.')
      : say('Holds on this run', 'It falls at least as fast as claimed.');
  if (is === '<=>') {
    const at = sides(measured.values[measured.values.length - 1] !== 0);
    return isBroken
      ? say('Violated', `One side is true and the other is not${ending(broken)}.`)
      : say(isOutside ? 'Still true' : 'Both sides agree', at);
  }
  if (is === '=')
    return isBroken
      ? say('Violated', `The two sides differ${ending(broken)}.`)
      : say(
          isOutside ? 'Still true' : 'Both sides agree',
          measured.lower
            ? 'The mean of the runs is the claimed one, within sampling error.'
            : worst.ratio - 1 < SAME
              ? 'They are the same to five digits.'
              : `The largest difference is ${numberText(worst.ratio - 1, 2)} of their size.`,
        );
  if (isBroken && unmeetable) return say('Violated', `The bound is negative${ending(broken)}, so it cannot hold.`);
  if (isBroken) return say('Violated', `${who} ${brokenText(worst.ratio, is)}${ending(worst.at)}.`);
  if (worst.ratio >= ATTAINED)
    return say(isOutside ? 'Still true' : 'Attained', `${who} reaches exactly the bound${ending(worst.at)}.`);
  return say(
    isOutside ? 'Still true' : 'Holds on this run',
    `${who} ${shareText(worst.ratio, is)}${worst.ratio <= 0 ? '' : ending(worst.at)}.`,
  );
}

/** What a figure is called for those who can't see it: its reading, with value and bound where they matter most. */
export function figureName(answer: LiveAnswer): string {
  const { series, reading } = answer;
  const { word, says } = readingOf(answer);
  const row = Math.max(0, series.at.indexOf(reading.worst?.at ?? Number.NaN));
  const [value, bound] = [series.measured.values[row], series.bound[row]];
  const isNumbers = series.is !== '<=>' && finite(value) && finite(bound);
  const last = series.measured.values[series.at.length - 1];
  return [
    `${word}. ${says}`,
    isNumbers && `The value is ${numberText(value)}, the bound ${numberText(bound)}.`,
    isNumbers && series.at.length > 1 && finite(last) && `It ends at ${numberText(last)}.`,
  ]
    .filter(Boolean)
    .join(' ');
}
