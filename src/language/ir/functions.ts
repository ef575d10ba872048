/** The built-in scalar functions, with their unit rules and their implementations in any arithmetic. */

import type { Arithmetic } from '../../numerics/arithmetic.ts';
import { noteOverflow } from '../../numerics/overflow.ts';

/** The value of a function or an operator in any arithmetic. */
export type Apply = <N>(A: Arithmetic<N>, ...args: N[]) => N;
const pick = (sign: 1 | -1): Apply => {
  return (A, ...args) =>
    args.reduce(
      (best, a) =>
        A.extreme?.(sign, best, a) ??
        (sign * (A.order ? A.order(a, best) : A.compare(a, best)) > 0 || Number.isNaN(A.toNumber(a)) ? a : best),
    );
};

/** Above 2^53 the remainder is NaN in float64, which has lost the last digits of an integer. */
const remainder: Apply = (A, a, b) => {
  const hasDigits = typeof a !== 'number' || !(Math.abs(a) > Number.MAX_SAFE_INTEGER);
  if (hasDigits) return A.sub(a!, A.mul(b!, A.floor(A.div(a!, b!))));
  noteOverflow();
  return A.of(Number.NaN);
};

/** x log(x/y), with 0 log 0 = 0. */
const relativeEntropyTerm: Apply = (A, x, y) =>
  A.compare(x!, A.of(0)) === 0 ? A.of(0) : A.mul(x!, A.log(A.div(x!, y!)));

/** The 2-adic valuation of an integer, limited to the 53 bits of a double. It is 0 for any other number. */
const exponentOfTwo: Apply = (A, a) => {
  let count = 0;
  for (let half = A.div(a!, A.of(2)); count < 53 && A.compare(half, A.floor(half)) === 0; count++)
    half = A.div(half, A.of(2));
  return A.of(count);
};

interface NumberFunction {
  readonly means: string;
  readonly arity: number | 'any';
  /** How units pass through. */
  readonly unit: 'pure' | 'same' | 'root' | 'square' | 'none';
  readonly apply: Apply;
}

/** What a formula of numbers may call. */
export const functions = {
  sqrt: { means: 'square root', arity: 1, unit: 'root', apply: (A, a) => A.sqrt(a!) },
  square: { means: 'product with itself', arity: 1, unit: 'square', apply: (A, a) => A.mul(a!, a!) },
  abs: { means: 'size without sign', arity: 1, unit: 'same', apply: (A, a) => A.abs(a!) },
  sign: { means: 'sign: -1, 0 or 1', arity: 1, unit: 'none', apply: (A, a) => A.of(Math.sign(A.compare(a!, A.of(0)))) },
  min: { means: 'the least of several', arity: 'any', unit: 'same', apply: pick(-1) },
  max: { means: 'the largest of several', arity: 'any', unit: 'same', apply: pick(1) },
  exp: { means: 'exponential', arity: 1, unit: 'pure', apply: (A, a) => A.exp(a!) },
  log: { means: 'natural logarithm', arity: 1, unit: 'pure', apply: (A, a) => A.log(a!) },
  log2: {
    means: 'logarithm to base 2',
    arity: 1,
    unit: 'pure',
    apply: (A, a) => A.div(A.log(a!), A.log(A.of(2))),
  },
  sin: { means: 'sine', arity: 1, unit: 'pure', apply: (A, a) => A.sin(a!) },
  cos: { means: 'cosine', arity: 1, unit: 'pure', apply: (A, a) => A.cos(a!) },
  acos: { means: 'inverse of the cosine', arity: 1, unit: 'pure', apply: (A, a) => A.acos(a!) },
  cosh: {
    means: 'hyperbolic cosine',
    arity: 1,
    unit: 'pure',
    apply: (A, a) => A.div(A.add(A.exp(a!), A.exp(A.neg(a!))), A.of(2)),
  },
  tanh: {
    means: 'hyperbolic tangent',
    arity: 1,
    unit: 'pure',
    apply: (A, a) => A.sub(A.of(1), A.div(A.of(2), A.add(A.exp(A.add(a!, a!)), A.of(1)))),
  },
  acosh: {
    means: 'inverse of the hyperbolic cosine',
    arity: 1,
    unit: 'pure',
    apply: (A, a) => A.log(A.add(a!, A.sqrt(A.sub(A.mul(a!, a!), A.of(1))))),
  },
  floor: { means: 'the largest integer that is at most x', arity: 1, unit: 'pure', apply: (A, a) => A.floor(a!) },
  ceil: {
    means: 'the smallest integer that is at least x',
    arity: 1,
    unit: 'pure',
    apply: (A, a) => A.neg(A.floor(A.neg(a!))),
  },
  mod: {
    means: 'what division by the second leaves of the first',
    arity: 2,
    unit: 'pure',
    apply: remainder,
  },
  nu2: { means: 'how often 2 divides an integer', arity: 1, unit: 'pure', apply: exponentOfTwo },
  /** Relative entropy of two Bernoulli laws, kl(p, q) = p log(p/q) + (1-p) log((1-p)/(1-q)). */
  kl: {
    means: 'relative entropy of two coins, by their chances of heads',
    arity: 2,
    unit: 'pure',
    apply: (A, p, q) => {
      const one = A.of(1);
      return A.add(relativeEntropyTerm(A, p!, q!), relativeEntropyTerm(A, A.sub(one, p!), A.sub(one, q!)));
    },
  },
} as const satisfies Readonly<Record<string, NumberFunction>>;

export const isScalarFunction = (name: string): name is keyof typeof functions => Object.hasOwn(functions, name);

/** Returns the table's row for a function. */
export const scalarFunction = (name: string): NumberFunction => functions[name as keyof typeof functions];
