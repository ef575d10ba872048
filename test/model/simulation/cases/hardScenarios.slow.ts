/** A weak class is tested on its own hard cases, and the usual statements about it run as written. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { problems, property } from '../../../../src/fast-check.ts';
import { check, explainVerdict, theorem, worstCase } from '../../../../src/index.ts';
import { inReleaseSuite, oneIn } from '../../../support/tiers.ts';

const quickly = (spec: object) => check(theorem({ title: 'mine', ...spec } as never), { quick: true });

describe('(L0, L1)-smoothness', () => {
  const unclipped = { method: 'x+ = x - ∇f(x)/L0', claim: 'f(x+) <= f(x)' };

  it.each(['generalized-smooth(L0, L1)', '(L0, L1)-smooth', '|∇²f(x)|_2 <= L0 + L1*|∇f(x)|'])(
    'needs clipping, written as %s',
    (assumption) => expect(quickly({ ...unclipped, assumes: ['convex', assumption] }).verdict).toBe('violated'),
  );

  it('gets half of the random tests on functions that are not smooth, and reports them', () => {
    const verdict = quickly({
      assumes: ['(L0, L1)-smooth'],
      method: 'x+ = x - ∇f(x)/(L0 + 3/2*L1*|∇f(x)|)',
      claim: 'f(x+) <= f(x)',
    });
    const total = verdict.scenarios.reduce((sum, { instances }) => sum + instances, 0);
    expect(verdict.hardInstances!['generalized-smooth'] / total).toBeCloseTo(0.5, 1);
    expect(explainVerdict(verdict)).toMatch(/^HOLDS.*in no known smaller class than generalized-smooth/s);
  });

  it('gets half of the draws of property and problems', async () => {
    const options = { seed: 1, numRuns: 200 };
    const drawn = await fc.sample(problems(['generalized-smooth(L0, L1)']), options);
    expect(drawn.filter(({ L1 }) => L1 > 0).length).toBeGreaterThan(70);
    const subject = theorem({ ...unclipped, assumes: ['generalized-smooth(L0, L1)'] });
    const names = (await fc.sample(property(subject), { ...options, noPredicateExecution: true })).map(
      ([{ instance }]) => instance.objective!.scenario,
    );
    expect(names.filter((name) => name.includes('hyperbolic')).length).toBeGreaterThan(70);
  });
});

it('refutes too fast a rate for smooth functions with a Kurdyka-Lojasiewicz exponent', () => {
  const verdictFor = (numerator) =>
    quickly({
      assumes: ['kl(theta, G)', 'smooth(L)'],
      method: 'x+ = x - ∇f(x)/L',
      where: ['1/2 < theta < 1'],
      claim: `gap <= Delta*(1 + (2*theta - 1)*G^2*k/(2*L*Delta))^(-${numerator}/(2*theta - 1)) when Delta > 0`,
    }).verdict;
  expect([verdictFor('2*theta'), verdictFor('1')]).toEqual(['violated', 'holds']);
});

it('tests quadratic growth with the nearest minimizer on functions that are not PL', () => {
  const verdictFor = (factor) =>
    quickly({
      assumes: ['convex', 'smooth(L)', 'quadratic-growth(mu)', 'nearest-minimizer'],
      method: 'x+ = x - ∇f(x)/L',
      claim: `|x_1 - x*|^2 <= ${factor}*D^2`,
    }).verdict;
  expect([verdictFor('(1 - mu/L)^2'), verdictFor('1/(1 + mu/L)')]).toEqual(['violated', 'holds']);
});

describe('bounded gradients on a set', () => {
  it('refute a bound on projected SGD that fails at the first step', () => {
    const { verdict } = quickly({
      assumes: ['strongly-convex(mu)', 'unbiased', 'surely-bounded-gradient(G)'],
      method: 'x+ = proj(x - g(x)/(mu*(k + 1)))',
      claim: 'E[|x - x*|^2] <= G^2/(mu^2*(k + 1))',
    });
    expect(verdict).toBe('violated');
  });

  const worstOf = (method: string) =>
    worstCase(
      theorem({ assumes: ['convex', 'lipschitz(G)@set'], method, where: ['eta = D/G'], claim: '|x - x*| <= 3*D' }),
      { steps: 2 },
    );

  it('have no worst case if the method leaves the set', () => {
    expect(() => worstOf('y = x + (x - x-)/2; x+ = proj(y - eta*∇f(y))')).toThrow('outside the feasible set');
    expect(() => worstOf('x+ = proj(x - eta*∇f(x))')).not.toThrow();
  });
});

const EACH = ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each'];

it.each(
  oneIn(3, [
    {
      name: 'a lemma about g_t = ∇f(x_{t-1})',
      assumes: ['L-smooth'],
      method: 'g_t = ∇f(x_{t-1}); x_t = x_{t-1} - eta*g_t; t = 1, ..., T',
      where: ['eta <= 1/L'],
      claim: (factor: number) => `|g_t - ∇f(x_t)| <= ${factor}*L*eta*|g_t|`,
    },
    {
      name: 'the stability of SGD with examples and a sum of step sizes',
      assumes: EACH,
      method: 'i_t ~ 1..n; w_{t+1} = w_t - alpha_t*∇f(w_t; z_{i_t})',
      where: ['alpha_t <= 2/L'],
      claim: (factor: number) => `E[stability] <= ${2 * factor}*G^2/n*sum_{t=1}^{T} alpha_t`,
    },
    {
      name: 'a relative error with a range',
      assumes: ['smooth(L)'],
      method: 'any v: |v - ∇f(x)| <= eps*|∇f(x)|; x+ = x - v/L',
      where: ['0 <= eps < 1'],
      claim: (factor: number) => `f(x+) <= f(x) - (1 - eps^2)*|∇f(x)|^2/(${2 * factor}*L)`,
    },
    {
      name: 'a compressor by its definition',
      assumes: ['smooth(L)', 'E[|C(v) - v|^2] <= (1 - delta)*|v|^2'],
      method: 'x+ = x - C(∇f(x))/L',
      claim: (factor: number) => `E[f(x_1)] <= f(x_0) - delta*|∇f(x_0)|^2/(${2 * factor}*L)`,
    },
    {
      name: 'a contraction by its definition',
      assumes: ['|T(x) - T(y)| <= q*|x - y|'],
      method: 'y_{k+1} = T(y_k)',
      where: ['q < 1'],
      claim: (factor: number) => `|y_k - y*| <= (${factor}*q)^k*|y_0 - y*|`,
    },
    {
      name: 'a contraction',
      assumes: ['lipschitz-operator(q)@T', 'fixed-point'],
      method: 'x+ = T(x)',
      where: ['q < 1'],
      claim: (factor: number) => `|x - x*| <= (${factor}*q)^k*D`,
    },
  ]),
)('passes $name, and refutes half of its bound', ({ name: _, claim, ...spec }) => {
  expect([1, 0.5].map((factor) => quickly({ ...spec, claim: claim(factor) }).verdict)).toEqual(['holds', 'violated']);
});

it('reads the objective at an average that has a name', () => {
  const spec = {
    assumes: ['convex', 'unbiased', 'bounded-second-moment(G)'],
    method: 'w_{t+1} = w_t - eta*∇F(w_t, xi_t)',
    where: ['eta > 0', 'wbar = 1/T*sum_{t=0}^{T-1} w_t'],
    claim: 'E[F(wbar)] - F* <= D^2/(2*eta*T) + eta*G^2/2',
  };
  expect(quickly(spec).verdict).toBe('holds');
});

it('has the worst case of smooth convex Lipschitz functions, which a Huber function attains', () => {
  const subject = theorem({
    assumes: ['convex', 'smooth(L)', 'lipschitz(G)'],
    method: 'x+ = x - ∇f(x)/L',
    claim: 'gap <= L*D^2/(4*k + 2)',
  });
  expect(worstCase(subject, { steps: 3, set: { L: 1, G: 0.1 } }).value).toBeCloseTo(0.1 * 0.7 - 0.005, 7);
});

inReleaseSuite(() => {
  describe('(L0, L1)-smoothness', () => {
    it('passes a true claim although both sides overflow in every arithmetic', () => {
      const subject = theorem({
        assumes: ['(L0, L1)-smooth', 'bounded-below'],
        method: 'x+ = x - eta*∇f(x)',
        where: ['eta > 0'],
        claim: '|∇f(x)|^2 <= 8*(L0 + 4*L1^2*gap)*gap',
      });
      expect(check(subject).verdict).toBe('holds');
    });
  });

  it('passes a true claim whose left side overflows just before its bound, on data', () => {
    const subject = theorem({
      assumes: ['finite-sum(n)', 'convex@each', 'mean-squared-smooth(L)', 'minimizer'],
      method: 'x+ = x - eta*∇f(x)',
      where: ['eta > 0'],
      claim: 'mean_i |∇f_i(x) - ∇f_i(x*)|^2 <= 2*sqrt(n)*L*gap',
    });
    expect(check(subject).verdict).toBe('holds');
  });
});
