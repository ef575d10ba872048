/** The letter μ implies strong convexity only if the statement gives it no other meaning. */

import { expect, it } from 'vitest';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';

const defaultsOf = (method: string, assumes: string[], where: string[], claim: string): string =>
  theoremFromJson({ method, assumes, where, claim }).inferred.join();

const DESCENT = 'x+ = x - ∇f(x)/L';
const SMALL_GRADIENT = '|∇f(x)|^2 <= 2*L*(f(x0) - mu)/k when k >= 1';

it.each([
  ['a lower bound of f', DESCENT, ['L-smooth', 'f(x) \\ge \\mu'], [], SMALL_GRADIENT],
  ['a lower bound of f*', DESCENT, ['L-smooth'], ['mu <= f*'], SMALL_GRADIENT],
  ['a step size', 'x+ = x - mu*∇f(x)', ['convex', 'L-smooth'], [], 'gap <= D^2/(2*mu*k)'],
])('assumes nothing for %s', (_, ...statement) => {
  expect(defaultsOf(...statement)).not.toContain('strongly-convex');
});

it.each(['m+ = mu*m + ∇f(x); x+ = x - m+/L', 'x+ = x - (∇f(x) + mu*x)/L'])(
  'asks for the range of μ in %s',
  (method) => {
    expect(() => defaultsOf(method, ['L-smooth'], [], 'gap <= Delta')).toThrow('"mu" is not defined');
  },
);

it.each([
  [DESCENT, 'gap <= (1 - mu/L)^k*Delta'],
  ['x+ = x - 2/(L + mu)*∇f(x)', 'dist <= D'],
  ['x+ = x - ∇f(x)/(mu*(k + 1))', 'dist <= D'],
])('is the constant of strong convexity in %s with %s', (method, claim) => {
  expect(defaultsOf(method, ['L-smooth'], [], claim)).toContain('strongly-convex(mu)');
});
