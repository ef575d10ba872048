/** One small problem without symmetries, on which the library's methods and their pseudocode are compared. */
import { Matrix, solve } from 'ml-matrix';
import { addScaled, dot, meanVector, norm, sum, tabulate } from '../../../src/math.ts';
import { type Stream, stream } from '../../../src/numerics/random.ts';

export type Point = number[];

export const START: Point = [1.5, -2, 0.7, 2.4];
export const ZERO: Point = START.map(() => 0);
/** The objective is the mean loss of the first examples. Nodes and online rounds use further ones. */
export const EXAMPLES = 4;

/** A triangle with a fourth node attached. */
export const W = [
  [0.5, 0.2, 0.3, 0],
  [0.2, 0.7, 0.1, 0],
  [0.3, 0.1, 0.35, 0.25],
  [0, 0, 0.25, 0.75],
];

export const minus = (x: Point, y: Point): Point => addScaled(x, -1, y);
export const times = (a: number, x: Point): Point => addScaled(ZERO, a, x);
export const byCoordinate = (entry: (j: number) => number): Point => tabulate(START.length, entry);
export const combine = (weights: number[], points: Point[]): Point =>
  byCoordinate((j) => sum(points.map((x, i) => weights[i] * x[j])));

const residuals = (example: number, x: Point): Point => x.map((xj, j) => xj - 2 * Math.sin((1 + example) * (2 + j)));

export const loss = (example: number, x: Point): number =>
  sum(residuals(example, x).map((r, j) => (j + 1) * Math.hypot(1, r) + r ** 2 / 4)) + sum(x) ** 2 / 10;

export const lossGradient = (example: number, x: Point): Point =>
  residuals(example, x).map((r, j) => ((j + 1) * r) / Math.hypot(1, r) + r / 2 + sum(x) / 5);

export const value = (x: Point): number => sum(tabulate(EXAMPLES, (i) => loss(i, x))) / EXAMPLES;
export const gradient = (x: Point): Point => meanVector(tabulate(EXAMPLES, (i) => lossGradient(i, x)));

/** Solves `(∇²f(x) + shift*I) d = g`. */
export function solveHessian(x: Point, g: Point, shift = 0): Point {
  const curvatures = tabulate(EXAMPLES, (i) =>
    residuals(i, x).map((r, j) => (j + 1) / Math.hypot(1, r) ** 3 + 0.5 + shift),
  );
  return solve(Matrix.diag(meanVector(curvatures)).add(1 / 5), Matrix.columnVector(g)).to1DArray();
}

/** Finds the root of an increasing function in [0, 100]. */
function bisect(increasing: (t: number) => number): number {
  let root = 0;
  for (let width = 50; width > 1e-15; width /= 2) if (increasing(root + width) < 0) root += width;
  return root;
}

export const lineSearch = (x: Point, direction: Point): number =>
  bisect((t) => -dot(gradient(addScaled(x, -t, direction)), direction));

/** The minimizer d of the cubic model satisfies `(∇²f(x) + M*|d|/2*I) d = -g`. */
export function cubicStep(x: Point, g: Point, M: number): Point {
  const stepAt = (length: number): Point => times(-1, solveHessian(x, g, (M * length) / 2));
  return stepAt(bisect((length) => length - norm(stepAt(length))));
}

export const project = (x: Point): Point => x.map((xj) => Math.min(2, Math.max(-1, xj)));

/** The random numbers of a worker. Each kind has its own sequence, so the order of different kinds does not matter. */
export function randomOf(worker = 0): Stream {
  const indices = stream('indices', worker);
  const reals = stream('reals', worker);
  return {
    index: (n) => Math.floor(n * indices.uniform()),
    sign: () => indices.sign(),
    uniform: () => reals.uniform(),
    normal: () => reals.normal(),
  };
}

/** Draws an example of a node, and returns its gradient. Node 0 has the examples of the objective. */
export const sample = (x: Point, random: Stream, node = 0): Point =>
  lossGradient(node * EXAMPLES + random.index(EXAMPLES), x);

/** Minimizes a function whose curvature is in [low, high], by gradient descent. */
function minimize(slope: (x: Point) => Point, from: Point, low: number, high: number): Point {
  let x = from;
  for (let error = 1; error > 1e-16; error *= (high - low) / (high + low))
    x = addScaled(x, -2 / (low + high), slope(x));
  return x;
}

/** The bounds on the curvature of every loss. */
export const MU = 0.5;
export const L = 5.3;

export const MINIMUM = value(minimize(gradient, START, MU, L));
export const lossMinimum = (example: number): number =>
  loss(
    example,
    minimize((x) => lossGradient(example, x), START, MU, L),
  );

/** Solves `y + t*slope(y) = x`. For a gradient, this is the proximal step. */
export const resolvent = (slope: (y: Point) => Point, t: number, x: Point): Point =>
  minimize((y) => addScaled(minus(y, x), t, slope(y)), x, 1, 1 + t * L);

export const lossProx = (example: number, t: number, x: Point): Point =>
  resolvent((y) => lossGradient(example, y), t, x);

/** The proximal step of the regularizer h(x) = |x|_1. */
export const softThreshold = (t: number, x: Point): Point =>
  x.map((xj) => Math.sign(xj) * Math.max(0, Math.abs(xj) - t));

/** Minimizes <g, s> over the box of `project`. */
export const bestCorner = (g: Point): Point => g.map((gj) => (gj > 0 ? -1 : 2));

/** Keeps the largest entry and a random one, so it is neither linear nor deterministic. */
export function compress(x: Point, random: Stream): Point {
  const largest = Math.max(...x.map(Math.abs));
  const drawn = random.index(x.length);
  return x.map((xj, j) => (j === drawn || Math.abs(xj) === largest ? xj : 0));
}

/** The gradient with a relative error of at most 0.3. */
export const inexactGradient = (x: Point, random: Stream): Point =>
  gradient(x).map((gj) => gj * (0.7 + 0.6 * random.uniform()));
