/**
 * Fits a formula to sampled worst cases in two stages. At each sample point, the values for k = 1 to 4 are matched by a
 * simple law such as b*k + c or b*r^k + c. Formulas in the other variables are then fitted to the coefficients.
 */

import { literal } from '../../../language/ir/build.ts';
import { operation, symbolic, withValue } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { pow } from '../../../numerics/pow.ts';
import type { Candidate } from './quotient.ts';
import { ACCURACY, agree, meets } from './samples.ts';
import { FormulaFinder } from './symbolicRegression.ts';
import { valuesAt } from './trees.ts';

/** The values at one point for several horizons. */
export interface GrowingValues {
  /** The values of the variables other than k. */
  readonly at: readonly number[];
  /** The values for k = 1, 2, 3 and 4. */
  readonly values: readonly { readonly k: number; readonly value: number }[];
}

const k = symbolic('k');

/** A transformation after which a value may depend more simply on k, with the formula of its inverse. */
interface Transform {
  readonly into: (t: number, k: number) => number;
  readonly tree: (u: Expr) => Expr;
}
const IDENTITY: Transform = { into: (t) => t, tree: (u) => u };
/** Turns an average over the iterations into their sum. */
const TOTAL: Transform = { into: (t, k) => k * t, tree: (u) => operation('divide', u, k) };
const TRANSFORMS: readonly Transform[] = [
  IDENTITY,
  { into: (t) => 1 / t, tree: (u) => operation('divide', literal(1), u) },
  { into: (t) => t * t, tree: (u) => operation('sqrt', u) },
  { into: (t) => 1 / (t * t), tree: (u) => operation('divide', literal(1), operation('sqrt', u)) },
  { into: Math.sqrt, tree: (u) => operation('power', u, 2) },
  { into: (t) => 1 / Math.sqrt(t), tree: (u) => operation('divide', literal(1), operation('power', u, 2)) },
  TOTAL,
];
/** The relative accuracy of differences, which is lower than that of the values. */
const COARSE = 20 * ACCURACY;
/** A difference below this size is a rounding error. */
const NEGLIGIBLE = 1e-6;
/** The temporary symbol for the rate r. No theorem uses this name. */
const RATE = 'rateOfFading';

/** Fits formulas without k to coefficients that are given at each point. */
class Coefficients {
  private readonly points: readonly (readonly number[])[];
  private readonly variables: readonly string[];

  constructor(variables: readonly string[], series: readonly GrowingValues[]) {
    this.variables = variables;
    this.points = series.map(({ at }) => at);
  }

  /**
   * Fits a formula to one value for each point. If `rates` are given, the formula may use them as one more variable.
   */
  formula(values: readonly number[], rates?: readonly number[]): Candidate | undefined {
    if (values.every((value) => Math.abs(value) < NEGLIGIBLE)) return { tree: literal(0), size: 0 };
    const variables = rates ? [...this.variables, RATE] : this.variables;
    const points = rates ? this.points.map((point, i) => [...point, rates[i]]) : this.points;
    return new FormulaFinder({ variables, points, values, accuracy: COARSE }).formula();
  }

  valuesOf(tree: Expr): number[] {
    return valuesAt(tree, this.variables, this.points);
  }
}

/**
 * Fits c*r^k, or b*k + c or b*r^k + c to a transformation of the values, such as their inverse or their square. The
 * coefficients b, c and r are then fitted with one variable less.
 */
export function fitGrowth(variables: readonly string[], series: readonly GrowingValues[]): Candidate | undefined {
  const coefficients = new Coefficients(variables, series);
  const rates = series.map(({ values: [a, b] }) => pow(b.value / a.value, 1 / (b.k - a.k)));
  const matches = (at: (k: number, index: number) => number): boolean =>
    series.every(({ values }, i) => values.every(({ k, value }) => agree(at(k, i), value, COARSE)));
  const starts = series.map(({ values: [a] }, i) => a.value / pow(rates[i], a.k));
  if (rates.every((rate) => rate > 0) && matches((k, i) => starts[i] * pow(rates[i], k))) {
    const rate = coefficients.formula(rates);
    const start = coefficients.formula(starts);
    if (rate && start)
      return {
        tree: operation('multiply', start.tree, operation('power', rate.tree, k)),
        size: rate.size + start.size + 2,
      };
  }
  for (const { into, tree } of TRANSFORMS) {
    const slopes = series.map(({ values: [a, b] }) => (into(b.value, b.k) - into(a.value, a.k)) / (b.k - a.k));
    const offsets = series.map(({ values: [a] }, i) => into(a.value, a.k) - slopes[i] * a.k);
    const isAffine = series.every(({ values }, i) =>
      values.every(({ k, value }) => meets(slopes[i] * k + offsets[i], into(value, k), COARSE)),
    );
    if (!isAffine) continue;
    const slope = coefficients.formula(slopes);
    const offset = slope && coefficients.formula(offsets);
    if (offset)
      return {
        tree: tree(operation('add', operation('multiply', k, slope.tree), offset.tree)),
        size: slope.size + offset.size + 3,
      };
  }
  for (const { into, tree } of TRANSFORMS) {
    const rows = series.map(({ values }) => values.map(({ k, value }) => into(value, k)));
    const found = geometricPlusConstant(coefficients, rows, 1);
    if (found) return { ...found, tree: tree(found.tree) };
  }
  return undefined;
}

/**
 * Fits b*r^k + c. The formulas of b and c may use r, which often shortens them.
 *
 * @param rows - The values at each point for four consecutive k.
 * @param from - The first of these k.
 */
function geometricPlusConstant(
  coefficients: Coefficients,
  rows: readonly (readonly number[])[],
  from: number,
): Candidate | undefined {
  const steps = rows.map((row) => row.slice(1).map((value, i) => value - row[i]));
  // If the decay is fast, the last differences are rounding errors.
  const isGeometric = ([a, b, c]: readonly number[]): boolean =>
    Math.abs(a) > NEGLIGIBLE && Math.abs((b * b) / a - c) <= 5 * COARSE * Math.abs(c) + NEGLIGIBLE / 10;
  const rate = steps.every(isGeometric) ? coefficients.formula(steps.map(([a, b]) => b / a)) : undefined;
  if (!rate) return undefined;
  // The fitted formula gives the rate to full precision, which matters for a rate near 1.
  const rates = coefficients.valuesOf(rate.tree);
  const factors = rows.map(([first, , , last], i) => (last - first) / (pow(rates[i], 3) - 1) / pow(rates[i], from));
  const limits = rows.map(([first], i) => first - factors[i] * pow(rates[i], from));
  const factor = coefficients.formula(factors, rates);
  const limit = factor && coefficients.formula(limits, rates);
  if (!limit) return undefined;
  const decay = operation('power', symbolic(RATE), k);
  // A sequence that starts at 0 is written b*(1 - r^k), or b*(r^k - 1) if it grows.
  const startsAtZero = limits.every((limit, i) => agree(limit, -factors[i], COARSE));
  const formula = !startsAtZero
    ? operation('add', operation('multiply', factor.tree, decay), limit.tree)
    : rates.every((rate) => rate > 1)
      ? operation('multiply', factor.tree, operation('subtract', decay, literal(1)))
      : operation('multiply', limit.tree, operation('subtract', literal(1), decay));
  const tree = withValue(formula, RATE, rate.tree);
  return { tree, size: factor.size + limit.size + rate.size + 2 };
}

/** A formula that uses a sum over j < k. In the general term, k has the role of j. */
export interface Summed extends Candidate {
  readonly term: Expr;
}

/**
 * Fits a formula to the increments of the values, or to those of k times the values.
 *
 * @param name - The symbol for the sum.
 */
export function fitSum(
  variables: readonly string[],
  series: readonly GrowingValues[],
  name: string,
): Summed | undefined {
  for (const { into, tree } of [TOTAL, IDENTITY]) {
    const rows = series.map(({ values }) =>
      values.map(({ k, value }, j) => into(value, k) - (j === 0 ? 0 : into(values[j - 1].value, j))),
    );
    // Two increments for each point suffice. The one for j = 0 is left out, since most formulas are trivial there.
    const terms = rows.flatMap((row, i) =>
      row.flatMap((value, j) => (j === 0 || j === 1 + (i % 3) ? [] : [{ point: [j, ...series[i].at], value }])),
    );
    const points = terms.map(({ point }) => point);
    const values = terms.map(({ value }) => value);
    const found =
      geometricPlusConstant(new Coefficients(variables, series), rows, 0) ??
      new FormulaFinder({ variables: ['k', ...variables], points, values, accuracy: COARSE }).formula();
    if (found) return { tree: tree(symbolic(name)), size: found.size + 1, term: found.tree };
  }
  return undefined;
}
