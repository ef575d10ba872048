/**
 * Chooses the objective of a performance estimation problem (PEP) from the two sides of a claim.
 *
 * Each side is a number, an `Affine` form in the PEP's variables, the `Root` of such a form (a norm), or an `Extreme`
 * (a minimum or maximum of these).
 */

import { UnsupportedError } from '../../../common/errors.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import type { Condition } from '../classes/functionClass.ts';
import type { Functions } from '../functions/functions.ts';
import { NoisyGradient } from '../functions/noisyGradient.ts';
import { Affine, Extreme, type GramScalar, gramField, inside, Root } from '../gram/affine.ts';
import type { GramSpace } from '../gram/gramSpace.ts';
import type { ClaimSides } from './claimSides.ts';

/** The objective of a PEP, and how its optimal value relates to the claim. */
export interface Goal {
  readonly objective: Affine;
  /** Converts the optimal value to the worst case of the claim's left side. */
  readonly left: (optimum: number) => number;
  readonly bound: number;
  /** Whether the worst case is the smallest left side, instead of the largest. */
  readonly least: boolean;
  /** Whether the objective is the square of the left side. */
  readonly squared: boolean;
  /** If the right side depends on the run: whether the ratio or the difference of the sides is maximized. */
  readonly measuredRight: 'none' | 'ratio' | 'difference';
  /** If the ratio is maximized: the right side, or its square, which is normalized to 1. */
  readonly unit?: Affine;
  /** The constraints that the objective needs. */
  readonly extra: readonly Condition[];
  /** The worst case of a maximum is the largest worst case of its terms. This is their number, and otherwise 1. */
  readonly terms: number;
}

/** Tests whether a side of a claim is nonnegative on every run. */
export type IsSize = (side: 'left' | 'right') => boolean;

/**
 * Returns the objective for a claim. If the right side depends on the run, it is the ratio of the sides. If both sides
 * may be negative, it is their difference, which is compared with 0.
 *
 * @param term - Which term of a maximum is the objective.
 */
export function goalOf(is: Claim['is'], sides: ClaimSides, isSize: IsSize, space: GramSpace, term = 0): Goal {
  const left = inside(sides.left);
  const right = inside(sides.right);
  if (!isFiniteForm(right)) throw new UnsupportedError('its bound is not finite at this step');
  // A bound of 0 on a signed quantity gives no scale for a relative accuracy.
  const isSign = right === 0 && left instanceof Affine && !isSize('left');
  if (typeof right === 'number' && !isSign)
    return { ...aimed(is, left, space, term), bound: right, measuredRight: 'none' };
  if (
    !isSign &&
    is !== '>=' &&
    !(right instanceof Extreme) &&
    (isSize('right') || (isSize('left') && typeof left !== 'number'))
  ) {
    const goal = aimed(is, left, space, term);
    if (right instanceof Root !== goal.squared)
      throw new UnsupportedError('a norm is compared with a quantity that is not a norm and scales differently');
    return {
      ...goal,
      bound: 1,
      measuredRight: 'ratio',
      unit: right instanceof Root ? right.square : (right as Affine),
    };
  }
  const difference = inside(gramField.sub(sides.left, sides.right));
  return { ...aimed(is, difference, space, term), bound: 0, measuredRight: 'difference' };
}

/**
 * Rejects a claim that the moments of the noise do not bound. The variables of the PEP are then expectations, so by
 * Jensen's inequality the objective must be concave in them: a norm or a minimum may only be on the smaller side.
 *
 * @throws {@link UnsupportedError} with the reason.
 */
export function expectBoundedByMoments({ quantifier }: Claim, goal: Goal, { noise }: Functions): void {
  if (!(noise instanceof NoisyGradient && noise.isSampled)) return;
  const reject = (subject: string, advice?: string): never => {
    throw new UnsupportedError(
      `the claim ${subject}, but a PEP models only the first two moments of the noise`,
      advice,
    );
  };
  if (quantifier.kind !== 'in-expectation') reject('is about every run', 'For a claim in expectation, write E[...]');
  if (goal.terms > 1) reject('needs an expected maximum or minimum');
  if (goal.squared && goal.unit && noise.affects(goal.unit))
    reject('has an expected norm as its bound', 'Compare squared norms');
}

/** Tests whether a form has finite coefficients. A factor 2/(k*(k - 1)), for example, is infinite at k = 1. */
function isFiniteForm(side: GramScalar): boolean {
  const form = side instanceof Root ? side.square : side;
  return !(form instanceof Affine) || [...form.gram.values(), ...form.free.values()].every(Number.isFinite);
}

type Objective = Pick<Goal, 'objective' | 'left' | 'least' | 'squared' | 'extra' | 'terms'>;

/** Returns the objective that maximizes the left side, or minimizes it for a claim `>=`. */
function aimed(is: Claim['is'], left: GramScalar, space: GramSpace, term: number): Objective {
  if (is !== '>=') return maximized(left, space, term);
  if ((left instanceof Extreme ? left.among : [left]).some((operand) => operand instanceof Root))
    throw new UnsupportedError('minimizing a norm is not a convex problem');
  const negated = inside(gramField.neg(left as unknown as Scalar));
  return { ...maximized(negated, space, term), left: (optimum) => -optimum, least: true };
}

function maximized(left: GramScalar, space: GramSpace, term: number): Objective {
  const identity = (optimum: number): number => optimum;
  const root = (optimum: number): number => Math.sqrt(Math.max(0, optimum));
  const plain = { left: identity, least: false, squared: false, extra: [], terms: 1 };
  if (typeof left === 'number') return { ...plain, objective: new Affine(left) };
  if (left instanceof Affine) return { ...plain, objective: new Affine().plus(1, left) };
  if (left instanceof Root) return { ...plain, objective: left.square, left: root, squared: true };
  if (!(left instanceof Extreme)) throw new UnsupportedError('the claim is about a step of a line search');
  if (left.sign > 0) return { ...maximized(left.among[term], space, 0), terms: left.among.length };
  const roots = left.among.filter((operand) => operand instanceof Root).length;
  if (roots > 0 && roots < left.among.length)
    throw new UnsupportedError('the claim takes the minimum of norms and other quantities');
  const lowest = space.freshValue();
  const extra = left.among.map((operand, i): Condition => {
    const form = new Affine().plus(1, lowest);
    if (typeof operand === 'number') form.constant -= operand;
    else form.plus(-1, operand instanceof Root ? operand.square : operand);
    return { form, is: '<=', name: `minimum, ${i}` };
  });
  const squared = roots > 0;
  return { ...plain, objective: lowest, left: squared ? root : identity, squared, extra };
}
