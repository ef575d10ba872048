/**
 * Runs an experiment: it records the measured value and the bound at each value of the swept variable.
 *
 *     sweep              runs                                        a point is
 *     k: [10, 1000]      one run of 1,000 iterations for all points  the row of `recordCurve` at that k
 *     T or a constant    a run of its own for each point             the result of `measurePoint`
 *
 * A random method repeats each run, and the point is the mean or the quantile that the claim bounds. The result is
 * plain data, which `slopes.ts` fits and `judge.ts` judges.
 */

import { abortingAfter, workDone } from '../../../common/work.ts';
import { type Prepared, prepare } from '../../../model/simulation/run/prepareRuns.ts';
import { floatScopeOf } from '../../../model/simulation/setup/symbolValues.ts';
import { type Streams, seededStreams } from '../../../numerics/random.ts';
import {
  type Case,
  type Experiment,
  FEWEST_POINTS,
  NoExperiment,
  observesOneRun,
  type StoppingRule,
  underTestOf,
} from '../experiment/experiment.ts';
import {
  MEAN,
  type Point,
  type Sample,
  type Samples,
  type Statistic,
  statisticOf,
  summarize,
} from '../experiment/statistics.ts';
import { caseValidator } from '../plan/declaredExperiment.ts';
import {
  MAX_STEPS,
  measureAtHorizon,
  measurePoint,
  type PointRun,
  rowsOfPoint,
  STOPPED_EARLY,
} from './measurePoint.ts';
import { byIteration, type Run, recordCurve, repeatRuns, worstRow } from './recordCurve.ts';

export interface SweepOptions {
  readonly seed: number;
  /** The number of runs, if the method turns out to be random. */
  readonly runs: number;
  /** The most work that the sweep may use, in the unit of `common/work.ts`. Default: no limit. */
  readonly workLimit?: number;
  /** Prepares the runs of a control, which is a changed method, instead of those of the method. */
  readonly control?: (testCase: Case) => Prepared;
  /** Called before each run and during long ones, with the fraction of the runs that are finished. */
  readonly report: (message: string, fraction: number) => void;
}

/** The recorded points of an experiment. */
export interface Sweep<Kind extends Experiment = Experiment> {
  /** The experiment, without the values that the sweep has not reached. */
  readonly experiment: Kind;
  readonly options: SweepOptions;
  /** For each point: its test case, the samples of its runs, and their mean or quantile. */
  readonly cases: readonly Case[];
  readonly samples: readonly Samples[];
  readonly points: readonly Point[];
  readonly statistic: Statistic;
  readonly isRandom: boolean;
  /** Why the sweep has ended early, if the error was too small to resolve or the work was used up. */
  readonly ending?: 'accuracy' | 'solver stopped' | 'work limit';
  readonly work: number;
}

/** What the two ways of recording return. */
type Recorded = Pick<Sweep, 'cases' | 'samples' | 'isRandom' | 'ending'>;

/** The horizon up to which all test cases of a point are tried. */
const SHORT_RUN = 1024;
/** The iterations in which a run that ends in NaN is searched for an overflow. */
const OVERFLOW_STEPS = 10_000;

/**
 * Records all points of an experiment, or those up to its end.
 *
 * @throws {@link NoExperiment} with the reason if a point cannot be measured.
 */
export function runSweep<Kind extends Experiment>(experiment: Kind, options: SweepOptions): Sweep<Kind> {
  const start = workDone();
  // A plan chooses the hardest problem for each k.
  const isOneRun = experiment.kind !== 'planned' && observesOneRun(experiment.underTest.theorem, experiment.swept);
  const recorded = endAtSolverStop((isOneRun ? recordOneRun : recordEachPoint)(experiment, options));
  const { cases } = recorded;
  const samples = recorded.samples.map((runs) => (experiment.law === 'logarithm' ? runs.map(divideByLog) : runs));
  const statistic = cases.length > 0 ? statisticOf(experiment.claim, scopeAt({ experiment, cases })) : MEAN;
  return {
    ...recorded,
    experiment: { ...experiment, values: experiment.values.slice(0, samples.length), stoppingRule: undefined },
    options,
    samples,
    points: samples.map((runs) => summarize(runs, statistic)),
    statistic,
    work: workDone() - start,
  };
}

/** Records all values of k in the same runs. The stopping rule sees the first run, and the others get its length. */
function recordOneRun(experiment: Experiment, options: SweepOptions): Recorded {
  const [testCase] = testCasesOf(experiment)(experiment.values.at(-1)!);
  const setup = prepareRun(experiment, testCase, options);
  const stoppingRule = stoppingRuleOf(experiment, options);
  const seen: Point[] = [];
  let end: number | undefined;
  const streamsOf = (run: number): Streams => seededStreams(options.seed, 'demo', 0, run, 0);
  const { byPoint, isRandom } = repeatRuns(options.runs, streamsOf, (streams, run) => {
    const rows = recordCurve({ ...setup, streams }, experiment.values.slice(0, end), (point) => {
      options.report(`k = ${point.x}, run ${run + 1}`, run / options.runs);
      if (run > 0) return false;
      seen.push(point);
      end = stoppingRule(seen);
      return end !== undefined;
    });
    const rowsAt = byIteration(rows);
    const samples = experiment.values
      .slice(0, end)
      .map((value) => ({ ...worstRow(rowsOfPoint({ experiment, value }, rowsAt.get(value) ?? [])), iteration: value }));
    return withOverflows(samples, { ...setup, streams: streamsOf(run) }, options);
  });
  const ending = byPoint.length < seen.length ? 'accuracy' : undefined;
  return { cases: byPoint.map(() => testCase), samples: byPoint, isRandom, ending };
}

function recordEachPoint(experiment: Experiment, options: SweepOptions): Recorded {
  const testCasesAt = testCasesOf(experiment);
  const stoppingRule = stoppingRuleOf(experiment, options);
  const workEnd = workDone() + (options.workLimit ?? Number.POSITIVE_INFINITY);
  const cases: Case[] = [];
  const samples: Samples[] = [];
  let isRandom = false;
  let hardest = 0;
  for (const [position, value] of experiment.values.entries()) {
    const candidates = testCasesAt(value);
    const progress = () => void options.report(labelOf(experiment, value), position / experiment.values.length);
    const isControl = options.control !== undefined;
    const runOf = (testCase: Case) => ({
      ...prepareRun(experiment, testCase, options),
      experiment,
      value,
      isControl,
      progress,
    });
    const runPilot = (testCase: Case) =>
      measureAtHorizon({ ...runOf(testCase), streams: seededStreams(options.seed, 'pilot', value) });
    const recorded = abortingAfter(workEnd - workDone(), () => {
      hardest = chooseHardest(candidates, hardest, value, runPilot);
      return recordPoint(runOf(candidates[hardest]), position, options, isRandom);
    });
    if (!recorded) return { cases, samples, isRandom, ending: 'work limit' };
    cases.push(candidates[hardest]);
    samples.push(recorded.value.byPoint[0]);
    isRandom = recorded.value.isRandom;
    const end = stoppingRule(samples.map((runs) => summarize(runs)));
    if (end === undefined) continue;
    const ending = end < samples.length ? 'accuracy' : undefined;
    return { cases: cases.slice(0, end), samples: samples.slice(0, end), isRandom, ending };
  }
  return { cases, samples, isRandom };
}

/** Records the runs at one point. */
function recordPoint(point: Omit<PointRun, 'streams'>, position: number, options: SweepOptions, isRandom: boolean) {
  const { experiment, value } = point;
  const { seed, runs, report } = options;
  const streamsOf = (run: number): Streams => seededStreams(seed, 'demo', position, run, 0);
  let failed: Sample[] | undefined;
  function record(streams: Streams, run: number): Sample[] {
    const message = `${labelOf(experiment, value)}, run ${run + 1}`;
    const progress = () => void report(message, (position + run / runs) / experiment.values.length);
    progress();
    const samples = [measurePoint({ ...point, streams, progress })];
    // A control that misses its target has run up to the cap, which need not be repeated.
    if (point.isControl && Number.isNaN(samples[0].value)) failed = samples;
    return withOverflows(samples, { ...point, streams: streamsOf(run) }, options);
  }
  return repeatRuns(runs, streamsOf, (streams, run) => failed ?? record(streams, run), isRandom);
}

const labelOf = ({ swept }: Experiment, value: number): string => `${swept} = ${Number(value.toPrecision(3))}`;

/** Returns the function that gives the test cases of a point. A plan and a given problem have validated theirs. */
function testCasesOf(experiment: Experiment): (value: number) => Case[] {
  const validate = experiment.kind === 'declared' ? caseValidator(experiment) : (testCase: Case) => testCase;
  const cap = experiment.spec.stepsTo !== undefined && { T: MAX_STEPS };
  return (value) =>
    experiment
      .casesAt(value)
      .map((testCase) => validate({ ...testCase, parameters: { ...testCase.parameters, ...cap } }, value));
}

function prepareRun(experiment: Experiment, testCase: Case, { control }: SweepOptions) {
  const underTest = underTestOf(experiment, testCase);
  const { monitor, whyNoBound } = testCase;
  const theorem = monitor?.watch(underTest.theorem) ?? underTest.theorem;
  const prepared = control ? control(testCase) : prepare({ ...underTest, theorem }, testCase, 'float64');
  const { claim } = experiment;
  return { underTest, testCase, claim, prepared, hasBound: whyNoBound === undefined, meter: monitor?.meter };
}

/**
 * Returns the position of the test case that ends closest to its bound. The pilot runs have their own random numbers,
 * so that the choice does not bias the measurement. Long runs try only the first two cases, and the previous choice
 * with its successors.
 */
function chooseHardest(
  candidates: readonly Case[],
  previous: number,
  value: number,
  runPilot: (testCase: Case) => Sample,
): number {
  if (candidates.length === 1) return 0;
  const tried = [...candidates.keys()].filter(
    (i) => value <= SHORT_RUN || i < 2 || (i >= previous && i <= previous + 2),
  );
  const pilots = tried.map((position) => {
    const { value: measured, bound } = runPilot(candidates[position]);
    return { position, ratio: Number.isNaN(measured) ? Number.POSITIVE_INFINITY : measured / bound };
  });
  return pilots.reduce((a, b) => (b.ratio > a.ratio ? b : a)).position;
}

/**
 * Returns the rule of a given problem. A control, or a count of iterations, ends at its first point without a value.
 */
function stoppingRuleOf(experiment: Experiment, { control }: SweepOptions): StoppingRule {
  const needsValue = control !== undefined || experiment.spec.stepsTo !== undefined;
  return (points) => {
    if (needsValue && !Number.isFinite(points.at(-1)!.measured)) return points.length;
    return experiment.kind === 'given' ? experiment.stoppingRule?.(points) : undefined;
  };
}

/** Drops the points after a solver has stopped. Its curve is flat there, and would be fitted as the factor 1. */
function endAtSolverStop(recorded: Recorded): Recorded {
  const { cases, samples, isRandom } = recorded;
  const end = samples.findIndex((runs) => runs.some(({ hasStopped }) => hasStopped));
  if (end < 0) return recorded;
  if (end < FEWEST_POINTS) throw new NoExperiment(STOPPED_EARLY);
  return { cases: cases.slice(0, end), samples: samples.slice(0, end), isRandom, ending: 'solver stopped' };
}

/**
 * Replaces NaN by infinity if the method has diverged. An overflow soon turns into NaN, but so does 0/0 at a minimizer.
 * To tell them apart, the run is repeated, and observed in every iteration.
 */
function withOverflows(samples: Sample[], run: Run & Pick<PointRun, 'testCase'>, { control }: SweepOptions): Sample[] {
  const isUndefined = ({ value, iteration }: Sample): boolean => Number.isNaN(value) && iteration !== 0;
  if (control || !run.underTest.theorem.method || !samples.some(isUndefined)) return samples;
  const at = Array.from({ length: Math.min(run.testCase.parameters.T, OVERFLOW_STEPS) }, (_, i) => i + 1);
  const rows = recordCurve({ ...run, hasBound: false }, at, ({ measured }) => measured === Infinity);
  if (rows.at(-1)?.value !== Infinity) return samples;
  return samples.map((sample) => (isUndefined(sample) ? { ...sample, value: Infinity, excess: Infinity } : sample));
}

function divideByLog(sample: Sample): Sample {
  const log = Math.max(1, Math.log(sample.x));
  return { ...sample, value: sample.value / log, bound: sample.bound / log, excess: sample.excess / log };
}

/** Returns the constants and parameters at one point, by default the last. */
export function scopeAt(
  { experiment, cases }: Pick<Sweep, 'experiment' | 'cases'>,
  point = -1,
): Record<string, number> {
  const testCase = cases.at(point)!;
  const underTest = underTestOf(experiment, testCase);
  return floatScopeOf(underTest, testCase) as never;
}

/**
 * Returns the left side at the initial point: at k = 0, or at k = T = 1 for an average over the previous iterates.
 * It refers to the problem of the last point. Of several alternatives in a plan, it describes the steepest.
 */
export function initialValue({ experiment, cases, options }: Sweep): number | undefined {
  const [testCase] = experiment.kind === 'planned' ? experiment.casesAt(experiment.values.at(-1)!) : cases.slice(-1);
  const setup = prepareRun(experiment, { ...testCase, parameters: { ...testCase.parameters, T: 1 } }, options);
  const rows = recordCurve({ ...setup, hasBound: false, streams: seededStreams(options.seed) }, [0, 1]);
  return rows.find(({ value }) => value > 0 && Number.isFinite(value))?.value;
}
