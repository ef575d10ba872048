/** The pseudocode of proximal methods, Frank-Wolfe, and methods for monotone operators and fixed points. */
import { addScaled } from '../../../src/math.ts';
import * as methods from '../../../src/methods.ts';
import {
  bestCorner,
  combine,
  gradient,
  minus,
  type Point,
  project,
  resolvent,
  START,
  sample,
  softThreshold,
} from './problem.ts';
import { decreasing, onProblem, pseudocode, write } from './pseudocode.ts';

/** A rotation by a right angle in two planes. */
const rotate = (x: Point): Point => [-x[1], x[0], -x[3], x[2]];

/** A monotone operator that is not a gradient. The second operator, B, is the subdifferential of |x|_1. */
const A = (x: Point): Point => addScaled(gradient(x), 0.4, rotate(x));
/** A nonexpansive map. */
const T = (x: Point): Point => project(addScaled(rotate(x), 0.5, START));

const OPERATORS = {
  A: {
    apply: (x: Point, out: Point) => write(out, A(x)),
    resolvent: (x: Point, t: number, out: Point) => write(out, resolvent(A, t, x)),
  },
  B: { resolvent: (x: Point, t: number, out: Point) => write(out, softThreshold(t, x)) },
  T: { apply: (x: Point, out: Point) => write(out, T(x)) },
};

export const PROXIMAL = [
  pseudocode(
    methods.proximalGradient,
    { eta: 0.1 },
    ({ eta }) =>
      (x) =>
        softThreshold(eta, addScaled(x, -eta, gradient(x))),
  ),

  pseudocode(
    methods.proximalPoint,
    { eta: decreasing(0.4) },
    ({ eta }) =>
      (x, k) =>
        resolvent(gradient, eta(k), x),
  ),

  // The next iterate y solves y = x - eta*(∇f(y) + noise). In the paper, the noise also depends on y.
  pseudocode(methods.implicitSgd, { eta: 0.3 }, ({ eta }) => (x, _k, random) => {
    const noise = minus(sample(x, random), gradient(x));
    return resolvent((y) => addScaled(gradient(y), 1, noise), eta, x);
  }),

  pseudocode(methods.frankWolfe, { w: (k: number) => 2 / (k + 2) }, ({ w }) => (x, k) => {
    const corner = bestCorner(gradient(x));
    return addScaled(x, w(k), minus(corner, x));
  }),

  ...onProblem({ oracles: { operator: (name: keyof typeof OPERATORS) => OPERATORS[name] } }, [
    pseudocode(
      methods.forwardStep,
      { eta: 0.1 },
      ({ eta }) =>
        (x) =>
          addScaled(x, -eta, A(x)),
    ),

    pseudocode(methods.extragradient, { eta: 0.1 }, ({ eta }) => (x) => {
      const prediction = addScaled(x, -eta, A(x));
      return addScaled(x, -eta, A(prediction));
    }),

    pseudocode(
      methods.resolventIteration,
      { eta: 0.3 },
      ({ eta }) =>
        (x) =>
          resolvent(A, eta, x),
    ),

    // The form that averages x with its image under two reflections.
    pseudocode(methods.douglasRachford, { eta: 0.3, theta: 1.4 }, ({ eta, theta }) => (x) => {
      const reflectedByB = combine([2, -1], [softThreshold(eta, x), x]);
      const reflectedByA = combine([2, -1], [resolvent(A, eta, reflectedByB), reflectedByB]);
      return combine([1 - theta / 2, theta / 2], [x, reflectedByA]);
    }),

    pseudocode(
      methods.krasnoselskiiMann,
      { w: 0.3 },
      ({ w }) =>
        (x) =>
          addScaled(x, w, minus(T(x), x)),
    ),

    pseudocode(
      methods.halpern,
      { a: (k: number) => 1 / (k + 2) },
      ({ a }) =>
        (x, k) =>
          combine([a(k), 1 - a(k)], [START, T(x)]),
    ),
  ]),
];
