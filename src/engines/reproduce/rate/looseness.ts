/**
 * Decides whether the bound of an experiment is loose: whether it guarantees little progress, or is far from the curve.
 *
 * Suppose that the error starts at 1, and that the curve ends at 0.0001. A bound that ends at 0.005 says something.
 * One at 0.05 is loose, since a method could be 500 times worse and pass. One at 0.5 is loose for any curve. One
 * above 1 is vacuous in this run, since a method that does not move satisfies it.
 */

import { formatNumber } from '../../../common/layout.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import { plainKernels } from '../../../numerics/kernels.ts';
import { isScaling, showsLinearRate } from '../experiment/experiment.ts';
import { initialValue, type Sweep } from '../record/sweep.ts';
import { runAtRest } from './controls.ts';
import type { Fit } from './slopes.ts';

/** The largest share of the initial error, and the largest factors between the bound and the curve. */
const LIMITS = { share: 0.1, error: 100, iterations: 10 };
/** Without an initial error, a bound within this factor of the curve is attained, even if both grow. */
const ATTAINED = 2;

/**
 * Gives the reason why the bound is loose, with the factor, and says if it is vacuous. Otherwise the result is empty.
 */
export function judgeLooseness(sweep: Sweep, fit: Fit): { loose?: string; vacuousInRun?: true } {
  const { stepsTo } = sweep.experiment.spec;
  const { measured, bound } = fit.points.at(-1)!;
  // Two linear rates always drift apart, so their numbers of iterations are compared.
  const isLinear = showsLinearRate(sweep.experiment);
  const countsIterations = isLinear || stepsTo !== undefined;
  const factor = isLinear ? fit.fitted / fit.boundSlope : bound / Math.abs(measured);
  const initial = initialError(sweep);
  const share = stepsTo ?? bound / (initial || fit.points[0].measured);
  const reasons = [
    countsIterations && factor > LIMITS.iterations && `needs ${formatNumber(factor, 2)} times the measured iterations`,
    !countsIterations && factor > LIMITS.error && `ends ${formatNumber(factor, 2)} times above the curve`,
    !isScaling(sweep.experiment) &&
      (initial || countsIterations || factor > ATTAINED) &&
      share > LIMITS.share &&
      `ends at ${formatNumber(share, 2)} times the ${initial ? 'initial error' : 'first measured value'}`,
  ].filter(Boolean);
  if (reasons.length === 0) return {};
  const isVacuous = initial && !isScaling(sweep.experiment) && share > 1;
  return { loose: `the bound ${reasons.join(', and ')}`, ...(isVacuous && { vacuousInRun: true }) };
}

/**
 * Returns the scale of the left side. A regret and a generalization gap start at 0, so their scales are the regret of
 * a method at rest, and the initial loss of an example.
 */
function initialError(sweep: Sweep): number | undefined {
  const { underTest } = sweep.experiment;
  if (!underTest.theorem.method) return undefined;
  const { start, components, facts } = buildSetup(underTest, sweep.cases.at(-1)!.instance).problem!;
  if (underTest.theorem.training) return components![0].float64(plainKernels).value(Float64Array.from(start));
  return facts['online-losses'] ? runAtRest(sweep)?.points.at(-1)?.measured : initialValue(sweep);
}
