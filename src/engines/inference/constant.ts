/**
 * Answers a `?` that stands for a constant factor, as in `gap <= ?*L*D^2/k`.
 *
 * `ask` first fits a formula in k to the factor that each horizon needs. The answer is the supremum of that formula.
 */

import { maxOf } from '../../common/arrays.ts';
import { freeSymbols } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import type { Question } from './query.ts';
import { FormulaFinder } from './regression/symbolicRegression.ts';
import { valuesAt } from './regression/trees.ts';
import type { SampleSpace } from './samplePoints.ts';

/** The values of k over which the supremum is taken. */
const HORIZONS = [...Array.from({ length: 100 }, (_, i) => i + 1), 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9];
/** A sequence that still grows by this fraction at the last k is unbounded. */
const CONVERGED = 1e-6;
/** The number of parameter values at which the supremum is computed. */
const POINT_COUNT = 18;

/** Tests whether `?` stands for a constant, which it does if the rest of the bound uses k or T. */
export const isConstant = ({ right, published }: Question): boolean =>
  published === undefined && freeSymbols(right).some((symbol) => symbol === 'k' || symbol === 'T');

/**
 * Returns the supremum of a formula over k, as a formula of the other symbols.
 *
 * @returns A reason instead, if the formula grows with k or its supremum has no short formula.
 */
export function leastConstant(formula: Expr, space: SampleSpace): { readonly tree?: Expr; readonly why?: string } {
  const { variables } = space;
  const points = Array.from({ length: variables.length > 0 ? POINT_COUNT : 3 }, (_, i) => space.at(i)).flatMap(
    (point) => (point ? [variables.map((name) => point[name])] : []),
  );
  const values: number[] = [];
  for (const point of points) {
    const all = valuesAt(
      formula,
      ['k', ...variables],
      HORIZONS.map((k) => [k, ...point]),
    );
    const last = all.at(-1)!;
    const before = all.at(-2)!;
    if (!(Math.abs(last - before) <= CONVERGED * Math.abs(last)) && last > before)
      return { why: 'no constant makes the bound hold for every k' };
    values.push(maxOf(all.filter(Number.isFinite)));
  }
  const found = new FormulaFinder({ variables, points, values }).formula();
  return found ? { tree: found.tree } : { why: 'the smallest constant has no simple formula' };
}
