/** Trains small networks in float64 with any method of the library. */

import { compile } from '../../../language/ir/formula.ts';
import type { RealVector } from '../../../numerics/means.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import type { ConfiguredMethod } from '../../definitions/method.ts';
import { bindMethod, parameterFormula } from '../../definitions/method.ts';
import { expectInDomain } from '../../definitions/parameterDomains.ts';
import type { Objective } from '../../problems/problem.ts';
import { iterates } from '../methods/iterates.ts';
import { layers, type RealActivation } from './layers.ts';
import { meanVector, type Rows } from './vectors.ts';

const numbers = (x: readonly Scalar[]): number[] => x as unknown as number[];

/**
 * Runs a method in float64 on a function that is given by its gradient. The method's parameters must be numbers or
 * formulas in k.
 *
 * @experimental
 * @returns The iterates `x_0` to `x_steps`.
 * @example
 * runMethod(gradientDescent({ eta: 0.5 }), (x) => x, [4], 2); // [[4], [2], [1]]
 */
export function runMethod(
  { method, with: given }: ConfiguredMethod,
  gradient: (x: RealVector) => RealVector,
  start: RealVector,
  steps: number,
): number[][] {
  const parameters = Object.entries(method.parameters).map(([name, [kind]]) => {
    const formula = compile(parameterFormula(bindMethod(method, given), name), floatField);
    return { name, kind, formula };
  });
  // A parameter may use those before it, as in '1 - beta1^(k + 1)'.
  const scopeAt = (k: number): Record<string, Scalar> => {
    const scope: Record<string, Scalar> = { k: floatField.of(k) };
    for (const { name, formula } of parameters) if (name in given) scope[name] = formula(scope);
    return scope;
  };
  const constant = scopeAt(0);
  for (const [name, value] of Object.entries(constant))
    if (name in method.parameters) expectInDomain(method, name, floatField.toNumber(value));
  // Several schedules are evaluated in the same iteration.
  let latest = { k: 0, scope: constant };
  const cachedScopeAt = (k: number): Record<string, Scalar> => {
    if (latest.k !== k) latest = { k, scope: scopeAt(k) };
    return latest.scope;
  };
  const values = parameters.map(({ name, kind, formula }) => [
    name,
    kind === 'schedule' ? (k: number) => formula(cachedScopeAt(k)) : formula(constant),
  ]);
  const inArithmetic = () => ({
    value: () => floatField.of(Number.NaN),
    gradient(x: readonly Scalar[], out: Scalar[]) {
      const slope = gradient(numbers(x));
      for (let i = 0; i < slope.length; i++) out[i] = floatField.of(slope[i]);
    },
  });
  const objective = { dim: start.length, inArithmetic } as unknown as Objective;
  const problem = { objective, start: start.map(floatField.of) };
  return iterates(floatField, method, Object.fromEntries(values), problem, steps).map(numbers);
}

/**
 * Concatenates the rows of a network's weight matrices into one vector.
 *
 * @experimental
 * @example
 * flatten([[[1, 2]], [[3]]]); // [1, 2, 3]
 */
export function flatten(weights: readonly Rows[]): number[] {
  const all: number[] = [];
  for (const W of weights) for (const row of W) for (let j = 0; j < row.length; j++) all.push(row[j]);
  return all;
}

/**
 * Splits the vector `all` into matrices with the shapes of `weights`. This is the inverse of {@link flatten}.
 *
 * @experimental
 * @example
 * unflatten([[[0, 0]], [[0]]], [1, 2, 3]); // [[[1, 2]], [[3]]]
 */
export function unflatten(weights: readonly Rows[], all: RealVector): number[][][] {
  let at = 0;
  return weights.map((W) =>
    W.map((row) => {
      at += row.length;
      return all.slice(at - row.length, at);
    }),
  );
}

/** A data set: n inputs (`rows`) and their n `targets`. @experimental */
export interface Examples {
  readonly rows: Rows;
  readonly targets: RealVector;
}

/**
 * Computes the gradient of each example's loss with respect to the flattened weights of a network with one output.
 *
 * @param pull - The derivative of the loss with respect to the error. Default: the error, for the loss `error^2/2`.
 * @example
 * lossGradients([[[1]]], activations.linear, { rows: [[2]], targets: [1] }); // [[2]]
 */
function lossGradients(
  weights: readonly Rows[],
  activation: RealActivation | readonly RealActivation[],
  { rows, targets }: Examples,
  pull: (error: number) => number = (error) => error,
): number[][] {
  const network = layers(weights, activation);
  return rows.map((x, i) => flatten(network.gradients(x, ([output]) => [pull(output - targets[i])])));
}

/**
 * Returns the gradient of a network's mean loss as a function of the flattened weights, for {@link runMethod}. `start`
 * gives the shapes of the weights; the other arguments are those of {@link lossGradients}.
 *
 * @experimental
 * @example
 * networkGradient([[[0]]], activations.linear, { rows: [[2]], targets: [1] })([1]); // [2]
 */
export const networkGradient =
  (
    start: readonly Rows[],
    activation: RealActivation | readonly RealActivation[],
    examples: Examples,
    pull?: (error: number) => number,
  ) =>
  (w: RealVector): number[] =>
    meanVector(lossGradients(unflatten(start, w), activation, examples, pull));
