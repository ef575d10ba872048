/**
 * Chooses how long a changed experiment runs. The size of the data limits the horizon, and the measured curve ends it.
 *
 * Local SGD with mini-batches may reach its floor after 100 iterations, under a bound whose own floor hides its fall.
 * So the first run is measured at log-spaced iterations, and stops once it has stayed at its floor, here near k = 800.
 * A run without noise stops at the accuracy of the optimum. That run is part of the result, and the others get its
 * length.
 */

import { mapMethod } from '../../../model/definitions/applyChange.ts';
import type { Measure } from '../../../model/definitions/measure.ts';
import type { Method } from '../../../model/definitions/method.ts';
import type { Oracle } from '../../../model/problems/oracle.ts';
import { ruledOut } from '../../../model/simulation/cases/userTestCase.ts';
import { prepare } from '../../../model/simulation/run/prepareRuns.ts';
import { seededStreams } from '../../../numerics/random.ts';
import { readBoundSlope } from '../bound/boundDecay.ts';
import { CostMeter } from '../experiment/cost.ts';
import {
  type Experiment,
  FEWEST_POINTS,
  logSpaced,
  NoExperiment,
  showsLinearRate,
  unlessRejected,
} from '../experiment/experiment.ts';
import { hasDiverged, type Point } from '../experiment/statistics.ts';
import type { ChangedExperiment } from '../givenExperiment.ts';
import { hasSettled } from './linearPhase.ts';
import { findUnresolved, mayHaveFloor, REVEALING_LOG_DECREASE } from './slopes.ts';

/** The points of a linear rate between k and 2k. */
const POINTS_PER_DOUBLING = 16;

/** The method has solved the problem before the sweep has enough points. */
export class SolvedEarly extends NoExperiment {
  readonly iterations: number;

  constructor(swept: string, iterations: number) {
    super(`the error falls to the accuracy of the optimum by ${swept} = ${iterations}, which is too soon for a slope`);
    this.iterations = iterations;
  }
}

/** Ends a sweep over iterations before its error reaches the accuracy of the optimum. */
export function endAtAccuracy(experiment: ChangedExperiment): ChangedExperiment {
  const { on, parts, plan } = experiment.last;
  const isExactNearOptimum = on.minimum === 0 && on.minimizer?.every((entry) => entry === 0);
  if (isExactNearOptimum || plan.underTest.theorem.training || parts.isLarge) return experiment;
  return { ...experiment, stoppingRule: (points) => countResolved(experiment, points) };
}

function countResolved(experiment: Experiment, points: readonly Point[]): number | undefined {
  const end = findUnresolved(experiment, points);
  if (end < 0) return undefined;
  if (end >= FEWEST_POINTS) return end;
  throw new SolvedEarly(experiment.swept, experiment.values[end]);
}

/** Spaces the points so that a linear phase of any length has enough of them. */
export function withDensePoints(experiment: ChangedExperiment, last = experiment.values.at(-1)!): ChangedExperiment {
  const isListed = Object.values(experiment.spec.sweep ?? {}).some((values) => values.length > 2);
  if (!showsLinearRate(experiment) || experiment.spec.points || isListed) return experiment;
  const first = Math.max(1, experiment.values[0]);
  const count = Math.max(experiment.values.length, Math.ceil(POINTS_PER_DOUBLING * Math.log2(last / first)));
  return { ...experiment, values: logSpaced(first, last, count) };
}

/** Lets the run of a linear rate go on until it has converged, settled or diverged, for at most `limit` iterations. */
export function followCurve(experiment: ChangedExperiment, limit: number): ChangedExperiment {
  const planned = experiment.values.at(-1)!;
  const [testCase] = experiment.casesAt(planned);
  const longer = { ...testCase, parameters: { ...testCase.parameters, T: Math.max(planned, limit) } };
  const isAllowed = testCase.whyNoBound !== undefined || ruledOut(experiment.underTest, longer) === undefined;
  if (experiment.underTest.mentioned.has('T') || experiment.spec.points || !isAllowed)
    return endAtAccuracy(withDensePoints(experiment));
  const dense = withDensePoints({ ...experiment, casesAt: () => [longer] }, longer.parameters.T);
  // Noise can hide the slow fall along a flat direction, but no direction is slower than the bound.
  const scope = prepare(experiment.underTest, testCase, 'float64').scope as unknown as Record<string, number>;
  const earliest =
    -REVEALING_LOG_DECREASE / (unlessRejected(() => readBoundSlope(experiment.claim, scope)) ?? Number.NaN) || planned;
  const isAtFloor = (points: readonly Point[]): boolean =>
    points.at(-1)!.x >= earliest && mayHaveFloor(dense, points) && hasSettled(points, planned);
  const isFinished = (points: readonly Point[]): boolean =>
    points.length >= FEWEST_POINTS && (hasDiverged(points) || isAtFloor(points));
  return {
    ...dense,
    given: { ...dense.given, budget: longer.parameters.T },
    stoppingRule: (points) => countResolved(dense, points) ?? (isFinished(points) ? points.length : undefined),
  };
}

/** The passes over the data in one iteration. */
export interface PassesPerIteration {
  /** The gradients of the method, and the losses that it evaluates, as in a line search. */
  readonly gradients: number;
  readonly losses: number;
  /** The losses and gradients of a measure that averages over the iterations. */
  readonly measure: number;
}

/** Counts them in one iteration, after those that initialize the method. */
export function countPasses({ underTest, last: { plan, oracleCosts } }: ChangedExperiment): PassesPerIteration {
  const meter = new CostMeter(oracleCosts, plan.isGossip);
  const calls = { losses: 0, measure: 0 };
  const counting = (oracle: Oracle, names: readonly ('value' | 'gradient')[], total: keyof typeof calls): Oracle => {
    const watched = Object.create(oracle);
    for (const name of names)
      watched[name] = (...args: unknown[]) => {
        calls[total]++;
        return Reflect.apply(oracle[name], oracle, args);
      };
    return watched;
  };
  const counted = (method: Method): Method => ({
    ...method,
    init: (context, values) =>
      method.init({ ...context, oracle: counting(context.oracle, ['value'], 'losses') }, values),
  });
  const measures = underTest.theorem.measures.map(
    ({ title, symbol, dimension, latex, start }): Measure => ({
      title,
      symbol,
      dimension,
      latex,
      start: (view) => start({ ...view, oracle: counting(view.oracle, ['value', 'gradient'], 'measure') }),
    }),
  );
  const theorem = { ...mapMethod(underTest.theorem, (method) => counted(meter.watch(method))), measures };
  const totals = new Map<unknown, PassesPerIteration>();
  prepare({ ...underTest, theorem }, plan.testCase, 'float64').run(seededStreams('pace'), [1, 2, 4], true, ({ k }) => {
    totals.set(k, { ...calls, gradients: meter.read(k as number).passes });
    return k === 4;
  });
  const [first, second, fourth] = totals.values();
  return {
    gradients: (fourth.gradients - second.gradients) / 2,
    losses: (fourth.losses - second.losses) / 2,
    // Each of the two intervals also pays for one measured point.
    measure: Math.max(0, fourth.measure - 2 * second.measure + first.measure),
  };
}
