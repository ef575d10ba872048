/** Tests the losses whose curvature lies between the two runs of a claim on stability. */

import { expect, it } from 'vitest';
import { theorem } from '../../../../src/index.ts';
import { resistingPopulations } from '../../../../src/model/simulation/cases/extremalPopulations.ts';
import { prepare } from '../../../../src/model/simulation/run/prepareRuns.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { seededStreams } from '../../../../src/numerics/random.ts';
import { library } from '../../../support/library.ts';

function stabilityOf(method: string) {
  const stated = theorem({
    assumes: ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
    method,
    where: ['0 < eta <= 1/L'],
    claim: 'stability <= 4*eta*G^2*k^2/n',
  });
  return theoremUnderTest('test', stated, library);
}

it.each(['y = x + k/(k + 3)*(x - x-); x+ = y - eta*∇f(y)', 'y = x + 0.95*(x - x-); x+ = y - eta*∇f(y)'])(
  'drives the runs of %s farther apart than k²/n',
  (method) => {
    const underTest = stabilityOf(method);
    const [{ testCase }] = resistingPopulations(underTest, 1);
    const { n, T } = testCase.parameters;
    const { rows } = prepare(underTest, testCase, 'float64').run(seededStreams(1), [T], true);
    expect(Number(rows.at(-1)!.stability)).toBeGreaterThan((4 * T ** 2) / n);
  },
);

it.each([
  ['has no momentum', 'x+ = x - eta*∇f(x)'],
  ['samples its examples', 'y = x + k/(k + 3)*(x - x-); x+ = y - eta*g(y)'],
])('adds no test case for a method that %s', (_, method) => {
  expect(resistingPopulations(stabilityOf(method), 1)).toEqual([]);
});
