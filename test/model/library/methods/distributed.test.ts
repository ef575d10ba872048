import { describe, expect, it } from 'vitest';
import { identity } from '../../../../scenarios/compressors/identity.ts';
import { pulledQuadratics } from '../../../../scenarios/distributed/pulled-quadratics.ts';
import { quadratics } from '../../../../scenarios/distributed/quadratics.ts';
import { ring } from '../../../../scenarios/networks/ring.ts';
import type { Method } from '../../../../src/model/definitions/method.ts';
import { zeroStartEf21 } from '../../../../src/model/library/methods/compressed.ts';
import { decentralizedGradientDescent, gossipAveraging } from '../../../../src/model/library/methods/decentralized.ts';
import { delayedGradientDescent } from '../../../../src/model/library/methods/delayedGradientDescent.ts';
import { gradientDescent, minibatchSgd } from '../../../../src/model/library/methods/gradientSteps.ts';
import { easgd, fedAvg } from '../../../../src/model/library/methods/local.ts';
import { stepMap } from '../../../../src/model/library/methods/stepMap.ts';
import { sample } from '../../../../src/model/problems/generators.ts';
import type { Problem } from '../../../../src/model/problems/problem.ts';
import type { ProblemSetup } from '../../../../src/model/problems/problemSetup.ts';
import { type Interpretation, interpretFloat } from '../../../../src/model/simulation/setup/interpret.ts';
import { sharedArena } from '../../../../src/numerics/arena.ts';
import { seededStreams } from '../../../../src/numerics/random.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';
import type { Scalar, Vector } from '../../../../src/numerics/spaces/space.ts';
import { expectClose } from '../../../support/expectClose.ts';
import { given } from '../../../support/given.ts';

const ETA = 0.05;
const number = (x: number): Scalar => x as unknown as Scalar;
const stepSize = (): Scalar => number(ETA);

/** The iterates x_0, ..., x_steps of a method as plain numbers, and its views at the end. */
function run(setup: ProblemSetup, method: Method, parameters: Record<string, unknown>, steps: number) {
  const machine: Interpretation = interpretFloat(setup, sharedArena());
  const { space, oracle, vectorFrom: place } = machine;
  const { start } = setup.problem as Problem;
  const read = (x: Vector): number[] => space.coordinates.read(x) as unknown as number[];
  const started = method.init(
    { space, oracle, start: place(start), streams: seededStreams('test') },
    given(method, parameters),
  );
  const { step, views } = typeof started === 'function' ? { step: started, views: {} } : started;
  const x = place(start);
  const iterates = [read(x)];
  for (let k = 0; k < steps; k++) {
    step(x, k);
    iterates.push(read(x));
  }
  return { iterates, views: (name: string) => (views[name as keyof typeof views] as readonly Vector[]).map(read) };
}

const problems = Array.from({ length: 8 }, (_, seed) => quadratics.build(sample(quadratics.instance, seed + 1)));

function expectSameIterates(a: number[][], b: number[][]): void {
  for (const [k, x] of a.entries())
    for (const [i, xi] of x.entries()) expectClose(xi, b[k][i], { scale: 10, ulps: 256 });
}

describe('reductions to gradient descent', () => {
  const descent = (objective: Problem, steps: number) =>
    run({ problem: objective }, gradientDescent, { eta: stepSize }, steps).iterates;

  it('FedAvg with one local step', () => {
    for (const objective of problems)
      expectSameIterates(
        run({ problem: objective }, fedAvg, { eta: stepSize, H: 1 }, 10).iterates,
        descent(objective, 10),
      );
  });

  it('data-parallel SGD without noise, whatever the workers and the batch', () => {
    for (const objective of problems)
      expectSameIterates(
        run({ problem: objective }, minibatchSgd, { eta: stepSize, M: 3, b: 2 }, 10).iterates,
        descent(objective, 10),
      );
  });

  it('delayed gradient descent without delay', () => {
    for (const objective of problems)
      expectSameIterates(
        run({ problem: objective }, delayedGradientDescent, { eta: stepSize, tau: 0 }, 10).iterates,
        descent(objective, 10),
      );
  });

  it('EF21 without compression, one step late as the estimates start at zero', () => {
    const objective = pulledQuadratics.build(sample(pulledQuadratics.instance, 3));
    const late = run(
      { problem: objective, compressor: identity.build({}) },
      zeroStartEf21,
      { eta: stepSize },
      11,
    ).iterates;
    expectSameIterates(late.slice(1), descent(objective, 10));
  });

  it('the workers of EASGD without elasticity, while the center is a moving average of them', () => {
    for (const objective of problems) {
      const parameters = { eta: stepSize, p: 2, al: number(0), be: number(0.25) };
      const { iterates, views } = run({ problem: objective }, easgd, parameters, 10);
      const expected = descent(objective, 10);
      expectSameIterates(views('x_i'), [expected[10], expected[10]]);
      const center = [...expected[0]];
      for (const [k, x] of iterates.entries()) {
        for (const [i, xi] of x.entries()) expectClose(xi, center[i], { scale: 10, ulps: 256 });
        for (let i = 0; i < center.length; i++) center[i] = 0.75 * center[i] + 0.25 * expected[k][i];
      }
    }
  });
});

describe('methods on networks', () => {
  const cases = problems.filter(({ components }) => components!.length >= 3);
  it('are tried on several problems', () => expect(cases.length).toBeGreaterThan(2));

  const network = ({ components }: Problem) => ring.build({ nodes: components!.length, self: 0.4 });

  it('keep the mean of gossiped vectors, which agree in the end', () => {
    for (const objective of cases) {
      const setup = { problem: objective, network: network(objective) };
      const { iterates, views } = run(setup, gossipAveraging, { eta: number(ETA) }, 400);
      for (const node of views('x_i'))
        for (const [i, value] of node.entries()) expectClose(value, iterates[1][i], { scale: 10, ulps: 1e4 });
    }
  });

  it('move the mean of DGD along the mean of the nodes’ gradients', () => {
    for (const objective of cases) {
      const setup = { problem: objective, network: network(objective) };
      const [first, second] = run(setup, decentralizedGradientDescent, { eta: stepSize }, 1).iterates;
      const [, expected] = run({ problem: objective }, gradientDescent, { eta: stepSize }, 1).iterates;
      for (const [i, value] of second.entries())
        expectClose(value, expected[i], { scale: Math.abs(first[i]) + 10, ulps: 256 });
    }
  });
});

describe('stepMap', () => {
  it('predicts the step of a method with memory from its matrix and offset', () => {
    for (const objective of problems) {
      const machine = interpretFloat({ problem: objective }, sharedArena());
      const context = { A: floatField, streams: seededStreams('test'), dim: objective.dim };
      const map = stepMap(machine, context, delayedGradientDescent, { eta: stepSize, tau: 2 }, ['past']);
      const { iterates } = run({ problem: objective }, delayedGradientDescent, { eta: stepSize, tau: 2 }, 6);
      const state = [iterates[5], iterates[4], iterates[3]].flat();
      const rows = map.matrix as unknown as number[][];
      const offset = map.offset as unknown as number[];
      for (const [i, expected] of iterates[6].entries()) {
        const predicted = offset[i] + rows[i].reduce((sum, m, j) => sum + m * state[j], 0);
        expectClose(predicted, expected, { scale: 20, ulps: 256 });
      }
    }
  });
});
