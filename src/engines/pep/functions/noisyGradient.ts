/**
 * Models a stochastic gradient in performance estimation, by the first two moments of its noise. Vectors are lists of
 * coefficients in the basis of the Gram matrix, and the facts are the assumed properties with their constants.
 */

import type { Facts } from '../../../model/problems/facts.ts';
import type { Condition } from '../classes/functionClass.ts';
import { Affine } from '../gram/affine.ts';
import type { GramSpace } from '../gram/gramSpace.ts';
import { accumulate, type GramVector } from '../gram/gramVector.ts';

/**
 * A gradient plus zero-mean noise with bounded variance or second moment. Inner products stand for their expectations,
 * so the noise is orthogonal to all earlier vectors.
 */
export class NoisyGradient {
  /** The numbers of basis vectors and function values before the first sample. These variables are not random. */
  private certain?: GramSpace['size'];
  /** The noise of each sample, with the basis vectors that were determined when it was drawn. */
  private readonly samples: { readonly error: readonly number[]; readonly past: Set<number> }[] = [];
  private readonly variance: number | undefined;
  private readonly secondMoment: number | undefined;

  private constructor(variance: number | undefined, secondMoment: number | undefined) {
    this.variance = variance;
    this.secondMoment = secondMoment;
  }

  /** Returns the noise that some facts describe, if they describe any. */
  static of(facts: Facts): NoisyGradient | undefined {
    if (!('unbiased' in facts || 'additive-noise' in facts)) return undefined;
    const [variance] = facts['bounded-variance'] ?? [];
    const [G] = facts['bounded-second-moment'] ?? [];
    return new NoisyGradient(variance, G === undefined ? undefined : G * G);
  }

  /** Why the worst case is then only an upper bound. */
  readonly relaxation = 'conditions that hold in every run are imposed in expectation';

  /** Whether the run has drawn a stochastic gradient. */
  get isSampled(): boolean {
    return this.certain !== undefined;
  }

  /** Tests whether a form may depend on the noise. */
  affects(form: Affine): boolean {
    if (!this.certain) return false;
    const { basis, values } = this.certain;
    return [...form.basis()].some((i) => i >= basis) || [...form.free.keys()].some((m) => m >= values);
  }

  /** Returns a new stochastic gradient at x, and adds the constraints on its noise. */
  answer(
    x: GramVector,
    gradientAt: (x: GramVector) => readonly number[],
    space: GramSpace,
    imposed: Condition[],
  ): GramVector {
    // The gradient at a point is determined with that point, so it is also orthogonal to the noise of another worker.
    const later = this.samples.filter(({ past }) => x.slice(1).every((entry, i) => entry === 0 || past.has(i)));
    const first = space.size.basis;
    const gradient = gradientAt(x);
    this.certain ??= { ...space.size };
    const count = space.size.basis;
    const error = space.fresh().slice(1);
    const sample = [...gradient];
    accumulate(sample, 1, error);
    const drawn = { error, past: new Set<number>() };
    this.samples.push(drawn);
    for (let i = 0; i < count; i++) {
      const old = new Array<number>(count).fill(0);
      old[i] = 1;
      for (const noise of i < first ? [drawn] : [...later, drawn]) {
        noise.past.add(i);
        imposed.push({ form: new Affine().plusInner(1, noise.error, old), is: '=', name: 'unbiased' });
      }
    }
    const bounds = [
      [this.variance, error, 'variance'],
      [this.secondMoment, sample, 'second moment'],
    ] as const;
    for (const [most, vector, name] of bounds)
      if (most !== undefined) imposed.push({ form: new Affine(-most).plusInner(1, vector, vector), is: '<=', name });
    return sample;
  }
}
