/** Finds the number of iterations that a budget of gradients, passes or rounds pays for. */

import { InstanceError } from '../../../common/errors.ts';
import { formatNumber } from '../../../common/layout.ts';
import { mapMethod } from '../../../model/definitions/applyChange.ts';
import { prepare } from '../../../model/simulation/run/prepareRuns.ts';
import { seededStreams } from '../../../numerics/random.ts';
import { CostMeter, type CostUnit, type OracleCosts } from '../experiment/cost.ts';
import type { RunPlan } from '../plan/planRun.ts';
import { expectFeasibleLoops, findInnerLoops, type InnerLoops } from './innerLoops.ts';

/** The length of a run. */
export interface Budget {
  readonly unit: CostUnit;
  readonly amount: number;
}

/** The cost of a method grows by `increment` in every `period` iterations, and is `cost` after `iteration`. */
export interface CostGrowth {
  readonly iteration: number;
  readonly cost: number;
  readonly increment: number;
  readonly period: number;
  /** The last increment, which differs from their mean if an inner loop changes its length. */
  readonly lastIncrement?: number;
}

/** The horizon with which the growth of the cost is first measured. */
const PILOT_STEPS = 1000;
/** A pilot run ends when its cost has grown this often. The first iteration may also pay for an initialization. */
const INCREMENTS = 3;
/** The parameters of a theorem depend on the horizon, and its cost on them, so the horizon is found by iteration. */
const ROUNDS_OF_PLANNING = 4;
/** The search for a horizon ends here. A run of this length is rejected for its memory. */
const MAX_HORIZON = 5e6;

/**
 * Runs a few iterations without measures.
 *
 * @throws {@link InstanceError} if the cost does not grow in this unit.
 */
export function measureCostGrowth(plan: RunPlan, oracleCosts: OracleCosts, unit: CostUnit): CostGrowth {
  const { underTest, testCase, isGossip } = plan;
  expectFeasibleLoops(plan, INCREMENTS);
  const meter = new CostMeter(oracleCosts, isGossip);
  const theorem = { ...mapMethod(underTest.theorem, (method) => meter.watch(method)), measures: [meter.clock] };
  const T = underTest.mentioned.has('T') ? testCase.parameters.T : Math.max(PILOT_STEPS, testCase.parameters.T);
  const prepared = prepare(
    { ...underTest, theorem },
    { ...testCase, parameters: { ...testCase.parameters, T } },
    'float64',
  );
  const increases: { iteration: number; cost: number }[] = [];
  const at = Array.from({ length: Math.min(T, 100 * PILOT_STEPS) }, (_, k) => k + 1);
  prepared.run(seededStreams('pace'), at, true, ({ k }) => {
    const cost = meter.read(k as number)[unit];
    if (cost > (increases.at(-1)?.cost ?? 0)) increases.push({ iteration: k as number, cost });
    return increases.length >= INCREMENTS;
  });
  const [first] = increases;
  const last = increases.at(-1);
  if (last && last !== first) {
    const count = increases.length - 1;
    const period = (last.iteration - first.iteration) / count;
    const lastIncrement = last.cost - increases.at(-2)!.cost;
    return { ...last, increment: (last.cost - first.cost) / count, period, lastIncrement };
  }
  if (last && T < PILOT_STEPS) return { ...last, increment: last.cost, period: T };
  throw new InstanceError({
    where: unit,
    problem: `${theorem.method?.title} ${unit === 'rounds' ? 'has no rounds after which its workers agree' : 'evaluates no gradients'}`,
    advice: 'Count its iterations instead, with the option "steps".',
  });
}

/** Returns the last iteration whose cost is within the budget. */
function horizonFor({ iteration, cost, increment, period }: CostGrowth, amount: number): number {
  // A fraction of a pass has rounding errors.
  const periods = Math.floor((amount - cost) / increment + 1e-9);
  return Math.round(iteration + (periods + 1) * period) - 1;
}

/** Returns the same if the length of the inner loops varies. The cost of an iteration is affine in that length. */
function horizonWithLoops(growth: CostGrowth, { lengthAt }: InnerLoops, amount: number): number {
  const { iteration, increment, lastIncrement = increment } = growth;
  const length = lengthAt(iteration - 1);
  const slope = (2 * (lastIncrement - increment)) / (length - lengthAt(iteration - 2));
  // If the pilot does not show the slope, all cost is attributed to the loops.
  const innerCost = slope >= 0 && slope * length <= lastIncrement ? slope : lastIncrement / Math.max(1, length);
  const costAt = (k: number): number => lastIncrement + innerCost * (lengthAt(k) - length);
  // A fraction of a pass has rounding errors.
  const limit = amount * (1 + 1e-9);
  let T = iteration;
  let { cost } = growth;
  while (cost > limit && T > 0) cost -= costAt(--T);
  while (cost + costAt(T) <= limit && T < MAX_HORIZON) cost += costAt(T++);
  return T;
}

/**
 * Plans the longest run that a budget pays for.
 *
 * @throws {@link InstanceError} if it does not pay for one iteration.
 */
export function planWithin(
  planFor: (T: number) => RunPlan,
  oracleCosts: OracleCosts,
  { unit, amount }: Budget,
): RunPlan {
  if (unit === 'iterations') return planFor(amount);
  let plan = planFor(PILOT_STEPS);
  for (let round = 0; round < ROUNDS_OF_PLANNING; round++) {
    const growth = measureCostGrowth(plan, oracleCosts, unit);
    const loops = findInnerLoops(plan);
    const T =
      loops?.isVarying && growth.period === 1 ? horizonWithLoops(growth, loops, amount) : horizonFor(growth, amount);
    if (T < 1 && (round > 0 || !plan.isTuned))
      throw new InstanceError({
        where: unit,
        problem: `one iteration of ${plan.underTest.id} costs about ${formatNumber(growth.increment, 3)} ${unit}`,
        advice: `Allow more than ${formatNumber(amount, 3)}, or set the length of an inner loop with at(...).`,
      });
    if (T === plan.testCase.parameters.T) break;
    plan = planFor(Math.max(1, T));
    if (!plan.isTuned) break;
  }
  return plan;
}
