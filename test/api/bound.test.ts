/** Tests the evaluation of a bound without a run. */

import { describe, expect, it } from 'vitest';
import { simulateTestCase } from '../../src/api/experiments/simulateTestCase.ts';
import { bound, InstanceError, theorem } from '../../src/index.ts';
import { series } from '../support/series.ts';

const GD = 'gd/convex-last-iterate-exact';
const smooth = ['convex', 'smooth(L)', 'minimizer'] as const;

describe('bound', () => {
  it('evaluates the formula for each entry of the lists', () => {
    expect(bound(GD, { L: 2, D: 3, h: [1, 1, 0.5], k: [0, 1, 2] }).values).toEqual([9, 3, 3]);
  });

  it('returns NaN where the condition of the claim is false', () => {
    expect(bound(GD, { L: 1, D: 1, h: 1, k: [0, 1] }, { claimIndex: 1 }).values).toEqual([Number.NaN, 0.5]);
  });

  it('agrees with a run for a bound that contains a sequence', () => {
    const { at, bound: expected, instance, params } = series('momentum/nesterov-convex', { claim: 1, horizon: 9 });
    const { L, D } = simulateTestCase('momentum/nesterov-convex', { instance, set: params }).constants;
    expect(bound('momentum/nesterov-convex', { L, D, k: at }, { claimIndex: 1 }).values).toEqual(expected);
  });

  it('computes prescribed parameters, and asks only for the symbols that they need', () => {
    const parameters = { h: '(0, 1]', eta: 'h/L', unused: '[0, 1]' };
    const mine = theorem({ assumes: smooth, method: 'x+ = x - eta*∇f(x)', parameters, claim: 'gap <= D^2/(eta*k)' });
    expect(bound(mine, { L: 4, D: 1, h: 0.5, k: 2 }).values).toEqual([4]);
    expect(() => bound(mine, { D: 1, k: 2 })).toThrow('needs a value for h, L');
  });

  it('asks for a quantity that depends on the run', () => {
    const mine = theorem({ assumes: smooth, method: 'x+ = x - ∇f(x)/L', claim: 'gap <= L/2*distSquared' });
    expect(() => bound(mine, { L: 1, k: 1 })).toThrow('needs a value for distSquared');
    expect(bound(mine, { L: 1, distSquared: 4 }).values).toEqual([2]);
  });

  it.each([
    [{ h: 3 }, 'h = 3, not in (0, 1]'],
    [{ k: 0.5 }, 'expected an integer'],
    [{ l: 1 }, 'unknown symbol "l"'],
    [{ k: [1, 2], h: [1] }, 'different lengths'],
  ])('rejects %j', (symbols, message) => {
    const evaluate = () => bound(GD, { L: 1, D: 1, h: 1, k: 1, ...symbols });
    expect(evaluate).toThrow(InstanceError);
    expect(evaluate).toThrow(message);
  });

  it('evaluates outside the hypotheses on request', () => {
    expect(bound(GD, { L: 1, D: 1, h: 2, k: 1 }, { ignoreAssumptions: true }).values).toEqual([0.1]);
  });
});
