/**
 * Rejects a performance estimation problem (PEP) whose semidefinite program (SDP) would not fit into memory, before it
 * is built. The largest parts are the coefficients, and the Newton matrix of the interior-point solver.
 */

import { InstanceError } from '../../../common/errors.ts';
import type { Condition } from '../classes/functionClass.ts';

/** The memory limit for one PEP, in bytes. */
const BYTES = 1e9;
/**
 * The bytes for each coefficient of the SDP, in its forms, after presolving, and in the solver. The measured peak was
 * 480 for gradient descent at N = 100, and 430 for the proximal gradient method at N = 40.
 */
const PER_COEFFICIENT = 450;
/** The bytes for each entry of the Newton matrix, in float64 and in double-double arithmetic. */
const PER_ENTRY = 24;
/** An interpolation condition has at least two function values and one inner product. */
const LEAST_COEFFICIENTS = 3;

/** @throws {@link InstanceError} unless the horizon is a positive integer whose PEP could fit into memory. */
export function expectHorizon(id: string, horizon: number): void {
  if (!Number.isInteger(horizon) || horizon < 1)
    throw new InstanceError({
      where: `worst case of ${id}`,
      problem: `the number of steps must be a positive integer, not ${horizon}`,
    });
  const pairs = horizon ** 2;
  expectMemory(id, horizon, pairs, PER_COEFFICIENT * LEAST_COEFFICIENTS * pairs, 'at least');
}

/** @throws {@link InstanceError} if there are more interpolation conditions than the caller allows. */
export function expectFew(id: string, horizon: number, pairs: number, most: number): void {
  if (pairs <= most) return;
  throw new InstanceError({
    where: `worst case of ${id}`,
    problem: `the PEP for ${horizon} steps has about ${pairs} interpolation conditions, more than the limit of ${most}`,
    advice: 'Use fewer steps.',
  });
}

/**
 * Passes the constraints on as long as their coefficients and the Newton matrix fit into memory. That matrix has a row
 * for each constraint that the solver starts with. Constraints between two function values are added later, a few at a
 * time.
 *
 * @param pairs - The expected number of constraints.
 * @throws {@link InstanceError} with the total, extrapolated from the constraints so far.
 */
export function* withinMemory(
  id: string,
  horizon: number,
  pairs: number,
  conditions: Iterable<Condition>,
): Generator<Condition> {
  let count = 0;
  let coefficients = 0;
  let first = 0;
  const bytes = (factor: number): number => PER_COEFFICIENT * factor * coefficients + PER_ENTRY * (factor * first) ** 2;
  for (const condition of conditions) {
    const { gram, free } = condition.form;
    count++;
    coefficients += gram.size + free.size;
    if (free.size !== 2) first++;
    if (bytes(1) > BYTES) expectMemory(id, horizon, pairs, bytes(Math.max(1, pairs / count)), 'about');
    yield condition;
  }
}

function expectMemory(id: string, horizon: number, pairs: number, bytes: number, about: string): void {
  if (bytes <= BYTES) return;
  const gigabytes = (size: number): string => `${Number((size / 1e9).toPrecision(2))} GB`;
  throw new InstanceError({
    where: `worst case of ${id}`,
    problem: `the PEP for ${horizon} steps has ${about} ${pairs} interpolation conditions and needs ${about} ${gigabytes(bytes)} of memory, more than the limit of ${gigabytes(BYTES)}`,
    advice: 'Use fewer steps.',
  });
}
