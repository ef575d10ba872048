/** Tests the claims of the handbook where their hypotheses reach beyond their test ranges. */

import { expect, test } from 'vitest';
import { theorem as parseTheorem } from '../../src/model/reader/theorem.ts';
import { completeTestCase } from '../../src/model/simulation/cases/userTestCase.ts';
import { theoremUnderTest } from '../../src/model/simulation/setup/theoremUnderTest.ts';

import { library } from '../support/library.ts';
import { oneIn } from '../support/tiers.ts';
import { extensionsOf, violatedClaims } from './hypothesesFixtures.ts';

/** Ends of hypotheses, and several parameters far from their test ranges at once. */
const EXTREMES: [string, Record<string, string>][] = [
  ['adam/adamw-box', { beta2: '[0.0001, 0.01]', eta: '1', lambda: '1' }],
  ['adam/adamw-noise-equilibrium', { eta: '1', lambda: '1', beta1: '{0, 0.999}' }],
  [
    'adam/amsgrad-nonconvex',
    { beta1: '0.999', beta2: '0', alpha: '[1000*G/L, 1001*G/L]', eps: '[0.000999*G, 0.001*G]' },
  ],
  ['adam/nonconvex-epsilon', { beta1: '0.999', beta2: '0', eps: '[0.0000999*G, 0.0001*G]' }],
  ['adam/nonconvex-epsilon', { beta1: '0.999', beta2: '0', eps: '[10000*G, 10001*G]' }],
  ['adam/reddi-stochastic-counterexample', { m: '800..1000', beta2: '{0, 0.99}', T: '1' }],
  ['distributed/delayed-sgd-nonconvex', { tau: '40..50', T: '200..200' }],
  ['distributed/easgd-round-robin-stability', { p: '{21, 41}', alpha: '[0.9*limit, 1.1*limit]' }],
  ['distributed/easgd-strongly-convex', { p: '1', alpha: '{0.0001, 0.999}' }],
  ['networks/init-orthogonal-convergence-rate', { N: '40..50', m: '100000..1000000' }],
  ['landscape/scalar-product-exploding-gradient', { n: '3..3', x0: '0.5', eta: '[4/16, 4.6/16]' }],
  ['landscape/scalar-depth-slowdown', { d: '3..3', y: '{0.0001, 1}', eta: '1' }],
  ['distributed/local-gd-heterogeneous-convex', { H: '50', T: '100..150' }],
  ['distributed/local-sgd-identical-strongly-convex', { M: '64', H: '16' }],
  ['distributed/scaffold-nonconvex', { H: '100' }],
  ['momentum/heavy-ball-cycles', { kappa: '[10000, 1000000]' }],
  ['momentum/two-point-least-squares', { kappa: '{4, 100000}', beta: '{0, 0.999}' }],
  ...['0.0001/L', '100/L'].flatMap((c) =>
    ['0.0001*G^2/L', '10000*G^2/L'].map((B): [string, Record<string, string>] => [
      'stability/sgd-nonconvex-decaying-step',
      { c: `[${c}, 1.001*${c}]`, B: `[${B}, 1.001*${B}]` },
    ]),
  ),
];

test.each(oneIn(3, EXTREMES))('no claim of %s is violated at %j', (id, testRanges) => {
  expect(violatedClaims(id, library.theorems[id], testRanges)).toEqual([]);
});

test('a hypothesis that is too wide is detected', () => {
  const tooWide = parseTheorem({
    assumes: ['isotropic(L)', 'minimizer'],
    method: 'x+ = x - eta*∇f(x)',
    parameters: { h: '(0, inf)', eta: 'h/L' },
    testRanges: { h: '(0, 2]' },
    claim: 'gap <= Delta',
  });
  expect(extensionsOf('too-wide', tooWide).flatMap((ranges) => violatedClaims('too-wide', tooWide, ranges))).toEqual([
    0,
  ]);
});

test.each([
  ['adam/nonconvex-momentum', { beta1: 0.9, beta2: 0.95 }],
  ['distributed/easgd-strongly-convex', { p: 16 }],
  ['distributed/local-sgd-identical-strongly-convex', { M: 8, H: 1 }],
  ['distributed/local-sgd-identical-strongly-convex', { M: 64, H: 32 }],
  ['distributed/minibatch-sgd-convex', { M: 64, b: 128 }],
  ['distributed/minibatch-sgd-nonconvex', { M: 64, b: 128 }],
  ['stability/sgd-nonconvex-decaying-step', { n: 100 }],
])('a run of %s accepts %j', (id, params) => {
  expect(completeTestCase(theoremUnderTest(id, library.theorems[id], library), { params }, 1).parameters).toMatchObject(
    params,
  );
});
