/** A counterexample from a worst case includes the comparator that the PEP has chosen. */

import { expect, it } from 'vitest';
import { check } from '../../../src/api/check.ts';
import { replay } from '../../../src/api/replay.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';

/** The tight divisor is 4. */
const comparison = (divisor: number, method = 'x_{t+1} = x_t - ∇f(x_t)/L', set = 'ℝ^d') =>
  theorem({
    assumes: ['convex', 'smooth(L)'],
    method,
    where: [`u ∈ ${set}`],
    claim: `f(x_T) - f(u) <= L*|x_0 - u|^2/(${divisor}*T)`,
  });

it('passes the tight bound', () => expect(check(comparison(4), { quick: true }).verdict).toBe('holds'));

it.each([
  ['x_{t+1} = x_t - ∇f(x_t)/L', 'ℝ^d'],
  ['x_{t+1} = proj(x_t - ∇f(x_t)/L)', 'X'],
])('refutes a bound that is 1 percent too small for %s', (method, set) => {
  const wrong = comparison(4.04, method, set);
  const { stages, counterexample } = check(wrong, { quick: true });
  expect(stages.worstCase).toBe('violated');
  expect(replay(wrong, counterexample!).verdict).toBe('violated');
  const instance = { ...(counterexample!.instance as object), pointOffsets: [[]] };
  expect(() => replay(wrong, { ...counterexample!, instance })).toThrow('vectors of length');
});
