/** Computes the probability that the event of a claim fails, as a sum over all sample paths of a test case. */

import { UnsupportedError } from '../../../common/errors.ts';
import { literal } from '../../../language/ir/build.ts';
import { freeSymbols } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { type Claim, everyRun } from '../../definitions/claim.ts';
import type { Measurements } from '../../definitions/subject.ts';
import type { Precision } from '../arithmetics.ts';
import { pathWeight } from '../enumerate.ts';
import { rowScope, rowScopes } from '../run/rowScope.ts';
import type { RunPath, TestRunner } from '../run/testRunner.ts';
import type { TestCase } from '../setup/testCase.ts';
import { measuredSymbols } from '../setup/theoremUnderTest.ts';
import { type Comparison, comparer } from './compare.ts';

/** The event that a claim fails in one row, or in any row if the claim is about all of them at once. */
export interface FailureEvent {
  readonly index: number;
  /** The row on the first path, for its indices. It is empty if the event is about all rows. */
  readonly row: Measurements;
  readonly A: Field;
  readonly pathCount: number;
  /** For each path in the event, the comparison that fails most. */
  readonly failures: ReadonlyMap<number, Comparison>;
  /**
   * Compares the probability of some paths, by default all in the event, with the probability that the claim allows.
   */
  compare(paths?: readonly number[]): Comparison;
}

/**
 * Returns the sample paths of a claim about a probability, if they are few and agree on its rows and its bound.
 *
 * @throws UnsupportedError otherwise.
 */
export function probabilityPaths(runner: TestRunner, { quantifier }: Claim, testCase: TestCase, precision?: Precision) {
  if (quantifier.kind !== 'with-probability') throw new UnsupportedError('the claim is not about a probability');
  const { delta, simultaneous, over } = quantifier;
  const paths = runner.paths(testCase, precision);
  const { rows } = paths[0].observed;
  if (rows.length === 0 || paths.some(({ observed }) => observed.rows.length !== rows.length))
    throw new UnsupportedError('the number of rows is random');
  if (over && 'k' in rows[0] && !isDeterministic('k', paths, true))
    throw new UnsupportedError('the event is about several rows of each iteration');
  if (!freeSymbols(delta).every((symbol) => isDeterministic(symbol, paths, simultaneous)))
    throw new UnsupportedError('the bound on the probability is not constant on the event');
  return { paths, delta, simultaneous };
}

function isDeterministic(symbol: string, paths: readonly RunPath[], isSameInAllRows = false): boolean {
  const valueAt = ({ observed: { A, rows, scope } }: RunPath, index: number): number | undefined => {
    const value = rows[index][symbol] ?? scope[symbol];
    return value === undefined || typeof value === 'number' ? value : A.toNumber(value);
  };
  return paths[0].observed.rows.every((_, index) => {
    const expected = valueAt(paths[0], isSameInAllRows ? 0 : index);
    return expected !== undefined && paths.every((path) => valueAt(path, index) === expected);
  });
}

/**
 * Lists the events of the rows to which a claim applies. A path that is within rounding of the threshold does not fail.
 *
 * @throws UnsupportedError as {@link probabilityPaths} does, or if the arithmetic is not available.
 */
export function failureEvents(
  runner: TestRunner,
  claim: Claim,
  testCase: TestCase,
  precision?: Precision,
): FailureEvent[] {
  const { paths, delta, simultaneous } = probabilityPaths(runner, claim, testCase, precision);
  const { A, scope, rows } = paths[0].observed;
  const weights = paths.map(({ probability }) => pathWeight(A, probability));
  const test = comparer(claim, A, `theorem ${runner.underTest.id}`, { measured: measuredSymbols(runner.underTest) });
  const tallies = new Map<number, { failures: Map<number, Comparison>; hasNaN: boolean }>();
  paths.forEach(({ observed }, path) => {
    if (A.compare(weights[path], A.of(0)) === 0) return;
    const scopeOf = rowScopes(observed.scope, A);
    observed.rows.forEach((measurements, row) => {
      const values = scopeOf(measurements);
      if (!test.applies(values)) return;
      const floor = test.sumOfErrors(observed.roundingErrors[row] ?? {});
      const comparison = test.compare(test.left(values), test.right(values), values, floor);
      const index = simultaneous ? 0 : row;
      const tally = tallies.getOrInsertComputed(index, () => ({ failures: new Map(), hasNaN: false }));
      tally.hasNaN ||= comparison.outcome === 'undefined';
      if (comparison.outcome === 'violated' && comparison.ratio > (tally.failures.get(path)?.ratio ?? 0))
        tally.failures.set(path, comparison);
    });
  });
  return [...tallies].map(([index, { failures, hasNaN }]) => ({
    index,
    row: simultaneous ? {} : rows[index],
    A,
    pathCount: paths.length,
    failures,
    compare(selected = [...failures.keys()]) {
      const values = rowScope(scope, rows[index], A);
      const probability = selected.reduce((sum, path) => A.add(sum, weights[path]), A.of(0));
      const comparison = compareProbability(A, probability, delta, values);
      // A path with NaN is no evidence against the claim, but keeps it from holding.
      const isUndefined = hasNaN && comparison.outcome !== 'violated';
      return isUndefined ? compareProbability(A, A.of(Number.NaN), delta, values) : comparison;
    },
  }));
}

function compareProbability(A: Field, probability: Scalar, delta: Expr, values: Record<string, Scalar>): Comparison {
  const inequality: Claim = {
    left: literal(0),
    is: '<=',
    right: delta,
    assumes: [],
    quantifier: everyRun,
    expected: 'holds',
    nonNegative: true,
  };
  const test = comparer(inequality, A, 'the bound on the probability');
  return test.compare(probability, test.right(values), values, 0);
}
