import type { Field, Scalar } from './space.js';

/** An arithmetic that remembers what it does, and the gradients that follow from that. */
export interface Differentiating {
  /** It takes the numbers of the arithmetic that it was made of as constants. */
  readonly field: Field;
  /** @param of  a function that computes in `field` */
  gradient(of: (x: readonly Scalar[]) => Scalar, at: readonly Scalar[]): Scalar[];
}

/**
 * Reverse-mode automatic differentiation over any arithmetic, also over one that differentiates itself. At a kink the slope is that of
 * the branch that was taken; |x| has the slope 0 at 0.
 *
 * source  Griewank and Walther, Evaluating Derivatives, 2008
 */
export function differentiating(A: Field): Differentiating {
  type Slope = (by: Scalar) => Scalar;
  let tape: Traced[] = [];
  // A class of its own for each arithmetic: to one that is made of this, these are constants.
  class Traced {
    slope?: Scalar;
    constructor(
      readonly value: Scalar,
      readonly from: readonly (readonly [operand: Scalar, slope: Slope])[],
    ) {
      tape.push(this);
    }
  }
  const traced = (x: Scalar): Traced | undefined => ((x as unknown) instanceof Traced ? (x as never) : undefined);
  const plain = (x: Scalar): Scalar => traced(x)?.value ?? x;
  const [zero, one, two] = [A.of(0), A.of(1), A.of(2)];

  const ofOne =
    (f: (x: Scalar) => Scalar, slope: (x: Scalar, y: Scalar) => Scalar) =>
    (a: Scalar): Scalar => {
      const x = plain(a);
      const y = f(x);
      return traced(a) ? (new Traced(y, [[a, (by) => A.mul(by, slope(x, y))]]) as never) : y;
    };
  const ofTwo =
    (f: (x: Scalar, y: Scalar) => Scalar, slopes: (x: Scalar, y: Scalar, z: Scalar) => readonly [Slope, Slope]) =>
    (a: Scalar, b: Scalar): Scalar => {
      const [x, y] = [plain(a), plain(b)];
      const z = f(x, y);
      if (!traced(a) && !traced(b)) return z;
      const [first, second] = slopes(x, y, z);
      return new Traced(z, [
        [a, first],
        [b, second],
      ]) as never;
    };
  const same: Slope = (by) => by;

  const field: Field = {
    ...A,
    toNumber: (a) => A.toNumber(plain(a)),
    compare: (a, b) => A.compare(plain(a), plain(b)),
    floor: (a) => A.floor(plain(a)),
    add: ofTwo(A.add, () => [same, same]),
    sub: ofTwo(A.sub, () => [same, A.neg]),
    mul: ofTwo(A.mul, (x, y) => [(by) => A.mul(by, y), (by) => A.mul(by, x)]),
    div: ofTwo(A.div, (_, y, z) => [(by) => A.div(by, y), (by) => A.neg(A.div(A.mul(by, z), y))]),
    pow: ofTwo(A.pow, (x, y, z) => [
      (by) =>
        A.compare(y, zero) === 0 && A.compare(x, zero) === 0 ? zero : A.mul(by, A.mul(y, A.pow(x, A.sub(y, one)))),
      (by) => A.mul(by, A.mul(z, A.log(x))),
    ]),
    neg: ofOne(A.neg, () => A.neg(one)),
    abs: ofOne(A.abs, (x) => A.of(A.compare(x, zero))),
    sqrt: ofOne(A.sqrt, (_, y) => A.div(one, A.mul(two, y))),
    exp: ofOne(A.exp, (_, y) => y),
    log: ofOne(A.log, (x) => A.div(one, x)),
    sin: ofOne(A.sin, A.cos),
    cos: ofOne(A.cos, (x) => A.neg(A.sin(x))),
    acos: ofOne(A.acos, (x) => A.neg(A.div(one, A.sqrt(A.sub(one, A.mul(x, x)))))),
  };

  function gradient(of: (x: readonly Scalar[]) => Scalar, at: readonly Scalar[]): Scalar[] {
    // What the function speaks of may ask for its gradient somewhere else first.
    const outer = tape;
    tape = [];
    const leaves = at.map((x) => new Traced(x, []));
    const end = traced(of(leaves as never));
    if (end) end.slope = one;
    for (const { slope, from } of tape.reverse())
      for (const [operand, by] of slope === undefined ? [] : from) {
        const before = traced(operand);
        if (before) before.slope = before.slope === undefined ? by(slope!) : A.add(before.slope, by(slope!));
      }
    tape = outer;
    return leaves.map(({ slope = zero }) => slope);
  }
  return { field, gradient };
}
