/** Tests the search on free-form problems, whose constants are fitted to each instance and then verified. */
import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/index.ts';
import { AS_GIVEN, drawTestCase } from '../../../../src/model/simulation/cases/generateTestCase.ts';
import { freeFormCombinations } from '../../../../src/model/simulation/freeForm/combinations.ts';
import { verifyConstants } from '../../../../src/model/simulation/freeForm/verifyConstants.ts';
import { buildSetup } from '../../../../src/model/simulation/setup/buildSetup.ts';
import { stated } from '../../../support/stated.ts';
import { DESCENT, search, sharp } from './freeFormFixtures.ts';

const SGD = { method: 'x+ = x - eta*g(x)', where: ['eta > 0'] };

describe('a class without a hard scenario', () => {
  it('has a verified counterexample under (L0, L1)-smoothness, whose definition has an exponential', () => {
    const assumes = ['generalized-smooth(L0, L1)', 'bounded-below'];
    expect(search({ ...DESCENT, assumes, claim: '|∇f(x)|^2 <= 2*(L0 + L1^2*gap)*gap' }, 3).violation).toBeDefined();
  });

  it('has a counterexample that is not convex, if the claim is true for convex functions', () => {
    const assumes = ['smooth(L)', '<∇f(x), x - x*> >= mu*|x - x*|^2'];
    const claim = 'f(x+) - f* <= (1 - mu/L)*(f(x) - f*)';
    expect(search({ method: 'x+ = x - ∇f(x)/L', assumes, claim }, 2).violation).toBeDefined();
  });

  it('does not pass on free-form problems alone', () => {
    expect(check(sharp(1), { quick: true }).verdict).toBe('inconclusive');
  });
});

describe('the verification', () => {
  function drawn(assumes: string[]) {
    const underTest = stated({ ...(assumes.length > 1 ? SGD : DESCENT), assumes, claim: 'E[gap] >= 0' });
    const [combination] = freeFormCombinations(underTest);
    const all = [1, 2, 3, 4, 5, 6]
      .map((index) => drawTestCase(underTest, combination, 1, index, [1, 1], { instance: AS_GIVEN }))
      .map(({ instance }) => buildSetup(underTest, instance));
    return { underTest, all };
  }

  it('disproves strong convexity with a short flat piece, which rounding hides from the fit', () => {
    const { underTest, all } = drawn(['strongly-convex(mu)']);
    const withCurvature = (least: number) => {
      const side = { slope: 264, knots: [0.0204, 0.0208], curvatures: [2.6, least, 2.6] };
      const problem = all[0].problem!;
      const line = { ...problem.line!, components: [{ right: side, left: side, tilt: 0 }] };
      return { problem: { ...problem, line }, written: { 'strongly-convex': [1e-6] } };
    };
    expect(verifyConstants(underTest, withCurvature(0))).toEqual({ fact: 'strongly-convex', isFalse: true });
    expect(verifyConstants(underTest, withCurvature(2e-6))).toBeUndefined();
  });

  it.each([
    [['smooth(L)'], 'smooth', 0.99],
    [['strongly-convex(mu)'], 'strongly-convex', 1.01],
    [['pl(mu)'], 'pl', 1.01],
    [['lipschitz(G)'], 'lipschitz', 0.99],
    [['smooth(L)@each'], 'smooth@each', 0.99],
    [['unbiased', 'bounded-variance(sigma2)'], 'bounded-variance', 0.99],
  ])('proves the fitted constant of %j, and disproves a better one', (assumes, fact, factor) => {
    const { underTest, all } = drawn(assumes);
    // An extreme constant may be an end of the range of the fit, or an effect of rounding.
    const setups = all.filter(({ written }) => Math.abs(Math.log2(written![fact][0])) < 19);
    expect(setups.length).toBeGreaterThan(2);
    for (const setup of setups) {
      expect(verifyConstants(underTest, setup)).toBeUndefined();
      const written = { ...setup.written, [fact]: [factor * setup.written![fact][0]] };
      expect(verifyConstants(underTest, { ...setup, written })).toEqual({ fact, isFalse: true });
    }
  });
});
