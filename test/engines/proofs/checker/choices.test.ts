/** Tests that a proof is only accepted if the conditions of the `any` lines can be met in every run. */
import { expect, it } from 'vitest';
import { checkClaim } from '../../../../src/engines/proofs/prove.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

function outcomeOf(choice: string, claim: string) {
  const defined = theorem({
    assumes: ['smooth(L)', 'additive-noise(sigma2)'],
    method: `${choice}; x+ = x + v + 0*g(x)`,
    claim: `${claim} when k = 1`,
    proof: { conclusion: { 'condition(0)': '1' } },
  } as never);
  return checkClaim(defined, defined.claims[0]);
}

it.each([
  ['any v: |v| <= L', '|x - x0|^2 <= L^2'],
  ['any v; L^2 >= |v|^2', '|x - x0|^2 <= L^2'],
  ['any v: |v + ∇f(x)|^2 <= |∇f(x)|^2/4 + 1', '|x - x0 + ∇f(x0)|^2 <= |∇f(x0)|^2/4 + 1'],
  ['any u, v: |u| <= 1 and |v - u| <= 1', '|x - x0|^2/2 <= 2'],
  ['i = 1..2; z_i = ∇f(x); any v: |v|^2 <= mean_j |z_j|^2', '|x - x0|^2 <= |∇f(x0)|^2'],
])('accepts %s', (choice, claim) => {
  expect(outcomeOf(choice, claim)).toMatchObject({ status: 'proved' });
});

it.each([
  ['any v: |v|^2 <= -1', '|x - x0|^2 <= -1'],
  ['any v; |v|^2 <= -1', '|x - x0|^2 <= -1'],
  ['any v: |v|^2 <= 1 - |∇f(x)|^2', '|∇f(x0)|^2 <= 1'],
  ['any v: |v - (v + ∇f(x))|^2 <= 0', '|∇f(x0)|^2 <= 0'],
  ['any v; u = v + ∇f(x); |v - u|^2 <= 0', '|∇f(x0)|^2 <= 0'],
  ['any v: |v|^2 <= 0 and |v - ∇f(x)|^2 <= 0', '|∇f(x0)|^2/2 <= 0'],
  ['c ~ 1..2; any v: |v|^2 <= (1 if c = 1 else -3)', 'E[|x - x0|^2] <= -1'],
  ['u = g(x) - ∇f(x); any v: |v|^2 <= sigma2/2 - |u|^2', 'E[|x - x0|^2] <= -sigma2/2'],
  ['u = g(x) - ∇f(x); any v: |v|^2 <= <u, ∇f(x)>', 'E[|x - x0|^2] <= 0'],
  ['any v: |v - g(x)|^2 <= 0', 'E[|x - x0 - ∇f(x0)|^2] <= 0'],
])('refuses %s', (choice, claim) => {
  const why = expect.stringContaining('is not seen to have a solution in every run');
  expect(outcomeOf(choice, claim)).toEqual({ status: 'refused', why });
});
