/** The definitions of the methods that need a quadratic, by closed forms instead of recursions. */
import { addScaled, apply, applyTransposed, dot } from '../../../src/math.ts';
import * as methods from '../../../src/methods.ts';
import { pseudoInverse } from '../../support/pseudoInverse.ts';
import { byCoordinate, minus, type Point, START } from './problem.ts';
import { onProblem, pseudocode, write } from './pseudocode.ts';

const SPECTRUM = [0.5, 1.1, 2.4, 5];
const MINIMIZER = [0.3, 1, -0.8, 1.2];

const hessian = (v: Point): Point => byCoordinate((j) => SPECTRUM[j] * v[j]);
const gradient = (x: Point): Point => hessian(minus(x, MINIMIZER));

/** Multiplies the error of x along each eigenvector by a function of the eigenvalue. */
const scaleError = (x: Point, factor: (eigenvalue: number) => number): Point =>
  byCoordinate((j) => MINIMIZER[j] + factor(SPECTRUM[j]) * (x[j] - MINIMIZER[j]));

const chebyshev = (degree: number, t: number): number =>
  t > 1 ? Math.cosh(degree * Math.acosh(t)) : Math.cos(degree * Math.acos(t));

/** Minimizes the quadratic over x plus the span of the directions. */
function minimizeInSpan(x: Point, directions: Point[]): Point {
  const curvatures = directions.map((u) => directions.map((v) => dot(u, hessian(v))));
  const coefficients = apply(pseudoInverse(curvatures), apply(directions, gradient(x)));
  return addScaled(x, -1, applyTransposed(directions, coefficients));
}

/** Each iterate minimizes over x_0 plus the span of all earlier gradients. */
function greedyIteration() {
  const gradients: Point[] = [];
  return (x: Point): Point => {
    gradients.push(gradient(x));
    return minimizeInSpan(START, gradients);
  };
}

const oracles = {
  gradient: (x: Point, out: Point) => write(out, gradient(x)),
  hessian: (v: Point, out: Point) => write(out, hessian(v)),
  subspaceSearch: (x: Point, directions: Point[], out: Point) => write(out, minimizeInSpan(x, directions)),
  flow: (x: Point, t: number, out: Point) =>
    write(
      out,
      scaleError(x, (eigenvalue) => Math.exp(-eigenvalue * t)),
    ),
};

export const QUADRATIC = [
  // These two reach the minimizer in as many steps as there are eigenvalues.
  ...onProblem({ oracles, steps: SPECTRUM.length }, [
    pseudocode(methods.conjugateGradient, {}, greedyIteration),
    pseudocode(methods.greedyFirstOrder, { T: SPECTRUM.length }, greedyIteration),
  ]),

  ...onProblem({ oracles }, [
    pseudocode(methods.chebyshevIteration, { mu: 0.4, L: 6 }, ({ mu, L }) => (_x, k) => {
      const polynomial = (eigenvalue: number) => chebyshev(k + 1, (L + mu - 2 * eigenvalue) / (L - mu));
      return scaleError(START, (eigenvalue) => polynomial(eigenvalue) / polynomial(0));
    }),

    pseudocode(methods.gradientFlow, { interval: 0.3 }, ({ interval }) => (_x, k) => {
      const time = (k + 1) * interval;
      return scaleError(START, (eigenvalue) => Math.exp(-eigenvalue * time));
    }),
  ]),
];
