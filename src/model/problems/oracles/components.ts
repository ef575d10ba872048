/**
 * The oracles of a finite sum. The fields `coordinates`, `worstCase` and `everywhere` implement an oracle for simulated
 * runs, for performance estimation, and for all back ends; see ../oracleDefinition.ts.
 */

import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { defineOracle, defineOracleValue } from '../oracleDefinition.ts';

/** The number of components. */
export const components = defineOracleValue<number>({
  title: 'components',
  everywhere: ({ components }) => components?.count,
});

/** out = gradient of the i-th component. */
export const component = defineOracle<(i: number, x: Vector, out: Vector) => void>({
  title: 'components',
  everywhere: ({ components }) => components && ((i, x, out) => components.gradient(i, x, out)),
});

export const componentValue = defineOracle<(i: number, x: Vector) => Scalar>({
  title: 'components',
  everywhere: ({ components }) => components && ((i, x) => components.value(i, x)),
});

/** f_i(x*), which some methods use although they do not know x*. */
export const componentAtMinimizer = defineOracle<(i: number) => Scalar>({
  title: 'known values of its components at the minimizer',
  coordinates: ({ A, components, items, problem, space }) => {
    const minimizer = problem?.minimizer;
    if (!components || !minimizer) return undefined;
    const found = (): readonly Scalar[] => {
      const at = space.zeros();
      minimizer.forEach((xj, j) => (items(at)[j] = A.of(xj)));
      return Array.from({ length: components.count }, (_, i) => components.value(i, at));
    };
    let values: readonly Scalar[] | undefined;
    return (i) => (values ??= found())[i];
  },
});

/** out = the point that a method with memory, such as SAGA, has stored for component i before its first iteration. */
export const storedPoint = defineOracle<(i: number, out: Vector) => void>({
  title: 'points stored before the start',
  coordinates: ({ A, items, problem }) => {
    const stored = problem?.stored?.map((point) => point.map(A.of));
    return stored && ((i, out) => stored[i].forEach((xj, j) => (items(out)[j] = xj)));
  },
  worstCase: ({ stored }) => stored,
});
