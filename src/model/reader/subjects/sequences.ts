/**
 * Computes the recurrences that a theorem defines, such as `S0 = 0, S+ = S + eta^2`. Each becomes a measure: a number
 * that claims can read at every iteration of a run.
 */

import { compile, type Values } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { userName } from '../../../language/ir/symbols.ts';
import { nameLatex } from '../../../language/print/latexLayout.ts';
import type { Scalar, Scalars } from '../../../numerics/spaces/space.ts';
import type { Measure } from '../../definitions/measure.ts';

/** S_0 = boundary and S_{k+1} = rule, or S_T = boundary and S_k = rule. The rule uses the neighboring values. */
export interface Recursion {
  readonly isForward: boolean;
  readonly boundary: Expr;
  readonly rule: Expr;
}

/** Returns the values of all sequences at k = 0, ..., T. `evaluate` gets those at k, or at k + 1 going backward. */
export function tabulateSequences<N>(
  system: Readonly<Record<string, Recursion>>,
  horizon: number,
  evaluate: (formula: Expr, neighbor: Values<N>, k: number) => N,
): Values<N>[] {
  const sequences = Object.entries(system);
  const rows: Record<string, N>[] = Array.from({ length: horizon + 1 }, () => ({}));
  const fill = (at: number, isForward: boolean, part: 'boundary' | 'rule', neighbor: Values<N>, k: number): void => {
    const values = { ...neighbor };
    for (const [name, sequence] of sequences)
      if (sequence.isForward === isForward) rows[at][name] = evaluate(sequence[part], values, k);
  };
  fill(horizon, false, 'boundary', {}, horizon);
  for (let k = horizon - 1; k >= 0; k--) fill(k, false, 'rule', rows[k + 1], k);
  fill(0, true, 'boundary', rows[0], 0);
  for (let k = 0; k < horizon; k++) fill(k + 1, true, 'rule', rows[k], k);
  return rows;
}

type Row = Values<Scalar>;

/** Returns one measure for each sequence. The formulas may use all sequences, k, the constants and the parameters. */
export function recursions(system: Readonly<Record<string, Recursion>>, unit: (name: string) => string): Measure[] {
  // The values depend only on the constants and parameters, so runs that share those share the values.
  const known = new WeakMap<object, Row[]>();
  const tabulate = (scalar: Scalars, scope: Row): Row[] => {
    let horizon = 0;
    while (scalar.compare(scalar.of(horizon), scope.T) < 0) horizon++;
    return tabulateSequences<Scalar>(system, horizon, (formula, neighbor, k) =>
      scalar.lift((A) => compile(formula, A)({ ...scope, ...neighbor, k: scalar.of(k) }))(),
    );
  };
  return Object.keys(system).map((symbol) => ({
    title: userName(symbol),
    symbol,
    dimension: unit(symbol),
    latex: nameLatex(userName(symbol), ['k']),
    signed: true,
    start({ space, scope }) {
      if (!known.has(scope)) known.set(scope, tabulate(space.scalar, scope));
      const rows = known.get(scope)!;
      return (_x, k) => rows[k][symbol];
    },
  }));
}
