/**
 * The scalars of the symbolic run that formulates a performance estimation problem (PEP).
 *
 * The PEP's variables are the function values, and the Gram matrix of the basis vectors in which points and gradients
 * are expressed. A scalar is a number, an affine form in these variables, or a root or an extremum of such forms.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import { float64 } from '../../../numerics/arithmetic.ts';
import { pow } from '../../../numerics/pow.ts';
import type { LinearForm } from '../../../numerics/sdp/sdp.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';

/** The key of the entry (i, j) is i*STRIDE + j, which stays a small integer for the JavaScript engine. */
const STRIDE = 2 ** 15;

/** A linear form whose coefficients can still be changed. */
export interface EditableForm extends LinearForm {
  constant: number;
  readonly gram: [i: number, j: number, value: number][];
  readonly free: [index: number, value: number][];
}

/**
 * An affine form in the PEP's variables: constant + sum of gram[i, j]*<b_i, b_j> + sum of free[m]*f_m, where the b_i
 * are the basis vectors and the f_m the function values.
 *
 * The PL inequality |∇f(x_0)|^2 - 2*mu*(f(x_0) - f*) >= 0 is quadratic in the gradient, but affine in these variables.
 * With mu = 1, b_1 = ∇f(x_0) and f_0 = f(x_0) - f*, its left side has
 *
 *     constant   0
 *     entries()  [[1, 1, 1]]      the coefficient of <b_1, b_1> is 1
 *     free       Map { 0 => -2 }  the coefficient of f_0 is -2
 */
export class Affine {
  readonly gram = new Map<number, number>();
  readonly free = new Map<number, number>();
  public constant;

  constructor(constant = 0) {
    this.constant = constant;
  }

  /** Returns function value number m. */
  static value(m: number): Affine {
    const form = new Affine();
    form.free.set(m, 1);
    return form;
  }

  /** Adds weight*other in place. */
  plus(weight: number, other: Affine): this {
    this.constant += weight * other.constant;
    other.gram.forEach((value, key) => increase(this.gram, key, weight * value));
    other.free.forEach((value, m) => increase(this.free, m, weight * value));
    return this;
  }

  /** Adds weight*<u, v> in place, where u and v are coefficients over the basis. */
  plusInner(weight: number, u: readonly number[], v: readonly number[]): this {
    for (let i = 0; i < u.length; i++) {
      if (!u[i]) continue;
      for (let j = 0; j < v.length; j++)
        if (v[j]) increase(this.gram, i < j ? i * STRIDE + j : j * STRIDE + i, weight * u[i] * v[j]);
    }
    return this;
  }

  /** Whether the form has no variable. */
  get isConstant(): boolean {
    return this.gram.size === 0 && this.free.size === 0;
  }

  /** Visits the nonzero coefficients of the inner products. */
  eachEntry(visit: (i: number, j: number, value: number) => void): void {
    this.gram.forEach((value, key) => value !== 0 && visit(Math.floor(key / STRIDE), key % STRIDE, value));
  }

  /** Returns those coefficients as a list. */
  entries(): (readonly [i: number, j: number, value: number])[] {
    const all: [number, number, number][] = [];
    this.eachEntry((i, j, value) => all.push([i, j, value]));
    return all;
  }

  /** Adds the basis vectors that the form uses to a set. */
  basis(others = new Set<number>()): Set<number> {
    this.eachEntry((i, j) => others.add(i).add(j));
    return others;
  }

  /**
   * Returns the form without the inner products across blocks, which are those where i and j differ modulo `blocks`.
   */
  within(blocks: number): Affine {
    const form = new Affine().plus(1, this);
    for (const key of form.gram.keys())
      if ((Math.floor(key / STRIDE) - (key % STRIDE)) % blocks !== 0) form.gram.delete(key);
    return form;
  }

  /** Returns the form over a renumbered basis. Vectors without a new number are zero. */
  over(position: ReadonlyMap<number, number>): EditableForm {
    const gram: [number, number, number][] = [];
    this.eachEntry((i, j, value) => {
      const row = position.get(i);
      const column = position.get(j);
      if (row !== undefined && column !== undefined) gram.push([row, column, value]);
    });
    const free: [number, number][] = [];
    this.free.forEach((value, m) => value !== 0 && free.push([m, value]));
    return { constant: this.constant, gram, free };
  }
}

function increase(terms: Map<number, number>, key: number, by: number): void {
  terms.set(key, (terms.get(key) ?? 0) + by);
}

/** The square root of an affine form, such as a norm. Its worst case is computed from that of its square. */
export class Root {
  readonly square: Affine;

  constructor(square: Affine) {
    this.square = square;
  }
}

/** The maximum (sign 1) or the minimum (sign -1) of several forms or roots. */
export class Extreme {
  readonly sign: 1 | -1;
  readonly among: readonly (number | Affine | Root)[];

  constructor(sign: 1 | -1, among: readonly (number | Affine | Root)[]) {
    this.sign = sign;
    this.among = among;
  }

  /** Applies a monotone function to each term. */
  map(apply: (term: number | Affine | Root) => GramScalar, isDecreasing = false): Extreme {
    return new Extreme(isDecreasing ? (-this.sign as 1 | -1) : this.sign, this.among.map(apply) as Extreme['among']);
  }
}

/** The step size of an exact line search, which is known only through the optimality condition that it imposes. */
export class LineStep {
  readonly from: readonly number[];
  readonly direction: readonly number[];
  readonly sign;

  constructor(from: readonly number[], direction: readonly number[], sign = 1) {
    this.from = from;
    this.direction = direction;
    this.sign = sign;
  }
}

/** A scalar of a symbolic run. It is a plain number if it does not depend on the PEP's variables. */
export type GramScalar = number | Affine | Root | Extreme | LineStep;

export const inside = (a: Scalar): GramScalar => a as unknown as GramScalar;
const outside = (a: GramScalar): Scalar => a as unknown as Scalar;
const isKnown = (a: GramScalar): a is number => typeof a === 'number';

function reject(what: string): never {
  throw new UnsupportedError(`it needs ${what} an inner product or function value, which is a variable of the PEP`);
}

/** Returns the two sides of a condition as forms. Norms are compared by their squares. */
export function comparable(a: GramScalar, b: GramScalar): readonly [Affine, Affine] {
  const isLength = a instanceof Root || b instanceof Root;
  const form = (side: GramScalar): Affine => {
    if (typeof side === 'number') return new Affine(isLength ? side * Math.abs(side) : side);
    if (side instanceof Root) return side.square;
    if (side instanceof Affine && !isLength) return side;
    throw new UnsupportedError('a condition compares a norm with a quantity that is not a norm');
  };
  return [form(a), form(b)];
}

/** Returns a scalar that must be a plain number, such as the coefficient of a vector or the operand of a comparison. */
export function numberOf(a: Scalar, use: string): number {
  const value = inside(a);
  return isKnown(value) ? value : reject(use);
}

function affine(a: GramScalar, use: string): Affine {
  if (isKnown(a)) return new Affine(a);
  if (a instanceof Affine) return a;
  if (a instanceof LineStep)
    throw new UnsupportedError('the step of an exact line search is used outside its search line');
  throw new UnsupportedError(
    `${use} ${a instanceof Root ? 'a distance or norm' : 'a minimum or maximum'}, which a PEP supports only as its objective`,
  );
}

/** Converts a form without variables to its constant. */
export function simple(form: Affine): GramScalar {
  return form.isConstant ? form.constant : form;
}

function scaled(a: GramScalar, factor: number): GramScalar {
  if (isKnown(a)) return a * factor;
  if (a instanceof Affine) return simple(new Affine().plus(factor, a));
  if (a instanceof LineStep && Math.abs(factor) === 1) return new LineStep(a.from, a.direction, a.sign * factor);
  if (a instanceof Extreme) return a.map((entry) => scaled(entry, factor), factor < 0);
  if (a instanceof LineStep) throw new UnsupportedError('a multiple of the step of an exact line search');
  if (factor < 0) throw new UnsupportedError('a negative multiple of a norm');
  return new Root(new Affine().plus(factor * factor, a.square));
}

function sum(a: GramScalar, b: GramScalar, sign: 1 | -1): GramScalar {
  if (isKnown(a) && isKnown(b)) return a + sign * b;
  if (b === 0) return a;
  if (a instanceof Extreme && !(b instanceof Extreme)) return a.map((entry) => sum(entry, b, sign));
  if (b instanceof Extreme && !(a instanceof Extreme)) return b.map((entry) => sum(a, entry, sign), sign < 0);
  return simple(new Affine().plus(1, affine(a, 'a sum with')).plus(sign, affine(b, 'a sum with')));
}

function product(a: GramScalar, b: GramScalar): GramScalar {
  if (isKnown(a)) return scaled(b, a);
  if (isKnown(b)) return scaled(a, b);
  if (a === b && a instanceof Root) return a.square;
  if (
    a === b &&
    a instanceof Extreme &&
    a.among.every((operand) => (isKnown(operand) ? operand >= 0 : operand instanceof Root))
  )
    return a.map((entry) => product(entry, entry));
  return reject('a product of two numbers that depend on');
}

function power(a: GramScalar, exponent: GramScalar): GramScalar {
  if (!isKnown(exponent)) return reject('an exponent that depends on');
  if (isKnown(a)) return pow(a, exponent);
  if (exponent === 1) return a;
  return exponent === 2 ? product(a, a) : reject('a power of');
}

const number = (use: string, f: (x: number) => number): ((a: Scalar) => Scalar) => {
  return (a) => outside(f(numberOf(a, use)));
};

/** Arithmetic on numbers and affine forms. It rejects a result that is not affine, and a branch on a variable. */
export const gramField: Field = {
  ...(float64 as unknown as Field),
  name: 'Gram',
  toNumber: (a) => numberOf(a, 'the value of'),
  add: (a, b) => outside(sum(inside(a), inside(b), 1)),
  sub: (a, b) => outside(sum(inside(a), inside(b), -1)),
  mul: (a, b) => outside(product(inside(a), inside(b))),
  div: (a, b) => {
    const divisor = numberOf(b, 'a division by');
    return outside(isKnown(inside(a)) ? (inside(a) as number) / divisor : scaled(inside(a), 1 / divisor));
  },
  neg: (a) => outside(scaled(inside(a), -1)),
  pow: (a, b) => outside(power(inside(a), inside(b))),
  sqrt: (a) => {
    const value = inside(a);
    return outside(isKnown(value) ? Math.sqrt(value) : new Root(affine(value, 'the square root of')));
  },
  abs: number('the absolute value of', Math.abs),
  exp: number('the exponential of', Math.exp),
  log: number('the logarithm of', Math.log),
  sin: number('the sine of', Math.sin),
  cos: number('the cosine of', Math.cos),
  acos: number('the arc cosine of', Math.acos),
  floor: number('the integer part of', Math.floor),
  extreme,
  compare: (a, b) => {
    const use = 'a branch on';
    return float64.compare(numberOf(a, use), numberOf(b, use));
  },
};

/** Returns the maximum (sign 1) or the minimum (sign -1) of two scalars, without a branch. */
export function extreme(sign: 1 | -1, a: Scalar, b: Scalar): Scalar {
  const p = inside(a);
  const q = inside(b);
  if (isKnown(p) && isKnown(q)) return outside(sign > 0 ? Math.max(p, q) : Math.min(p, q));
  if (p === -sign * Number.POSITIVE_INFINITY) return b;
  if (q === -sign * Number.POSITIVE_INFINITY) return a;
  const termsOf = (value: GramScalar): Extreme['among'] => {
    if (value instanceof LineStep) return reject('a minimum or maximum with');
    if (!(value instanceof Extreme)) return [value];
    if (value.sign !== sign) throw new UnsupportedError('the claim nests a minimum and a maximum');
    return value.among;
  };
  return outside(new Extreme(sign, [...termsOf(p), ...termsOf(q)]));
}
