import * as abilities from './oracles/index.generated.js';
import type { ProblemData } from './problemData.js';
import type { Brought, Part } from './problemPart.js';

export type { Losses } from './oracles/losses.js';
export { OPERATOR_LETTERS, type Operator, type OperatorLetter } from './oracles/operators.js';
export type { Proximal } from './oracles/proximal.js';
export type { Compressor, FieldFunction, FloatFunction, Network, Noise, Objective } from './problemData.js';

/** Built objective axis: what a method is run on. What it brings for methods to ask for, the abilities say. */
export interface Problem extends ProblemData, Brought<typeof abilities> {}

const names = new Map<unknown, string>(Object.entries(abilities).map(([name, part]) => [part, name]));

/** What a problem brings of one part; undefined where it brings nothing. */
export function broughtBy<T>(problem: Problem | undefined, part: Part<T>): T | undefined {
  return problem?.[names.get(part) as keyof Problem] as T | undefined;
}
