/** Tests the descriptions of the symbols in a displayed claim. */

import { expect, it } from 'vitest';
import { resolveTheorem, type TheoremInput } from '../../../src/api/handbook.ts';
import { defineSymbols } from '../../../src/engines/reproduce/bound/claimSymbols.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';

function listSymbols(input: TheoremInput): string[] {
  const loaded = resolveTheorem(input, {}, []);
  return defineSymbols(theoremUnderTest(loaded.id, loaded.theorem, loaded.library), loaded.theorem.claims[0]);
}

it.each(['rho', 'beta', 'delta'])('does not guess the meaning of a user’s parameter %s', (name) => {
  const mine = theorem({
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: `x+ = x - ${name}*∇f(x)/L`,
    where: [`0 < ${name} <= 1`],
    claim: `gap <= L*D^2/(4*${name}*k + 2)`,
  });
  expect(listSymbols(mine)).toEqual(expect.arrayContaining([`${name}: parameter`, 'k: iteration']));
});

it('keeps the standard meaning in the handbook', () => {
  expect(listSymbols('gd/pl-linear')).toContain('eta: step size');
});

it('does not describe a parameter by its own name', () => {
  const mine = theorem({ parameters: { n: '1..4', z: '[0, 1]^n' }, claim: '|z|^2 <= n' });
  expect(listSymbols(mine)).toEqual(['z: parameter', 'n: parameter']);
});
