/** Hypotheses as papers state them, and what a pass is worth. */
import { describe, expect, it } from 'vitest';
import { check, explainVerdict, theorem } from '../../../src/index.ts';
import type { Rules, TheoremSpec } from '../../../src/model/reader/fields/theoremSpec.ts';

const quickly = (spec: TheoremSpec<Rules>) => check(theorem({ title: 'mine', ...spec }), { quick: true });
const STRONGLY_CONVEX = ['strongly-convex(mu)', 'smooth(L)'] as const;

describe('the hypotheses set the ranges', () => {
  const EPOCHS = {
    assumes: STRONGLY_CONVEX,
    method: ['y_{s,0} = x_s', 'y_{s,t+1} = y_{s,t} - eta*∇f(y_{s,t})', 'x_{s+1} = y_{s,m}'],
    where: ['0 < eta < 1/(2*L)', 'm ∈ ℕ', 'q = (1/(mu*eta*m) + 2*L*eta)/(1 - 2*L*eta)', 'q < 1'],
    testRanges: { T: '1..2' },
    claim: 'f(x_s) - f* <= q^s*(f(x_0) - f*)',
  } as const;

  it('of a count', () => {
    expect(quickly(EPOCHS).verdict).toBe('holds');
    expect(quickly({ ...EPOCHS, claim: 'f(x_s) - f* <= (q/1e6)^s*(f(x_0) - f*)' }).verdict).toBe('violated');
  });

  it('unless the author has given its range', () => {
    expect(quickly({ ...EPOCHS, testRanges: { m: '1..4' } }).claims[0].reason).toMatch(/nothing was tested/);
  });

  it.each([
    ['2', 'holds'],
    ['3', 'violated'],
  ])('of the horizon, with the exponent %s', (exponent, expected) => {
    const { verdict } = quickly({
      assumes: STRONGLY_CONVEX,
      method: 'x+ = x - ∇f(x)/(mu*T)',
      where: ['T >= 100*L/mu'],
      claim: `|x_T - x*|^2 <= exp(-${exponent})*D^2`,
    });
    expect(verdict).toBe(expected);
  });
});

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

describe('a false speedup in the number of workers is refuted', () => {
  it.each([
    {
      assumes: ['finite-sum(n)', 'smooth(L)@each'],
      method: 'x+ = x - eta*mean_i ∇f_i(x)',
      where: ['0 < eta <= 1/L'],
      claim: 'meanGradSquared <= 4*Delta/(eta*k*n^(1/4)) when k >= 1',
    },
    {
      assumes: ['smooth(L)', 'doubly-stochastic'],
      method: 'x_{i,k+1} = sum_{j=1}^{n} W_{i,j}*x_{j,k} - eta*∇f(x_{i,k}), i = 1..n',
      where: ['0 < eta <= 1/L', 'u_k = 1/n*sum_{i=1}^{n} x_{i,k}'],
      claim: '1/T*sum_{k=0}^{T-1} |∇f(u_k)|^2 <= 12*(f(u_0) - f*)/(eta*T*sqrt(n))',
    },
  ] as const)('in $method', (spec) => {
    expect(check(theorem({ title: 'mine', ...spec })).verdict).toBe('violated');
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
