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
