/** The result of an experiment, and its conversion from a finished sweep. */

import { evaluate, freeSymbols } from '../../../language/ir/formula.ts';
import { standardSymbol } from '../../../language/ir/symbolTable.ts';
import { isSame } from '../../../language/ir/traverse.ts';
import { formulaText } from '../../../language/print/formula.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import { AXES } from '../../../model/problems/assumption.ts';
import type { AxisScale } from '../../../model/reader/fields/experimentSpec.ts';
import type { ModelOptions } from '../../data/model.ts';
import type { Counterexample } from '../../testing/verdict/verdict.ts';
import { type Cost, meanCost } from '../experiment/cost.ts';
import {
  type Experiment,
  hasExplicitBound,
  isAudited,
  isLowerBound,
  isScaling,
  isUpperBound,
  showsLinearRate,
  sweepsIterations,
  underTestOf,
} from '../experiment/experiment.ts';
import { isPowerLaw, meanInterval, type Point } from '../experiment/statistics.ts';
import { leftSideTitle } from '../plan/sharedMeasure.ts';
import type { ModelName } from '../problem/dataProblem.ts';
import type { ControlResult } from '../rate/controls.ts';
import { judgeLooseness } from '../rate/looseness.ts';
import { type Fit, findLinearPhase, fittedPoints, whyNoRate } from '../rate/slopes.ts';
import { initialValue, type Sweep, scopeAt } from '../record/sweep.ts';
import { finite, type RateStatus } from './resultTable.ts';
import { constantsOf, describeNoise, describeSetting, parameterValues } from './setting.ts';

/** The result of one experiment. A number that is not finite is null. */
export interface Reproduction {
  readonly schema: 'boundlab/reproduce@4';
  readonly id: string;
  readonly title: string;
  /** The name that selects this experiment, such as 'sgd:pl' for a cell. A theorem's only planned one has none. */
  readonly experiment?: string;
  readonly claim: string;
  /** What each name in the claim stands for, as in 'start = 2*Delta/(eta*k)' or 'eta: step size'. */
  readonly definitions: readonly string[];
  /** The index of that claim in the theorem, or -1 for a claim with an unspecified constant. */
  readonly claimIndex: number;
  /**
   * `separated` means that the method satisfies the bound and its ablation does not. Only `bound exceeded` (on this
   * problem) and `violated` (in the quick check) are evidence against the theorem. Only a cell of the survey can be
   * `slower`, which suggests a broken method. On real data the slope is `measured`, but not tested.
   */
  readonly status: RateStatus;
  /** Why the result is inconclusive, where the bound is exceeded, or where the ablation ends. */
  readonly reason?: string;
  /** For `violated`: the counterexample of the quick check. */
  readonly counterexample?: Counterexample;
  /** Set if the controls do not show that the slope comes from the method. */
  readonly caveat?: string;
  /** The symbol on the horizontal axis, such as 'k', 'T' or 'kappa'. */
  readonly variable: string;
  readonly xLabel: string;
  readonly yLabel: string;
  /** What the right side of the claim is, unless it is an upper bound. A lower bound has no fitted slopes. */
  readonly boundLabel?: 'prediction' | 'lower bound';
  /** Default 'log'. */
  readonly xScale?: AxisScale;
  readonly yScale?: AxisScale;
  /**
   * The measured slope on log-log axes. For a linear rate against k, it is the logarithm of the factor per iteration.
   */
  readonly fitted: number | null;
  /** The half-width of the 95% interval of `fitted`. It is null for a single run. */
  readonly interval: number | null;
  /** The exponent of the bound itself over the same range. */
  readonly boundSlope: number | null;
  /** For a linear rate against k: the factors per iteration. */
  readonly factors?: { readonly measured: number | null; readonly bound: number | null };
  /** For a linear rate against k: the level at which the curve has stopped falling. */
  readonly floor?: number;
  /** The slope is fitted to this many points at the end of the sweep, or of the linear phase. */
  readonly fittedPoints: number;
  /** Empty if no experiment fits the theorem. */
  readonly points: readonly {
    readonly x: number;
    readonly measured: number | null;
    readonly bound: number | null;
    /** In a cell of the survey whose bound is ours: the published bound on the same quantity. */
    readonly published?: number;
    /** The 95% interval of a mean. */
    readonly low?: number;
    readonly high?: number;
    readonly parameters?: Readonly<Record<string, number>>;
    /** On a given problem: the mean cost of the runs, and their noise. */
    readonly cost?: Cost;
    readonly noise?: string;
  }[];
  /** The measured quantity at the initial point, for a quantity that falls with the number of iterations. */
  readonly initial: number | null;
  /** Whether the bound is above `initial` at every point, so that it guarantees no progress. */
  readonly vacuous: boolean;
  /** In a cell of the survey: why the bound says little, with the factor. See `judgeLooseness`. */
  readonly loose?: string;
  /** Set if a loose bound ends above the initial error. */
  readonly vacuousInRun?: true;
  /** The same sweep without a part of the method. The points end where a control diverges or misses the target. */
  readonly controls: readonly {
    readonly name: string;
    readonly runs?: number;
    readonly fitted: number | null;
    readonly points: readonly { readonly x: number; readonly measured: number }[];
  }[];
  /** The problem, the noise and the rule for the parameters, in words. */
  readonly setting: readonly string[];
  readonly noise?: string;
  /** The left side of the claim, unless iterations are counted. */
  readonly measure?: string;
  /** The parts of the problem, and the constants and parameters, at the last point. */
  readonly problem: readonly { readonly scenario: string; readonly title: string; readonly instance: unknown }[];
  readonly constants: Readonly<Record<string, number>>;
  readonly runs: number;
  /** Set if the method or its noise is random, but each point is one run and not a mean. */
  readonly singleRun?: true;
  readonly seed: number;
  readonly note?: string;
  /** With the option `tune`: the words for the legend, such as 'eta = 0.2', or 'tuned eta' if the points differ. */
  readonly tuned?: string;
  readonly data?: {
    readonly name: string;
    /** For the user's data: the loss. */
    readonly model: ModelName | ModelOptions['loss'];
    /** Whether f* is certified. Otherwise the lower bound 0 takes its role. */
    readonly hasMinimizer?: boolean;
    /**
     * Estimated constants are not bounds, so the theorem need not hold with them. With `unknown` ones there is no
     * bound.
     */
    readonly constants: 'certified' | 'estimated' | 'unknown';
    /** Whether the measured values come from one run, with full gradients at log-spaced iterations only. */
    readonly approximate: boolean;
  };
}

export type Measurement = Omit<
  Reproduction,
  'schema' | 'id' | 'title' | 'experiment' | 'definitions' | 'seed' | 'claim' | 'claimIndex'
>;

export const NOT_MEASURED: Measurement = {
  status: 'inconclusive',
  variable: 'k',
  xLabel: '',
  yLabel: '',
  fitted: null,
  interval: null,
  boundSlope: null,
  fittedPoints: 0,
  points: [],
  initial: null,
  vacuous: false,
  controls: [],
  setting: [],
  problem: [],
  constants: {},
  runs: 0,
};

const SOLVED = 'The sweep ends where the error falls to the accuracy of the optimum.';
const STOPPED = 'The sweep ends where the solver stops at its tolerance.';
const OUT_OF_BUDGET = 'The default budget ended the run. Set T for a longer one.';

function describeEnding({ experiment, ending }: Sweep): string | false {
  if (ending) return ending === 'solver stopped' ? STOPPED : SOLVED;
  return experiment.kind === 'given' && experiment.values.at(-1) === experiment.given.budget && OUT_OF_BUDGET;
}

export function describeSweep(sweep: Sweep, fit: Fit, controls: readonly ControlResult[]): Omit<Measurement, 'status'> {
  const { experiment } = sweep;
  const isDecreasing = experiment.underTest.theorem.method && sweepsIterations(experiment) && fit.boundSlope < 0;
  const changesProblem =
    experiment.kind === 'declared' && new Set(sweep.cases.map(({ instance }) => instance)).size > 1;
  const hasOneStart = !experiment.ablation && !changesProblem;
  const initial = isDecreasing && hasOneStart && hasExplicitBound(experiment) ? initialValue(sweep) : undefined;
  const isOrder = experiment.original.theorem.asymptoticClaims.some(({ claim }) => claim === experiment.claim);
  const note =
    isOrder && experiment.kind !== 'given'
      ? 'The constant of the bound is unspecified, and is shown as 1.'
      : [experiment.spec.note, describeEnding(sweep)].filter(Boolean).join(' ') || undefined;
  const hasSlope = whyNoRate(experiment, fit) === undefined;
  const isLinear = showsLinearRate(experiment) && !isLowerBound(experiment.claim);
  const bounds = fittedPoints(experiment, fit.points).map((point) => ({ ...point, measured: point.bound }));
  const fitted = hasSlope ? slopeOf(experiment, fit.fitted) : null;
  const boundSlope = hasSlope || isLinear || isPowerLaw(bounds) ? slopeOf(experiment, fit.boundSlope) : null;
  const factorOf = (slope: number | null) => (slope === null ? null : Math.exp(slope));
  const lacksFactor = ({ kind, points, fitted }: ControlResult): boolean =>
    isLinear &&
    kind === 'part' &&
    whyNoRate(experiment, { ...fit, points, fitted, radii: undefined, isSolved: false }) !== undefined;
  return {
    ...labelsOf(experiment),
    fitted,
    interval: hasSlope ? slopeOf(experiment, fit.interval) : null,
    boundSlope,
    ...(isLinear && {
      factors: { measured: factorOf(fitted), bound: factorOf(boundSlope) },
      floor: findLinearPhase(experiment, fit.points).floor,
    }),
    fittedPoints: fittedPoints(experiment, fit.points).length,
    points: pointsOf(sweep, fit),
    initial: finite(initial),
    vacuous: initial !== undefined && fit.points.every(({ bound }) => bound >= initial),
    ...(isAudited(experiment) &&
      isUpperBound(experiment.claim) &&
      (isScaling(experiment) || !experiment.ablation) &&
      judgeLooseness(sweep, fit)),
    controls: controls.map((control) => ({
      ...controlOf(experiment, control),
      ...(lacksFactor(control) && { fitted: null }),
    })),
    setting: describeSetting(sweep),
    noise: describeNoise(sweep),
    problem: problemOf(sweep),
    constants: constantsOf(sweep),
    runs: sweep.isRandom ? sweep.options.runs : 1,
    ...(sweep.isRandom && sweep.options.runs === 1 && { singleRun: true }),
    ...(note !== undefined && { note }),
  };
}

/** Returns the slope to report. A linear axis has none, unless it shows a linear rate. */
export function slopeOf(experiment: Experiment, slope: number | undefined): number | null {
  if (experiment.law) return null;
  const isLogLog = experiment.spec.xScale !== 'linear' && experiment.spec.yScale !== 'linear';
  return (isLogLog || showsLinearRate(experiment)) && !isLowerBound(experiment.claim) ? finite(slope) : null;
}

export const controlOf = (
  experiment: Experiment,
  { name, runs, fitted, points }: Omit<ControlResult, 'kind' | 'isCutShort'>,
) => ({
  name,
  runs,
  fitted: slopeOf(experiment, fitted),
  points: points.map(({ x, measured }) => ({ x, measured })),
});

export const finitePoint = ({ x, measured, bound }: Point) => ({ x, measured: finite(measured), bound: finite(bound) });

const pointsOf = (sweep: Sweep, fit: Fit): Reproduction['points'] =>
  fit.points.map((point, i) => ({
    ...finitePoint(point),
    ...publishedBound(sweep, i),
    ...(sweep.statistic.kind !== 'quantile' && meanInterval(sweep.samples[i])),
    parameters:
      sweep.cases[i].methodValues ??
      parameterValues(underTestOf(sweep.experiment, sweep.cases[i]).theorem, scopeAt(sweep, i)),
    ...(sweep.experiment.kind === 'given' && { cost: meanCost(sweep.samples[i]), noise: describeNoise(sweep, i) }),
  }));

/** Evaluates the theorem's published bound on the same left side, if the bound of a cell is another one. */
function publishedBound(sweep: Sweep, point: number): { published: number } | undefined {
  const { original, claim: stated, swept, values } = sweep.experiment;
  const isPublished = ({ standing, expected }: Claim): boolean =>
    standing?.kind === 'published' && expected === 'holds';
  const claim = original.theorem.claims.find((other) => isPublished(other) && isSame(other.left, stated.left));
  if (
    !isAudited(sweep.experiment) ||
    !claim ||
    isPublished(stated) ||
    claim.assumes.length > 0 ||
    !sweepsIterations({ swept })
  )
    return;
  const scope = { ...scopeAt(sweep, point), k: values[point] };
  // A recursion has measured values on its right side.
  if (!freeSymbols(claim.right).every((symbol) => symbol in scope)) return;
  return !claim.when || evaluate(claim.when, scope) ? { published: evaluate(claim.right, scope) } : undefined;
}

export function labelsOf({
  spec,
  swept,
  claim,
  underTest,
}: Experiment): Pick<Reproduction, 'variable' | 'measure' | 'xLabel' | 'yLabel' | 'boundLabel' | 'xScale' | 'yScale'> {
  const { symbolInfo } = underTest.theorem;
  const variable = spec.against ?? swept;
  const description = standardSymbol(variable, symbolInfo)?.description;
  const title = leftSideTitle(underTest.theorem, claim);
  // Titles are written for the iteration k. Other sweeps measure at the end of a run.
  // The title of a system's claim about the horizon is the author's text.
  const isWritten = underTest.theorem.system !== undefined && underTest.mentioned.has('T');
  const measured = swept === 'k' || isWritten ? title : title.replace(/(?<![A-Za-z])k\b/g, 'T');
  return {
    variable,
    ...(!spec.stepsTo && !spec.observe && { measure: formulaText(claim.left, claim.notation) }),
    xLabel: spec.xLabel ?? (description ? `${variable} (${description})` : variable),
    yLabel:
      spec.yLabel ?? (spec.stepsTo ? `iterations to relative accuracy ${spec.stepsTo.toExponential()}` : measured),
    ...(claim.is === '=' && { boundLabel: 'prediction' }),
    ...(isLowerBound(claim) && { boundLabel: 'lower bound' }),
    ...(spec.xScale && { xScale: spec.xScale }),
    ...(spec.yScale && { yScale: spec.yScale }),
  };
}

function problemOf(sweep: Sweep): Reproduction['problem'] {
  const { instance } = sweep.cases.at(-1)!;
  return AXES.flatMap((axis) => instance[axis] ?? []).map(({ scenario, instance }) => ({
    scenario,
    title: sweep.experiment.underTest.library.scenarios[scenario].title,
    instance,
  }));
}
