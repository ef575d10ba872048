/**
 * Computes the coefficients of a method that are known before the run, but have no closed form.
 *
 *     eta_k = 1/(L*sum_{i=0}^k 2^i)       the table 0, 1, 3, 7, ... of partial sums
 *     M_T = 1, M_k = M_{k+1} + 1          the table T + 1, T, ..., 1
 *
 * Each becomes a node of a scalar formula whose operands are its indices and the symbols that it depends on. So the
 * engines evaluate it like any other formula, in float64, with more digits or exactly, and know whether it uses the
 * horizon. The table is kept until one of those symbols changes, so a run takes O(T) operations and not O(T^2).
 */

import { countWork, withoutCounting } from '../../../common/work.ts';
import { COUNTER, HORIZON, reference, SCALAR } from '../../../language/ir/build.ts';
import { compile, freeSymbols, leavesOf, symbolic, type Values, valueKey } from '../../../language/ir/formula.ts';
import type { Expr, ExprOf, Reference } from '../../../language/ir/nodes.ts';
import { substitute, timeOf } from '../../../language/ir/traverse.ts';
import { fail } from '../../../language/syntax/source.ts';
import type { Arithmetic } from '../../../numerics/arithmetic.ts';
import { expectFewTerms } from '../../simulation/termLimit.ts';
import { type Recursion, tabulateSequences } from './sequences.ts';

const TERM_WORK = 10;

/** Returns the value at an index, for fixed values of the symbols. */
type Table<N> = (index: number) => N;
type Tabulate = <N>(A: Arithmetic<N>, values: Values<N>) => Table<N>;

/** @param inputs - The values on which the table depends, by their keys. */
function coefficient(written: Expr, index: Expr, inputs: ReadonlyMap<string, Expr>, tabulate: Tabulate): Expr {
  const keys = [...inputs.keys()];
  const latest = new WeakMap<object, { values: readonly unknown[]; table: Table<unknown> }>();
  function compute<N>(A: Arithmetic<N>, [at, ...values]: readonly N[]): N {
    // The counted work must not depend on what earlier runs have left in the table.
    countWork(TERM_WORK * (inputs.has(COUNTER.symbol) ? Math.max(1, A.toNumber(at)) : 1));
    return withoutCounting(() => {
      if (!latest.get(A)?.values.every((value, i) => value === values[i]))
        latest.set(A, { values, table: tabulate(A, Object.fromEntries(keys.map((key, i) => [key, values[i]]))) });
      return latest.get(A)!.table(Math.round(A.toNumber(at))) as N;
    });
  }
  const args = [index, ...inputs.values()];
  return { op: 'coefficient', coefficient: { written, compute }, args, type: SCALAR, span: written.span };
}

function inputsOf(formulas: readonly Expr[], own: readonly string[]): Map<string, Expr> {
  const leaves = formulas.flatMap(leavesOf).map((leaf) => [valueKey(leaf), leaf] as const);
  return new Map(leaves.filter(([key]) => !own.includes(key)));
}

/**
 * Returns the formula of a sum or a product of numbers.
 *
 * @param formulaOf - Converts a part of it, and rejects one that depends on the run.
 */
export function sumOrProduct(expr: ExprOf<'reduce'>, formulaOf: (part: Expr) => Expr): Expr {
  const key = `#index${expr.index.id}`;
  const [first, last] = expr.args.slice(0, 2).map(formulaOf);
  const term = formulaOf(substitute(expr.args[2], expr.index, symbolic(key)));
  return coefficient(expr, last, inputsOf([first, term], [key]), <N>(A: Arithmetic<N>, values: Values<N>) => {
    const start = Math.round(A.toNumber(compile(first, A)(values)));
    const scope: Record<string, N> = { ...values };
    const totals = [A.of(expr.by === 'sum' ? 0 : 1)];
    return (end) => {
      const terms = Math.max(0, end - start + 1);
      expectFewTerms(expr, terms);
      while (totals.length <= terms) {
        scope[key] = A.of(start + totals.length - 1);
        const value = compile(term, A)(scope);
        totals.push(expr.by === 'sum' ? A.add(totals.at(-1)!, value) : A.mul(totals.at(-1)!, value));
      }
      return totals[terms];
    };
  });
}

/**
 * Returns the formula of a term of a recurrence.
 *
 * @param recursionOf - Returns the recurrence with a given symbol, or undefined for any other symbol.
 */
export function termOfSequence(
  use: Reference,
  formulaOf: (part: Expr) => Expr,
  recursionOf: (symbol: string) => Recursion | undefined,
): Expr {
  const { symbol, name } = use.variable;
  const system: Record<string, Recursion> = {};
  const formulas: Expr[] = [reference(HORIZON)];
  const needed = new Set([symbol]);
  for (const other of needed) {
    const recursion = recursionOf(other);
    if (!recursion) continue;
    system[other] = recursion;
    formulas.push(recursion.boundary, recursion.rule);
    for (const used of [recursion.boundary, recursion.rule].flatMap(freeSymbols)) needed.add(used);
  }
  const inputs = inputsOf(formulas, [COUNTER.symbol, ...Object.keys(system)]);
  return coefficient(use, formulaOf(timeOf(use)!), inputs, <N>(A: Arithmetic<N>, values: Values<N>): Table<N> => {
    const horizon = A.toNumber(values[HORIZON.symbol]);
    expectFewTerms(use, horizon);
    const rows = tabulateSequences<N>(system, horizon, (formula, row, k) =>
      compile(formula, A)({ ...values, ...row, k: A.of(k) }),
    );
    return (k) =>
      rows[k]?.[symbol] ??
      fail(use.span, `this is a term of ${name} before its first or after its last`, 'Shift the index, or give cases.');
  });
}
