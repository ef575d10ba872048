/** Tests the coordinates of a gradient in claims and in assumptions. */

import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { simulateTestCase } from '../../../../src/api/experiments/simulateTestCase.ts';
import { on } from '../../../../src/define.ts';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { quadratic } from '../../../../src/scenarios.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';
import { oneIn } from '../../../support/tiers.ts';

describe('the history of a coordinate', () => {
  /** The gradients g_1, g_2 and g_3 are (16, -8), (12, -4) and (9, -2). */
  const bounding = (quantity: string) =>
    theorem({
      assumes: ['smooth(L)'],
      method: 'g_t = ∇f(x_t); x_{t+1} = x_t - g_t/8',
      claim: `${quantity} <= 1`,
      examples: on(quadratic({ spectrum: [2, 4], start: [8, -2] }), { T: 3 }),
    });
  const norms = Math.hypot(16, 12, 9) + Math.hypot(8, 4, 2);

  it.each([
    ['sum_{i=1}^{d} sqrt(sum_{t=1}^{T} g_t[i]^2)', norms],
    ['sum_{i=1}^{d} |g_{1:T,i}|', norms],
    ['sum_i sqrt(sum_{t=1}^{T} ∇f(x_t)[i]^2)', norms],
    ['sum_{i=1}^{d} i*max_{t=1}^{T} g_{t,i}', 16 - 2 * 2],
    ['min_{i=1}^{d} sum_{t=1}^{T} t*g_t[i]', -8 - 2 * 4 - 3 * 2],
  ])('evaluates %s', (quantity, expected) => {
    const stated = bounding(quantity);
    const rows = simulateTestCase(stated, { tight: true }).rows.flatMap(({ claims }) => claims[0] ?? []);
    expect(rows.at(-1)!.left).toBeCloseTo(expected, 10);
    expect(roundTripChanges(stated)).toEqual([]);
  });

  it.each(['|g_{1:T}|', 'sum_{i=1}^{d} |g_{1:T,i}|_1'])('refuses %s', (quantity) => {
    expect(() => bounding(quantity)).toThrow('the Euclidean norm of one coordinate');
  });
});

describe('the variance of each coordinate', () => {
  const VARIANCE = 'E[(g_k[i] - ∇f(x_k)[i])^2] <= sigma^2, i = 1..d';
  const assuming = (formula: string, factor = 'd') =>
    theoremFromJson({
      method: 'g_k = ∇f(x_k; ξ_k); x_{k+1} = x_k - g_k/L',
      assumes: ['smooth(L)', 'unbiased', formula],
      claim: `E[|g_0 - ∇f(x_0)|^2] <= ${factor}*sigma^2`,
    });

  it.each([
    VARIANCE,
    'E[(∇f(x; ξ)[i] - ∇f(x)[i])^2] <= sigma^2, i = 1..d',
    'E_k[|g_{k,j} - ∇_j f(x_k)|^2] <= sigma^2, j = 1..d',
  ])('reads %s', (formula) => {
    expect(assuming(formula).reading()[1]).toContain('|E[(g(x) - ∇f(x))^2]|_inf <= sigma^2');
    expect(roundTripChanges(assuming(formula))).toEqual([]);
  });

  it.each(
    oneIn(3, [
      ['d', 'holds', VARIANCE],
      ['sqrt(d)', 'violated', VARIANCE],
      ['sqrt(d)', 'violated', 'E[(∇f(x_k)[i] - g_k[i])^2] <= sigma^2, i = 1..d'],
    ]),
  )('gives the total variance %s*sigma^2 the verdict %s, if %s', (factor, verdict, formula) => {
    expect(check(assuming(formula, factor), { quick: true }).verdict).toBe(verdict);
  });

  it.each([
    VARIANCE.replace('1..d', '2..d'),
    VARIANCE.replace('1..d', '1..n'),
    VARIANCE.replace('g_k[i]', 'g_k[1]'),
    VARIANCE.replace(')^2', ')^4'),
  ])('refuses %s', (formula) => {
    expect(() => assuming(formula)).toThrow('this moment of a coordinate');
  });

  it('does not take the index of a coordinate for that of a component', () => {
    expect(() => assuming('|∇f(x)[i]| <= sigma')).toThrow('is one entry');
  });
});
