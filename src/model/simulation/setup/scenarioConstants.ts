/** Computes the numbers that the rows of `knownBounds.ts` take from a problem itself, and not from a property. */

import { maxOf, minOf } from '../../../common/arrays.ts';
import { plainKernels } from '../../../numerics/kernels.ts';
import { matrixShapeOf } from '../../problems/oracles/matrixShapes.ts';
import type { Problem } from '../../problems/problem.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';

type Values = Record<string, number>;

/** A step this long makes the rounding errors of a difference of gradients small. */
const LONG_STEP = 2 ** 60;

/** It covers those errors. */
const MARGIN = 1 + 1e-9;

/** Finding the entries costs one gradient for each dimension. */
const MAX_HESSIAN_SIZE = 64;

const sumOf = (terms: readonly number[]): number => terms.reduce((sum, term) => sum + term, 0);

function ofHessian({ objective, dim }: Problem): Values {
  if (!objective || dim > MAX_HESSIAN_SIZE) return {};
  const { gradient } = objective.float64(plainKernels);
  const gradientAlong = (j: number): Float64Array => {
    const point = new Float64Array(dim).map((_, i) => (i === j ? LONG_STEP : 0));
    const result = new Float64Array(dim);
    gradient(point, result);
    return result;
  };
  const atOrigin = gradientAlong(-1);
  const columns = Array.from({ length: dim }, (_, j) => [...gradientAlong(j)]);
  const entries = columns.flatMap((column) => column.map((entry, i) => Math.abs(entry - atOrigin[i]) / LONG_STEP));
  return { largestEntry: MARGIN * maxOf(entries), sumOfEntries: MARGIN * sumOf(entries) };
}

function ofSpectrum(spectrum: readonly number[]): Values {
  const positive = spectrum.map((curvature) => Math.max(0, curvature));
  return { largestCurvature: maxOf(positive), sumOfCurvatures: sumOf(positive) };
}

const ofVariances = (variances: readonly number[]): Values => ({
  largestVariance: maxOf(variances),
  sumOfDeviations: sumOf(variances.map(Math.sqrt)),
});

export const scenarioConstants = ({ problem, noise }: ProblemSetup): Values => ({
  ...(problem && { largestRank: minOf(matrixShapeOf(problem)) }),
  ...(problem?.objective?.diagonal && ofSpectrum(problem.objective.diagonal.spectrum)),
  ...(problem && 'quadratic' in problem.facts && ofHessian(problem)),
  ...problem?.extraConstants,
  ...noise?.extraConstants,
  ...(noise?.additive && ofVariances(noise.additive.variance)),
});
