/**
 * Runs a method on a training set instead of the problem itself, for claims about generalization.
 *
 * The components of the problem are then the population. The method sees a finite sum of n examples, or of n workers
 * with m examples each. It reaches them only through its oracle, so every kind of method runs unchanged.
 */

import { InstanceError, UnsupportedError, withoutStackTrace } from '../../../common/errors.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { allStatements, contains, expressionsOf, isQuery } from '../../../language/ir/traverse.ts';
import { plainKernels } from '../../../numerics/kernels.ts';
import { type Streams, shuffled } from '../../../numerics/random.ts';
import { floatField, floatsOf } from '../../../numerics/spaces/float64.ts';
import type { Field, Scalar, Vector } from '../../../numerics/spaces/space.ts';
import type { Method } from '../../definitions/method.ts';
import type { Training, TrainingSet } from '../../definitions/methodContext.ts';
import type { DeclaredCase, Theorem } from '../../definitions/theorem.ts';
import { meanObjective } from '../../problems/functions/sum.ts';
import { oracleOf } from '../../problems/oracle.ts';
import type { ConcreteProblem } from '../../problems/oracleDefinition.ts';
import { type Objective, type Problem, partOfProblem } from '../../problems/problem.ts';
import { UNIFORM_SAMPLING } from '../../problems/problemSetup.ts';
import type { Interpretation } from './interpret.ts';
import { proximalOnLine } from './proximalOnLine.ts';

/** The parameter that selects the pair of neighboring training sets. */
export const REPLACED = 'replacedPosition';
/** The parameter that selects the example on which their losses are compared. */
export const PROBE = 'testExample';

type Scope = Readonly<Record<string, Scalar>>;

/** Returns the number n of components that the method sees, and the number m of examples in each. */
export function trainingSizes({ training }: Theorem, scope: Scope, A: Field): { n: number; m: number } {
  const { n, m } = training?.sizes ?? { n: A.toNumber(scope.n), m: training?.hasWorkers ? A.toNumber(scope.m) : 1 };
  if ([n, m].every((count) => Number.isInteger(count) && count > 0)) return { n, m };
  throw new InstanceError({ where: 'training set', problem: `n = ${n} and m = ${m} must be positive integers` });
}

/**
 * Returns the neighboring training sets of a test case, for a population of `count` examples. The search moves the
 * examples, so one arrangement of them stands for all. The last is kept for the replacement.
 */
export function fixedPair(count: number, size: number, scope: Scope, A: Field) {
  const chosen = (name: string): number => A.toNumber(scope[name] ?? A.of(1)) - 1;
  return {
    exampleAt: (position: number): number => position % Math.max(1, count - 1),
    replaced: chosen(REPLACED) % size,
    replacement: count - 1,
    probe: chosen(PROBE) % count,
  };
}

/**
 * In a theorem's own test case, n is a parameter. By default the first example is replaced, and is also the test
 * example.
 */
export function withTrainingParameters({ parameters: rules }: Theorem, given: DeclaredCase): DeclaredCase {
  const { n, ...overrides } = given.overrides ?? {};
  const added = Object.entries({ n, [REPLACED]: 1, [PROBE]: 1 }).filter(
    ([name, x]) => name in rules && x !== undefined,
  );
  return {
    ...given,
    parameters: { ...Object.fromEntries(added), ...given.parameters },
    overrides: Object.keys(overrides).length > 0 ? overrides : undefined,
  };
}

const isConvexOnLine = ({ dim, proximal, facts }: Pick<Problem, 'dim' | 'proximal' | 'facts'>): boolean =>
  dim === 1 && 'convex@each' in facts && (!proximal || 'constrained' in facts);

/** Tests whether the method needs a proximal step on an empirical risk that `proximalOnLine` cannot take. */
export function lacksEmpiricalStep({ training, method }: Theorem, problem: Problem | undefined): boolean {
  if (!training || !problem || isConvexOnLine(problem)) return false;
  const isOfRisk = (part: Expr, query: 'prox' | 'value'): boolean =>
    isQuery(part, query) && part.of?.role === 'objective' && part.indexCount === 0;
  const isStep = (part: Expr): boolean =>
    isOfRisk(part, 'prox') || (part.op === 'minimize' && contains(part, (term) => isOfRisk(term, 'value')));
  return allStatements(method?.checked?.statements ?? [])
    .flatMap(expressionsOf)
    .some((expr) => contains(expr, isStep));
}

function unsupported(reason: string): never {
  throw withoutStackTrace(() => new UnsupportedError(reason));
}

/** Draws each example when it is first read. Those that are never read add no sample paths, and no variance. */
class LazySet implements TrainingSet {
  readonly read = new Map<number, number>();
  readonly peek: (position: number) => number;

  constructor(peek: (position: number) => number) {
    this.peek = peek;
  }

  at(position: number): number {
    let example = this.read.get(position);
    if (example === undefined) this.read.set(position, (example = this.peek(position)));
    return example;
  }
}

/** Returns the interpretation whose objective is the empirical risk of the training set of each run. */
export function onTrainingSets(population: Interpretation, theorem: Theorem, scope: Scope): Interpretation {
  const { A, space, setup, vectorFrom } = population;
  const whole = population.concrete ?? unsupported('a training set is drawn in each run');
  const examples = whole.components ?? unsupported('a population is a finite sum');
  if (whole.noise && !whole.noise.sampling && !whole.noise.batch) unsupported('the only noise is that of sampling');
  const problem = setup!.problem!;
  const { n, m } = trainingSizes(theorem, scope, A);
  const size = n * m;
  const kinds = theorem.measures.map(({ training }) => training?.set);
  const isDrawn = kinds.includes('drawn') || kinds.includes('population') || !kinds.includes('fixed');
  // The rows of a data set stand for an unknown population, so a row that was trained on must not be tested on.
  const isSplit = problem.dataSet !== undefined && !kinds.includes('population');
  if (isSplit && size >= examples.count)
    throw new InstanceError({
      where: 'training set',
      problem: `${size} training examples leave none of the ${examples.count} rows for testing`,
      advice: 'Choose a smaller training set.',
    });
  const pair = fixedPair(examples.count, size, scope, A);
  const dataSet = A === floatField ? problem.dataSet : undefined;

  let current: TrainingSet;
  const view = empiricalProblem(whole, { ...problem, dataSet }, A, { n, m }, (position) => current.at(position));
  const oracle = oracleOf('coordinates', view);
  const seen = { ...setup, problem: { ...view.problem!, minimizer: problem.minimizer }, noise: view.noise };

  function start(method: Method, parameters: object, streams: Streams): Training {
    const order = isSplit ? shuffled(examples.count, streams.of('split')) : undefined;
    const independent = (name: string) => (position: number) => streams.of(name, position).index(examples.count);
    const drawn = order ? (position: number) => order[position] : independent('training set');
    const fresh = order ? (position: number) => order[size + (position % (order.length - size))] : independent('ghost');
    const fixed = order ? drawn : pair.exampleAt;
    const set = new LazySet(isDrawn ? drawn : fixed);
    current = set;

    function coupled(other: TrainingSet): (k: number) => Vector {
      const x = vectorFrom(problem.start);
      const need = () => 'history' as const;
      const concrete = { setup: seen, scope, iterate: x, isCoupled: true, need, freeOracle: oracle };
      current = other;
      const started = method.init(
        { space, oracle, start: vectorFrom(problem.start), streams, concrete },
        parameters as never,
      );
      current = set;
      const step = typeof started === 'function' ? started : started.step;
      let done = 0;
      return (k) => {
        current = other;
        while (done < k) step(x, done++);
        current = set;
        return x;
      };
    }
    const replacing = (base: (position: number) => number, at: number, by: () => number): TrainingSet =>
      new LazySet((position) => (position === at ? by() : base(position)));

    return {
      size,
      set,
      population: population.oracle,
      dataSet,
      isAveraged: theorem.training!.isAveraged,
      isEnumerated: 'history' in streams,
      coupled,
      testExamples: () => order?.slice(size) ?? Array.from({ length: examples.count }, (_, example) => example),
      ghost: () => ({ set: new LazySet(fresh), isTrainingSet: !order || 2 * size <= order.length }),
      drawnNeighbor() {
        const at = streams.of('replaced').index(size);
        return replacing(drawn, at, () => fresh(0));
      },
      fixedNeighbors: () => ({
        first: isDrawn ? new LazySet(fixed) : undefined,
        second: replacing(fixed, pair.replaced, () => (order ? fresh(0) : pair.replacement)),
        probe: order ? fresh(0) : pair.probe,
      }),
    };
  }
  return { ...population, oracle, setup: seen, startTraining: start };
}

type Visitor = (example: number, copies: number) => void;

/** The mean of the current losses. It serves only to differentiate the gradient. */
const empiricalRisk = (dim: number, losses: () => readonly Objective[]): Objective => ({
  dim,
  float64: () => unsupported('the empirical risk has no Hessian'),
  inArithmetic: (A) => meanObjective(losses()).inArithmetic!(A),
});

/** Only the parts that are listed here exist. Any other oracle of the population would reveal it to the method. */
function empiricalProblem(
  whole: ConcreteProblem,
  { dim, start, proximal, matrices, componentProx, componentMinimum, facts, dataSet, hessians, components }: Problem,
  A: Field,
  { n, m }: { readonly n: number; readonly m: number },
  exampleAt: (position: number) => number,
): ConcreteProblem {
  const { space, items, weights, matchings, compressor } = whole;
  const examples = whole.components!;
  const term = space.zeros();
  const inOneCall = (count: number, position: (j: number) => number) =>
    dataSet?.meanOf?.(Array.from({ length: count }, (_, j) => exampleAt(position(j)))).float64(plainKernels);
  /** Visits successive copies of an example together, so that 2,000 copies of one loss cost one gradient. */
  const forEachExample = (count: number, position: (j: number) => number, visit: Visitor): void => {
    let example = exampleAt(position(0));
    let copies = 1;
    for (let j = 1; j < count; j++) {
      const next = exampleAt(position(j));
      if (next !== example) {
        visit(example, copies);
        copies = 0;
      }
      example = next;
      copies++;
    }
    visit(example, copies);
  };
  const meanValue = (count: number, position: (j: number) => number, x: Vector): Scalar => {
    const mean = inOneCall(count, position);
    if (mean) return A.of(mean.value(floatsOf(x)));
    let sum = A.of(0);
    forEachExample(count, position, (example, copies) => {
      const loss = examples.value(example, x);
      sum = A.add(sum, copies === 1 ? loss : A.mul(A.of(copies), loss));
    });
    return A.div(sum, A.of(count));
  };
  const meanGradient = (count: number, position: (j: number) => number, x: Vector, out: Vector): void => {
    const mean = inOneCall(count, position);
    if (mean) {
      mean.gradient(floatsOf(x), floatsOf(out));
      return;
    }
    if (count === 1) {
      examples.gradient(exampleAt(position(0)), x, out);
      return;
    }
    let isFirst = true;
    forEachExample(count, position, (example, copies) => {
      examples.gradient(example, x, isFirst ? out : term);
      if (!isFirst) space.addScaled(out, A.of(copies), term);
      else if (copies > 1) space.scale(out, A.of(copies));
      isFirst = false;
    });
    space.scale(out, A.div(A.of(1), A.of(count)));
  };
  const point = space.zeros();
  const gradient = space.zeros();
  const slope = (u: Scalar): Scalar => {
    items(point)[0] = u;
    meanGradient(n * m, (j) => j, point, gradient);
    return items(gradient)[0];
  };
  const proximalPoint: Problem['proximalPoint'] = (_, [x], step, out) => {
    out[0] = proximalOnLine(A, slope, x, step);
    // In one variable, the step on an interval is the projection of the free step.
    proximal?.prox(A, [out[0]], step, out);
  };
  const batch = whole.noise?.batch ?? 1;
  const problem: Problem = {
    dim,
    start,
    proximal,
    matrices,
    facts: facts.constrained ? { constrained: [] } : {},
    objective: empiricalRisk(dim, () => Array.from({ length: n * m }, (_, j) => components![exampleAt(j)])),
    ...(hessians === 'losses' && components!.every(({ inArithmetic }) => inArithmetic) && { hessians: 'objective' }),
    ...(isConvexOnLine({ dim, proximal, facts }) && { proximalPoint }),
    ...(m === 1 && {
      componentProx: componentProx && ((field, i, ...args) => componentProx(field, exampleAt(i), ...args)),
      componentMinimum: componentMinimum && ((field, i) => componentMinimum(field, exampleAt(i))),
    }),
  };
  return {
    A,
    space,
    items,
    weights,
    matchings,
    compressor,
    problem,
    noise: batch > 1 ? { ...UNIFORM_SAMPLING, batch } : UNIFORM_SAMPLING,
    part: (of) => partOfProblem(problem, of),
    objective: {
      value: (x) => meanValue(n * m, (j) => j, x),
      gradient(x, out) {
        meanGradient(n * m, (j) => j, x, out);
        // The gradient of one example may only refer to its row of the data. A full gradient must write its entries.
        if (n * m === 1) space.scale(out, A.of(1));
      },
    },
    components: {
      count: n,
      value: (i, x) => meanValue(m, (j) => i * m + j, x),
      gradient: (i, x, out) => meanGradient(m, (j) => i * m + j, x, out),
    },
    sample: (x, out, stream) => meanGradient(batch, () => stream.index(n * m), x, out),
    sampleComponent: (i, x, out, stream) => meanGradient(batch, () => i * m + stream.index(m), x, out),
  };
}
