/**
 * Computes the constants with which a problem satisfies a hypothesis that no scenario declares: a formula that has no
 * name in the library, or a class with a constant for each coordinate.
 *
 * They are certified if the hypothesis follows from the problem's properties (`problems/conditions/certificates.ts`).
 * If no property implies it, no scenario is tested.
 *
 * For a hypothesis `c*A <= c_1*B_1 + c_2*B_2 + ...`, a certificate gives `factors` r_j with
 * `A <= r_1*B_1 + r_2*B_2 + ...`. The constants in the coefficients are then chosen so that c_j >= c*r_j.
 */

import { memoizeByText } from '../../../common/lazy.ts';
import { evaluate, freeSymbols } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { contains, isApply, isScalar, references } from '../../../language/ir/traverse.ts';
import { pow } from '../../../numerics/pow.ts';
import { stream } from '../../../numerics/random.ts';
import { conditionAssumption, isCondition, type Requirement, requirement } from '../../problems/assumption.ts';
import {
  type Certificate,
  certificatesOf,
  coordinateCertificates,
  impliesConvexity,
  type KnownValues,
} from '../../problems/conditions/certificates.ts';
import type { BoundDirection } from '../../problems/conditions/constants.ts';
import type { SizeBound } from '../../problems/conditions/sizeBounds.ts';
import type { Facts } from '../../problems/facts.ts';
import type { Problem } from '../../problems/problem.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';
import { CERTIFIED_MARGIN } from '../tolerances.ts';
import { scenarioConstants } from './scenarioConstants.ts';

type Values = Record<string, number>;

/** The fact of a condition on another function than the objective ends in the name of that function. */
const isWrittenOut = (fact: string): boolean => isCondition(fact) && !fact.includes('@');

function certificatesFor({ property, target }: Requirement): readonly Certificate[] {
  if (target) return [];
  return isCondition(property) ? certificatesOf(property).certificates : coordinateCertificates(property);
}

/**
 * Returns the lists of facts, each of which lets a scenario compute the constants of a written-out hypothesis. There is
 * no list for any other fact.
 */
export const premisesOf = memoizeByText((fact): readonly (readonly string[])[] =>
  fact.includes('@') ? [] : certificatesFor(requirement(fact)).map(({ needs }) => needs),
);

/** Tests whether a written-out hypothesis among some facts makes the objective convex. */
export const makesConvex = (facts: readonly string[]): boolean =>
  facts.some((fact) => isWrittenOut(fact) && impliesConvexity(fact, facts.includes('minimizer')));

/**
 * Tests whether the constants of a fact can be loosened without limit. The a of `G/(1 - a)` cannot, since the
 * coefficient changes its sign at 1.
 */
export const hasMonotoneConstants = memoizeByText((fact): boolean => {
  const isCoefficient = (part: Expr): boolean =>
    references(part).some(({ variable }) => variable.role === 'parameter') &&
    !contains(part, (inner) => inner.op === 'oracle' || !isScalar(inner));
  const mayChangeSign = (part: Expr): boolean => isApply(part, 'subtract', 'negate', 'log') && isCoefficient(part);
  return !isWrittenOut(fact) || !contains(conditionAssumption(fact).holds![0].holds, mayChangeSign);
});

/** Returns what the certificates that apply to a problem give. */
function certifiedFactors(hypothesis: Requirement, setup: ProblemSetup, facts: Facts) {
  const known: KnownValues = { facts, constants: { ...scenarioConstants(setup), ...sizesOf(setup.problem!) } };
  return certificatesFor(hypothesis)
    .filter(({ needs }) => needs.every((fact) => fact in facts))
    .map(({ isLoose, factors }) => ({ isLoose, factors: factors(known) }))
    .filter(({ factors }) => factors.every((factor) => factor >= 0 && factor < Infinity));
}

const sizesOf = ({ dim, components }: Problem): Values => ({ d: dim, n: components?.length ?? Number.NaN });

/** Tests for each term of the bound in a hypothesis whether a problem needs it, up to a constant factor. */
export function tightTerms(hypothesis: Requirement, setup: ProblemSetup, facts: Facts): boolean[] {
  const all = setup.written?.[hypothesis.fact] ? certifiedFactors(hypothesis, setup, facts) : [];
  const tight = all.filter(({ isLoose }) => !isLoose);
  return (tight[0]?.factors ?? []).map((_, j) => tight.some(({ factors }) => factors[j] > 0));
}

/**
 * Returns the constants of a written-out hypothesis in their order, or undefined if the problem is not found to satisfy
 * it.
 *
 * @param seed - Determines the constants that the hypothesis leaves free, and the choice between certificates.
 */
export function computeHypothesis(
  hypothesis: Requirement,
  setup: ProblemSetup,
  facts: Facts,
  seed: string,
): readonly number[] | undefined {
  const { problem } = setup;
  if (!problem?.objective) return undefined;
  const choices = certifiedFactors(hypothesis, setup, facts).map(({ factors }) => factors);
  // Keep the certificates that no other one improves in every term.
  const dominates = (a: number[], b: number[]): boolean => a.every((x, j) => x <= b[j]) && a.some((x, j) => x < b[j]);
  const paretoOptimal = choices.filter((factors) => !choices.some((other) => dominates(other, factors)));
  if (paretoOptimal.length === 0) return undefined;
  // Where the certified sum is 0, any positive one is valid.
  if (!isCondition(hypothesis.property)) return [CERTIFIED_MARGIN * paretoOptimal[0][0] || 1];
  const { constants = [] } = conditionAssumption(hypothesis.property);
  const random = stream('hypothesis', seed);
  // Free constants are log-uniform in [1e-3, 10].
  const drawn = Object.fromEntries(constants.map(({ symbol }) => [symbol, pow(10, 1 - 4 * random.uniform())]));
  const directions = new Map(constants.map(({ symbol, is }) => [symbol, is]));
  const { bound } = certificatesOf(hypothesis.property);
  const factors = paretoOptimal[random.index(paretoOptimal.length)];
  const values = solveForConstants(bound!, factors, { ...sizesOf(problem), ...drawn }, directions);
  return values && constants.map(({ symbol }) => values[symbol]);
}

/**
 * Chooses one constant of each term so that its coefficient reaches the certified factor. The others keep their drawn
 * values.
 */
function solveForConstants(
  { lesser, greater }: SizeBound,
  factors: readonly number[],
  values: Values,
  directions: ReadonlyMap<string, BoundDirection>,
): Values | undefined {
  const suffices = (j: number, trial: Values): boolean => {
    const scale = evaluate(lesser.coefficient, trial);
    const coefficient = evaluate(greater[j].coefficient, trial);
    return scale > 0 && coefficient < Infinity && coefficient >= CERTIFIED_MARGIN * scale * factors[j];
  };
  const solved = new Set<string>();
  for (const j of greater.keys()) {
    const symbols = [greater[j], lesser]
      .flatMap(({ coefficient }) => freeSymbols(coefficient))
      .filter((symbol) => directions.has(symbol) && directions.get(symbol) !== 'exact');
    const symbol = symbols.find((symbol) => !solved.has(symbol)) ?? symbols[0];
    const mayKeepValue = factors[j] === 0 || solved.has(symbol);
    if (symbol === undefined || (mayKeepValue && suffices(j, values))) continue;
    values[symbol] = tightestConstant(directions.get(symbol)!, (value) => suffices(j, { ...values, [symbol]: value }));
    solved.add(symbol);
  }
  return greater.every((_, j) => suffices(j, values)) ? values : undefined;
}

/** The bisection is on the values from 2^-exponent to 2^exponent. */
const BISECTION = { exponent: 250, steps: 56 };

/**
 * Returns the smallest upper bound or the largest lower bound that passes a test. It is the loosest one if none passes.
 */
function tightestConstant(direction: BoundDirection, passes: (value: number) => boolean): number {
  const { exponent, steps } = BISECTION;
  let loose = direction === 'upper' ? exponent : -exponent;
  let tight = -loose;
  for (let step = 0; step < steps; step++) {
    const middle = (loose + tight) / 2;
    if (passes(pow(2, middle))) loose = middle;
    else tight = middle;
  }
  return pow(2, loose);
}
