/** Runs a method of the library and its pseudocode on the same problem, with the same random numbers. */

import { evaluate, freeSymbols } from '../../../src/language/ir/formula.ts';
import { dot, meanVector, tabulate } from '../../../src/math.ts';
import { type Method, parameterFormula } from '../../../src/model/definitions/method.ts';
import type { Stream } from '../../../src/numerics/random.ts';
import { fieldSpace } from '../../../src/numerics/spaces/field.ts';
import { floatField } from '../../../src/numerics/spaces/float64.ts';
import {
  bestCorner,
  compress,
  cubicStep,
  EXAMPLES,
  gradient,
  inexactGradient,
  lineSearch,
  loss,
  lossGradient,
  lossMinimum,
  lossProx,
  MINIMUM,
  type Point,
  project,
  randomOf,
  resolvent,
  START,
  sample,
  softThreshold,
  solveHessian,
  value,
  W,
} from './problem.ts';

export const STEPS = 12;

/** Returns x_{k+1}. The stream is that of the first worker. */
type PlainStep = (x: Point, k: number, random: Stream) => Point;

/** A parameter is a number, or a function of the iteration k. */
export type ParameterValues = Readonly<Record<string, number | ((k: number) => number)>>;

/** What a comparison changes in the problem of problem.ts. */
interface Changes {
  readonly initialPoint?: Point;
  readonly steps?: number;
  readonly oracles?: object;
}

export interface Pseudocode extends Changes {
  readonly method: Method;
  readonly parameters: ParameterValues;
  /** Whether the points of all nodes are compared too. They are listed after the iterate. */
  readonly hasNodes?: boolean;
  start(): PlainStep;
}

/** @param start - Initializes the state of the pseudocode, and returns its iteration. */
export const pseudocode = <P extends ParameterValues>(
  method: Method,
  parameters: P,
  start: (parameters: P) => PlainStep,
): Pseudocode => ({ method, parameters, start: () => start(parameters) });

/**
 * Like `pseudocode`, but the iteration returns the points of all nodes, and the iterate is their mean. The mean alone
 * would not do: gossip never changes it.
 */
export const pseudocodeOfNodes = <P extends ParameterValues>(
  method: Method,
  parameters: P,
  start: (parameters: P) => (nodes: Point[], k: number) => Point[],
): Pseudocode => ({
  method,
  parameters,
  hasNodes: true,
  start() {
    const step = start(parameters);
    let nodes = W.map(() => START);
    return (_x, k) => {
      nodes = step(nodes, k);
      return [meanVector(nodes), ...nodes].flat();
    };
  },
});

/** A step size that differs in every iteration, so that a wrong index is noticed. */
export const decreasing = (first: number) => (k: number) => first / Math.sqrt(k + 1);

export const onProblem = (changes: Changes, comparisons: Pseudocode[]): Pseudocode[] =>
  comparisons.map((comparison) => ({ ...comparison, ...changes }));

export function plainIterates({ start, initialPoint = START, steps = STEPS }: Pseudocode): Point[] {
  const step = start();
  const random = randomOf();
  const iterates = [initialPoint];
  for (let k = 0; k < steps; k++) iterates.push(step(iterates[k], k, random));
  return iterates.slice(1);
}

/** Stores the answer of an oracle. */
export const write = Object.assign;

const oracle = {
  weights: W,
  components: EXAMPLES,
  value,
  componentValue: loss,
  exactLineSearch: lineSearch,
  gradient: (x: Point, out: Point) => write(out, gradient(x)),
  component: (i: number, x: Point, out: Point) => write(out, lossGradient(i, x)),
  loss: (k: number, x: Point, out: Point) => write(out, lossGradient(k, x)),
  project: (x: Point, out: Point) => write(out, project(x)),
  newtonDirection: (x: Point, g: Point, out: Point) => write(out, solveHessian(x, g)),
  shiftedNewtonDirection: (x: Point, g: Point, shift: number, out: Point) => write(out, solveHessian(x, g, shift)),
  cubicStep: (x: Point, g: Point, M: number, out: Point) => write(out, cubicStep(x, g, M)),
  sample: (x: Point, out: Point, random: Stream) => write(out, sample(x, random)),
  componentSample: (i: number, x: Point, out: Point, random: Stream) => write(out, sample(x, random, i)),
  coordinates: START.length,
  partialGradient: (i: number, x: Point, out: Point) =>
    write(
      out,
      gradient(x).map((gj, j) => (j === i ? gj : 0)),
    ),
  minimum: MINIMUM,
  componentMinimum: lossMinimum,
  polyakStep: (x: Point, g: Point, factor: number) => (factor * (value(x) - MINIMUM)) / dot(g, g),
  prox: (x: Point, t: number, out: Point) => write(out, softThreshold(t, x)),
  proximalPoint: (x: Point, t: number, out: Point) => write(out, resolvent(gradient, t, x)),
  componentProx: (i: number, x: Point, t: number, out: Point) => write(out, lossProx(i, t, x)),
  linearMinimizer: (g: Point, out: Point) => write(out, bestCorner(g)),
  compress: (x: Point, out: Point, random: Stream) => write(out, compress(x, random)),
  inexactGradient: (x: Point, out: Point, random: Stream) => write(out, inexactGradient(x, random)),
  randomWeights: () => W,
  newSample() {
    let example = 0;
    return {
      draw(random: Stream) {
        example = random.index(EXAMPLES);
      },
      gradient: (x: Point, out: Point) => write(out, lossGradient(example, x)),
    };
  },
};

/** A parameter that is not given has its default formula. */
export function libraryIterates(comparison: Omit<Pseudocode, 'start'>): Point[] {
  const { method, parameters, hasNodes, oracles, initialPoint = START, steps = STEPS } = comparison;
  const values = Object.entries(method.parameters).map(([name, [kind]]) => {
    const given = parameters[name];
    if (typeof given === 'function') return [name, given];
    const formula = parameterFormula({ method, with: {} }, name);
    const at = (k: number) => given ?? evaluate(formula, { n: EXAMPLES, ...parameters, k });
    return [name, kind === 'schedule' || freeSymbols(formula).includes('k') ? at : at(0)];
  });
  const context = {
    space: fieldSpace(initialPoint.length, floatField),
    oracle: { ...oracle, ...oracles },
    start: [...initialPoint],
    streams: { of: (_: string, worker?: number) => randomOf(worker) },
  };
  const started = method.init(context as never, Object.fromEntries(values));
  const step = typeof started === 'function' ? started : started.step;
  const nodes = hasNodes && 'views' in started ? (started.views.x_i as unknown as Point[]) : [];
  const x = [...initialPoint];
  return tabulate(steps, (k) => {
    step(x as never, k);
    return [x, ...nodes].flat();
  });
}
