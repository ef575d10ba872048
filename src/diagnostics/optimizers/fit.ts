import { Matrix, solve } from 'ml-matrix';
import { type ObservedRun, ROUNDING, reproduces, SINGLE } from './firstMismatch.js';
import { type OptimizerText, openRun } from './openRun.js';
import { PLAIN_RUNS } from './probes.js';

type Settings = OptimizerText['settings'];

const MOST_STEPS = 6;
const ROUNDS = 40;
/** Of squares: from here on it is worth going on. */
const NEAR = 1e-4;
/** Factor by which a setting may change in one round. */
const LONGEST = 2;
/** What settings that are fitted to weights of seven digits may be off by. */
const BLURRED = 20 * SINGLE;

/** A setting as a number without bounds: what is near 1 counts by its distance from it. */
interface Scale {
  to(value: number): number;
  from(u: number): number;
}
const scaleOf = (value: number): Scale => {
  if (value === 0) return { to: (v) => v, from: (u) => u };
  if (value >= 0.5 && value < 1) return { to: (v) => Math.log(1 - v), from: (u) => 1 - Math.exp(u) };
  return { to: Math.log, from: Math.exp };
};

/**
 * Finds what settings must be for a text to make the steps that were seen: Gauss and Newton on the first steps of each run, then
 * the fewest digits that still do.
 *
 * @param free  names of settings that may be any
 */
export function fitted(
  text: OptimizerText,
  free: readonly string[],
  seen: readonly ObservedRun[],
): OptimizerText | undefined {
  if (free.length === 0) return reproduces(text, seen, SINGLE) ? text : undefined;
  const short = seen.slice(0, PLAIN_RUNS.length).map(({ run, weights, spacing }) => ({
    spacing,
    run: { ...run, gradients: run.gradients.slice(0, MOST_STEPS) },
    weights: weights.slice(0, MOST_STEPS),
  }));
  const scales = free.map((name) => scaleOf(text.settings[name]));
  const withSettings = (u: readonly number[]): OptimizerText => ({
    ...text,
    settings: { ...text.settings, ...Object.fromEntries(free.map((name, i) => [name, scales[i].from(u[i])])) },
  });
  // Most first steps are as long as the rate.
  const rate = free.includes('lr') ? firstStep(short[0], text) : 1;
  let u = free.map((name, i) => scales[i].to(text.settings[name] * (name === 'lr' ? rate : 1)));
  // Of tiny gradients steps may be longer by far: they count when the others are near.
  for (const some of [short.slice(0, 1), short]) {
    u = nearest(u, (at) => residuals(withSettings(at), some));
    if (size(residuals(withSettings(u), some)) > NEAR) return undefined;
  }
  const found = withSettings(u);
  const tolerance = seen[0].spacing ? BLURRED : SINGLE;
  if (!reproduces(found, short, tolerance)) return undefined;
  // Until all numbers are round, a long run goes astray.
  const near = rounded(found, text.settings, free, short, tolerance);
  const exact = rounded(near, text.settings, free, seen, ROUNDING);
  return reproduces(exact, seen, SINGLE) ? exact : undefined;
}

/** Minimizes the sum of squared residuals over the `free` settings, starting from the given values. */
export function minimizeResiduals(
  start: Settings,
  free: readonly string[],
  residualsAt: (settings: Settings) => readonly number[],
): Settings {
  if (free.length === 0) return start;
  const scales = free.map((name) => scaleOf(start[name]));
  const settingsAt = (u: readonly number[]): Settings => ({
    ...start,
    ...Object.fromEntries(free.map((name, i) => [name, scales[i].from(u[i])])),
  });
  const initial = free.map((name, i) => scales[i].to(start[name]));
  return settingsAt(nearest(initial, (u) => residualsAt(settingsAt(u))));
}

/** How long the first step was, in those of the text. */
function firstStep({ run, weights }: ObservedRun, text: OptimizerText): number {
  const [own] = openRun(text, { ...run, gradients: run.gradients.slice(0, 1) });
  const [seen, its] = [weights[0], own].map((x) => Math.hypot(...x.map((xi, i) => xi - run.start[i])));
  const ratio = seen / its;
  return ratio > 0 && Number.isFinite(ratio) ? ratio : 1;
}

/** What settings that nothing depends on are held by. */
const HELD = 1e-4;

/** The x for which the sum of x_i slopes_i is nearest to r. */
function leastSquares(slopes: readonly (readonly number[])[], r: readonly number[]): number[] {
  const held = slopes.map((slope, i) => [...slope, ...slopes.map((_, j) => (i === j ? HELD : 0))]);
  const right = Matrix.columnVector([...r, ...slopes.map(() => 0)]);
  return solve(new Matrix(held).transpose(), right).to1DArray();
}

/** What is tried of each setting by itself first. */
const JUMPS = [-8, -4, -2, -1, -0.5, 0.5, 1, 2, 4, 8];

/** Gauss and Newton, from near u on: where `off` is least. */
function nearest(u: readonly number[], off: (u: readonly number[]) => readonly number[]): number[] {
  const jumps = u.flatMap((ui, i) => JUMPS.map((jump) => u.with(i, ui + jump)));
  let [at, now] = [[...u], ...jumps].map((there) => [there, off(there)] as const).toSorted(bySize)[0];
  for (let round = 0; round < ROUNDS && size(now) > 1e-20; round++) {
    const slopes = at.map((ui, i) => off(at.with(i, ui + 1e-6)).map((r, j) => (r - now[j]) / 1e-6));
    // At the edge of what settings can be.
    if (!slopes.flat().every(Number.isFinite)) break;
    const move = leastSquares(slopes, now);
    let length = Math.min(1, LONGEST / Math.max(...move.map(Math.abs)));
    const moved = (): number[] => at.map((ui, i) => ui - length * move[i]);
    while (length > 1e-3 && !(size(off(moved())) < size(now))) length /= 3;
    const then = off(moved());
    // Far from an end, and hardly nearer than before: this text makes other steps.
    if (!(size(then) < (round > 3 && size(now) > NEAR ? 0.7 : 1) * size(now))) break;
    [at, now] = [moved(), then];
  }
  return at;
}

const bySize = (a: readonly [unknown, readonly number[]], b: typeof a): number => size(a[1]) - size(b[1]);

const size = (r: readonly number[]): number => {
  const sum = r.reduce((all, ri) => all + ri * ri, 0);
  return Number.isNaN(sum) ? Infinity : sum;
};

/** Differences of weights, in lengths of the longest step that was seen. */
function residuals(text: OptimizerText, seen: readonly ObservedRun[]): number[] {
  return seen.flatMap(({ run, weights, spacing = 0 }) => {
    const moves = weights.flatMap((x, k) => x.map((xi, i) => Math.abs(xi - (weights[k - 1] ?? run.start)[i])));
    const longest = Math.max(...moves, (spacing / BLURRED) * Math.hypot(...run.start)) || 1;
    return openRun(text, run).flatMap((x, k) => x.map((xi, i) => (xi - weights[k][i]) / longest));
  });
}

/** What settings often are. */
const POWERS = Array.from({ length: 16 }, (_, i) => Number(`1e-${i + 1}`));

/** Lists round numbers that a fitted value may stand for, simplest first. */
export function roundValues(value: number, usual: number): number[] {
  const digits = Array.from({ length: 8 }, (_, i) => [value, 1 - value].map((v) => Number(v.toPrecision(i + 1))));
  return [usual, 0, ...digits.flatMap(([v, rest]) => [v, Number((1 - rest).toPrecision(12))]), ...POWERS];
}

/** With the shortest numbers that still make the same steps. */
function rounded(
  found: OptimizerText,
  usual: OptimizerText['settings'],
  free: readonly string[],
  seen: readonly ObservedRun[],
  tolerance: number,
): OptimizerText {
  let text = found;
  for (const name of free) {
    const value = found.settings[name];
    const short = roundValues(value, usual[name]);
    const as = (v: number): OptimizerText => ({ ...text, settings: { ...text.settings, [name]: v } });
    text = as(short.find((v) => reproduces(as(v), seen, tolerance)) ?? value);
  }
  return text;
}
