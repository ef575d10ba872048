/** Builds a problem from a loss that the user computes, with the assumptions that the user declares. */

import { DefinitionError, formatValue, InstanceError } from '../../common/errors.js';
import { evaluate } from '../../language/ir/formula.js';
import { plainKernels } from '../../numerics/kernels.js';
import { rangeOfConstant } from '../../problems/assumption.js';
import type { Noise, Objective } from '../../problems/problem.js';
import { drawBatch } from '../../reproduce/miniBatches.js';
import { impliedProperties, requirementsOf } from '../../simulation/registry.js';
import { library } from '../handbook.js';
import { expectDimension } from '../problems.js';
import { type ProblemOptions, type ProblemParts, withOptions, withPart } from './parts.js';

/** Returns the mean loss over some examples and its gradient at w. `rows` may repeat. For the full loss it lists all `examples`. */
export type Loss = (w: Float64Array, rows: readonly number[]) => readonly [value: number, gradient: ArrayLike<number>];

/** The options of `Problem.fromFunction`. */
export interface FunctionOptions extends ProblemOptions {
  /** The initial point. */
  readonly start: ArrayLike<number>;
  /** For example `['smooth(L)', 'bounded-variance(sigma2)']`. Assumptions on noise are about one mini-batch. */
  readonly assumes?: readonly string[];
  /** A value for each symbol in `assumes`. */
  readonly constants?: Readonly<Record<string, number>>;
  /** The number of examples, from which mini-batches are drawn. */
  readonly examples?: number;
  /** A lower bound on the loss, such as 0. It takes the role of f* if no minimizer is known. */
  readonly lowerBound?: number;
  /** Needed for theorems that assume a minimizer, which include those on convex functions. */
  readonly minimizer?: ArrayLike<number>;
  /** The name in figures. Default 'your function'. */
  readonly title?: string;
}

function reject(problem: string, advice?: string): never {
  throw new DefinitionError({ where: 'problem', problem, advice });
}

export function functionParts(loss: Loss, options: FunctionOptions): ProblemParts {
  const { examples = 0, noise = {}, lowerBound, title = 'your function' } = options;
  if (typeof loss !== 'function') reject(`the loss must be a function, not ${formatValue(loss)}`);
  if ('batch' in noise && examples === 0) reject('mini-batches need the number of examples', 'Give it as "examples".');
  const start = Array.from(options.start ?? reject('the initial point "start" is missing'));
  const dim = start.length;
  const minimizer = options.minimizer && Array.from(expectDimension(options.minimizer, dim, 'minimizer'));
  const { facts, noiseFacts } = declaredFacts(options);
  const compute = validated(loss, dim, examples);
  const objective = cachedObjective(compute, dim);
  const { value } = objective.float64(plainKernels);
  const initial = value(Float64Array.from(start));
  if (!Number.isFinite(initial)) reject(`the loss is ${initial} at the initial point`);
  const minimum = minimizer ? value(Float64Array.from(minimizer)) : lowerBound;
  if (minimum !== undefined && initial < minimum)
    reject(`the loss at the initial point is ${initial}, which is below f* = ${minimum}`);

  const problem = { dim, start, minimizer, minimum, facts, objective };
  const batchesOf = (size: number): Noise => {
    expectMean((rows) => compute(Float64Array.from(start), rows));
    const [norm] = noiseFacts['surely-bounded-gradient'] ?? [];
    return {
      facts: { unbiased: [], ...noiseFacts },
      // The Euclidean norm bounds the maximum norm.
      constants: norm === undefined ? {} : { Ginf: norm },
      float64: () => (x, out, random) => out.set(compute(x, drawBatch(examples, size, random))[1]),
    };
  };
  const base = withPart({ library, instance: {}, source: 'function' }, 'objective', title, problem);
  return withOptions(base, options, batchesOf);
}

function declaredFacts({ assumes = [], constants = {}, minimizer, lowerBound, noise }: FunctionOptions) {
  const facts: Record<string, number[]> = {};
  const noiseFacts: Record<string, number[]> = {};
  const unused = new Set(Object.keys(constants));
  for (const { requirement, assumption } of requirementsOf(library, { assumptions: assumes, claims: [] }, 'assumes')) {
    const { fact, symbols, target } = requirement;
    const isOfNoise = assumption.axis === 'noise';
    if (isOfNoise && !(noise && 'batch' in noise))
      reject(`${fact} is about mini-batches, but the problem has none`, 'Add noise: { batch: 32 }, or remove it.');
    if (target || !(isOfNoise || assumption.axis === 'objective'))
      reject(`${fact} is not about the loss or its mini-batch gradient`);
    (isOfNoise ? noiseFacts : facts)[fact] = (assumption.constants ?? []).map(({ symbol: usual }, i) => {
      const symbol = symbols[i] ?? usual;
      const value = constants[symbol] ?? reject(`the constant ${symbol} of ${fact} has no value`);
      if (!evaluate(rangeOfConstant(assumption, usual), { ...constants, [usual]: value }))
        reject(`${fact} is not defined for ${symbol} = ${value}`);
      unused.delete(symbol);
      return value;
    });
  }
  for (const symbol of unused)
    reject(`no assumption has the constant ${symbol}`, 'f*, Delta and D follow from the lower bound or the minimizer.');
  if (minimizer && lowerBound !== undefined) reject('the minimizer determines f*', 'Remove the lower bound.');
  if (minimizer) return { facts: { ...facts, minimizer: [] }, noiseFacts };
  // These assumptions are about the true f*, and would be false for a lower bound.
  const needsMinimizer = Object.keys(facts).find((fact) => {
    const implied = impliedProperties(library, [fact]);
    return ['minimizer', 'strongly-convex', 'pl'].some((name) => implied.has(name));
  });
  if (needsMinimizer) reject(`the assumption ${needsMinimizer} needs the coordinates of a minimizer`);
  if (lowerBound !== undefined) facts['bounded-below'] = [];
  else if (facts['bounded-below']) reject('the assumption bounded-below needs a lower bound, such as 0');
  return { facts, noiseFacts };
}

/** A sum over the rows would give the mini-batch gradient another scale than the full gradient. */
function expectMean(atStart: (rows: number[]) => ReturnType<Loss>): void {
  const [once, twice] = [[0], [0, 0]].map(atStart).map(([value, gradient]) => [value, ...Array.from(gradient)]);
  const size = once.reduce((sum, entry) => sum + Math.abs(entry), 0);
  if (once.some((entry, i) => Math.abs(entry - twice[i]) > 1e-6 * size))
    reject('the loss differs between the rows [0] and [0, 0]', 'Return the mean over the rows, not the sum.');
}

function validated(loss: Loss, dim: number, examples: number) {
  const all = Array.from({ length: examples }, (_, i) => i);
  return (x: Float64Array, rows = all): ReturnType<Loss> => {
    const result = loss(x.slice(), rows.slice());
    if (!Array.isArray(result) || typeof result[0] !== 'number' || typeof result[1]?.[0] !== 'number')
      throw new InstanceError({ where: 'loss', expected: '[value, gradient]', received: formatValue(result) });
    // The loss may reuse its array.
    return [result[0], Float64Array.from(expectDimension(result[1], dim, 'gradient'))];
  };
}

/** The method and the measure usually evaluate the same point. */
function cachedObjective(loss: (x: Float64Array) => ReturnType<Loss>, dim: number): Objective {
  let last: { readonly x: Float64Array; readonly result: ReturnType<Loss> } | undefined;
  const at = (x: Float64Array): ReturnType<Loss> => {
    if (!last?.x.every((entry, i) => entry === x[i])) last = { x: x.slice(), result: loss(x) };
    return last.result;
  };
  return { dim, float64: () => ({ value: (x) => at(x)[0], gradient: (x, out) => out.set(at(x)[1]) }) };
}
