/** Builds the term h of a user's problem f + h: an l1 penalty, a constraint, or the user's own proximal map. */

import { DefinitionError, formatValue, InstanceError } from '../../../common/errors.ts';
import { formatNumber } from '../../../common/layout.ts';
import type { Facts } from '../../../model/problems/facts.ts';
import { l1Norm } from '../../../model/problems/functions/l1Norm.ts';
import { boxCorner, boxSet, simplexCorner, simplexSet } from '../../../model/problems/functions/sets.ts';
import type { Problem, Proximal } from '../../../model/problems/problem.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';

/** The options that add a convex term h to the loss. At most one of `l1`, `constraint` and `prox` can be given. */
export interface PenaltyOptions {
  /** Adds l1*|x|_1, which includes an intercept. */
  readonly l1?: number;
  /**
   * The feasible set: a box with the same limits in every coordinate, a Euclidean ball around 0, or the probability
   * simplex. The initial point is projected onto it.
   */
  readonly constraint?: { readonly lower?: number; readonly upper?: number } | { readonly radius: number } | 'simplex';
  /** Returns the minimizer of h(y) + |y - x|^2/(2*step), for your own convex h. It needs `penalty`. */
  readonly prox?: (x: Float64Array, step: number) => ArrayLike<number>;
  /** Returns h(x). For a constraint it is 0 inside the set and infinite outside. */
  readonly penalty?: (x: Float64Array) => number;
}

export const PENALTY_OPTIONS = ['l1', 'constraint', 'prox', 'penalty'];

export interface Penalty extends Pick<Problem, 'linearMinimizer'> {
  readonly title: string;
  readonly proximal: Proximal;
  /** The facts that hold once the minimizer of f + h is known. */
  readonly facts: Facts;
}

/** Builds the term h, or returns undefined if it is 0. */
export function buildPenalty({ l1, constraint, prox, penalty }: PenaltyOptions, dim: number): Penalty | undefined {
  const given = Object.entries({ l1, constraint, prox }).flatMap(([name, value]) => (value ? name : []));
  if (given.length > 1)
    throw new DefinitionError({
      where: given.join(' and '),
      problem: 'a problem has one term h',
      advice: 'Give the proximal map of their sum as "prox", and its value as "penalty".',
    });
  if (Boolean(prox) !== Boolean(penalty))
    throw new DefinitionError({
      where: prox ? 'prox' : 'penalty',
      problem: 'your own term h needs both its proximal map and its value',
      advice: `Add "${prox ? 'penalty' : 'prox'}".`,
    });
  if (prox) return { title: 'your penalty', proximal: userTerm(prox, penalty!, dim), facts: { composite: [] } };
  if (l1) return { title: `l1 = ${formatNumber(l1, 3)}`, proximal: l1Norm(l1), facts: { composite: [] } };
  if (!constraint) return undefined;
  if (constraint === 'simplex') return boundedSet('on the simplex', simplexSet, Math.SQRT2, simplexCorner);
  return 'radius' in constraint ? ball(constraint.radius, dim) : box(constraint, dim);
}

/** Allows for the rounding of a diameter or a norm. */
const MARGIN = 1 + 1e-12;

function boundedSet(title: string, proximal: Proximal, diameter: number, corner: Penalty['linearMinimizer']): Penalty {
  const facts = { constrained: [], 'bounded-set': [MARGIN * diameter], 'linearly-minimizable': [] };
  return { title, proximal, linearMinimizer: corner, facts };
}

function box(limits: { readonly lower?: number; readonly upper?: number }, dim: number): Penalty {
  const { lower = Number.NEGATIVE_INFINITY, upper = Number.POSITIVE_INFINITY } = limits;
  if (!(lower < upper))
    throw new InstanceError({
      where: 'constraint',
      problem: 'the box is empty',
      advice: 'Make lower less than upper.',
    });
  const low = new Array<number>(dim).fill(lower);
  const high = new Array<number>(dim).fill(upper);
  const title = `in the box [${formatNumber(lower, 3)}, ${formatNumber(upper, 3)}]`;
  const diameter = (upper - lower) * Math.sqrt(dim);
  if (Number.isFinite(diameter)) return boundedSet(title, boxSet(low, high), diameter, boxCorner(low, high));
  return { title, proximal: boxSet(low, high), facts: { constrained: [] } };
}

function ball(radius: number, dim: number): Penalty {
  const norm = (x: Float64Array): number => Math.sqrt(x.reduce((sum, entry) => sum + entry * entry, 0));
  const scaled = (x: Float64Array, factor: number): Float64Array => x.map((entry) => factor * entry);
  const proximal = userTerm(
    (x) => scaled(x, Math.min(1, radius / norm(x))),
    (x) => (norm(x) <= MARGIN * radius ? 0 : Number.POSITIVE_INFINITY),
    dim,
  );
  const farthest: Penalty['linearMinimizer'] = (A, g, out) => {
    const gradient = Float64Array.from(g, A.toNumber);
    for (const [j, entry] of scaled(gradient, -radius / (norm(gradient) || 1)).entries()) out[j] = A.of(entry);
  };
  return boundedSet(`in the ball of radius ${formatNumber(radius, 3)}`, proximal, 2 * radius, farthest);
}

/** Wraps functions on float64 vectors. */
function userTerm(
  prox: NonNullable<PenaltyOptions['prox']>,
  penalty: (x: Float64Array) => number,
  dim: number,
): Proximal {
  return {
    value(A, x) {
      const value = penalty(Float64Array.from(x, A.toNumber));
      if (typeof value === 'number') return A.of(value);
      throw new InstanceError({ where: 'penalty', expected: 'a number', received: formatValue(value) });
    },
    prox(A, x, step, out) {
      const result = expectDimension(Object(prox(Float64Array.from(x, A.toNumber), A.toNumber(step))), dim, 'prox');
      for (let j = 0; j < dim; j++) out[j] = A.of(result[j]);
    },
  };
}

/** The facts about f whose meaning includes that x* and f* are those of f alone. */
const OF_UNPENALIZED = ['minimizer', 'bounded-below', 'variance-at-minimizer', 'quadratic'];

/** Adds h to a problem, and forgets the optimum of f. The facts of h follow with the new optimum. */
export function withPenalty(problem: Problem, { proximal, linearMinimizer }: Penalty): Problem {
  const { minimizer: _point, minimum: _value, ...others } = problem;
  const start = problem.start.map(floatField.of);
  if (!Number.isFinite(floatField.toNumber(proximal.value(floatField, start))))
    proximal.prox(floatField, start, floatField.of(1), start as Scalar[]);
  const facts = Object.entries(problem.facts).filter(([fact]) => !OF_UNPENALIZED.includes(fact));
  const corner = linearMinimizer && { linearMinimizer };
  return { ...others, ...corner, proximal, start: start.map(floatField.toNumber), facts: Object.fromEntries(facts) };
}

/** @throws {@link InstanceError} unless the vector has this many entries. */
export function expectDimension<T extends ArrayLike<number>>(x: T, dimension: number, where = 'x'): T {
  if (x.length === dimension) return x;
  throw new InstanceError({ where, expected: `a vector of length ${dimension}`, received: `length ${x.length}` });
}
