/** Chooses the parameters that minimize a bound, and finds the number of iterations after which it reaches a target. */
import { compile } from '../../../language/ir/formula.ts';
import { float64 } from '../../../numerics/arithmetic.ts';
import type { ParameterRule } from '../../definitions/theorem.ts';
import { hypothesisOf } from '../setup/hypotheses.ts';

type Values = Record<string, number>;
type FreeRule = Exclude<ParameterRule, { kind: 'formula' }>;

export interface TuningOptions {
  /** The parameters that keep a given value. */
  readonly fixed?: Readonly<Values>;
  /**
   * Penalizes the distance from the middle of the test ranges. Most bounds are smallest without momentum, delay or
   * local steps, where the method is plain gradient descent.
   */
  readonly staysTypical?: boolean;
  /** Rounds the free parameters to this many significant digits, so that a printed value is the one that is used. */
  readonly digits?: number;
  /** Tests the conditions beyond the ranges. It is called only for improvements. */
  readonly isAdmissible?: (free: Readonly<Values>, scope: Readonly<Values>) => boolean;
}

export interface TunedBound {
  readonly value: number;
  /** The chosen and the fixed parameters. */
  readonly free: Readonly<Values>;
  /** These, the parameters that follow from them, and the constants. */
  readonly scope: Values;
}

/** The cost of moving a coordinate by 1, in units of the logarithm of the bound. */
const PENALTY = { real: 0.2, discrete: 2.5 };
/** Rules out millions of workers, whose initial state a bound may need. */
const MAX_PENALTY = 16;
/** At this coordinate, a parameter is at the end of its range up to rounding. */
const FARTHEST = 40;
/** The coordinates that are tried before the local search, which would stall on a plateau. */
const SCAN = [Math.LN2, 2, 4, 8, 16, 28, FARTHEST].flatMap((size) => [-size, size]);
const START_ATTEMPTS = 200;
const MAX_ROUNDS = 80;
/** A smaller relative gain may be a rounding error. */
const LEAST_GAIN = 1e-12;

/**
 * Minimizes a bound over the free parameters within their hypotheses, by a pattern search on logarithmic scales.
 * The minimum may be a local one.
 *
 * @param bound - Returns NaN where the claim does not apply.
 * @returns Undefined if no admissible parameters with a finite bound were found.
 */
export function minimizeBound(
  rules: Readonly<Record<string, ParameterRule>>,
  constants: Readonly<Values>,
  bound: (scope: Values, free: Readonly<Values>) => number,
  { fixed = {}, staysTypical = false, digits, isAdmissible = () => true }: TuningOptions = {},
): TunedBound | undefined {
  const { penalties, valuesAt } = parameterSpace(rules, constants, fixed, digits);
  let best: TunedBound | undefined;
  let bestScore = Number.POSITIVE_INFINITY;
  let center = penalties.map(() => 0);
  const improves = (point: number[]): boolean => {
    const penalty = staysTypical ? point.reduce((sum, u, i) => sum + penalties[i] * Math.abs(u), 0) : 0;
    const values = penalty <= MAX_PENALTY && point.every((u) => Math.abs(u) <= FARTHEST) && valuesAt(point);
    if (!values) return false;
    const value = bound(values.scope, values.free);
    const score = Math.log(value + Number.MIN_VALUE) + penalty;
    if (!(score < bestScore - LEAST_GAIN && isAdmissible(values.free, values.scope))) return false;
    [best, bestScore, center] = [{ value, ...values }, score, point];
    return true;
  };
  improves(center);
  if (center.length === 0) return best;
  for (let i = 1; !best && i <= START_ATTEMPTS; i++)
    improves(center.map((_, j) => (1 + i / 15) * Math.sin(13 * i * (j + 1.3))));
  if (!best) return undefined;
  // Near an end of a range the gains are too small to count, so the end itself comes first.
  if (!staysTypical) for (const i of center.keys()) improves(center.with(i, -FARTHEST));
  for (const i of center.keys()) for (const u of SCAN) improves(center.with(i, u));
  const moves = patternMoves(center.length);
  const resolution = staysTypical ? 0.02 : 1e-5;
  for (let step = 2, round = 0; step > resolution && round < MAX_ROUNDS; round++) {
    const successes = moves.filter((move) => improves(center.map((u, i) => u + step * move[i])));
    if (successes.length === 0) step /= 2;
  }
  return best;
}

/** Returns the moves along one axis and along two. The latter follow conditions that couple two parameters. */
function patternMoves(count: number): number[][] {
  const origin = new Array<number>(count).fill(0);
  const along = (from: number[], first: number): number[][] =>
    origin.flatMap((_, i) => (i < first ? [] : [from.with(i, 1), from.with(i, -1)]));
  const single = along(origin, 0);
  return [...single, ...single.flatMap((move) => along(move, move.findIndex(Boolean) + 1))];
}

/** Gives each free parameter one coordinate. */
function parameterSpace(
  rules: Readonly<Record<string, ParameterRule>>,
  constants: Readonly<Values>,
  fixed: Readonly<Values>,
  digits?: number,
) {
  const penalties: number[] = [];
  const parameters = Object.entries(rules).map(([name, rule]) => {
    if (Object.hasOwn(fixed, name)) return { name, compute: () => fixed[name] };
    if (rule.kind === 'formula') return { name, compute: compile(rule.formula, float64) };
    const hypothesis = hypothesisOf(rule);
    const isReal = hypothesis.kind === 'range' && !hypothesis.isInteger;
    const axis = penalties.push(isReal ? PENALTY.real : PENALTY.discrete) - 1;
    return { name, axis, compute: coordinateMap(rule, digits) };
  });
  function valuesAt(point: readonly number[]): { scope: Values; free: Values } | undefined {
    const scope = { ...constants };
    const free = { ...fixed };
    for (const { name, axis, compute } of parameters) {
      scope[name] = compute(scope, point[axis ?? 0]);
      if (axis === undefined) continue;
      if (!Number.isFinite(scope[name])) return undefined;
      free[name] = scope[name];
    }
    return { scope, free };
  }
  return { penalties, valuesAt };
}

/** Maps 0 to the middle of the test range, and the real line onto the hypothesis. A value outside it becomes NaN. */
function coordinateMap(rule: FreeRule, digits?: number): (scope: Values, u: number) => number {
  const hypothesis = hypothesisOf(rule) as FreeRule;
  if (hypothesis.kind === 'choice') {
    const sorted = hypothesis.values.toSorted((a, b) => a - b);
    return (_, u) => sorted[(sorted.length >> 1) + Math.round(u)] ?? Number.NaN;
  }
  const { open, isInteger } = hypothesis;
  const lowIn = compile(hypothesis.low, float64);
  const highIn = compile(hypothesis.high, float64);
  const middleIn = testedMiddle(rule);
  return (scope, u) => {
    const low = lowIn(scope);
    const high = highIn(scope);
    const tested = middleIn(scope);
    const middle = tested > low && tested < high ? tested : midpoint(low, high);
    const exact = moveWithin(low, middle, high, open.high, u);
    const value = isInteger ? Math.round(exact) : digits ? Number(exact.toPrecision(digits)) : exact;
    const isInside = (open.low ? value > low : value >= low) && (open.high ? value < high : value <= high);
    return isInside ? value : Number.NaN;
  };
}

function moveWithin(low: number, middle: number, high: number, isHighOpen: boolean, u: number): number {
  if (!Number.isFinite(low)) return Math.min(high, middle + Math.sinh(u));
  if (u === -FARTHEST) return low;
  if (u > 0 && isHighOpen && Number.isFinite(high)) return high - (high - middle) * Math.exp(-u);
  return Math.min(high, low + (middle - low) * Math.exp(u));
}

function midpoint(low: number, high: number): number {
  if (!Number.isFinite(low)) return Math.min(0, high - 1);
  return Number.isFinite(high) ? (low + high) / 2 : low + 1;
}

function testedMiddle(rule: FreeRule): (scope: Values) => number {
  if (rule.kind === 'choice') {
    const median = rule.values.toSorted((a, b) => a - b)[rule.values.length >> 1];
    return () => median;
  }
  const low = compile(rule.low, float64);
  const high = compile(rule.high, float64);
  const isGeometric = rule.scale === 'log' && !rule.isInteger;
  return (scope) => (isGeometric ? Math.sqrt(low(scope) * high(scope)) : midpoint(low(scope), high(scope)));
}

/** Bisects for the first k in 1..most that passes a monotone test: exactly up to 100,000, and to five digits beyond. */
export function fewestIterations(passes: (k: number) => boolean, most: number): number | undefined {
  if (!passes(most)) return undefined;
  let low = 0;
  let high = most;
  while (high - low > Math.max(1, 1e-5 * high)) {
    const middle = Math.max(low + 1, Math.floor(Math.sqrt(Math.max(low, 1) * high)));
    if (passes(middle)) high = middle;
    else low = middle;
  }
  return high;
}
