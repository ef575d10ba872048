/** Tests the fast-check arbitrary of test cases. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { admissible } from '../../../../src/model/simulation/cases/admissibility.ts';
import { chooseParameters, TestCaseArbitrary } from '../../../../src/model/simulation/cases/generateTestCase.ts';
import { scenarioCombinations } from '../../../../src/model/simulation/cases/scenarioCombinations.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { check } from '../../../support/checkByTests.ts';
import { library } from '../../../support/library.ts';
import { runDetails } from '../../../support/runDetails.ts';
import { stated } from '../../../support/stated.ts';

const underTest = theoremUnderTest(
  'test/engines/data',
  theorem({
    parameters: { n: '1..6', v: '[-3, 3]^n', a: '(0, 2]', b: '[a, 5]' },
    when: 'a + b >= 1',
    claim: '|v| <= 10*b',
  }),
  library,
);
const testCases = new TestCaseArbitrary(underTest, scenarioCombinations(underTest));

describe('the arbitrary of test cases', () => {
  it('generates admissible ones, with the ends of closed ranges but not of open ones', async () => {
    const drawn = await fc.sample(testCases, { numRuns: 200 });
    expect(drawn.every((testCase) => admissible(underTest, testCase))).toBe(true);
    const values = drawn.map(({ parameters }) => parameters.a);
    expect([Math.min(...values), Math.max(...values)]).toEqual([0.002, 2]);
  });

  it('shrinks to few coordinates and round numbers, within the conditions', async () => {
    const { counterexample } = await runDetails(fc.property(testCases, ({ parameters: { a } }) => a < 0.3 || a > 0.9));
    const [{ instance, parameters }] = counterexample!;
    expect(instance).toEqual({ own: { v: [0] } });
    // A draw at the end of the range is round already.
    expect([1, 5]).toContain(parameters.b);
    expect(String(parameters.a)).toHaveLength(3);
  });
});

it.each<[string, { parameters: Record<string, string>; when: string; claim: string }]>([
  ['parameters', { parameters: { a: '[0, 1]' }, when: 'a > 2', claim: 'a <= 3' }],
  ['data', { parameters: { v: '[0, 1]^2' }, when: '|v| > 100', claim: '|v| <= 2' }],
])('reports a condition on %s that can never hold as inconclusive', (_, spec) => {
  const { verdict, claims } = check('test/never', theorem<Record<string, string>>(spec), library);
  expect(verdict).toBe('inconclusive');
  expect(claims[0].reason).toContain(spec.when);
});

it('gives the values of the worked example', () => {
  const descent = {
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: 'x+ = x - eta*∇f(x)',
    parameters: { eta: '(0, 1/L]' },
    claim: 'gap <= D^2/(2*eta*k)',
  };
  const restricted = stated({ ...descent, when: 'eta*T >= 1' });
  const huber = (L: number) => ({ objective: { scenario: 'convex/huber', instance: { L, kink: 1, start: 3 } } });

  expect(restricted.theorem.horizon).toEqual([1, 40]);
  expect(chooseParameters(restricted, huber(2), { T: 1, eta: 0.5 }, {})).toEqual({ T: 40, eta: 0.25 });
  expect(chooseParameters(restricted, huber(10), { eta: 0.5 }, {})?.eta).toBe(0.05);
  expect(chooseParameters(restricted, { ...huber(2), slack: { smooth: 1.25 } }, { eta: 0.5 }, {})?.eta).toBe(0.2);
  expect(chooseParameters(restricted, huber(2), { eta: 1 }, {})?.eta).toBe(0.5 - 2 * Number.EPSILON);
  expect(chooseParameters(stated(descent), huber(2), { eta: 0 }, {})?.eta).toBe(0.0005);
  expect(chooseParameters(restricted, huber(2), { eta: 0 }, {})).toBeUndefined();
});
