/**
 * Helpers for the scenarios of finite sums that realize worst cases. Each component is a `parabolicHull`: the convex
 * envelope of quadratics that are centered at the `anchors` and raised by the `heights`.
 */

import { InstanceError } from 'boundlab/define';
import { list, type Objective, record, type ScenarioProblem } from 'boundlab/functions';
import { parabolicHull } from '../../shared/functions/parabolicHull.ts';
import type { Fields, Lengths } from './wide.ts';

/** Generates the anchors and the heights of each component. */
export const parts = ({ points, heights }: Fields, { n }: Lengths) =>
  list('c', record({ anchors: points, heights }, { n }));

/** Builds the components. Each has its curvature in [mu, L], and is stationary at 0. */
export function hulls(
  dim: number,
  curvature: readonly [number, number],
  components: readonly { readonly anchors: readonly (readonly number[])[]; readonly heights: readonly number[] }[],
): Objective[] {
  const wrongLength = components.flatMap(({ anchors }) => anchors).find((anchor) => anchor.length !== dim);
  if (wrongLength)
    throw new InstanceError({
      where: 'instance',
      expected: `anchors of the start's dimension ${dim}`,
      received: JSON.stringify(wrongLength),
    });
  return components.map(({ anchors, heights }) => parabolicHull(dim, curvature, anchors, heights));
}

/** Appends the linear term that makes the sum zero, up to rounding. */
export function balanced(dim: number, linearTerms: readonly (readonly number[])[]): number[][] {
  const last = Array.from({ length: dim }, (_, j) => -linearTerms.reduce((sum, linearTerm) => sum + linearTerm[j], 0));
  return [...linearTerms.map((linearTerm) => [...linearTerm]), last];
}

/** Removes the high-precision form of an objective. */
export function floats({ dim, float64 }: Objective): Objective {
  return { dim, float64 };
}

/**
 * Restricts a problem to float64. Its linear terms cancel only up to rounding, so its minimizer is wrong in higher
 * precision.
 */
export function inFloats({ objective, components, ...problem }: ScenarioProblem): ScenarioProblem {
  return { ...problem, objective: objective && floats(objective), components: components?.map(floats) };
}
