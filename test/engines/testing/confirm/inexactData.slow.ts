/** A constant that was rounded to an integer refutes no true claim, and a count remains exact. */
import { expect, it } from 'vitest';
import { check } from '../../../../src/index.ts';
import { stated } from '../../../support/stated.ts';
import { oneIn } from '../../../support/tiers.ts';
import { verdictWithoutSearch } from '../../../support/verdictWithoutSearch.ts';

const aboutGossip = (claim: string) =>
  stated({
    assumes: ['finite-sum(n)', 'lipschitz(G)@each', 'expected-mixing(p)'],
    method: ['y_i = x_i - eta*∇f_i(x_i)', 'x_i+ = sum_j W_{i,j,k}*y_j', 'x+ = mean_i x_i+'],
    where: ['eta > 0', 'p > 0'],
    claim,
  }).theorem;

// On three nodes with weights near 1/3, p = 1 - rho^2 is rounded up to 1.
it.each(oneIn(3, [1, 2, 3]))('accepts the consensus bound of gossip at seed %i', (seed) => {
  const lemma = aboutGossip('E[mean_i |x_i - x|^2] <= 4*eta^2*G^2*(1 - p)/p^2');
  expect(check(lemma, { quick: true, seed }).verdict).toBe('holds');
});

it('refutes a consensus bound that is too small', () => {
  expect(verdictWithoutSearch(aboutGossip('E[mean_i |x_i - x|^2] <= eta^2*G^2*(1 - p)/100'))).toBe('violated');
});

it.each(['finite-sum(m)', 'distinct-curvatures(m)'])(
  'refutes a claim that fails only at the exact count of %s',
  (counted) => {
    const { theorem } = stated({
      assumes: [counted, 'convex', 'smooth(L)'],
      method: 'x+ = x - ∇f(x)/L',
      claim: '|∇f(x)| <= (ceil(m) - floor(m))*|∇f(x_0)|',
    });
    expect(verdictWithoutSearch(theorem)).toBe('violated');
  },
);
