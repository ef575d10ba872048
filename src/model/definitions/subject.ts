/**
 * The subject of a theorem is what its claims are about. There are five kinds, and each has its own fields.
 *
 * A field of another kind is `undefined`. So `theorem.method` can be read on every theorem, and a test of it or of
 * `kind` tells the compiler which other fields are set.
 */

import type { Streams } from '../../numerics/random.ts';
import type { Field, Scalar, Space, Vector } from '../../numerics/spaces/space.ts';
import type { Oracle } from '../problems/oracle.ts';
import type { ProblemSetup } from '../problems/problemSetup.ts';
import type { BoundMethod, ConfiguredMethod, Method } from './method.ts';

export type Subject = MethodSubject | LemmaSubject | SystemSubject | DataSubject | ComputationSubject;

/** The runs of an update rule or of a method in code, such as `x+ = x - eta*g(x)`. */
export interface MethodSubject extends Runs, Without<'system'> {
  readonly kind: 'method';
}

/** All points of a function. The method is a placeholder that stays at these points. */
export interface LemmaSubject extends Runs, Without<'system'> {
  readonly kind: 'lemma';
}

/** The runs of indexed equations that no update rule can express, such as those with arbitrary delays. */
export interface SystemSubject extends Runs {
  readonly kind: 'system';
  readonly system: SystemFacts;
}

/** The numbers, vectors and matrices that the theorem declares itself. */
export interface DataSubject extends Without<'method' | 'system' | 'training' | 'iterated'> {
  readonly kind: 'data';
  /** Evaluates the theorem's definitions on the data. */
  readonly computation: Observer;
  /** Returns the sizes of the data that parameters can use, such as d in `eta: '(0, 1/d]'`. */
  readonly counts: (instance: unknown) => Readonly<Record<string, number>>;
}

/** The values that code computes, such as the limit of a long run. */
export interface ComputationSubject extends Without<'method' | 'system' | 'training' | 'counts'> {
  readonly kind: 'computation';
  readonly computation: Observer;
  /** The method that the computation analyzes, if it does not run it. */
  readonly iterated?: BoundMethod;
}

/** The fields of the three kinds that have a method. */
export interface Runs extends Without<'counts' | 'iterated'> {
  readonly method: Method;
  /** Set if the claims are about generalization, so that the method runs on training sets. */
  readonly training?: TrainingSets;
  /** Set if an ablation or a control of an experiment replaces the runs by a computation. */
  readonly computation?: Observer;
}

export type Without<Name extends string> = { readonly [Absent in Name]?: undefined };

/** What the engines need to know about a system of indexed equations. */
export interface SystemFacts {
  /** What an update rule cannot have, with the text that has it. Completes the sentence "The method has ...". */
  readonly feature: string;
  readonly hasObjective: boolean;
  /** Whether its steps move a point, which other measures and the controls can use. */
  readonly hasIterate: boolean;
  /** Whether the number of nodes is independent of the number of components. */
  readonly hasOwnNodes: boolean;
  readonly hasHessians: boolean;
  /** Whether a claim has a conditional expectation, whose outcomes must be enumerated in each iteration. */
  readonly hasConditionalMeans: boolean;
  /** Whether it has stochastic gradients of single components. */
  readonly samplesComponents: boolean;
  /** Returns the quantities that depend only on the problem, such as an eigenvalue of the mixing matrix. */
  constants(setup: ProblemSetup, A: Field, known: Readonly<Record<string, Scalar>>): Record<string, Scalar>;
}

export interface TrainingSets {
  /** Whether each of the n components is a worker with m examples. */
  readonly hasWorkers: boolean;
  /** Whether the claims and mutants use the generalization gap only through its mean. */
  readonly isAveraged: boolean;
  /** Set if only the measure of a run needs a training set, so that n and m are no symbols of the theorem. */
  readonly sizes?: { readonly n: number; readonly m: number };
}

/** Performs one run of a computation. */
export interface Observer {
  (setup: ProblemSetup, context: ObserveContext): Observation;
  /** Set if it measures the distance between two runs of a method from different initial points. */
  readonly twoRunsOf?: ConfiguredMethod;
  /** The symbols whose values are unbiased estimates of their expectations. */
  readonly estimates?: readonly string[];
  /** The ranges of its instance as they were written, such as `{ T: '1..inf' }`. */
  readonly fields?: Readonly<Record<string, string>>;
}

/**
 * The measured values of one iteration, as numbers or as scalars of the run's arithmetic. A run yields a table with one
 * such row for each iteration, or for each iteration and component if a measure has a value for each component.
 */
export type Measurements = Readonly<Record<string, number | Scalar>>;

/** The measured values of one run: its constants, and one row for each iteration. @experimental */
export interface Observation {
  readonly constants: Measurements;
  readonly rows: readonly Measurements[];
  /** Absolute rounding errors of symbols, in each row, where they are known. */
  readonly roundingErrors?: Readonly<Record<string, number>>;
}

/**
 * The inputs of one run of a computation: the parameter values, the arithmetic and the random streams. @experimental
 */
export interface ObserveContext {
  readonly streams: Streams;
  readonly parameters: Readonly<Record<string, Scalar>>;
  /** The constants of the assumptions and of the problem, such as L, mu, n and d. */
  readonly constants: Readonly<Record<string, Scalar>>;
  readonly A: Field;
  /** Returns a parameter or a constant in float64. */
  readonly number: (symbol: string) => number;
  /** Returns a space and an oracle for the objective, for computations that run a method themselves. */
  readonly machine: () => Machine;
}

/** A vector space and an oracle on it, which a method needs to run. */
export interface Machine {
  readonly space: Space;
  readonly oracle: Oracle;
  /** A vector of the space with these coordinates. */
  vectorFrom(coordinates: readonly number[]): Vector;
}
