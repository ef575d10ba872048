/**
 * The significance levels and sample sizes of the statistical tests. They are fixed in advance, and never depend on the
 * data under test.
 */

/** The number of checks in the Bonferroni correction, which is valid for any dependence between them. */
export const MAX_CHECKS = 10_000;

/** The level of one check, which gives 1e-6 for a suite. */
export const ALPHA_CHECK = 1e-10;

/**
 * The largest number of statistical tests of one claim in each stage of a check. The races of the long runs share
 * theirs, and the adversarial search has two halves.
 */
export const MAX_TESTS = { randomTests: 11, longRuns: 9, largeSizes: 4, adversarialSearch: 10 } as const;

/** The tests of a claim share its level in equal parts. */
export const TESTS_PER_CLAIM = Object.values<number>(MAX_TESTS).reduce((sum, tests) => sum + tests);

/**
 * The level at which a violation is confirmed on new seeds. This guards against defects of the generator and rounding,
 * which no e-value covers.
 */
export const ALPHA_CONFIRM = 1e-3;

/** The one-sided level of a confidence limit of the mean, and its normal quantile. */
export const ALPHA_LIMIT = 1e-3;
export const Z_LIMIT = 3.09;

/** The resolution that `holds` requires: the mean is at most (1 + rho) times the bound. */
export const RHO = 0.05;

/** Half-width of an equality, in units of the bound. */
export const MARGIN_EQUALITY = 0.02;

/** The minimum sample size and effective sample size for the verdict `holds`. */
export const MIN_RUNS = 256;
export const MIN_EFFECTIVE_RUNS = 100;

/**
 * The effective sample size that suffices if the confidence limit is below the bound by the fraction `WIDE_MARGIN` of
 * it. Tails that are heavy enough to hide most of the mean give a smaller one.
 */
export const EFFECTIVE_RUNS_WITH_MARGIN = 30;
export const WIDE_MARGIN = 0.9;

/** Below this tail index the second moment may be infinite, so the confidence limits are widened. */
export const MIN_TAIL_INDEX = 2;

/**
 * If the upper confidence limit is at most such a fraction of the bound after so many runs, the test stops, and may
 * miss events rarer than 1 in 1000. With infinite variance the effective sample size may never grow, because each new
 * record outweighs all earlier runs.
 */
export const NEGLIGIBLE_MEANS = [
  { fraction: 1e-3, runs: 4096 },
  { fraction: 1 - WIDE_MARGIN, runs: 65536 },
] as const;

/**
 * No effort level has enough runs to confirm a bound below this probability. If the event does not occur in so many
 * runs, it is rarer than 1 in 1000, and the other test cases decide the verdict.
 */
export const RARE_EVENT = { probability: 5.5e-6, runs: 8192 } as const;

/** Yields the sample sizes at which the sequential test decides: 64, 128, 256, ..., cap. */
export function* looks(cap: number): Generator<number> {
  for (let runs = 64; runs < cap; runs *= 2) yield runs;
  yield cap;
}
