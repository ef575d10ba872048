/** Runs a planned method several times, and records the measure and its bound at chosen iterations. */

import { freeSymbols } from '../../language/ir/formula.js';
import { isMeasured, type Measure } from '../../model/definitions/measure.js';
import type { Theorem } from '../../model/definitions/theorem.js';
import { comparer, hasStopped, rowScope } from '../../model/simulation/compare.js';
import { type Observed, prepare } from '../../model/simulation/prepareRuns.js';
import { floatField, measuredSymbols } from '../../model/simulation/prepareTestCase.js';
import { CURVE_RESOLUTION } from '../../model/simulation/tolerances.js';
import { seededStreams, watchedStreams } from '../../numerics/random.js';
import { floatsOf } from '../../numerics/spaces/float64.js';
import { measurePace } from './budget.js';
import { CostMeter, type CostUnit, type Prices } from './cost.js';
import { logSpaced } from './definition.js';
import { type Sample, type Samples, type Statistic, statisticOf } from './fit.js';
import type { RunPlan } from './planRun.js';
import type { SharedMeasure } from './sharedMeasure.js';
import { withSparseGradients } from './sparseMeasure.js';
import type { SweepOptions } from './sweep.js';

/** A plan, with the quantity that its runs measure and the prices of their gradients. */
export interface PlannedRun {
  readonly plan: RunPlan;
  readonly shared: SharedMeasure;
  readonly prices: Prices;
  /** Whether full gradients and losses in the measure are evaluated at log-spaced iterations only. */
  readonly isApproximate: boolean;
}

export interface SampledRuns {
  readonly plan: RunPlan;
  /** The runs at each recorded iteration. The bound is NaN where the claim does not apply. */
  readonly points: readonly (readonly (Sample & { readonly iterate?: Float64Array })[])[];
  /** The statistic that the claim bounds. */
  readonly statistic: Statistic;
  /** The constants and the parameters. */
  readonly scope: Readonly<Record<string, number>>;
  /** Some pairs of consecutive iterates of the first run. */
  readonly visited: readonly Float64Array[];
  readonly calls: CostMeter['calls'];
  readonly isRandom: boolean;
}

/**
 * Half of the iterations suit a logarithmic axis, and half a linear one. All but the last are multiples of the period.
 */
function recordedIterations(T: number, period: number, maxPoints: number): number[] {
  const count = Math.floor(T / period);
  const half = Math.floor(maxPoints / 2);
  const even = Array.from({ length: Math.min(count + 1, maxPoints) }, (_, i) => i);
  const spread = () => [
    ...even.slice(0, half).map((i) => Math.round((i * count) / half)),
    ...logSpaced(1, count, half),
  ];
  const periods = count < maxPoints ? even : spread();
  return [...new Set([...periods.map((i) => i * period), T])].sort((a, b) => a - b);
}

/** A run on a training set has at most this many points, since each costs a pass over the examples. */
const TRAINING_POINTS = 24;

export interface SamplingOptions extends SweepOptions {
  /** The cost on the horizontal axis. With rounds, only the ends of the rounds are recorded. */
  readonly axis: CostUnit;
  /** The largest number of recorded iterations, apart from the end of an incomplete round. */
  readonly maxPoints: number;
  readonly keepIterates?: boolean;
}

/** The random numbers depend only on the seed and the number of the run, so all methods get the same mini-batches. */
export function sampleRuns(planned: PlannedRun, options: SamplingOptions): SampledRuns {
  const { seed, runs, report, axis, maxPoints, keepIterates } = options;
  const { plan, shared, prices } = planned;
  const { underTest, testCase, claim } = plan;
  const { T } = testCase.parameters;
  const period = axis === 'rounds' ? Math.round(measurePace(plan, prices, axis).period) : 1;
  const at = recordedIterations(
    T,
    period,
    underTest.theorem.training ? Math.min(maxPoints, TRAINING_POINTS) : maxPoints,
  );
  const monitor = new RunMonitor(planned);
  const theorem = monitor.watch({ ...underTest.theorem, measures: neededMeasures(plan, shared) });
  const prepared = prepare({ ...underTest, theorem }, testCase, 'float64');
  const byRun: Sample[][] = [];
  let isRandom = false;
  for (let run = 0; run < (isRandom ? runs : 1); run++) {
    const streams = watchedStreams(seededStreams(seed, 'run', run), () => (isRandom = true));
    monitor.progress = (k) => report(`run ${run + 1}`, (run + k / T) / (isRandom ? runs : 1));
    const states = new Map<unknown, object>();
    const observed = prepared.run(streams, at, false, ({ k }) => {
      states.set(k, { cost: monitor.meter.read(k as number), iterate: keepIterates && monitor.iterate });
      return void monitor.progress?.(k as number);
    });
    byRun.push(readSamples(plan, shared, observed).map((sample) => ({ ...sample, ...states.get(sample.x) })));
  }
  // A quantity that is divided by k has no value at k = 0.
  const isDefined = ([{ x, value }]: Samples): boolean => x > 0 || Number.isFinite(value);
  const points = byRun[0].map((_, i) => byRun.map((samples) => samples[i])).filter(isDefined);
  const scope = prepared.scope as unknown as SampledRuns['scope'];
  const statistic: Statistic = claim ? statisticOf(claim, scope) : { kind: 'mean' };
  return { plan, points, statistic, scope, visited: monitor.visited, calls: monitor.meter.calls, isRandom };
}

function neededMeasures({ underTest, claim, toGap }: RunPlan, shared: SharedMeasure): readonly Measure[] {
  const { measures } = underTest.theorem;
  if (!claim && !shared.claim) return [shared.measure];
  return toGap ? [...measures, { ...shared.measure!, symbol: CONVERTED }] : measures;
}

/** The symbol of the gap next to a claim about the distance. */
const CONVERTED = '@gap';

/**
 * Progress is also reported after this many iterations, or gradients within one, so that any run can be interrupted.
 */
const REPORT_EVERY = 4096;

/** Follows the runs of one plan on a given problem: their cost, and some of their iterates. */
export class RunMonitor {
  readonly meter: CostMeter;
  /** Some pairs of consecutive iterates of the first run. */
  readonly visited: Float64Array[] = [];
  /** A copy of the iterate that was measured last. */
  iterate?: Float64Array;
  progress?: (k: number) => void;
  private readonly pending: Set<number>;
  /** The current iteration, and the number of its gradients so far. */
  private k = 0;
  private gradients = 0;

  constructor(private readonly planned: PlannedRun) {
    this.meter = new CostMeter(planned.prices, planned.plan.isGossip);
    this.meter.onGradient = () => {
      if (++this.gradients % REPORT_EVERY === 0) this.progress?.(this.k);
    };
    this.pending = new Set(logSpaced(1, planned.plan.testCase.parameters.T, 6).flatMap((k) => [k - 1, k]));
  }

  /** Returns the same theorem with the oracles and the measures that report to this monitor. */
  watch(theorem: Theorem): Theorem {
    const start: Measure['start'] = () => ({
      each: (x, k) => {
        this.k = k;
        this.gradients = 0;
        if (this.pending.delete(k)) this.visited.push(floatsOf(x).slice());
        if (k % REPORT_EVERY === REPORT_EVERY - 1) this.progress?.(k);
      },
      read: (x) => {
        this.iterate = floatsOf(x).slice();
        return floatField.of(0);
      },
    });
    const recorder: Measure = { title: 'iterates', symbol: '@iterates', dimension: '1', latex: '', start };
    const shown = this.planned.isApproximate ? theorem.measures.map(withSparseGradients) : theorem.measures;
    return { ...theorem, method: this.meter.watch(theorem.method!), measures: [...shown, this.meter.clock, recorder] };
  }
}

/** If an iteration has a row for each worker, the largest value counts. */
function readSamples(plan: RunPlan, shared: SharedMeasure, observed: Observed): Sample[] {
  const { underTest, testCase, claim, toGap } = plan;
  const options = { measured: measuredSymbols(underTest), isCurve: true };
  const stated = claim ?? shared.claim;
  const test = stated && comparer(stated, floatField, `theorem ${underTest.id}`, options);
  const needed = stated ? freeSymbols(stated.left) : [];
  const hasValue = (symbol: string, k: number): boolean =>
    isMeasured(underTest.theorem, symbol, k, testCase.parameters.T);
  const byIteration = new Map<number, Sample>();
  let first = 0;
  for (const [i, row] of observed.rows.entries()) {
    const scope = rowScope(observed.scope, row, floatField);
    if (!needed.every((symbol) => symbol in scope && hasValue(symbol, row.k as number))) continue;
    const left = test ? test.left(scope) : scope[shared.measure!.symbol];
    const x = row.k as number;
    const value = floatField.toNumber(left);
    if (Number.isFinite(value)) first ||= Math.abs(value);
    let sample: Sample = { x, value, bound: Number.NaN, excess: Number.NaN, exceeds: false };
    if (claim && test?.applies(scope)) {
      const errors = observed.roundingErrors[i];
      const rounding = (): number => test.rounding(scope, errors);
      const { right: bound, outcome } = test.compare(
        left,
        test.right(scope),
        scope,
        test.sumOfErrors(errors),
        rounding,
      );
      const excess = value - bound;
      sample = { x, value, bound, excess, exceeds: outcome === 'violated' && !(excess <= CURVE_RESOLUTION * first) };
    }
    if (toGap) sample = { ...sample, value: floatField.toNumber(scope[CONVERTED]), bound: toGap(sample.bound) };
    if (hasStopped(scope)) sample = { ...sample, hasStopped: true };
    const other = byIteration.get(x);
    if (!other || value > other.value) byIteration.set(x, sample);
  }
  return [...byIteration.values()];
}
