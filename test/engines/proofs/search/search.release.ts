/** Tests the proof search and the search for the best linear rate. */

import { describe, expect, it } from 'vitest';
import { proveClaim } from '../../../../src/engines/proofs/prove.ts';
import { searchBestRate } from '../../../../src/engines/proofs/search/rate.ts';
import type { SearchOptions } from '../../../../src/engines/proofs/search/search.ts';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { library } from '../../../support/library.ts';
import { byTier } from '../../../support/tiers.ts';
import { FALSE_VARIANTS, TRUE_THEOREMS } from './proofCases.ts';

function search(spec: (typeof TRUE_THEOREMS)[string], options: Partial<SearchOptions> = {}) {
  const defined = theorem(spec);
  return proveClaim(defined, defined.claims[0], { seconds: 120, simplify: false, partial: false, ...options });
}

const GD = TRUE_THEOREMS['gd-gradient-norm'];

describe('the proof search', { timeout: 300_000 }, () => {
  it.each(
    byTier({
      gate: ['gd-least-gradient', 'fista-free-step', 'sgd-strongly-convex', 'optimistic-gradient', 'diana'],
      // The search does not prove this one within a minute.
      robustness: Object.keys(TRUE_THEOREMS).filter((name) => name !== 'nesterov-free-step'),
    }),
  )('proves %s', (name) => {
    expect(search(TRUE_THEOREMS[name])).toMatchObject({ status: 'proved' });
  });

  it.each(
    byTier({ gate: ['constant-smaller-by-1e-9', 'rate-faster-by-1e-3'], robustness: Object.keys(FALSE_VARIANTS) }),
  )('does not prove %s', (name) => {
    expect(search(FALSE_VARIANTS[name], { seconds: byTier({ gate: 2, robustness: 30 }) })).toMatchObject({
      status: 'not found',
    });
  });

  it('proves a claim about the last iterate, with a condition on the step size', () => {
    const spec = {
      ...GD,
      parameters: { eta: '(0, inf)' },
      testRanges: { eta: '[0.1, 1]' },
      claim: 'f(x_T) - f* <= |x_0 - x*|^2/(2*eta*T) when eta <= 1/L',
    };
    expect(search(spec, { simplify: true })).toMatchObject({
      status: 'proved',
      invariants: [expect.stringContaining('(f(x_k) - f*) + |x_k - x*|^2 <= ')],
    });
  });

  const searchInline = (spec: Parameters<typeof theoremFromJson>[0]) => {
    const stated = theoremFromJson(spec);
    return proveClaim(stated, stated.claims[0], { seconds: 120, simplify: false, partial: false });
  };

  it.each([
    ['x_{t+1} = x_t - ∇f(x_t)/L', 'f(x_t) - f* <= 2*L*|x_1 - x*|^2/(t - 1)', 'every t >= 2'],
    ['x_{i+1} = x_i - ∇f(x_i)/L', 'f(x_i) - f* <= 2*L*|x_0 - x*|^2/(i + 1)', 'every i >= 0'],
    ['x_{t+1} = x_t - ∇f(x_t)/L', 'sum_{t=0}^{T-1} |∇f(x_t)|^2 <= 2*L*(f(x_0) - f*)', 't = T'],
  ])('proves for %s that %s', (method, claim, iterations) => {
    const { status, region } = searchInline({ assumes: ['convex', 'smooth(L)'], method, claim });
    expect([status, region?.[0]]).toEqual(['proved', iterations]);
  });

  it('does not prove a claim from hypotheses that contradict each other', () => {
    const where = ['eta >= 2/L', 'eta <= 1/L'];
    expect(
      searchInline({ assumes: ['smooth(L)'], method: 'x+ = x - eta*∇f(x)', where, claim: 'gap <= -1' }),
    ).toMatchObject({
      status: 'not found',
      why: 'the hypotheses contradict each other',
    });
  });

  it('proves a bound on a minimum of expectations', () => {
    const claim = 'min_{0<=t<T} E[|∇f(x_t)|^2] <= 2*L*(f(x_0) - f*)/T + sigma2';
    const assumes = ['smooth(L)', 'unbiased', 'bounded-variance(sigma2)'];
    expect(searchInline({ assumes, method: 'x+ = x - g(x)/L', claim })).toMatchObject({
      status: 'proved',
    });
  });

  it('proves a bound for an arbitrary sequence of step sizes', () => {
    const { status, invariants } = searchInline({
      assumes: ['convex', 'lipschitz(G)'],
      method: 'x_{t+1} = x_t - eta_t*∇f(x_t)',
      where: ['eta_t > 0'],
      claim: 'min_{0<=t<T} f(x_t) - f* <= (|x_0 - x*|^2 + G^2*sum_{t<T} eta_t^2)/(2*sum_{t<T} eta_t)',
    });
    expect([status, invariants]).toEqual(['proved', [expect.stringContaining('eta_j^2')]]);
  });

  it.each([
    ['gap <= L*R^2/(2*k)', '|x_0 - x*| <= R', '0 <= R'],
    ['gap <= L*R*D/(2*k)', '|x_0 - x*| <= R', '0 <= R'],
    ['k*min_{j<k} |∇f(x_j)|^2 <= 2*L*B', 'f(x_0) - f* < B', '0 < B'],
  ])('proves %s for every bound with %s', (claim, hypothesis, range) => {
    const spec = { assumes: ['convex', 'smooth(L)'], method: 'x+ = x - ∇f(x)/L', where: [hypothesis], claim };
    expect(searchInline(spec)).toMatchObject({ status: 'proved', region: expect.arrayContaining([range, hypothesis]) });
  });

  it('proves a bound that is divided by a power', () => {
    const claim = '|x_k - x*|^2 <= D^2/(1 + 2*eta*mu)^k';
    const assumes = ['strongly-convex(mu)', 'minimizer', 'proximable'];
    expect(searchInline({ assumes, method: 'x+ = prox(eta*f, x)', where: ['eta > 0'], claim }).status).toBe('proved');
  });

  it('proves the rate of coordinate descent under the PL inequality', () => {
    const claim = 'E[f(x) - f*] <= (1 - mu/(n*L))^k*(f(x0) - f*)';
    const method = 'i ~ 1..n; x+ = x - ∇_i f(x)/L';
    expect(searchInline({ assumes: ['coordinate-smooth(L, n)', 'pl(mu)'], method, claim }).status).toBe('proved');
  });

  it('splits a maximum into cases', () => {
    const contraction = library.theorems['gd/strongly-convex-distance'];
    const { status, proof } = proveClaim(
      contraction,
      { ...contraction.claims[0], proof: undefined },
      { seconds: 120, simplify: false },
    );
    expect([status, proof![0].cases!.length]).toEqual(['proved', 2]);
  });

  it('splits the region where a formula branches', () => {
    const claim = 'gap+ <= gap - (eta/2 if h <= 1 else 0)*|∇f(x)|^2';
    const { status, proof } = search({ ...GD, parameters: { h: '(0, 2]', eta: 'h/L' }, claim });
    expect([status, proof![0].cases![0].when]).toEqual(['proved', 'h <= 1']);
  });

  it('offers the part of the region on which a claim holds', () => {
    const result = search({ ...GD, parameters: { h: '(0, 4]', eta: 'h/L' }, claim: 'gap+ <= gap' }, { partial: true });
    expect(result).toMatchObject({
      status: 'proved in part',
      failure: 'infeasible',
      region: expect.arrayContaining(['h <= 2']),
    });
  });

  it('says why it has failed', () => {
    expect(search({ ...GD, claim: 'gap <= L*D^2/(k + 1)^2' })).toMatchObject({
      failure: 'infeasible',
      why: expect.stringContaining('at h = 1/2'),
    });
    expect(search(GD, { seconds: 1e-6 })).toMatchObject({ status: 'not found', failure: 'out of time' });
  });
});

describe('the best linear rate', { timeout: 120_000 }, () => {
  const rateOf = (id: string, values: Record<string, number>): number =>
    searchBestRate(library.theorems[id], values, () => {}).rate;

  /** A rate is confirmed in exact arithmetic, so it lies above the best one, apart from the rounding of its digits. */
  function expectJustAbove(rate: number, best: number): void {
    expect(rate).toBeGreaterThan(best - 1e-7);
    expect(rate).toBeLessThan(best + 2e-7);
  }

  // The rate of gradient descent is (1 - eta*mu)^2 for these step sizes.
  it.each([0.125, 0.375])('of gradient descent with mu = 1, L = 4 and the step size %d is known', (eta) => {
    expect(rateOf('gd/strongly-convex-distance', { L: 4, mu: 1, eta })).toBeCloseTo((1 - eta) ** 2, 9);
  });

  it.each(byTier({ gate: [0.25], robustness: [0.25, 0.1] }))(
    'of the triple momentum method is (1 - sqrt(mu/L))^2 for mu = %d',
    (mu) => {
      expectJustAbove(rateOf('momentum/triple-momentum', { L: 1, mu }), (1 - Math.sqrt(mu)) ** 2);
    },
  );

  it('of Douglas-Rachford splitting is found for two functions and for two operators', () => {
    expectJustAbove(rateOf('operators/douglas-rachford', { L: 1, mu: 0.1, eta: 1 }), 1 / 1.1 ** 2);
    const splitting = theorem({
      assumes: ['cocoercive(beta)@A', 'strongly-monotone(mu)@B', 'resolvable@A', 'resolvable@B', 'zero'],
      method: ['v = prox(eta*A, x)', 'x+ = x + prox(eta*B, 2*v - x) - v'],
      parameters: { eta: '1' },
      claim: '|x - x* - eta*A(x*)|^2 <= |x0 - x* - eta*A(x*)|^2',
    });
    expectJustAbove(searchBestRate(splitting, { beta: 1, mu: 1 }, () => {}).rate, 1 / 3);
  });
});
