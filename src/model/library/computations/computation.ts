/**
 * Custom computations: theorems that compute their quantities in code instead of running a method.
 *
 * A computation's `instance` is its random input, drawn from given ranges. Its `variant` is a set of options that `but`
 * changes, to show that the claim fails for a modified computation.
 */

import { hypotOf, maxOf } from '../../../common/arrays.ts';
import { countWork } from '../../../common/work.ts';
import { parseFormula } from '../../../language/check/formula.ts';
import { compile, freeSymbols } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { sum } from '../../../numerics/means.ts';
import type { Stream, Streams } from '../../../numerics/random.ts';
import { matrices } from '../../../numerics/spaces/matrices.ts';
import type { Field, Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { slowestMode } from '../../../numerics/spectrum.ts';
import type { CaseSpec } from '../../definitions/caseSpec.ts';
import type { Method } from '../../definitions/method.ts';
import { bindMethod, parameterFormula } from '../../definitions/method.ts';
import { expectInDomain } from '../../definitions/parameterDomains.ts';
import type { Measurements, Observation, ObserveContext } from '../../definitions/subject.ts';
import type { InstanceGenerator } from '../../problems/generators.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';
import { stepMap } from '../methods/stepMap.ts';
import { apply, stationaryCovariance } from './matrices.ts';
import { expectSmallArrays, type Fields, finiteRanges, type Instance, shapeOf } from './shapes.ts';
import { addScaled, product, type Rows } from './vectors.ts';

/** The second argument of a computation's `run`. */
export interface ComputationContext<V> extends ObserveContext {
  /** The random stream of this run. */
  readonly random: Stream;
  /** The options of the computation, with any changes that `but` has made. */
  readonly variant: V;
  readonly setup: ProblemSetup;
  /** A run may store the absolute rounding errors of its symbols here. */
  readonly roundingErrors: Record<string, number>;
  /** Evaluates a formula in the run's arithmetic. It may use the constants, the parameters and the given symbols. */
  formula(text: string, symbols?: Readonly<Record<string, Scalar | number>>): Scalar;
  /** Returns the iterates x_0, ..., x_T of a method on the objective, or on a sample of its components. */
  path(method: Method, parameters: Readonly<Record<string, string>>, options?: PathOptions): Vector[];
  /** The last iterate of `path`, computed without storing the others. */
  lastIterate(method: Method, parameters: Readonly<Record<string, string>>, options?: PathOptions): Vector;
  /**
   * Returns the matrix of one iteration on a quadratic. It acts on the iterate and on the named variables of the
   * method.
   */
  matrix(method: Method, parameters: Readonly<Record<string, string>>, remembered?: readonly string[]): number[][];
  /** Analyzes the long-run behavior of a method on a quadratic. */
  longRun(method: Method, parameters: Readonly<Record<string, string | Expr>>): LongRunBehavior;
  /** Returns the fixed point of one iteration on a quadratic: the iterate, followed by the named variables. */
  fixedPoint(method: Method, parameters: Readonly<Record<string, string>>, remembered?: readonly string[]): number[];
}

/** The long-run behavior of a method on a quadratic. */
export interface LongRunBehavior {
  /** The asymptotic contraction factor of one iteration. */
  readonly rate: number;
  /** Returns the rounding error of `rate`. */
  rounding(): number;
  /** Tests whether the iterates converge to a stationary point. */
  isSolved(): boolean;
  /**
   * Returns the stationary variance of each coordinate of a variable, if every coordinate of every gradient has
   * independent noise of variance 1. It is infinite if the method is unstable.
   */
  variance(name: string): number;
}

export interface PathOptions {
  /** The initial point. Default 0. */
  readonly start?: readonly number[];
  /** The number of iterations. Default: the horizon T. */
  readonly steps?: number;
  /** The source of the method's random numbers. Default: the streams of the run. */
  readonly streams?: Streams;
}

interface Definition<F extends Fields, V> {
  /** The ranges of its inputs. For an O(...) claim, a number with an unbounded range or an open end is a scale. */
  readonly instance?: F;
  /** Narrower ranges of the instance, from which random tests draw. Long runs use longer arrays, up to `instance`. */
  readonly testRanges?: { readonly [K in keyof F]?: string };
  /** The results that are unbiased estimates of an expectation. A claim may use them only linearly inside `E[...]`. */
  readonly estimates?: readonly string[];
  /** Conditions on instances, by their description. */
  readonly only?: Readonly<Record<string, (instance: Instance<F>) => boolean>>;
  readonly variant?: V;
  /** Write 'any' if `run` computes only with formulas, spaces and oracles, and so works in high precision. */
  readonly precision?: 'any';
  /**
   * Returns one or several rows of named values. The numbers of the instance are available to claims under their names.
   */
  run(instance: Instance<F>, runContext: ComputationContext<V>): Measurements | readonly Measurements[];
}

/** A custom computation. Calling it with an instance gives a test case, and `but` returns a variant. */
export interface Computation<F extends Fields = never, V = never> {
  (instance: Instance<F>): CaseSpec;
  but(changes: Partial<V>): Computation<F, V>;
  readonly shape?: InstanceGenerator<Instance<F>>;
  readonly precision?: 'any';
  observe(setup: ProblemSetup, context: ObserveContext): Observation;
}

/**
 * Defines a computation: code that computes the quantities of a theorem that is not about an update rule.
 *
 * @experimental
 * @param definition - `instance` gives the ranges of its inputs. `run` receives the inputs and a random stream, and
 *   returns the measured quantities by name.
 * @returns A value for the theorem's `computation` field. Call it with inputs to get a test case for {@link on}.
 * @throws {@link DefinitionError} if a field is unknown or a range is invalid.
 * @example
 * computation({
 *   instance: { n: '{4, 16, 64}' },
 *   run: ({ n }, { random }) => ({ fraction: mean(tabulate(n, () => Number(random.uniform() < 0.5))) }),
 * });
 */
export function computation<const F extends Fields, V extends object = Record<never, never>>(
  definition: Definition<F, V>,
): Computation<F, V> {
  const { instance, testRanges, estimates, only, variant = {} as V, precision, run } = definition;
  const observe = (setup: ProblemSetup, context: ObserveContext): Observation => {
    const own = (setup.data ?? {}) as Instance<F>;
    const runContext = new Context(context, setup, variant);
    const rows = run(own, runContext);
    return {
      constants: numbersOf(own),
      rows: Array.isArray(rows) ? rows : [rows as Measurements],
      roundingErrors: runContext.roundingErrors,
    };
  };
  const testCaseOf = (own: Instance<F>): CaseSpec => ({ scenarios: [], data: own, values: {} });
  const but = (changes: Partial<V>): Computation<F, V> =>
    computation({ ...definition, variant: { ...variant, ...changes } });
  const narrower = { ...finiteRanges(instance), ...testRanges };
  const tested = instance && shapeOf<F>({ ...instance, ...narrower }, only);
  expectSmallArrays({ ...instance, ...narrower } as Fields);
  const claimed = instance && Object.keys(narrower).length > 0 && shapeOf(instance, only);
  const shape = tested && claimed ? { ...tested, hypothesis: () => claimed } : tested;
  return Object.assign(testCaseOf, {
    but,
    shape,
    precision,
    observe: Object.assign(observe, { estimates, fields: instance }),
  });
}

const numbersByInstance = new WeakMap<object, Measurements>();

/** Returns the numbers of an instance by name. They are cached, since many runs use the same instance. */
function numbersOf(own: object): Measurements {
  const before = numbersByInstance.get(own);
  if (before) return before;
  const numbers = Object.fromEntries(
    Object.entries(own).filter(([, value]) => typeof value === 'number'),
  ) as Measurements;
  numbersByInstance.set(own, numbers);
  return numbers;
}

/** The work of starting a method, and of creating the scope of a formula. */
const WORK = { start: 1500, scope: 30 };

/** Most runs use little of the context, so its functions are created on access. */
class Context<V> implements ComputationContext<V> {
  readonly A: Field;
  readonly streams: Streams;
  readonly random: Stream;
  readonly parameters: ComputationContext<V>['parameters'];
  readonly constants: ComputationContext<V>['constants'];
  readonly number: ComputationContext<V>['number'];
  readonly machine: ComputationContext<V>['machine'];
  readonly roundingErrors: ComputationContext<V>['roundingErrors'] = {};
  readonly setup: ProblemSetup;
  readonly variant: V;

  constructor({ A, streams, parameters, constants, number, machine }: ObserveContext, setup: ProblemSetup, variant: V) {
    this.setup = setup;
    this.variant = variant;
    this.A = A;
    this.streams = streams;
    this.random = streams.of('experiment');
    this.parameters = parameters;
    this.constants = constants;
    this.number = number;
    this.machine = machine;
  }

  get formula(): ComputationContext<V>['formula'] {
    const { A, constants } = this;
    return (text, symbols = {}) => {
      countWork(WORK.scope);
      const scope = Object.create(constants) as Record<string, Scalar>;
      for (const [name, value] of Object.entries(symbols))
        scope[name] = typeof value === 'number' ? A.of(value) : value;
      return compile(parseFormula(text, 'computation'), A)(scope);
    };
  }

  get matrix(): ComputationContext<V>['matrix'] {
    return (...of) => matrices(this.A).toNumbers(this.oneStep(...of).matrix);
  }

  get fixedPoint(): ComputationContext<V>['fixedPoint'] {
    return (...of) =>
      this.oneStep(...of)
        .fixedPoint()
        .map(this.A.toNumber);
  }

  get longRun(): ComputationContext<V>['longRun'] {
    return (method, parameters) => {
      const { A, machine, setup } = this;
      const { start } = setup.problem!;
      const { matrix, offset, first, noise, positionOf } = this.oneStep(method, parameters, 'all', start);
      const M = matrices(A).toNumbers(matrix);
      const { rate, rounding } = slowestMode(M);
      const isSolved = (): boolean => {
        if (!(rate < 1)) return false;
        const limit = limitOf(M, offset.map(A.toNumber), first.map(A.toNumber), rate).slice(0, start.length);
        const { oracle, vectorFrom, space } = machine();
        const gradientNormAt = (x: readonly number[]): number => {
          const out = space.zeros();
          oracle.gradient(vectorFrom(x), out);
          return Math.sqrt(A.toNumber(space.dot(out, out)));
        };
        // The scale of the gradient, at about the distance that the run has traveled.
        const size = 1 + hypotOf(limit) + hypotOf(start);
        const nearbyNorm = maxOf(limit.map((_, i) => gradientNormAt(limit.map((xj, j) => (i === j ? xj + size : xj)))));
        return gradientNormAt(limit) <= SOLVED * nearbyNorm;
      };
      const variance = (name: string): number => {
        if (!(rate < 1)) return Number.POSITIVE_INFINITY;
        // The state has one block of coordinates for each variable. If the coordinates are decoupled, they have the
        // same variance, and the first of each block suffices.
        const firstCoordinates = M.map((_, i) => i).filter((i) => i % start.length === 0);
        const isDecoupled = firstCoordinates.every((i) =>
          M[i].every((entry, j) => entry === 0 || j % start.length === 0),
        );
        const coupled = isDecoupled ? firstCoordinates : M.map((_, i) => i);
        const noiseColumns = noise().map((all) => coupled.map((i) => A.toNumber(all[i])));
        const added = coupled.map((_, i) =>
          coupled.map((_, j) => sum(noiseColumns.map((column) => column[i] * column[j]))),
        );
        const at = coupled.indexOf(positionOf(name));
        return stationaryCovariance(
          coupled.map((i) => coupled.map((j) => M[i][j])),
          added,
        )[at][at];
      };
      return { rate, rounding, isSolved, variance };
    };
  }

  get path(): ComputationContext<V>['path'] {
    return (method, parameters, options) => {
      const { space } = this.machine();
      const all: Vector[] = [];
      this.iterate(method, parameters, options, (x) => {
        const copy = space.zeros();
        space.copy(copy, x);
        all.push(copy);
      });
      return all;
    };
  }

  get lastIterate(): ComputationContext<V>['lastIterate'] {
    return (method, parameters, options) => this.iterate(method, parameters, options);
  }

  private iterate(
    method: Method,
    parameters: Readonly<Record<string, string>>,
    options: PathOptions = {},
    visit?: (x: Vector) => void,
  ): Vector {
    countWork(WORK.start);
    const { machine, number } = this;
    const { streams = this.streams } = options;
    const { start = new Array<number>(number('d')).fill(0), steps = number('T') } = options;
    const { space, oracle, vectorFrom } = machine();
    const x = vectorFrom(start);
    const started = method.init(
      { space, oracle, start: vectorFrom(start), streams },
      this.schedules(method, parameters) as never,
    );
    const step = typeof started === 'function' ? started : started.step;
    visit?.(x);
    for (let k = 0; k < steps; k++) {
      step(x, k);
      visit?.(x);
    }
    return x;
  }

  private schedules(method: Method, parameters: Readonly<Record<string, string | Expr>>): object {
    const { A, constants } = this;
    const bound = bindMethod(method, parameters);
    return Object.fromEntries(
      Object.entries(method.parameters).map(([name, [kind, , domain]]) => {
        const formula = parameterFormula(bound, name);
        const value = compile(formula, A);
        if (domain) expectInDomain(method, name, A.toNumber(value(constants)));
        if (kind === 'schedule' && !freeSymbols(formula).includes('k')) return [name, () => value(constants)];
        if (kind === 'schedule')
          return [name, (k: number) => value(Object.assign(Object.create(constants), { k: A.of(k) }))];
        return [name, kind === 'integer' ? A.toNumber(value(constants)) : value(constants)];
      }),
    );
  }

  private oneStep(
    method: Method,
    parameters: Readonly<Record<string, string | Expr>>,
    remembered?: readonly string[] | 'all',
    start?: readonly number[],
  ) {
    const { A, streams, machine, number } = this;
    return stepMap(
      machine(),
      { A, streams, dim: number('d') },
      method,
      this.schedules(method, parameters) as never,
      remembered,
      start,
    );
  }
}

/** A gradient counts as 0 below this fraction of its scale. */
const SOLVED = 1e-6;
/** The remaining fraction of the distance at which an iteration counts as converged. */
const CONVERGED = 1e-12;

/**
 * Returns the limit of z <- M z + b from a point, given its rate of convergence. Repeated squaring is used while it is
 * cheaper than iterating.
 */
function limitOf(M: Rows, b: readonly number[], from: readonly number[], rate: number): number[] {
  let power = M;
  let added = b;
  let left = Math.max(M.length, Math.log(CONVERGED) / Math.log(rate));
  for (; left > 2 * M.length; left /= 2) {
    added = addScaled(apply(power, added), 1, added);
    power = product(power, power);
  }
  let z = [...from];
  for (; left > 0; left--) z = addScaled(apply(power, z), 1, added);
  return z;
}
