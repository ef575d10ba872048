/** Tests that the stability theorems on several nodes check the same iterates that their demonstrations run. */

import { expect, it } from 'vitest';
import { tiltedQuadratics } from '../../scenarios/index.generated.js';
import { library } from '../../src/api/handbook.js';
import { on } from '../../src/definitions/caseSpec.js';
import type { MethodText } from '../../src/definitions/method.js';
import { localGradientDescent } from '../../src/library/methods/local.js';
import { seededStreams } from '../../src/numerics/random.js';
import type { ProblemSetup } from '../../src/problems/problemSetup.js';
import { prepare, resolveDeclaredCase, theoremUnderTest } from '../../src/simulation/experiment.js';
import { mixedSgd, ringWeights } from '../../theorems/stability/nodes.js';
import { stated } from '../support/stated.js';

const problem = tiltedQuadratics({
  curvatures: [[1], [0.5], [0.2]],
  linearTerms: [[1], [-3], [2]],
  minimizer: [0],
  start: [1],
});
const [decentralized, local] = ['decentralized-sgd-convex', 'local-sgd-convex'].map(
  (name) => library.theorems[`stability/${name}`],
);
const RING = { w: 0.6, v: 0.25 };
const STEPS = { eta: 0.7, T: 5 };

/** Returns the last iterate of a method whose node i has the component `examples[i]`. */
function lastIterate(method: MethodText, parameters: Record<string, number>, examples: readonly number[]): number {
  const ranges = Object.fromEntries(Object.entries(parameters).filter(([name]) => name !== 'T'));
  const underTest = stated({ assumes: ['finite-sum(n)', 'minimizer'], method, parameters: ranges, claim: 'dist <= 1' });
  const testCase = resolveDeclaredCase(underTest, underTest.theorem.readCase(on(problem, parameters), 'test'));
  const select = ({ objective, ...setup }: ProblemSetup): ProblemSetup => ({
    ...setup,
    objective: { ...objective!, minimizer: [-100], components: examples.map((i) => objective!.components![i]) },
  });
  const { rows } = prepare(underTest, testCase, 'float64', select).run(seededStreams('stability'));
  return (rows.at(-1)!.dist as number) - 100;
}

it.each([
  ['local SGD', local, { H: 2 }, localGradientDescent, { H: 2 }, 'ofMean'],
  ['decentralized SGD', decentralized, RING, mixedSgd(ringWeights, RING, 'mean'), {}, 'ofMean'],
  ['one node of decentralized SGD', decentralized, RING, mixedSgd(ringWeights, RING, 'first node'), {}, 'atNode'],
])('has the same distance of two runs of %s in both implementations', (_, theorem, mixing, method, own, symbol) => {
  const underTest = theoremUnderTest('test', theorem, library);
  const { instance } = resolveDeclaredCase(underTest, theorem.readCase(on(problem), 'test'));
  const testCase = {
    instance: { ...instance, own: { sample: [[0], [1], [2]], by: 2 } },
    parameters: { ...STEPS, ...mixing },
  };
  const [row] = prepare(underTest, testCase, 'float64').run(seededStreams('stability')).rows;
  const [first, second] = [0, 2].map((example) => lastIterate(method, { ...STEPS, ...own }, [example, 1, 2]));
  expect(Math.abs(first - second)).toBeGreaterThan(0.1);
  expect(row[symbol]).toBeCloseTo(Math.abs(first - second), 10);
});
