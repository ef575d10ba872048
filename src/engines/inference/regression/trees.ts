/** Evaluates a formula at sample points. */

import { compile } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { float64 } from '../../../numerics/arithmetic.ts';

/** Returns the value of a formula at each point. A point lists the values of the variables in order. */
export function valuesAt(tree: Expr, variables: readonly string[], points: readonly (readonly number[])[]): number[] {
  const value = compile(tree, float64);
  return points.map((point) => value(Object.fromEntries(variables.map((name, i) => [name, point[i]]))));
}
