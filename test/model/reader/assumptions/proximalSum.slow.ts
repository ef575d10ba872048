/** `prox(eta*f, x)` is the step on f alone, and the step on the sum is written with the sum. */

import { expect, it } from 'vitest';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';
import { verdictWithoutSearch } from '../../../support/verdictWithoutSearch.ts';

// Taylor, Hendrickx and Glineur (2017), Theorem 4.1.
const RATE = 'f(x) + h(x) - f(x*) - h(x*) <= D^2/(4*eta*k) when k >= 1';
const define = (method: string, assumes: string[], claim = RATE) =>
  theoremFromJson({ method, assumes: ['convex', ...assumes], where: ['eta > 0'], claim });

it('does not reduce h by a step on f', () => {
  expect(verdictWithoutSearch(define('x+ = prox(eta*f, x)', ['composite']))).toBe('violated');
});

it.each([
  ['x+ = prox(eta*(f + h), x)', []],
  ['x+ = prox((h + f)*eta, x)', ['composite']],
  ['x_{k+1} = \\operatorname{prox}_{\\eta(f + h)}(x_k)', ['constrained']],
])('has the rate of the proximal point method for %s', (method, assumes) => {
  expect(define(method, assumes).reading()[0]).toContain('prox(eta*(f + h), x_k)');
  expect(verdictWithoutSearch(define(method, assumes))).toBe('holds');
  expect(verdictWithoutSearch(define(method, assumes, RATE.replace('4*eta', '40*eta')))).toBe('violated');
});

it.each([
  ['x+ = prox(eta*f, x)', ['constrained'], 'gap <= Delta'],
  ['x+ = proj(prox(eta*f, x))', [], 'gap <= Delta'],
  ['x+ = x - eta*∇f(x+)', ['composite'], 'gap <= Delta'],
  ['x+ = argmin_u (f(u) + |u - x|^2/(2*eta))', ['bounded-set(R)'], 'gap <= Delta'],
  ['x+ = prox(eta*h, x - eta*∇f(x))', ['L-smooth'], '|x - prox(eta*f, x)| <= D'],
])('refuses %s under %s, where only the step on the sum is known', (method, assumes, claim) => {
  expect(() => define(method, assumes, claim)).toThrow('this proximal step is on f alone');
});
