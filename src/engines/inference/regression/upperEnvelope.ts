/** Finds a simple upper bound on values for which there is no exact formula. */

import { maxOf, minOf } from '../../../common/arrays.ts';
import { literal } from '../../../language/ir/build.ts';
import { operation, symbolic } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { pow } from '../../../numerics/pow.ts';
import { ACCURACY } from './samples.ts';

/** A formula in k that is at least the values, and its largest ratio to them. */
export interface UpperEnvelope {
  readonly tree: Expr;
  readonly slack: number;
}

const k = symbolic('k');
const POWERS: readonly (readonly [exponent: number, tree: (line: Expr) => Expr])[] = [
  [0.5, (line) => operation('sqrt', line)],
  [1, (line) => line],
  [2, (line) => operation('power', line, 2)],
  [3, (line) => operation('power', line, 3)],
];
/** Coefficients are rounded to two decimals, and rates to three. */
const COEFFICIENT = 100;
const RATE = 1000;
const up = (x: number, digits = COEFFICIENT): number => Math.ceil((x - ACCURACY) * digits) / digits;
const down = (x: number, digits = COEFFICIENT): number => Math.floor((x + ACCURACY) * digits) / digits;

/** Returns the tightest upper bound of the form 1/(b*k + a)^p or c*r^k. It needs at least two values, sorted by k. */
export function upperEnvelope(
  values: readonly { readonly k: number; readonly value: number }[],
): UpperEnvelope | undefined {
  const found: UpperEnvelope[] = [];
  const add = (tree: Expr, at: (k: number) => number): void => {
    const ratios = values.map(({ k, value }) => at(k) / value);
    if (ratios.every((ratio) => ratio >= 1 - ACCURACY)) found.push({ tree, slack: maxOf(ratios) });
  };
  const pairs = values.slice(1).map((b, i) => [values[i], b] as const);
  for (const [exponent, tree] of POWERS) {
    const root = (value: number): number => pow(value, -1 / exponent);
    for (const [a, b] of pairs) {
      const slope = down((root(b.value) - root(a.value)) / (b.k - a.k));
      if (!(slope > 0)) continue;
      const offset = down(minOf(values.map(({ k, value }) => root(value) - slope * k)));
      const rising = operation('multiply', literal(slope), k);
      const line =
        offset === 0 ? rising : operation(offset < 0 ? 'subtract' : 'add', rising, literal(Math.abs(offset)));
      add(operation('divide', literal(1), tree(line)), (k) => pow(slope * k + offset, -exponent));
    }
  }
  for (const [a, b] of pairs) {
    const rate = up(pow(b.value / a.value, 1 / (b.k - a.k)), RATE);
    if (!(rate < 1)) continue;
    const factor = up(maxOf(values.map(({ k, value }) => value / pow(rate, k))));
    add(operation('multiply', literal(factor), operation('power', literal(rate), k)), (k) => factor * pow(rate, k));
  }
  return found.sort((a, b) => a.slack - b.slack)[0];
}
