/** Tests that oracle calls select the scenarios, and that the letter of an operator does not change a statement. */

import { expect, it } from 'vitest';
import { textsOf } from '../../../../src/model/problems/assumption.ts';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';
import { verdictWithoutSearch } from '../../../support/verdictWithoutSearch.ts';

const define = (method: string, assumes: string[], claim: string, where: string[] = []) =>
  theoremFromJson({ method, assumes, claim, where });

/** Expects that a bound holds, that half of it does not, and that the reading names no capability. */
function expectBound(method: string, assumes: string[], claim: string): readonly string[] {
  const theorem = define(method, assumes, claim);
  const { inferred } = theorem;
  expect([...inferred, ...theorem.reading()].join()).not.toMatch(/proximable|splittable|resolvable|minimizable/);
  expect(verdictWithoutSearch(theorem)).toBe('holds');
  expect(verdictWithoutSearch(define(method, assumes, `${claim}/2`))).toBe('violated');
  return inferred;
}

const CLOSER = '|x+ - x*| <= |x - x*|';
const LETTERS = ['A', 'B', 'T'];

it.each(LETTERS)('finds the resolvent and the zero of a monotone operator %s', (name) => {
  expect(expectBound(`x+ = prox(2*${name}, x)`, ['monotone'], CLOSER)).toEqual(['zero']);
});

it.each(LETTERS)('finds the fixed point of a nonexpansive map %s', (name) => {
  const method = `x+ = (x + ${name}(x))/2`;
  expect(expectBound(method, [`nonexpansive@${name}`], CLOSER)).toEqual(['fixed-point']);
  expectBound(method, ['nonexpansive'], `|x - ${name}(x)| <= |x0 - ${name}(x0)|`);
});

it.each(LETTERS)('rejects x* if the method and the class of %s suggest different solutions', (name) => {
  expect(() => define(`x+ = x - ${name}(x)/2`, ['nonexpansive'], CLOSER)).toThrow('a zero or a fixed point');
  expect(() => define(`x+ = ${name}(x)`, ['cocoercive(beta)'], CLOSER)).toThrow('a zero or a fixed point');
  expect(textsOf(define(`x+ = x - ${name}(x)/2`, ['nonexpansive', 'zero'], CLOSER).assumptions)).toEqual([
    'nonexpansive@A',
    'zero',
  ]);
});

// Giselsson and Boyd (2017), Theorem 2.
it('takes separate proximal steps on f and h', () => {
  const method =
    'any v0; p = prox(h/L, x); x+ = x + prox(f/L, 2*p - x) - p; u = prox(h/L, v); v+ = v + prox(f/L, 2*u - v) - u';
  const claim = '|x+ - v+| <= |x - v|/(1 + mu/L)';
  expect(expectBound(method, ['L-smooth', 'strongly-convex(mu)'], claim)).toEqual(['composite']);
});

it('does not list the linear minimizer as an assumption', () => {
  const theorem = define('x+ = (x + lmo(∇f(x)))/2', ['convex'], 'gap >= 0');
  expect(textsOf(theorem.assumptions)).toContain('linearly-minimizable');
  expect(theorem.inferred).toEqual(['constrained']);
});

it.each([
  ['h', 'weakly-convex(rho)@h'],
  ['r', 'weakly-convex(rho)@r'],
  ['h', 'smooth(M)@h'],
  ['h', 'h(y) >= h(x) + <∇h(x), y - x> - rho/2*|y - x|^2'],
  ['h', 'h((x + y)/2) <= max(h(x), h(y))'],
  ['h', 'f((x + y)/2) + h((x + y)/2) <= (f(x) + h(x) + f(y) + h(y))/2'],
])('does not take %s to be convex under %s', (name, assumption) => {
  const method = `x+ = prox(${name}/L, x - ∇f(x)/L)`;
  const assumes = ['convex', 'L-smooth', assumption];
  expect(() => define(method, assumes, CLOSER, name === 'h' ? [] : [`F = f + ${name}`])).toThrow('only a convex term');
});

it.each(['h', 'r'])('reads convex@%s as a composite problem, which the scenarios can test', (name) => {
  const theorem = define(`x+ = prox(${name}/L, x - ∇f(x)/L)`, ['convex', 'L-smooth', `convex@${name}`], CLOSER, [
    `F = f + ${name}`,
  ]);
  expect(textsOf(theorem.assumptions)).toEqual(['convex', 'smooth(L)', 'composite']);
  expect(theorem.inferred ?? []).toEqual([]);
});
