/** Tests the proofs of bounds on stability and on the generalization gap, which go through two explicit runs. */
import { expect, it } from 'vitest';
import { method } from '../../../../src/define.ts';
import { proveClaim } from '../../../../src/engines/proofs/prove.ts';
import { TextPrinter } from '../../../../src/language/print/text.ts';
import { gradientDescent, smoothOut, stochasticGradientDescent } from '../../../../src/methods.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import { runCoupler } from '../../../../src/model/reader/claims/coupledRuns.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

const SGD = 'x+ = x - eta*g(x)';
const GD = 'x+ = x - eta*∇f(x)';

const stability = (changes: object): Theorem =>
  theorem({
    assumes: ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
    method: SGD,
    where: ['0 < eta <= 2/L'],
    claim: 'E[argStability] <= 2*G*eta*k/n',
    ...changes,
  });

const OF_SGD = {
  norms: true,
  invariant: '|x - y| <= 2*G*eta*k/n',
  step: {
    'nonexpansive-step@drawn(c_k, x, y, eta) when c_k != 1': '1',
    'triangle(1, x - y, -eta, ∇f_{c_k}(x), eta, v_k) when c_k = 1': '1',
    'lipschitz@drawn(c_k, query(k, 1)) when c_k = 1': 'eta',
    'condition when c_k = 1': 'eta',
  },
};
const OF_GD = {
  ...OF_SGD,
  step: {
    'nonexpansive-step(x, y, eta*(1 - 1/n))': '1',
    'triangle(1, x - y - eta*(1 - 1/n)*(∇f(x) - ∇f(y)), -eta/n, u_k, eta/n, v_k)': '1',
    condition: 'eta/n',
  },
};

const outcomeOf = (stated: Theorem) => proveClaim(stated, stated.claims[0], { simplify: false, partial: false });

it.each([
  { proof: OF_SGD, method: 'x+ = x - eta*∇f_i(x)' },
  { proof: OF_GD, method: GD, claim: 'argStability <= 2*G*eta*k/n' },
  { proof: OF_GD, method: gradientDescent },
])('accepts the proof for $method', (changes) => {
  const { status, why } = outcomeOf(stability(changes));
  expect(status, why).toBe('proved');
});

it.each([
  ['half the bound', { claim: 'E[argStability] <= G*eta*k/n' }],
  ['every run', { claim: 'argStability <= 2*G*eta*k/n' }],
  [
    'every run of SGD, as if it were GD',
    { method: stochasticGradientDescent, claim: 'argStability <= 2*G*eta*k/n', proof: OF_GD },
  ],
  ['momentum', { method: 'x+ = x - eta*g(x) + (x - x-)/2' }],
  ['long steps', { where: ['0 < eta <= 3/L'] }],
  ['non-convex losses', { assumes: ['smooth(L)@each', 'lipschitz(G)@each'] }],
  ['ascent', { method: 'x+ = x + eta*∇f_i(x)' }],
  ['a doubled parameter of a named method', { method: gradientDescent({ eta: '2*eta' }), proof: OF_GD }],
])('rejects that proof for %s', (_, changes) => {
  expect(outcomeOf(stability({ proof: OF_SGD, ...changes })).why).toContain('proof in the file was rejected');
});

it.each([
  [{ method: 'x+ = x - eta*∇f(x + eta*∇f(x))' }, /one call/],
  [{ method: 'v+ = v/2 + g(x); x+ = x - eta*v+' }, /one update/],
  [{ method: GD, claim: 'argStability <= |∇f(x)|*eta*k' }, /do not depend on a run/],
  [{ method: GD, claim: 'argStability <= 2*G*eta*k/n when |x| <= G*eta' }, /do not depend on a run/],
  [{ assumes: ['convex@each', 'smooth(L)@each'], claim: 'E[argStability] <= k' }, /lipschitz/],
])('declines %j', (changes, reason) => {
  expect(outcomeOf(stability(changes))).toMatchObject({ failure: 'unsupported', why: expect.stringMatching(reason) });
});

const ofGap = (claim: string, changes: object = {}): Theorem =>
  stability({ method: GD, claim, proof: { ...OF_GD, conclusion: { invariant: 'G' } }, ...changes });

it.each(['E[genGap]', 'E[stability]', 'stability'])('bounds %s by G times the distance', (left) => {
  expect(outcomeOf(ofGap(`${left} <= 2*G^2*eta*k/n`)).status).toBe('proved');
});

it.each([
  ...['genGap', 'E[|genGap|]', 'E[genGap^2]', 'E[3*genGap]', 'E[testLoss]', 'E[excessRisk]', 'E[stability^2]'].map(
    (left) => `${left} <= 2*G^2*eta*k/n`,
  ),
  'E[genGap] >= 2*G^2*eta*k/n',
  'E_k[genGap+] <= 2*G^2*eta*(k + 1)/n',
])('declines %s', (claim) => {
  expect(outcomeOf(ofGap(claim)).why).toContain('only an upper bound on argStability, stability or E[genGap]');
});

it.each([
  ['the next iterate', 'E[genGap+] <= 2*G^2*eta*k/n', {}],
  ['a bound without the factor G', 'E[genGap] <= 2*G*eta*k/n', { proof: OF_GD }],
  ['an event', 'E[genGap] <= 2*G^2*eta*k/n when genGap > 0', {}],
  ['every run of SGD', 'stability <= 2*G^2*eta*k/n', { method: stochasticGradientDescent }],
])('does not prove the bound on the gap for %s', (_, claim, changes) => {
  expect(outcomeOf(ofGap(claim, changes)).status).toBe('not found');
});

it('does not apply a proof to a copy with another method', () => {
  const ascent = method({ title: 'Ascent', steps: 'x+ = x + eta*g(x)' });
  expect(outcomeOf({ ...stability({ proof: OF_SGD }), method: ascent }).status).toBe('not found');
});

it('does not depend on the printout of the theorem', () => {
  const ascent = stability({ proof: OF_SGD, method: 'x+ = x + eta*g(x)' });
  const misprinted = { ...ascent, reading: stability({}).reading };
  expect(outcomeOf({ ...misprinted, coupledRuns: runCoupler(misprinted) }).why).toContain('was rejected');
});

it('gives both runs the same perturbation', () => {
  const stated = stability({ method: smoothOut, where: ['0 < eta <= 2/L', 'a >= 0'] });
  const coupled = stated.coupledRuns!(stated, stated.claims[0]).method!.checked!;
  const rule = new TextPrinter(coupled.notation, () => false).rule(coupled).join('; ');
  expect(rule).toMatch(/\(x_k \+ a\*\(2\*u_k - 1\)\).*\(y_k \+ a\*\(2\*u_k - 1\)\)/);
});

it.each([
  ['the coupled runs', 'c', 'E[|x - y|] <= 2*G*eta*k/n', 'proved'],
  ['independent indices', 'e', 'E[|x - y|] <= 2*G*eta*k/n', 'not found'],
  ['the second moment', 'c', 'E[|x - y|^2] <= (2*G*eta*k/n)^2', 'not found'],
])('judges the proof for two explicit runs, with %s', (_, index, claim, status) => {
  const draws = [...new Set(['c', index])].map((name) => `${name} ~ 1..n`);
  const updates = ['x+ = x - eta*∇f_c(x)', `y+ = y - eta*(v if c = 1 else ∇f_${index}(y))`];
  const assumes = ['finite-sum(n)', 'convex@each', 'smooth(L)@each', 'lipschitz(G)@each'];
  const rule = ['y0 = x0', ...draws, 'any v: |v| <= G', ...updates];
  expect(outcomeOf(stability({ assumes, method: rule, claim, proof: OF_SGD })).status).toBe(status);
});
