import { theorem } from 'boundlab';
import { describe, expect, it } from 'vitest';
import { Typesetter } from '../../../src/model/simulation/text/claimLatex.ts';
import { verdictWithoutSearch } from '../../support/verdictWithoutSearch.ts';

const saying = (claim: string) =>
  theorem({
    assumes: ['finite-sum', 'convex@each', 'smooth(L)@each', 'minimizer', 'variance-at-minimizer(sigma2)'],
    method: ['i ~ 1..n', 'x+ = x - ∇f_i(x)/(2*L)'],
    parameters: { T: '1..2' },
    claim,
  });
const verdictOf = (claim: string): string => verdictWithoutSearch(saying(claim));

describe('a claim about a mean', () => {
  it.each([
    ['E[gap] <= L/2*E[distSquared]', 'holds'],
    ['E[gap] <= L/4*E[distSquared]', 'violated'],
    ['E[|x+ - x*|^2] <= |x - x*|^2 + sigma2/(2*L^2) when k >= 1', 'holds'],
    ['E[|x+ - x*|^2] <= |x - x*|^2 when k >= 1', 'violated'],
  ])('%s %s', (claim, verdict) => expect(verdictOf(claim)).toBe(verdict));

  it('is printed with the expectations that are tested', () => {
    const said = saying('E[|x+ - x*|^2] <= |x - x*|^2');
    expect(new Typesetter(said).claim(said.claims[0])).toMatch(/\\le \\mathbb\{E\}_\{k-1\}\[\\\|x_\{k-1\}/);
  });

  it.each([
    ['E[gap] <= L/2*distSquared', /a right side must be the same in every run.*Write E/],
    ['E[gap] <= L*D^2 + sigma2/L when dist <= D', /a condition must be the same in every run/],
    ['E[dist] <= sqrt(E[distSquared])', /this function of an expectation is not supported/],
  ])('is rejected if it needs more than one run: %s', (claim, why) => expect(() => verdictOf(claim)).toThrow(why));
});
