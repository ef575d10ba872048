/** The type of the user's solver. */

import type { SymbolsIn } from '../../language/check/knownNames.ts';
import type { AssumptionText } from '../../model/reader/fields/theoremSpec.ts';
import type { Stream } from '../../numerics/random.ts';
import type { Oracles } from './plainOracles.ts';

type Values = Readonly<Record<string, number>>;

/** The last iterate, or all iterates x_1, x_2, ... as a list or from a generator. They may start with x_0. */
export type Iterates = ArrayLike<number> | Iterable<ArrayLike<number>>;

/** The oracles whose answers may be random. Each call of a solver has its own, so that a run can be repeated. */
export interface SolverDraws {
  /** Seeded random numbers. Any other source, such as `Math.random`, is refused. */
  readonly random: Pick<Stream, 'index' | 'sign' | 'uniform' | 'normal'>;
  /** ∇f_i(x) for the component i of a finite sum, which is counted from 0. */
  componentGradient(i: number, x: ArrayLike<number>): number[];
  /** ∇f_i(x; ξ) with a new sample, as a worker gets it. The assumptions on the noise are then about f_i. */
  componentSample(i: number, x: ArrayLike<number>): number[];
}

/** The first argument of a solver, and the part of its fourth that belongs to one call. */
export type CallOracles = SolverDraws & Pick<Oracles, 'gradient'>;

export interface SolverFunctions extends SolverDraws, Pick<Oracles, 'value' | 'prox' | 'hessianProduct'> {
  /** Returns a parameter of the method that may change with the iteration, in the step from x_k to x_{k+1}. */
  schedule(name: string, k: number): number;
  /**
   * If the theorem or the problem has matrices: their shapes. A point lists them one after the other, each row by row.
   */
  readonly shapes: readonly (readonly [rows: number, columns: number])[];
}

/** What a solver knows besides the gradient: the constants and parameters by their symbols, and the other oracles. */
export type SolverProblem = SolverFunctions & Readonly<Record<'L' | 'mu' | 'G' | 'D' | 'eta', number>> & Values;

/** In a union with {@link SolverProblem}, only these names can be read, and the solver still fits every function. */
type OnlyNames<Assumed, Parameter extends string> = AssumptionText extends Assumed
  ? never
  : SolverFunctions & Readonly<Record<'T' | Parameter | SymbolsIn<Assumed>, number>>;

/**
 * Makes `steps` iterations from `start`, with fresh state. It may update `start` in place.
 *
 * It may read any name from `problem`. With type arguments, the compiler admits only the constants of the given
 * assumptions and the given parameters, as in `Solver<'convex' | 'smooth(L)', 'eta' | 'beta'>`.
 */
export interface Solver<Assumed extends AssumptionText = AssumptionText, Parameter extends string = never> {
  (
    gradient: Oracles['gradient'],
    start: number[],
    steps: number,
    problem: SolverProblem | OnlyNames<Assumed, Parameter>,
  ): Iterates;
  /** It may stop where no entry of the gradient is above this. Default 1e-5. */
  stopsAt?: number;
}
