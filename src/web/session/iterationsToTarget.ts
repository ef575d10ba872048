/** Inverts a bound: finds the number of iterations after which it is below a target. */

import { compile } from '../../language/ir/formula.js';
import { float64 } from '../../numerics/arithmetic.js';
import { buildSetup, floatField, scopeOf, type TestCase, type TheoremUnderTest } from '../../simulation/experiment.js';
import { fewestIterations, minimizeBound } from '../../simulation/tuneBound.js';
import { type ControlValues, mainSlider } from './control.js';
import { controlsOf } from './controls.js';

/** The fewest iterations after which a bound is below a target, and the parameters that achieve it. */
export interface IterationsToTarget {
  readonly target: number;
  /** Undefined if no step size brings the bound below the target. */
  readonly steps?: number;
  readonly controlValues: ControlValues;
}

/** A bound that is still above the target after this many iterations counts as never reaching it. */
const MAX_ITERATIONS = 1e6;

/** Computes the iterations to each target, with the best value of the theorem's first free parameter. */
export function iterationsToTargets(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  claim: number,
  targets: readonly number[],
): IterationsToTarget[] {
  const { parameters: rules, claims, where } = underTest.theorem;
  const { right, when } = claims[claim];
  const setup = buildSetup(underTest, testCase.instance);
  const constants = scopeOf(underTest, testCase, setup, floatField) as unknown as Record<string, number>;
  const slider = mainSlider(controlsOf(underTest, testCase));
  const name = Object.keys(rules).find((parameter) => slider?.key === `parameters.${parameter}`);
  const fixed = Object.fromEntries(Object.entries(testCase.parameters).filter(([other]) => other !== name));
  const conditions = [...where, ...(when ? [when] : [])].map((condition) => compile(condition, float64));
  const evaluate = compile(right, float64);
  const { low = -Infinity, high = Infinity } = (name && slider?.admissible) || {};
  const bound = (scope: Record<string, number>): number => {
    const isOnSlider = name === undefined || (scope[name] >= low && scope[name] <= high);
    return isOnSlider && conditions.every((holds) => holds(scope)) ? evaluate(scope) : Number.NaN;
  };
  const tune = (k: number) => minimizeBound(rules, { ...constants, k, T: k }, bound, { fixed });
  return targets.map((target) => {
    const steps = fewestIterations((k) => (tune(k)?.value ?? Number.NaN) <= target, MAX_ITERATIONS);
    if (steps === undefined) return { target, controlValues: {} };
    const chosen = name === undefined ? {} : { [`parameters.${name}`]: tune(steps)!.scope[name] };
    return { target, steps, controlValues: { ...chosen, 'parameters.T': steps } };
  });
}
