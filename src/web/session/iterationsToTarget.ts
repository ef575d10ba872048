/** Inverts a bound: finds the number of iterations after which it is below a target. */

import { compile } from '../../language/ir/formula.js';
import type { Expr } from '../../language/ir/nodes.js';
import type { Scalar } from '../../numerics/spaces/space.js';
import { buildSetup, floatField, scopeOf, type TestCase, type TheoremUnderTest } from '../../simulation/experiment.js';
import { type ControlValues, mainSlider, valueAt } from './control.js';
import { controlsOf } from './controls.js';

/** The fewest iterations after which a bound is below a target, and the parameters that achieve it. */
export interface IterationsToTarget {
  readonly target: number;
  /** Undefined if no step size brings the bound below the target. */
  readonly steps?: number;
  readonly controlValues: ControlValues;
}

/** The number of values of the free parameter that are compared. */
const GRID_SIZE = 41;
/** A bound that is still above the target after this many iterations counts as never reaching it. */
const MAX_ITERATIONS = 1e6;

/** Computes the iterations to each target, with the best value of the theorem's first free parameter. */
export function iterationsToTargets(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  claim: number,
  targets: readonly number[],
): IterationsToTarget[] {
  const { right, when } = underTest.theorem.claims[claim];
  const constants = scopeOf(underTest, testCase, buildSetup(underTest, testCase.instance), floatField);
  const slider = mainSlider(controlsOf(underTest, testCase));
  const free = slider?.group === 'parameters' ? slider : undefined;
  const within = free?.admissible && { ...free, min: free.admissible.low, max: free.admissible.high };
  const candidates: readonly ControlValues[] =
    free && within
      ? Array.from({ length: GRID_SIZE }, (_, i) => ({ [free.key]: valueAt(within, i / (GRID_SIZE - 1)) })).slice(
          free.admissible!.open.low ? 1 : 0,
          free.admissible!.open.high ? -1 : undefined,
        )
      : [{}];
  const numberIn = (formula: Expr, scope: Record<string, Scalar>): number =>
    floatField.toNumber(compile(formula, floatField)(scope));
  const boundAfter = (k: number, controlValues: ControlValues): number => {
    const scope: Record<string, Scalar> = { ...constants, k: floatField.of(k), T: floatField.of(k) };
    for (const [name, rule] of Object.entries(underTest.theorem.parameters)) {
      const value = controlValues[`parameters.${name}`];
      if (typeof value === 'number') scope[name] = floatField.of(value);
      else if (rule.kind === 'formula' && testCase.parameters[name] === undefined)
        scope[name] = floatField.of(numberIn(rule.formula, scope));
    }
    return when !== undefined && numberIn(when, scope) === 0 ? Number.NaN : numberIn(right, scope);
  };
  return targets.map((target) => {
    let best: IterationsToTarget = { target, controlValues: {} };
    for (const controlValues of candidates) {
      const steps = smallestSatisfying((k) => boundAfter(k, controlValues) <= target, best.steps ?? MAX_ITERATIONS);
      if (steps !== undefined && steps < (best.steps ?? Number.POSITIVE_INFINITY))
        best = { target, steps, controlValues: { ...controlValues, 'parameters.T': steps } };
    }
    return best;
  });
}

/** Finds the smallest k <= `most` that satisfies a monotone predicate, by doubling and bisection. */
function smallestSatisfying(isReached: (k: number) => boolean, most: number): number | undefined {
  let high = 1;
  while (!isReached(high)) {
    if (high >= most) return undefined;
    high = Math.min(most, 2 * high);
  }
  let low = high >> 1;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (isReached(middle)) high = middle;
    else low = middle;
  }
  return high;
}
