/** The pseudocode of Newton's method, BFGS and L-BFGS, with explicit matrices instead of the two-loop recursion. */
import { Matrix } from 'ml-matrix';
import { addScaled, dot, meanVector, tabulate } from '../../../src/math.js';
import * as methods from '../../../src/methods.js';
import {
  combine,
  cubicStep,
  EXAMPLES,
  gradient,
  lineSearch,
  lossGradient,
  minus,
  type Point,
  solveHessian,
  times,
  value,
} from './problem.js';
import { pseudocode } from './pseudocode.js';

interface Pair {
  readonly s: Point;
  readonly y: Point;
}

const pairOf = (from: Point, to: Point, slope = gradient): Pair => ({
  s: minus(to, from),
  y: minus(slope(to), slope(from)),
});
const outer = (u: Point, v: Point): Matrix => Matrix.columnVector(u).mmul(Matrix.rowVector(v));

function bfgsDirection(pairs: readonly Pair[], initial: number, g: Point): Point {
  let H = Matrix.eye(g.length).mul(initial);
  for (const { s, y } of pairs) {
    const V = Matrix.eye(g.length).sub(outer(y, s).div(dot(s, y)));
    H = V.transpose().mmul(H).mmul(V);
    H.add(outer(s, s).div(dot(s, y)));
  }
  return H.mmul(Matrix.columnVector(g)).to1DArray();
}

function lbfgsDirection(pairs: readonly Pair[], memory: number, L: number, g: Point): Point {
  const newest = pairs.at(-1);
  const initial = newest ? dot(newest.s, newest.y) / dot(newest.y, newest.y) : 1 / L;
  return bfgsDirection(pairs.slice(-memory), initial, g);
}

export const SECOND_ORDER = [
  pseudocode(methods.newton, {}, () => (x) => minus(x, solveHessian(x, gradient(x)))),

  pseudocode(
    methods.cubicNewton,
    { M: 7 },
    ({ M }) =>
      (x) =>
        addScaled(x, 1, cubicStep(x, gradient(x), M)),
  ),

  pseudocode(methods.exactBfgs, { L: 5 }, ({ L }) => {
    const pairs: Pair[] = [];
    return (x) => {
      const direction = bfgsDirection(pairs, 1 / L, gradient(x));
      const next = addScaled(x, -lineSearch(x, direction), direction);
      const pair = pairOf(x, next);
      if (dot(pair.s, pair.y) > 0) pairs.push(pair);
      return next;
    };
  }),

  ...[0, 1.6].map((threshold) =>
    pseudocode(methods.lbfgs, { m: 2, c: 0.6, eps: threshold, L: 3 }, ({ m, c, eps, L }) => {
      const pairs: Pair[] = [];
      return (x) => {
        const g = gradient(x);
        let step = lbfgsDirection(pairs, m, L, g);
        while (value(minus(x, step)) > value(x) - c * dot(g, step)) step = times(0.5, step);
        const pair = pairOf(x, minus(x, step));
        if (dot(pair.s, pair.y) > eps * dot(pair.s, pair.s)) pairs.push(pair);
        return minus(x, step);
      };
    }),
  ),

  pseudocode(methods.svrgLbfgs, { eta: 0.1, N: 5, m: 2, B: 2, P: 3, L: 4 }, ({ eta, N, m, B, P, L }) => {
    const pairs: Pair[] = [];
    const history: Point[] = [];
    return (x, _k, random) => {
      const drawBatch = () => {
        const batch = tabulate(B, () => random.index(EXAMPLES));
        return (point: Point) => meanVector(batch.map((i) => lossGradient(i, point)));
      };
      const chosen = random.index(N);
      const inner = [x];
      for (let t = 0; t < N; t++) {
        const batchGradient = drawBatch();
        const g = combine([1, -1, 1], [batchGradient(inner[t]), batchGradient(x), gradient(x)]);
        inner.push(addScaled(inner[t], -eta, lbfgsDirection(pairs, m, L, g)));
        history.push(inner[t + 1]);
        if (history.length % P === 0 && history.length > P)
          pairs.push(pairOf(meanVector(history.slice(-2 * P, -P)), meanVector(history.slice(-P)), drawBatch()));
      }
      return inner[chosen];
    };
  }),
];
