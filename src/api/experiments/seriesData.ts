/**
 * Computes the plot data of a claim: both of its sides along a run.
 *
 * The library of theorems is a parameter, so that the page's worker can use this file without loading the bibliography.
 */

import { InstanceError } from '../../common/errors.js';
import { hallLower, hallUpper } from '../../engines/testing/statistics/limits.js';
import type { Claim } from '../../model/definitions/claim.js';
import type { DeclaredCase, Theorem } from '../../model/definitions/theorem.js';
import { changeTheorem, perClaimChanges } from '../../model/simulation/applyMutant.js';
import { Typesetter } from '../../model/simulation/claimLatex.js';
import type { ComparisonRecord } from '../../model/simulation/comparisonRecords.js';
import { claimText } from '../../model/simulation/describe.js';
import { drawTestCase } from '../../model/simulation/generateTestCase.js';
import {
  resolveDeclaredCase,
  type TestCase,
  type TheoremUnderTest,
  theoremUnderTest,
} from '../../model/simulation/prepareTestCase.js';
import type { Library } from '../../model/simulation/registry.js';
import { scenarioCombinations } from '../../model/simulation/scenarioCombinations.js';
import {
  type ByRow,
  type RunSides,
  Simulation,
  type SimulationOptions,
  sampledMean,
} from '../../model/simulation/simulation.js';
import { claimNumber, completeTestCase, type UserTestCase } from '../../model/simulation/userTestCase.js';

interface SeriesQuery extends UserTestCase, SimulationOptions {
  /** Index of the claim; defaults to 0. */
  readonly claim?: number;
  /** Index of an ablation, to plot the changed theorem on its counterexample instead. */
  readonly counterexample?: number;
  /** The largest number of individual runs to return besides the mean or the worst run; defaults to 12. */
  readonly shownRuns?: number;
}

/**
 * Both sides of a claim along a run, as plain data for a plot. There is one entry for each row to which the claim applies,
 * ordered by the index. If several rows have the same index, the worst is used. Nonpositive and non-finite values are
 * included; a log axis omits them.
 */
export interface Series {
  readonly schema: 'boundlab/series@1';
  readonly id: string;
  readonly title: string;
  readonly claim: number;
  /** 'gap <= L*D^2 / (4*k*h + 2)' */
  readonly text: string;
  readonly is: string;
  readonly quantifier: string;
  /** LaTeX of both sides. */
  readonly latex: { readonly left: string; readonly right: string };
  readonly scenario: string;
  readonly instance: unknown;
  readonly params: Readonly<Record<string, number>>;
  readonly constants: Readonly<Record<string, number>>;
  /** The reason why the claim does not apply to this run, if it does not. */
  readonly outside?: string;
  readonly seed: number;
  /** The name of the row index: usually 'k', or 'row' if the rows have no index. */
  readonly index: string;
  readonly at: readonly number[];
  /** The right side. */
  readonly bound: readonly number[];
  /** The left side, summarized over the runs. */
  readonly measured: {
    /** For a claim that may fail with probability delta, this is the 1 - delta quantile of the runs. */
    readonly statistic: 'single-run' | 'worst-run' | 'mean' | 'expectation' | 'quantile';
    /** The same in words, such as 'mean of 200 runs'. */
    readonly estimator: string;
    readonly values: readonly number[];
    /** A confidence band of a sampled mean, pointwise at level 0.95 (for display only). */
    readonly lower?: readonly number[];
    readonly upper?: readonly number[];
  };
  /** measured/bound for '<=', bound/measured for '>=', and 1 plus the relative error for an equality. */
  readonly ratio: readonly number[];
  /**
   * Rows in which the claim fails: as compared in float64, or with the band of a sampled mean beyond the bound.
   */
  readonly violated: readonly boolean[];
  /** For a high-probability claim: the fraction of runs that violate the bound in each row, and the allowed fraction. */
  readonly failures?: { readonly fraction: readonly number[]; readonly allowed: readonly number[] };
  /** At most `shownRuns` individual runs; empty if there is only one run. */
  readonly runs: readonly (readonly number[])[];
}

const DEFAULT_MAX_RUNS = 12;
/** Two-sided normal quantile of 0.95. */
const Z_BAND = 1.959963984540054;

/** Simulates a theorem on one test case, and returns the plot data of one claim. */
export function seriesOf(id: string, theorem: Theorem, library: Library, options: SeriesQuery = {}): Series {
  const { underTest, testCases, claimIndex, statedIndex } = resolveQuery(
    theoremUnderTest(id, theorem, library),
    options,
  );
  const simulated = firstApplicable(underTest, claimNumber(underTest, claimIndex), testCases, options);
  return { ...seriesFrom(simulated, claimIndex, options.shownRuns), claim: statedIndex };
}

/** Computes the plot data of a claim from a finished simulation. */
export function seriesIn(simulation: Simulation, claimIndex: number, maxRuns?: number): Series {
  return seriesFrom(
    { simulation, ...summarizeRows(simulation, claimNumber(simulation.underTest, claimIndex)) },
    claimIndex,
    maxRuns,
  );
}

function seriesFrom(
  { simulation, statistic, estimator, rows }: Simulated,
  claimIndex: number,
  maxRuns: number = DEFAULT_MAX_RUNS,
): Series {
  const { underTest, testCase } = simulation;
  const claim = claimNumber(underTest, claimIndex);
  const { index, positions } = chooseIndex(rows);
  const summaries = positions.map((position) => rows[position]!);
  const shownRuns = simulation.runs > 1 ? Math.min(simulation.runs, maxRuns) : 0;
  const typesetter = new Typesetter(underTest.theorem);
  return {
    schema: 'boundlab/series@1',
    id: underTest.id,
    title: underTest.theorem.title,
    claim: claimIndex,
    text: claimText(claim),
    is: claim.is,
    quantifier: claim.quantifier.kind,
    latex: { left: typesetter.formula(claim.left), right: typesetter.formula(claim.right) },
    scenario: simulation.scenario,
    instance: testCase.instance,
    params: testCase.parameters,
    constants: simulation.constants,
    outside: simulation.outside,
    seed: simulation.seed,
    index,
    at: index === 'row' ? positions : summaries.map(({ at }) => at[index]),
    bound: summaries.map(({ right }) => right),
    measured: {
      statistic,
      estimator,
      values: summaries.map(({ left }) => left),
      ...(summaries[0]?.band && {
        lower: summaries.map(({ band }) => band![0]),
        upper: summaries.map(({ band }) => band![1]),
      }),
    },
    ratio: summaries.map(({ ratio }) => ratio),
    violated: summaries.map(({ violated }) => violated),
    failures: summaries[0]?.failures && {
      fraction: summaries.map(({ failures }) => failures!.fraction),
      allowed: summaries.map(({ failures }) => failures!.allowed),
    },
    runs: Array.from({ length: shownRuns }, (_, run) => {
      const compared = simulation.inRun(claim, run);
      return positions.map((position) => compared[position]?.comparison.left ?? Number.NaN);
    }),
  };
}

interface PlotTarget {
  readonly underTest: TheoremUnderTest;
  readonly claimIndex: number;
  /** Index of the claim in the theorem as stated, before a counterexample changes it. */
  readonly statedIndex: number;
  /** The test cases to try, in order, until the claim applies to some row. */
  readonly testCases: Iterable<TestCase>;
}

function resolveQuery(underTest: TheoremUnderTest, options: SeriesQuery): PlotTarget {
  const { id, theorem } = underTest;
  const { counterexample, claim = 0 } = options;
  if (counterexample === undefined)
    return { underTest, claimIndex: claim, statedIndex: claim, testCases: testCasesFor(underTest, claim, options) };
  const ablation = theorem.ablations[counterexample];
  if (!ablation)
    throw new InstanceError({
      where: 'ablation',
      problem: `${id} has no ablation with index ${counterexample}`,
      advice: `Indices start at 0, and the number of ablations is ${theorem.ablations.length}.`,
    });
  const declaredCases: readonly DeclaredCase[] = [ablation.on].flat();
  const testCases = declaredCases.map((declaredCase) => resolveDeclaredCase(underTest, declaredCase));
  const variants = perClaimChanges(theorem, ablation).map((change) => ({
    underTest: changeTheorem(underTest, change),
    statedIndex: change.claim ?? 0,
  }));
  const applies = (other: TheoremUnderTest): boolean =>
    firstApplicable(other, other.theorem.claims[0], testCases, { ...options, runs: 1 }).rows.some(
      (row) => row !== undefined,
    );
  const first =
    variants.length === 1 ? variants[0] : (variants.find((variant) => applies(variant.underTest)) ?? variants[0]);
  return { ...first, claimIndex: 0, testCases };
}

/** The number of test cases to sample if the claim does not apply on those that attain the bound. */
const DRAWS = 20;

/** Uses the given test case, or else the tight cases, followed by sampled cases with the longest horizon. */
function* testCasesFor(underTest: TheoremUnderTest, claimIndex: number, options: SeriesQuery): Generator<TestCase> {
  const { id, theorem, library } = underTest;
  const { seed = 1, instance, scenario, params, horizon } = options;
  const given = [instance, scenario, params, horizon].some((part) => part !== undefined);
  if (given || theorem.tight.length > 0) yield completeTestCase(underTest, options, seed);
  if (given) return;
  for (const declaredCase of theorem.tight) yield resolveDeclaredCase(underTest, declaredCase);
  const assumptions = [...theorem.assumptions, ...claimNumber(underTest, claimIndex).assumes];
  const narrower = theoremUnderTest(id, { ...theorem, assumptions }, library);
  const combinations = scenarioCombinations(narrower);
  const [, longest] = theorem.horizon;
  for (let draw = 0; draw < DRAWS; draw++)
    yield drawTestCase(narrower, combinations[draw % combinations.length], seed, draw, [longest, longest]);
}

/** Finds the first test case in which the claim applies to some row, and falls back to the first test case. */
function firstApplicable(
  underTest: TheoremUnderTest,
  claim: Claim,
  testCases: Iterable<TestCase>,
  options: SeriesQuery,
): Simulated {
  let fallback: Simulated | undefined;
  for (const testCase of testCases) {
    const simulation = new Simulation(underTest, testCase, options);
    const simulated = { simulation, ...summarizeRows(simulation, claim) };
    if (simulated.rows.some((row) => row !== undefined)) return simulated;
    fallback ??= simulated;
  }
  return fallback!;
}

interface Simulated {
  readonly simulation: Simulation;
  readonly statistic: Series['measured']['statistic'];
  readonly estimator: string;
  readonly rows: ByRow<RowSummary>;
}

/** A claim in one row, summarized over all runs. */
interface RowSummary extends RunSides {
  readonly at: Readonly<Record<string, number>>;
  readonly violated: boolean;
  readonly band?: readonly [lower: number, upper: number];
  readonly failures?: { readonly fraction: number; readonly allowed: number };
}

function summarizeRows(simulation: Simulation, claim: Claim): Omit<Simulated, 'simulation'> {
  const { runs } = simulation;
  const { kind } = claim.quantifier;
  if (kind === 'in-expectation') {
    const exact = simulation.expectation(claim);
    if (exact)
      return {
        statistic: 'expectation',
        estimator: exact.testMethod,
        rows: exact.records.map((compared) => compared && toRowSummary(compared)),
      };
    const rows = simulation.ranked(claim).map((compared) => compared && meanOf(claim, compared));
    return { statistic: 'mean', estimator: `mean of ${runs} runs`, rows };
  }
  if (kind === 'with-probability' || kind === 'almost-surely') {
    const allowed = simulation.failureProbability(claim);
    const rows = simulation
      .ranked(claim)
      .map((compared, index) => compared && quantileOf(compared, allowed(index), runs));
    return { statistic: 'quantile', estimator: `1 − δ quantile of ${runs} runs`, rows };
  }
  const { testMethod: estimator, records } = simulation.worst(claim);
  const statistic = runs > 1 ? 'worst-run' : 'single-run';
  return { statistic, estimator, rows: records.map((compared) => compared && toRowSummary(compared)) };
}

function toRowSummary({ at, comparison }: ComparisonRecord): RowSummary {
  const { left, right, ratio, outcome } = comparison;
  return { at, left, right, ratio, violated: outcome === 'violated' };
}

function meanOf(claim: Claim, compared: readonly ComparisonRecord[]): RowSummary {
  const { sides, summary } = sampledMean(claim, compared);
  const band = compared.length > 1 ? ([hallLower(summary, Z_BAND), hallUpper(summary, Z_BAND)] as const) : undefined;
  const [above, below] = band ? [band[0] > sides.right, band[1] < sides.right] : [false, false];
  const violated = claim.is === '<=' ? above : claim.is === '>=' ? below : above || below;
  return { at: compared[0].at, ...sides, band, violated };
}

/** Returns the 1 - `allowed` quantile of the runs. */
function quantileOf(compared: readonly ComparisonRecord[], allowed: number, runs: number): RowSummary {
  const allowedFailures = Math.min(compared.length - 1, Math.floor(allowed * runs));
  const violations = compared.filter(({ comparison }) => comparison.outcome === 'violated').length;
  return {
    ...toRowSummary(compared[compared.length - 1 - allowedFailures]),
    failures: { fraction: violations / runs, allowed },
  };
}

/** Chooses the index that distinguishes the most rows, and returns one row position for each of its values, in order. */
function chooseIndex(rows: ByRow<RowSummary>): { index: string; positions: number[] } {
  const applicable = [...rows.keys()].filter((position) => rows[position] !== undefined);
  const valuesOf = (symbol: string): Set<number> => new Set(applicable.map((position) => rows[position]!.at[symbol]));
  const symbols = Object.keys(rows[applicable[0]]?.at ?? {});
  if (symbols.length === 0) return { index: 'row', positions: applicable };
  const index = symbols.reduce((best, other) => (valuesOf(other).size > valuesOf(best).size ? other : best));
  const worst = new Map<number, number>();
  for (const position of applicable) {
    const { at, ratio } = rows[position]!;
    const previous = worst.get(at[index]);
    if (previous === undefined || ratio > rows[previous]!.ratio) worst.set(at[index], position);
  }
  const positions = [...worst.values()].sort((a, b) => rows[a]!.at[index] - rows[b]!.at[index]);
  return { index, positions };
}
