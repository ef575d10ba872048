/** Elementary functions in binary fixed point: the integer n stands for n/2^bits. */

import { pow } from './pow.ts';

/** A series is summed at x/2^HALVINGS, where it converges quickly. */
const HALVINGS = 10n;
/** The bits that are exchanged with float64 for an initial guess. */
const GUESS_BITS = 60;

export class FixedPoint {
  readonly one: bigint;
  private readonly bits: bigint;

  constructor(bits: bigint) {
    this.bits = bits;
    this.one = 1n << bits;
  }

  mul(a: bigint, b: bigint): bigint {
    return (a * b) >> this.bits;
  }

  private div(a: bigint, b: bigint): bigint {
    return (a << this.bits) / b;
  }

  /** Evaluates a function in float64. */
  private guess(f: (x: number) => number, x: bigint): bigint {
    const dropped = this.bits - BigInt(GUESS_BITS);
    const value = f(Number(x >> dropped) / pow(2, GUESS_BITS));
    return BigInt(Math.round(value * pow(2, GUESS_BITS))) << dropped;
  }

  /** Sums the Taylor series of exp(x/2^HALVINGS) in four parts, by the power modulo 4. */
  private series(x: bigint): bigint[] {
    const reduced = x >> HALVINGS;
    const sums = [0n, 0n, 0n, 0n];
    let term = this.one;
    for (let power = 0; term !== 0n; power++) {
      sums[power % 4] += term;
      term = this.mul(term, reduced) / BigInt(power + 1);
    }
    return sums;
  }

  exp(x: bigint): bigint {
    let y = this.series(x).reduce((a, b) => a + b);
    for (let i = 0n; i < HALVINGS; i++) y = this.mul(y, y);
    return y;
  }

  /** Uses the double-angle formulas. */
  cosAndSin(x: bigint): { cos: bigint; sin: bigint } {
    const sums = this.series(x);
    let cos = sums[0] - sums[2];
    let sin = sums[1] - sums[3];
    for (let i = 0n; i < HALVINGS; i++) {
      const nextCos = this.mul(cos - sin, cos + sin);
      sin = 2n * this.mul(cos, sin);
      cos = nextCos;
    }
    return { cos, sin };
  }

  /** For x in [1, 10]. Corrects the float64 logarithm y by log(x/exp(y)) = 2 atanh(t). */
  log(x: bigint): bigint {
    let y = this.guess(Math.log, x);
    const near = this.exp(y);
    const t = this.div(x - near, x + near);
    const square = this.mul(t, t);
    let power = t;
    for (let k = 1n; power > 1n || power < -1n; k += 2n) {
      y += (2n * power) / k;
      power = this.mul(power, square);
    }
    return y;
  }

  /** For |x| < 0.999999. Uses Newton's method, from at least 16 correct bits. */
  acos(x: bigint): bigint {
    let y = this.guess(Math.acos, x);
    for (let correctBits = 16n; correctBits < this.bits; correctBits *= 2n) {
      const { cos, sin } = this.cosAndSin(y);
      y += this.div(cos - x, sin);
    }
    return y;
  }
}
