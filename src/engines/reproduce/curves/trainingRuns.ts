/** Prepares a curve whose runs each draw a training set from the examples of a problem. */

import { InstanceError } from '../../../common/errors.ts';
import { constantValue } from '../../../language/ir/intervals.ts';
import { mapMethod } from '../../../model/definitions/applyChange.ts';
import type { ParameterRule, Theorem } from '../../../model/definitions/theorem.ts';
import type { Problem } from '../../../model/problems/problem.ts';
import { prepare } from '../../../model/simulation/run/prepareRuns.ts';
import { hypothesisOf } from '../../../model/simulation/setup/hypotheses.ts';
import { floatScopeOf } from '../../../model/simulation/setup/symbolValues.ts';
import { trainingSizes } from '../../../model/simulation/setup/training.ts';
import { seededStreams } from '../../../numerics/random.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import { CostMeter, type OracleCosts } from '../experiment/cost.ts';
import { type RunPlan, withoutClaim } from '../plan/planRun.ts';
import { buildPart, oracleCostsOf, type ProblemParts, withScenario } from '../problem/parts.ts';
import type { Curve } from './curve.ts';

/** By default, a training set has half of the examples, and at most this many. */
const USUAL_EXAMPLES = 1000;
export const USUAL_WORKERS = 4;

interface TrainedCurve {
  /** The problem, with single examples as its components. */
  readonly parts: ProblemParts;
  readonly values: Curve['values'];
  readonly training: Theorem['training'];
}

/**
 * Gives the sizes n and m of a theorem on generalization their defaults. For any other curve, the value n is the number
 * of training examples, which the workers of the problem share.
 *
 * @throws {@link InstanceError} if the problem has no single population of examples.
 */
export function onPopulation({ loaded, values }: Curve, given: ProblemParts): TrainedCurve {
  if (given.isShuffled)
    throw new InstanceError({
      where: 'training set',
      problem: 'its batches can only be drawn with replacement',
      advice: 'Remove "replace", or measure the test loss with a function of the iterate.',
    });
  const parts = given.shards ? poolWorkers(given) : given;
  const { components } = buildPart<Problem>(parts, 'objective')!;
  if (!components)
    throw new InstanceError({
      where: 'training set',
      problem: 'the problem has no examples to draw from',
      advice: 'Use a data set, a finite sum, or a function with the option "examples".',
    });
  const size = Math.min(USUAL_EXAMPLES, Math.ceil(components.length / 2));
  const workers = given.shards?.length;
  if (!loaded?.theorem.training) {
    const { n = size, ...others } = values;
    const sizes = workers ? { n: workers, m: Math.floor(Number(n) / workers) } : { n: Number(n), m: 1 };
    return { parts, values: others, training: { hasWorkers: workers !== undefined, isAveraged: true, sizes } };
  }
  const { training, parameters, fixedValues = {} } = loaded.theorem;
  const n = Number(values.n ?? fixedValues.n) || (workers ?? USUAL_WORKERS);
  const usual = Object.entries(training.hasWorkers ? { n, m: Math.ceil(size / n) } : { n: size });
  const open = usual.filter(
    ([name]) => name in parameters && parameters[name].kind !== 'formula' && !(name in fixedValues),
  );
  const sizes = open.map(([name, value]) => [name, nearestIn(hypothesisOf(parameters[name]), value)]);
  return { parts, values: { ...Object.fromEntries(sizes), ...values }, training };
}

/** Clamps the usual size to the range that a hypothesis such as `n = 200` allows. */
function nearestIn(rule: ParameterRule, size: number): number {
  if (rule.kind !== 'range') return size;
  return Math.min(Math.max(size, constantValue(rule.low) ?? 0), constantValue(rule.high) ?? Infinity);
}

function poolWorkers({ pooled, library, instance: { network } }: ProblemParts): ProblemParts {
  if (!pooled)
    throw new InstanceError({
      where: 'training set',
      problem: 'all workers draw from one population, but this problem has a split or constants for its own workers',
      advice: 'Remove "split" and "constants", or measure the test loss with a function of the iterate.',
    });
  const parts = pooled();
  if (!network) return parts;
  const extended = withScenario(parts.library, network.scenario, library.scenarios[network.scenario]);
  return { ...parts, library: extended, instance: { ...parts.instance, network } };
}

/** Gives a method that uses stochastic gradients the mini-batches of the problem, in place of single examples. */
export function withBatches(plan: RunPlan, parts: ProblemParts): RunPlan {
  const { batch = 1, instance } = parts;
  if (batch === 1) return plan;
  const { underTest } = plan;
  const meter = new CostMeter(oracleCostsOf(parts, false), plan.isGossip);
  const theorem = { ...mapMethod(underTest.theorem, (method) => meter.watch(method)), measures: [] };
  prepare({ ...underTest, theorem }, plan.testCase, 'float64').run(seededStreams(0), [1], true);
  if (!meter.calls.sample) return plan;
  const testCase = { ...plan.testCase, instance: { ...plan.testCase.instance, noise: instance.noise } };
  const reason = `the theorem assumes one example in each stochastic gradient, but these are batches of ${batch}`;
  return { ...plan, testCase, ...withoutClaim(plan), reason };
}

/** Returns the sizes of the training set of a planned run. */
export function sizesOf({ underTest, testCase }: RunPlan): { n: number; m: number } {
  const scope = floatScopeOf(underTest, testCase);
  return trainingSizes(underTest.theorem, scope, floatField);
}

/** Returns the oracle costs if a pass reads the training set, and not the population. */
export function costsOnTrainingSet(oracleCosts: OracleCosts, plan: RunPlan): OracleCosts {
  const { n, m } = sizesOf(plan);
  const workers = plan.underTest.theorem.training!.hasWorkers ? new Array<number>(n).fill(m) : undefined;
  const batch = (plan.testCase.instance.noise && oracleCosts.batch) ?? 1;
  return { ...oracleCosts, examples: n * m, workers, batch, samplesComponent: false };
}
