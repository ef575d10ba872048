/**
 * Runs the test cases of one theorem, and caches the runs.
 *
 * An expectation is computed exactly, by propagating moments or by enumerating all sample paths, or it is estimated
 * from an ensemble of sampled runs.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import { workDone } from '../../../common/work.ts';
import { isAffine, previousKey } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { noMoments } from '../../../numerics/moments.ts';
import { type Streams, streamsByRun, watchedStreams } from '../../../numerics/random.ts';
import { isConditional } from '../../definitions/claim.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';
import type { Precision } from '../arithmetics.ts';
import type { Effort } from '../effort.ts';
import { CERTAIN, enumeratePaths, type PathProbability, type PathStreams } from '../enumerate.ts';
import { buildSetup } from '../setup/buildSetup.ts';
import type { TestCase } from '../setup/testCase.ts';
import type { TheoremUnderTest } from '../setup/theoremUnderTest.ts';
import { checkpoints, Ensemble } from './ensemble.ts';
import { type Observed, type Prepared, prepare } from './prepareRuns.ts';

/**
 * A test case with the names of its scenarios and its origin. It is plain JSON:
 *
 *     { scenario: 'strongly-convex/quadratic + noise/gaussian', origin: 'tight', testCase: {
 *       instance: {
 *         objective: { scenario: 'strongly-convex/quadratic', instance: { spectrum: [1], start: [1] } },
 *         noise: { scenario: 'noise/gaussian', instance: { sigma2: 9 } },
 *       },
 *       parameters: { beta: 3, gamma: 2, T: 2 },
 *     } }
 */
export interface LabeledTestCase {
  readonly testCase: TestCase;
  readonly scenario: string;
  /**
   * 'drawn' if it is random, 'tight' for the theorem's examples, and 'case' if it was given explicitly. A short run is
   * enumerated, and never sampled. It is random, or else on one of the extremal populations.
   */
  readonly origin: 'drawn' | 'short' | 'extremal' | 'short-extremal' | 'tight' | 'case' | 'worst';
}

export const isRandomProblem = ({ origin }: LabeledTestCase): boolean => origin === 'drawn' || origin === 'short';

/** One sample path with its probability. Moments give a single path whose rows are already expectations. */
export interface RunPath {
  readonly probability: PathProbability;
  readonly observed: Observed;
  /** For each iteration k, a text that the paths share which agree up to k. Only a conditional claim needs it. */
  readonly histories?: readonly string[];
}

/** An expectation that was computed without sampling. */
export interface ExactExpectation {
  readonly technique: 'moments' | 'enumeration';
  readonly paths: readonly RunPath[];
}

/** The number and the random streams of a test case. Test cases with equal data have the same identity. */
interface Identity {
  readonly number: number;
  readonly streams: (run: number) => Streams;
}

/**
 * Runs test cases and caches the results, so that all claims of a theorem and their mutants are tested on the same
 * runs.
 *
 * For SGD on the sample of {@link LabeledTestCase}, `direct(testCase, run)` has one row for each of k = 0, 1, 2. The
 * gap starts at 0.5, and then depends on `run`. The exact expectations of the gap are 0.5, 4.5 and 2.8125.
 */
export class TestRunner {
  private readonly runs = new Map<string, Observed>();
  private readonly expectations = new Map<string, ExactExpectation | UnsupportedError>();
  private readonly ensembles = new Map<string, Ensemble>();
  private readonly enumerated = new Map<string, ExactExpectation | UnsupportedError>();
  private readonly prepared = new Map<string, Prepared>();
  private readonly randomness = new Map<string, boolean>();
  private readonly identities = new Map<string, Identity>();
  private readonly identityByObject = new WeakMap<TestCase, Identity>();
  readonly underTest: TheoremUnderTest;
  readonly seed: number;
  readonly effort: Effort;
  /** Is applied to every problem setup before it runs. */
  private readonly transform?: (setup: ProblemSetup) => ProblemSetup;

  constructor(
    underTest: TheoremUnderTest,
    seed: number,
    effort: Effort,
    transform?: (setup: ProblemSetup) => ProblemSetup,
  ) {
    this.underTest = underTest;
    this.seed = seed;
    this.effort = effort;
    this.transform = transform;
  }

  /** Returns one run in the given precision. `at` selects the iterations, by default all. */
  direct(testCase: TestCase, run: number, precision: Precision = 'float64', at?: readonly number[]): Observed {
    return this.runs.getOrInsertComputed(this.cacheKey(testCase, run, precision, at), () =>
      this.prepare(testCase, precision).run(this.streams(testCase, run), at),
    );
  }

  /**
   * Returns a float64 run without estimates of its rounding errors, which is faster. It is not to be used for a
   * verdict.
   */
  rough(testCase: TestCase, at?: readonly number[]): Observed {
    return this.runs.getOrInsertComputed(this.cacheKey(testCase, 'rough', at), () =>
      this.prepare(testCase, 'float64').run(this.streams(testCase, 0), at, true),
    );
  }

  /** Returns the counted work of one run in float64. */
  workOfRun(testCase: TestCase): number {
    const prepared = this.prepare(testCase, 'float64');
    const start = workDone();
    prepared.run(this.streams(testCase, 0), [testCase.parameters.T], true);
    return workDone() - start;
  }

  /** Returns the constants and the parameters of a test case in float64. */
  scope(testCase: TestCase): Prepared['scope'] {
    return this.prepare(testCase, 'float64').scope;
  }

  /** Tests whether a run of the test case uses random numbers. */
  isRandom(testCase: TestCase): boolean {
    return this.randomness.getOrInsertComputed(this.cacheKey(testCase), () => {
      let usesRandomness = false;
      const watched = watchedStreams(this.streams(testCase, 0), () => (usesRandomness = true));
      const observed = this.prepare(testCase, 'float64').run(watched);
      this.runs.set(this.cacheKey(testCase, 0, 'float64', undefined), observed);
      return usesRandomness;
    });
  }

  /**
   * Returns the exact expectation, by moments or by enumerating sample paths, or the reason why neither works.
   *
   * @param at - The iterations, by default all.
   */
  exact(
    testCase: TestCase,
    lefts: readonly Expr[],
    precision: Precision = 'float64',
    at?: readonly number[],
  ): ExactExpectation | UnsupportedError {
    const affine = lefts.every((left) => isAffine(left, this.measured()));
    return this.expectations.getOrInsertComputed(this.cacheKey(testCase, precision, affine, at), () => {
      // Moments give only the mean of a conditional claim over all histories.
      const byHistory = this.hasConditionalClaim ? this.byEnumeration(testCase, precision, at) : undefined;
      if (byHistory && (!(byHistory instanceof UnsupportedError) || this.underTest.theorem.claims.every(isConditional)))
        return byHistory;
      const moments = affine
        ? this.byMoments(testCase, precision, at)
        : new UnsupportedError('the claim is not affine in the measured quantities');
      if (!(moments instanceof UnsupportedError)) return moments;
      const found = this.byEnumeration(testCase, precision, at);
      return found instanceof UnsupportedError ? new UnsupportedError(`${moments.message}; ${found.message}`) : found;
    });
  }

  /** @throws UnsupportedError if the sample paths cannot be enumerated. */
  paths(testCase: TestCase, precision: Precision = 'float64'): readonly RunPath[] {
    const found = this.byEnumeration(testCase, precision);
    if (found instanceof UnsupportedError) throw found;
    return found.paths;
  }

  ensemble(testCase: TestCase): Ensemble {
    return this.ensembles.getOrInsertComputed(
      this.cacheKey(testCase),
      () => new Ensemble(this.prepare(testCase, 'float64'), testCase, this.identify(testCase).streams),
    );
  }

  /**
   * Returns the random streams of one run. They depend only on the seed, the theorem's `seedName` and the data of the
   * test case.
   */
  streams(testCase: TestCase, run: number): Streams {
    return this.identify(testCase).streams(run);
  }

  /** Returns a short key for the caches. The data of a test case can be long, so it is serialized only once. */
  private cacheKey(testCase: TestCase, ...more: readonly unknown[]): string {
    return [this.identify(testCase).number, ...more].join('|');
  }

  private identify(testCase: TestCase): Identity {
    return this.identityByObject.getOrInsertComputed(testCase, () => {
      const text = JSON.stringify(testCase);
      return this.identities.getOrInsertComputed(text, () => ({
        number: this.identities.size,
        streams: streamsByRun(this.seed, this.underTest.seedName, text),
      }));
    });
  }

  private get hasConditionalClaim(): boolean {
    const { claims, mutants } = this.underTest.theorem;
    return [...claims, ...mutants].some(({ quantifier }) => quantifier && isConditional({ quantifier }));
  }

  /** The keys of the values that may be random. Moments refuse a run with a random initial value. */
  private measured(): ReadonlySet<string> {
    return new Set(this.underTest.theorem.measures.flatMap(({ symbol }) => [symbol, previousKey(symbol)]));
  }

  private byMoments(
    testCase: TestCase,
    precision: Precision,
    at?: readonly number[],
  ): ExactExpectation | UnsupportedError {
    return catchUnsupported(() => {
      const prepared = this.prepare(testCase, `${precision} moments`);
      if (!this.isRandom(testCase)) noMoments('the run is deterministic');
      const observed = prepared.run(this.streams(testCase, 0), at);
      // Their estimate needs absolute values, so the rounding errors are taken from one sampled run.
      const { roundingErrors } = precision === 'float64' ? this.direct(testCase, 0, precision, at) : observed;
      return { technique: 'moments', paths: [{ probability: CERTAIN, observed: { ...observed, roundingErrors } }] };
    });
  }

  private byEnumeration(
    testCase: TestCase,
    precision: Precision,
    at?: readonly number[],
  ): ExactExpectation | UnsupportedError {
    return this.enumerated.getOrInsertComputed(this.cacheKey(testCase, precision, at), () =>
      catchUnsupported((): ExactExpectation => {
        const prepared = this.prepare(testCase, precision);
        const paths: RunPath[] = [];
        let path: Omit<RunPath, 'probability'>;
        enumeratePaths(
          this.effort.paths,
          (streams) => {
            path = this.hasConditionalClaim
              ? runWithHistories(prepared, streams, at)
              : { observed: prepared.run(streams, at) };
          },
          (probability) => paths.push({ probability, ...path }),
          this.streams(testCase, 0).of('enumeration'),
        );
        return { technique: 'enumeration', paths };
      }),
    );
  }

  /** Builds a test case for one arithmetic, once. */
  prepare(testCase: TestCase, mode: Parameters<typeof prepare>[2]): Prepared {
    return this.prepared.getOrInsertComputed(this.cacheKey(testCase, mode), (): Prepared => {
      const { underTest } = this;
      const prepared = prepare(underTest, testCase, mode, this.transform);
      if (!underTest.theorem.training || !buildSetup(underTest, testCase.instance).problem?.dataSet) return prepared;
      // On a data set, one value of the generalization gap costs as much as thousands of iterations.
      const few = [0, ...checkpoints(testCase.parameters.T)];
      return { ...prepared, run: (streams, at = few, ...others) => prepared.run(streams, at, ...others) };
    });
  }
}

/** Runs one sample path, and records its choices up to each iteration that is measured and up to the one before. */
function runWithHistories(
  prepared: Prepared,
  streams: PathStreams,
  at?: readonly number[],
): Omit<RunPath, 'probability'> {
  const histories: string[] = [];
  const steps = at && [...new Set(at.flatMap((k) => (k > 0 ? [k - 1, k] : k)))];
  const observed = prepared.run(streams, steps, false, ({ k }) => {
    histories[k as number] = streams.history();
    return false;
  });
  const isMeasured = (_: unknown, row: number): boolean => at?.includes(observed.rows[row].k as number) ?? true;
  const { rows, roundingErrors } = observed;
  return {
    observed: { ...observed, rows: rows.filter(isMeasured), roundingErrors: roundingErrors.filter(isMeasured) },
    histories,
  };
}

/** Returns an UnsupportedError instead of throwing it. */
export function catchUnsupported<T>(attempt: () => T): T | UnsupportedError {
  try {
    return attempt();
  } catch (error) {
    if (error instanceof UnsupportedError) return error;
    throw error;
  }
}
