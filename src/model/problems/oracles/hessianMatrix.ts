/** The oracles that get a Hessian by automatic differentiation of the gradient. */

import { matrixPower } from '../../../numerics/spaces/matrixFunctions.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { dot } from '../functions/fieldVectors.ts';
import { hessianAt, hessianTimes, impliesHessian } from '../functions/hessian.ts';
import { type ConcreteProblem, defineOracle, defineOracleValue, implementationOf } from '../oracleDefinition.ts';

const objectiveWithHessian = ({ problem }: ConcreteProblem) =>
  problem?.objective?.inArithmetic && impliesHessian(problem) ? problem.objective : undefined;

/** Whether the problem has no oracle of its own for its Hessian, as a function that a theorem writes out. */
export const isDifferentiated = defineOracleValue<boolean>({
  title: 'Hessian',
  coordinates: ({ problem }) => problem?.hessians === 'objective',
  everywhere: () => false,
});

/** Returns the rows of ∇²f(x). */
export const hessianMatrix = defineOracle<(x: Vector) => Scalar[][]>({
  title: 'continuous Hessian',
  coordinates(view) {
    const objective = objectiveWithHessian(view);
    return objective && ((x) => hessianAt(view.A, objective, Array.from(view.items(x))));
  },
});

/** out = ∇²f(x) v, at the cost of a few gradients. */
export const hessianProduct = defineOracle<(x: Vector, v: Vector, out: Vector) => void>({
  title: 'continuous Hessian',
  coordinates(view) {
    const { A, items } = view;
    const objective = objectiveWithHessian(view);
    if (!objective) return undefined;
    return (x, v, out) => {
      const product = hessianTimes(A, objective, Array.from(items(x)), Array.from(items(v)));
      for (const [i, entry] of product.entries()) items(out)[i] = entry;
    };
  },
});

/** out = (∇²f(x) + shift I)^-1 g. */
export const shiftedNewtonDirection = defineOracle<(x: Vector, g: Vector, shift: Scalar, out: Vector) => void>({
  title: 'continuous Hessian',
  coordinates(view) {
    const { A, items } = view;
    const matrixAt = implementationOf(hessianMatrix, 'coordinates', view);
    if (!matrixAt) return undefined;
    return (x, g, shift, out) => {
      const shifted = matrixAt(x).map((row, i) => row.with(i, A.add(row[i], shift)));
      const gradient = Array.from(items(g));
      for (const [i, row] of matrixPower(A, shifted, A.of(-1)).entries()) items(out)[i] = dot(A, row, gradient);
    };
  },
});
