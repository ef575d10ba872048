/** Runs of a theorem's method on functions of one variable, which are so often the worst ones. */

import { sharedArena } from '../numerics/arena.js';
import { seededStreams } from '../numerics/random.js';
import { floatField } from '../numerics/spaces/float64.js';
import type { Scalar } from '../numerics/spaces/space.js';
import { readClaim } from '../pep/query/readClaim.js';
import { COUNT, completed, type Symbols } from '../pep/query/symbols.js';
import { l1Norm } from '../problems/functions/l1Norm.js';
import type { Objective, Problem } from '../problems/problem.js';
import { interpretFloat, interpretMoments } from '../simulation/interpret.js';
import { type Measure, measure } from '../simulation/measure.js';
import { methodParameters, trajectory } from '../simulation/trajectory.js';
import type { Question } from './query.js';

/** Where the method is. */
export const place: Measure = measure({
  title: 'place',
  symbol: 'place',
  dimension: '1',
  latex: 'x_k',
  signed: true,
  start({ space, start }) {
    return (x) => space.dot(x, start);
  },
});

/** A function of one variable whose least value is taken to be 0, at 0. */
export interface LineProblem {
  readonly objective: Objective;
  /** 1 where missing. */
  readonly start?: number;
  /** Of noise on the gradients of a parabola: then what is measured is an exact expectation. */
  readonly variance?: number;
}

/** Where a method takes proximal steps, they change nothing. */
const proximal = l1Norm(0);

/**
 * What is measured in a run of k steps on a function of one variable. All terms of a sum are that function.
 *
 * @param at  after which steps, ascending
 */
export function ranOn(
  { about, claim }: Question,
  { objective, start = 1, variance }: LineProblem,
  measured: Measure,
  given: Symbols,
  k: number,
  at: readonly number[] = [k],
): number[] {
  const { theorem } = about;
  const symbols = completed(readClaim(about, theorem.claims[claim]), k, given);
  const scope = symbols as unknown as Readonly<Record<string, Scalar>>;
  const parameters = methodParameters(theorem.method!, theorem.with, scope, floatField);
  const plan = {
    method: theorem.method!,
    parameters,
    measures: [measured],
    at,
    horizon: k,
    previous: false,
    floors: false,
  };
  const components = COUNT in symbols ? new Array<Objective>(symbols[COUNT]).fill(objective) : undefined;
  const problem: Problem = { dim: 1, start: [start], minimizer: [0], minimum: 0, objective, components, facts: {} };
  const noise = { facts: {}, additive: { variance: [variance ?? 0], add: () => {} } };
  const arena = sharedArena();
  const { rows } = arena.during(() => {
    const run =
      variance === undefined
        ? interpretFloat({ objective: { ...problem, proximal } }, arena)
        : interpretMoments({ objective: problem, noise }, floatField);
    return trajectory(plan, problem, scope, run, seededStreams(1));
  });
  return rows.map((row) => row[measured.symbol] as number);
}

/** Parts into which a range is cut first, for there may be several hills; and rounds that leave 1e-9 of two of them. */
const [PARTS, ROUNDS] = [24, 44];
const GOLDEN = (Math.sqrt(5) - 1) / 2;

/** Where a function is largest between two numbers, by golden sections around the best of some points. */
export function largestAt(value: (x: number) => number, from: number, to: number): number {
  const width = (to - from) / PARTS;
  const values = Array.from({ length: PARTS + 1 }, (_, i) => value(from + i * width));
  const best = from + values.indexOf(Math.max(...values)) * width;
  let [low, high] = [Math.max(from, best - width), Math.min(to, best + width)];
  let inner = high - GOLDEN * (high - low);
  let there = value(inner);
  for (let round = 0; round < ROUNDS; round++) {
    // The new point lies towards `high`, which may be the lower end.
    const other = low + GOLDEN * (high - low);
    const here = value(other);
    if (here > there) [low, inner, there] = [inner, other, here];
    else [low, high] = [other, low];
  }
  return inner;
}
