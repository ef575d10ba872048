/** Verifies in exact arithmetic that an SDP has an improving ray. */

import { maxOf } from '../../../common/arrays.ts';
import { indefiniteRow } from '../../exact/ldl.ts';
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
} from '../../exact/rational.ts';
import type { Sdp } from '../sdp.ts';
import { programAsGiven } from './exactData.ts';
import type { ExactForm, ExactProgram } from './exactProgram.ts';
import type { Equation } from './facialReduction.ts';
import { restored } from './restoreFeasibility.ts';

/** A direction of G and the free scalars: the upper triangle of G by i * order + j, then the scalars. */
type Direction = readonly Rational[];

/** The relative accuracy of a constraint along a direction that was computed in float64. */
const ACCURACY = 1e-5;

/** Each convergent of a continued fraction at least halves the error. */
const MAX_CONVERGENTS = 40;
/** The fractions grow with each equation that is restored. */
const MAX_EQUATIONS = 30;

/**
 * Whether some direction near the given one is positive semidefinite, preserves all constraints and increases the
 * objective. The test is exact, since a direction that only nearly does so can belong to a large but finite value.
 */
export function growsForever(sdp: Sdp, gram: Float64Array, free: Float64Array): boolean {
  const program = programAsGiven(sdp);
  const { order } = sdp;
  const length = Array.from({ length: order }, (_, i) => Math.sqrt(Math.max(0, gram[i * order + i])));
  const given = [...gram, ...free];
  const unit = maxOf(given.map(Math.abs));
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
      const along = terms.map(([index, value]) => toNumber(value) * values[index]);
      const size = along.reduce((sum, term) => sum + Math.abs(term), 0);
      const tight = Math.abs(along.reduce((sum, term) => sum + term, 0)) <= ACCURACY * size;
      if (k === 0 || !(program.constraints[k - 1].is === '=' || tight)) return [];
      const coefficients = new Map<number, Rational>();
      for (const [index, value] of terms) coefficients.set(index, plus(coefficients.get(index) ?? ZERO, value));
      return [{ coefficients, right: ZERO }];
    },
  );
  if (equations.length > MAX_EQUATIONS) return false;
  const corrected = restored(near, equations, (k) => sizes[k]);
  return corrected !== undefined && grows(program, corrected);
}

function grows({ order, objective, constraints }: ExactProgram, direction: Direction): boolean {
  const along = (form: ExactForm): Rational =>
    termsOf(form, order).reduce((sum, [index, value]) => plus(sum, times(value, direction[index])), ZERO);
  if (compared(along(objective), ZERO) <= 0) return false;
  const isRecession = constraints.every(({ form, is }) => {
    const growth = along(form);
    return is === '=' ? isZero(growth) : compared(growth, ZERO) <= 0;
  });
  if (!isRecession) return false;
  const common = commonDenominator(direction.slice(0, order * order));
  const lower = Array.from({ length: order }, (_, i) =>
    Array.from({ length: i + 1 }, (_, j) => wholeTimes(direction[j * order + i], common)),
  );
  return indefiniteRow(lower) === undefined;
}

/** Returns the linear part of a form, indexed like a `Direction`. */
const termsOf = ({ gram, free }: ExactForm, order: number): (readonly [index: number, value: Rational])[] => [
  ...gram.map(([i, j, value]) => [Math.min(i, j) * order + Math.max(i, j), value] as const),
  ...free.map(([m, value]) => [order * order + m, value] as const),
];

/** Returns the first convergent of the continued fraction of x that is within the tolerance. */
function simplest(x: number, within: number): Rational {
  let before: Rational = ZERO;
  let now: Rational = { numerator: 1n, denominator: 0n };
  if (within === 0) return ZERO;
  for (
    let rest = x, steps = 0;
    Number.isFinite(rest) && steps < MAX_CONVERGENTS;
    rest = 1 / (rest - Math.floor(rest)), steps++
  ) {
    const integerPart = BigInt(Math.floor(rest));
    const next = {
      numerator: integerPart * now.numerator + before.numerator,
      denominator: integerPart * now.denominator + before.denominator,
    };
    [before, now] = [now, next];
    if (Math.abs(toNumber(now) - x) <= within) return now;
  }
  return exactly(x);
}
