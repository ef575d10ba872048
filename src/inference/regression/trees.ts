import { compile } from '../../language/untyped/formula.js';
import { textOf } from '../../language/untyped/printer.js';
import type { Tree } from '../../language/untyped/tree.js';
import { float64 } from '../../numerics/arithmetic.js';

/** The values of a formula at points. */
export function valuesAt(tree: Tree, letters: readonly string[], points: readonly (readonly number[])[]): number[] {
  const value = compile(textOf(tree), float64);
  return points.map((point) => value(Object.fromEntries(letters.map((name, i) => [name, point[i]]))));
}
