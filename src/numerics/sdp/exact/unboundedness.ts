import { indefiniteRow } from '../../exact/ldl.js';
import {
  commonDenominator,
  compared,
  exactly,
  isZero,
  plus,
  type Rational,
  times,
  toNumber,
  wholeTimes,
  ZERO,
} from '../../exact/rational.js';
import type { Sdp } from '../sdp.js';
import { programAsGiven } from './exactData.js';
import type { ExactForm, ExactProgram } from './exactProgram.js';
import type { Equation } from './facialReduction.js';
import { restored } from './restoreFeasibility.js';

/** A direction of G and the free scalars: the upper triangle of G by i * order + j, then the scalars. */
type Direction = readonly Rational[];

/** Part of its terms that the value of a constraint along a direction in floating point may be off. */
const ACCURACY = 1e-5;

/** Most convergents of a continued fraction: each is closer by half at least. */
const CONVERGENTS = 40;
/** Most equations that are met exactly: fractions grow with each. */
const EQUATIONS = 30;

/**
 * Whether the objective grows for ever along some direction near the given one: G stays semidefinite, no constraint is left, and
 * the objective rises. Verified in exact arithmetic, for the coefficients as they are: along a direction that only nearly does
 * so, the value may be large and finite.
 */
export function growsForever(sdp: Sdp, gram: Float64Array, free: Float64Array): boolean {
  const program = programAsGiven(sdp);
  const { order } = sdp;
  const length = Array.from({ length: order }, (_, i) => Math.sqrt(Math.max(0, gram[i * order + i])));
  const given = [...gram, ...free];
  const unit = Math.max(...given.map(Math.abs));
  const values = given.map((value) => value / unit);
  const sizes = values.map((value, k) =>
    k < order * order ? (length[Math.floor(k / order)] * length[k % order]) / unit : Math.abs(value),
  );
  const simple = values.map((value, k) => simplest(value, ACCURACY * sizes[k]));
  if (grows(program, simple)) return true;
  const near = values.map((value, k) => (sizes[k] > 0 ? exactly(value) : ZERO));
  const equations = [program.objective, ...program.constraints.map(({ form }) => form)].flatMap(
    (form, k): Equation[] => {
      const terms = termsOf(form, order);
      const along = terms.map(([place, value]) => toNumber(value) * values[place]);
      const size = along.reduce((sum, term) => sum + Math.abs(term), 0);
      const tight = Math.abs(along.reduce((sum, term) => sum + term, 0)) <= ACCURACY * size;
      if (k === 0 || !(program.constraints[k - 1].is === '=' || tight)) return [];
      const coefficients = new Map<number, Rational>();
      for (const [place, value] of terms) coefficients.set(place, plus(coefficients.get(place) ?? ZERO, value));
      return [{ coefficients, right: ZERO }];
    },
  );
  if (equations.length > EQUATIONS) return false;
  const met = restored(near, equations, (k) => sizes[k]);
  return met !== undefined && grows(program, met);
}

function grows({ order, objective, constraints }: ExactProgram, direction: Direction): boolean {
  const along = (form: ExactForm): Rational =>
    termsOf(form, order).reduce((sum, [place, value]) => plus(sum, times(value, direction[place])), ZERO);
  if (compared(along(objective), ZERO) <= 0) return false;
  const kept = constraints.every(({ form, is }) => {
    const growth = along(form);
    return is === '=' ? isZero(growth) : compared(growth, ZERO) <= 0;
  });
  if (!kept) return false;
  const common = commonDenominator(direction.slice(0, order * order));
  const lower = Array.from({ length: order }, (_, i) =>
    Array.from({ length: i + 1 }, (_, j) => wholeTimes(direction[j * order + i], common)),
  );
  return indefiniteRow(lower) === undefined;
}

/** The linear part of a form: places in a direction, with their coefficients. */
const termsOf = ({ gram, free }: ExactForm, order: number): (readonly [place: number, value: Rational])[] => [
  ...gram.map(([i, j, value]) => [Math.min(i, j) * order + Math.max(i, j), value] as const),
  ...free.map(([m, value]) => [order * order + m, value] as const),
];

/** The rational with the smallest denominator that is about as close to x as asked: a continued fraction, cut short. */
function simplest(x: number, within: number): Rational {
  let [before, now]: Rational[] = [ZERO, { numerator: 1n, denominator: 0n }];
  if (within === 0) return ZERO;
  for (
    let rest = x, steps = 0;
    Number.isFinite(rest) && steps < CONVERGENTS;
    rest = 1 / (rest - Math.floor(rest)), steps++
  ) {
    const whole = BigInt(Math.floor(rest));
    const next = {
      numerator: whole * now.numerator + before.numerator,
      denominator: whole * now.denominator + before.denominator,
    };
    [before, now] = [now, next];
    if (Math.abs(toNumber(now) - x) <= within) return now;
  }
  return exactly(x);
}
