/** The pseudocode of the methods that treat each weight matrix separately, on one wide and one tall matrix. */
import { EigenvalueDecomposition, Matrix, SingularValueDecomposition } from 'ml-matrix';
import { mean, tabulate } from '../../../src/math.ts';
import * as methods from '../../../src/methods.ts';
import type { Method } from '../../../src/model/definitions/method.ts';
import { type Point, sample } from './problem.ts';
import { decreasing, onProblem, type ParameterValues, pseudocode, write } from './pseudocode.ts';

const SHAPES = [
  [2, 3],
  [3, 2],
];

const toLayers = (x: Point): Matrix[] =>
  SHAPES.map(([rows, columns], i) => Matrix.from1DArray(rows, columns, x.slice(6 * i, 6 * i + 6)));
const toPoint = (layers: Matrix[]): Point => layers.flatMap((X) => X.to1DArray());

/**
 * @param start - Initializes the state of one layer, and returns its iteration for the weights X and their gradient G.
 */
const layerPseudocode = <P extends ParameterValues>(
  method: Method,
  parameters: P,
  start: (parameters: P, rows: number, columns: number) => (X: Matrix, G: Matrix, k: number) => Matrix,
) =>
  pseudocode(method, parameters, () => {
    const steps = SHAPES.map(([rows, columns]) => start(parameters, rows, columns));
    return (x, k, random) => {
      const gradients = toLayers(sample(x, random));
      return toPoint(toLayers(x).map((X, i) => steps[i](X, gradients[i], k)));
    };
  });

/** Returns a*A + b*B. */
const mix = (a: number, A: Matrix, b: number, B: Matrix): Matrix => Matrix.mul(A, a).add(Matrix.mul(B, b));
const normalize = (A: Matrix): Matrix => Matrix.div(A, A.norm());
const rootMeanSquare = (A: Matrix): number => Math.sqrt(mean(Matrix.pow(A, 2).to1DArray()));

/** The columns are in the order of the eigenvalues. */
const eigenbasis = (S: Matrix): Matrix => new EigenvalueDecomposition(S, { assumeSymmetric: true }).eigenvectorMatrix;

function power(S: Matrix, exponent: number): Matrix {
  const { eigenvectorMatrix: Q, realEigenvalues } = new EigenvalueDecomposition(S, { assumeSymmetric: true });
  return Q.mmul(Matrix.diag(realEigenvalues.map((value) => value ** exponent))).mmul(Q.transpose());
}

function polarFactor(A: Matrix): Matrix {
  const svd = new SingularValueDecomposition(A, { autoTranspose: true });
  return svd.leftSingularVectors.mmul(svd.rightSingularVectors.transpose());
}

function newtonSchulz(G: Matrix): Matrix {
  let X = normalize(G);
  for (let i = 0; i < 5; i++) {
    const A = X.mmul(X.transpose());
    const B = mix(-4.775, A, 2.0315, A.mmul(A));
    X = mix(3.4445, X, 1, B.mmul(X));
  }
  return X;
}

const MUON = { eta: decreasing(0.3), beta: 0.7, lambda: 0.2 };
const ADAFACTOR = { eta: decreasing(0.3), lambda: 0.2, clip: 0.9, eps1: 0.1, eps2: 1.2 };

const problem = {
  initialPoint: tabulate(12, (j) => (1 + j / 5) * Math.cos(j ** 2)),
  oracles: {
    matrixShapes: SHAPES,
    // The norm of the problem is the largest Frobenius norm of a layer.
    steepest: (g: Point, out: Point) => write(out, toPoint(toLayers(g).map((G) => normalize(G).neg()))),
  },
};

export const MATRICES = onProblem(problem, [
  layerPseudocode(methods.layerwiseDescent, { eta: decreasing(0.2), s: 2.4, S: 3 }, ({ eta, s, S }) => (X, G, k) => {
    const scale = Math.min(Math.max(X.norm(), s), S);
    return mix(1, X, -eta(k) * scale, normalize(G));
  }),

  layerPseudocode(methods.muon, MUON, ({ eta, beta, lambda }, rows, columns) => {
    let B = Matrix.zeros(rows, columns);
    return (X, G, k) => {
      B = mix(beta, B, 1, G);
      return mix(1 - eta(k) * lambda, X, -eta(k), polarFactor(B));
    };
  }),

  layerPseudocode(methods.newtonSchulzMuon, MUON, ({ eta, beta, lambda }, rows, columns) => {
    let B = Matrix.zeros(rows, columns);
    return (X, G, k) => {
      B = mix(beta, B, 1, G);
      return mix(1 - eta(k) * lambda, X, -eta(k), newtonSchulz(B));
    };
  }),

  layerPseudocode(methods.nesterovMuon, MUON, ({ eta, beta, lambda }, rows, columns) => {
    const scale = Math.sqrt(Math.max(1, rows / columns));
    let B = Matrix.zeros(rows, columns);
    return (X, G, k) => {
      B = mix(beta, B, 1, G);
      const update = newtonSchulz(mix(1, G, beta, B));
      return mix(1 - eta(k) * lambda, X, -eta(k) * scale, update);
    };
  }),

  // The paper has no decay, which is beta = 1.
  ...[1, 0.8].map((decay) =>
    layerPseudocode(
      methods.shampoo,
      { eta: decreasing(0.3), beta: decay, eps: 0.2 },
      ({ eta, beta, eps }, rows, columns) => {
        let L = Matrix.eye(rows).mul(eps);
        let R = Matrix.eye(columns).mul(eps);
        return (X, G, k) => {
          L = mix(beta, L, 1, G.mmul(G.transpose()));
          R = mix(beta, R, 1, G.transpose().mmul(G));
          const update = power(L, -1 / 4)
            .mmul(G)
            .mmul(power(R, -1 / 4));
          return mix(1, X, -eta(k), update);
        };
      },
    ),
  ),

  // The bases include the current gradient. The authors update them after the step, and only every few iterations.
  layerPseudocode(
    methods.eagerSoap,
    { alpha: decreasing(0.3), beta1: 0.8, beta2: 0.6, eps: 0.2 },
    ({ alpha, beta1, beta2, eps }, rows, columns) => {
      let L = Matrix.zeros(rows, rows);
      let R = Matrix.zeros(columns, columns);
      let M = Matrix.zeros(rows, columns);
      let V = Matrix.zeros(rows, columns);
      return (X, G, k) => {
        L = mix(beta2, L, 1 - beta2, G.mmul(G.transpose()));
        R = mix(beta2, R, 1 - beta2, G.transpose().mmul(G));
        const left = eigenbasis(L);
        const right = eigenbasis(R);
        const rotate = (A: Matrix) => left.transpose().mmul(A).mmul(right);
        M = mix(beta1, M, 1 - beta1, G);
        V = mix(beta2, V, 1 - beta2, rotate(G).pow(2));
        const mHat = Matrix.div(rotate(M), 1 - beta1 ** (k + 1));
        const vHat = Matrix.div(V, 1 - beta2 ** (k + 1));
        const N = mHat.div(vHat.sqrt().add(eps));
        return mix(1, X, -alpha(k), left.mmul(N).mmul(right.transpose()));
      };
    },
  ),

  layerPseudocode(methods.adafactor, ADAFACTOR, ({ eta, lambda, clip, eps1, eps2 }, rows, columns) => {
    let R = Matrix.zeros(rows, 1);
    let C = Matrix.zeros(1, columns);
    return (X, G, k) => {
      const stepSize = eta(k) * Math.max(eps2, rootMeanSquare(X));
      const decay = 1 - (k + 1) ** -0.8;
      const squares = Matrix.pow(G, 2).add(eps1);
      R = mix(decay, R, 1 - decay, Matrix.columnVector(squares.sum('row')));
      C = mix(decay, C, 1 - decay, Matrix.rowVector(squares.sum('column')));
      const V = R.mmul(C).div(R.sum());
      const U = Matrix.div(G, Matrix.sqrt(V));
      return mix(1 - eta(k) * lambda, X, -stepSize / Math.max(1, rootMeanSquare(U) / clip), U);
    };
  }),

  // The paper's version for vectors, here with absolute step sizes.
  layerPseudocode(
    methods.adafactor,
    { ...ADAFACTOR, power: 0.5, factored: 0, relative: 0 },
    ({ eta, lambda, clip, eps1, power }, rows, columns) => {
      let V = Matrix.zeros(rows, columns);
      return (X, G, k) => {
        const decay = 1 - (k + 1) ** -power;
        V = mix(decay, V, 1 - decay, Matrix.pow(G, 2).add(eps1));
        const U = Matrix.div(G, Matrix.sqrt(V));
        return mix(1 - eta(k) * lambda, X, -eta(k) / Math.max(1, rootMeanSquare(U) / clip), U);
      };
    },
  ),
]);
