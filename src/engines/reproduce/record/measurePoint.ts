/**
 * Measures one point of a sweep that needs a run for each point. The field of the experiment selects the value:
 *
 *     (neither)    the left side of the claim at the horizon T
 *     settles      its mean over the second half of the run, for a noise floor
 *     stepsTo      the number of iterations until it has fallen by that factor, for a linear rate
 */

import { DefinitionError } from '../../../common/errors.ts';
import { suggestKnown } from '../../../common/suggestions.ts';
import { measuredSymbols } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import {
  type Case,
  describeFailedCondition,
  type Experiment,
  logSpaced,
  NoExperiment,
} from '../experiment/experiment.ts';
import { type Sample, summarize } from '../experiment/statistics.ts';
import { gradientsPerIteration } from '../plan/probes.ts';
import { compileClaim, type Row, type Run, recordCurve, worstRow } from './recordCurve.ts';

/** One run of an experiment at one value of the swept variable. */
export interface PointRun extends Run {
  readonly experiment: Experiment;
  readonly value: number;
  readonly testCase: Case;
  /** Whether a control runs in place of the method. */
  readonly isControl: boolean;
  /** Reports progress, and lets the user interrupt the run. */
  readonly progress: (k?: number) => undefined;
}

/** The cap on iterations for `stepsTo`: this multiple of what the bound needs, and at most `MAX_STEPS`. */
const PATIENCE = 4;
export const MAX_STEPS = 3_000_000;
/** A control may take this many iterations even if the bound needs far fewer. */
const CONTROL_STEPS = 300_000;
/** The iterations at which `stepsTo` is tested, about 1% apart. A bound may need many more than a run is allowed. */
const GRID = logSpaced(1, 1e12, 2800);

export const STOPPED_EARLY =
  'the solver stops at its tolerance before a rate shows; lower that tolerance, or set it to 0';

const toNumber = floatField.toNumber;

export function measurePoint(run: PointRun): Sample {
  const { stepsTo, settles } = run.experiment.spec;
  if (stepsTo !== undefined) return countIterations(run, stepsTo);
  return settles ? measureFloor(run) : measureAtHorizon(run);
}

export function measureAtHorizon(run: PointRun): Row {
  const { prepared, underTest, progress } = run;
  const horizon = prepared.scope.T === undefined ? 0 : toNumber(prepared.scope.T);
  // The earlier iterations only give the user a chance to interrupt.
  const at = [...new Set([0.25, 0.5, 0.75, 1].map((fraction) => Math.ceil(fraction * horizon)))];
  const rows = recordCurve(run, at, () => progress());
  // In a theorem about data, k is an input.
  const isLast = ({ x, scope }: Row): boolean => underTest.theorem.kind === 'data' || !('k' in scope) || x === horizon;
  return worstRow(rowsOfPoint(run, rows.filter(isLast)));
}

function measureFloor(run: PointRun): Sample {
  const horizon = toNumber(run.prepared.scope.T);
  const at = Array.from({ length: 33 }, (_, i) => Math.ceil((horizon * (32 + i)) / 64));
  const rows = rowsOfPoint(
    run,
    recordCurve(run, at, () => run.progress()),
  );
  const { measured, bound } = summarize(rows);
  const exceeds = rows.some((row) => row.exceeds);
  return { x: rows[0].x, value: measured, bound, excess: measured - bound, exceeds };
}

/**
 * Selects the rows to which the claim applies, and places them on the horizontal axis. A given problem may be outside
 * the hypotheses, and its left side is still measured.
 *
 * @throws {@link NoExperiment} if the condition of the claim fails on any other problem.
 */
export function rowsOfPoint(point: Pick<PointRun, 'experiment' | 'value'>, all: readonly Row[]): Row[] {
  const { experiment, value } = point;
  const bounded = all.filter(({ applies }) => applies);
  const mayLackBound = experiment.kind === 'given' || all.some(({ hasStopped }) => hasStopped);
  const rows = bounded.length === 0 && mayLackBound ? all : bounded;
  if (rows.length === 0) throw new NoExperiment(describeFailedCondition(experiment, value));
  return rows.map((row) => ({ ...row, x: abscissa(point, row) }));
}

function abscissa({ experiment, value }: Pick<PointRun, 'experiment' | 'value'>, { scope }: Row): number {
  const { spec, where } = experiment;
  if (spec.against === undefined) return value;
  if (Object.hasOwn(scope, spec.against)) return toNumber(scope[spec.against]);
  const symbols = Object.keys(scope).filter((name) => !name.startsWith('@'));
  const advice = suggestKnown(spec.against, symbols);
  throw new DefinitionError({ where, problem: `against names the unknown symbol "${spec.against}"`, advice });
}

/** Counts the iterations that the run and the bound need to reach the same target. */
function countIterations(run: PointRun, factor: number): Sample {
  const { experiment, testCase } = run;
  if (testCase.whyNoBound !== undefined)
    throw new NoExperiment(
      `no bound says how long to run at ${experiment.swept} = ${run.value}: ${testCase.whyNoBound}`,
    );
  const needed = [...measuredSymbols(run.underTest)].filter((symbol) => run.underTest.mentioned.has(symbol));
  const start = recordCurve(run, [0, 1]).find(({ value, scope }) => value > 0 && needed.every((name) => name in scope));
  if (!start) throw new NoExperiment('the left side is not positive at the start');
  const target = factor * start.value;
  const bound = iterationsOfBound(run, start, target);

  const cap = Math.max(PATIENCE * bound, run.isControl ? Math.min(CONTROL_STEPS, bound ** 2) : 0);
  const at = GRID.filter((k) => k <= Math.min(MAX_STEPS, cap));
  const rows = recordCurve(run, at, ({ measured }) => {
    run.progress();
    return measured <= target || !Number.isFinite(measured);
  });
  if (rows.some(({ value, hasStopped }) => hasStopped && value > target)) throw new NoExperiment(STOPPED_EARLY);
  const last = rows.at(-1)!;

  // A bound on every run is tested up to its first excess, and a mean at one iteration that is common to all runs.
  const isEveryRun = run.claim.quantifier.kind === 'every-run';
  const candidates = rows.filter(({ x, value, applies }) => applies && (isEveryRun ? value > target : x === bound));
  const tested = candidates.find(({ exceeds }) => exceeds) ?? candidates.at(-1);
  // A run that ends before that iteration counts with the left side 0 there, which cannot overstate the mean.
  const { excess, exceeds, x: iteration } = tested ?? { excess: -target, exceeds: false, x: bound };
  const value = last.value <= target ? last.x : Number.NaN;
  const unit =
    experiment.kind === 'planned' && experiment.countsGradients ? gradientsPerIteration(run.underTest, testCase) : 1;
  return { x: abscissa(run, start), value: unit * value, bound: unit * bound, excess, exceeds, iteration };
}

function iterationsOfBound(run: PointRun, start: Row, target: number): number {
  const sides = compileClaim(run);
  const scope = { ...start.scope };
  const iterations = GRID.find((k) => {
    scope.k = floatField.of(k);
    return toNumber(sides.right(scope)) <= target && sides.applies(scope);
  });
  if (iterations !== undefined) return iterations;
  throw new NoExperiment(`the bound does not fall to ${target.toPrecision(3)} where it applies`);
}
