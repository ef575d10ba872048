/** Runs a theorem's method on functions of one variable, which often attain the worst case. */

import { maxOf } from '../../common/arrays.ts';
import type { Measure } from '../../model/definitions/measure.ts';
import { l1Norm } from '../../model/problems/functions/l1Norm.ts';
import type { Objective, Problem } from '../../model/problems/problem.ts';
import { measure } from '../../model/simulation/define/defineMeasure.ts';
import { methodParameters } from '../../model/simulation/run/methodParameters.ts';
import { trajectory } from '../../model/simulation/run/trajectory.ts';
import { interpretFloat, interpretMoments } from '../../model/simulation/setup/interpret.ts';
import { sharedArena } from '../../numerics/arena.ts';
import { goldenSection } from '../../numerics/goldenSection.ts';
import { seededStreams } from '../../numerics/random.ts';
import { floatField } from '../../numerics/spaces/float64.ts';
import type { Scalar } from '../../numerics/spaces/space.ts';
import { readClaim } from '../pep/query/readClaim.ts';
import { COUNT, completed, type Symbols } from '../pep/query/symbols.ts';
import type { Question } from './query.ts';

/** A measure that returns the iterate of a one-dimensional run, times its initial point. */
export const position: Measure = measure({
  title: 'position',
  symbol: 'position',
  dimension: '1',
  latex: 'x_k',
  signed: true,
  start({ space, start }) {
    return (x) => space.dot(x, start);
  },
});

/** A function of one variable with the minimum 0 at 0. */
export interface LineProblem {
  readonly objective: Objective;
  /** The initial point. The default is 1. */
  readonly start?: number;
  /** The variance of additive gradient noise on a quadratic. The result is then an exact expectation. */
  readonly variance?: number;
}

/** The zero function, so that proximal steps change nothing. */
const proximal = l1Norm(0);

/** Returns the proximal step of a parabola with its minimum at 0. */
function proximalPointOf({ diagonal }: Objective): Problem['proximalPoint'] {
  return (
    diagonal &&
    ((A, x, step, out) => {
      out[0] = A.div(x[0], A.add(A.of(1), A.mul(step, A.of(diagonal.spectrum[0]))));
    })
  );
}

/**
 * Returns the values of a measure in a run of k iterations. All components of a finite sum are the same function.
 *
 * @param at - The iterations to report, in ascending order.
 */
export function runOnLine(
  { underTest, claim }: Question,
  { objective, start = 1, variance }: LineProblem,
  measured: Measure,
  given: Symbols,
  k: number,
  at: readonly number[] = [k],
): number[] {
  const { theorem } = underTest;
  const symbols = completed(readClaim(underTest, theorem.claims[claim]), k, given);
  const scope = symbols as unknown as Readonly<Record<string, Scalar>>;
  const parameters = methodParameters(theorem.method!, theorem.methodArguments, scope, floatField);
  const plan = {
    method: theorem.method!,
    parameters,
    measures: [measured],
    at,
    horizon: k,
    previous: false,
    roundingErrors: false,
  };
  const components = COUNT in symbols ? new Array<Objective>(symbols[COUNT]).fill(objective) : undefined;
  const problem: Problem = { dim: 1, start: [start], minimizer: [0], minimum: 0, objective, components, facts: {} };
  const noise = { facts: {}, additive: { variance: [variance ?? 0], add: () => {} } };
  const arena = sharedArena();
  const { rows } = arena.during(() => {
    const run =
      variance === undefined
        ? interpretFloat({ problem: { ...problem, proximal } }, arena)
        : interpretMoments({ problem: { ...problem, proximalPoint: proximalPointOf(objective) }, noise }, floatField);
    return trajectory(plan, problem, scope, run, seededStreams(1));
  });
  return rows.map((measurements) => measurements[measured.symbol] as number);
}

/** The grid guards against several local maxima. */
const GRID_INTERVALS = 24;
const RESOLUTION = 1e-9;

/** Returns the maximizer of a function on an interval, by golden-section search around the best grid point. */
export function argmaxOn(value: (x: number) => number, from: number, to: number): number {
  const width = (to - from) / GRID_INTERVALS;
  const values = Array.from({ length: GRID_INTERVALS + 1 }, (_, i) => value(from + i * width));
  const best = from + values.indexOf(maxOf(values)) * width;
  return goldenSection((x) => -value(x), Math.max(from, best - width), Math.min(to, best + width), RESOLUTION);
}
