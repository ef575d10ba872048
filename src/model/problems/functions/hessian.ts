/** Computes the Hessian of a problem by automatic differentiation of its gradient. */

import { differentiating } from '../../../numerics/spaces/differentiating.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import type { Objective, ProblemData } from '../problemData.ts';
import { perField } from './buildingBlock.ts';
import { dot } from './fieldVectors.ts';

/** The properties that imply a continuous Hessian. */
const TWICE_DIFFERENTIABLE = ['twice-differentiable', 'quadratic', 'hessian-lipschitz', 'self-concordant'];

export const isQuadratic = ({ objective, facts }: ProblemData): boolean =>
  Boolean(objective!.isQuadratic || facts.quadratic);

export const impliesHessian = (problem: ProblemData): boolean =>
  problem.hessians === 'objective' ||
  isQuadratic(problem) ||
  Object.keys(problem.facts).some((fact) => TWICE_DIFFERENTIABLE.includes(fact.split('@')[0]));

/**
 * A continuous Hessian is that of either piece at a knot, so |x| counts as x at 0. With the usual derivative 0, a
 * gradient such as ±|x| would have the derivative 0 there.
 */
const differentiatingIn = perField((A) => {
  const { field, jacobian } = differentiating(A);
  const zero = A.of(0);
  const abs = (x: Scalar): Scalar => (field.compare(x, zero) === 0 ? x : field.abs(x));
  return { field: { ...field, abs }, jacobian };
});

/** Returns the Jacobian at x of a linear map of the gradient. */
function differentiateGradient(
  A: Field,
  objective: Objective,
  x: readonly Scalar[],
  map: (field: Field, gradient: Scalar[]) => Scalar[],
): Scalar[][] {
  const { field, jacobian } = differentiatingIn(A);
  const f = objective.inArithmetic!(field);
  return jacobian((y) => {
    const out = y.map(() => field.of(0));
    f.gradient(y, out);
    return map(field, out);
  }, x);
}

export const hessianAt = (A: Field, objective: Objective, x: readonly Scalar[]): Scalar[][] =>
  differentiateGradient(A, objective, x, (_, gradient) => gradient);

/** Computes ∇²f(x)*v as the gradient of <∇f(x), v>, at the cost of a few gradients. */
export const hessianTimes = (A: Field, objective: Objective, x: readonly Scalar[], v: readonly Scalar[]): Scalar[] =>
  differentiateGradient(A, objective, x, (field, gradient) => [dot(field, gradient, v)])[0];
