/**
 * Measures and judges a rate, in three steps:
 *
 *     1. record the curve and its bound             sweep.ts
 *     2. test the curve against the bound           excess.ts
 *     3. fit both slopes, and compare them          slopes.ts
 *
 * What a failure proves depends on who has chosen the problem. Let a curve fall like k^-0.8 under the bound 1/k:
 *
 *     function         problem chosen by     status          because
 *     judgeDeclared    the survey            slower          a correct method is known to attain the rate there
 *     judgePlanned     a plan, or an author  inconclusive    the curve may still be approaching its bound
 *     judgeGiven       the caller            measured        that problem need not attain the rate at all
 *
 * An ablation or a lower bound is always judged by `judgeDeclared`, since its sweep must run as it is written.
 */

import { WORK_PER_SECOND } from '../../common/work.ts';
import {
  DEFAULT_RUNS,
  type DeclaredExperiment,
  describeFailedCondition,
  type Experiment,
  type GivenExperiment,
  isAudited,
  isLowerBound,
  isScaling,
  NoExperiment,
  type PlannedExperiment,
  showsLinearRate,
} from './experiment/experiment.ts';
import { attainsRate, type Judgment, joinNotes } from './experiment/judgment.ts';
import { hasDiverged, meanInterval, type Point, SLOPE_TOLERANCE } from './experiment/statistics.ts';
import { type BoundComparison, compareWithBound, findConfirmedExcess, runUntilDecided } from './rate/excess.ts';
import {
  compareAuditedSlopes,
  compareSlopes,
  type Fit,
  findLinearPhase,
  fitSweep,
  mayBePlateau,
  slopeDeficit,
  toleranceOf,
  whyNoRate,
} from './rate/slopes.ts';
import { initialValue, runSweep, type Sweep, type SweepOptions } from './record/sweep.ts';

export interface RateOptions extends Omit<SweepOptions, 'runs'> {
  /** Default: as declared, or else 4, and four times as many if the slope is then too uncertain. */
  readonly runs?: number;
  /** For a declared experiment: fewer runs that are tried first. They can only pass the rate. */
  readonly firstRuns?: number;
}

export interface JudgedRate {
  readonly sweep: Sweep;
  readonly fit: Fit;
  readonly judgment: Judgment;
  /** Set by {@link judgeDeclared}. An ablation is compared with it. */
  readonly comparison?: BoundComparison;
}

/**
 * The work of one planned sweep with the default number of runs. Each gradient of a user's solver is counted as if the
 * solver were slow, so it gets more for the same number of iterations.
 */
const PLANNED_WORK = { ofMethod: 15 * WORK_PER_SECOND, ofSolver: 150 * WORK_PER_SECOND };

/**
 * Runs an experiment, and decides whether its curve stays below the bound and falls as fast.
 *
 * @throws {@link NoExperiment} with the reason if the curve cannot be measured.
 */
export function judgeRate(experiment: Experiment, options: RateOptions): JudgedRate {
  if (isAudited(experiment) || experiment.ablation || isLowerBound(experiment.claim))
    return judgeDeclared(experiment, options);
  // Nobody has audited the experiment in a user's theorem, so it proves no more than a planned one.
  return experiment.kind === 'given' ? judgeGiven(experiment, options) : judgePlanned(experiment, options);
}

const runsOf = ({ spec }: Experiment, { runs }: RateOptions): number => runs ?? spec.runs ?? DEFAULT_RUNS;

/** Runs the sweep as it is written. If random runs fail, more and fresh ones decide. */
function judgeDeclared(experiment: Experiment, options: RateOptions): JudgedRate {
  const runs = runsOf(experiment, options);
  const { seed, firstRuns = runs } = options;
  const attempt = (sampling: Pick<SweepOptions, 'runs' | 'seed'>) =>
    judgeSweep(runSweep(experiment, { ...options, ...sampling }));
  const first = firstRuns < runs ? attempt({ seed, runs: firstRuns }) : undefined;
  if (first && (!first.sweep.isRandom || attainsRate(first.judgment))) return first;
  return runUntilDecided({ seed, runs }, attempt);
}

/** Judges one attempt of {@link judgeDeclared}, and says whether it needs more runs. */
function judgeSweep(sweep: Sweep): JudgedRate {
  const { experiment, samples, statistic } = sweep;
  // The method of an ablation's figure may converge to the rounding error of its initial value.
  const initial = experiment.ablation && experiment.swept === 'k' ? initialValue(sweep) : undefined;
  const comparison = compareWithBound(experiment, samples, statistic, initial);
  const fit = fitSweep(sweep);
  const hasSlope = !isLowerBound(experiment.claim) && experiment.law !== 'logarithm';
  if (comparison.failure || !hasSlope)
    return { sweep, fit, comparison, judgment: comparison.failure ?? { status: 'measured' } };

  const judgment = unlessGapTooSmall(
    sweep,
    (isAudited(experiment) ? compareAuditedSlopes : compareSlopes)(experiment, fit),
  );
  const mustAttainRate = isScaling(experiment) || !experiment.ablation;
  const needsMoreRuns = sweep.isRandom && mustAttainRate && !attainsRate(judgment);
  return { sweep, fit, judgment, comparison: { ...comparison, needsMoreRuns } };
}

/** Excuses the slope of a generalization gap that the runs cannot tell from 0. Only its bound is tested. */
function unlessGapTooSmall({ experiment, samples }: Sweep, judgment: Judgment): Judgment {
  if (attainsRate(judgment) || !experiment.underTest.theorem.training) return judgment;
  const isUnresolved = samples.some((runs) => (meanInterval(runs)?.low ?? runs[0].value) <= 0);
  return isUnresolved ? { status: 'measured', caveat: 'the gap is too small to measure its slope' } : judgment;
}

/** Runs the sweep, improves it if its slope is in doubt, and reports only what is beyond doubt. */
function judgePlanned(experiment: PlannedExperiment | DeclaredExperiment, options: RateOptions): JudgedRate {
  const runs = runsOf(experiment, options);
  const usual = experiment.underTest.theorem.method?.external ? PLANNED_WORK.ofSolver : PLANNED_WORK.ofMethod;
  // Runs that the caller asks for raise the limit.
  const workLimit = experiment.kind === 'planned' ? usual * Math.max(1, runs / DEFAULT_RUNS) : undefined;
  const first = runSweep(experiment, { workLimit, ...options, runs });
  if (first.ending === 'work limit')
    throw new NoExperiment('the sweep exceeds the limit on work; choose a shorter one with the option "sweep"');
  const sweep = repeatIfUncertain(shiftIfSlower(first), options);
  const fit = fitSweep(sweep);
  return { sweep, fit, judgment: findConfirmedExcess(sweep) ?? compareSlopes(sweep.experiment, fit) };
}

/** Shifts a planned sweep by one point if terms of lower order in the bound still matter. */
function shiftIfSlower(sweep: Sweep): Sweep {
  const { experiment, points } = sweep;
  if (experiment.kind !== 'planned' || !experiment.next) return sweep;
  const { fitted, boundSlope } = fitSweep(sweep);
  const isSlower = slopeDeficit(points, fitted, boundSlope) > SLOPE_TOLERANCE;
  if (!isSlower || !points.every(({ measured, bound }) => measured <= bound)) return sweep;
  return repeatIfAffordable(sweep, { ...experiment, values: [...experiment.values.slice(1), experiment.next] });
}

/** Repeats a sweep with four times the runs if its slope is uncertain, unless the caller has fixed their number. */
function repeatIfUncertain<Kind extends Experiment>(sweep: Sweep<Kind>, { runs }: RateOptions): Sweep<Kind> {
  const { fitted, interval = 0 } = fitSweep(sweep);
  const isUncertain = runs === undefined && interval > toleranceOf(sweep.experiment, fitted);
  return isUncertain ? repeatIfAffordable(sweep, sweep.experiment, 4 * sweep.options.runs) : sweep;
}

/** Replaces a sweep by one with three to four times its work, unless that exceeds the limit. */
function repeatIfAffordable<Kind extends Experiment>(
  sweep: Sweep<Kind>,
  experiment: Kind,
  runs = sweep.options.runs,
): Sweep<Kind> {
  if (3 * sweep.work > (sweep.options.workLimit ?? Infinity)) return sweep;
  const longer = runSweep(experiment, { ...sweep.options, runs });
  return longer.ending === 'work limit' ? sweep : longer;
}

/** Runs the sweep until its curve ends it, and describes the slope without demanding one. */
function judgeGiven(experiment: GivenExperiment, options: RateOptions): JudgedRate {
  const first = runSweep(experiment, { ...options, runs: runsOf(experiment, options) });
  const sweep = extendIfFalling(repeatIfUncertain(first, options), experiment);
  const fit = fitSweep(sweep);
  return { sweep, fit, judgment: findConfirmedExcess(sweep) ?? describeSlope(sweep.experiment, fit) };
}

/** Runs four times as long if the mean of all runs still falls, which the noise of the first run has hidden. */
function extendIfFalling(sweep: Sweep<GivenExperiment>, unshortened: GivenExperiment): Sweep<GivenExperiment> {
  const { points, isRandom, ending } = sweep;
  const { stoppingRule, values } = unshortened;
  const end = sweep.experiment.values.at(-1)!;
  if (!stoppingRule || !isRandom || ending || end === values.at(-1)) return sweep;
  if (hasDiverged(points) || findLinearPhase(unshortened, points).floor !== undefined) return sweep;
  const laterRule = (soFar: readonly Point[]) => (soFar.at(-1)!.x < 4 * end ? undefined : stoppingRule(soFar));
  return extendIfFalling(runSweep({ ...unshortened, stoppingRule: laterRule }, sweep.options), unshortened);
}

const PLATEAU = 'the floor may be a plateau: the run is too short for the flattest directions of this problem';

/** Compares the slopes on a given problem. In case of doubt, the status is `measured`, with the reason. */
function describeSlope(experiment: GivenExperiment, fit: Fit): Judgment {
  const noRate = whyNoRate(experiment, fit);
  const plateau = mayBePlateau(experiment, fit) ? PLATEAU : undefined;
  const unbounded = experiment.values.filter((_, i) => Number.isNaN(fit.points[i].bound));
  if (unbounded.length > 0) {
    const { whyNoBound = describeFailedCondition(experiment, unbounded[0]) } = experiment.casesAt(unbounded[0])[0];
    const extent = unbounded.length < fit.points.length ? ` at ${unbounded.length} of ${fit.points.length} points` : '';
    const caveat = joinNotes(
      whyNoBound && `no bound applies${extent}: ${whyNoBound}`,
      showsLinearRate(experiment) && (noRate ?? plateau),
    );
    return { status: 'measured', ...(caveat && { caveat }) };
  }
  if (noRate) return { status: 'measured', caveat: noRate };
  if (experiment.given.isEstimated || experiment.law === 'logarithm') return { status: 'measured' };
  if (plateau) return { status: 'measured', caveat: plateau };
  const { status, reason } = compareSlopes(experiment, fit);
  return status === 'inconclusive' ? { status: 'measured', reason } : { status };
}
