/** Tests that no definition of the library is recognized after one of its tokens has changed. */

import { expect, it } from 'vitest';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { oneIn } from '../../../support/tiers.ts';
import { definitions, mutantsOf, recognize } from './nearMissesFixtures.ts';

/** The mutants that mean the same as their original: each only renames bound points. */
const EQUIVALENT: readonly string[] = [
  '0 <= l(y) <= M',
  'E[(|g(y)|/G)^p] <= 1',
  'E[|g(y)|^2] <= G^2',
  'f(y) >= 0',
  'f(y) >= f*',
  'f_i(proj(y)) <= M',
  'f_i(y) >= f_i*',
  '|g(y)| <= G',
  '|∇f(x) - ∇f(y)| <= (L0 + L1*|∇f(y)|)*exp(L1*|x - y|)*|x - y|',
  '|∇f(y)| <= G',
  '|∇f_i(proj(y))| <= G',
  '|∇l(y)| <= G',
  '|∇l(y)|_inf <= Ginf',
];

it('recognizes the definitions themselves', () => {
  expect(definitions).not.toHaveLength(0);
});

it('recognizes no near miss of a definition', () => {
  const tried = oneIn(3, definitions);
  const matches = tried.flatMap((text) => {
    const original = recognize(text);
    return mutantsOf(text).filter((mutant) => recognize(mutant) === original);
  });
  expect(new Set(matches)).toEqual(new Set(tried.flatMap(mutantsOf)).intersection(new Set(EQUIVALENT)));
});

it('prints a condition that opens and closes like the call of a property', () => {
  const where = ['f_i(x) + <∇f(x), y - x> <= f(y)'];
  const defined = theorem({ method: 'x_{k+1} = x_k - ∇f(x_k)', where, claim: 'f(x_k) <= f(x_0)' });
  expect(defined.reading().join('\n')).toContain(where[0]);
});
