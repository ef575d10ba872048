/** The experiments for Newton's method and the quasi-Newton methods. */
import { tabulate } from 'boundlab/math';
import type { SurveyExperiment } from '../../src/theorem/surveyExperiment.js';
import { type Quadratic, quasiNewtonErrors } from './standIns/quasiNewton.js';

const TARGET = 1e-6;

/** The curvatures are log-spaced from 1/kappa to 1. Each has an equal share of the initial error, which is 1. */
function illConditioned(dimension: number, kappa: number): Quadratic {
  const curvatures = tabulate(dimension, (i) => kappa ** (-i / (dimension - 1)));
  return { curvatures, start: curvatures.map((curvature) => 1 / Math.sqrt(dimension * curvature)) };
}

/** Counts the iterations until the error reaches the target. The count is NaN if the run diverges. */
function countIterations(errors: Iterator<number, never>): number {
  for (let k = 0; ; k++) {
    const error = errors.next().value;
    if (!Number.isFinite(error)) return Number.NaN;
    if (error <= TARGET) return k;
  }
}

/** The first iteration at which a bound guarantees the target. */
function guaranteedIterations(boundAt: (k: number) => number): number {
  let k = 1;
  while (boundAt(k) > TARGET) k++;
  return k;
}

export const bfgs: SurveyExperiment = {
  row: 'bfgs',
  headline: 'Learning the curvature turns κ into log κ',
  theorem: 'second-order/bfgs-superlinear-rodomanov-nesterov',
  label: 'BFGS',
  ablation: 'no update',
  demo: {
    claim: 'sharper',
    observe(kappas, { bound }) {
      const n = 10;
      const iterations = (memory: number) =>
        kappas.map((kappa) => countIterations(quasiNewtonErrors(illConditioned(n, kappa), memory, 'unit')));
      return {
        method: iterations(Number.POSITIVE_INFINITY),
        bound: kappas.map((kappa) => guaranteedIterations((k) => bound({ kappa, n, k, lambda_0: 1 }))),
        ablation: iterations(0),
      };
    },
    sweep: { kappa: [10, 1e4] },
    runs: 1,
    xLabel: 'condition number',
    yLabel: 'iterations needed',
    note: 'A quadratic in 10 dimensions, with unit steps from the matrix I/L. Iterations are counted until the error has fallen by a factor of a million.',
  },
  caveat: 'The theorem is about quadratics, and its number of iterations grows in proportion to the dimension.',
  retuning: 'Without the update, the best constant step size only halves the number of iterations.',
};
