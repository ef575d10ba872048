/**
 * Runs a method once, and evaluates the measures (the quantities that claims are about) along its trajectory. In short:
 *
 *     step = method.init(...)                                startRun.ts
 *     for each k in plan.at:
 *       advance: call step(x, j) until x is x_k
 *       observe: read each measure at x, and append a row    rowRecorder.ts
 */

import { countWork } from '../../../common/work.ts';
import type { Streams } from '../../../numerics/random.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import type { Observer } from '../../definitions/methodContext.ts';
import type { Problem } from '../../problems/problem.ts';
import type { Started } from '../compile/method.ts';
import type { Interpretation } from '../setup/interpret.ts';
import { RowRecorder } from './rowRecorder.ts';
import { startRun } from './startRun.ts';
import type { Trajectory, TrajectoryPlan } from './trajectoryPlan.ts';

/** Lets a measure see an iterate, as an average or a minimum over the iterations must. */
type IterateCallback = NonNullable<Observer['each']>;

/** The work of starting a run, and of an iteration. Their arithmetic is counted apart. */
const WORK = { start: 1500, iteration: 25 };

/** The fewest iterations that a method makes in one call of `skip`. Fewer are faster one by one. */
const MIN_SKIP = 4;

/** Iterates from x_k to x_stop, for k < stop, and calls the observers in between. This is the hot loop. */
function advance(
  { step, skip }: Started,
  each: readonly IterateCallback[],
  x: Vector,
  k: number,
  stop: number,
): number {
  if (skip && each.length === 0 && stop - k >= MIN_SKIP) {
    if (k === 0) step(x, k++);
    skip(stop - k - 1);
    k = stop - 1;
  }
  for (;;) {
    countWork(WORK.iteration);
    step(x, k);
    if (++k === stop) return k;
    for (let i = 0; i < each.length; i++) each[i](x, k);
  }
}

/** Runs the method once, and evaluates the measures at the planned iterations. */
export function trajectory(
  plan: TrajectoryPlan,
  problem: Problem,
  scope: Readonly<Record<string, Scalar>>,
  interpretation: Interpretation,
  streams: Streams,
): Trajectory {
  countWork(WORK.start);
  const { at, horizon, previous } = plan;
  const evaluated = previous ? withPredecessors(at) : at;
  let next = 0;
  let nextEvaluated = 0;
  const { x, running, observers } = startRun(plan, { problem, scope, interpretation, streams, need });
  const each: IterateCallback[] = interpretation.moments ? [interpretation.moments.endIteration] : [];
  for (const observer of observers) if (observer.each) each.push(observer.each);
  const recorder = new RowRecorder(plan, observers, interpretation, running);

  for (let k = 0; ; k = advance(running, each, x, k, Math.min(evaluated[nextEvaluated] ?? horizon, horizon))) {
    for (const callback of each) callback(x, k);
    const isEvaluated = k === evaluated[nextEvaluated];
    const isRow = isEvaluated && k === at[next];
    if (isEvaluated) nextEvaluated++;
    if (isRow) next++;
    const isStopped = (isEvaluated || k === 0) && recorder.observe(x, k, isEvaluated, isRow);
    if (k === horizon || next === at.length || isStopped) return recorder.trajectory();
  }

  /** Tells the method what its iterate k is needed for, so that it may leave out the others. */
  function need(k: number): 'history' | 'row' | 'sample' | 'none' {
    // A measure whose symbol starts with @ only monitors the run.
    if (plan.measures.some(({ symbol }, i) => observers[i].each && !symbol.startsWith('@'))) return 'history';
    if (k !== evaluated[nextEvaluated]) return 'none';
    return plan.isSample && !previous ? 'sample' : 'row';
  }
}

/** Adds the preceding iteration to each iteration. */
function withPredecessors(at: readonly number[]): readonly number[] {
  const steps: number[] = [];
  for (const k of at) {
    if (k > 0 && steps.at(-1) !== k - 1) steps.push(k - 1);
    steps.push(k);
  }
  return steps;
}
