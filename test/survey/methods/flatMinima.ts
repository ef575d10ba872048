/** The pseudocode of SAM, Entropy-SGD, LPF-SGD and SmoothOut. */
import { addScaled, meanVector, norm, tabulate } from '../../../src/math.ts';
import * as methods from '../../../src/methods.ts';
import {
  byCoordinate,
  combine,
  EXAMPLES,
  gradient,
  lossGradient,
  minus,
  type Point,
  randomOf,
  sample,
} from './problem.ts';
import { pseudocode } from './pseudocode.ts';

const ascend = (x: Point, radius: number, g: Point): Point => addScaled(x, radius / norm(g), g);

export const FLAT_MINIMA = [
  pseudocode(
    methods.sharpnessAwareMinimization,
    { eta: 0.1, rho: 0.3 },
    ({ eta, rho }) =>
      (x) =>
        addScaled(x, -eta, gradient(ascend(x, rho, gradient(x)))),
  ),

  pseudocode(methods.unnormalizedSam, { eta: 0.1, rho: 0.3 }, ({ eta, rho }) => (x) => {
    const perturbed = addScaled(x, rho, gradient(x));
    return addScaled(x, -eta, gradient(perturbed));
  }),

  pseudocode(methods.stochasticSam, { eta: 0.1, rho: 0.3 }, ({ eta, rho }) => (x, _k, random) => {
    const i = random.index(EXAMPLES);
    return addScaled(x, -eta, lossGradient(i, ascend(x, rho, lossGradient(i, x))));
  }),

  pseudocode(methods.additiveNoiseSam, { eta: 0.1, rho: 0.3 }, ({ eta, rho }) => (x, _k, random) => {
    const error = minus(sample(x, random), gradient(x));
    const slope = (point: Point) => addScaled(gradient(point), 1, error);
    return addScaled(x, -eta, slope(ascend(x, rho, slope(x))));
  }),

  pseudocode(methods.minibatchSam, { eta: 0.1, rho: 0.3, b: 3 }, ({ eta, rho, b }) => {
    const streams = tabulate(b, randomOf);
    return (x) => {
      const batch = streams.map((stream) => stream.index(EXAMPLES));
      const slope = (point: Point) => meanVector(batch.map((i) => lossGradient(i, point)));
      return addScaled(x, -eta, slope(addScaled(x, rho, slope(x))));
    };
  }),

  pseudocode(methods.samWithWeightDecay, { eta: 0.1, rho: 0.3, mu: 0.2 }, ({ eta, rho, mu }) => (x, _k, random) => {
    const i = random.index(EXAMPLES);
    const slope = (point: Point) => addScaled(lossGradient(i, point), mu, point);
    return addScaled(x, -eta, slope(addScaled(x, rho, slope(x))));
  }),

  pseudocode(
    methods.entropySgd,
    { eta: 0.6, gamma: 0.8, M: 3, tau: 0.1, eps: 0.2, alpha: 0.75 },
    ({ eta, gamma, M, tau, eps, alpha }) =>
      (x, _k, random) => {
        let y = x;
        let average = x;
        for (let t = 0; t < M; t++) {
          const drift = addScaled(sample(y, random), -gamma, minus(x, y));
          y = combine([1, -tau, Math.sqrt(tau) * eps], [y, drift, byCoordinate(random.normal)]);
          average = addScaled(average, alpha, minus(y, average));
        }
        return addScaled(x, eta * gamma, minus(average, x));
      },
  ),

  pseudocode(methods.lpfSgd, { eta: 0.1, s: 0.3, M: 3 }, ({ eta, s, M }) => {
    const streams = tabulate(M, randomOf);
    return (x, _k, random) => {
      const gradients = streams.map((stream) => sample(addScaled(x, s, byCoordinate(random.normal)), stream));
      return addScaled(x, -eta, meanVector(gradients));
    };
  }),

  pseudocode(methods.singleSampleLpfSgd, { eta: 0.1, s: 0.3 }, ({ eta, s }) => (x, _k, random) => {
    const perturbed = addScaled(x, s, byCoordinate(random.normal));
    return addScaled(x, -eta, sample(perturbed, random));
  }),

  pseudocode(methods.smoothOut, { eta: 0.1, a: 0.3 }, ({ eta, a }) => (x, _k, random) => {
    const perturbed = x.map((xj) => xj - a + 2 * a * random.uniform());
    return addScaled(x, -eta, sample(perturbed, random));
  }),
];
