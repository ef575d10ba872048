/**
 * Compares a claim with all rows of one run, or with an exact expectation.
 *
 * An exact expectation is a weighted mean over sample paths, which are the possible outcomes of a run's random choices.
 */

import { DefinitionError, UnsupportedError } from '../../../common/errors.ts';
import { compile, freeSymbols } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { formulaText } from '../../../language/print/formula.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { averagedIn, type Claim, isConditional } from '../../definitions/claim.ts';
import type { Measurements } from '../../definitions/subject.ts';
import type { Precision } from '../arithmetics.ts';
import { pathWeight } from '../enumerate.ts';
import type { Observed } from '../run/prepareRuns.ts';
import { rowScope, rowScopes } from '../run/rowScope.ts';
import type { LabeledTestCase, RunPath, TestRunner } from '../run/testRunner.ts';
import type { TestCase } from '../setup/testCase.ts';
import { measuredSymbols } from '../setup/theoremUnderTest.ts';
import { claimText } from '../text/describe.ts';
import { type Comparer, type Comparison, comparer } from './compare.ts';
import { failureEvents } from './exactProbability.ts';

/** One comparison of a claim's two sides, usually at one iteration of one run, with all that is needed to repeat it. */
export interface ComparisonRecord {
  readonly comparison: Comparison;
  readonly entry: LabeledTestCase;
  readonly run: number;
  /** The position of the row, and its indices such as k and i. */
  readonly index: number;
  readonly at: Readonly<Record<string, number>>;
}

/** The symbols that identify a row and are not measured. */
const INDICES = ['k', 'i', 'j', 't'];

export const usesRowIndex = (formula: Expr): boolean => freeSymbols(formula).some((symbol) => INDICES.includes(symbol));

export function rowIndices(measurements: Measurements, A: Field): Record<string, number> {
  const { k, i, j, t } = measurements;
  if (typeof k === 'number' && (i ?? j ?? t) === undefined) return { k };
  const at: Record<string, number> = {};
  for (const symbol of INDICES) {
    const value = measurements[symbol];
    if (value !== undefined) at[symbol] = typeof value === 'number' ? value : A.toNumber(value);
  }
  return at;
}

/**
 * What is compared with the bound if no statistical test is needed: a single run, or an exact expectation or
 * probability.
 */
export type ComparisonMode = 'every-run' | 'expectation' | 'probability';

/**
 * Compares a claim with the rows of one run, or with the exact expectation of a test case. `options.only` repeats
 * earlier comparisons, and `options.step` selects one iteration.
 *
 * @throws UnsupportedError if the arithmetic or the exact expectation is not available.
 */
export function comparisonRecords(
  runner: TestRunner,
  claim: Claim,
  entry: LabeledTestCase,
  options: {
    run: number;
    precision?: Precision;
    only?: readonly ComparisonRecord[];
    step?: number;
    /** Ascending iterations that include all in which the claim applies. The others are not measured. */
    within?: readonly number[];
    mode: ComparisonMode;
    ignoresHypotheses?: boolean;
    /** Compares run 0 in float64 without estimates of its rounding errors. */
    isRough?: boolean;
    /** Changes the values of a run before they are compared. */
    adjust?: (observed: Observed) => Observed;
  },
): ComparisonRecord[] {
  const { run, precision, only, step, within, mode, ignoresHypotheses, adjust } = options;
  const where = `theorem ${runner.underTest.id}, claim "${claimText(claim)}"`;
  const excused = runner.underTest.theorem.method?.external?.excused;
  const comparerIn = (A: Field): Comparer =>
    comparer(claim, A, where, { ignoresHypotheses, measured: measuredSymbols(runner.underTest), excused });
  const compared: ComparisonRecord[] = [];
  const collect = (comparison: Comparison, index: number, at: Record<string, number>): void => {
    compared.push({ comparison, entry, run, index, at });
  };
  const steps = step === undefined ? (only?.map(({ at }) => at.k) ?? within) : [step];
  const canSelectSteps = !adjust && !leastOf(claim) && steps?.every((k) => k !== undefined);
  const selectedSteps = canSelectSteps ? [...new Set(steps)].sort((a, b) => a - b) : undefined;
  if (mode === 'expectation') {
    const exact = runner.exact(entry.testCase, averagedIn(claim), precision, selectedSteps);
    if (exact instanceof UnsupportedError) throw exact;
    const paths = adjust ? exact.paths.map((path) => ({ ...path, observed: adjust(path.observed) })) : exact.paths;
    const compare = isConditional(claim) && paths[0].histories ? compareHistories : compareMeans;
    compare(claim, comparerIn(paths[0].observed.A), paths, step, collect);
  } else if (mode === 'probability') {
    for (const event of failureEvents(runner, claim, entry.testCase, precision)) {
      const at = rowIndices(event.row, event.A);
      if (step === undefined || at.k === step) collect(event.compare(), event.index, at);
    }
  } else {
    const direct = options.isRough
      ? runner.rough(entry.testCase, selectedSteps)
      : runner.direct(entry.testCase, run, precision, selectedSteps);
    const observed = adjust?.(direct) ?? direct;
    compareRows(comparerIn(observed.A), observed, steps, collect);
  }
  const names = only && new Set(only.map(comparisonKey));
  return names ? compared.filter((other) => names.has(comparisonKey(other))) : compared;
}

/**
 * Returns the iterations in which some claim applies, such as the last one for `when k = T`. Returns undefined if that
 * depends on the run, or if they are most of the iterations.
 */
export function applicableSteps(
  runner: TestRunner,
  claims: readonly Claim[],
  testCase: TestCase,
): number[] | undefined {
  if (runner.underTest.theorem.computation || claims.some(({ when }) => !when)) return undefined;
  const scope = { ...runner.scope(testCase) };
  const measured = measuredSymbols(runner.underTest);
  const isKnown = (symbol: string): boolean => symbol === 'k' || (symbol in scope && !measured.has(symbol));
  if (!claims.every(({ when }) => freeSymbols(when!).every(isKnown))) return undefined;
  const conditions = claims.map(({ when }) => compile(when!, floatField));
  const { T } = testCase.parameters;
  const steps: number[] = [];
  for (let k = 0; k <= T; k++) {
    scope.k = floatField.of(k);
    if (conditions.some((holds) => floatField.toNumber(holds(scope)) !== 0) && steps.push(k) > T / 2) return undefined;
  }
  return steps;
}

/** Returns a key that identifies a comparison across runs of the same test case. */
export function comparisonKey({ at, index }: ComparisonRecord): string {
  return JSON.stringify(Object.keys(at).length > 0 ? at : index);
}

type Collect = (comparison: Comparison, index: number, at: Record<string, number>) => void;

function compareRows(
  test: Comparer,
  { A, scope, rows, roundingErrors }: Observed,
  steps: readonly number[] | undefined,
  collect: Collect,
): void {
  const requested = steps && new Set(steps);
  const scopeOf = rowScopes(scope, A);
  rows.forEach((measurements, index) => {
    if (requested && !requested.has(rowIndices(measurements, A).k)) return;
    const all = scopeOf(measurements);
    if (!test.applies(all)) return;
    const floor = roundingErrors[index] ?? {};
    const rounding = (): number => test.rounding(all, floor);
    collect(
      test.compare(test.left(all), test.right(all), all, test.sumOfErrors(floor), rounding),
      index,
      rowIndices(measurements, A),
    );
  });
}

/** Outcomes in the order in which they matter for a verdict. */
const SEVERITY: readonly Comparison['outcome'][] = ['skipped', 'holds', 'close', 'undefined', 'violated'];

const isWorse = (a: Comparison, b: Comparison): boolean =>
  (SEVERITY.indexOf(a.outcome) - SEVERITY.indexOf(b.outcome) || a.ratio - b.ratio) > 0;

/** Compares the conditional expectations for each history before the last step. Each row gets its worst comparison. */
function compareHistories(
  claim: Claim,
  test: Comparer,
  paths: readonly RunPath[],
  step: number | undefined,
  collect: Collect,
): void {
  const { A, rows } = paths[0].observed;
  rows.forEach((measurements, index) => {
    const at = rowIndices(measurements, A);
    if (step !== undefined && at.k !== step) return;
    const groups = new Map<string | undefined, RunPath[]>();
    for (const { probability, observed, histories } of paths) {
      const row = { ...observed, rows: [observed.rows[index]], roundingErrors: [observed.roundingErrors[index]] };
      const history = histories![at.k - 1];
      groups.getOrInsert(history, []).push({ probability, observed: row });
    }
    let worst: Comparison | undefined;
    const keepWorst = (comparison: Comparison): void => {
      if (!worst || isWorse(comparison, worst)) worst = comparison;
    };
    for (const group of groups.values()) compareMeans(claim, test, group, undefined, keepWorst);
    if (worst) collect(worst, index, at);
  });
}

/**
 * Compares the expectation of the left side over all sample paths, row by row.
 *
 * @throws DefinitionError if the condition is random, or the right side is random and not inside an expectation.
 */
function compareMeans(
  claim: Claim,
  test: Comparer,
  paths: readonly RunPath[],
  step: number | undefined,
  collect: Collect,
): void {
  const { A, rows, scope } = paths[0].observed;
  // Paths with the same initial scope reuse one object.
  const same = rowScopes(scope, A);
  const scopes = paths.map(({ observed }) => (observed.scope === scope ? same : rowScopes(observed.scope, A)));
  const absolute = paths.map(({ probability }) => pathWeight(A, probability));
  // The paths of a conditional expectation are those with one history.
  const total = isConditional(claim) ? absolute.reduce((sum, weight) => A.add(sum, weight)) : undefined;
  const weights = total ? absolute.map((weight) => A.div(weight, total)) : absolute;
  const probabilities = weights.map(A.toNumber);
  const least = leastOf(claim);
  const termMeans = (least ? rows : []).map((_, index) =>
    paths.reduce(
      (sum, { observed }, i) => A.add(sum, A.mul(weights[i], compile(least!.term, A)(scopes[i](observed.rows[index])))),
      A.of(0),
    ),
  );
  rows.forEach((measurements, index) => {
    if (step !== undefined && rowIndices(measurements, A).k !== step) return;
    const all = rowScope(scope, measurements, A);
    const applies = test.applies(all);
    const onPath = (i: number): Record<string, Scalar> => scopes[i](paths[i].observed.rows[index]);
    if (
      claim.when &&
      dependsOnRun(claim.when, measurements) &&
      paths.some((_, i) => test.applies(onPath(i)) !== applies)
    )
      throw randomPartError(
        'a condition',
        claim.when,
        'An expectation is taken over all runs. Move the condition inside E[...].',
      );
    if (!applies) return;
    let right = test.right(all);
    const rights = dependsOnRun(claim.right, measurements) ? paths.map((_, i) => test.right(onPath(i))) : [];
    if (rights.some((value) => Math.abs(A.compare(value, right)) > 0)) {
      if (averagedIn(claim).length === 1) throw randomPartError('a right side', claim.right, 'Write E[...] around it.');
      right = rights.reduce((sum, value, i) => A.add(sum, A.mul(weights[i], value)), A.of(0));
    }
    let mean = A.of(0);
    let floor = 0;
    for (let i = 0; i < paths.length; i++) {
      const { observed } = paths[i];
      mean = A.add(mean, A.mul(weights[i], test.left(onPath(i))));
      floor += probabilities[i] * test.sumOfErrors(observed.roundingErrors[index] ?? {});
    }
    const candidates = least ? termMeans.slice(least.first, index - least.lag + 1) : [];
    if (candidates.length > 0) mean = candidates.reduce((a, b) => (A.compare(b, a) < 0 ? b : a));
    const rounding = (): number =>
      paths.reduce((sum, { observed }, i) => {
        const path = rowScope(observed.scope, observed.rows[index], A);
        return sum + probabilities[i] * test.rounding(path, observed.roundingErrors[index] ?? {});
      }, 0);
    collect(test.compare(mean, right, all, floor, rounding), index, rowIndices(measurements, A));
  });
}

/** Returns the terms of a claim about a minimum of expectations. */
export const leastOf = ({ quantifier }: Claim) => (quantifier.kind === 'in-expectation' ? quantifier.least : undefined);

/** Returns the error for a part of a claim about an expectation that must not be random. */
export const randomPartError = (what: string, formula: Expr, advice: string): DefinitionError =>
  new DefinitionError({
    where: 'claim',
    problem: `${what} must be the same in every run, but "${formulaText(formula)}" is random`,
    advice,
  });

/** Tests whether a formula uses a measured value, and so may differ between runs. */
export function dependsOnRun(formula: Expr, measurements: Measurements): boolean {
  return freeSymbols(formula).some((symbol) => symbol in measurements && !INDICES.includes(symbol));
}
