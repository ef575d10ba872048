/** Compares the exact and the sampled results of the stability experiments with closed forms. */
import { expect, it } from 'vitest';
import type { CaseSpec } from '../../../src/definitions/caseSpec.js';
import { on } from '../../../src/index.js';
import { neighbouringDatasetRuns, tabulate } from '../../../src/math.js';
import { stochasticGradientDescent } from '../../../src/methods.js';
import { seededStreams } from '../../../src/numerics/random.js';
import { moments } from '../../../src/numerics/sampleMoments.js';
import { theorem } from '../../../src/reader/theorem.js';
import type { Rules, TheoremSpec } from '../../../src/reader/theoremSpec.js';
import { linearLosses } from '../../../src/scenarios.js';
import { prepare, resolveDeclaredCase, theoremUnderTest } from '../../../src/simulation/experiment.js';
import { nodes } from '../../../theorems/stability/nodes.js';
import { library } from '../../support/library.js';

const sgd = neighbouringDatasetRuns(stochasticGradientDescent({ eta: 'eta' }));
const SETTING = { assumes: ['finite-sum'], parameters: { eta: '(0, 1]' }, testRanges: { T: '1..3' } } as const;

/** Expects means within four standard errors, on the losses w and -w with the step size 1. */
function expectMeans(
  experiment: TheoremSpec<Rules>['experiment'],
  data: CaseSpec,
  expected: Record<string, number>,
): void {
  const attainedAt = on(linearLosses({ examples: [[1], [-1]], L: 1, start: [0] }), data, { eta: 1 });
  const defined = theorem({ ...SETTING, experiment, claim: 'E[gap] <= eta*T', attainedAt });
  const underTest = theoremUnderTest('signs', defined, library);
  const prepared = prepare(underTest, resolveDeclaredCase(underTest, defined.tight[0]), 'float64');
  const rows = tabulate(1000, (run) => prepared.run(seededStreams(run)).rows[0]);
  for (const [symbol, value] of Object.entries(expected)) {
    const { n, mean, sd } = moments(Float64Array.from(rows, (row) => Number(row[symbol])));
    expect(Math.abs(mean - value), symbol).toBeLessThan((4 * sd) / Math.sqrt(n) + 1e-12);
  }
}

// Each draw of the replaced example adds 2 to the distance. A sample with the mean slope m has the gap T m^2, and E[m^2] = 1/n.
it.each([
  [3, 3],
  [5, 2],
  [2, 40],
  [24, 100],
])('estimates the stability of SGD without bias, for %d examples and %d iterations', (n, T) => {
  const data = on(sgd({ sample: tabulate(n, (i) => i % 2), by: 1, test: 0 }), { T });
  expectMeans(sgd, data, { separation: (2 * T) / n, stability: (2 * T) / n, gap: T / n });
});

it.each([
  [2, 2],
  [1, 30],
  [12, 60],
])('estimates the stability of unequal nodes without bias, for %d examples and %d iterations', (n, T) => {
  const unequal = nodes((_, from) => (from === 0 ? 0.75 : 0.25));
  const data = on(unequal({ sample: tabulate(2, () => tabulate(n, () => 0)), by: 1 }), { T });
  expectMeans(unequal, data, { ofMean: (1.5 * T) / n, gap: T / (2 * n) });
});

it('adds the weight decay to the losses of the stability', () => {
  // The runs end at -2, and at 2, 0, 0 or -2. With the loss w + 2 w^2, the changes are 4, 6, 6 and 0.
  const data = on(sgd({ sample: [0, 0], by: 1, test: 0 }), { T: 2 });
  expectMeans(sgd.but({ weightDecay: '4' }), data, { stability: 4 });
});

it.each([2, 30])('measures a single node after %d iterations', (T) => {
  // The first node keeps its weights, and the second stays at 0. The parameter eta = 1 selects the first.
  const isolated = nodes((to, from) => Number(to === 0 && from === 0), 'eta');
  const data = on(isolated({ sample: tabulate(2, () => [0, 0]), by: 1 }), { T });
  expectMeans(isolated, data, { atNode: T, influence: T, gap: T / 4 });
});

it.each(['separation <= T', 'E[separation^2] <= T', 'P[gap <= T] >= 1/2', 'E[gap] <= separation'])(
  'rejects "%s", which mistakes an estimate for its expectation',
  (claim) => expect(() => theorem({ ...SETTING, experiment: sgd, claim })).toThrow('only estimates the expectation'),
);
