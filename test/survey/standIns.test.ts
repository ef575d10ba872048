/** Some figures run faster or more general code than their theorem's method. These tests compare the two. */

import { describe, expect, it } from 'vitest';
import {
  adjacentLeaderNodes,
  contractionFactor,
  gossipRound,
  squaredConsensusError,
} from '../../scenarios/survey/shared/gossip.ts';
import { localEntropyCurvature } from '../../scenarios/survey/shared/localEntropy.ts';
import { asynchronousMeanGap, grawaGradients } from '../../scenarios/survey/shared/workers.ts';
import { on } from '../../src/index.ts';
import { addScaled, dot, meanVector, rows, sum, tabulate } from '../../src/math.ts';
import { metropolis } from '../../src/model/problems/functions/mixingMatrix.ts';
import * as scenarios from '../../src/scenarios.ts';
import { smoothed } from '../../theorems/sharpness/local-entropy-curvature.ts';
import { minimizer } from '../../theorems/stability/shared/minimizer.ts';
import { expectClose, normalNoise, sides } from '../support/claimSides.ts';
import { library } from '../support/library.ts';

const { theorems } = library;

/** Returns a value of an endless sequence, counting from 1. */
const nth = <Value>(values: Iterator<Value, never>, position: number): Value =>
  tabulate(position, () => values.next().value)[position - 1];

describe('the code that stands in', () => {
  const quadratic = { curvatures: [1.5, 2.5, 4.5, 8.5], start: [3, 1, 2, 1] };

  it('equals the curvature of the local entropy, for a scope below L', () => {
    const instance = { half: [[0.5]], t: [0.2], c: 0.5, b: [1], p: 1, q: 0.2, B: 2, wide: 1 };
    const { left } = sides(theorems['sharpness/local-entropy-curvature'], 'valleys', smoothed(instance));
    const loss = (x: number): number => (x * x) / 2 + 0.2 * x + 0.5 * Math.cos(x + 1);
    expectClose(localEntropyCurvature(loss, 1.5 / 4, 2), left);
  });

  it('equals asynchronous SGD', () => {
    const arrivals = [1, 2, 1, 1, 0, 2, 1, 0, 2, 2, 1, 1];
    const o = sum([...arrivals, 1].map((worker, k) => worker / 3 ** (k + 1)));
    const loss = scenarios.absoluteValues({ weights: [1], center: [0], start: [1] });
    const testCase = on(loss, scenarios.gaussian({ sigma2: 1 }), { M: 3, o, eta: 0.3, T: arrivals.length });
    const { left } = sides(theorems['distributed/async-sgd-arbitrary-delay-convex'], undefined, testCase);
    expectClose(asynchronousMeanGap(arrivals, 0.3, normalNoise()), left);
  });

  it('equals asynchronous SGD in a run that is longer than the digits of its order', () => {
    const arrivals = Array.from({ length: 500 }, (_, k) => k % 6);
    const o = sum(arrivals.slice(0, 24).map((worker, k) => worker / 6 ** (k + 1)));
    const loss = scenarios.absoluteValues({ weights: [1], center: [0], start: [1] });
    const testCase = on(loss, scenarios.gaussian({ sigma2: 1 }), { M: 6, o, eta: 0.3, T: arrivals.length });
    const { left } = sides(theorems['distributed/async-sgd-arbitrary-delay-convex'], undefined, testCase);
    expectClose(asynchronousMeanGap(arrivals, 0.3, normalNoise()), left);
  });

  it('equals GRAWA', () => {
    const { curvatures, start } = quadratic;
    const parameters = { eta: 0.1, alpha: 0.05 };
    const problem = on(scenarios.quadratic({ spectrum: curvatures, start }), scenarios.gaussian({ sigma2: 4 }));
    const { left, right } = sides(
      theorems['distributed/grawa-quadratic'],
      'center',
      on(problem, parameters, { p: 3, T: 5 }),
    );
    const noise = normalNoise();
    const run = grawaGradients({ ...quadratic, ...parameters, noises: [noise, noise, noise] }, 'inverse gradient');
    const { center, meanInverse } = nth(run, 5);
    expectClose(center, left);
    expectClose(1 / meanInverse, right);
  });

  it('equals gossip over random matchings', () => {
    const network = { matchings: rows('1 0 3 2; 0 2 1 3'), probabilities: [0.3, 0.8], alpha: 0.4 };
    const start = [1, 2, -1, 0];
    const testCase = on({ u: rows('1 1 2 2; 1 2 2 3'), p: network.probabilities, alpha: 0.4, z: start, k: 2 });
    const { left, right } = sides(theorems['decentralized/gossip-matcha'], 'consensus', testCase);
    const outcomes = tabulate(4, (bits) => [bits % 2 === 1, bits >= 2]);
    const chance = (isActive: boolean[]): number =>
      network.probabilities.reduce((product, p, l) => product * (isActive[l] ? p : 1 - p), 1);
    const expectedError = (x: number[], rounds: number): number =>
      rounds === 0
        ? squaredConsensusError(x)
        : sum(
            outcomes.map((isActive) => chance(isActive) * expectedError(gossipRound(network, isActive, x), rounds - 1)),
          );
    expectClose(expectedError(start, 2), left);
    expectClose(contractionFactor(network) ** 2 * squaredConsensusError(start), right);
  });

  it('equals AL-DSGD', () => {
    // All nodes have the same loss, so the noise selects the leaders.
    const problem = scenarios.splitQuadratic({ n: 5, d: 2, spread: 1, start: 0, pull: 0 });
    const network = scenarios.star({ nodes: 5, laziness: 0 });
    const parameters = { eta: 0.1, omega1: 0.1, omega2: 0.1, T: 6 };
    const testCase = on(problem, network, scenarios.gaussian({ sigma2: 2 }), parameters);
    const { left } = sides(theorems['decentralized/al-dsgd'], 'pl', testCase);
    const { weights } = metropolis(
      5,
      tabulate(4, (i) => [0, i + 1]),
    );
    const centers = tabulate(5, () => [0, 0]);
    const nodes = nth(adjacentLeaderNodes({ weights, centers, eta: 0.1, omega: 0.2, noise: normalNoise() }), 6);
    expectClose(sum(meanVector(nodes).map((x) => x * x)) / 2, left);
  });
});

describe('the ellipsoid method that stands in for empirical risk minimization', () => {
  // The minimizer of |<a, w> + 12| + mu |w|^2/2 is a multiple of a: the kink, unless the penalty stops it before.
  const a = [2, 2, 2];

  it.each([0.01, 0.0100001, 0.1, 0.5, 2, 10])('finds the minimizer if all subgradients are parallel, mu = %s', (mu) => {
    const residual = (w: readonly number[]): number => dot(a, w) + 12;
    const found = minimizer(
      {
        mu,
        value: (w) => Math.abs(residual(w)) + (mu * dot(w, w)) / 2,
        slope: (w) => addScaled(addScaled([0, 0, 0], mu, w), Math.sign(residual(w)), a),
      },
      3,
      (2 * Math.sqrt(12)) / mu,
    );
    for (const entry of found) expect(entry).toBeCloseTo(-2 * Math.min(1, 1 / mu), 3);
  });
});
