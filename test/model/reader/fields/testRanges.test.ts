/** Tests that `parameters` are the hypotheses of a theorem, and `testRanges` only what tests draw from. */
import { describe, expect, test } from 'vitest';
import { library } from '../../../../src/api/handbook.ts';
import { checkClaim } from '../../../../src/engines/proofs/prove.ts';
import { validateAblation } from '../../../../src/engines/testing/audit/validateAblation.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import type { Rules } from '../../../../src/model/reader/fields/theoremSpec.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { drawTestCase } from '../../../../src/model/simulation/cases/generateTestCase.ts';
import { scenarioCombinations } from '../../../../src/model/simulation/cases/scenarioCombinations.ts';
import { completeTestCase } from '../../../../src/model/simulation/cases/userTestCase.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { statementOf } from '../../../../src/model/simulation/text/statementData.ts';
import { statementMarkdown } from '../../../../src/output/statement/markdown.ts';

const descent = (parameters: Rules, testRanges?: Rules): Theorem =>
  theorem({
    assumes: ['smooth(L)', 'bounded-below'],
    method: 'x+ = x - eta*∇f(x)',
    parameters: { ...parameters, eta: 'h/L' },
    ...(testRanges && { testRanges }),
    claim: 'gap <= Delta',
  });

const run = (parsed: Theorem, params: Record<string, number>) =>
  completeTestCase(theoremUnderTest('t', parsed, library), { params }, 1).parameters;

function draws(parsed: Theorem): Readonly<Record<string, number>>[] {
  const underTest = theoremUnderTest('t', parsed, library);
  return Array.from(
    { length: 30 },
    (_, i) => drawTestCase(underTest, scenarioCombinations(underTest)[0], 1, i).parameters,
  );
}

describe('a test range', () => {
  const parsed = descent({ T: '2..inf', h: '(0, ∞)', m: '2..∞' }, { T: '2..5', h: '[0.1, 1]', m: '{2, 3}' });

  test('determines the draws, which the hypothesis does not change', () => {
    expect(draws(parsed)).toEqual(draws(descent({ T: '2..5', h: '[0.1, 1]', m: '{2, 3}' })));
  });

  test('does not restrict a run, but the hypothesis does', () => {
    expect(run(parsed, { T: 100, h: 7, m: 50 })).toMatchObject({ T: 100, h: 7, m: 50 });
    expect(() => run(parsed, { h: 0 })).toThrow('h = 0, not in (0, inf)');
    expect(() => run(parsed, { m: 4.5 })).toThrow('not an integer in [2, inf)');
    expect(() => run(parsed, { T: 1 })).toThrow('T = 1, not in 2..inf');
    expect(() => run(descent({ T: '1..5', h: '(0, 1]' }), { T: 6 })).toThrow('T = 6, not in 1..5');
  });

  test('is stated separately from the hypotheses', () => {
    expect(statementOf('t', parsed, library)).toMatchObject({
      parameters: ['h in (0, inf)', 'm in [2, inf), integer', 'eta = h/L', 'T >= 2'],
      testRanges: ['h in [0.1, 1]', 'm in {2, 3}', 'T in 2..5'],
    });
    expect(statementMarkdown({ theorem: parsed, library })).toContain('$h > 0$, $m \\in \\{2, 3, \\dots\\}$');
  });

  test('of a size of data is not stated as given', () => {
    const parameters = { d: '1..inf', x: '[-1, 1]^d' };
    const { given } = theorem({ parameters, testRanges: { d: '1..3' }, claim: '|x|_inf <= |x|' });
    expect(given).toContain('d in 1..inf');
  });

  test('is not what an ablation must violate', () => {
    const narrow = descent({ h: '(0, 2]' }, { h: '(0, 1]' });
    const underTest = theoremUnderTest('t', narrow, library);
    const { objective } = drawTestCase(underTest, scenarioCombinations(underTest)[0], 1, 0).instance;
    const ablationAt = (h: number) => ({
      drops: 'h',
      why: 'long steps',
      on: {
        objective: { scenario: library.scenarios[objective!.scenario], instance: objective!.instance },
        parameters: { h, T: 1 },
      },
    });
    expect(validateAblation(underTest, ablationAt(1.5))).toMatch('removes nothing');
    expect(validateAblation(underTest, ablationAt(3))).toBeUndefined();
  });

  test('is not enough for a proof', () => {
    const status = (parsed: Theorem): string =>
      checkClaim(parsed, {
        ...parsed.claims[0],
        proof: [{ invariant: 'gap <= Delta', step: { 'descent(x, x+)': '1' } }],
      }).status;
    expect(status(descent({ h: '(0, 1]' }, { h: '[0.5, 1]' }))).toBe('proved');
    expect(status(descent({ h: '(0, 3]' }, { h: '[0.5, 1]' }))).toBe('refused');
    expect(status(descent({ h: '(0, inf)' }, { h: '[0.5, 1]' }))).toBe('refused');
  });

  test.each<[Rules, Rules, string]>([
    [{ h: '(0, 1]' }, { h: '[0, 1]' }, 'within the hypothesis "(0, 1]"'],
    [{ h: '(0, 1]' }, { h: '{0.5, 2}' }, 'within the hypothesis'],
    [{ h: '1..inf' }, { h: '[1, 2]' }, 'within the hypothesis'],
    [{ h: '{1, 2}' }, { h: '{1, 3}' }, 'within the hypothesis'],
    [{ h: '(0, 1]' }, { eta: '[0.1, 1]' }, 'within the hypothesis "h/L"'],
    [{ h: '(0, 1]', T: '2..inf' }, { T: '1..5' }, 'within the hypothesis "2..inf"'],
    [{ h: '(0, 1]' }, { H: '(0, 1]' }, 'testRanges.H'],
    [{ h: '(0, inf)' }, { h: '[1, inf)' }, 'a bounded range'],
  ])('is rejected for the hypotheses %j and the test ranges %j', (parameters, testRanges, message) => {
    expect(() => descent(parameters, testRanges)).toThrow(message);
  });

  test('is compared with a hypothesis that depends on other symbols when it is drawn', () => {
    expect(() => draws(descent({ c: '[1, 2]', h: '(0, 1/c]' }, { h: '[0.9, 1]' }))).toThrow('testRanges.h');
  });
});

test('an unbounded horizon without a test range gets the default range', () => {
  expect(descent({ h: '(0, 1]', T: '3..inf' }).horizon).toEqual([3, 40]);
});
