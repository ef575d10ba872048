/**
 * Tests each kind of claim just above and just below its true value. The method halves x and adds half of the noise:
 * from x_0 = 2 with random signs, x_1 is 0.5 or 1.5, and x_2 is -0.25, 0.25, 0.75 or 1.25.
 */
import { describe, expect, it } from 'vitest';
import { computation } from '../../../src/define.ts';
import { RatioMeter } from '../../../src/engines/testing/scaling/ratio.ts';
import { testClaim } from '../../../src/engines/testing/testClaim.ts';
import { verdictOf } from '../../../src/engines/testing/verdict/claimResult.ts';
import { type CaseInput, on } from '../../../src/model/definitions/caseSpec.ts';
import { caseEntries } from '../../../src/model/simulation/cases/testCasePool.ts';
import { effortOf } from '../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../src/model/simulation/run/testRunner.ts';
import { gaussian, noNoise, quadratic, rademacher } from '../../../src/scenarios.ts';
import { stated } from '../../support/stated.ts';

const PARABOLA = quadratic({ spectrum: [1], start: [2] });
const SIGNS = on(PARABOLA, rademacher({ B: 1 }), { T: 2 });
const NORMAL = on(PARABOLA, gaussian({ sigma2: 1 }), { T: 2 });
const PLANE = on(quadratic({ spectrum: [1, 0.5], start: [2, 0] }), gaussian({ sigma2: 2 }), { T: 2 });
const NO_NOISE = on(PARABOLA, noNoise({ sigma2: 0 }), { T: 12 });
const EXACT = 1e-8;

function setUp(claim: string, input: CaseInput) {
  const underTest = stated({
    assumes: ['smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
    method: 'x+ = x - g(x)/(2*L)',
    claim,
  });
  const { theorem } = underTest;
  const entries = caseEntries(underTest, [theorem.readCase(input, 'test')]);
  return { underTest, entries, claim: theorem.claims[0] };
}

function test(text: string, input: CaseInput) {
  const { underTest, entries, claim } = setUp(text, input);
  return testClaim(new TestRunner(underTest, 1, effortOf({})), claim, entries);
}

// A negative margin marks a lower bound.
describe.each<[claim: string, value: number, margin: number, input: CaseInput]>([
  ['dist <= # when k >= 0', 2, EXACT, NO_NOISE],
  ['dist <= # when k >= 7', 2 ** -6, EXACT, NO_NOISE],
  ['dist >= #', 2 ** -11, -EXACT, NO_NOISE],
  ['E[dist] <= # when k >= 2', 0.625, EXACT, SIGNS],
  ['E[dist] >= #', 0.625, -EXACT, SIGNS],
  ['E[dist^3] <= # when k >= 1', 1.75, EXACT, SIGNS],
  ['E[gap] <= # when k >= 2', 9 / 32, EXACT, NORMAL],
  ['E[meanGradSquared] <= # when k >= 2', 21 / 8, EXACT, NORMAL],
  ['E[distSquared] <= # when k >= 2', 9 / 16 + 25 / 64, EXACT, PLANE],
  ['E[gradSquared] <= # when k >= 2', 9 / 16 + 25 / 256, EXACT, PLANE],
  ['P[dist <= 1.249] >= # when k >= 2', 0.75, -EXACT, SIGNS],
  ['P[dist <= 0.6] >= # when k >= 1', 0.5, -EXACT, SIGNS],
  ['P[for all k: dist*k^2 >= 0.6*k] >= #', 0.25, -EXACT, SIGNS],
  ['E_k[|x_{k+1}|^2] <= |x_k|^2/4 + #', 0.25, 10 * EXACT, SIGNS],
  // These are sampled. |x_1| is folded normal, with the mean erf(sqrt(2)) + exp(-2)/sqrt(2*pi).
  ['E[dist] <= # when k >= 1', 1.00849, 0.06, NORMAL],
  ['P[dist <= 1] >= # when k >= 1', 0.49997, -0.08, NORMAL],
])('%s', (claim, value, margin, input) => {
  it.each([
    ['holds', value * (1 + margin)],
    ['violated', value * (1 - margin)],
  ])('gives %s for %d', (verdict, bound) => {
    expect(verdictOf(test(claim.replace('#', String(bound)), input))).toBe(verdict);
  });
});

it('reports measured/bound of the closest comparison', () => {
  expect(test('E[dist] <= 4 when k >= 1', SIGNS).best?.comparison.ratio).toBeCloseTo(0.25, 12);
});

it('does not pass a claim that applies to no iteration', () => {
  expect(test('dist <= 4 when dist >= 3', NO_NOISE).outcome).toBe('inapplicable');
});

it.each([
  ['dist <= 2', 1.25 / 2, 0],
  ['E[dist] <= 2', 0.625 / 2, Math.sqrt(11 / 64) / 2],
])('estimates the ratio of %s with a band of two standard errors', (text, expected, deviation) => {
  const runs = 1600;
  const { underTest, entries, claim } = setUp(text, SIGNS);
  const meter = new RatioMeter(underTest, { claim }, 1);
  const { value, low, high } = meter.measure(entries[0].testCase, 'test', { target: runs, most: runs })!;
  const error = deviation / Math.sqrt(runs);
  expect(Math.abs(value - expected)).toBeLessThanOrEqual(3 * error);
  expect(value - low).toBeCloseTo(2 * error, 3);
  expect(high - value).toBeCloseTo(2 * error, 3);
});

it('does not pass a mean that is within the resolution, but seven standard errors above its bound', () => {
  // x_1 has the mean 1, and in 256 runs a standard error of about 0.001.
  const { underTest, entries, claim } = setUp(
    'E[dist] <= 0.993 when k >= 1',
    on(PARABOLA, gaussian({ sigma2: 0.001 }), { T: 1 }),
  );
  const runner = new TestRunner(underTest, 1, { ...effortOf({}), cap: 256, reserve: 256, utmost: 256 });
  expect(testClaim(runner, claim, entries).outcome).toBe('excess');
});

it.each([
  ['holds', 1.000002],
  ['inconclusive', 0.9999995],
  ['violated', 0.999998],
])('gives %s for a value 1 in float64 and the bound %d', (verdict, bound) => {
  const underTest = stated({ computation: computation({ run: () => ({ size: 1 }) }), claim: `size <= ${bound}` });
  const { theorem } = underTest;
  const entries = caseEntries(underTest, [theorem.readCase(on({}), 'test')]);
  expect(verdictOf(testClaim(new TestRunner(underTest, 1, effortOf({})), theorem.claims[0], entries))).toBe(verdict);
});
