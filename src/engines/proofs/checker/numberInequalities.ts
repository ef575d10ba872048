/**
 * The inequalities between numbers that a proof may use. Each is a formula with premises, which the checker verifies.
 * The evaluator rejects a formula that may be undefined, so a positive argument of a logarithm is not listed.
 */

import { apply, literal } from '../../../language/ir/build.ts';
import type { Expr, Primitive } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import { reject } from './field.ts';

interface NumberInequality {
  readonly arity: number;
  at(...operands: Expr[]): { readonly holds: Expr; readonly premises: readonly Expr[] };
}

const operation =
  (primitive: Primitive) =>
  (...args: Expr[]): Expr =>
    apply(primitive, args);

const plus = operation('add');
const minus = operation('subtract');
const times = operation('multiply');
const over = operation('divide');
const root = operation('sqrt');
const log = operation('log');
const atMost = operation('<=');
const ZERO = literal(0);
const ONE = literal(1);

/** Tests whether a formula is an index, plus or minus terms without it. */
function isShifted(expr: Expr, isIndex: (part: Expr) => boolean): boolean {
  const [a, b] = expr.args;
  if (IR.isApply(expr, 'add') && !IR.contains(a, isIndex)) return isShifted(b, isIndex);
  return IR.isApply(expr, 'add', 'subtract') ? isShifted(a, isIndex) && !IR.contains(b, isIndex) : isIndex(expr);
}

/** Reads the sum of 1/u, or of 1/sqrt(u), over u = first, first + 1, ..., last. */
function readSum(sum: Expr, hasRoot: boolean): { first: Expr; last: Expr; count: Expr; premises: Expr[] } {
  const expected = `expected a sum over iterations j of ${hasRoot ? '1/sqrt(j + s)' : '1/(j + s)'}`;
  if (sum.op !== 'reduce' || sum.by !== 'sum' || sum.index.sort !== 'iteration') return reject(expected);
  const [from, to, term] = sum.args;
  if (!IR.isApply(term, 'divide') || !IR.isLiteral(term.args[0], 1)) return reject(expected);
  const [, divisor] = term.args;
  const u = hasRoot ? IR.isApply(divisor, 'sqrt') && divisor.args[0] : divisor;
  if (!u || !isShifted(u, (part) => IR.isVariable(part, sum.index))) return reject(expected);
  const first = IR.substitute(u, sum.index, from);
  const start = IR.constantIndex(from) ?? reject(expected);
  const count = IR.plus(to, 1 - start);
  return { first, last: IR.substitute(u, sum.index, to), count, premises: [atMost(ONE, first), atMost(ZERO, count)] };
}

export const NUMBER_INEQUALITIES: ReadonlyMap<string, NumberInequality> = new Map(
  Object.entries<NumberInequality>({
    // The logarithm is concave.
    logarithm: {
      arity: 2,
      at: (a, b) => ({ holds: atMost(log(b), plus(log(a), over(minus(b, a), a))), premises: [] }),
    },
    // Raise 0 <= 1 - a <= exp(-a) to the power n.
    exponential: {
      arity: 2,
      at: (a, n) => ({
        holds: atMost(apply('power', [minus(ONE, a), n]), apply('exp', [apply('negate', [times(a, n)])])),
        premises: [atMost(a, ONE), atMost(ZERO, n)],
      }),
    },
    // The first term is at most 1, and each further one at most the integral of 1/t from u - 1 to u.
    harmonic: {
      arity: 2,
      at: (sum, m) => {
        const { last, premises } = readSum(sum, false);
        return { holds: atMost(sum, plus(ONE, log(m))), premises: [...premises, atMost(last, m), atMost(ONE, m)] };
      },
    },
    // Each term is at least 1/sqrt(m).
    'least-term': {
      arity: 2,
      at: (sum, m) => {
        const { last, count, premises } = readSum(sum, true);
        return { holds: atMost(over(count, root(m)), sum), premises: [...premises, atMost(last, m)] };
      },
    },
    // Each term is at least the integral of 1/sqrt(t) from u to u + 1.
    integral: {
      arity: 1,
      at: (sum) => {
        const { first, last, premises } = readSum(sum, true);
        return { holds: atMost(times(literal(2), minus(root(IR.plus(last, 1)), root(first))), sum), premises };
      },
    },
  }),
);
