/** The pseudocode of accelerated methods, and of methods that average their iterates. */
import { addScaled, meanVector } from '../../../src/math.ts';
import * as methods from '../../../src/methods.ts';
import type { Stream } from '../../../src/numerics/random.ts';
import { combine, gradient, L, MU, minus, type Point, START, sample, softThreshold, ZERO } from './problem.ts';
import { pseudocode, STEPS } from './pseudocode.ts';

const nextTheta = (theta: number, factor = 4): number => (1 + Math.sqrt(1 + factor * theta ** 2)) / 2;

function scheduleFreeIteration(eta: number, beta: number, slope: (y: Point, random: Stream) => Point) {
  const z = [START];
  return (x: Point, k: number, random: Stream): Point => {
    const y = combine([1 - beta, beta], [z[k], x]);
    z.push(addScaled(z[k], -eta, slope(y, random)));
    return meanVector(z);
  };
}

export const ACCELERATED = [
  pseudocode(methods.heavyBall, { eta: 0.1, beta: 0.7 }, ({ eta, beta }) => {
    let velocity = ZERO;
    return (x) => {
      velocity = combine([beta, -eta], [velocity, gradient(x)]);
      return addScaled(x, 1, velocity);
    };
  }),

  pseudocode(methods.stochasticNesterov, { eta: 0.1, beta: 0.7 }, ({ eta, beta }) => {
    let velocity = ZERO;
    return (x, _k, random) => {
      const g = sample(addScaled(x, beta, velocity), random);
      velocity = combine([beta, -eta], [velocity, g]);
      return addScaled(x, 1, velocity);
    };
  }),

  // Equations (6) and (7) of Bengio et al., which keep the velocity where PyTorch keeps a sum of gradients.
  pseudocode(methods.nesterovSgd, { eta: 0.1, beta: 0.7 }, ({ eta, beta }) => {
    let velocity = ZERO;
    return (x, _k, random) => {
      const g = sample(x, random);
      const next = combine([1, beta * beta, -(1 + beta) * eta], [x, velocity, g]);
      velocity = combine([beta, -eta], [velocity, g]);
      return next;
    };
  }),

  pseudocode(methods.restartedNesterov, { eta: 0.1, P: 5 }, ({ eta, P }) => {
    let y = START;
    let theta = 1;
    return (x, k) => {
      if (k % P === 0) {
        y = x;
        theta = 1;
      }
      const next = addScaled(y, -eta, gradient(y));
      y = addScaled(next, (theta - 1) / nextTheta(theta), minus(next, x));
      theta = nextTheta(theta);
      return next;
    };
  }),

  pseudocode(methods.fista, { eta: 0.1 }, ({ eta }) => {
    let y = START;
    let theta = 1;
    return (x) => {
      const next = softThreshold(eta, addScaled(y, -eta, gradient(y)));
      y = addScaled(next, (theta - 1) / nextTheta(theta), minus(next, x));
      theta = nextTheta(theta);
      return next;
    };
  }),

  pseudocode(methods.fistaWithMomentum, { eta: 0.1, beta: (k: number) => k / (k + 3) }, ({ eta, beta }) => {
    let y = START;
    return (x, k) => {
      const next = softThreshold(eta, addScaled(y, -eta, gradient(y)));
      y = addScaled(next, beta(k), minus(next, x));
      return next;
    };
  }),

  // OGM2, the form with a weighted sum of the gradients. The library has the form OGM1.
  pseudocode(methods.optimizedGradient, { eta: 0.1, T: STEPS }, ({ eta, T }) => {
    let z = START;
    let theta = 1;
    return (x, k) => {
      const y = addScaled(x, -eta, gradient(x));
      z = addScaled(z, -2 * eta * theta, gradient(x));
      theta = nextTheta(theta, k < T - 1 ? 4 : 8);
      return combine([1 - 1 / theta, 1 / theta], [y, z]);
    };
  }),

  pseudocode(methods.optimizedGradientForNorm, { eta: 0.1, T: STEPS }, ({ eta, T }) => {
    const theta: number[] = [];
    theta[T] = 1;
    for (let i = T - 1; i >= 0; i--) theta[i] = nextTheta(theta[i + 1], i > 0 ? 4 : 8);
    let y = START;
    return (x, i) => {
      const previous = y;
      y = addScaled(x, -eta, gradient(x));
      const momentum = ((theta[i] - 1) * (2 * theta[i + 1] - 1)) / (theta[i] * (2 * theta[i] - 1));
      const correction = (2 * theta[i + 1] - 1) / (2 * theta[i] - 1);
      return combine([1, momentum, correction], [y, minus(y, previous), minus(y, x)]);
    };
  }),

  pseudocode(methods.tripleMomentum, { rho: 1 - Math.sqrt(MU / L), L }, ({ rho, L }) => {
    const alpha = (1 + rho) / L;
    const beta = rho ** 2 / (2 - rho);
    const gamma = rho ** 2 / ((1 + rho) * (2 - rho));
    const delta = rho ** 2 / (1 - rho ** 2);
    let xi = START;
    let previous = START;
    return () => {
      const y = combine([1 + gamma, -gamma], [xi, previous]);
      const next = combine([1 + beta, -beta, -alpha], [xi, previous, gradient(y)]);
      previous = xi;
      xi = next;
      return combine([1 + delta, -delta], [xi, previous]);
    };
  }),

  // The iterate is the sequence z of the paper.
  pseudocode(methods.informationTheoreticExact, { mu: MU, L }, ({ mu, L }) => {
    const q = mu / L;
    let A = 0;
    let x = START;
    return (z) => {
      const nextA = ((1 + q) * A + 2 * (1 + Math.sqrt((1 + A) * (1 + q * A)))) / (1 - q) ** 2;
      const beta = A / ((1 - q) * nextA);
      const delta = ((1 - q) ** 2 * nextA - (1 + q) * A) / (2 * (1 + q + q * A));
      const y = combine([1 - beta, beta], [z, x]);
      x = addScaled(y, -1 / L, gradient(y));
      A = nextA;
      return combine([1 - q * delta, q * delta, -delta / L], [z, y, gradient(y)]);
    };
  }),

  // The paper's constants for the strong growth constant rho = 2, for which tau = sqrt(mu*eta/rho).
  pseudocode(methods.acceleratedSgd, { eta: 0.1, mu: 0.8, tau: 0.2 }, ({ eta, mu }) => {
    const rho = 2;
    const gamma = 1 / Math.sqrt(mu * eta * rho);
    const beta = 1 - Math.sqrt((mu * eta) / rho);
    let v = START;
    return (w, k, random) => {
      const a = 1 / beta ** (k / 2);
      const b = Math.sqrt(mu) / beta ** ((k + 1) / 2);
      const alpha = (gamma * beta * b ** 2 * eta) / (gamma * beta * b ** 2 * eta + a ** 2);
      const zeta = combine([alpha, 1 - alpha], [v, w]);
      const g = sample(zeta, random);
      v = combine([beta, 1 - beta, -gamma * eta], [v, zeta, g]);
      return addScaled(zeta, -eta, g);
    };
  }),

  pseudocode(methods.scheduleFree, { eta: 0.3, beta: 0.7 }, ({ eta, beta }) =>
    scheduleFreeIteration(eta, beta, gradient),
  ),

  pseudocode(methods.stochasticScheduleFree, { eta: 0.3, beta: 0.7 }, ({ eta, beta }) =>
    scheduleFreeIteration(eta, beta, sample),
  ),

  pseudocode(methods.lookahead, { eta: 0.1, m: 3, w: 0.4 }, ({ eta, m, w }) => (slow, _k, random) => {
    let fast = slow;
    for (let t = 0; t < m; t++) fast = addScaled(fast, -eta, sample(fast, random));
    return addScaled(slow, w, minus(fast, slow));
  }),
];
