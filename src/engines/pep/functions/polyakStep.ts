/** Models one step with the Polyak step size in a performance estimation problem (PEP). */

import { UnsupportedError } from '../../../common/errors.ts';
import { pow } from '../../../numerics/pow.ts';
import type { Condition } from '../classes/functionClass.ts';
import { Affine } from '../gram/affine.ts';
import { type GramVector, sameVector } from '../gram/gramVector.ts';

/** The symbol of the step size, in claims and in `--set`. */
export const TAKEN = 'taken';

/**
 * A step of size factor*(f(x) - f*)/|g|^2. For a fixed step size this is a linear equality, and the worst case is over
 * the functions and initial points that lead to this step size.
 *
 * @see Barré, Taylor and d'Aspremont (2020), Complexity guarantees for Polyak steps with momentum.
 */
export class PolyakStep {
  private step?: { readonly from: GramVector; readonly length: number };
  private readonly given: number | undefined;
  private readonly isInClaim: boolean;
  private readonly within;

  /**
   * @param given - The step size, if the caller fixes it.
   * @param isInClaim - Whether the claim uses the step size. Then it holds for any value, and a default can be chosen.
   * @param within - The position of that default among the possible step sizes, from 0 to 1.
   */
  constructor(given: number | undefined, isInClaim: boolean, within = 0.5) {
    this.given = given;
    this.isInClaim = isInClaim;
    this.within = within;
  }

  /** The step size, if a step was taken. */
  get stepSize(): number | undefined {
    return this.step?.length;
  }

  /** Returns the step size at a point, and adds the constraint that defines it. */
  length(from: GramVector, { g, factor, gap, curvature }: StepFrom, imposed: Condition[]): number {
    if (this.step) {
      if (sameVector(this.step.from, from)) return this.step.length;
      throw new UnsupportedError(
        'several Polyak step sizes depend on each other nonlinearly, so only one step can be analyzed',
      );
    }
    const length = this.given ?? this.chosen(factor, curvature);
    const form = new Affine().plus(-factor, gap).plusInner(length, g, g);
    imposed.push({ form, is: '=', name: 'Polyak step' });
    this.step = { from: from.slice(), length };
    return length;
  }

  /** Smoothness gives a step size of at least factor/(2*L), and strong convexity one of at most factor/(2*mu). */
  private chosen(factor: number, [mu, L]: readonly [number, number] = [0, 1]): number {
    if (!this.isInClaim)
      throw new UnsupportedError(
        `the Polyak step size depends on the function, but the PEP needs a fixed value; set it as ${TAKEN}`,
      );
    const shortest = factor / (2 * L);
    const longest = mu > 0 ? factor / (2 * mu) : (4 * factor) / (2 * L);
    return shortest * pow(longest / shortest, this.within);
  }
}

/** The data at the start of a step: a (sub)gradient, f - f*, and the curvature bounds of the class. */
interface StepFrom {
  readonly g: readonly number[];
  readonly factor: number;
  readonly gap: Affine;
  readonly curvature?: readonly [mu: number, L: number];
}
