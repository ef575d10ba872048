/** Variants of L-BFGS that take prescribed step sizes instead of a line search. */

import type { Scalar, Space, Vector } from '../../../numerics/spaces/space.ts';
import { method } from '../../simulation/define/defineMethod.ts';
import { CURVATURE_PAIR, limitedMemory, pseudocode } from '../pseudocode.ts';
import { applyInverseHessian, type CurvaturePair } from '../searchDirections.ts';

/** Builds the L-BFGS matrix of the last `memory` pairs. Without a pair, it is `I/L`. */
function limitedMemoryMatrix(space: Space, memory: number, L: Scalar) {
  const { of, div, compare } = space.scalar;
  const pairs: CurvaturePair[] = [];
  let initial = div(of(1), L);
  return {
    /** Multiplies a vector in place. */
    multiply: (vector: Vector): void => applyInverseHessian(space, pairs, initial, vector),
    /** Stores the difference of two points and the difference of their gradients. */
    addPair(from: Vector, to: Vector, gradient: (x: Vector, out: Vector) => void): void {
      const s = space.zeros();
      const y = space.zeros();
      gradient(to, y);
      gradient(from, s);
      space.subtractScaled(y, of(1), s);
      space.copy(s, to);
      space.subtractScaled(s, of(1), from);
      const sy = space.dot(s, y);
      const yy = space.dot(y, y);
      if (compare(sy, of(0)) <= 0 || compare(yy, of(0)) === 0) return;
      initial = div(sy, yy);
      pairs.push({ s, y, sy });
      if (pairs.length > memory) pairs.shift();
    },
  };
}

/**
 * L-BFGS with a step size schedule: `x+ = x - eta*H*∇f(x)`. This is online L-BFGS with exact gradients. The first H is
 * `I/L`. The formulas are pseudocode.
 * Parameters: `eta` (step size), `m` (memory), `L` (smoothness constant).
 *
 * @experimental
 * @see Mokhtari and Ribeiro (2015), "Global convergence of online limited memory BFGS".
 */
export const scheduledLbfgs = method({
  title: 'L-BFGS with a step size schedule',
  latex: pseudocode`
    x_{k+1} = x_k - \eta_k H_k \nabla f(x_k)
    ${CURVATURE_PAIR}
    \text{store } (s_k, y_k) \text{ if } s_k^\top y_k > 0
    ${limitedMemory('H_k', 'L')}
  `,
  parameters: { eta: ['schedule', 'eta'], m: ['integer', 'm', '[0, inf)'], L: ['scalar', 'L', '(0, inf)'] },

  init({ space, oracle }, { eta: stepSize, m: memory, L }) {
    const matrix = limitedMemoryMatrix(space, memory, L);
    const direction = space.zeros();
    const previous = space.zeros();
    return (x, k) => {
      space.copy(previous, x);
      oracle.gradient(x, direction);
      matrix.multiply(direction);
      space.subtractScaled(x, stepSize(k), direction);
      matrix.addPair(previous, x, (point, out) => oracle.gradient(point, out));
    };
  },
});

/**
 * L-BFGS with the gradients of SVRG. One iteration is an epoch of N steps `y = y - eta*H*(∇f_S(y) - ∇f_S(x) + ∇f(x))`
 * with random batches S, and returns a random inner iterate. After every P steps, H receives a pair from the means of
 * the last two blocks of P iterates and their gradients on a new batch. The first H is `I/L`.
 * The formulas are pseudocode.
 * Parameters: `eta` (step size), `N` (epoch length), `m` (memory), `B` (batch size), `P` (steps between pairs), `L`
 * (smoothness constant).
 *
 * @experimental
 * @see Moritz, Nishihara and Jordan (2016), "A linearly-convergent stochastic L-BFGS algorithm".
 */
export const svrgLbfgs = method({
  title: 'L-BFGS with SVRG gradients',
  latex: pseudocode`
    z_0 = x_k
    S_t \text{: a batch of } B \text{ components, drawn with replacement}
    z_{t+1} = z_t - \eta H_t (\nabla f_{S_t}(z_t) - \nabla f_{S_t}(x_k) + \nabla f(x_k)) \text{ for } 0 \le t < N
    x_{k+1} = z_j \text{ for a uniformly drawn } 0 \le j < N
    s \text{: after every } P \text{ inner steps, the change of the mean of the last } P \text{ points } z_t
    y \text{: the change of the gradient of a new batch between these means}
    \text{store } (s, y) \text{ if } s^\top y > 0
    ${limitedMemory('H_t', 'L')}
  `,
  parameters: {
    eta: ['scalar', 'eta', '(-inf, inf)'],
    N: ['integer', 'N', '[1, inf)'],
    m: ['integer', 'm', '[0, inf)'],
    B: ['integer', 'B', '[1, inf)'],
    P: ['integer', 'P', '[1, inf)'],
    L: ['scalar', 'L', '(0, inf)'],
  },

  init({ space, oracle, streams }, { eta: stepSize, N: epochLength, m: memory, B: batchSize, P: period, L }) {
    const { of, div } = space.scalar;
    const matrix = limitedMemoryMatrix(space, memory, L);
    const stream = streams.of('sample');
    const inner = space.zeros();
    const snapshot = space.zeros();
    const fullGradient = space.zeros();
    const snapshotGradient = space.zeros();
    const componentGradient = space.zeros();
    const direction = space.zeros();
    let mean = space.zeros();
    let previousMean: Vector | undefined;
    let steps = 0;

    /** Draws a batch with replacement, and returns its gradient oracle. */
    function drawBatch() {
      const batch: number[] = [];
      while (batch.length < batchSize) batch.push(stream.index(oracle.components));
      return (point: Vector, out: Vector): void => {
        space.scale(out, of(0));
        for (const i of batch) {
          oracle.component(i, point, componentGradient);
          space.addScaled(out, div(of(1), of(batchSize)), componentGradient);
        }
      };
    }

    function updateMatrix(): void {
      space.addScaled(mean, div(of(1), of(period)), inner);
      steps++;
      if (steps % period !== 0) return;
      if (previousMean) matrix.addPair(previousMean, mean, drawBatch());
      previousMean = mean;
      mean = space.zeros();
    }

    return (x) => {
      const chosen = stream.index(epochLength);
      space.copy(snapshot, x);
      space.copy(inner, x);
      oracle.gradient(snapshot, fullGradient);
      for (let t = 0; t < epochLength; t++) {
        if (t === chosen) space.copy(x, inner);
        const batchGradient = drawBatch();
        batchGradient(inner, direction);
        batchGradient(snapshot, snapshotGradient);
        space.subtractScaled(direction, of(1), snapshotGradient);
        space.addScaled(direction, of(1), fullGradient);
        matrix.multiply(direction);
        space.subtractScaled(inner, stepSize, direction);
        updateMatrix();
      }
    };
  },
});
