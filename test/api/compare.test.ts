/** Tests drawing a problem, and running several methods on it. */
import { describe, expect, it } from 'vitest';
import { declaredScenario } from '../../src/api/problems.js';
import { compare, draw, oracles, sweep, theorem } from '../../src/index.js';

const GD = 'gd/convex-last-iterate-exact';
const problem = draw('convex/huber', { instance: { L: 2, kink: 0.125, start: 4 } });

describe('draw', () => {
  it('depends only on its arguments', () => {
    const assumptions = ['strongly-convex(m)', 'smooth(M)'];
    expect(draw(assumptions, { seed: 3 })).toEqual(draw(assumptions, { seed: 3 }));
    expect(draw(assumptions, { seed: 3 })).not.toEqual(draw(assumptions, { seed: 4 }));
  });

  it('names the constants as the assumptions do', () => {
    const { constants } = draw(['strongly-convex(m)', 'smooth(M)', 'minimizer']);
    expect(Object.keys(constants)).toEqual(['m', 'M', 'D', 'Delta']);
    expect(constants.m).toBeLessThanOrEqual(constants.M);
  });

  it('rejects assumptions that no scenario satisfies, and a vector of the wrong length', () => {
    expect(() => draw(['strongly-convex(mu)', 'lipschitz(G)'])).toThrow('no scenario satisfies');
    expect(() => oracles(problem).gradient([1, 2])).toThrow('expected a vector of length 1');
  });
});

describe('compare', () => {
  it('runs all methods from the same point of the same function', () => {
    const { curves } = compare([GD, 'momentum/nesterov-convex'], { problem, steps: 5, set: { h: 1 } });
    const [descent, nesterov] = curves.map(({ at, measured }) => measured.values[at.indexOf(1)]);
    // One step of 1/L moves by the width of the kink, on a line with slope L*kink.
    expect(descent).toBe(problem.constants.Delta - 2 * 0.125 ** 2);
    expect(nesterov).toBe(descent);
  });

  it('gives one unset parameter the value with the smallest bound, and reports it', () => {
    expect(compare([GD], { problem, steps: 5 }).curves[0]).toMatchObject({ varied: { h: 1 }, label: `${GD}, h = 1` });
  });

  it('never draws a parameter that the bound does not determine', () => {
    const mine = theorem({
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      method: 'x+ = x - h*∇f(x)/L',
      parameters: { h: '(0, 1]' },
      claim: 'gap <= L*D^2/2',
    });
    expect(() => compare([mine], { problem, steps: 5 })).toThrow('does not prescribe h');
  });

  it('gives stochastic methods the same noise', () => {
    const [first, second] = ['1/L', '1/(2*L)'].map((eta) =>
      theorem({
        title: `Step ${eta}`,
        assumes: ['convex', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
        method: 'x+ = x - eta*g(x)',
        parameters: { eta },
        claim: 'E[distSquared] <= D^2 + k*eta^2*sigma2',
      }),
    );
    const { curves } = compare([first, second], { problem, steps: 3, runs: 4 });
    expect(curves[0].instance).toHaveProperty('noise');
    expect(curves[1].instance).toEqual(curves[0].instance);
  });

  it('rejects a problem outside the assumptions, and a parameter that no theorem has', () => {
    expect(() => compare(['gd/pl-linear'], { problem, steps: 5 })).toThrow('does not satisfy');
    expect(() => compare([GD], { problem, steps: 5, set: { h: 1, beta: 1 } })).toThrow('no parameter "beta"');
  });

  it('marks the bound as broken if a declared constant is wrong', () => {
    const isViolated = (L: number): boolean => {
      const bowl = declaredScenario({
        ...{ title: 'bowl', start: [1], minimizer: [0], assumes: ['convex', 'smooth(L)'], constants: { L } },
        evaluate: ([x]) => [x ** 2 / 2, [x]],
      });
      const options = { scenarios: { bowl }, problem: { scenario: 'bowl', instance: {} }, steps: 5 };
      return compare([GD], options).curves[0].violated.includes(true);
    };
    expect([isViolated(1), isViolated(0.4)]).toEqual([false, true]);
  });
});

describe('sweep', () => {
  it('runs each value, and leaves the range only on request', () => {
    const options = { problem, steps: 5, values: { h: [0.5, 1.5] } };
    expect(() => sweep(GD, options)).toThrow('h = 1.5, not in (0, 1]');
    const { curves } = sweep(GD, { ...options, ignoreAssumptions: true });
    expect(curves.map(({ label, outside }) => [label, outside !== undefined])).toEqual([
      ['h = 0.5', false],
      ['h = 1.5', true],
    ]);
  });
});
