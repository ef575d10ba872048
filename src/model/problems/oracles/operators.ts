/**
 * The oracles of monotone inclusions and fixed-point problems. `part` declares an optional field of a problem with the
 * units of its arguments. The fields `coordinates` and `worstCase` implement an oracle for simulated runs and for
 * performance estimation; see ../oracleDefinition.ts.
 */

import { unsupportedOperation } from '../../../common/errors.ts';
import type { Field, Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { defineOracle } from '../oracleDefinition.ts';
import { part } from '../problemPart.ts';

/**
 * The problem is to find a zero of A or A + B, whose values have the unit of gradients, or a fixed point of the map T.
 */
export const OPERATOR_NAMES = ['A', 'B', 'T'] as const;
export type OperatorName = (typeof OPERATOR_NAMES)[number];

/** An operator of R^dim in any arithmetic, by its values, by its resolvent, or by both. */
export interface Operator {
  /** out = A x; missing where the operator is set-valued. `out` does not alias `x`. */
  readonly apply?: (A: Field, x: readonly Scalar[], out: Scalar[]) => void;
  /** out = (I + step A)^-1 x; `out` may alias `x`. */
  readonly resolvent?: (A: Field, x: readonly Scalar[], step: Scalar, out: Scalar[]) => void;
}

/** The operations that a method can call on an operator. */
export interface OperatorOracle {
  /** out = A x, or the point T x for the map T. `out` does not alias `x`. */
  apply(x: Vector, out: Vector): void;
  /** out = (I + step A)^-1 x; `out` may alias `x`. */
  resolvent(x: Vector, step: Scalar, out: Vector): void;
}

/** The operators of a problem that has no objective. Its `minimizer` is then the zero or the fixed point. */
export const operators = part<Readonly<Partial<Record<OperatorName, Operator>>>>({
  A: { apply: ['point', 'gradient'], resolvent: ['point', 'X^2/F', 'point'] },
  B: { apply: ['point', 'gradient'], resolvent: ['point', 'X^2/F', 'point'] },
  T: { apply: ['point', 'point'], resolvent: ['point', '1', 'point'] },
});

/** Returns an operator by its name. For a composite problem, A is the subdifferential of f and B that of h. */
export const operator = defineOracle<(name: OperatorName) => OperatorOracle>({
  title: 'operators',
  coordinates({ A, items, part }) {
    const all = part(operators);
    const lacking = (what: string) => unsupportedOperation(`the problem has no ${what}`);
    return (name) => {
      const { apply, resolvent } = all?.[name] ?? lacking(`operator ${name}`)();
      return {
        apply: apply ? (x, out) => apply(A, items(x), items(out)) : lacking(`values of the operator ${name}`),
        resolvent: resolvent
          ? (x, step, out) => resolvent(A, items(x), step, items(out))
          : lacking(`resolvent of the operator ${name}`),
      };
    };
  },
  worstCase:
    ({ of, implicit, space }) =>
    (name) => ({
      apply(x, out) {
        of(name).gradient(x, out);
        // Performance estimation represents T by the operator I - T.
        if (name === 'T') space.mix(out, space.scalar.of(-1), x, space.scalar.of(1));
      },
      resolvent: (x, step, out) => implicit([name], x, step, out),
    }),
});
