/**
 * Function classes for performance estimation, each given by its interpolation conditions.
 *
 * The conditions say when points x_a, gradients g_a and values f_a belong to some function of the class. For convex
 * functions with a 1-Lipschitz gradient, there is one for each ordered pair (a, b) of points:
 *
 *     pair(a, b) = f_b - f_a + <g_b, x_a - x_b> + |g_a - g_b|^2/2 <= 0
 *
 * Here the points are unknown. Vectors are lists of coefficients in a basis, say (x, g), and the result is a "form": an
 * affine function of the function values and of the inner products of the basis. Take the minimizer and one more point:
 *
 *     { name: 'star', x: [],  g: [],     f: 0 }
 *     { name: 'p',    x: [1], g: [0, 1], f: F }
 *
 * `conditionsOf` applies each rule of the class to all points or pairs, and yields
 *
 *     star, p                   F - <x, g> + |g|^2/2 <= 0
 *     p, star                  -F + |g|^2/2 <= 0
 *     bounded below, from p    -F + |g|^2/2 <= 0          from the rule `floor`, only if `bounded` is set
 *
 * and for 'star' a trivial lower bound as well. So n points give n*(n - 1) conditions, and n more if `bounded` is set.
 *
 * Imposing the definitions of convexity and of a Lipschitz gradient at the points would not be enough. The numbers
 * x = g = F = 1 satisfy both, but a 1-Lipschitz derivative that goes from 0 to 1 on [0, 1] has the integral F = 1/2.
 * The first condition excludes them: its left side is 1/2.
 */

import { QuadraticMinorant } from '../functions/quadraticPart.ts';
import type { Affine } from '../gram/affine.ts';

/**
 * A point at which a function was queried. The point and the (sub)gradient are coefficients in the Gram basis, and the
 * value is an affine form.
 */
export interface InterpolationPoint {
  readonly name: string;
  /** Relative to x*. */
  readonly x: readonly number[];
  readonly g: readonly number[];
  readonly f: Affine;
}

/** A form that is at most 0, or 0, for every function of the class. */
export interface Condition {
  readonly form: Affine;
  readonly is: '<=' | '=';
  readonly name: string;
}

/** A condition with a label, from which its name is built. */
export interface LabeledForm extends Omit<Condition, 'name'> {
  readonly label: string;
}

/** An interpolation point with numerical coordinates. */
export interface NumericPoint {
  readonly x: readonly number[];
  readonly g: readonly number[];
  readonly f: number;
}

/**
 * A function class. Its interpolation conditions say when given points, gradients and values belong to a function of
 * the class.
 */
export interface FunctionClass {
  /** For example 'smooth convex functions'. */
  readonly title: string;
  /** The assumptions that define the class. */
  readonly needs: readonly string[];
  /** Where the conditions and their sufficiency are proved. */
  readonly source: string;
  /** Whether its members are operators, which have no values. */
  readonly operators?: boolean;
  /** Why the conditions are only necessary, so that they give an upper bound; missing where they also suffice. */
  readonly relaxed?: string;
  /** Returns the conditions for given constants of the assumptions, in the order of `needs`. */
  of(...constants: (readonly number[])[]): InterpolationConditions;
}

export interface InterpolationConditions {
  /** The condition on an ordered pair of points. */
  pair?(a: InterpolationPoint, b: InterpolationPoint): Affine | undefined;
  /** The conditions on an unordered pair of points. */
  between?(a: InterpolationPoint, b: InterpolationPoint): readonly Affine[];
  /** Conditions on an ordered pair that are about the function itself, even if the class has a `shift`. */
  unshifted?(a: InterpolationPoint, b: InterpolationPoint): readonly LabeledForm[];
  /** The conditions on a single point. */
  each?(a: InterpolationPoint): readonly LabeledForm[];
  /**
   * The condition on a point of a function with infimum 0. A convex function that attains its infimum does not need it.
   */
  floor?(a: InterpolationPoint): Affine;
  /**
   * Conditions on all points together. `fresh` creates unconstrained vectors, such as the columns of an auxiliary
   * matrix.
   */
  allPoints?(points: readonly InterpolationPoint[], fresh: (size?: number) => readonly number[]): readonly Condition[];
  /**
   * The strong convexity `mu` of the class, and the smoothness `rest` that remains without it. `pair`, `between` and
   * `allPoints` then apply to the function minus a quadratic of curvature mu, or to the operator minus mu times the
   * identity.
   */
  readonly shift?: { readonly mu: number; readonly rest: number };
  readonly nonConvex?: boolean;
  /** Whether its functions are 0 on a set, and infinite elsewhere. */
  readonly isSet?: boolean;
  /** Whether there may be several (sub)gradients, or values of an operator, at one point. */
  readonly setValued?: boolean;
  /** The curvatures [mu, L] between which a function through the points is known in closed form. */
  readonly curvature?: readonly [mu: number, L: number];
  /** The range of the eigenvalues, for a class of quadratics. */
  readonly quadratic?: readonly [mu: number, L: number];
  /**
   * Relates an operator to a nonexpansive map, which is how it is interpolated. `image` gives a coordinate of the map's
   * value from those of x and g.
   */
  readonly nonexpansive?: {
    /** The scenario that builds the worst-case operator, such as 'cocoercive-interpolant'. */
    readonly scenario: string;
    readonly constant?: number;
    image(x: number, g: number): number;
  };
  /** Whether no interpolating function is known in closed form. */
  readonly hasNoInterpolant?: boolean;
  /** The lower bound on the curvature, for a class without an upper bound. */
  readonly below?: number;
}

/**
 * Generates all interpolation conditions on the points at which a function was queried.
 *
 * @param bounded - Whether to impose that the function is at least 0 everywhere.
 * @param fresh - Creates a new basis vector, for `allPoints`.
 */
export function* conditionsOf(
  { pair, between, unshifted, each, floor, allPoints, shift }: InterpolationConditions,
  points: readonly InterpolationPoint[],
  bounded: boolean,
  fresh: (size?: number) => readonly number[],
): Generator<Condition> {
  // With a `shift`, most rules apply to the function minus a quadratic, whose points are `rest`.
  const minorant = shift && points.length > 0 ? new QuadraticMinorant(shift.mu, points[0]) : undefined;
  const rest = points.map((a) => (minorant ? minorant.above(a) : a));
  yield* allPoints?.(rest, fresh) ?? [];
  function* onPair(i: number, j: number): Generator<Condition> {
    const a = points[i];
    const b = points[j];
    if (a === b) return;
    const form = pair?.(rest[i], rest[j]);
    if (form) yield { form, is: '<=', name: `${a.name}, ${b.name}` };
    for (const { form, is, label } of unshifted?.(a, b) ?? [])
      yield { form, is, name: `${label} at ${a.name}, ${b.name}` };
  }
  // The conditions on single points and on ordered pairs.
  for (const [i, a] of points.entries()) {
    for (const { form, is, label } of each?.(a) ?? []) yield { form, is, name: `${label} at ${a.name}` };
    if (floor && bounded) yield { form: floor(a), is: '<=', name: `bounded below, from ${a.name}` };
    for (const j of points.keys()) yield* onPair(i, j);
  }
  // The conditions on unordered pairs.
  for (const [i, a] of rest.entries())
    for (const b of rest.slice(0, i))
      for (const form of between?.(a, b) ?? []) yield { form, is: '<=', name: `${a.name} and ${b.name}` };
}
