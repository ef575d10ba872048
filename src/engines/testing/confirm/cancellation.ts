/**
 * Discards an excess of a system that is only the rounding error of a cancelled sum.
 *
 * For a step `W - eta*polar(∇f(W))`, the quantity `<W_1 - W_0, ∇f(W_0)> + eta*|∇f(W_0)|_*` is 0, but 2e-17 in float64.
 * A system's quantities have no units from which their scale would follow, and its runs estimate no rounding errors.
 * The error is also the same from nearby starts, since it is that of rounding eta to their last digit.
 */

import { comparisonKey, comparisonRecords } from '../../../model/simulation/compare/comparisonRecords.ts';
import { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { type Doubt, EXPLAINED } from './doubt.ts';

/** Repeats the run with estimates of the rounding errors of all measures. A real excess is larger than these. */
export const cancellation: Doubt = {
  about: 'excess in float64',
  examine({ runner: { underTest, seed, effort }, claim, mode }, records) {
    const { theorem } = underTest;
    if (!theorem.measures.some((measure) => measure.startWithRoundingOnRequest)) return () => undefined;
    const measures = theorem.measures.map((measure) => ({
      startWithRounding: measure.startWithRoundingOnRequest,
      ...measure,
    }));
    const careful = new TestRunner({ ...underTest, theorem: { ...theorem, measures } }, seed, effort);
    const [{ entry, run }] = records;
    const explained = comparisonRecords(careful, claim, entry, { run, mode, only: records }).filter(
      ({ comparison }) => comparison.outcome === 'close' || comparison.outcome === 'skipped',
    );
    const keys = new Set(explained.map(comparisonKey));
    // Cancellation does not explain a side that is not finite.
    return (record) =>
      keys.has(comparisonKey(record)) && record.comparison.outcome !== 'undefined' ? EXPLAINED : undefined;
  },
};
