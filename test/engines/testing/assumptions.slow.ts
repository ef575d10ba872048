/** Tests that a theorem is tested only on problems that it is about, and that `check` says so if there are none. */
import { describe, expect, it } from 'vitest';
import { sample } from '../../../src/model/problems/generators.ts';
import type { Problem } from '../../../src/model/problems/problem.ts';
import { candidates } from '../../../src/model/simulation/setup/registry.ts';
import { floatField } from '../../../src/numerics/spaces/float64.ts';
import { check } from '../../support/checkByTests.ts';
import { library } from '../../support/library.ts';
import { stated, type TestText } from '../../support/stated.ts';

const descent: TestText = {
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: 'x+ = x - ∇f(x)/L',
  parameters: { T: '1..3' },
  claim: 'gap <= 1e-9*L*D^2',
};
const checkText = (changes: TestText, scenarios = library.scenarios) =>
  check('test/model/library/assumptions', stated({ ...descent, ...changes }).theorem, { ...library, scenarios });

describe('problems with a penalty or a feasible set', () => {
  it('do not refute a theorem about f alone', () => {
    const text = { assumes: ['smooth(L)', 'pl(mu)'], claim: '|∇f(x)|^2 <= 2*L*(f(x) - f*)' };
    expect(checkText(text).claims[0].verdict).toBe('holds');
  });

  /** The scenarios of a theorem with these assumptions in which h is not zero far from the start. */
  const withPenalty = (assumes: string[]): string[] => {
    const { theorem } = stated({ assumes, method: 'x+ = x/2', claim: '|x| <= |x_0|' });
    return candidates(library, theorem, 'test')[0].scenarios.flatMap(([name, { build, instance }]) => {
      const { proximal, start } = build(sample(instance, 1)) as Problem;
      const far = start.map((xi) => floatField.of(50 * xi - 30));
      return proximal && floatField.toNumber(proximal.value(floatField, far)) !== 0 ? [name] : [];
    });
  };

  it.each(['convex', 'smooth', 'weakly-convex', 'minimizer'])('are left out if only %s is assumed', (assumption) => {
    expect(withPenalty([assumption])).toEqual([]);
  });

  it('are used if the theorem assumes composite', () => {
    expect(withPenalty(['convex', 'composite'])).toContain('convex/lasso');
  });
});

describe('a theorem without a test case', () => {
  const sgd = { method: 'x+ = x - g(x)/(mu*(k + 1))', claim: 'E[distSquared] <= 1e-12*G^2/mu^2' };
  const boundedGradients = ['strongly-convex(mu)', 'minimizer', 'unbiased', 'bounded-second-moment(G)'];

  it.each([
    [{ ...sgd, assumes: boundedGradients }, /contradict each other/],
    [{ assumes: ['strongly-convex(mu)', 'smooth(L)', 'lipschitz(G)', 'minimizer'] }, /contradict each other/],
    [{ assumes: ['convex', 'smooth(L)', 'sharp(s)', 'minimizer'] }, /contradict each other: a sharp minimum/],
    [
      { assumes: ['smooth(L)', 'f(x) - f* >= s*|x - x*|', '|∇f(x)| >= m*(f(x) - f*)', 'minimizer'] },
      /contradict each other: a sharp minimum/,
    ],
    [
      { assumes: ['smooth(L)', 'minimizer', 'nemirovski-worst', 'quadratic'] },
      /no objective in the library satisfies nemirovski-worst together with quadratic\. Add/,
    ],
    [{ parameters: { h: '[2, L/L]' }, claim: 'gap <= 1e-9*h*L*D^2' }, /is empty/],
    [{ parameters: { h: '[0, 1]' }, when: 'h > 2' }, /no admissible parameters/],
    [{ claim: 'gap <= 1e-9*L*D^2 when k < 0' }, /the condition of the claim is false/],
    [{ claim: 'gap <= L*D^2/k when k = 0' }, /its bound is infinite|NaN/],
  ] as [TestText, RegExp][])('is inconclusive, with a reason: %j', (changes, reason) => {
    const scenarios = changes.assumes
      ? library.scenarios
      : { quadratic: library.scenarios['strongly-convex/quadratic'] };
    expect(checkText(changes, scenarios)).toMatchObject({
      verdict: 'inconclusive',
      claims: [{ verdict: 'inconclusive', reason: expect.stringMatching(reason) }],
    });
  });

  it('has test cases once the gradient is bounded on a feasible set only', () => {
    const method = 'x+ = proj(x - g(x)/(mu*(k + 1)))';
    expect(checkText({ ...sgd, method, assumes: [...boundedGradients, 'constrained'] }).verdict).toBe('violated');
  });
});

describe('an assumption about an oracle that the method never calls', () => {
  it.each([
    [['unbiased', 'bounded-variance(sigma2)'], /Write the stochastic gradient as g\(x\)/],
    [['relative-error(delta)'], /stochastic or inexact gradient/],
    [['contraction(delta)'], /uses the compressor/],
    [['doubly-stochastic'], /uses the network/],
  ])('is rejected: %j', (more, message) => {
    expect(() => checkText({ assumes: [...descent.assumes!, ...more] })).toThrow(message);
  });
});

describe('an exception during the search', () => {
  it('propagates', () => {
    const quadratic = library.scenarios['strongly-convex/quadratic'];
    let builds = 0;
    const build: typeof quadratic.build = (...args) => {
      if (++builds > 200) throw new TypeError('a bug in the scenario');
      return quadratic.build(...args);
    };
    const scenarios = { 'test/faulty': { ...quadratic, build } };
    const { theorem } = stated({ ...descent, claim: 'gap <= L*D^2' });
    expect(() => check('test/faulty', theorem, { ...library, scenarios }, { isNew: true })).toThrow(TypeError);
  });
});
