/**
 * Models a gradient with a bounded error in performance estimation. Vectors are lists of coefficients in the basis of
 * the Gram matrix, and the facts are the assumed properties of the oracle with their constants.
 */

import { hypotOf, minOf } from '../../../common/arrays.ts';
import type { Facts } from '../../../model/problems/facts.ts';
import type { Noise } from '../../../model/problems/problem.ts';
import type { Condition } from '../classes/functionClass.ts';
import { Affine } from '../gram/affine.ts';
import type { GramSpace } from '../gram/gramSpace.ts';
import { minus } from '../gram/gramVector.ts';

/** A gradient, and the direction that the oracle returned for it. */
interface Answer {
  readonly gradient: readonly number[];
  readonly given: readonly number[];
}

/**
 * An oracle that returns any d with |d - g| <= eps*|g|, |d - g| <= delta, or both. Each result is a new basis vector,
 * so the worst case is over all errors and stays exact.
 */
export class InexactGradient {
  private readonly answers: Answer[] = [];
  private readonly relative: number | undefined;
  private readonly absolute: number | undefined;

  private constructor(relative: number | undefined, absolute: number | undefined) {
    this.relative = relative;
    this.absolute = absolute;
  }

  /** Returns the oracle that some facts describe, if one of them bounds an error. */
  static of(facts: Facts): InexactGradient | undefined {
    const [relative] = facts['relative-error'] ?? [];
    const [absolute] = facts['absolute-error'] ?? [];
    return relative === undefined && absolute === undefined ? undefined : new InexactGradient(relative, absolute);
  }

  /** Returns a new direction for a gradient, and adds the constraints on its error. */
  answer(gradient: readonly number[], space: GramSpace, imposed: Condition[]): readonly number[] {
    const given = space.fresh().slice(1);
    const error = minus(given, gradient);
    const size = (): Affine => new Affine().plusInner(1, error, error);
    if (this.relative !== undefined)
      imposed.push({
        form: size().plusInner(-(this.relative ** 2), gradient, gradient),
        is: '<=',
        name: 'relative error',
      });
    if (this.absolute !== undefined)
      imposed.push({ form: size().plus(-1, new Affine(this.absolute ** 2)), is: '<=', name: 'absolute error' });
    this.answers.push({ gradient, given });
    return given;
  }

  /**
   * Returns the worst-case errors as an oracle for a concrete run. It applies the error of the nearest recorded
   * gradient.
   */
  replay(coordinates: (gramVector: readonly number[]) => number[]): NonNullable<Noise['inexact']> {
    const errors = this.answers.map(({ gradient, given }) => {
      const g = coordinates(gradient);
      return { g, error: coordinates(given).map((d, j) => d - g[j]) };
    });
    return (A, g) => {
      const met = g.map(A.toNumber);
      const off = errors.map((answer) => hypotOf(answer.g.map((value, j) => value - met[j])));
      errors[off.indexOf(minOf(off))].error.forEach((value, j) => (g[j] = A.add(g[j], A.of(value))));
    };
  }
}
