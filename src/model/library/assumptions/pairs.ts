/**
 * Helpers for the `audit` of an assumption, which tests at random points whether a problem really satisfies it.
 *
 * An audit returns a description of the violation, or undefined. Its `target` is the suffix of the assumption: 'each'
 * for every component of a sum, 'set' for the feasible set only, and '' for the objective.
 */

import { plainKernels } from '../../../numerics/kernels.ts';
import type { Stream } from '../../../numerics/random.ts';
import { floatField as FLOAT } from '../../../numerics/spaces/float64.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import type { Objective, Problem } from '../../problems/problem.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';
import { samplePoints } from '../../problems/samplePoints.ts';

/** Views a Float64Array as scalars of the float64 arithmetic. */
export const scalars = (x: Float64Array): Scalar[] => x as unknown as Scalar[];

/** A point with its value and gradient, in float64. */
export interface SampledPoint {
  readonly x: Float64Array;
  readonly f: number;
  readonly g: Float64Array;
}

/**
 * Samples points at several scales around the initial point and the minimizer. With the target 'set' they are
 * projected onto the feasible set.
 */
export function sampledPoints(
  problem: Problem,
  objective: Objective,
  stream: Stream,
  count = 12,
  target = '',
): SampledPoint[] {
  const { value, gradient } = objective.float64(plainKernels);
  return Array.from(samplePoints(problem, problem.minimizer ?? problem.start, stream, count), (x) => {
    if (target === 'set') problem.proximal?.prox(FLOAT, scalars(x), FLOAT.of(1), scalars(x));
    const g = new Float64Array(problem.dim);
    gradient(x, g);
    return { x, f: value(x), g };
  });
}

/** Returns the functions that an assumption is about: f, or every component for `@each`. */
export function audited(setup: ProblemSetup, target: string): Objective[] {
  const { problem } = setup;
  if (!problem) return [];
  if (target === 'each') return [...(problem.components ?? [])];
  return problem.objective ? [problem.objective] : [];
}

/**
 * Applies a test to all ordered pairs of sampled points, for the `audit` of an assumption.
 *
 * @returns The first message that the test returns, or undefined if every pair passes.
 */
export function auditPairs(
  setup: ProblemSetup,
  target: string,
  stream: Stream,
  test: (a: SampledPoint, b: SampledPoint) => string | undefined,
): string | undefined {
  for (const objective of audited(setup, target)) {
    const points = sampledPoints(setup.problem!, objective, stream, 12, target);
    for (const a of points)
      for (const b of points) {
        const found = a === b ? undefined : test(a, b);
        if (found) return found;
      }
  }
  return undefined;
}

export function dot(x: Float64Array, y: Float64Array): number {
  return plainKernels.dot(x, y);
}

export function difference(x: Float64Array, y: Float64Array): Float64Array {
  return x.map((xi, i) => xi - y[i]);
}

/**
 * Returns the tolerance for comparing terms of these sizes in an audit: 1e-9 times the sum of their absolute values.
 *
 * @experimental
 * @example
 * rounding(1e9, -1e9); // 2
 */
export function rounding(...terms: number[]): number {
  return 1e-9 * terms.reduce((sum, term) => sum + Math.abs(term), 0);
}
