/** Executes the example in the header of sampleCells.ts. */
import { expect, it } from 'vitest';
import { createCells, sampleUpTo } from '../../../../src/engines/testing/sampling/sampleCells.ts';
import type { SampledMean } from '../../../../src/engines/testing/statistics/sampledMean.ts';
import { on } from '../../../../src/model/definitions/caseSpec.ts';
import { caseEntries } from '../../../../src/model/simulation/cases/testCasePool.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { quadratic, rademacher } from '../../../../src/scenarios.ts';
import { stated } from '../../../support/stated.ts';

function cellsAfterFourRuns(claim: string) {
  const underTest = stated({
    assumes: ['smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
    method: 'x+ = x - g(x)/(2*L)',
    claim,
  });
  const input = on(quadratic({ spectrum: [1], start: [2] }), rademacher({ B: 1 }), { T: 2 });
  const [entry] = caseEntries(underTest, [underTest.theorem.readCase(input, 'test')]);
  const runner = new TestRunner(underTest, 1, effortOf({}));
  const cells = createCells(runner, underTest.theorem.claims[0], entry);
  for (const cell of cells) sampleUpTo(4, runner, cell);
  return cells;
}

it('gives the values of the worked example for an expectation', () => {
  const cells = cellsAfterFourRuns('E[dist^2] <= D^2/4^k + sigma2/(3*L^2)');
  expect(cells).toMatchObject([
    { at: { k: 1 }, bound: expect.closeTo(1.333, 3), adverse: [0] },
    { at: { k: 2 }, bound: expect.closeTo(0.583, 3), adverse: [0] },
  ]);
  const shifted = (values: number[]) => values.map((value) => expect.closeTo(value - 4e-13, 14));
  expect(cells.map(({ estimate }) => [...(estimate as SampledMean).values])).toEqual([
    shifted([2.25, 0.25, 0.25, 0.25]),
    shifted([1.5625, 0.5625, 0.5625, 0.5625]),
  ]);
});

it('gives the values of the worked example for a probability', () => {
  expect(cellsAfterFourRuns('P[dist <= 1] >= 0.6')).toMatchObject(
    [1, 2].map((k) => ({ at: { k }, bound: 0.4, estimate: { runs: 4, hits: 1 }, adverse: [0] })),
  );
});
