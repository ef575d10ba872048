/** Tests the one runner of rates, starting with the example in its header. */
import { expect, it } from 'vitest';
import { type Run, recordCurve, repeatRuns } from '../../../src/engines/reproduce/record/recordCurve.ts';
import { prepare } from '../../../src/model/simulation/run/prepareRuns.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { seededStreams } from '../../../src/numerics/random.ts';
import { stated } from '../../support/stated.ts';

/** Prepares gradient descent on the Huber function with L = 1, kink 1 and x_0 = 4, plus a constant. */
function descent(step: string, claim: string, offset = 0): Run {
  const assumes = ['convex', 'smooth(L)', 'minimizer'] as const;
  const { id, theorem, library } = stated({ assumes, method: `x+ = x - ${step}*∇f(x)`, claim });
  const underTest = theoremUnderTest(id, theorem, library);
  const instance = { objective: { scenario: 'convex/huber', instance: { L: 1, kink: 1, start: 4 } }, offset };
  const prepared = prepare(underTest, { instance, parameters: { T: 100 } }, 'float64');
  return { underTest, claim: theorem.claims[0], hasBound: true, prepared, streams: seededStreams(1) };
}

const FALSE_BOUND = 'gap <= L*D^2/(5*k + 2)';

it('gives the values of the worked example', () => {
  expect(recordCurve(descent('1/L', FALSE_BOUND), [0, 1, 4])).toMatchObject([
    { x: 0, value: 3.5, bound: 8, excess: -4.5, exceeds: false },
    { x: 1, value: 2.5, bound: expect.closeTo(2.29), excess: expect.closeTo(0.21), exceeds: true },
    { x: 4, value: 0, bound: expect.closeTo(0.73), excess: expect.closeTo(-0.73), exceeds: false },
  ]);
});

it('records only the left side outside the hypotheses, and ends the run when asked to', () => {
  const run = { ...descent('1/L', FALSE_BOUND), hasBound: false };
  const rows = recordCurve(run, [1, 2, 3], ({ measured }) => measured < 2);
  expect(rows).toMatchObject([2.5, 1.5].map((value) => ({ value, bound: Number.NaN, exceeds: false })));
});

it('does not take the rounding error of f(x) - f* for an excess', () => {
  // From x_10 = 1 on, the gap equals the bound. Next to f* = 1e6, it is rounded to multiples of 1e-10.
  const run = descent('0.3/L', 'gap <= 0.49^(k - 10)*L*D^2/32', 1e6);
  const late = Array.from({ length: 40 }, (_, i) => 10 + i);
  const rows = recordCurve(run, late);
  expect(rows.filter(({ value, bound }) => value > 1.01 * bound)).not.toEqual([]);
  expect(rows.filter(({ exceeds }) => exceeds)).toEqual([]);
});

it('repeats a run only if it draws a random number', () => {
  const streamsOf = (run: number) => seededStreams(1, run);
  expect(repeatRuns(3, streamsOf, () => [1, 2])).toEqual({ byPoint: [[1], [2]], isRandom: false });
  const { byPoint, isRandom } = repeatRuns(3, streamsOf, (streams) => [streams.of('noise').uniform()]);
  expect([isRandom, new Set(byPoint[0]).size]).toEqual([true, 3]);
});
