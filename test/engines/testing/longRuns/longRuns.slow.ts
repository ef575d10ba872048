/** Long runs of tiny problems refute broken methods and wrong floors, through every entry point. */

import { describe, expect, it } from 'vitest';
import { check, replay, theorem } from '../../../../src/index.ts';
import { evidenceRows } from '../../../../src/output/format/evidence.ts';
import { byTier, oneIn } from '../../../support/tiers.ts';
import { broken, longRunsOf, refutingParameters } from './longRunsFixtures.ts';

const sgd = (floor: string) =>
  theorem({
    title: 'SGD, strongly convex',
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'unbiased', 'bounded-variance(sigma2)'],
    method: 'x+ = x - eta*g(x)',
    where: ['0 < eta <= 1/(2*L)'],
    claim: `E[distSquared] <= (1 - eta*mu)^k*D^2 + ${floor}`,
  });

describe.each(byTier({ gate: [1], robustness: [1, 2, 3] }))('a floor that is too low, with seed %i', (seed) => {
  it('refutes decentralized SGD without communication', () => {
    const text = {
      assumes: [
        'finite-sum(n)',
        'smooth(L)@each',
        'dissimilarity(zeta2)',
        'bounded-below',
        'unbiased',
        'bounded-variance(sigma2)',
        'doubly-stochastic',
        'mixing(rho)',
      ],
      method: ['x_i+ = x_i + 0*sum_j W_ij*x_j - eta*∇f_i(x_i; ξ_i)', 'x+ = mean_i x_i+'],
      parameters: { a: '(0, 0.5]', eta: 'a*(1 - rho)/L' },
      when: 'rho < 1',
      claim:
        'E[meanGradSquared] <= 2*Delta/(eta*k) + eta*L*sigma2/n + 8*(eta*L)^2*(sigma2/(1 - rho^2) + zeta2/(1 - rho)^2) when k >= 1',
    };
    expect(longRunsOf(text, seed).refuted.length).toBe(1);
  });

  it('refutes a deterministic bound whose missing floor a large constant hides', () => {
    const text = {
      assumes: ['convex', 'smooth(L)', 'composite'],
      method: 'x+ = prox(h/(2*L), x - ∇f(x)/L)',
      claim: 'distSquared <= 1e30*D^2',
    };
    expect(longRunsOf(text, seed).refuted.length).toBe(1);
  });
});

describe.each(byTier({ gate: [1], robustness: [1, 2, 3] }))('a quick check with seed %i', (seed) => {
  it.each(
    oneIn(3, [
      'decentralized/al-dsgd',
      'decentralized/matcha',
      'distributed/fedavg-strongly-convex',
      'distributed/grawa',
      'distributed/local-sgd-identical-convex',
    ]),
  )('refutes %s with a broken method', (id) => {
    expect(check(broken(id), { quick: true, seed }).verdict).toBe('violated');
  });

  it('refutes a quarter of the noise floor of SGD, but not the whole', () => {
    expect(check(sgd('eta*sigma2/(4*mu)'), { quick: true, seed }).verdict).toBe('violated');
    expect(check(sgd('eta*sigma2/mu'), { quick: true, seed }).verdict).toBe('holds');
  });
});

describe('the range of the horizon', () => {
  // On |x|, the iterates oscillate forever with the amplitude eta.
  const late = {
    assumes: ['convex', 'lipschitz(G)', 'minimizer'],
    method: 'x+ = x - eta*∇f(x)',
    where: ['eta > 0'],
    claim: 'gap <= G*(D + 10*eta*G)*100/(k + 1)',
  };

  it('does not limit the runs if it is a test range', () => {
    expect(longRunsOf({ ...late, testRanges: { T: '1..5' } }).refuted.length).toBe(1);
  });

  it('limits the runs if it is a hypothesis', () => {
    const { refuted, sizes } = longRunsOf({ ...late, parameters: { T: '1..5' } });
    expect(refuted.length).toBe(0);
    expect(Math.max(...sizes.map(({ maxIterations }) => maxIterations))).toBe(5);
  });
});

it.each([
  ['a lower bound', 'x+ = x - ∇f(x)/(100*L)', 'distSquared >= D^2/2'],
  ['a probability', 'x+ = x - g(x)/L', 'P[distSquared > 2*D^2 + 40*sigma2/L^2] <= 1/10'],
])('refutes %s that fails only late', (_, method, claim) => {
  const noise = method.includes('g(x)') ? ['unbiased', 'bounded-variance(sigma2)'] : [];
  expect(longRunsOf({ assumes: ['convex', 'smooth(L)', 'minimizer', ...noise], method, claim }).refuted.length).toBe(1);
});

it('gives a counterexample that can be replayed', () => {
  const isolated = broken('distributed/local-sgd-identical-convex');
  expect(replay(isolated, check(isolated, { quick: true }).counterexample!).verdict).toBe('violated');
});

it('reports the longest horizon and the most workers', () => {
  const verdict = check('distributed/easgd-nonconvex');
  expect(verdict.search?.maxIterations).toBeGreaterThanOrEqual(4096);
  expect(verdict.search?.maxWorkers).toBeGreaterThanOrEqual(32);
  expect(evidenceRows(verdict)[0][1]).toContain(`${verdict.search?.maxWorkers} workers`);
});

describe('the exponent of a size', () => {
  it('refutes polynomial stability near a local maximum, with a large sample', () => {
    const parameters = refutingParameters({
      assumes: ['smooth(L)', 'lipschitz(G)'],
      method: [
        'y0 = x0',
        'any u: |u| <= G',
        'any v: |v| <= G',
        'x+ = x - eta*((1 - 1/N)*∇f(x) + u/N)',
        'y+ = y - eta*((1 - 1/N)*∇f(y) + v/N)',
      ],
      where: ['0 < eta <= 1/L', 'N ∈ ℕ'],
      claim: '|x - y| <= 2*G*eta*k/N*(1 + eta*L*k)^2',
    });
    expect(parameters?.N).toBeGreaterThan(32);
  });
});
