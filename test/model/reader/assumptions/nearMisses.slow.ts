/** Tests that no definition of the library is recognized after one of its tokens has changed. */

import { expect, it } from 'vitest';
import { BoundlabError } from '../../../../src/common/errors.ts';
import { assumptions } from '../../../../src/model/library/assumptions.ts';
import { isCondition } from '../../../../src/model/problems/assumption.ts';
import { namedAssumption } from '../../../../src/model/reader/assumptions/namedAssumptions.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';

const REPLACEMENTS: Readonly<Record<string, readonly string[]>> = {
  x: ['x0', 'x*', 'y'],
  y: ['x0', 'x*', 'x'],
  x0: ['x*', 'x', 'y'],
  'x*': ['x0', 'x', 'y'],
  'f*': ['0', 'f(x0)'],
  '<=': ['>=', '=', '<'],
  '>=': ['<=', '=', '>'],
  '=': ['<=', '>='],
  '+': ['-'],
  '-': ['+'],
  '*': ['/'],
  '/': ['*'],
  0: ['1'],
  1: ['2'],
  2: ['1', '3'],
  f: ['f_i', 'h'],
  f_i: ['f'],
  mean_i: ['sum_i', 'max_i'],
};

/** Replaces each token on its own, and all occurrences of a token together. */
function mutantsOf(text: string): string[] {
  const tokens: string[] = text.match(/[xf]\*|\w+|[<>]=|./g) ?? [];
  const mutants = tokens.flatMap((token, position) =>
    (REPLACEMENTS[token] ?? []).flatMap((replacement) => [
      tokens.with(position, replacement),
      // A bound point with another name is no change.
      ...(replacement === 'y' && token === 'x' ? [] : [tokens.map((other) => (other === token ? replacement : other))]),
    ]),
  );
  return [...new Set(mutants.map((mutant) => mutant.join('')))];
}

function recognize(text: string): string | undefined {
  try {
    const name = namedAssumption(text);
    return isCondition(name) ? undefined : name;
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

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

const definitions = Object.values(assumptions)
  .flatMap(({ holds = [] }) => holds.map((condition) => condition.holds.span.source.text))
  .filter(recognize);

it('recognizes the definitions themselves', () => {
  expect(definitions).not.toHaveLength(0);
});

it('recognizes no near miss of a definition', () => {
  const matches = definitions.flatMap((text) =>
    mutantsOf(text).filter((mutant) => recognize(mutant) === recognize(text)),
  );
  expect([...new Set(matches)].sort()).toEqual(EQUIVALENT.toSorted());
});

it('prints a condition that opens and closes like the call of a property', () => {
  const where = ['f_i(x) + <∇f(x), y - x> <= f(y)'];
  const defined = theorem({ method: 'x_{k+1} = x_k - ∇f(x_k)', where, claim: 'f(x_k) <= f(x_0)' });
  expect(defined.reading().join('\n')).toContain(where[0]);
});

it('reads a theorem that assumes a near miss back from its reading', { tags: 'release' }, () => {
  const theorems = definitions.flatMap(mutantsOf).flatMap((text) => {
    try {
      return theorem({ method: 'x_{k+1} = x_k - ∇f(x_k)', where: [text], claim: 'f(x_k) <= f(x_0)' });
    } catch (error) {
      if (error instanceof BoundlabError) return [];
      throw error;
    }
  });
  expect(theorems.length).toBeGreaterThan(200);
  expect(
    theorems.flatMap((defined) => roundTripChanges(defined).map((change) => `${defined.reading()[1]}: ${change}`)),
  ).toEqual([]);
});
