/** Tests the verdicts of whole checks under written-out hypotheses without a name. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { property } from '../../../../src/fast-check.ts';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';
import { byTier, inReleaseSuite, oneIn } from '../../../support/tiers.ts';

function verdictOf(spec: TheoremJson, isQuick = true) {
  const theorem = theoremFromJson(spec);
  expect(roundTripChanges(theorem)).toEqual([]);
  return check(theorem, { quick: isQuick });
}

const tex = String.raw;

/** Each statement has a true and a false claim. */
const STATEMENTS: Readonly<Record<string, readonly [Partial<TheoremJson>, string, string]>> = {
  'a bound on the partial derivatives': [
    {
      method: 'x+ = x - eta*∇f(x)',
      assumes: ['convex', tex`\|\nabla f(x)\|_\infty \le G`],
      where: ['eta > 0'],
      testRanges: { T: '1..2' },
    },
    'mean_{j<k} gap_j <= D^2/(2*eta*k) + eta*d*G^2/2',
    'mean_{j<k} gap_j <= D^2/(2*eta*k) + eta*G^2/2',
  ],
  'a bound on the inverse Hessian': [
    {
      method: 'x+ = x - ∇²f(x)^-1*∇f(x)',
      assumes: [tex`\|\nabla^2 f(x)^{-1}\|_2 \le \frac{1}{\mu}`, 'hessian-lipschitz(B)'],
    },
    '|x+ - x*| <= B/(2*mu)*|x - x*|^2',
    '|x+ - x*| <= B/(8*mu)*|x - x*|^2',
  ],
  'an expectation over the components': [
    {
      method: 'x+ = x - ∇f(x)/L',
      assumes: ['finite-sum(n)', tex`\mathbb{E}_i[\|\nabla f_i(x) - \nabla f_i(y)\|^2] \le L^2\|x - y\|^2`],
    },
    'mean_i |∇f_i(x+) - ∇f_i(x)|^2 <= |∇f(x)|^2',
    'mean_i |∇f_i(x+) - ∇f_i(x)|^2 <= |∇f(x)|^2/2',
  ],
  'a relative bound on the dissimilarity': [
    {
      method: 'x+ = x - ∇f(x)/L',
      assumes: [
        'finite-sum(n)',
        'L-smooth@each',
        tex`\frac{1}{n}\sum_{i=1}^n \|\nabla f(w; i) - \nabla f(w)\|^2 \le \Theta \|\nabla f(w)\|^2 + \sigma^2`,
      ],
    },
    'mean_i |∇f_i(x)|^2 <= (1 + Theta)*|∇f(x)|^2 + sigma^2',
    'mean_i |∇f_i(x)|^2 <= (1 + Theta)*|∇f(x)|^2 + sigma^2/2',
  ],
  'a bound with two constants on the stochastic gradient': [
    {
      method: 'x+ = x - sign(∇f(x; ξ))*abs(∇f(x; ξ))/L',
      assumes: ['L-smooth', 'unbiased', tex`\|\nabla f(x; \xi)\|_\infty \le R - \sqrt{\epsilon}`],
      where: ['eps > 0'],
      testRanges: { T: '1..3' },
    },
    '|x+ - x|_inf <= (R - sqrt(eps))/L',
    '|x+ - x| <= (R - sqrt(eps))/L',
  ],
  'Lipschitz components on a feasible set': [
    {
      method: 'i = mod(k, n) + 1; x+ = proj(x - ∇f_i(x)/beta)',
      assumes: ['finite-sum(n)', 'strongly-convex(gamma)@each', 'beta-smooth@each', 'L-Lipschitz@each'],
    },
    '|x+ - x| <= L/beta',
    '|x+ - x| <= L/(2*beta)',
  ],
  'components with Lipschitz Hessians': [
    {
      method: 'x+ = x - ∇²f(x)^-1*∇f(x)',
      assumes: ['finite-sum(n)', 'strongly-convex(mu)@each', 'hessian-lipschitz(H)@each'],
    },
    '|x+ - x*| <= H/(2*mu)*|x - x*|^2',
    '|x+ - x*| <= H/(8*mu)*|x - x*|^2',
  ],
};

describe.each(oneIn(3, Object.entries(STATEMENTS)))('under %s', (_, [spec, holds, fails]) => {
  it('passes a true claim', () => expect(verdictOf({ ...spec, claim: holds }).verdict).toBe('holds'));
  it('refutes a false claim', () => expect(verdictOf({ ...spec, claim: fails }, false).verdict).toBe('violated'));
});

it('never passes a claim under a hypothesis that follows from no property', () => {
  const spec = { method: 'x+ = x - ∇f(x)/L', assumes: ['L-smooth', '|∇f(x)| <= M*min(|x - x*|, r)'] };
  expect(verdictOf({ ...spec, claim: '|x+ - x| <= 4*M/L*min(|x - x*|, r)' }).verdict).toBe('inconclusive');
});

it('refutes on a concave quadratic that an expansive gradient implies strong convexity', () => {
  const assumes = ['|∇f(x) - ∇f(y)| >= mu*|x - y|'];
  const claim = 'f(y) >= f(x) + <∇f(x), y - x> + mu/2*|x - y|^2';
  expect(verdictOf({ assumes, claim }).verdict).toBe('violated');
});

inReleaseSuite(() => {
  it.each(['G/(1 - a)', 'G*(1 - a)^2'])(
    'does not loosen the constants of %s until the hypothesis fails',
    async (bound) => {
      const spec = {
        method: 'x+ = x - ∇f(x)/L',
        assumes: ['L-smooth', `|∇f(x)|_inf <= ${bound}`],
        testRanges: { T: '1..2' },
      };
      const json = { ...spec, claim: `|x+ - x|_inf <= ${bound}/L` };
      // Only the drawn test cases loosen constants, so many draws test more than a long search.
      await fc.assert(property(theoremFromJson(json)), { numRuns: 200 });
      expect(verdictOf(json, byTier({ gate: true, robustness: false })).verdict).toBe('holds');
    },
  );
});
