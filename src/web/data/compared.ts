/**
 * Compares the bounds of different methods on the optimality gap, for the same function class. The bounds are evaluated
 * as numbers, with normalized constants (`units`). A parameter of a theorem is free if it has a range or a list of
 * values, and not a formula.
 */

import type { Claim, ParameterRule, Theorem } from '../../definitions/theorem.js';
import { compile, freeSymbols, soleSymbol } from '../../language/ir/formula.js';
import type { Expr } from '../../language/ir/nodes.js';
import { float64 } from '../../numerics/arithmetic.js';
import { requirement } from '../../problems/assumption.js';
import { allFacts, type Library } from '../../simulation/registry.js';
import { minimizeBound, type TunedBound, type TuningOptions } from '../../simulation/tuneBound.js';
import type { Compared } from './data.js';
import type { ReportInput } from './input.js';

/**
 * The values of symbols by name. They start from the normalized constants: L = D = G = 1, mu = 1/kappa, and the largest
 * possible initial gap, Delta = L D^2/2. A free parameter is set to minimize the bound at `COMPARED_STEP`.
 */
export type UnitValues = Record<string, number>;

export const STEPS: readonly number[] = [
  ...[1, 2, 3, 5, 7, 10, 15, 20, 31, 50, 70, 100, 150, 200, 300, 500, 700],
  ...[1000, 1500, 2000, 3000, 5000, 7000, 10_000],
];
const COMPARED_STEP = 100;
/** The condition number of the comparison on a theorem's page. */
const CONDITION = 100;
const NOISE = 0.1;
/** Bounds with more free parameters are left out, because tuning them takes too long. */
const MAX_FREE_PARAMETERS = 2;
/** The number of other methods that are shown. */
const OTHERS = 3;

/**
 * The assumptions on the function and the noise. All others describe the method's oracles, and must agree for a fair
 * comparison.
 */
const CLASS_ASSUMPTIONS = new Set([
  ...['smooth', 'convex', 'strongly-convex', 'pl', 'quadratic-growth', 'quadratic', 'lipschitz', 'minimizer'],
  ...['bounded-below', 'unbiased', 'bounded-variance', 'bounded-second-moment'],
]);
/** The measures of the gap at the method's output. */
const GAPS = new Set(['gap', 'bestGap', 'avgGap']);

const unitsAt = (kappa: number): UnitValues => ({
  L: 1,
  D: 1,
  G: 1,
  Delta: 0.5,
  sigma2: NOISE,
  mu: 1 / kappa,
  kappa,
});

/** Returns the first claim that bounds the gap by a formula in the normalized constants. */
function comparable({ claims, parameters, method, where }: Theorem): Claim | undefined {
  const bound = new Set([...Object.keys(unitsAt(1)), 'k', 'T', ...Object.keys(parameters)]);
  const isNumeric = (formula: Expr): boolean => freeSymbols(formula).every((name) => bound.has(name));
  if (![...Object.values(parameters).flatMap(formulasIn), ...where].every(isNumeric)) return undefined;
  return claims.find(
    ({ left, is, right, when, expected, quantifier, assumes }) =>
      method !== undefined &&
      GAPS.has(soleSymbol(left) ?? '') &&
      is === '<=' &&
      expected === 'holds' &&
      assumes.length === 0 &&
      (quantifier.kind === 'every-run' || quantifier.kind === 'in-expectation') &&
      [right, ...(when === undefined ? [] : [when])].every(isNumeric),
  );
}

export function formulasIn(rule: ParameterRule): Expr[] {
  if (rule.kind === 'formula') return [rule.formula];
  return rule.kind === 'range' ? [rule.low, rule.high] : [];
}

/**
 * Evaluates a bound at each of `STEPS`, with null where it does not apply. Returns undefined if no parameters are
 * admissible.
 */
function boundsOf(theorem: Theorem, { right, when }: Claim, units: UnitValues): (number | null)[] | undefined {
  const tune = boundTuner(theorem, right, when ? [when] : []);
  // Some bounds apply only to a few iterations.
  const fixed = tune(units, COMPARED_STEP)?.free;
  const values = STEPS.map((k) => tune(units, k, { fixed })).map((at) => (at ? Number(at.value.toPrecision(3)) : null));
  return values.some((value) => value !== null) ? values : undefined;
}

/**
 * Compiles a formula into a function of the values of its symbols. These values are not copied, because the table of
 * known rates evaluates formulas millions of times.
 */
export const numberOf = (formula: Expr): ((scope: UnitValues) => number) => compile(formula, float64);

export const freeParameterCount = ({ parameters }: Theorem): number =>
  Object.values(parameters).filter(({ kind }) => kind !== 'formula').length;

/** Returns a function that minimizes a bound after k iterations, subject to the theorem's and the given conditions. */
export function boundTuner(theorem: Theorem, right: Expr, conditions: readonly Expr[]) {
  const evaluate = numberOf(right);
  const tests = [...theorem.where, ...conditions].map(numberOf);
  const bound = (scope: UnitValues): number => (tests.every((holds) => holds(scope)) ? evaluate(scope) : Number.NaN);
  return (units: UnitValues, k: number, options?: TuningOptions): TunedBound | undefined =>
    freeParameterCount(theorem) > MAX_FREE_PARAMETERS
      ? undefined
      : minimizeBound(theorem.parameters, { ...units, k, T: k }, bound, options);
}

/** A claim that can be evaluated with the normalized constants. */
export interface BoundOfClass {
  readonly id: string;
  readonly theorem: Theorem;
  readonly claim: Claim;
  /** Its assumptions, such as 'smooth' and 'convex@each'. */
  readonly needs: readonly string[];
}

/** Whether a claim is about noisy gradients. */
export const isNoisy = (library: Library, { needs }: BoundOfClass): boolean =>
  needs.some((need) => library.assumptions[need.split('@')[0]]?.axis === 'noise');

/** Returns the comparable bounds of the theorems that passed their check. */
function comparableBounds({ ids, library, verdicts }: ReportInput): BoundOfClass[] {
  return ids.flatMap((id) => {
    const theorem = library.theorems[id];
    const claim = comparable(theorem);
    const verdict = verdicts.get(id)?.claims[theorem.claims.indexOf(claim!)]?.verdict ?? 'holds';
    if (!claim || verdict !== 'holds') return [];
    return [{ id, theorem, claim, needs: theorem.assumptions.map((text) => requirement(text).fact) }];
  });
}

/** Returns the names of all facts that follow from the given ones. */
export function impliedFacts(library: Library, facts: readonly string[], units: UnitValues): Set<string> {
  const constants = (fact: string): number[] =>
    (library.assumptions[fact.split('@')[0]]?.constants ?? []).map(({ symbol }) => units[symbol] ?? 1);
  return new Set(Object.keys(allFacts(library, Object.fromEntries(facts.map((fact) => [fact, constants(fact)])))));
}

/**
 * Returns a function that compares a theorem's bound on the gap with the best bounds of other methods under the same
 * assumptions.
 */
export function comparisons(input: ReportInput): (id: string) => Compared | undefined {
  const { library } = input;
  const all = comparableBounds(input);
  const units = unitsAt(CONDITION);
  const curves = new Map(all.map(({ id, theorem, claim }) => [id, boundsOf(theorem, claim, units)]));
  const aim = STEPS.indexOf(COMPARED_STEP);
  return (id) => {
    const own = all.find((one) => one.id === id);
    if (!own || !curves.get(id)) return undefined;
    const facts = impliedFacts(library, own.needs, units);
    const given = ({ needs }: BoundOfClass): string =>
      needs
        .filter((need) => !CLASS_ASSUMPTIONS.has(need))
        .sort()
        .join();
    const baselines = all
      .filter(
        (one) =>
          one.theorem.method!.title !== own.theorem.method!.title &&
          one.needs.every((need) => facts.has(need)) &&
          given(one) === given(own) &&
          isNoisy(library, one) === isNoisy(library, own) &&
          curves.get(one.id)?.[aim] != null,
      )
      .sort((a, b) => curves.get(a.id)![aim]! - curves.get(b.id)![aim]!);
    const best = baselines.filter(
      ({ theorem }, i) => baselines.findIndex((one) => one.theorem.method!.title === theorem.method!.title) === i,
    );
    if (best.length === 0) return undefined;
    const lines = [own, ...best.slice(0, OTHERS)].map((one) => ({
      id: one.id,
      method: one.theorem.method!.title,
      bounds: [curves.get(one.id)!],
    }));
    const used = new Set(lines.flatMap((line) => symbolsUsed(all.find((one) => one.id === line.id)!)));
    return { steps: STEPS, conditions: [CONDITION], lines, unit: unitText(used) };
  };
}

function symbolsUsed({ theorem: { parameters }, claim }: BoundOfClass): string[] {
  return [claim.right, ...Object.values(parameters).flatMap(formulasIn)].flatMap((formula) => freeSymbols(formula));
}

/** 'L = D = 1, κ = 100' */
function unitText(used: ReadonlySet<string>): string {
  const ones = ['L', 'G', 'D'].filter((name) => used.has(name) || name === 'D');
  return [
    `${ones.join(' = ')} = 1`,
    (used.has('mu') || used.has('kappa')) && `L/μ = ${CONDITION}`,
    used.has('sigma2') && `σ² = ${NOISE}`,
  ]
    .filter(Boolean)
    .join(', ');
}
