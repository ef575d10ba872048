/** Answers the queries of indexed equations, with points as lists of coordinates. */

import { MissingOracleError } from '../../common/errors.js';
import { sampledComponent } from '../../language/ir/build.js';
import type { ExprOf } from '../../language/ir/nodes.js';
import { fail, type Span } from '../../language/syntax/source.js';
import { plainKernels } from '../../numerics/kernels.js';
import type { Stream } from '../../numerics/random.js';
import { differentiating } from '../../numerics/spaces/differentiating.js';
import { floatField } from '../../numerics/spaces/float64.js';
import type { Field, Scalar, Vector } from '../../numerics/spaces/space.js';
import type { Oracle } from '../../problems/oracle.js';
import type { Objective } from '../../problems/problemData.js';
import type { ProblemSetup } from '../../problems/problemSetup.js';
import { interpretField } from '../interpret.js';
import type { DenseValue } from './values.js';

type Point = readonly Scalar[];

/** The properties that imply a continuous Hessian. */
const TWICE_DIFFERENTIABLE = ['twice-differentiable', 'quadratic', 'hessian-lipschitz', 'self-concordant'];

export class DenseProblem {
  private interpreted?: Oracle;
  private weights?: DenseValue;
  private constantHessian?: DenseValue;

  constructor(
    private readonly setup: ProblemSetup,
    private readonly A: Field,
  ) {}

  /**
   * @param args - The arguments and the subscripts of the call.
   * @param random - Returns the random numbers of the sample with a given name, from their start.
   * @throws {@link MissingOracleError} if the problem cannot answer.
   */
  answer(expr: ExprOf<'oracle'>, args: readonly DenseValue[], random: (name: string) => Stream): DenseValue {
    const { query, of, indexCount, span } = expr;
    if (query === 'mixingWeight')
      return (this.weights ??= this.setup.network!.weights.map((row) => row.map(this.A.of)));
    const { A, oracle } = this;
    const x = args[0] as unknown as Vector;
    const { dim } = this.setup.objective!;
    if (Array.isArray(x) && x.length !== dim)
      fail(
        span,
        `this point has ${x.length} coordinates, but the problem has ${dim}`,
        'Write ℝ^d for the space of the points.',
      );
    const indices = args.slice(args.length - indexCount).map((index) => A.toNumber(index as Scalar));
    const i =
      of?.role === 'objective' && query !== 'sample' && indexCount > 0 ? this.component(indices[0], span) : undefined;
    const step = args[1] as Scalar;
    const stream = (): Stream => random(`${query} ${indices.join()}`);
    switch (query) {
      case 'minimizer':
        return (this.setup.objective!.minimizer ?? missing('known minimizer')).map(A.of);
      case 'minimum':
        return i === undefined ? oracle.minimum : oracle.componentMinimum(i);
      case 'value':
        if (of!.role === 'regularizer') return oracle.proximalValue(x);
        return i === undefined ? oracle.value(x) : oracle.componentValue(i, x);
      case 'gradient':
        if (of!.role === 'regularizer') return this.vector((out) => oracle.functionNamed(of!.symbol).gradient(x, out));
        return this.vector((out) => (i === undefined ? oracle.gradient(x, out) : oracle.component(i, x, out)));
      case 'partial':
        return this.vector((out) =>
          oracle.partialGradient(position(A.toNumber(step), oracle.coordinates, span), x, out),
        );
      case 'hessian':
        if (i !== undefined || !this.isQuadratic) return this.hessian(args[0] as Point, i);
        return (this.constantHessian ??= this.hessian(args[0] as Point, i));
      case 'prox':
        if (of!.role === 'regularizer') return this.vector((out) => oracle.prox(x, step, out));
        if (of!.role === 'operator')
          return this.vector((out) => oracle.operator(of!.symbol as 'A').resolvent(x, step, out));
        return this.vector((out) =>
          i === undefined ? oracle.proximalPoint(x, step, out) : oracle.componentProx(i, x, step, out),
        );
      case 'operator':
        return this.vector((out) => oracle.operator(of!.symbol as 'A').apply(x, out));
      case 'project':
        return this.project(args[0]);
      case 'linearMinimizer':
      case 'steepest':
        return this.vector((out) => oracle[query](x, out));
      case 'sample':
        if (!sampledComponent(expr)) return this.vector((out) => oracle.sample(x, out, stream()));
        return this.vector((out) => oracle.componentSample(this.component(A.toNumber(step), span), x, out, stream()));
      case 'compress':
      case 'inexactGradient':
        return this.vector((out) => oracle[query](x, out, stream()));
    }
  }

  project(x: DenseValue): DenseValue {
    return this.vector((out) => this.oracle.project(x as unknown as Vector, out));
  }

  private get oracle(): Oracle {
    if (this.interpreted) return this.interpreted;
    const { setup, A } = this;
    const problem = setup.objective!;
    const extended = A === floatField && {
      objective: problem.objective && overFloats(problem.objective),
      components: problem.components?.map(overFloats),
    };
    return (this.interpreted = interpretField({ ...setup, objective: { ...problem, ...extended } }, A).oracle);
  }

  private get isQuadratic(): boolean {
    const { objective, facts } = this.setup.objective!;
    return Boolean(objective!.isQuadratic || facts.quadratic);
  }

  private vector(write: (out: Vector) => void): DenseValue {
    const out = new Array<Scalar>(this.setup.objective!.dim).fill(this.A.of(0));
    write(out as unknown as Vector);
    return out;
  }

  private component(index: number, span: Span): number {
    return position(index, this.oracle.components, span);
  }

  /** Differentiates the gradient. */
  private hessian(x: Point, component: number | undefined): DenseValue {
    const { objective, components, facts } = this.setup.objective!;
    const isSmooth =
      this.isQuadratic || Object.keys(facts).some((fact) => TWICE_DIFFERENTIABLE.includes(fact.split('@')[0]));
    if (!isSmooth || !objective!.over) missing('continuous Hessian');
    const { field, gradient } = differentiating(this.A);
    const f = (component === undefined ? objective! : components![component]).over!(field);
    const partial = (y: Point, j: number): Scalar => {
      const out = y.map(() => field.of(0));
      f.gradient(y, out);
      return out[j];
    };
    return x.map((_, j) => gradient((y) => partial(y, j), x));
  }
}

/** Lets an objective that is known only in float64 take lists of numbers. */
function overFloats(objective: Objective): Objective {
  if (objective.over) return objective;
  const f = objective.float64(plainKernels);
  const floats = (x: readonly unknown[]) => plainKernels.copyIn(x as number[]);
  const gradient = (x: readonly unknown[], out: unknown[]): void => {
    const result = floats(out);
    f.gradient(floats(x), result);
    for (const i of out.keys()) out[i] = result[i];
  };
  return { ...objective, over: () => ({ value: (x: readonly unknown[]) => f.value(floats(x)), gradient }) as never };
}

function missing(what: string): never {
  throw new MissingOracleError(`the problem has no ${what}`);
}

/** Converts an index from 1 to a position from 0. */
const position = (index: number, count: number, span: Span): number =>
  Number.isInteger(index) && index >= 1 && index <= count
    ? index - 1
    : fail(span, `the index ${index} is not between 1 and ${count}`);

const problems = new WeakMap<ProblemSetup, WeakMap<Field, DenseProblem>>();

/** Returns the problem of a test case in an arithmetic. All runs share it. */
export function denseProblem(setup: ProblemSetup, A: Field): DenseProblem {
  const byField = problems.get(setup) ?? new WeakMap<Field, DenseProblem>();
  problems.set(setup, byField);
  if (!byField.has(A)) byField.set(A, new DenseProblem(setup, A));
  return byField.get(A)!;
}

/** Returns a function that gives the numbers of a stream again from their start, so that two queries can use one sample. */
export function replayable(source: Stream): () => Stream {
  const drawn: number[] = [];
  return () => {
    let at = 0;
    const next = (draw: () => number): number => (drawn[at++] ??= draw());
    return {
      index: (n) => next(() => source.index(n)),
      sign: () => next(() => source.sign()) as 1 | -1,
      uniform: () => next(() => source.uniform()),
      normal: () => next(() => source.normal()),
    };
  };
}
