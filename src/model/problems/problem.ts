/** The type of a concrete optimization problem, with its optional oracles. */

import * as definitions from './oracles/index.generated.ts';
import type { ProblemData } from './problemData.ts';
import type { Part, ProvidedParts } from './problemPart.ts';

export type { Losses } from './oracles/losses.ts';
export { OPERATOR_NAMES, type Operator, type OperatorName } from './oracles/operators.ts';
export type { Proximal } from './oracles/proximal.ts';
export type { Compressor, FieldFunction, FloatFunction, Network, Noise, Objective } from './problemData.ts';

/**
 * The problem that a method runs on. The optional fields are defined in `oracles/`. For f(x) = x^2/2 from x_0 = 1,
 * `quadratic({ spectrum: [1], start: [1] })` builds
 *
 *     { dim: 1, start: [1], minimizer: [0], minimum: 0, objective, facts: { convex: [], smooth: [1], ... } }
 *
 * `objective` computes f and its gradient. `facts` has the constants of each assumption, such as L = 1.
 */
export interface Problem extends ProblemData, ProvidedParts<typeof definitions> {}

const names = new Map<unknown, string>(Object.entries(definitions).map(([name, part]) => [part, name]));

/** Returns an optional part of a problem. */
export function partOfProblem<T>(problem: Problem | undefined, part: Part<T>): T | undefined {
  return problem?.[names.get(part) as keyof Problem] as T | undefined;
}
