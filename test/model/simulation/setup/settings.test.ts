import { describe, expect, it } from 'vitest';
import { stochasticGradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { muon } from '../../../../src/model/library/methods/muon.ts';
import { scenarioCombinations } from '../../../../src/model/simulation/cases/scenarioCombinations.ts';
import { stated } from '../../../support/stated.ts';

const settingsOf = (assumes: string[], method = stochasticGradientDescent) =>
  scenarioCombinations(stated({ assumes, method, parameters: { eta: '1/L' }, claim: 'gap <= L*D^2' }));

describe('scenario combinations', () => {
  it('combine sampling noise with all finite sums, and only with them', () => {
    const found = settingsOf(['smooth(L)', 'finite-sum(n)', 'minimizer', 'uniform-sampling']);
    const objectives = found.map(({ parts }) => parts[0][2]);
    for (const { properties } of objectives) expect(properties).toContain('finite-sum');
    expect(new Set(objectives).size).toBe(objectives.length);
  });

  it('use additive noise everywhere, and also sampling if the problem has components', () => {
    const found = settingsOf(['convex', 'smooth(L)', 'lipschitz', 'minimizer', 'unbiased', 'bounded-variance(sigma2)']);
    const sampled = found.filter(({ name }) => name.endsWith('noise/bounded-sampling'));
    expect(sampled.length).toBeGreaterThan(0);
    expect(found.length).toBeGreaterThan(sampled.length);
    for (const { parts } of sampled) expect(parts[0][2].properties).toContain('lipschitz@each');
  });

  it('omit scenarios that lack an oracle of the method, and report it if all do', () => {
    const found = settingsOf(['smooth(L)', 'minimizer'], muon).map(({ parts }) => parts[0][1]);
    expect(found).toContain('matrices/distance-to-matrix');
    expect(found).not.toContain('convex/huber');
    expect(() => settingsOf(['smooth(L)', 'lipschitz(G)'], muon)).toThrow(/has no matrices among its variables/);
  });

  it('omit problems with unbounded or missing gradients if only a gradient bound is assumed', () => {
    const text = { method: 'x+ = x - eta*g(x)', parameters: { eta: '1' }, claim: 'E[|x - x0|] <= eta*G*k' };
    const among = (...assumes: string[]) =>
      scenarioCombinations(stated({ ...text, assumes })).map(({ parts }) => parts[0]);
    const found = among('bounded-second-moment(G)');
    expect(found.map(([, name]) => name)).toContain('convex/huber');
    expect(found.map(([, name]) => name)).not.toContain('weakly-convex/robust-phase-retrieval');
    expect(found.filter(([, , { properties }]) => properties.includes('monotone@A'))).toEqual([]);
    expect(among('constrained', 'bounded-second-moment(G)').map(([, name]) => name)).toContain(
      'weakly-convex/robust-phase-retrieval',
    );
  });

  it('do not assume a property that only the first scenario has, such as convexity for a line search', () => {
    const method = ['t = argmin_s f(x - s*∇f(x))', 'x+ = x - t*∇f(x)'];
    const among = (assumes: string[]) => scenarioCombinations(stated({ assumes, method, claim: 'gap <= Delta' }));
    const convex = among(['convex', 'smooth(L)', 'minimizer']);
    const all = among(['smooth(L)', 'minimizer']);
    expect(all.map(({ name }) => name)).toEqual(expect.arrayContaining(convex.map(({ name }) => name)));
    expect(all.length).toBeLessThan(settingsOf(['smooth(L)', 'minimizer']).length);
  });
});
