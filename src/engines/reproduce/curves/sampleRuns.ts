/** Records one curve of `run`: it chooses the iterations, and follows the cost and the iterates of each run. */

import { freeSymbols, symbolic } from '../../../language/ir/formula.ts';
import { mapMethod } from '../../../model/definitions/applyChange.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import { isMeasured, type Measure } from '../../../model/definitions/measure.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { prepare } from '../../../model/simulation/run/prepareRuns.ts';
import { CURVE_RESOLUTION } from '../../../model/simulation/tolerances.ts';
import { type Streams, seededStreams } from '../../../numerics/random.ts';
import { floatField, floatsOf } from '../../../numerics/spaces/float64.ts';
import { CostMeter, type CostUnit, type OracleCosts } from '../experiment/cost.ts';
import { logSpaced, NO_BOUND } from '../experiment/experiment.ts';
import { type Sample, type Samples, type Statistic, statisticOf } from '../experiment/statistics.ts';
import type { RunPlan } from '../plan/planRun.ts';
import type { SharedMeasure } from '../plan/sharedMeasure.ts';
import { aboveResolution } from '../rate/excess.ts';
import { measureCostGrowth } from '../record/budget.ts';
import { byIteration, type Row, recordCurve, repeatRuns, worstRow } from '../record/recordCurve.ts';
import { withSparseGradients } from '../record/sparseMeasure.ts';
import type { SweepOptions } from '../record/sweep.ts';

/** A plan, with the quantity that its runs measure and the costs of their gradients. */
export interface PlannedRun {
  readonly plan: RunPlan;
  readonly shared: SharedMeasure;
  readonly oracleCosts: OracleCosts;
  /** Whether full gradients and losses in the measure are evaluated at log-spaced iterations only. */
  readonly isApproximate: boolean;
}

interface RunSample extends Sample {
  readonly iterate?: Float64Array;
  /** Set for a peak or a dip between two iterations of the grid. */
  readonly isExtreme?: boolean;
}

export interface SampledRuns {
  readonly plan: RunPlan;
  /** The runs at each recorded iteration. The bound is NaN where the claim does not apply. */
  readonly points: readonly (readonly RunSample[])[];
  /** The statistic that the claim bounds. */
  readonly statistic: Statistic;
  /** The constants and the parameters. */
  readonly scope: Readonly<Record<string, number>>;
  /** Some pairs of consecutive iterates of the first run. */
  readonly visited: readonly Float64Array[];
  readonly calls: CostMeter['calls'];
  readonly isRandom: boolean;
}

/** Chooses iterations, half for a logarithmic axis and half for a linear one. All but T are multiples of `period`. */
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

/** Records the runs of a plan. Run i has the same random numbers for all methods, and so the same mini-batches. */
export function sampleRuns(planned: PlannedRun, options: SamplingOptions): SampledRuns {
  const { seed, runs, report, axis, maxPoints, keepIterates } = options;
  const { plan, shared, oracleCosts } = planned;
  const { underTest, testCase, claim } = plan;
  const { T } = testCase.parameters;
  const period = axis === 'rounds' ? Math.round(measureCostGrowth(plan, oracleCosts, axis).period) : 1;
  const at = recordedIterations(
    T,
    period,
    underTest.theorem.training ? Math.min(maxPoints, TRAINING_POINTS) : maxPoints,
  );
  const monitor = new RunMonitor(planned);
  const theorem = monitor.watch({ ...underTest.theorem, measures: neededMeasures(plan, shared) });
  const prepared = prepare({ ...underTest, theorem }, testCase, 'float64');
  const bounding = claim ?? plan.orderClaim;
  const stated = bounding ?? shared.claim ?? { ...NO_BOUND, left: symbolic(shared.measure!.symbol) };
  const setup = { underTest, claim: stated, hasBound: bounding !== undefined, prepared, meter: monitor.meter };
  function record(streams: Streams, run: number, total: () => number) {
    monitor.progress = (k) => report(`run ${run + 1}`, (run + k / T) / total());
    const iterates = new Map<number, Float64Array | undefined>();
    const rows = recordCurve({ ...setup, streams }, at, ({ x }) => {
      if (keepIterates) iterates.set(x, monitor.iterate);
      return void monitor.progress?.(x);
    });
    return toSamples(plan, stated, rows).map((sample) => ({ ...sample, iterate: iterates.get(sample.x) }));
  }
  const { byPoint, isRandom } = repeatRuns(runs, (run) => seededStreams(seed, 'run', run), record);
  // A quantity that is divided by k has no value at k = 0.
  const isDefined = ([{ x, value }]: Samples): boolean => x > 0 || Number.isFinite(value);
  const points = byPoint.filter(isDefined);
  const scope = prepared.scope as unknown as SampledRuns['scope'];
  const statistic: Statistic = claim ? statisticOf(claim, scope) : { kind: 'mean' };
  return { plan, points, statistic, scope, visited: monitor.visited, calls: monitor.meter.calls, isRandom };
}

function neededMeasures({ underTest, claim, orderClaim, toGap }: RunPlan, shared: SharedMeasure): readonly Measure[] {
  const { measures } = underTest.theorem;
  if (!claim && !orderClaim && !shared.claim) return [shared.measure];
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
  private readonly planned: PlannedRun;

  constructor(planned: PlannedRun) {
    this.planned = planned;
    this.meter = new CostMeter(planned.oracleCosts, planned.plan.isGossip);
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
    return {
      ...mapMethod(theorem, (method) => this.meter.watch(method)),
      measures: [...shown, this.meter.clock, recorder],
    };
  }
}

/** Returns one sample for each iteration at which the left side is measured. */
function toSamples({ underTest, testCase, toGap }: RunPlan, { left }: Claim, rows: readonly Row[]): Sample[] {
  const symbols = freeSymbols(left);
  const hasValue = ({ x, scope }: Row): boolean =>
    symbols.every((symbol) => symbol in scope && isMeasured(underTest.theorem, symbol, x, testCase.parameters.T));
  const worst = [...byIteration(rows.filter(hasValue)).values()].map(worstRow);
  const first = worst.find(({ value }) => value !== 0 && Number.isFinite(value))?.value ?? 0;
  const samples = worst.map(({ scope, ...sample }) =>
    toGap ? { ...sample, value: floatField.toNumber(scope[CONVERTED]), bound: toGap(sample.bound) } : sample,
  );
  return aboveResolution(CURVE_RESOLUTION * Math.abs(first), samples);
}
