/** Inverts the bound of a theorem: finds the parameters that guarantee a target in the fewest iterations. */

import { numeralValue } from '../../language/ir/formula.js';
import type { Field } from '../../numerics/spaces/space.js';
import type { ProblemSetup } from '../../problems/problemSetup.js';
import { comparer } from '../../simulation/compare.js';
import { floatField, preciseField, scopeOf, type TheoremUnderTest } from '../../simulation/experiment.js';
import { brokenConditions } from '../../simulation/generateTestCase.js';
import { hypothesesOf } from '../../simulation/hypotheses.js';
import type { Claim, ParameterRule } from '../../simulation/theorem.js';

type Parameters = Readonly<Record<string, number>>;

/**
 * A number of iterations after which a theorem's bound is at most the target, with the parameters that achieve this.
 */
export interface Guarantee {
  readonly iterations: number;
  /** The chosen values of the free parameters. */
  readonly free: Parameters;
  /** These and the parameters that follow from them. */
  readonly parameters: Parameters;
  /** The right side of the claim after k iterations with these parameters; infinite if the claim does not apply. */
  bound(k: number): number;
}

/** Larger counts are not exact in float64. */
export const MAX_ITERATIONS = 1e15;

/** Positions in the range of a parameter: evenly spaced, and geometrically spaced near the lower end. */
const GRID = [
  ...Array.from({ length: 30 }, (_, i) => 10 ** (i / 2 - 16)),
  ...Array.from({ length: 20 }, (_, i) => (i + 1) / 20),
];
const REFINEMENTS = 3;

/**
 * Searches for the smallest k at which some parameters bring the right side of a claim down to the target.
 * The search need not find the best parameters, but its result is verified with 60 digits.
 *
 * @param underTest - A theorem whose free parameters have test ranges with numbers as their ends.
 * @param setup - Supplies the constants.
 * @returns Undefined if the target is not reached within {@link MAX_ITERATIONS}.
 */
export function bestGuarantee(
  underTest: TheoremUnderTest,
  claim: Claim,
  setup: ProblemSetup,
  target: number,
): Guarantee | undefined {
  const rules = hypothesesOf(underTest.theorem);
  const instance = {};
  const evaluator = (A: Field) => {
    const test = comparer(claim, A, `theorem ${underTest.id}`);
    return (parameters: Parameters, k: number): number => {
      const scope = scopeOf(underTest, { instance, parameters: { T: k, ...parameters } }, setup, A);
      scope.k = A.of(k);
      const value = test.applies(scope) ? A.toNumber(test.right(scope)) : Number.NaN;
      return value >= 0 ? value : Number.POSITIVE_INFINITY;
    };
  };
  const [bound, preciseBound] = [evaluator(floatField), evaluator(preciseField)];
  const isAdmissible = (free: Parameters, T: number): boolean =>
    brokenConditions(underTest, { instance, parameters: { ...free, T } }, setup, rules).next().done === true;
  // An unbounded range is searched only as far as it is tested.
  const ranges = Object.entries(underTest.theorem.parameters).flatMap(([name, rule]) => {
    if (rule.kind === 'formula') return [];
    return [{ name, ...(finiteEnds(rules[name]) ?? finiteEnds(rule)!) }];
  });
  const tune = (k: number): Parameters => {
    const free = Object.fromEntries(ranges.map(({ name, low, high }) => [name, threeDigits((low + high) / 2)]));
    // Two sweeps of coordinate descent.
    for (const { name, low, high } of ranges.length > 1 ? [...ranges, ...ranges] : ranges)
      free[name] = minimizeOnGrid(
        { low, high, start: free[name] },
        (value) => bound({ ...free, [name]: value }, k),
        (value) => isAdmissible({ ...free, [name]: value }, k),
      );
    return free;
  };
  let iterations = fewestIterations((k) => bound(tune(k), k) <= target);
  if (iterations === undefined) return undefined;
  const free = tune(iterations);
  // In float64, a contraction factor near 1 has few correct digits.
  for (let extra = 1; preciseBound(free, iterations) > target; extra *= 4) {
    iterations += extra;
    if (iterations > MAX_ITERATIONS) return undefined;
  }
  if (!isAdmissible(free, iterations)) return undefined;
  const scope = scopeOf(underTest, { instance, parameters: { ...free, T: iterations } }, setup, floatField);
  const parameters = Object.fromEntries(Object.keys(rules).map((name) => [name, floatField.toNumber(scope[name])]));
  return { iterations, free, parameters, bound: (k) => bound(parameters, k) };
}

function finiteEnds(rule: ParameterRule): { low: number; high: number } | undefined {
  if (rule.kind !== 'range') return undefined;
  const [low, high] = [rule.low, rule.high].map(numeralValue);
  return Number.isFinite(high - low) ? { low, high } : undefined;
}

const threeDigits = (value: number): number => Number(value.toPrecision(3));

/** Minimizes over numbers with three significant digits, so that the printed value is the one that is used. */
function minimizeOnGrid(
  { low, high, start }: { low: number; high: number; start: number },
  cost: (value: number) => number,
  isAdmissible: (value: number) => boolean,
): number {
  let best = { value: start, cost: cost(start) };
  let grid = GRID.map((position) => low + position * (high - low));
  for (let round = 0; round <= REFINEMENTS; round++) {
    const values = [...new Set(grid.map(threeDigits))];
    const better = values.map((value) => ({ value, cost: cost(value) })).filter((point) => point.cost < best.cost);
    best = better.sort((a, b) => a.cost - b.cost).find(({ value }) => isAdmissible(value)) ?? best;
    const { value: center } = best;
    const [left, right] = [
      values.findLast((value) => value < center) ?? center,
      values.find((value) => value > center) ?? center,
    ];
    grid = Array.from({ length: 9 }, (_, i) => left + (i / 8) * (right - left));
  }
  return best.value;
}

/** Bisects for the first k >= 1 that passes a monotone test: exactly up to 100,000, and to five digits beyond. */
function fewestIterations(passes: (k: number) => boolean): number | undefined {
  if (!passes(MAX_ITERATIONS)) return undefined;
  let [low, high] = [0, MAX_ITERATIONS];
  while (high - low > Math.max(1, 1e-5 * high)) {
    const middle = Math.max(low + 1, Math.floor(Math.sqrt(Math.max(low, 1) * high)));
    if (passes(middle)) high = middle;
    else low = middle;
  }
  return high;
}
