import { expect, it } from 'vitest';
import { check } from '../../../../src/engines/check/check.ts';
import { library } from '../../../support/library.ts';
import { stated } from '../../../support/stated.ts';

const unguarded = (claim: string): readonly string[] => {
  const {
    id,
    theorem,
    library: all,
  } = stated({
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: 'x+ = x - ∇f(x)/L',
    claim,
  });
  return check(id, theorem, all, { skip: ['proof'] }).claims[0].insensitiveConstants ?? [];
};

it('names each numeric constant of a bound that could be reduced without failing a test', () => {
  expect(unguarded('f(x) - f* <= L*D^2/(4*k + 2)')).toEqual([]);
  expect(unguarded('f(x) - f* <= 9*L*D^2/(4*k + 2)')).toEqual(['9', '4', '2']);
  expect(unguarded('f(x) - f* <= L*D^2/2')).toEqual([]);
});

it('reports nothing if only sampling could decide', () => {
  const {
    id,
    theorem,
    library: all,
  } = stated({
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
    method: 'x+ = x - g(x)/L',
    claim: 'E[|∇f(x)|^2] <= 1000*(L*(f(x0) - f*) + sigma2)',
  });
  expect(check(id, theorem, all, { skip: ['worstCase', 'proof'] }).claims[0]).toMatchObject({ verdict: 'holds' });
  expect(check(id, theorem, all, { skip: ['worstCase', 'proof'] }).claims[0].insensitiveConstants).toBeUndefined();
});

it('does not report a constant that the exact worst case determines', () => {
  const id = 'gd/convex-last-iterate-exact';
  expect(check(id, library.theorems[id], library, { skip: ['proof'] }).claims[0].insensitiveConstants).toBeUndefined();
});
