/** Certifies the constants of a linear model whose rows are split among workers. */

import type { Facts } from '../../model/problems/facts.ts';
import type { Objective, Problem } from '../../model/problems/problem.ts';
import { plainKernels } from '../../numerics/kernels.ts';
import { certifyCurvature } from './constants.ts';
import { roundUp } from './eigenvalues.ts';
import type { LinearModel } from './model.ts';
import { approximateMinimizer } from './newton.ts';
import { evaluateAt, modelObjective } from './objective.ts';

export interface Workers extends Pick<Problem, 'componentMinimum'> {
  readonly components: readonly Objective[];
  readonly facts: Facts;
  /** Bounds on the variance and on the norm of the gradient of one row that a worker samples. */
  readonly variance?: number;
  readonly rowG?: number;
}

/** A point z near the minimizer of the mean loss. */
interface Solution {
  readonly minimizer: readonly number[];
  /** Upper bounds on f* and on f(z) - f*. */
  readonly minimum: number;
  readonly gap: number;
}

/** Exceeds the rounding error of a gradient, relative to the gradients of its rows. */
const GRADIENT_ROUNDING = 1e-8;

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
const largest = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b));

/** @param models - The loss f_i of each worker. All have the same ridge. */
export function certifyWorkers(models: readonly LinearModel[], solution?: Solution): Workers {
  const all = models.map((model) => certifyCurvature(model).constants);
  const L = largest(all.map((constants) => constants.L));
  const mu = -largest(all.map((constants) => -constants.mu));
  const slopes = models.map((model, i) => squaredSlope(model, all[i].L));
  const isBounded = slopes.every(Number.isFinite);
  const isLipschitz = all.every(({ rowG }) => rowG !== undefined);
  const facts: Facts = {
    'finite-sum': [models.length],
    'smooth@each': [L],
    ...(mu > 0 ? { 'strongly-convex@each': [mu] } : { 'convex@each': [] }),
    ...(isLipschitz && { 'lipschitz@each': [roundUp(Math.sqrt(largest(slopes)))] }),
    // The ridge term cancels in ∇f_i - ∇f, and a variance is at most the second moment.
    ...(isBounded && { dissimilarity: [roundUp(mean(slopes), models.length)] }),
    ...(solution && factsAtSolution(models, solution, { L, mu, rowL: largest(all.map(({ rowL }) => rowL)) })),
  };
  const minima: number[] = [];
  const findMinimum = (model: LinearModel): number =>
    evaluateAt(
      model,
      approximateMinimizer(model, undefined, () => false),
    ).value;
  return {
    components: models.map(modelObjective),
    componentMinimum: mu > 0 ? (A, i) => A.of((minima[i] ??= findMinimum(models[i]))) : undefined,
    facts,
    variance: isBounded ? largest(all.map(({ variance }) => variance!)) : undefined,
    rowG: isLipschitz ? largest(all.map(({ rowG }) => rowG!)) : undefined,
  };
}

/**
 * Bounds the squared gradient of a loss without its ridge term. With the row weights p and the slopes s, that gradient
 * is A' diag(p) s, and its square is at most the largest eigenvalue of A' diag(p) A times sum_r p_r s_r^2.
 */
function squaredSlope({ loss, weights }: LinearModel, L: number): number {
  return roundUp((L / loss.maxCurvature) * mean([...weights]) * loss.maxSlope ** 2, weights.length);
}

function factsAtSolution(
  models: readonly LinearModel[],
  { minimizer, minimum, gap }: Solution,
  { L, mu, rowL }: Record<'L' | 'mu' | 'rowL', number>,
): Facts {
  const point = Float64Array.from(minimizer);
  const gradients = models.map((model) => evaluateAt(model, point).gradient);
  const atPoint = Math.sqrt(mean(gradients.map((gradient) => plainKernels.dot(gradient, gradient))));
  // A nonnegative loss with the smoothness constant rowL has a squared gradient of at most 2 rowL times its value.
  const rounding = GRADIENT_ROUNDING * Math.sqrt(2 * rowL * (minimum + gap));
  // Expected smoothness: mean_i |∇f_i(z) - ∇f_i(x*)|^2 <= 2 L (f(z) - f*).
  const variance = roundUp((atPoint + rounding + Math.sqrt(2 * L * gap)) ** 2);
  // Each f_i is nonnegative, and satisfies the PL inequality if it is strongly convex.
  const minima = mu > 0 && { 'component-minima': [roundUp(Math.min(minimum, variance / (2 * mu)))] };
  return { 'variance-at-minimizer': [variance], ...minima };
}
