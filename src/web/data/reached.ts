/**
 * Computes how many iterations a theorem's bound needs to guarantee several accuracies, on the test case that its
 * interactive figure shows first.
 */

import { BoundlabError, UnsupportedError } from '../../common/errors.js';
import { ownValue } from '../../common/suggestions.js';
import type { Claim } from '../../definitions/theorem.js';
import { soleSymbol } from '../../language/ir/formula.js';
import type { LiveAnswer } from '../session/protocol.js';
import type { Session } from '../session/session.js';
import type { IterationCountEntry } from './data.js';
import { rounded } from './rounded.js';

/** Descriptions of the quantities that should become small, by the symbol that a claim uses for them. */
const MEASURE_NAMES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(['gap', 'bestGap', 'avgGap', 'meanGap'].map((name) => [name, 'a gap'])),
  dist: 'a distance',
  distSquared: 'a squared distance',
  gradNorm: 'a slope',
  ...Object.fromEntries(
    ['gradSquared', 'leastGradSquared', 'meanGradSquared'].map((name) => [name, 'a squared slope']),
  ),
};

/** The number of targets, which are successive powers of ten below the initial value. */
const TARGETS = 4;

/** Computes the iterations to each target, for the initial test case of a theorem's figure. */
export function iterationCountEntry(
  { theorem: id, series, testCase, controls }: LiveAnswer,
  { left, is, expected }: Claim,
  session: Session,
  seed: number,
): IterationCountEntry | undefined {
  const what = ownValue(MEASURE_NAMES, soleSymbol(left) ?? '');
  const start = series.measured.values[series.at.indexOf(0)];
  if (!what || is !== '<=' || expected !== 'holds' || testCase.startsWith('drops') || !(start > 0)) return undefined;
  const highest = Math.floor(Math.log10(start / 3));
  const targets = Array.from({ length: TARGETS }, (_, i) => Number(`1e${highest - i}`));
  try {
    const reached = session.reach(id, series.claim, seed, targets);
    if (reached.every(({ steps }) => steps === undefined)) return undefined;
    return {
      what,
      from: rounded(start),
      reached: reached.map(({ controlValues, ...one }) => ({
        ...one,
        controlValues,
        parameters: controls
          .filter(({ key }) => key !== 'parameters.T' && Object.hasOwn(controlValues, key))
          .map(({ key, label }) => ({ label, value: Number(controlValues[key]) })),
      })),
    };
  } catch (error) {
    // A bound that depends on the trajectory cannot be inverted.
    if (error instanceof BoundlabError || error instanceof UnsupportedError) return undefined;
    throw error;
  }
}
