/** Tests that a case which a proof excludes, such as mu = L, is either covered or reported. */
import { expect, it } from 'vitest';
import { proveClaim } from '../../../../src/engines/proofs/prove.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

const PL = ['pl(mu)', 'smooth(L)'];
const CONTRACTS = '|x_k - x*|^2 <= (1 - eta*mu)^k*D^2';
const STEP = 'x+ = x - eta*∇f(x)';

function outcomeOf(fields: object) {
  const spec = { assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L', ...fields };
  const defined = theorem(spec as never);
  return proveClaim(defined, defined.claims[0], { seconds: 60, simplify: false, partial: false });
}

it.each<[string, object]>([
  ['a limit that grows as mu falls', { method: STEP, where: ['eta <= 2/(mu + L)'], claim: CONTRACTS }],
  ['a step size that can follow mu', { method: STEP, where: ['eta <= mu/L^2'], claim: CONTRACTS }],
  ['a written mu <= L', { assumes: PL, where: ['mu <= L'], claim: 'mu*gap <= L*gap' }],
  ['a jump that the text excludes', { where: ['mu < L'], claim: 'D^2 <= (D^2 if mu < L else 0)' }],
  ['a claim that constant functions satisfy', { assumes: PL, claim: 'gap <= (1 - mu/L)^k*Delta' }],
  [
    'an upper bound that may be 0',
    { assumes: ['lipschitz(G)'], where: ['G >= 0'], method: STEP, claim: '|∇f(x)| <= G' },
  ],
])('proves a theorem with %s', (_, fields) => {
  expect(outcomeOf(fields)).toMatchObject({ status: 'proved' });
});

// Each of these claims is false in the case that is named.
it.each<[string, string, object]>([
  ['mu = L', 'the claim jumps', { claim: 'D^2 <= (D^2 if mu < L else 0)' }],
  ['mu = L', 'the method jumps', { method: 'x+ = x - (1 if mu < L else 3)/L*∇f(x)', claim: 'gap <= Delta' }],
  ['mu = L', 'a hypothesis frees a number', { where: ['c ∈ ℝ', '(L - mu)*c <= 0'], claim: 'c*D^2 <= 0' }],
  ['mu > L', 'f can be constant', { assumes: PL, claim: 'mu <= L' }],
  ['mu = 0', 'the text admits it', { where: ['0 <= mu'], claim: 'D^2 <= (D^2 if mu > 0 else 0)' }],
  ['mu > L', 'a written proof assumes it away', { assumes: PL, claim: 'mu <= L', proof: { assuming: ['mu <= L'] } }],
  ['D = 0', 'a written proof assumes it away', { claim: '1 <= (1 if D > 0 else 0)', proof: { assuming: ['D > 0'] } }],
])('leaves %s open if %s', (open, _, fields) => {
  expect(outcomeOf(fields)).toMatchObject({ status: 'proved in part', why: `no case covers ${open}` });
});

it('does not take the sign of mu from its class if the text admits a negative one', () => {
  expect(outcomeOf({ where: ['-L <= mu'], claim: '0 <= mu*D^2' })).toMatchObject({ status: 'not found' });
});

const STAYS = '|x - x0|^2 <= 0 when k = 1';

// Each of these claims is true with noise, and false without. In an update rule, 0/0 is 0.
it.each<[string, object, object?]>([
  [
    'the set of choices jumps',
    { method: 'any v: |v|^2 <= |v|^2/(1 + sigma2); x+ = x + v + 0*g(x)', claim: STAYS },
    { 'condition(0)': '(1 + sigma2)/sigma2' },
  ],
  [
    'a branch tests a sequence',
    { method: 'x+ = x if a_k > 0 else x - g(x)/L', where: ['a_k >= sigma2'], claim: STAYS },
  ],
  ['a state is a divisor', { method: 's0 = sigma2; s+ = s; r+ = s/s; x+ = x - g(x)/L', claim: 'r >= 1 when k = 1' }],
  [
    'an adaptive step size is a divisor',
    {
      method: 's0 = sigma2; s+ = s + |g(x)|^2; r+ = sqrt(s+)/sqrt(s+); x+ = x - g(x)/sqrt(s+)',
      claim: 'r >= 1 when k = 1',
    },
  ],
])('leaves sigma2 = 0 open if %s', (_, fields, conclusion = {}) => {
  const proof = { assuming: ['sigma2 > 0'], conclusion };
  const outcome = outcomeOf({ assumes: ['smooth(L)', 'bounded-variance(sigma2)'], ...fields, proof });
  expect(outcome).toMatchObject({ status: 'proved in part', why: 'no case covers sigma2 = 0' });
});

// Each of these claims is false for a run from a minimizer.
it.each<[string, string, object, object]>([
  [
    'D',
    'the minimum is sharp',
    { assumes: ['convex', 'minimizer', 'sharp(s)'], method: 'x+ = x - ∇f(x)', claim: '|∇f(x)|^2 >= s^2 when k = 0' },
    { 'convex(x, x*)': '2*s/D', 'sharp(x)': '2*s/D', D: 's^2/D^2' },
  ],
  [
    'Delta',
    'all functions of the class may be constant',
    { assumes: [...PL, 'minimizer'], claim: 'mu <= L' },
    { scale: '2*Delta', 'pl(x0)': '1', 'gradient-bound(x0)': '2*L', Delta: '2*(L - mu)' },
  ],
  [
    'D',
    'a hypothesis on the gap fixes the initial point',
    { when: 'Delta <= 0', claim: 'mu <= 0' },
    { scale: 'D^2', 'strongly-convex(x*, x0)': '2', Delta: '2', D: '-mu' },
  ],
])('leaves %s = 0 open if %s', (symbol, _, fields, conclusion) => {
  const outcome = outcomeOf({ ...fields, proof: { assuming: [`${symbol} > 0`], conclusion } });
  expect(outcome).toMatchObject({ status: 'proved in part', why: `no case covers ${symbol} = 0` });
});
