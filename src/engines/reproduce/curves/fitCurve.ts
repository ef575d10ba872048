/** Joins the runs of a sweep on a given problem into one curve, and fits its slope. */

import { fitLine } from '../../../numerics/fitLine.js';
import { compareDecay } from '../decay.js';
import { exponentOf, jackknife, type Point } from '../fit.js';
import type { RunnableProblem } from '../problem/parts.js';
import type { MeasuredCurve } from '../resultTable.js';
import { type Curve, joinNotes } from './curve.js';
import { type Job, type Outcome, toPoint } from './runCurves.js';

/** A rate is fitted to the longest runs. */
export const FITTED_LENGTHS = 4;

/** Points follow a power law if a line on log-log axes explains this fraction of their variance. The threshold is ours. */
const POWER_LAW_DETERMINATION = 0.95;

/** How a sweep changes one run. */
export interface Variable {
  readonly name: string;
  readonly label: string;
  readonly kind: 'length' | 'parameter' | 'problem';
  jobsFor(curve: Curve): Job[];
}

const BY_SEVERITY = [
  'bound exceeded',
  'assumption contradicted',
  'inconclusive',
  'within bound',
  'measured',
  'no bound',
  'diverged',
];

function isPowerLaw(points: readonly Point[], side: 'measured' | 'bound'): boolean {
  const logX = points.map(({ x }) => Math.log(x));
  const logY = points.map((point) => Math.log(point[side]));
  return points.length > 2 && fitLine(logX, logY).determination >= POWER_LAW_DETERMINATION;
}

export function fitCurve(
  outcomes: readonly Outcome[],
  { name, kind }: Variable,
  values: readonly number[],
  on: RunnableProblem,
): Omit<MeasuredCurve, 'name'> {
  const ends = outcomes.map(({ points }) => points.at(-1)!);
  const points = outcomes.map((outcome, i) => {
    const point = { ...toPoint(ends[i], outcome), x: values[i] };
    return outcome.isCut ? { x: values[i], parameters: point.parameters } : point;
  });
  const summaries = outcomes.map(({ summary }) => summary);
  const [worst] = summaries.toSorted((a, b) => BY_SEVERITY.indexOf(a.status!) - BY_SEVERITY.indexOf(b.status!));
  // If some points have a bound, the others are outside the hypotheses. A curve without any has only a measured slope.
  const isLeftOut = ({ summary: { status }, isCut }: Outcome): boolean =>
    isCut || status === 'diverged' || (status === 'no bound' && worst.status !== 'no bound');
  const inside = [...outcomes.keys()].filter((i) => !isLeftOut(outcomes[i]));
  const used = inside.slice(kind === 'length' ? -FITTED_LENGTHS : 0);
  const samples = used.map((i) => ends[i].map((sample) => ({ ...sample, x: values[i] })));
  const sides = points.map((point) => ({
    x: point.x,
    measured: point.value ?? Number.NaN,
    bound: point.bound ?? Number.NaN,
  }));
  const usedSides = used.map((i) => sides[i]);
  const slopes = {
    fitted: exponentOf(usedSides),
    boundSlope: exponentOf(usedSides, 'bound'),
    interval:
      samples.length > 0 && samples.every((runs) => runs.length > 1) ? jackknife(samples, { kind: 'mean' }) : undefined,
  };
  // A rate describes the longest runs. Any other slope labels the whole curve, also outside the hypotheses.
  const labeled = kind === 'length' ? usedSides : sides.filter(({ measured }) => Number.isFinite(measured));
  const hasSlope = isPowerLaw(usedSides, 'measured') && isPowerLaw(labeled, 'measured');
  const curve = {
    ...worst,
    ...(hasSlope && { fitted: slopes.fitted, interval: slopes.interval }),
    ...(isPowerLaw(usedSides, 'bound') && { boundSlope: slopes.boundSlope }),
    points,
  };
  const leftOut = outcomes.filter(isLeftOut);
  if (leftOut.length > 0) {
    const { status, note } = leftOut[0].summary;
    const why = joinNotes(status === 'diverged' && 'the method diverges', note);
    const isAlarming = BY_SEVERITY.indexOf(worst.status!) < BY_SEVERITY.indexOf('within bound');
    return {
      ...curve,
      note: joinNotes(isAlarming && worst.note, `the slopes leave out ${leftOut.length} of the points: ${why}`),
    };
  }
  // Real data follow no power law, and neither does the error as a function of a step size.
  if (worst.status !== 'within bound' || name !== 'T' || on.parts.source !== 'scenario') return curve;
  const { status, reason } = compareDecay({ swept: name, spec: {} }, { ...slopes, points: sides });
  return { ...curve, status, note: reason ?? 'no controls were run' };
}
