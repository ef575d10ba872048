/**
 * Rounds the dual solution of a semidefinite program (SDP) to rational multipliers that are exactly feasible, and so
 * prove an upper bound on its value.
 *
 * An optimal dual point lies on the boundary of the cone, where rounding would make it infeasible. It is therefore
 * first blended with an interior point (`interior.ts`), which raises the bound slightly.
 */

import { compared, exactly, type Rational, roundedUp, toNumber, ZERO } from '../../../numerics/exact/rational.ts';
import { pow } from '../../../numerics/pow.ts';
import { exactProgram } from '../../../numerics/sdp/exact/exactData.ts';
import type { ExactProgram } from '../../../numerics/sdp/exact/exactProgram.ts';
import { dualFace } from '../../../numerics/sdp/exact/facialReduction.ts';
import type { SparseVector } from '../../../numerics/sdp/exact/recessions.ts';
import { restored } from '../../../numerics/sdp/exact/restoreFeasibility.ts';
import type { LinearForm, Sdp, Solution } from '../../../numerics/sdp/sdp.ts';
import { centralMultipliers } from '../../../numerics/sdp/solve.ts';
import { solved } from '../gram/solved.ts';
import { interiorOf } from './interior.ts';
import { refineMultipliers } from './refineMultipliers.ts';
import { type DualProof, type DualVerification, upperOf, verify } from './verify.ts';

/** An SDP with multipliers that prove an upper bound on its value. */
export interface ProvedProgram {
  readonly program: ExactProgram;
  readonly proof: DualProof;
}

/** The relative increase of the value at a dual point that is well inside the cone. */
const DEEP = 1e-2;
/** The same for a point just inside, which helps if the solver stalls at the boundary. */
const SHALLOW = 1e-7;
/** The weights of the interior point in the convex combinations that are tried. */
const BLENDS = [1e-7, 1e-6, 3e-6, 1e-5, 3e-5, 1e-4, 3e-4, 1e-3, 1e-2, 1e-1];
/** An upper bound within this relative distance of the value is accepted at once. */
const CLOSE = 2e-7;
/** The number of digits to which the stated upper bound is rounded up. */
const DIGITS = 12;
/** Multipliers are rounded to multiples of a power of two that changes the value by about this fraction. */
const GRID = 2 ** -44;
/** The spacing of simple multipliers, which is far above the solver's error. */
const SIMPLE_GRID = 2 ** -8;
/**
 * The perturbations of the SDP's coefficients that a proof should tolerate, in order of preference. The positive ones
 * exceed the rounding of a few float64 steps, and are far below the accuracy of the bound.
 */
const TOLERANCES: readonly Rational[] = [
  { numerator: 1n, denominator: 1n << 44n },
  { numerator: 1n, denominator: 1n << 48n },
  ZERO,
];
/** A constraint whose multiplier contributes less than this fraction of the value is inactive. */
const IDLE = 1e-8;
/**
 * A coefficient of a function value counts as exact, like 1 or 3/2, if the odd part of its numerator is at most this.
 */
const EXACT_NUMERATOR = 1n << 10n;

/**
 * Finds rational multipliers that prove an upper bound near the solver's value. They are moved into the interior,
 * rounded, projected onto the equalities, and verified exactly. The first close result is returned, preferring a
 * positive tolerance. Otherwise the closest one is.
 *
 * @param recessions - Directions in which the feasible Gram matrices may be unbounded.
 * @returns The reason, if there are none.
 */
export function prove(
  sdp: Sdp,
  solution: Solution,
  recessions: readonly SparseVector[] = [],
): ProvedProgram | { readonly why: string } {
  const { status, reason } = solution;
  if (status === 'inconclusive' && !Number.isFinite(solution.value))
    return { why: `the solver's answer is inconclusive: ${reason}` };
  if (!Number.isFinite(solution.value)) return { why: `the SDP is ${status}` };
  const full = proved(sdp, solution, recessions);
  if ('proof' in full && isClose(full.proof, solution)) return full;
  const reduced = withoutIdle(sdp, solution, recessions);
  if (!('proof' in full)) return reduced ?? withSimpleMultipliers(sdp, solution) ?? full;
  return reduced && compared(reduced.proof.upper, full.proof.upper) < 0 ? reduced : full;
}

/**
 * Tries the nearest simple fractions. If the dual has no interior, only exact multipliers such as 1 or 3/2 are
 * feasible.
 */
function withSimpleMultipliers(sdp: Sdp, solution: Solution): ProvedProgram | undefined {
  const program = exactProgram(sdp);
  const multipliers = Array.from(solution.multipliers, (value) =>
    exactly(Math.round(value / SIMPLE_GRID) * SIMPLE_GRID),
  );
  const proof = { multipliers, upper: roundedUp(upperOf(program, multipliers, ZERO), DIGITS), tolerance: ZERO };
  return verify(program, proof).verified ? { program, proof } : undefined;
}

const isClose = ({ upper }: DualProof, { value }: Solution): boolean =>
  toNumber(upper) - value <= CLOSE * Math.abs(value);

/**
 * Repeats the search with the active constraints alone. The multipliers of the others are rounding errors, and they
 * leave the slack matrix nearly, but not exactly, singular.
 */
function withoutIdle(sdp: Sdp, solution: Solution, recessions: readonly SparseVector[]): ProvedProgram | undefined {
  const sizes = formSizes(sdp, solution);
  const active = sdp.constraints.flatMap((_, k) =>
    Math.abs(solution.multipliers[k]) * sizes[k] > IDLE * Math.abs(solution.value) ? [k] : [],
  );
  if (active.length === sdp.constraints.length) return undefined;
  const part = { ...sdp, constraints: active.map((k) => sdp.constraints[k]) };
  const found = solved(part);
  if (!Number.isFinite(found.value)) return undefined;
  const reduced = proved(part, found, recessions);
  if (!('proof' in reduced)) return undefined;
  const multipliers = sdp.constraints.map((): Rational => ZERO);
  for (const [i, k] of active.entries()) multipliers[k] = reduced.proof.multipliers[i];
  return { program: exactProgram(sdp), proof: { ...reduced.proof, multipliers } };
}

function proved(
  sdp: Sdp,
  solution: Solution,
  recessions: readonly SparseVector[],
): ProvedProgram | { readonly why: string } {
  const { status } = solution;
  const program = exactProgram(sdp);
  const face = dualFace(program, recessions);
  const sizes = formSizes(sdp, solution);
  const inside = interiorOf(sdp, solution, face);
  const deep = inside(DEEP);
  const grid = GRID * (Math.abs(solution.value) || Number.POSITIVE_INFINITY);

  const multipliersAt = (point: Float64Array): readonly Rational[] | undefined => {
    const values = refineMultipliers(point, face.equations, (value, k) => {
      if (face.zero.has(k)) return 0;
      if (sdp.constraints[k].is === '<=') return Math.max(0, value);
      return Math.max(Math.abs(value), sizes[k] > 0 ? Math.abs(solution.value) / sizes[k] : 0);
    });
    const rounded = Array.from(values, (value, k): Rational => {
      if (face.zero.has(k)) return ZERO;
      const clamped = sdp.constraints[k].is === '<=' ? Math.max(0, value) : value;
      return exactly(onGrid(clamped, grid / sizes[k]));
    });
    const weight = (k: number): number =>
      sdp.constraints[k].is === '=' ? Number.MAX_VALUE : toNumber(rounded[k]) * sizes[k];
    return restored(rounded, face.equations, weight);
  };
  const proofOf = (multipliers: readonly Rational[] | undefined, tolerance: Rational): DualProof | string => {
    if (!multipliers) return 'the dual equality constraints cannot be satisfied exactly';
    const proof = { multipliers, upper: roundedUp(upperOf(program, multipliers, tolerance), DIGITS), tolerance };
    const verification: DualVerification = verify(program, proof);
    return verification.verified ? proof : verification.why;
  };

  let best: DualProof | undefined;
  let why = '';
  const bases = [() => solution.multipliers, () => inside(SHALLOW), () => centralMultipliers(sdp)];
  const tolerances = scalarsAreExact(program) ? TOLERANCES : [ZERO];
  for (const base of bases) {
    const from = base();
    if (!from) continue;
    const blends = new Map<number, readonly Rational[] | undefined>();
    const at = (part: number): readonly Rational[] | undefined => {
      return blends.getOrInsertComputed(part, () =>
        multipliersAt(from.map((value, k) => (1 - part) * value + part * deep[k])),
      );
    };
    for (const tolerance of tolerances)
      for (const part of BLENDS) {
        const proof = proofOf(at(part), tolerance);
        if (typeof proof === 'string') {
          why = proof;
          continue;
        }
        if (!best || compared(proof.upper, best.upper) < 0) best = proof;
        if (isClose(proof, solution)) return { program, proof };
        break;
      }
  }
  if (best) return { program, proof: best };
  return { why: status === 'solved' ? why : `the solver's answer is ${status}, and at dual points near it ${why}` };
}

/** Rounds x to a multiple of a power of two. The error is at most `width`, and at most about 2^-36 of x. */
function onGrid(x: number, width: number): number {
  const step = pow(2, Math.floor(Math.log2(Math.min(width, Math.abs(x) * 2 ** -36))));
  return step > 0 ? Math.round(x / step) * step : 0;
}

/**
 * Returns the sum of the magnitudes of each constraint's terms at the solution, which is the scale of its multiplier.
 */
function formSizes({ constraints, order }: Sdp, { gram, free }: Solution): Float64Array {
  const length = (i: number): number => Math.sqrt(Math.max(0, gram[i * order + i]));
  const sizeOf = ({ constant, gram: entries, free: terms }: LinearForm): number =>
    entries.reduce((sum, [i, j, value]) => sum + Math.abs(value) * length(i) * length(j), Math.abs(constant)) +
    terms.reduce((sum, [i, value]) => sum + Math.abs(value * free[i]), 0);
  return Float64Array.from(constraints, ({ form }) => sizeOf(form));
}

function scalarsAreExact({ objective, constraints }: ExactProgram): boolean {
  return [objective, ...constraints.map(({ form }) => form)].every(({ free }) =>
    free.every(([, { numerator }]) => isShort(numerator)),
  );
}

/** Tests whether an integer is a small number times a power of two. */
function isShort(numerator: bigint): boolean {
  let odd = numerator < 0n ? -numerator : numerator;
  while (odd > EXACT_NUMERATOR && (odd & 1n) === 0n) odd >>= 1n;
  return odd <= EXACT_NUMERATOR;
}
