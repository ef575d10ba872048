import { unsupportedOperation } from '../../common/errors.js';
import type { Field, Scalar, Vector } from '../../numerics/spaces/space.js';
import { ability } from '../oracleDefinition.js';
import { part } from '../problemPart.js';

/**
 * Letters of operators: A and B, of which a zero (of A, or of A + B) is sought, with values like gradients; and T, a map of
 * the space to itself, of which a fixed point is.
 */
export const OPERATOR_LETTERS = ['A', 'B', 'T'] as const;
export type OperatorLetter = (typeof OPERATOR_LETTERS)[number];

/** An operator of R^dim in any arithmetic, by its values, by its resolvent, or by both. */
export interface Operator {
  /** out = A x; missing where the operator is set-valued. `out` does not alias `x`. */
  readonly apply?: (A: Field, x: readonly Scalar[], out: Scalar[]) => void;
  /** out = (I + step A)^-1 x; `out` may alias `x`. */
  readonly resolvent?: (A: Field, x: readonly Scalar[], step: Scalar, out: Scalar[]) => void;
}

/** What a method may ask of an operator. */
export interface OperatorOracle {
  /** out = A x; of T, the point T x. `out` does not alias `x`. */
  apply(x: Vector, out: Vector): void;
  /** out = (I + step A)^-1 x; `out` may alias `x`. */
  resolvent(x: Vector, step: Scalar, out: Vector): void;
}

/** What is solved instead of minimized: a zero of A or of A + B, or a fixed point of T; then `minimizer` is that. */
export const operators = part<Readonly<Partial<Record<OperatorLetter, Operator>>>>({
  A: { apply: ['point', 'gradient'], resolvent: ['point', 'X^2/F', 'point'] },
  B: { apply: ['point', 'gradient'], resolvent: ['point', 'X^2/F', 'point'] },
  T: { apply: ['point', 'point'], resolvent: ['point', '1', 'point'] },
});

/** The operator with this letter; of a composite problem, A is the (sub)gradient of f and B that of h. */
export const operator = ability<(letter: OperatorLetter) => OperatorOracle>({
  title: 'operators',
  coordinates({ A, items, part }) {
    const all = part(operators);
    const lacking = (what: string) => unsupportedOperation(`the problem has no ${what}`);
    return (letter) => {
      const { apply, resolvent } = all?.[letter] ?? lacking(`operator ${letter}`)();
      return {
        apply: apply ? (x, out) => apply(A, items(x), items(out)) : lacking(`values of the operator ${letter}`),
        resolvent: resolvent
          ? (x, step, out) => resolvent(A, items(x), step, items(out))
          : lacking(`resolvent of the operator ${letter}`),
      };
    };
  },
  worstCase:
    ({ of, implicit, space }) =>
    (letter) => ({
      apply(x, out) {
        of(letter).gradient(x, out);
        // Of a map T what is asked for is x - T x.
        if (letter === 'T') space.mix(out, space.scalar.of(-1), x, space.scalar.of(1));
      },
      resolvent: (x, step, out) => implicit([letter], x, step, out),
    }),
});
