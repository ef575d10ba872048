/** Tests the coefficients that are computed before a run: sums, products, and recurrences from the horizon. */

import { describe, expect, it } from 'vitest';
import { simulateTestCase } from '../../../../src/api/experiments/simulateTestCase.ts';
import { check, theorem, worstCase } from '../../../../src/index.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';
import { stated } from '../../../support/stated.ts';

const assumes = ['convex', 'smooth(L)'] as const;
const DESCENT = 'x_{k+1} = x_k - h_k*∇f(x_k)/L';
const descent = (where: string[], claim = 'f(x_T) - f* <= L*D^2/2') =>
  stated({ assumes, method: DESCENT, where, claim }).theorem;

const worstAt = (subject: Parameters<typeof worstCase>[0], steps: number) => worstCase(subject, { steps }).value;

describe('the step sizes of gradient descent', () => {
  // For steps up to 1, the worst case is 1/(4*sum(h) + 2) (Drori and Teboulle, 2014).
  it.each([
    [['h_k = 1/(sum_{i=0}^k 2^i)'], [1, 1 / 3, 1 / 7]],
    [['h_k = prod_{i=1}^k i/(i + 2)'], [1, 1 / 3, 1 / 6]],
    [['h_k = 1/(sum_{i=k}^T (i - k + 1))'], [1 / 10, 1 / 6, 1 / 3]],
    [['h_k = 1/(sum_{i=0}^k sum_{j=0}^i (j + 1))'], [1, 1 / 4, 1 / 10]],
    [
      ['h_T = 1', 'h_k = h_{k+1}/2'],
      [1 / 8, 1 / 4, 1 / 2],
    ],
    [
      ['h_k = 1/M_k', 'M_T = 1', 'M_k = M_{k+1} + k'],
      [1 / 4, 1 / 4, 1 / 3],
    ],
    [
      ['h_T = 1', 'h_k = h_{k+1}/2', 'h_0 = 3*h_1'],
      [3 / 4, 1 / 4, 1 / 2],
    ],
    [
      ['eta_k = 1/(k + 2)', 'h_k = 1/2*sum_{t=0}^k eta_t'],
      [1 / 4, 5 / 12, 13 / 24],
    ],
  ])('follow %s', (where, steps) => {
    const subject = descent(where);
    expect(worstAt(subject, 3)).toBeCloseTo(1 / (4 * (steps[0] + steps[1] + steps[2]) + 2), 7);
    expect(roundTripChanges(subject)).toEqual([]);
  });

  it('follow a recurrence of a file', () => {
    const subject = theorem({
      assumes,
      method: 'x+ = x - ∇f(x)/(L*M)',
      where: { M: 'M0 = 1, M+ = M + 2' },
      claim: 'gap <= L*D^2/2',
    });
    expect(worstAt(subject, 2)).toBeCloseTo(1 / (4 * (1 + 1 / 3) + 2), 7);
  });

  it.each([
    [['h_k = 1/(sum_{i=0}^k |∇f(x_i)|^2)', 'h_T = 1'], 'its last term cannot be given'],
    [['h_T = 1', 'h_k = h_{k+1}/(1 + |∇f(x_k)|)'], 'cannot be used here'],
    [['h_T = 1', 'h_k = h_{k+1}/2', 'h_1 = 3'], 'h is defined twice'],
  ])('are refused: %s', (where, message) => {
    expect(() => descent(where)).toThrow(message);
  });
});

it('compares a claim only at the horizon, on which a backward recurrence depends', () => {
  const { rows } = simulateTestCase(descent(['h_T = 1', 'h_k = h_{k+1}/2']), { steps: 4 });
  expect(rows.filter(({ claims }) => claims[0]).map(({ at }) => at.k)).toEqual([4]);
});

it('refutes a bound that counts the last term of a recurrence as a step', () => {
  const subject = descent(['h_T = 1', 'h_k = h_{k+1}/2'], 'f(x_T) - f* <= L*D^2/6');
  expect(check(subject, { quick: true }).verdict).toBe('violated');
});

it('attains the bound of OGM-G from its own equations (Kim and Fessler, 2021)', () => {
  const { theorem: subject } = stated({
    assumes,
    method:
      'y_0 = x_0; y_{k+1} = x_k - ∇f(x_k)/L; x_{k+1} = y_{k+1} + (θ_k - 1)*(2*θ_{k+1} - 1)/(θ_k*(2*θ_k - 1))' +
      '*(y_{k+1} - y_k) + (2*θ_{k+1} - 1)/(2*θ_k - 1)*(y_{k+1} - x_k)',
    where: ['θ_T = 1', 'θ_k = (1 + sqrt(1 + 4*θ_{k+1}^2))/2', 'θ_0 = (1 + sqrt(1 + 8*θ_1^2))/2'],
    claim: '|∇f(x_T)|^2 <= 2*L*(f(x_0) - f*)/θ_0^2',
  });
  const next = (theta: number, weight: number): number => (1 + Math.sqrt(1 + weight * theta ** 2)) / 2;
  expect(worstAt(subject, 3)).toBeCloseTo(2 / next(next(next(1, 4), 4), 8) ** 2, 7);
});
