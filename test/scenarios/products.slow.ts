/** Tests claims about composite finite sums, for which only products provide test problems. */
import { describe, expect, it } from 'vitest';
import { check } from '../../src/api/check.ts';
import { stated } from '../support/stated.ts';
import { byTier } from '../support/tiers.ts';

describe.each(byTier({ gate: [1], robustness: [1, 2, 3] }))('the bound of proximal SGD, with seed %i', (seed) => {
  it.each([
    ['holds', 'x+ = prox(eta*h, x - eta*∇f_i(x))'],
    ['violated', 'x+ = prox(eta/2*h, x - eta*∇f_i(x))'],
    ['violated', 'y = prox(eta*h, x); x+ = y - eta*∇f_i(y)'],
  ])('gets the verdict %s for %s', (verdict, update) => {
    const { theorem } = stated({
      assumes: ['finite-sum(n)', 'smooth(L)@each', 'strongly-convex(mu)@each', 'composite'],
      method: `i ~ 1..n; ${update}`,
      parameters: { a: '(0, 0.5]', eta: 'a/L' },
      claim: 'E[|x - x*|^2] <= (1 - eta*mu)^k*D^2 + 2*eta*(mean_j |∇f_j(x*) - ∇f(x*)|^2)/mu',
    });
    expect(check(theorem, { seed }).claims[0].verdict).toBe(verdict);
  });
});
