/** Runs a method on a small problem and returns all its iterates. */

import { seededStreams } from '../../../numerics/random.ts';
import { fieldSpace } from '../../../numerics/spaces/field.ts';
import { matrices, type SquareMatrix } from '../../../numerics/spaces/matrices.ts';
import type { Field, Scalar, Vector } from '../../../numerics/spaces/space.ts';
import type { Method } from '../../definitions/method.ts';
import type { MethodContext, Step } from '../../definitions/methodContext.ts';
import type { Objective } from '../../problems/problem.ts';

/** An initial point, with an objective or with the Hessian H of the quadratic x'Hx/2. @experimental */
export type IterationProblem = { readonly start: readonly Scalar[] } & (
  | { readonly objective: Objective }
  | { readonly hessian: SquareMatrix }
);

/**
 * Runs a method in the arithmetic `A`, for computations that compare entire runs. Stochastic gradients are exact, and
 * every point is feasible.
 *
 * @experimental
 * @returns The iterates `x_0` to `x_steps`, each as a list of coordinates.
 */
export function iterates(
  A: Field,
  method: Method,
  parameters: Readonly<Record<string, unknown>>,
  problem: IterationProblem,
  steps: number,
): Scalar[][] {
  const coordinates = (x: Vector): Scalar[] => x as unknown as Scalar[];
  const toVector = (x: readonly Scalar[]): Vector => [...x] as unknown as Vector;
  const space = fieldSpace(problem.start.length, A);
  const context = {
    space,
    oracle: 'hessian' in problem ? quadratic(problem.hessian) : general(problem.objective),
    start: toVector(problem.start),
    streams: seededStreams('iterates'),
  } as unknown as MethodContext;
  const started = method.init(context, parameters as never);
  const step: Step = typeof started === 'function' ? started : started.step;
  const x = toVector(problem.start);
  const history = [[...coordinates(x)]];
  for (let k = 0; k < steps; k++) {
    step(x, k);
    history.push([...coordinates(x)]);
  }
  return history;

  function quadratic(hessian: SquareMatrix): object {
    const image = (v: Vector, out: Vector): void =>
      space.copy(out, toVector(matrices(A).apply(hessian, coordinates(v))));
    return { gradient: image, hessian: image };
  }

  function general(objective: Objective): object {
    const f = objective.inArithmetic!(A);
    const gradient = (x: Vector, out: Vector): void => f.gradient(coordinates(x), coordinates(out));
    return {
      gradient,
      sample: gradient,
      value: (x: Vector) => f.value(coordinates(x)),
      project: (x: Vector, out: Vector) => space.copy(out, x),
    };
  }
}
