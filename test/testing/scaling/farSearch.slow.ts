/** Tests the pass for the floor of a bound, and the ratio that the search on large problems reports. */
import { describe, expect, it } from 'vitest';
import { effortOf } from '../../../src/simulation/effort.js';
import { theoremUnderTest } from '../../../src/simulation/experiment.js';
import { TestRunner } from '../../../src/simulation/testRunner.js';
import { farSearch } from '../../../src/testing/scaling/farSearch.js';
import { library } from '../../support/library.js';
import { byRun } from '../../support/nightly.js';
import { stated, type TestText } from '../../support/stated.js';

function searchFar(text: TestText, seed = 1) {
  const { theorem } = stated(text);
  const runner = new TestRunner(theoremUnderTest('test/far', theorem, library), seed, effortOf({ isNew: true }));
  return farSearch(runner, theorem.claims[0]);
}

describe.each(byRun({ regular: [1], nightly: [1, 2, 3] }))('the pass for the floor, with seed %i', (seed) => {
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
    expect(searchFar(text, seed)?.violation).toBeDefined();
  });

  it('refutes a deterministic bound whose missing floor a large constant hides', () => {
    const text = {
      assumes: ['convex', 'smooth(L)', 'composite'],
      method: 'x+ = prox(h/(2*L), x - ∇f(x)/L)',
      claim: 'distSquared <= 1e30*D^2',
    };
    expect(searchFar(text, seed)?.violation).toBeDefined();
  });
});

describe('the largest ratio', () => {
  const assumes = ['convex', 'smooth(L)', 'minimizer'];

  it('is 1/2 for twice the tight bound of Drori and Teboulle (2014)', () => {
    const result = searchFar({ assumes, method: 'x+ = x - ∇f(x)/L', claim: 'gap <= L*D^2/(2*k + 1)' });
    expect(result?.maxRatio).toBeCloseTo(0.5, 2);
  });

  it('leaves out sample means', () => {
    const result = searchFar({
      assumes: [...assumes, 'unbiased', 'bounded-variance(sigma2)'],
      method: 'x+ = x - g(x)/L',
      parameters: { T: '1..4' },
      claim: 'E[distSquared] <= 2*D^2 + 2*k*sigma2/L^2',
    });
    expect(result?.maxRatio).toBe(0);
  });
});
