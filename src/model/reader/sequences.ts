/**
 * Computes the recurrences that a theorem defines, such as `S0 = 0, S+ = S + eta^2`. Each becomes a measure: a number
 * that claims can read at every iteration of a run.
 */

import { compile } from '../../language/ir/formula.js';
import type { Expr } from '../../language/ir/nodes.js';
import { userName } from '../../language/ir/symbols.js';
import { nameLatex } from '../../language/print/latexLayout.js';
import type { Scalar, Scalars } from '../../numerics/spaces/space.js';
import type { Measure } from '../definitions/measure.js';

/** S_0 = boundary and S_{k+1} = rule, or S_T = boundary and S_k = rule. The rule uses the neighboring values. */
export interface Recursion {
  readonly isForward: boolean;
  readonly boundary: Expr;
  readonly rule: Expr;
}

type Row = Record<string, Scalar>;

/** Returns one measure for each sequence. The formulas may use all sequences, k, the constants and the parameters. */
export function recursions(system: Readonly<Record<string, Recursion>>, unit: (name: string) => string): Measure[] {
  const sequences = Object.entries(system);
  // The values depend only on the constants and parameters, so runs that share those share the values.
  const known = new WeakMap<object, Row[]>();
  const tabulate = (scalar: Scalars, scope: Readonly<Row>): Row[] => {
    let horizon = 0;
    while (scalar.compare(scalar.of(horizon), scope.T) < 0) horizon++;
    const rows: Row[] = Array.from({ length: horizon + 1 }, () => ({}));
    const fill = (row: Row, isForward: boolean, part: 'boundary' | 'rule', neighbor: Row, k: number): void => {
      const values = { ...scope, ...neighbor, k: scalar.of(k) };
      for (const [name, sequence] of sequences)
        if (sequence.isForward === isForward) row[name] = scalar.lift((A) => compile(sequence[part], A)(values))();
    };
    fill(rows[horizon], false, 'boundary', {}, horizon);
    for (let k = horizon - 1; k >= 0; k--) fill(rows[k], false, 'rule', rows[k + 1], k);
    fill(rows[0], true, 'boundary', rows[0], 0);
    for (let k = 0; k < horizon; k++) fill(rows[k + 1], true, 'rule', rows[k], k);
    return rows;
  };
  return sequences.map(([symbol]) => ({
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
