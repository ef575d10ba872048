import { theorem } from 'boundlab';
import { expect, it } from 'vitest';
import { parseFormula } from '../../../../src/language/check/formula.ts';
import { comparer } from '../../../../src/model/simulation/compare/compare.ts';
import { floatField as A } from '../../../../src/numerics/spaces/float64.ts';

const [claim] = theorem({
  assumes: ['convex', 'minimizer'],
  method: 'x+ = x - ∇f(x)',
  claim: 'gap <= gradNorm*dist',
}).claims;

it.each([
  [-Infinity, Number.NaN, 'skipped'],
  [Infinity, Number.NaN, 'skipped'],
  [Infinity, 1, 'undefined'],
])('a run that overflows to %d, with a bound of %d, is %s', (left, right, outcome) => {
  const scope = { gap: A.of(left), gradNorm: A.of(right), dist: A.of(1) };
  expect(comparer(claim, A, 'claim').compare(scope.gap, scope.gradNorm, scope, 0).outcome).toBe(outcome);
});

it.each([
  [Infinity, 'skipped'],
  [4, 'undefined'],
])('a run that gives NaN, with a bound over a sequence at %d, is %s', (sequence, outcome) => {
  const scope = { gap: A.of(Number.NaN), A: A.of(sequence) };
  const { compare } = comparer({ ...claim, right: parseFormula('1/A') }, A, 'claim');
  expect(compare(scope.gap, A.of(1 / sequence), scope, 0).outcome).toBe(outcome);
});

it.each([
  [0, 'skipped'],
  [1, 'undefined'],
])('0/0 with an infinite bound, after %d steps, is %s', (k, outcome) => {
  const scope = { gap: A.of(Number.NaN), k: A.of(k) };
  const { compare } = comparer({ ...claim, right: parseFormula('1/(k*(k - 1))') }, A, 'claim');
  expect(compare(scope.gap, A.of(Infinity), scope, 0).outcome).toBe(outcome);
});

it('a gap of minus infinity does not count as satisfying the bound', () => {
  const scope = { gap: A.of(-Infinity), D: A.of(1) };
  const { compare } = comparer({ ...claim, right: parseFormula('D') }, A, 'claim');
  expect(compare(scope.gap, scope.D, scope, 0).outcome).toBe('undefined');
});
