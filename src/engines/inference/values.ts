/**
 * Supplies the values to which `ask` fits a formula. Each comes from the worst case at one point (the values of the
 * parameters) and one horizon k, which a performance estimation problem (PEP) computes. The claim is then solved for
 * its `?`.
 */

import { BoundlabError, UnsupportedError } from '../../common/errors.ts';
import { numeralValue, soleSymbol } from '../../language/ir/formula.ts';
import { unknownIn } from '../../language/ir/solve.ts';
import { UNCONFIRMED_RAY } from '../../numerics/sdp/solve.ts';
import { InapplicableClaim } from '../pep/query/claimSides.ts';
import type { Symbols } from '../pep/query/symbols.ts';
import { answer, type SolvingWatch, type WorstCase } from '../pep/worstCase.ts';
import { cached, type ResultCache } from './cache.ts';
import type { Question } from './query.ts';

/** The smallest sufficient value of the `?` at one point and horizon. */
export interface Observation {
  readonly k: number;
  readonly at: Symbols;
  readonly value: number;
  /** The ratio of the theorem's bound to the worst case, if the question is about that bound. */
  readonly slack?: number;
  /** Set if the solver's value is on the wrong side of the published bound. That alone refutes nothing. */
  readonly exceedsBound?: true;
  /** Why the value is only an upper bound on the worst case. It is missing if the value is exact. */
  readonly relaxationReason?: string;
}

/** Stands for an observation that could not be computed. */
export interface MissingValue {
  readonly reason: string;
  /** Set if the cause decides which points and horizons are tried next. */
  readonly cause?: 'tooLarge' | 'inapplicable' | 'unbounded';
}

/** Explains why a PEP that was not solved gives no value. */
export function unsolved({ status, reason = status }: WorstCase): MissingValue {
  const seemsUnbounded = status === 'unbounded' || reason === UNCONFIRMED_RAY;
  return seemsUnbounded ? { reason, cause: 'unbounded' } : { reason };
}

/** Relative difference below which a worst case and a bound count as equal. */
export const EQUAL = 1e-5;

/** The limit on interpolation conditions. Larger PEPs would make the search too slow. */
const MAX_PAIRS = 250;
/** The limit on all constraints. A batch adds few points, but many independence conditions. */
const MAX_CONSTRAINTS = 600;

class TooManyConstraints extends UnsupportedError {}

/** Returns a solver callback that rejects an SDP with too many constraints. */
export const sizeLimit = (most: number): SolvingWatch => ({
  onProgram({ constraints }) {
    if (constraints.length > most)
      throw new TooManyConstraints(`a query solves only PEPs with at most ${most} interpolation conditions`);
  },
  iterated() {},
});

/** A source of observations, which yields each one when it is first computed. */
export interface ValueSource {
  at(point: Symbols, k: number): Generator<Observation, Observation | undefined>;
  /** The relative accuracy, if it is lower than that of a worst case. */
  readonly accuracy?: number;
  /** The longest horizon that is fast enough. */
  readonly mostSteps?: number;
  /** The first missing value. */
  readonly failure?: MissingValue;
  /** Whether the claim has the condition k = 1. */
  readonly isAboutFirstIteration?: boolean;
  /** The number of points at which the worst case seems to be unbounded. No formula holds there. */
  readonly unbounded?: number;
}

/** The observations of a question. Each is computed and yielded only once. */
export class CachedValues implements ValueSource {
  private readonly reported = new Set<Observation>();
  /**
   * The shortest horizon whose PEP was too large, for each combination of counts. Longer ones are not even formulated.
   */
  private readonly firstTooLarge = new Map<string, number>();
  failure: MissingValue | undefined;
  unbounded = 0;
  private readonly question: Question;
  private readonly cache: ResultCache;
  private readonly solve: (question: Question, point: Symbols, k: number) => Observation | MissingValue;
  readonly mostSteps?: number;

  /** @param solve - Returns a value, or the reason why there is none. */
  constructor(
    question: Question,
    cache: ResultCache,
    solve: (question: Question, point: Symbols, k: number) => Observation | MissingValue,
    mostSteps?: number,
  ) {
    this.question = question;
    this.cache = cache;
    this.solve = solve;
    this.mostSteps = mostSteps;
  }

  get isAboutFirstIteration(): boolean {
    const { when } = this.question.underTest.theorem.claims[this.question.claim];
    if (when?.op !== 'apply' || when.primitive !== '=') return false;
    return when.args.some((side) => soleSymbol(side) === 'k') && when.args.some((side) => numeralValue(side) === 1);
  }

  *at(point: Symbols, k: number): Generator<Observation, Observation | undefined> {
    const counts = String(Object.entries(point).filter(([, value]) => Number.isInteger(value) && value > 1));
    if (k >= (this.firstTooLarge.get(counts) ?? Number.POSITIVE_INFINITY)) return undefined;
    const { claim, parameter = 'bound' } = this.question;
    const found = cached(this.cache, [parameter, claim, k, point], () => this.solved(point, k));
    if ('reason' in found) {
      this.failure ??= found;
      if (found.cause === 'tooLarge') this.firstTooLarge.set(counts, k);
      if (found.cause === 'unbounded') this.unbounded++;
      return undefined;
    }
    if (!this.reported.has(found)) yield found;
    this.reported.add(found);
    return found;
  }

  private solved(point: Symbols, k: number): Observation | MissingValue {
    try {
      return this.solve(this.question, point, k);
    } catch (error) {
      if (error instanceof TooManyConstraints) return { reason: error.message, cause: 'tooLarge' };
      if (error instanceof InapplicableClaim) return { reason: error.message, cause: 'inapplicable' };
      if (error instanceof UnsupportedError || error instanceof BoundlabError) return { reason: error.message };
      throw error;
    }
  }
}

/** Returns the value of the `?` in a bound that makes it equal to the worst case after k iterations. */
export function worstValue(
  { underTest, claim, right, published }: Question,
  symbols: Symbols,
  k: number,
): Observation | MissingValue {
  const { worst, pep } = answer(
    underTest,
    { horizon: k, claim, symbols, most: MAX_PAIRS },
    { watch: sizeLimit(MAX_CONSTRAINTS) },
  );
  if (worst.status !== 'solved') return unsolved(worst);
  if (pep.measuredRight === 'difference') return { reason: 'both sides of the claim depend on the run' };
  // If the right side depends on the run, the worst case is the factor that it needs.
  const isRatio = pep.measuredRight === 'ratio';
  if (isRatio && right.op === 'placeholder')
    return { reason: 'the right side depends on the run, and ? is not a factor of it' };
  const value = isRatio ? worst.value : unknownIn(right, worst.value, { ...worst.symbols, k });
  const { relaxationReason, boundOverWorst: slack } = worst;
  const excess = worst.least ? worst.bound - worst.value : worst.value - worst.bound;
  const exceedsBound = excess > EQUAL * Math.abs(worst.bound) || undefined;
  return {
    k,
    at: symbols,
    value,
    ...(published !== undefined && { slack, exceedsBound }),
    ...(relaxationReason && { relaxationReason }),
  };
}
