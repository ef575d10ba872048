/**
 * The pseudocode of gradient descent with other step sizes, with clipping, by coordinates, and with inexact gradients.
 */
import { addScaled, dot, meanVector, norm, sum } from '../../../src/math.ts';
import * as methods from '../../../src/methods.ts';
import {
  byCoordinate,
  gradient,
  inexactGradient,
  lineSearch,
  lossGradient,
  MINIMUM,
  minus,
  type Point,
  project,
  START,
  sample,
  times,
  value,
  ZERO,
} from './problem.ts';
import { decreasing, onProblem, pseudocode, write } from './pseudocode.ts';

const clip = (g: Point, threshold: number): Point => (norm(g) > threshold ? times(threshold / norm(g), g) : g);

/** The gradient of a function that is not convex. */
const wavyGradient = (x: Point): Point => x.map((xj, j) => (j + 1) * Math.sin(xj));

/** After a step without positive curvature, the library keeps the step size. */
const barzilaiBorwein = (slope: (x: Point) => Point) =>
  pseudocode(methods.barzilaiBorwein, { eta: 0.1 }, ({ eta }) => {
    let stepSize = eta;
    return (x) => {
      const next = addScaled(x, -stepSize, slope(x));
      const s = minus(next, x);
      const y = minus(slope(next), slope(x));
      if (dot(s, y) > 0) stepSize = dot(s, s) / dot(s, y);
      return next;
    };
  });

export const GRADIENT_STEPS = [
  pseudocode(methods.steepestDescent, {}, () => (x) => addScaled(x, -lineSearch(x, gradient(x)), gradient(x))),

  pseudocode(methods.backtrackingGradientDescent, { s: 2, b: 0.7, c: 0.6 }, ({ s, b, c }) => (x) => {
    const g = gradient(x);
    let t = s;
    while (value(addScaled(x, -t, g)) > value(x) - c * t * dot(g, g)) t *= b;
    return addScaled(x, -t, g);
  }),

  pseudocode(methods.polyakGradientDescent, { c: 0.6 }, ({ c }) => (x) => {
    const stepSize = (c * (value(x) - MINIMUM)) / norm(gradient(x)) ** 2;
    return addScaled(x, -stepSize, gradient(x));
  }),

  barzilaiBorwein(gradient),
  ...onProblem({ oracles: { gradient: (x: Point, out: Point) => write(out, wavyGradient(x)) } }, [
    barzilaiBorwein(wavyGradient),
  ]),

  // The ratio theta starts at infinity in the authors' code: the class Adgd of ymalitsky/adaptive_GD.
  ...[
    { method: methods.adaptiveGradientDescent, initialRatio: Number.POSITIVE_INFINITY },
    { method: methods.slowStartAdaptiveDescent, initialRatio: 0 },
  ].map(({ method, initialRatio }) =>
    pseudocode(method, { eta: 0.1 }, ({ eta }) => {
      let stepSize = eta;
      let theta = initialRatio;
      return (x) => {
        const next = addScaled(x, -stepSize, gradient(x));
        const smoothness = norm(minus(gradient(next), gradient(x))) / norm(minus(next, x));
        const nextStepSize = Math.min(Math.sqrt(1 + theta) * stepSize, 1 / (2 * smoothness));
        theta = nextStepSize / stepSize;
        stepSize = nextStepSize;
        return next;
      };
    }),
  ),

  pseudocode(methods.hardClippedGradientDescent, { s: 0.7, L0: 3, L1: 2 }, ({ s, L0, L1 }) => (x) => {
    const clipped = clip(gradient(x), L0 / L1);
    return addScaled(x, -s / L0, clipped);
  }),

  pseudocode(methods.clippedSgd, { eta: 0.1, tau: 5 }, ({ eta, tau }) => (x, _k, random) => {
    const clipped = clip(sample(x, random), tau);
    return project(addScaled(x, -eta, clipped));
  }),

  // The weight decay of the paper is eta*lambda.
  pseudocode(methods.decayedGradientDescent, { eta: 0.1, lambda: 0.4 }, ({ eta, lambda }) => (x) => {
    const decayed = times(1 - eta * lambda, x);
    return addScaled(decayed, -eta, gradient(x));
  }),

  pseudocode(
    methods.projectedSubgradient,
    { eta: decreasing(0.1) },
    ({ eta }) =>
      (x, k) =>
        project(addScaled(x, -eta(k), gradient(x))),
  ),

  // The iterate minimizes <sum_i eta_i*g_i, x> + |x - x_0|^2/2 over the feasible set.
  pseudocode(methods.dualAveraging, { eta: decreasing(0.05) }, ({ eta }) => {
    let weightedSum = ZERO;
    return (x, k) => {
      weightedSum = addScaled(weightedSum, eta(k), gradient(x));
      return project(minus(START, weightedSum));
    };
  }),

  // The paper halves the step size after each epoch, and doubles the length.
  ...onProblem({ steps: 5 }, [
    pseudocode(
      methods.epochSgd,
      { eta: (k: number) => 0.8 / 2 ** k, m: (k: number) => 4 * 2 ** k },
      ({ eta, m }) =>
        (x, k, random) => {
          const inner = [x];
          for (let t = 0; t < m(k); t++) inner.push(project(addScaled(inner[t], -eta(k), sample(inner[t], random))));
          return meanVector(inner.slice(0, -1));
        },
    ),
  ]),

  pseudocode(
    methods.onlineGradientDescent,
    { eta: decreasing(0.8) },
    ({ eta }) =>
      (x, k) =>
        project(addScaled(x, -eta(k), lossGradient(k, x))),
  ),

  // On the simplex, and with the total weight 3.
  ...[1, 3].flatMap((total) =>
    onProblem({ initialPoint: times(total, [0.1, 0.2, 0.3, 0.4]) }, [
      pseudocode(methods.exponentiatedGradient, { eta: 0.2 }, ({ eta }) => (x, k) => {
        const g = lossGradient(k, x);
        const weights = byCoordinate((j) => x[j] * Math.exp(-eta * g[j]));
        return times(total / sum(weights), weights);
      }),
    ]),
  ),

  pseudocode(methods.randomCoordinateDescent, { eta: 0.2 }, ({ eta }) => (x, _k, random) => {
    const j = random.index(x.length);
    return x.with(j, x[j] - eta * gradient(x)[j]);
  }),

  pseudocode(methods.cyclicCoordinateDescent, { eta: 0.2 }, ({ eta }) => (x) => {
    const y = [...x];
    for (let j = 0; j < y.length; j++) y[j] -= eta * gradient(y)[j];
    return y;
  }),

  pseudocode(methods.gradientFreeDescent, { eta: 0.05, s: 0.3 }, ({ eta, s }) => (x, _k, random) => {
    const u = byCoordinate(random.normal);
    const slope = (value(addScaled(x, s, u)) - value(x)) / s;
    return addScaled(x, -eta * slope, u);
  }),

  pseudocode(
    methods.inexactGradientDescent,
    { eta: 0.1 },
    ({ eta }) =>
      (x, _k, random) =>
        addScaled(x, -eta, inexactGradient(x, random)),
  ),

  pseudocode(methods.inexactSteepestDescent, {}, () => (x, _k, random) => {
    const direction = inexactGradient(x, random);
    return addScaled(x, -lineSearch(x, direction), direction);
  }),
];
