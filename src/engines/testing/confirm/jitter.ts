/** Distinguishes a violation from a rounding error in float64, by perturbing the initial point. */

import { hypotOf } from '../../../common/arrays.ts';
import type { ProblemSetup } from '../../../model/problems/problemSetup.ts';
import {
  type ComparisonRecord,
  comparisonKey,
  comparisonRecords,
} from '../../../model/simulation/compare/comparisonRecords.ts';
import { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { JITTER } from '../../../model/simulation/tolerances.ts';
import { stream } from '../../../numerics/random.ts';
import { type Comparing, type Doubt, EXPLAINED } from './doubt.ts';

/**
 * The number of perturbed runs. A rounding error reappears with about the same size and sign in roughly one run of
 * five, and so in all four with a probability near 1/600.
 */
const PERTURBATIONS = 4;
/** Two excesses are similar if each is at least this fraction of the other. */
const MIN_RATIO = 0.5;

/**
 * A real violation persists when the initial point moves by a few rounding errors. A rounding error changes
 * completely then, however much it was amplified. This is the idea of stochastic arithmetic (Vignes, 1974).
 */
export const amplifiedRounding: Doubt = {
  about: 'best excess in float64',
  examine: (comparing) => (record) => (survivesJitter(comparing, record) ? undefined : EXPLAINED),
};

function survivesJitter({ runner, claim, mode }: Comparing, record: ComparisonRecord): boolean {
  const { entry, run, comparison } = record;
  const excess = Math.abs(comparison.left - comparison.right);
  return perturbedRunners(runner).every((runner) => {
    const again = comparisonRecords(runner, claim, entry, { run, mode }).find(
      (other) => comparisonKey(other) === comparisonKey(record),
    );
    const { outcome, left, right } = again?.comparison ?? comparison;
    return outcome === 'violated' && isSimilarExcess(excess, Math.abs(left - right));
  });
}

/** Returns runners whose initial points are perturbed by a few rounding errors. */
export const perturbedRunners = ({ underTest, seed, effort }: TestRunner): readonly TestRunner[] =>
  Array.from(
    { length: PERTURBATIONS },
    (_, index) => new TestRunner(underTest, seed, effort, (setup) => jittered(setup, index)),
  );

/** Tests whether two excesses agree within a factor of two. */
export const isSimilarExcess = (excess: number, other: number): boolean =>
  !(other < MIN_RATIO * excess) && !(excess < MIN_RATIO * other);

function jittered(setup: ProblemSetup, index: number): ProblemSetup {
  const { problem, data } = setup;
  const random = stream('jitter', index);
  // Integers are counts, or exact.
  const near = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(near);
    return typeof value === 'number' && !Number.isInteger(value) ? value * (1 + JITTER * random.normal()) : value;
  };
  if (!problem)
    return data
      ? { ...setup, data: Object.fromEntries(Object.entries(data).map(([name, all]) => [name, near(all)])) }
      : setup;
  const { start, minimizer = [] } = problem;
  const size = JITTER * hypotOf([...start, ...minimizer]);
  return { ...setup, problem: { ...problem, start: start.map((xi) => xi + size * random.normal()) } };
}
