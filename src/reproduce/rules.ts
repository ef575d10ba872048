/**
 * The four rules that decide whether a demonstration, which sweeps one variable, reproduces a theorem's rate.
 *
 * The fitted exponent must match the expected one, the sweep must cover enough decades, the bound must hold at every
 * point, and the method with its steps reversed must fail.
 */
import type { Demo } from './definition.js';
import { exceedsBound, exponentOf, jackknife, type Point, summarize } from './fit.js';
import { prepareReversed } from './reverse.js';
import { Sweep, type SweepOptions } from './sweep.js';

export interface RuleFailure {
  readonly rule: 'exponent' | 'range' | 'bound' | 'reversed-step';
  readonly message: string;
}

export interface Assessment {
  readonly points: readonly Point[];
  readonly fitted: number;
  /** The exponents on the first and on the second half of the sweep. */
  readonly halves: readonly [number, number];
  /** The half-width of the 95% interval, if the runs are random. */
  readonly interval?: number;
  readonly tolerance: number;
  readonly decades: number;
  readonly failures: readonly RuleFailure[];
}

const toleranceOf = ({ isRandom }: Sweep): number => (isRandom ? 0.1 : 0.05);
const isWithin = (value: number, expected: number, tolerance: number): boolean =>
  Math.abs(value - expected) <= tolerance;
const short = (value: number): number => Number(value.toPrecision(3));
/** With an odd number of points, both halves contain the middle one. */
const halfCount = ({ values }: Demo): number => Math.ceil(values.length / 2);
/** The ends of a range that is measured, such as a distance, are subject to rounding. */
const DECADES_SLACK = 1e-6;

/** Runs a sweep, and applies the rules on the exponent, on the range and on the bound. */
export function assess(sweep: Sweep): Assessment {
  const { spec, values } = sweep.demo;
  const samples = sweep.first(values.length);
  const statistic = sweep.statistic();
  const points = samples.map((runs) => summarize(runs, statistic));
  const half = halfCount(sweep.demo);
  const fitted = exponentOf(points);
  const halves = [exponentOf(points.slice(0, half)), exponentOf(points.slice(-half))] as const;
  const interval = samples[0].length > 1 ? jackknife(samples, statistic) : undefined;
  const xs = points.map(({ x }) => x);
  const decades = Math.log10(Math.max(...xs) / Math.min(...xs));
  const { exponent, minDecades = 3 } = spec;
  const tolerance = toleranceOf(sweep);

  const failures: RuleFailure[] = [];
  const fail = (rule: RuleFailure['rule'], message: string): void => void failures.push({ rule, message });
  const undefinedAt = points.find(({ measured }) => !(measured > 0 && Number.isFinite(measured)));
  if (undefinedAt) {
    const what = spec.stepsTo ? 'the target was not reached' : `the measured value is ${undefinedAt.measured}`;
    fail('exponent', `no exponent can be fitted: ${what} at ${short(undefinedAt.x)}`);
  } else if (!isWithin(fitted, exponent, tolerance))
    fail('exponent', `the exponent ${short(fitted)} is more than ${tolerance} from ${short(exponent)}`);
  else if (!halves.every((one) => isWithin(one, exponent, 2 * tolerance)))
    fail('exponent', `the halves have the exponents ${halves.map(short).join(' and ')}, so this is not one power law`);
  if (!(decades >= minDecades - DECADES_SLACK))
    fail('range', `the range covers ${short(decades)} decades, but ${minDecades} are required`);
  if (interval !== undefined && interval > tolerance)
    fail('range', `the interval +-${short(interval)} is wider than the tolerance ${tolerance}; use more runs`);
  const above = points.filter((_, i) => exceedsBound(samples[i], statistic));
  if (above.length > 0) fail('bound', `the bound is exceeded at ${above.length} of ${points.length} points`);
  return { points, fitted, halves, interval, tolerance, decades, failures };
}

/**
 * The fourth rule: repeats a demonstration with the steps reversed, which must break one of the other rules.
 * It stops as soon as that is certain.
 *
 * @returns Why the reversed method fails, or undefined if it passes.
 */
export function refuteReversed(demo: Demo, options: SweepOptions): string | undefined {
  const sweep = new Sweep(demo, { ...options, prepare: prepareReversed });
  const half = halfCount(demo);
  for (let count = demo.swept === 'k' ? half : 1; count <= half; count++) {
    const samples = sweep.first(count);
    if (samples.some((runs) => exceedsBound(runs, sweep.statistic()))) return 'the bound is exceeded';
    if (samples.flat().some(({ value }) => !Number.isFinite(value))) return 'the method does not converge';
  }
  const early = exponentOf(sweep.first(half).map((runs) => summarize(runs, sweep.statistic())));
  if (!isWithin(early, demo.spec.exponent, 2 * toleranceOf(sweep)))
    return `the exponent on the first half is ${Number(early.toFixed(2))}`;
  // A wide interval shows only that there are too few runs.
  return assess(sweep).failures.find(({ rule }) => rule !== 'range')?.message;
}
