/** The survey's results on how the cost or the error scales with the quantity that a method is about. */
import { expect, it } from 'vitest';
import { measureCell } from './rates.ts';
import { testResults } from './results.ts';

it('measures kappa iterations for gradient descent, and their square root with momentum', () => {
  expect(measureCell('gd', 'scaling').fitted).toBeCloseTo(1, 1);
  expect(measureCell('momentum', 'scaling').fitted).toBeCloseTo(0.5, 1);
});

testResults('scaling', [
  ['GD', 'κ steps', 'gd/strongly-convex-distance'],
  ['SGD', 'floor 1/b', 'distributed/minibatch-sgd-nonconvex'],
  ['Heavy ball', '√κ steps', 'momentum/heavy-ball-quadratic'],
  ['Nesterov', '√κ steps', 'momentum/nesterov-strongly-convex'],
  ['SVRG, SAGA', 'n + κ steps', 'variance-reduction/saga-strongly-convex'],
  ['Conjugate gradient', '√κ steps', 'momentum/conjugate-gradient-energy-norm'],
  ['AdaGrad', 'd/√k, here log d/√k', 'adaptive/adagrad-diagonal-regret'],
  ['RMSProp', 'floor η²', 'adaptive/rmsprop-pl'],
  ['Newton', 'free of L', 'second-order/newton-local-quadratic'],
  ['BFGS', 'd log κ steps', 'second-order/bfgs-wolfe-quadratic'],
  ['BFGS', 'd log κ steps', 'second-order/bfgs-wolfe-quadratic'],
  ['L-BFGS', '√κ steps', 'second-order/lbfgs-exact-quadratic'],
  ['Natural gradient', 'free of κ', 'second-order/natural-gradient-overparametrized'],
  ['SAM', 'floor ρ²', 'sharpness/sam-pl-linear'],
  ['Downpour, async', 'η ∝ 1/τ', 'distributed/delayed-gd-stability-threshold'],
  ['Downpour, async', 'ητ', 'distributed/delayed-gradient-overshoot'],
  ['EASGD', 'floor 1/n', 'distributed/easgd-strongly-convex'],
  ['Local SGD', 'floor 1/n', 'distributed/local-sgd-identical-convex'],
  ['D-PSGD', 'floor 1/δ²', 'decentralized/d-psgd-pl'],
  ['MATCHA', 'floor m²', 'decentralized/matcha'],
  ['AL-DSGD', 'floor ω²', 'decentralized/al-dsgd'],
]);
