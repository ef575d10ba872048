/**
 * Collects the samples on which claims about expectations and probabilities are tested.
 *
 * Take x_{k+1} = x_k - (x_k + noise)/2 with noise +1 or -1, x_0 = 2 and T = 2. A run gives one row of measurements for
 * each of up to five log-spaced iterations, here k = 1 and k = 2. The runs are cached in the test case's `ensemble`:
 *
 *     run        0       1       2       3
 *     |x_1|      1.5     0.5     0.5     0.5
 *     |x_2|      1.25    0.75    0.75    0.75
 *
 * A "cell" collects one row over many runs. `createCells` returns an empty cell for each row where the claim applies,
 * and `sampleUpTo(4, runner, cell)` adds the first four runs to it:
 *
 *     claim                            at       bound    estimate                              adverse
 *     E[|x_k|^2] <= 4/4^k + 1/3        k = 1    1.333    2.25, 0.25, 0.25, 0.25                run 0
 *                                      k = 2    0.583    1.5625, 0.5625, 0.5625, 0.5625        run 0
 *     P[|x_k| <= 1] >= 0.6             k = 1    0.4      1 failure in 4 runs                   run 0
 *                                      k = 2    0.4      1 failure in 4 runs                   run 0
 *
 * Both claims are true, although run 0 is on the wrong side, and the sample mean 0.8125 at k = 2 is above its bound. So
 * a cell gives no verdict: it keeps the sample for a sequential test (`statistics/`). With enough runs, that test would
 * detect even a bias from rounding. So each value of an inequality is shifted in favor of the claim, here by 4e-13.
 *
 * A claim that holds with some probability for all k at once gets one cell, and a run fails if any of its rows does. So
 * does an almost sure limit, which is tested through its `finiteHorizonClaim`, such as P[...] >= 0.9 with the bound
 * 0.1.
 */

import { maxOf, minOf } from '../../../common/arrays.ts';
import { DefinitionError } from '../../../common/errors.ts';
import { literal } from '../../../language/ir/build.ts';
import { compile, freeSymbols } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { type Claim, hasSamplingBound, needsExactMeans } from '../../../model/definitions/claim.ts';
import type { Measurements } from '../../../model/definitions/subject.ts';
import { generalizationGap } from '../../../model/library/measures/generalization.ts';
import { roughField } from '../../../model/simulation/arithmetics.ts';
import { type Comparer, type Comparison, comparer } from '../../../model/simulation/compare/compare.ts';
import {
  dependsOnRun,
  type leastOf,
  randomPartError,
  rowIndices,
} from '../../../model/simulation/compare/comparisonRecords.ts';
import type { Ensemble } from '../../../model/simulation/run/ensemble.ts';
import { rowScope, rowScopes } from '../../../model/simulation/run/rowScope.ts';
import type { LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { MARGIN_EQUALITY } from '../../../model/simulation/samplingSchedule.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import { measuredSymbols } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { MEAN_ROUNDINGS } from '../../../model/simulation/tolerances.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import { instanceScale } from '../dimensions/instanceScale.ts';
import { rangeOf, type SamplingBound } from '../statistics/claim.ts';
import { Tally } from '../statistics/indicators.ts';
import { SampledMean } from '../statistics/sampledMean.ts';
import { evaluateSamplingBound, hasKnownSign, type MeanQuantifier, rangeRounder } from './sampledRange.ts';

/** The sample of one row of one test case. */
export interface Cell {
  /** The test case, with the name of its scenario. */
  readonly entry: LabeledTestCase;
  /** The position of the row in a run, and its indices, such as the iteration k. */
  readonly index: number;
  readonly at: Record<string, number>;
  /** The bound on the mean, or on the probability of failure. */
  readonly bound: number;
  /** The sample of an expectation, or the count of failures for a probability. */
  readonly estimate: SampledMean | Tally;
  /** The number of runs so far. */
  runCount: number;
  /** Adds the value of a run to the sample. */
  addRun(run: number): void;
  /** Runs that count against the claim; the first few are repeated with more digits. */
  readonly adverse: number[];
  /** Whether a side was NaN in some run. Such a run is no evidence against the claim, and keeps it from holding. */
  hasNaN?: boolean;
  /** Whether a value was raised to the lower cutoff, so that the sample overstates the mean. */
  isCutOff?: boolean;
}

/**
 * The rounding error relative to the largest value of a run: `precise` for exact problems, and `rough` for those that
 * are known in float64 only.
 */
export const ROUNDING = { precise: 1e-13, rough: 1e-6 } as const;

/** The number of runs against the claim that are repeated with more digits. The majority decides. */
export const MAX_ADVERSE_RUNS = 3;

export function sampleUpTo(runs: number, runner: TestRunner, cell: Cell): void {
  runner.ensemble(cell.entry.testCase).ensure(runs);
  while (cell.runCount < runs) cell.addRun(cell.runCount++);
}

export const isSimultaneous = ({ quantifier }: Claim): boolean =>
  quantifier.kind === 'almost-surely' || (quantifier.kind === 'with-probability' && quantifier.simultaneous === true);

function noteAdverse({ adverse }: Cell, run: number): void {
  if (adverse.length < MAX_ADVERSE_RUNS) adverse.push(run);
}

/** The values of the claim's symbols in one row. */
type Scope = ReturnType<typeof rowScope>;

/** What the cells of one claim on one test case share. */
interface CellContext {
  readonly runner: TestRunner;
  readonly claim: Claim;
  readonly entry: LabeledTestCase;
  readonly ensemble: Ensemble;
  /** The claim, compiled for float64. */
  readonly compiled: Comparer;
  /** Returns the scope of a row, in an object that the next call may overwrite. */
  readonly scopeOf: (measurements: Measurements) => Scope;
  /** The location for error messages. */
  readonly where: string;
}

/** Returns an empty cell for each row of a test case to which the claim applies. */
export function createCells(runner: TestRunner, claim: Claim, entry: LabeledTestCase): Cell[] {
  const where = `theorem ${runner.underTest.id}`;
  const ensemble = runner.ensemble(entry.testCase);
  const compiled = comparer(claim, floatField, where, { measured: measuredSymbols(runner.underTest) });
  const scopeOf = rowScopes(ensemble.scope, floatField);
  const context = { runner, claim, entry, ensemble, compiled, scopeOf, where };
  return claim.quantifier.kind === 'in-expectation' ? meanCells(context) : eventCells(context);
}

/** A bound counts as deterministic if it is the same in this many runs. */
const DETERMINISM_RUNS = 16;
const RANDOM_CONDITION_HINT = 'An expectation is taken over all runs. Move the condition inside E[...].';
const RANDOM_BOUND_HINT = 'Write E[...] around it, or move it to the left and declare its range.';

/** Tests whether a quantity in row `index` is random, by comparing a few runs with the first. */
function differsFromFirstRun(
  ensemble: Ensemble,
  index: number,
  firstRun: Scope,
  evaluate: (row: Scope) => unknown,
): boolean {
  ensemble.ensure(DETERMINISM_RUNS);
  const rows = Array.from({ length: DETERMINISM_RUNS }, (_, run) => ensemble.rows(run)[index] ?? {});
  const scopes = rows.map((row) => rowScope(ensemble.scope, row, floatField));
  return scopes.some((scope) => !Object.is(evaluate(scope), evaluate(firstRun)));
}

/**
 * Returns the value to which lower values of a sample are raised. The betting test needs a lower limit, but a
 * generalization gap can be any negative number. So for E[genGap] <= b it gets max(genGap, -b).
 *
 * This raises the mean, so a pass is valid for the gap itself, and an excess is not. An excess leaves the claim
 * inconclusive, unless the mean of the unchanged values is clearly within the bound.
 */
function lowerCutoff(claim: Claim, size: number): number {
  const isGap = claim.is === '<=' && freeSymbols(claim.left).includes(generalizationGap.symbol);
  return isGap && !hasSamplingBound(claim) ? -size : -Infinity;
}

const rangeFrom = (lowest: number): SamplingBound | undefined =>
  lowest > -Infinity ? { range: [lowest, Infinity] } : undefined;

/** The context of a claim about an expectation. */
interface MeanContext extends CellContext {
  readonly quantifier: MeanQuantifier;
  readonly is: '<=' | '>=' | '=';
  /** The absolute rounding error of a run, estimated from the scale of the instance. */
  readonly negligible: number;
  readonly isNonNegative: boolean;
}

/** A row in which a mean is compared with a deterministic bound, and its scopes in two runs. */
interface MeanRow {
  readonly index: number;
  readonly measurements: Measurements;
  readonly bound: number;
  readonly firstRun: Scope;
  readonly secondRun: Scope;
}

/** What is known about the values of a row before they are sampled. */
interface RowLimits {
  /** The absolute rounding error of the mean. */
  readonly floor: number;
  /** Smaller values are raised to this one. */
  readonly cutoff: number;
  /** The range or the moment that the statistical test assumes for the values. */
  readonly samplingBound: SamplingBound;
}

/** Cells for E[left] against right, one for each compared row. */
function meanCells(cellContext: CellContext): Cell[] {
  const context = meanContext(cellContext);
  return context.ensemble.rows(0).flatMap((measurements, index) => {
    const row = comparableRow(context, measurements, index);
    if (!row) return [];
    const limits = rowLimits(context, row);
    return limits ? [meanCell(context, row, limits)] : [];
  });
}

function meanContext(context: CellContext): MeanContext {
  const { runner, claim, entry, where } = context;
  const negligible =
    relativeRoundingError(runner, entry.testCase) * instanceScale(runner.underTest, claim, entry.testCase);
  const quantifier = claim.quantifier as MeanQuantifier;
  const isNonNegative = quantifier.secondMoment !== undefined && hasKnownSign(runner, claim, entry);
  if (claim.is === '<=>')
    throw new DefinitionError({
      where,
      problem: `a claim about an expectation cannot use ${claim.is}`,
      advice: 'Use <=, >= or =.',
    });
  return { ...context, quantifier, is: claim.is, negligible, isNonNegative };
}

/**
 * Evaluates the bound in a row. Returns undefined if the claim does not apply there, or cannot be tested by sampling.
 *
 * @throws if the condition or the right side of the claim is random.
 */
function comparableRow(context: CellContext, measurements: Measurements, index: number): MeanRow | undefined {
  const { runner, claim, entry, ensemble, compiled } = context;
  const firstRun = rowScope(ensemble.scope, measurements, floatField);
  if (!compiled.applies(firstRun)) return undefined;
  ensemble.ensure(2);
  const secondRun = rowScope(ensemble.scope, ensemble.rows(1)[index] ?? {}, floatField);
  const bound = floatField.toNumber(compiled.right(firstRun));
  if (isOutsideDomain(claim, bound, ensemble.scope, firstRun)) return undefined;

  // A mean can be compared only with a fixed number, and over all runs.
  const variesBetweenRuns = (formula: Expr, evaluate: (scope: Scope) => unknown): boolean =>
    dependsOnRun(formula, measurements) && differsFromFirstRun(ensemble, index, firstRun, evaluate);
  if (claim.when && variesBetweenRuns(claim.when, compiled.applies))
    throw randomPartError('a condition', claim.when, RANDOM_CONDITION_HINT);
  if (needsExactMeans(claim) && runner.isRandom(entry.testCase)) return undefined;
  if (variesBetweenRuns(claim.right, compiled.right))
    throw randomPartError('a right side', claim.right, RANDOM_BOUND_HINT);
  return { index, measurements, bound, firstRun, secondRun };
}

/** Returns the limits of a row, or undefined if rounding or overflow makes the comparison meaningless. */
function rowLimits(context: MeanContext, row: MeanRow): RowLimits | undefined {
  const { claim, quantifier, isNonNegative } = context;
  const { floor, isOnlyRounding } = estimateRounding(context, row);
  const cutoff = lowerCutoff(claim, Math.max(Math.abs(row.bound), floor));
  const evaluate = (formula: Expr): number => floatValue(formula, row.firstRun);
  const samplingBound = rangeFrom(cutoff) ?? evaluateSamplingBound(quantifier, evaluate, { isNonNegative, floor });
  if (isOnlyRounding || hasOverflowed(claim, row.bound, samplingBound)) return undefined;
  return { floor, cutoff, samplingBound };
}

/** Estimates the absolute rounding error of a mean, and tests whether both sides have decayed below it. */
function estimateRounding(context: CellContext, { index, bound, firstRun, secondRun }: MeanRow) {
  const { runner, claim, entry, ensemble, compiled } = context;
  const leftSide = (scope: Scope): number => floatField.toNumber(compiled.left(scope));
  const firstLeft = leftSide(firstRun);
  const secondLeft = leftSide(secondRun);
  const leftSides = ensemble.rows(0).map((row) => leftSide(rowScope(ensemble.scope, row, floatField)));
  const largestLeft = Math.max(0, maxOf(leftSides.map(finiteMagnitude)));
  const declaredScale = Math.abs(floatValue(claim.scale ?? NO_SCALE, firstRun));
  // The largest of three estimates: from this row, from the whole first run, and from that run's own error estimates.
  const floor = Math.max(
    ROUNDING.precise * Math.max(Math.abs(bound), finiteMagnitude(firstLeft)),
    relativeRoundingError(runner, entry.testCase) * Math.max(largestLeft, declaredScale),
    MEAN_ROUNDINGS * compiled.sumOfErrors(ensemble.roundingErrors[index] ?? {}),
  );
  const largestSide = Math.max(Math.abs(bound), Math.abs(firstLeft), Math.abs(secondLeft));
  // Exact zeros are not rounding errors.
  const isOnlyRounding = largestLeft > floor && largestSide > 0 && largestSide <= floor;
  return { floor, isOnlyRounding };
}

const NO_SCALE = literal(0);

const floatValue = (formula: Expr, scope: Scope): number => floatField.toNumber(compile(formula, floatField)(scope));

/** Creates the empty sample of a row. */
function meanCell(context: MeanContext, { index, measurements, bound }: MeanRow, limits: RowLimits): Cell {
  const { runner, claim, entry, ensemble, compiled, scopeOf, quantifier, is, negligible } = context;
  const { floor, cutoff, samplingBound } = limits;
  const margin = is === '=' ? (claim.tolerance ?? MARGIN_EQUALITY) : 0;
  const tolerance = Math.max(floor, negligible);
  const estimate = new SampledMean({ is, bound, margin, floor: is === '=' ? tolerance : floor, samplingBound });
  // The value of a run is raised to the cutoff, rounded into the declared range, and added to the sample.
  const valueInRun = quantifier.least?.isSampled
    ? termAtLeastMean(ensemble, quantifier.least, index)
    : (run: number): number => floatField.toNumber(compiled.left(scopeOf(ensemble.rows(run)[index])));
  const addObservation = observationAdder(estimate, { is, bound, samplingBound, floor, negligible });
  const roundIntoRange = rangeRounder(runner, claim, { entry, index }, { ...estimate.claim, floor: tolerance });
  const addRun = (run: number): void => {
    const value = valueInRun(run);
    if (value < cutoff) cell.isCutOff = true;
    addObservation(cell, run, roundIntoRange(Math.max(cutoff, value), run));
  };
  const at = rowIndices(measurements, floatField);
  const cell: Cell = { entry, index, at, bound, estimate, runCount: 0, addRun, adverse: [] };
  return cell;
}

/**
 * Nothing is claimed if a constant is infinite, or if the bound is 0/0. For example, D^2/eta is 0/0 with eta = D/G if
 * the run starts at the minimizer.
 */
function isOutsideDomain(claim: Claim, bound: number, constants: Scope, rowValues: Scope): boolean {
  const { toNumber } = floatField;
  if (!Number.isFinite(bound) && Object.values(constants).some((value) => !Number.isFinite(toNumber(value))))
    return true;
  return Number.isNaN(bound) && freeSymbols(claim.right).some((name) => toNumber(rowValues[name]) === 0);
}

/**
 * Tests for a bound that cannot fail, or a declared variance that says nothing, as at extreme values of the parameters.
 */
function hasOverflowed({ is }: Claim, bound: number, samplingBound: SamplingBound): boolean {
  const isTrivial = is !== '=' && bound === (is === '<=' ? Infinity : -Infinity);
  return isTrivial || ('variance' in samplingBound && samplingBound.variance === Infinity);
}

/** One comparison of a mean with its bound. `floor` and `negligible` are estimates of the rounding error of a run. */
interface MeanComparison {
  readonly is: Claim['is'];
  readonly bound: number;
  readonly samplingBound: SamplingBound;
  readonly floor: number;
  readonly negligible: number;
}

/** Returns a function that adds the value of one run to a sampled mean. */
function observationAdder(estimate: SampledMean, { is, bound, samplingBound, floor, negligible }: MeanComparison) {
  const [least, greatest] = rangeOf(samplingBound);
  const favorable = is === '=' ? Number.NaN : is === '<=' ? least : greatest;
  return (cell: Cell, run: number, value: number): void => {
    if (Number.isNaN(value)) {
      cell.hasNaN = true;
      // The value most favorable to the claim keeps the test valid; without one, the cell takes no more runs.
      if (Number.isFinite(favorable)) estimate.add(favorable);
      return;
    }
    if (cell.hasNaN && !Number.isFinite(favorable)) return;
    const excess = is === '=' ? Math.abs(value - bound) : is === '<=' ? value - bound : bound - value;
    if (excess > Math.max(floor, negligible)) noteAdverse(cell, run);
    // Shift every value by the possible rounding error, in favor of the claim. Shifting only those near the bound
    // would bias the mean of a skewed distribution.
    if (is === '<=') estimate.add(Math.max(Math.min(least, value), value - negligible));
    else estimate.add(is === '>=' ? Math.min(Math.max(greatest, value), value + negligible) : value);
  };
}

/** The number of runs from which the iteration with the least mean is chosen. */
const PILOT_RUNS = 64;

/**
 * Returns the term of a minimum of expectations in each run, at the iteration whose mean is least in the first runs.
 */
function termAtLeastMean(
  ensemble: Ensemble,
  { term, first, lag }: NonNullable<ReturnType<typeof leastOf>>,
  last: number,
) {
  const evaluate = compile(term, floatField);
  const scopeOf = rowScopes(ensemble.scope, floatField);
  const at = (run: number, index: number): number => floatField.toNumber(evaluate(scopeOf(ensemble.rows(run)[index])));
  ensemble.ensure(PILOT_RUNS);
  const totals = Array.from({ length: last - lag - first + 1 }, (_, j) =>
    Array.from({ length: PILOT_RUNS }, (__, run) => at(run, first + j)).reduce((sum, value) => sum + value),
  );
  const best = first + Math.max(0, totals.indexOf(minOf(totals)));
  return (run: number): number => at(run, best);
}

const finiteMagnitude = (x: number): number => (Number.isFinite(x) ? Math.abs(x) : 0);

/** Returns the relative rounding error, which is larger if the minimizer is only known approximately. */
function relativeRoundingError({ underTest }: TestRunner, { instance }: TestCase): number {
  const oracle = buildSetup(underTest, instance).problem?.objective;
  return oracle && !oracle.inArithmetic ? ROUNDING.rough : ROUNDING.precise;
}

/**
 * @throws {@link DefinitionError} if the probability is undefined, and not only by an overflow as in exp(n)*exp(-2*n).
 */
function failureProbability(formula: Expr, scope: Scope, where: string): number {
  const delta = floatValue(formula, scope);
  if (!Number.isNaN(delta)) return delta;
  const values = freeSymbols(formula).map((symbol) => [symbol, roughField.of(floatField.toNumber(scope[symbol]))]);
  const withoutOverflow = roughField.toNumber(compile(formula, roughField)(Object.fromEntries(values)));
  if (!Number.isNaN(withoutOverflow)) return withoutOverflow;
  throw new DefinitionError({
    where,
    problem: 'the bound on the probability is undefined for admissible parameters',
    advice: 'Check the range of the parameters.',
  });
}

/** Tallies of the event that the claim fails: in each compared row, or in any row of a run. */
function eventCells({ claim, entry, ensemble, compiled, scopeOf, where }: CellContext): Cell[] {
  const A = floatField;
  const { scope } = ensemble;
  const quantifier = claim.quantifier as Extract<Claim['quantifier'], { delta: Expr }>;
  // A row in which the condition of the claim is false does not fail.
  const outcomeOf = (run: number, index: number): Comparison['outcome'] => {
    const rowValues = scopeOf(ensemble.rows(run)[index]);
    const floor = compiled.sumOfErrors(ensemble.roundingErrors[index] ?? {});
    return compiled.applies(rowValues)
      ? compiled.compare(compiled.left(rowValues), compiled.right(rowValues), rowValues, floor).outcome
      : 'holds';
  };
  // A cell counts the runs in which any of its rows fails.
  const cellOf = (index: number, at: Cell['at'], outcomes: (run: number) => Comparison['outcome'][]): Cell => {
    const delta = failureProbability(quantifier.delta, rowScope(scope, ensemble.rows(0)[index] ?? {}, A), where);
    const estimate = new Tally(delta);
    const addRun = (run: number): void => {
      const runOutcomes = outcomes(run);
      const fails = runOutcomes.includes('violated');
      if (fails) noteAdverse(cell, run);
      else if (runOutcomes.includes('undefined')) cell.hasNaN = true;
      estimate.add(fails);
    };
    const cell: Cell = { entry, index, at, bound: delta, estimate, runCount: 0, addRun, adverse: [] };
    return cell;
  };
  if (isSimultaneous(claim)) return [cellOf(0, {}, (run) => ensemble.rows(run).map((_, i) => outcomeOf(run, i)))];
  return ensemble
    .rows(0)
    .flatMap((measurements, index) =>
      compiled.applies(rowScope(scope, measurements, A))
        ? [cellOf(index, rowIndices(measurements, A), (run) => [outcomeOf(run, index)])]
        : [],
    );
}
