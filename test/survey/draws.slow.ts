/** Tests that the random problems of the survey's results can fail a claim, and that their count can fail too. */
import { expect, it } from 'vitest';
import { testOnRandomProblems } from '../../src/engines/check/randomProblems.ts';
import { theorem } from '../../src/index.ts';
import { theoremUnderTest } from '../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../support/library.ts';
import { testDraws } from './results.ts';

function onGradientDescent(claim: string) {
  const definition = theorem({ assumes: ['convex', 'smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L', claim });
  return [theoremUnderTest('mine', definition, library), definition.claims[0]] as const;
}

it('fails a false claim without any example', () => {
  expect(() => testDraws(...onGradientDescent('gap <= L*D^2/(k + 1)^4'))).toThrow('violated');
});

it('draws the problems that satisfy a narrow condition', () => {
  expect(() => testDraws(...onGradientDescent('gap <= L*D^2/(k + 1)^4 when 2 < L and L < 2.5'))).toThrow('violated');
});

it('counts no draw on which the condition of the claim is false', () => {
  const claim = onGradientDescent('gap <= L*D^2 when k >= 1000');
  expect(testOnRandomProblems(...claim, { seed: 1, count: 1 })).toEqual({ decided: 0 });
});

it('fails a claim with too few different problems, however often they are drawn', () => {
  const definition = theorem({ where: ['a ∈ {1, ..., 3}'], claim: 'a <= 3' });
  const underTest = theoremUnderTest('mine', definition, library);
  expect(() => testDraws(underTest, definition.claims[0])).toThrow('Too few random problems');
});
