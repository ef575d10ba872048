/** The costly cases of upperCurvature.slow.ts. */
import { expect, it } from 'vitest';
import { check, theorem } from '../../../src/index.ts';

it.each([
  ['L', '|∇f(u) - ∇f(v)| <= L*|u - v|', 'violated'],
  ['L', '<∇f(u) - ∇f(v), u - v> <= L*|u - v|^2', 'holds'],
  ['L', '<∇f(u) - ∇f(v), u - v> <= 0.9*L*|u - v|^2', 'violated'],
  ['3 L', '<∇f(u) - ∇f(v), u - v> <= 3*L*|u - v|^2', 'holds'],
])('with the bound %s, %s: %s', (bound, claim, expected) => {
  const { verdict } = check(theorem({ assumes: [`\\nabla^2 f(u) \\preceq ${bound} I`], claim }), { quick: true });
  expect(verdict).toBe(expected);
});
