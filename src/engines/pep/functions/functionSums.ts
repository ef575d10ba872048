/**
 * Expands the functions that a theorem defines, such as F = f + 2*p, into weighted sums of unknown functions. In
 * performance estimation, an unknown function is one of which only the class is known, such as smooth and convex.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { contains, isApply, isQuery } from '../../../language/ir/traverse.ts';
import { formulaText } from '../../../language/print/formula.ts';
import { imageIn } from '../../../model/problems/conditions/linearMaps.ts';
import { type Symbols, valueIn } from '../query/symbols.ts';
import type { Summand } from './functions.ts';
import type { LinearMap } from './linearMap.ts';
import type { UnknownFunction } from './unknownFunction.ts';

/**
 * Returns each named function, such as (p(x) + f(x))/L, as a sum of functions that have a class.
 *
 * @param definitions - The bodies of the defined functions, by name.
 * @param unknown - The functions that the bodies may use.
 * @throws {@link UnsupportedError} if a body is not a linear combination with known coefficients.
 */
export function namedSumsOf(
  definitions: Readonly<Record<string, Expr>>,
  unknown: ReadonlyMap<string, UnknownFunction>,
  maps: readonly LinearMap[],
  symbols: Symbols,
): Record<string, readonly Summand[]> {
  const sums: Record<string, readonly Summand[]> = {};
  for (const [symbol, part] of unknown) sums[symbol] = [{ part, weight: 1 }];
  for (const [symbol, body] of Object.entries(definitions)) {
    const reject = (): never => {
      throw new UnsupportedError(
        `${symbol}(x) = ${formulaText(body)} is not a linear combination of functions that have assumptions`,
      );
    };
    const number = (factor: Expr): number => (isOfX(factor) ? reject() : valueIn(factor, symbols));
    const termsOfValue = (expr: Extract<Expr, { op: 'oracle' }>, by: number): readonly Summand[] => {
      const [a] = expr.args;
      const map = maps.find((linearMap) => linearMap.symbol === imageIn(a)?.map.name);
      if (!Object.hasOwn(sums, expr.of!.symbol) || !(map || a.op === 'variable')) return reject();
      return sums[expr.of!.symbol].map((summand) => {
        if (map && summand.map) reject();
        return { ...summand, weight: by * summand.weight, ...(map && { map }) };
      });
    };
    const termsIn = (expr: Expr, by: number): readonly Summand[] => {
      const [a, b] = expr.args;
      if (isApply(expr, 'add', 'subtract'))
        return [...termsIn(a, by), ...termsIn(b, expr.primitive === 'add' ? by : -by)];
      if (isApply(expr, 'negate')) return termsIn(a, -by);
      if (isApply(expr, 'multiply')) return isOfX(b) ? termsIn(b, by * number(a)) : termsIn(a, by * number(b));
      if (isApply(expr, 'divide', 'divideOrZero')) return termsIn(a, by / number(b));
      if (!isQuery(expr, 'value') || expr.indexCount > 0) return reject();
      return termsOfValue(expr, by);
    };
    sums[symbol] = joined(termsIn(body, 1));
  }
  return sums;
}

/** Merges the terms of the same function. */
function joined(terms: readonly Summand[]): readonly Summand[] {
  const all: Summand[] = [];
  for (const term of terms) {
    const at = all.findIndex(({ part, map }) => part === term.part && map === term.map);
    if (at < 0) all.push(term);
    else all[at] = { ...term, weight: all[at].weight + term.weight };
  }
  return all;
}

const isOfX = (expr: Expr): boolean => contains(expr, ({ type }) => type.kind === 'vector');
