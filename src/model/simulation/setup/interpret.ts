/**
 * Provides a problem setup (the objective with its noise, network and compressor) to a method as a vector space and an
 * oracle: in float64, in high precision, or on moments.
 *
 * On moments, a run propagates the first two moments of random vectors, which gives exact expectations. An arena is the
 * WebAssembly memory that holds float64 vectors.
 */

import { UnsupportedError, withoutStackTrace } from '../../../common/errors.ts';
import { countWork } from '../../../common/work.ts';
import type { Arena } from '../../../numerics/arena.ts';
import { Moments } from '../../../numerics/moments.ts';
import type { Streams } from '../../../numerics/random.ts';
import { fieldSpace } from '../../../numerics/spaces/field.ts';
import {
  floatField,
  floatSpace,
  floatsOf,
  floatVectorFrom,
  withCommonLayout,
} from '../../../numerics/spaces/float64.ts';
import type { Field, Scalar, Space, Vector } from '../../../numerics/spaces/space.ts';
import type { Method } from '../../definitions/method.ts';
import type { Training } from '../../definitions/methodContext.ts';
import { addNoise } from '../../problems/addNoise.ts';
import { StackedRidges } from '../../problems/functions/stackedRidges.ts';
import { type Oracle, oracleOf } from '../../problems/oracle.ts';
import type { Components, ConcreteProblem, Evaluated, Sampler } from '../../problems/oracleDefinition.ts';
import { type FloatFunction, type Noise, type Objective, type Problem, partOfProblem } from '../../problems/problem.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';
import { momentStreams } from './momentStreams.ts';

/** A problem setup on which a method can run. */
export interface Interpretation {
  readonly space: Space;
  readonly oracle: Oracle;
  readonly A: Field;
  /** Set if the space has coordinates. */
  readonly setup?: ProblemSetup;
  readonly concrete?: ConcreteProblem;
  /** Set if the objective is the empirical risk of a training set. It is called at the start of each run. */
  readonly startTraining?: (method: Method, parameters: object, streams: Streams) => Training;
  /** Set for moments: the streams that replace those of a run, and what follows each of its iterations. */
  readonly moments?: { newStreams(method: Method): Streams; endIteration(): void };
  /** A vector of the space with these coordinates. */
  vectorFrom(coordinates: readonly number[]): Vector;
  /** Converts a scalar of the space to a number of `A`. For moments, this is its expectation. */
  reveal(a: Scalar): Scalar;
}

function unsupported(reason: string): never {
  throw withoutStackTrace(() => new UnsupportedError(reason));
}

class ComponentList implements Components {
  readonly count: number;
  private readonly functions: readonly Evaluated[];

  constructor(functions: readonly Evaluated[]) {
    this.functions = functions;
    this.count = functions.length;
  }

  value(i: number, x: Vector): Scalar {
    return this.functions[i].value(x);
  }

  gradient(i: number, x: Vector, out: Vector): void {
    this.functions[i].gradient(x, out);
  }
}

/** The operations that differ between the spaces with coordinates. */
interface Coordinates {
  readonly A: Field;
  readonly space: Space;
  items(x: Vector): Scalar[];
  evaluate(objective: Objective): Evaluated;
  evaluateAll(components: readonly Objective[]): Components;
}

/** Returns the view of a problem for a space with coordinates. */
function concreteProblem(
  setup: ProblemSetup,
  { A, space, items, evaluate, evaluateAll }: Coordinates,
): ConcreteProblem {
  const { problem, noise, network, compressor } = setup;
  const objective = problem?.objective && evaluate(problem.objective);
  const components = problem?.components && evaluateAll(problem.components);
  const { diagonal, form } = problem?.objective ?? {};
  return {
    A,
    space,
    items,
    objective,
    components,
    sample: sampler(noise, objective, components, A, items, problem?.minimum),
    stacked: noise?.sampling && components instanceof StackedRidges ? components : undefined,
    quadratic: Boolean(diagonal || form || problem?.facts.quadratic),
    minimum: problem?.minimum === undefined ? undefined : A.of(problem.minimum),
    weights: network?.weights?.map((row) => row.map(A.of)),
    matchings: network?.matchings,
    part: (of) => partOfProblem(problem, of),
    problem,
    noise,
    compressor,
  };
}

function sampler(
  noise: Noise | undefined,
  f: Evaluated | undefined,
  components: Components | undefined,
  A: Field,
  items: Coordinates['items'],
  minimum = Number.NaN,
): Sampler | undefined {
  if (noise?.sampling && components)
    return (x, out, stream) => components.gradient(stream.index(components.count), x, out);
  const additive = noise?.additive;
  if (additive && f)
    return (x, out, stream) => {
      f.gradient(x, out);
      addNoise(A, additive, items(out), stream);
    };
  const dependent = noise?.dependent;
  if (dependent && f)
    return (x, out, stream) => {
      f.gradient(x, out);
      dependent(A, items(out), stream, () => A.sub(f.value(x), A.of(minimum)));
    };
  // Without noise the stochastic gradient is the gradient, which is a special case of every stochastic setting.
  return f && !noise ? (x, out) => f.gradient(x, out) : undefined;
}

/** An objective in float64 that counts its work. A data set has one for each row, so it holds no closures. */
class CountedObjective implements Evaluated {
  private readonly f: FloatFunction;
  private readonly work: number;

  constructor(objective: Objective, arena: Arena) {
    this.f = objective.float64(arena);
    // An objective that does more than one pass over the coordinates counts the rest through its arithmetic or kernels.
    this.work = 20 + 4 * objective.dim;
  }

  value(x: Vector): Scalar {
    countWork(this.work);
    return this.f.value(floatsOf(x)) as unknown as Scalar;
  }

  gradient(x: Vector, out: Vector): void {
    countWork(this.work);
    this.f.gradient(floatsOf(x), floatsOf(out));
  }
}

/** Interprets a setup in float64, with its vectors in an arena. */
export function interpretFloat(setup: ProblemSetup, arena: Arena): Interpretation {
  const space = floatSpace(dimOf(setup).dim, arena);
  const evaluate = (objective: Objective): Evaluated => new CountedObjective(objective, arena);
  const backEndProblem = concreteProblem(setup, {
    A: floatField,
    space,
    items: (x) => floatsOf(x) as unknown as Scalar[],
    evaluate,
    evaluateAll: (components) => StackedRidges.of(components, arena) ?? new ComponentList(components.map(evaluate)),
  });
  const direct = setup.noise?.float64?.(arena);
  const sample: Sampler | undefined = direct && ((x, out, stream) => direct(floatsOf(x), floatsOf(out), stream));
  const ofComponent = setup.noise?.ofComponent?.(arena);
  const sampleComponent: ConcreteProblem['sampleComponent'] =
    ofComponent && ((i, x, out, stream) => ofComponent(i, floatsOf(x), floatsOf(out), stream));
  return {
    space,
    oracle: oracleOf('coordinates', sample ? { ...backEndProblem, sample, sampleComponent } : backEndProblem),
    A: floatField,
    setup,
    concrete: backEndProblem,
    vectorFrom: (coordinates) => floatVectorFrom(coordinates, arena),
    reveal: (a) => a,
  };
}

/**
 * Interprets a setup in any arithmetic.
 *
 * @throws UnsupportedError if the problem is defined only to float64 accuracy.
 */
export function interpretField(setup: ProblemSetup, A: Field): Interpretation {
  const space = withCommonLayout(fieldSpace(dimOf(setup).dim, A));
  const evaluate = (objective: Objective): Evaluated =>
    (objective.inArithmetic?.(A) ??
      unsupported('the problem is known to float64 accuracy only')) as unknown as Evaluated;
  const concrete = concreteProblem(setup, {
    A,
    space,
    items: (x) => x as unknown as Scalar[],
    evaluate,
    evaluateAll: (components) => new ComponentList(components.map(evaluate)),
  });
  return {
    space,
    oracle: oracleOf('coordinates', concrete),
    A,
    setup,
    concrete,
    vectorFrom: (coordinates) => coordinates.map(A.of) as unknown as Vector,
    reveal: (a) => a,
  };
}

/**
 * Computes exact expectations for a method that is linear in its state, on a quadratic.
 *
 * @throws {@link UnsupportedError} for other problems.
 */
export function interpretMoments(setup: ProblemSetup, A: Field): Interpretation {
  const { objective, facts } = dimOf(setup).problem!;
  if (!(objective?.isQuadratic || objective?.form || facts.quadratic)) unsupported('moments need a quadratic');
  const moments = new Moments(A);
  return {
    ...interpretField(setup, moments.field),
    moments: { newStreams: (method) => momentStreams(moments, A, method), endIteration: () => moments.endIteration() },
    reveal: (a) => moments.mean(a),
  };
}

function dimOf(setup: ProblemSetup): { dim: number; problem?: Problem } {
  const problem = setup.problem ?? unsupported('the theorem has no objective to run a method on');
  return { dim: problem.dim, problem };
}
