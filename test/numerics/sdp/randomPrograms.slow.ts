/** Tests the SDP solver on random programs with a known optimum. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { smallestEigenvalue } from '../../../src/numerics/sdp/compiled.ts';
import { slackOf } from '../../../src/numerics/sdp/slack.ts';
import { solveSdp } from '../../../src/numerics/sdp/solve.ts';
import { atMost, equal, program } from './programs.ts';
import { illPosedPrograms, knownPrograms, type SolvedProgram } from './randomPrograms.ts';

/** The width of a closed bracket, relative to the value or to coefficients of size 1. */
const GAP = 1e-8;
/** Multipliers that are off by this much move the value by less than the gap: it depends on them to second order. */
const MULTIPLIERS = 1e-5;

/** The value lies in the bracket, and the multipliers are a dual point whose bound it is. */
function expectOptimum({ sdp, value }: SolvedProgram): void {
  const { status, lower, upper, multipliers, faint, reason } = solveSdp(sdp);
  const size = Math.max(1, Math.abs(value));
  // The bracket may stay open at the value 0, which float64 cannot distinguish from rounding errors.
  expect(status === 'solved' || (faint && value === 0), reason).toBe(true);
  expect(lower).toBeLessThanOrEqual(value + GAP * size);
  expect(upper).toBeGreaterThanOrEqual(value - GAP * size);
  expect(upper - lower).toBeLessThanOrEqual(GAP * size);

  const left = new Float64Array(sdp.free);
  for (const [i, v] of sdp.objective.free) left[i] -= v;
  let bound = sdp.objective.constant;
  sdp.constraints.forEach(({ form, is }, k) => {
    bound -= multipliers[k] * form.constant;
    for (const [i, v] of form.free) left[i] += multipliers[k] * v;
    if (is === '<=') expect(multipliers[k]).toBeGreaterThanOrEqual(-MULTIPLIERS);
  });
  for (const rest of left) expect(Math.abs(rest)).toBeLessThan(MULTIPLIERS);
  expect(Math.abs(bound - value)).toBeLessThan(MULTIPLIERS * size);
  if (sdp.order > 0)
    expect(smallestEigenvalue(slackOf(sdp, multipliers), sdp.order)).toBeGreaterThan(-MULTIPLIERS * size);
}

describe('solveSdp on programs with a known optimal pair', () => {
  it.each([
    ['as they are', {}],
    ['with an equality that follows from the others', { redundant: true }],
    ['where function values count up to a common shift', { shifted: true }],
    ['with both', { shifted: true, redundant: true }],
  ])('finds value and multipliers: %s', async (_, options) => {
    await fc.assert(fc.property(knownPrograms(options), expectOptimum), { seed: 1, numRuns: 300 });
  });

  it('reports inconsistent equalities as infeasible', async () => {
    await fc.assert(
      fc.property(knownPrograms({ redundant: true }), ({ sdp }) => {
        const [first, ...others] = sdp.constraints;
        fc.pre(first.is === '=');
        const moved = { ...first, form: { ...first.form, constant: first.form.constant + 1 } };
        expect(solveSdp({ ...sdp, constraints: [moved, ...others] }).status).toBe('infeasible');
      }),
      { seed: 2, numRuns: 200 },
    );
  });

  it('never excludes the optimum if the dual optimum is not attained', async () => {
    await fc.assert(
      fc.property(illPosedPrograms, ({ sdp, value }) => {
        const { lower, upper } = solveSdp(sdp);
        expect(lower).toBeLessThanOrEqual(value);
        expect(upper).toBeGreaterThanOrEqual(value);
      }),
      { seed: 3, numRuns: 300 },
    );
  });

  it('gives each of several equalities with the same scalars its own multiplier: 3/2 and -1/2', () => {
    const both = (sign: number): [number, number][] => [
      [0, 1],
      [1, sign],
    ];
    const { value, multipliers } = solveSdp(
      program(1, [], [equal([[0, 0, -1]], 0, both(1)), equal([[0, 0, -0.5]], 0, both(-1)), atMost([[0, 0, 1]], 1)], 2, [
        [0, 1],
        [1, 2],
      ]),
    );
    expect(Math.abs(value - 1.25)).toBeLessThan(GAP);
    for (const [k, y] of [1.5, -0.5, 1.25].entries()) expect(Math.abs(multipliers[k] - y)).toBeLessThan(GAP);
  });

  it('does not report a large finite value as unbounded', () => {
    // (1 + e) f_0 <= f_1 <= f_0 + 1: the largest f_0 is 1 / e, and infinite for e = 0.
    const growing = (e: number) =>
      solveSdp(
        program(
          0,
          [],
          [
            atMost([], 0, [
              [0, 1 + e],
              [1, -1],
            ]),
            atMost([], 1, [
              [0, -1],
              [1, 1],
            ]),
          ],
          2,
          [[0, 1]],
        ),
      ).status;
    for (const e of [1e-3, 1e-9, 1e-12]) expect(growing(e)).not.toBe('unbounded');
    expect(growing(0)).toBe('unbounded');
  });
});
