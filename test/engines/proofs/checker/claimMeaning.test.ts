/** Claims whose meaning a proof could change: the scope of expectations, rounded numbers, and chains. */
import { expect, it } from 'vitest';
import { prove } from '../../../../src/api/prove.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { explainProof } from '../../../../src/output/format/proof.ts';

const RANDOM_WALK = {
  assumes: ['smooth(L)', 'additive-noise(sigma2)'],
  method: 'x_{k+1} = x_k + (g(x_k) - ∇f(x_k))/L',
  proof: { from: 1, history: 1 },
};
const GD = { assumes: ['convex', 'smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L', proof: {} };

const proved = (spec: object) => prove(theorem(spec as never));

it.each([
  ['2*E[|x - x0|^2] <= E[|x - x0|^2] + |x - x0|^2', 'outside the expectation'],
  ['E[|x+ - x0|^2] <= E[|x - x0|^2]/2 + |x - x0|^2/2 + sigma2/L^2', 'outside the expectation'],
  ['E[f(x)*E[f(x)]] >= E[f(x)^2]', 'inside another one'],
  ['E[|x_{k+1} - x_k|^2] <= |x_{k+1} - x_k|^2', 'outside the expectation'],
  ['E_k[|x_k - x_{k-1}|^2] <= sigma2/L^2', 'already known'],
  ['E[|x_k - x_{k-1}|^2 | x_k] <= sigma2/L^2', 'already known'],
  ['sum_{j<k} 1e-400*|∇f(x_j)|^2 <= sum_{j<k} 0*|∇f(x_j)|^2', 'range of floating-point numbers'],
])('rejects the claim %s', (claim, message) => {
  expect(() => proved({ ...RANDOM_WALK, claim })).toThrow(message);
});

it.each(['E_k', 'E'])('proves a claim about one step that is written with %s', (mean) => {
  const claim = `${mean}[|x_{k+1} - x_0|^2] <= |x_k - x_0|^2 + sigma2/L^2`;
  expect(proved({ ...RANDOM_WALK, claim }).status).toBe('proved');
});

it.each(['x_k', 'F_k'])('proves a claim about one step that is conditional on %s', (given) => {
  const claim = `E[|x_{k+1} - x_0|^2 | ${given}] <= |x_k - x_0|^2 + sigma2/L^2`;
  expect(proved({ ...RANDOM_WALK, claim }).status).toBe('proved');
});

it.each([
  ['E[|x_{k+1} - x_{k-1}|^2 | x_k]', 'conditional on x_k alone'],
  ['E[|x_{k+1} - x_0|^2 | x_{k-1}]', 'conditional on x_{k-1} alone'],
  ['E[|x_{k+1} - x_0|^2 | x_{k+1}]', 'already known'],
  ['E[|x_{k+1} - x_0|^2 | x_k, x_{k+1}]', 'not the run up to some step'],
  ['E[|x_{k+1} - x_0|^2 | f_k]', 'conditional on f_k alone'],
  ['E[|x_{k+1} - x_0|^2 | F_{<k}]', 'not the run up to some step'],
  ['E_{k-1}[|x_{k+1} - x_0|^2]', 'averages over a step on which the terms outside it depend'],
])('refuses the condition of %s', (mean, message) => {
  expect(() => proved({ ...RANDOM_WALK, claim: `${mean} <= |x_k - x_0|^2 + sigma2/L^2` })).toThrow(message);
});

it('does not prove a claim with a term of the last step outside its conditional expectation', () => {
  expect(proved({ ...RANDOM_WALK, claim: 'E_k[|x_{k+1} - x_k|^2] <= |x_{k+1} - x_k|^2' }).status).toBe('not found');
});

it('proves a claim for choices that are exact', () => {
  expect(proved({ ...GD, parameters: { h: '{0.1, 1/4}' }, claim: '4*h*|∇f(x)|^2 <= |∇f(x)|^2' }).status).toBe('proved');
});

it('names the links of a chain that it did not examine', () => {
  const result = proved({ ...GD, proof: undefined, claim: 'gap+ <= gap <= L*D^2/(100*k + 2)' });
  expect(explainProof(result)).toMatch(/Not examined +the claim with index 1/);
});

it('prints a fixed horizon as an equation', () => {
  const { region } = proved({ ...GD, parameters: { T: '1' }, claim: '|∇f(x)|^2 <= 2*|∇f(x)|^2' });
  expect(region).toContain('T = 1');
});
