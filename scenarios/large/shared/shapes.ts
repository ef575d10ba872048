/**
 * The functions phi of one variable from which spectral.ts builds f(x) = sum_i phi(s_i (x_i - 1)), for scales s_i. Each
 * has its minimum 0 at 0.
 */
import { absolute, type Link, type Objective, square } from 'boundlab/functions';
import { COEFFICIENT, type Entry, type EntrywiseLoop, entrywise, op, X } from '../../../src/numerics/entrywise.ts';
import { saturating } from '../../shared/functions/links.ts';

/** A function phi (`link`), with a fast float64 loop for the gradient of f. */
export interface Shape {
  readonly link: Link;
  /** Writes s_i phi'(s_i (x_i - 1)). Each shape has its own loop, because a shared one cannot inline phi'. */
  gradient(scales: Float64Array, x: Float64Array, out: Float64Array): void;
  /** The same as a SIMD loop. */
  readonly loop: EntrywiseLoop;
}

const LOOP_NUMBERS = [1, 2];
const ONE: Entry = { number: 0 };
const TWO: Entry = { number: 1 };
const OFFSET = op('subtract', X, ONE);
const U = op('multiply', COEFFICIENT, OFFSET);
const RADICAND = op('add', ONE, op('square', U));
const W = op('divide', ONE, RADICAND);

export const SQUARE: Shape = {
  link: square,
  loop: entrywise(op('multiply', COEFFICIENT, COEFFICIENT, OFFSET)),
  gradient(s, x, out) {
    for (let i = 0; i < s.length; i++) out[i] = s[i] * s[i] * (x[i] - 1);
  },
};

export const ABSOLUTE: Shape = {
  link: absolute(),
  loop: entrywise(op('multiply', COEFFICIENT, op('sign', OFFSET))),
  gradient(s, x, out) {
    for (let i = 0; i < s.length; i++) out[i] = s[i] * Math.sign(x[i] - 1);
  },
};

/** sqrt(1 + u^2) - 1, in a form without cancellation. It is convex, with phi'' <= 1 and |phi'| <= 1. */
export const SOFT_ABSOLUTE: Shape = {
  loop: entrywise(op('divide', op('multiply', COEFFICIENT, U), op('sqrt', RADICAND))),
  link: {
    value: (u) => (u * u) / (Math.sqrt(1 + u * u) + 1),
    slope: (u) => u / Math.sqrt(1 + u * u),
    inArithmetic(A) {
      const root: ReturnType<Link['inArithmetic']>['value'] = (u) => A.sqrt(A.add(A.of(1), A.mul(u, u)));
      return { value: (u) => A.div(A.mul(u, u), A.add(root(u), A.of(1))), slope: (u) => A.div(u, root(u)) };
    },
  },
  gradient(s, x, out) {
    for (let i = 0; i < s.length; i++) {
      const u = s[i] * (x[i] - 1);
      out[i] = (s[i] * u) / Math.sqrt(1 + u * u);
    }
  },
};

/**
 * An upper bound on |phi'| of `DENTED`, whose maximum is 1.2248 near u = 0.87. test/scenarios/large.slow.ts certifies
 * it.
 */
export const DENTED_SLOPE = 1.23;

/**
 * sqrt(1 + u^2) - 1 + u^2/(1 + u^2): non-convex, with |phi''| <= 1 + 2. Its derivative is bounded but does not vanish
 * far away, so gradient ascent does not find small gradients.
 */
export const DENTED: Shape = {
  loop: entrywise(op('multiply', COEFFICIENT, U, op('add', op('sqrt', W), op('multiply', TWO, W, W)))),
  link: {
    value: (u) => SOFT_ABSOLUTE.link.value(u) + saturating.value(u),
    slope: (u) => SOFT_ABSOLUTE.link.slope(u) + saturating.slope(u),
    inArithmetic(A) {
      const soft = SOFT_ABSOLUTE.link.inArithmetic(A);
      const dent = saturating.inArithmetic(A);
      return { value: (u) => A.add(soft.value(u), dent.value(u)), slope: (u) => A.add(soft.slope(u), dent.slope(u)) };
    },
  },
  gradient(s, x, out) {
    for (let i = 0; i < s.length; i++) {
      const u = s[i] * (x[i] - 1);
      const w = 1 / (1 + u * u);
      out[i] = s[i] * u * (Math.sqrt(w) + 2 * w * w);
    }
  },
};

/**
 * Builds f(x) = sum_i (phi(s_i (x_i - 1)) + linearTerm (x_i - 1)).
 *
 * The center is 1 rather than 0 because coordinates that converge to 0 become subnormal numbers, which are very slow.
 */
export function spectralObjective(
  { link, gradient, loop }: Shape,
  scales: readonly number[],
  linearTerm = 0,
): Objective {
  const s = Float64Array.from(scales);
  return {
    dim: s.length,
    float64(kernels) {
      const slopes = loop(kernels, s, LOOP_NUMBERS, (x, out) => gradient(s, x, out));
      return {
        value(x) {
          let sum = 0;
          for (let i = 0; i < s.length; i++) sum += link.value(s[i] * (x[i] - 1)) + linearTerm * (x[i] - 1);
          return sum;
        },
        gradient(x, out) {
          slopes(x, out);
          if (linearTerm !== 0) for (let i = 0; i < s.length; i++) out[i] += linearTerm;
        },
      };
    },
    inArithmetic(A) {
      const { value, slope } = link.inArithmetic(A);
      const exact = scales.map(A.of);
      const one = A.of(1);
      const t = A.of(linearTerm);
      return {
        value: (x) =>
          exact.reduce((sum, si, i) => {
            const offset = A.sub(x[i], one);
            return A.add(sum, A.add(value(A.mul(si, offset)), A.mul(t, offset)));
          }, A.of(0)),
        gradient(x, out) {
          for (const [i, si] of exact.entries()) out[i] = A.add(A.mul(si, slope(A.mul(si, A.sub(x[i], one)))), t);
        },
      };
    },
  };
}
