/** Tests claims under an upper bound on the Hessian that has no lower bound. */

import { expect, it } from 'vitest';
import { check, theorem } from '../../../src/index.ts';
import { oneIn } from '../../support/tiers.ts';

it.each(oneIn(2, [2, 4]))(
  'discards a problem whose estimate of L is wrong at the failing points, with seed %i',
  (seed) => {
    const lemma = theorem({ assumes: ['\\nabla^2 f(u) \\preceq L I'], claim: '<∇f(u) - ∇f(v), u - v> <= L*|u - v|^2' });
    expect(check(lemma, { quick: true, seed }).verdict).toBe('holds');
  },
);

it.each([
  ['L', '|∇f(u) - ∇f(v)| <= L*|u - v|', 'violated'],
  ['L', '<∇f(u) - ∇f(v), u - v> <= L*|u - v|^2', 'holds'],
  ['L', '<∇f(u) - ∇f(v), u - v> <= 0.9*L*|u - v|^2', 'violated'],
  ['3 L', '<∇f(u) - ∇f(v), u - v> <= 3*L*|u - v|^2', 'holds'],
])('with the bound %s, %s: %s', (bound, claim, expected) => {
  const { verdict } = check(theorem({ assumes: [`\\nabla^2 f(u) \\preceq ${bound} I`], claim }), { quick: true });
  expect(verdict).toBe(expected);
});
