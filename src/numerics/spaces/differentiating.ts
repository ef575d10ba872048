/** Reverse-mode automatic differentiation over any arithmetic. */

import type { Field, Scalar } from './space.js';

/** An arithmetic that records its operations on a tape, and the gradients computed from that tape. */
export interface Differentiating {
  /** The recording arithmetic. It treats numbers of the underlying arithmetic as constants. */
  readonly field: Field;
  /** Returns the gradient of `f`, which must do its arithmetic in `field`. */
  gradient(f: (x: readonly Scalar[]) => Scalar, at: readonly Scalar[]): Scalar[];
}

/**
 * Adds automatic differentiation to the arithmetic `A`. It can be nested for higher derivatives. At a nonsmooth point
 * the derivative is that of the branch taken, and the derivative of |x| at 0 is 0.
 *
 * @see Griewank and Walther (2008), Evaluating Derivatives.
 */
export function differentiating(A: Field): Differentiating {
  type Pullback = (adjoint: Scalar) => Scalar;
  let tape: Traced[] = [];
  // Each call defines a new class, so that nested differentiation treats the values of the other level as constants.
  class Traced {
    adjoint?: Scalar;
    constructor(
      readonly value: Scalar,
      readonly operands: readonly (readonly [operand: Scalar, pullback: Pullback])[],
    ) {
      tape.push(this);
    }
  }
  const traced = (x: Scalar): Traced | undefined => ((x as unknown) instanceof Traced ? (x as never) : undefined);
  const untraced = (x: Scalar): Scalar => traced(x)?.value ?? x;
  const zero = A.of(0);
  const one = A.of(1);
  const two = A.of(2);

  const unary =
    (f: (x: Scalar) => Scalar, derivative: (x: Scalar, y: Scalar) => Scalar) =>
    (a: Scalar): Scalar => {
      const x = untraced(a);
      const y = f(x);
      return traced(a) ? (new Traced(y, [[a, (adjoint) => A.mul(adjoint, derivative(x, y))]]) as never) : y;
    };
  const binary =
    (
      f: (x: Scalar, y: Scalar) => Scalar,
      pullbacks: (x: Scalar, y: Scalar, z: Scalar) => readonly [Pullback, Pullback],
    ) =>
    (a: Scalar, b: Scalar): Scalar => {
      const x = untraced(a);
      const y = untraced(b);
      const z = f(x, y);
      if (!traced(a) && !traced(b)) return z;
      const [first, second] = pullbacks(x, y, z);
      return new Traced(z, [
        [a, first],
        [b, second],
      ]) as never;
    };
  const identity: Pullback = (adjoint) => adjoint;

  const field: Field = {
    ...A,
    // The derivative of a maximum needs to know which operand is larger.
    extreme: undefined,
    toNumber: (a) => A.toNumber(untraced(a)),
    compare: (a, b) => A.compare(untraced(a), untraced(b)),
    floor: (a) => A.floor(untraced(a)),
    add: binary(A.add, () => [identity, identity]),
    sub: binary(A.sub, () => [identity, A.neg]),
    mul: binary(A.mul, (x, y) => [(adjoint) => A.mul(adjoint, y), (adjoint) => A.mul(adjoint, x)]),
    div: binary(A.div, (_, y, z) => [(adjoint) => A.div(adjoint, y), (adjoint) => A.neg(A.div(A.mul(adjoint, z), y))]),
    pow: binary(A.pow, (x, y, z) => [
      (adjoint) =>
        A.compare(y, zero) === 0 && A.compare(x, zero) === 0 ? zero : A.mul(adjoint, A.mul(y, A.pow(x, A.sub(y, one)))),
      (adjoint) => A.mul(adjoint, A.mul(z, A.log(x))),
    ]),
    neg: unary(A.neg, () => A.neg(one)),
    abs: unary(A.abs, (x) => A.of(A.compare(x, zero))),
    sqrt: unary(A.sqrt, (_, y) => A.div(one, A.mul(two, y))),
    exp: unary(A.exp, (_, y) => y),
    log: unary(A.log, (x) => A.div(one, x)),
    sin: unary(A.sin, A.cos),
    cos: unary(A.cos, (x) => A.neg(A.sin(x))),
    acos: unary(A.acos, (x) => A.neg(A.div(one, A.sqrt(A.sub(one, A.mul(x, x)))))),
  };

  function gradient(f: (x: readonly Scalar[]) => Scalar, at: readonly Scalar[]): Scalar[] {
    // `f` may compute another gradient itself, so the outer tape is saved.
    const outer = tape;
    tape = [];
    const inputs = at.map((x) => new Traced(x, []));
    const output = traced(f(inputs as never));
    if (output) output.adjoint = one;
    for (const { adjoint, operands } of tape.reverse())
      for (const [operand, pullback] of adjoint === undefined ? [] : operands) {
        const source = traced(operand);
        if (source)
          source.adjoint =
            source.adjoint === undefined ? pullback(adjoint!) : A.add(source.adjoint, pullback(adjoint!));
      }
    tape = outer;
    return inputs.map(({ adjoint = zero }) => adjoint);
  }
  return { field, gradient };
}
