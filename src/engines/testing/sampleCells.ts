/**
 * Collects the samples on which claims about expectations and probabilities are tested.
 *
 * A run gives a table of measurements, usually with one row for each iteration. The ensemble of a test case caches its
 * runs, and a cell collects one row over many runs. A scope maps the symbols of the claim to their values in a row. A
 * sampling bound is a range or a moment that the theorem declares for the sampled quantity.
 */

import { DefinitionError } from '../../common/errors.js';
import { literal } from '../../language/ir/build.js';
import { compile, freeSymbols } from '../../language/ir/formula.js';
import type { Expr } from '../../language/ir/nodes.js';
import { type Claim, hasSamplingBound, needsExactMeans } from '../../model/definitions/claim.js';
import { generalizationGap } from '../../model/library/measures/generalization.js';
import { type Comparison, comparer, rowScope, rowScopes } from '../../model/simulation/compare.js';
import { dependsOnRun, type leastOf, randomPartError, rowIndices } from '../../model/simulation/comparisonRecords.js';
import type { Ensemble } from '../../model/simulation/ensemble.js';
import {
  buildSetup,
  floatField,
  measuredSymbols,
  roughField,
  type TestCase,
} from '../../model/simulation/prepareTestCase.js';
import { MARGIN_EQUALITY } from '../../model/simulation/samplingSchedule.js';
import type { Entry, TestRunner } from '../../model/simulation/testRunner.js';
import { MEAN_ROUNDINGS } from '../../model/simulation/tolerances.js';
import { instanceScale } from './instanceScale.js';
import { evaluateSamplingBound, hasKnownSign, type MeanQuantifier, rangeRounder } from './sampledRange.js';
import { rangeOf, type SamplingBound } from './statistics/claim.js';
import { Tally } from './statistics/indicators.js';
import { SampledMean } from './statistics/sampledMean.js';

/** The sample of one row of one test case. */
export interface Cell {
  /** The test case, with the name of its scenario. */
  readonly entry: Entry;
  /** The position of the row in a run, and its indices, such as the iteration k. */
  readonly index: number;
  readonly at: Record<string, number>;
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

/** Returns an empty cell for each row of a test case to which the claim applies. */
export function createCells(runner: TestRunner, claim: Claim, entry: Entry): Cell[] {
  return claim.quantifier.kind === 'in-expectation'
    ? meanCells(runner, claim, entry)
    : eventCells(runner, claim, entry);
}

/** A bound counts as deterministic if it is the same in this many runs. */
const DETERMINISM_RUNS = 16;
const RANDOM_CONDITION_HINT = 'An expectation is taken over all runs. Move the condition inside E[...].';
const RANDOM_BOUND_HINT = 'Write E[...] around it, or move it to the left and declare its range.';

/** Tests whether a quantity in row `index` is random, by comparing a few runs with the first. */
function differsFromFirstRun(
  ensemble: Ensemble,
  index: number,
  firstRun: ReturnType<typeof rowScope>,
  evaluate: (row: typeof firstRun) => unknown,
): boolean {
  ensemble.ensure(DETERMINISM_RUNS);
  const rows = Array.from({ length: DETERMINISM_RUNS }, (_, run) => ensemble.rows(run)[index] ?? {});
  const scopes = rows.map((row) => rowScope(ensemble.scope, row, floatField));
  return scopes.some((scope) => !Object.is(evaluate(scope), evaluate(firstRun)));
}

/**
 * A generalization gap without a declared range is cut off at minus the size of its upper bound. Raising the lowest values
 * can only count against that bound, and an excess stays inconclusive.
 */
function lowerCutoff(claim: Claim, size: number): number {
  const isGap = claim.is === '<=' && freeSymbols(claim.left).includes(generalizationGap.symbol);
  return isGap && !hasSamplingBound(claim) ? -size : -Infinity;
}

const rangeFrom = (lowest: number): SamplingBound | undefined =>
  lowest > -Infinity ? { range: [lowest, Infinity] } : undefined;

/** Cells for E[left] against right, one for each compared row. */
function meanCells(runner: TestRunner, claim: Claim, entry: Entry): Cell[] {
  const where = `theorem ${runner.underTest.id}`;
  const A = floatField;
  const ensemble = runner.ensemble(entry.testCase);
  const compiled = comparer(claim, A, where, { measured: measuredSymbols(runner.underTest) });
  const { scope } = ensemble;
  const scopeOf = rowScopes(scope, A);
  const negligible =
    relativeRoundingError(runner, entry.testCase) * instanceScale(runner.underTest, claim, entry.testCase);
  const quantifier = claim.quantifier as MeanQuantifier;
  const declaredScale = claim.scale ?? literal(0);
  const margin = claim.is === '=' ? (claim.tolerance ?? MARGIN_EQUALITY) : 0;
  const isNonNegative = quantifier.secondMoment !== undefined && hasKnownSign(runner, claim, entry);
  if (claim.is === '<=>')
    throw new DefinitionError({
      where,
      problem: `a claim about an expectation cannot use ${claim.is}`,
      advice: 'Use <=, >= or =.',
    });
  return ensemble.rows(0).flatMap((measurements, index) => {
    const firstRun = rowScope(scope, measurements, A);
    if (!compiled.applies(firstRun)) return [];
    ensemble.ensure(2);
    const secondRun = rowScope(scope, ensemble.rows(1)[index] ?? {}, A);
    const bound = A.toNumber(compiled.right(firstRun));
    if (isOutsideDomain(claim, bound, scope, firstRun)) return [];
    const variesBetweenRuns = (formula: Expr, evaluate: (row: typeof firstRun) => unknown): boolean =>
      dependsOnRun(formula, measurements) && differsFromFirstRun(ensemble, index, firstRun, evaluate);
    if (claim.when && variesBetweenRuns(claim.when, compiled.applies))
      throw randomPartError('a condition', claim.when, RANDOM_CONDITION_HINT);
    if (needsExactMeans(claim) && runner.isRandom(entry.testCase)) return [];
    if (variesBetweenRuns(claim.right, compiled.right))
      throw randomPartError('a right side', claim.right, RANDOM_BOUND_HINT);

    const value = (formula: Expr): number => A.toNumber(compile(formula, A)(firstRun));
    const leftSide = (values: typeof firstRun): number => A.toNumber(compiled.left(values));
    const sides = [bound, leftSide(firstRun), leftSide(secondRun)].map(Math.abs);
    const leftSizes = ensemble.rows(0).map((row) => finiteMagnitude(leftSide(rowScope(scope, row, A))));
    const largest = Math.max(0, ...leftSizes);
    const scale = Math.abs(value(declaredScale));
    // The absolute rounding error of the mean.
    const floor = Math.max(
      ROUNDING.precise * Math.max(sides[0], finiteMagnitude(sides[1])),
      relativeRoundingError(runner, entry.testCase) * Math.max(largest, scale),
      MEAN_ROUNDINGS * compiled.floor(ensemble.roundingErrors[index] ?? {}),
    );
    // Skip a row in which both sides are only rounding errors. Exact zeros are compared.
    const isRounding = sides.every((side) => side <= floor) && sides.some((side) => side > 0);
    const lowest = lowerCutoff(claim, Math.max(Math.abs(bound), floor));
    const samplingBound = rangeFrom(lowest) ?? evaluateSamplingBound(quantifier, value, { isNonNegative, floor });
    if ((largest > floor && isRounding) || hasOverflowed(claim, bound, samplingBound)) return [];

    const is = claim.is as '<=' | '>=' | '=';
    const tolerance = Math.max(floor, negligible);
    const estimate = new SampledMean({ is, bound, margin, floor: is === '=' ? tolerance : floor, samplingBound });
    const valueIn = quantifier.least?.isSampled
      ? termAtLeastMean(ensemble, quantifier.least, index)
      : (run: number): number => A.toNumber(compiled.left(scopeOf(ensemble.rows(run)[index])));
    const add = observationAdder(estimate, { is: claim.is, bound, samplingBound, floor, negligible });
    const intoRange = rangeRounder(runner, claim, { entry, index }, { ...estimate.claim, floor: tolerance });
    const addRun = (run: number): void => {
      const observation = Math.max(lowest, valueIn(run));
      add(cell, run, intoRange(observation, run));
    };
    const cell: Cell = {
      entry,
      index,
      at: rowIndices(measurements, A),
      bound,
      estimate,
      runCount: 0,
      addRun,
      adverse: [],
    };
    return [cell];
  });
}

/**
 * Nothing is claimed if a constant is infinite, or if the bound is 0/0. For example, D^2/eta is 0/0 with eta = D/G if the
 * run starts at the minimizer.
 */
function isOutsideDomain(
  claim: Claim,
  bound: number,
  constants: ReturnType<typeof rowScope>,
  rowValues: ReturnType<typeof rowScope>,
): boolean {
  const { toNumber } = floatField;
  if (!Number.isFinite(bound) && Object.values(constants).some((value) => !Number.isFinite(toNumber(value))))
    return true;
  return Number.isNaN(bound) && freeSymbols(claim.right).some((name) => toNumber(rowValues[name]) === 0);
}

/** Tests for a bound that cannot fail, or a declared variance that says nothing, as at extreme values of the parameters. */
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
  const [least, maxGenerated] = rangeOf(samplingBound);
  const favorable = is === '=' ? Number.NaN : is === '<=' ? least : maxGenerated;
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
    else estimate.add(is === '>=' ? Math.min(Math.max(maxGenerated, value), value + negligible) : value);
  };
}

/** The number of runs from which the iteration with the least mean is chosen. */
const PILOT_RUNS = 64;

/** Returns the term of a minimum of expectations in each run, at the iteration whose mean is least in the first runs. */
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
  const best = first + Math.max(0, totals.indexOf(Math.min(...totals)));
  return (run: number): number => at(run, best);
}

const finiteMagnitude = (x: number): number => (Number.isFinite(x) ? Math.abs(x) : 0);

/** Returns the relative rounding error, which is larger if the minimizer is only known approximately. */
function relativeRoundingError({ underTest }: TestRunner, { instance }: TestCase): number {
  const oracle = buildSetup(underTest, instance).objective?.objective;
  return oracle && !oracle.over ? ROUNDING.rough : ROUNDING.precise;
}

/** @throws {@link DefinitionError} if the probability is undefined, and not only by an overflow as in exp(n)*exp(-2*n). */
function failureProbability(formula: Expr, scope: ReturnType<typeof rowScope>, where: string): number {
  const delta = floatField.toNumber(compile(formula, floatField)(scope));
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
function eventCells(runner: TestRunner, claim: Claim, entry: Entry): Cell[] {
  const where = `theorem ${runner.underTest.id}`;
  const A = floatField;
  const ensemble = runner.ensemble(entry.testCase);
  const compiled = comparer(claim, A, where, { measured: measuredSymbols(runner.underTest) });
  const { scope } = ensemble;
  const scopeOf = rowScopes(scope, A);
  const quantifier = claim.quantifier as Extract<Claim['quantifier'], { delta: Expr }>;
  const outcomeOf = (run: number, index: number): Comparison['outcome'] => {
    const rowValues = scopeOf(ensemble.rows(run)[index]);
    const floor = compiled.floor(ensemble.roundingErrors[index] ?? {});
    return compiled.applies(rowValues)
      ? compiled.compare(compiled.left(rowValues), compiled.right(rowValues), rowValues, floor).outcome
      : 'holds';
  };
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
