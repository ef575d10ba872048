/** Tests that a condition is recognized in any arrangement, and that a near miss is not. */

import { expect, it } from 'vitest';
import { describeProperty } from '../../../../src/model/reader/assumptions/assumptions.ts';
import { definedProperty } from '../../../../src/model/reader/assumptions/namedAssumptions.ts';

it.each([
  ['|∇f(x) - ∇f(y)|/|x - y| <= 1/b', 'smooth(1/b)'],
  ['|∇f(x) - ∇f(y)|^2 <= L*|x - y|', 'holder-smooth(sqrt(L), 1/2)'],
  ['sqrt(f(x) - f*) <= c*|∇f(x)|', 'pl(1/(2*c^2))'],
  ['f(y) >= f(x) + <∇f(x), y - x> - a*|y - x|^2', 'weakly-convex(2*a)'],
  ['E[|g(x) - ∇f(x)|^p]^(2/p) <= s', 'noise-moment(p, sqrt(s))'],
  ['E[|g(x) - ∇f(x)|^2] <= s^2*(1 + |∇f(x)|^2)', 'variance-growth(0, s^2, s^2)'],
  ['E[|C(v) - v|^2] <= (1 - 1/r)*|v|^2', 'contraction(1/r)'],
])('reads %s as %s', (text, name) => expect(describeProperty(definedProperty(text)!)).toBe(name));

it.each([
  '|∇f(x) - ∇f(y)| <= L*|x - y|^L',
  '|∇f(x) - ∇f(y)| <= L*|x - y|^2',
  '|∇f(x) - ∇f(y)| <= -L*|x - y|',
  '|∇f(x) + ∇f(y)| <= L*|x - y|',
  '|∇f(x) - ∇f(y)| <= L*|x - y|_1',
  'f(y) <= f(x) + <∇f(x), y - x> + L/2*|y - x|^2',
  'E[|g(x) - ∇f(x)|]^2 <= s^2',
  'E[|g(x) - ∇f(x)|^4] <= s^4',
  '|E[g(x)] - ∇f(x)|^2 <= s^2',
  'E[|C(v) - v|^2] <= q*|v|^2',
])('gives %s no name', (text) => expect(definedProperty(text)).toBeUndefined());
