/** Tests that terms which cancel in a claim do not make a correct PEP look infeasible. */

import { expect, it } from 'vitest';
import { check } from '../../../src/api/check.ts';
import { verdictStatus } from '../../../src/api/verdictStatus.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';

const checked = (claim: string) =>
  check(theorem({ assumes: ['smooth(L)', 'convex'], method: 'x+ = x - eta*∇f(x)', where: ['0 < eta <= 1/L'], claim }), {
    quick: true,
  });

it('passes a step of the descent lemma that is tight at eta = 1/L', () => {
  const claim = 'f(x) - eta*|∇f(x)|^2 + L*eta^2/2*|∇f(x)|^2 <= f(x) - eta/2*|∇f(x)|^2';
  expect(verdictStatus(checked(claim))).toBe('as expected');
});

it('finds no error in the PEP of an identity', () => {
  const claim = 'f(x) - eta*|∇f(x)|^2 + eta/3*|∇f(x)|^2 <= f(x) - 2*eta/3*|∇f(x)|^2';
  expect(verdictStatus(checked(claim))).toBe('as expected');
});

it('refutes a slightly larger decrease', () => {
  const claim = 'f(x) - eta*|∇f(x)|^2 + L*eta^2/2*|∇f(x)|^2 <= f(x) - 0.5001*eta*|∇f(x)|^2';
  expect(checked(claim).verdict).toBe('violated');
});
