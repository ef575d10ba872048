/** Hypotheses as papers state them, and what a pass is worth. */
import { describe, expect, it } from 'vitest';
import { check, explainVerdict, theorem } from '../../../src/index.ts';
import type { Rules, TheoremSpec } from '../../../src/model/reader/fields/theoremSpec.ts';

const quickly = (spec: TheoremSpec<Rules>) => check(theorem({ title: 'mine', ...spec }), { quick: true });
const STRONGLY_CONVEX = ['strongly-convex(mu)', 'smooth(L)'] as const;

describe('a strongly convex function with bounded gradients', () => {
  const SGD = {
    assumes: ['strongly-convex(mu)', 'unbiased'],
    method: ['g_k = ∇f(x_k; ξ_k)', 'x_{k+1} = x_k - g_k/(mu*(k + 1))'],
    claim: 'E[|x_T - x*|^2] <= 4*G^2/(mu^2*T)',
  } as const;
  const DEFINITION = 'G = max_{j<T} |g_j|';

  it('is a contradiction, whose message has a form that works', () => {
    const [{ reason }] = quickly({ ...SGD, assumes: [...SGD.assumes, 'lipschitz(G)'] }).claims;
    for (const part of ['contradict', SGD.method[0], DEFINITION, 'E[G^2]']) expect(reason).toContain(part);
    expect(reason).not.toContain('constrained');
    const [advised] = quickly({ ...SGD, where: [DEFINITION], claim: SGD.claim.replace('G^2', 'E[G^2]') }).claims;
    expect(advised).toMatchObject({ verdict: 'holds', testMethod: expect.not.stringContaining('sampled') });
  });

  it('is refuted under that form without sampling', () => {
    const claim = 'E[|x_T - x*|^2] <= E[G^2]/(4*mu^2*T)';
    const [{ verdict, testMethod }] = quickly({ ...SGD, where: [DEFINITION], claim }).claims;
    expect(verdict).toBe('violated');
    expect(testMethod).not.toContain('sampled');
  });

  it('is refused if the random G stands outside an expectation', () => {
    expect(() => quickly({ ...SGD, where: [DEFINITION] })).toThrow(/E\[/);
  });
});

describe('a pass', () => {
  it('is not given to a bound that stays vacuous', () => {
    const verdict = quickly({
      assumes: ['convex', 'smooth(L)'],
      method: 'x+ = x - ∇f(x)/L',
      claim: 'gap <= 1e9*L*D^2/(k + 1)',
    });
    expect(explainVerdict(verdict)).toMatch(/^INCONCLUSIVE.*a method that does not move/s);
  });

  it('attains nothing with the step size 0', () => {
    const { verdict, claims } = quickly({
      assumes: STRONGLY_CONVEX,
      method: 'x+ = x - log(T)/(L*T)*∇f(x)',
      claim: 'f(x_T) - f* <= f(x_0) - f* + 54*L*D^2*log(T)',
    });
    expect([verdict, claims[0].tightness]).toEqual(['holds', null]);
  });
});

it('confirms a worst case on a set of bounded diameter', () => {
  const { stages } = quickly({
    assumes: ['convex', 'lipschitz(G)', 'bounded-set(R)'],
    method: 'x+ = proj(x - R/G*∇f(x))',
    claim: 'gap <= 0.99*G*R when k >= 1',
  });
  expect(stages.worstCase).toBe('violated');
});
