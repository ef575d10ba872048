/**
 * Tests whether a violation depends on the last digits of data that was computed in float64, such as a minimizer or a
 * smoothness constant.
 *
 * A measure is a quantity that the run computes, such as the gap. It is negligible if it is tiny relative to its
 * natural scale.
 */

import { hypotOf } from '../../../common/arrays.ts';
import { COUNT } from '../../../language/ir/build.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Measurements } from '../../../model/definitions/subject.ts';
import { AXES, conditionAssumption, fieldOf, isCondition } from '../../../model/problems/assumption.ts';
import type { Facts } from '../../../model/problems/facts.ts';
import type { ProblemSetup } from '../../../model/problems/problemSetup.ts';
import { preciseField, roughField } from '../../../model/simulation/arithmetics.ts';
import {
  type ComparisonMode,
  type ComparisonRecord,
  comparisonKey,
  comparisonRecords,
} from '../../../model/simulation/compare/comparisonRecords.ts';
import type { Observed } from '../../../model/simulation/run/prepareRuns.ts';
import { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { buildSetup, factsOf } from '../../../model/simulation/setup/buildSetup.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import { measuredSymbols, type TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { variableFor } from '../../../model/simulation/text/describe.ts';
import { CONSTANT_ERROR, EXACT_RESIDUAL, NEGLIGIBLE } from '../../../model/simulation/tolerances.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import { instanceScale } from '../dimensions/instanceScale.ts';
import { type Doubt, EXPLAINED } from './doubt.ts';

/**
 * Whether f* is the value at x*, and x* is a fixed point of the proximal gradient step if f is smooth, both to 60
 * digits.
 */
export function hasExactSolution(underTest: TheoremUnderTest, { instance }: TestCase): boolean {
  const { objective, proximal, minimizer, minimum, start, facts } = buildSetup(underTest, instance).problem ?? {};
  const A = preciseField;
  const f = objective?.inArithmetic?.(A);
  if (!f || !minimizer || minimum === undefined) return true;
  const norm = (values: readonly Scalar[]): number => hypotOf(values.map(A.toNumber));
  const x = minimizer.map(A.of);
  const x0 = start!.map(A.of);
  const value = A.add(f.value(x), proximal?.value(A, x) ?? A.of(0));
  if (!(norm([A.sub(value, A.of(minimum))]) <= EXACT_RESIDUAL * norm([value, f.value(x0), A.of(1)]))) return false;
  if (!Number.isFinite(A.toNumber(value))) return false;
  if (!facts!.smooth?.[0]) return true;
  const step = A.of(1 / facts!.smooth[0]);
  const gradient = x.map(() => A.of(0));
  f.gradient(x, gradient);
  const next = x.map((xi, i) => A.sub(xi, A.mul(step, gradient[i])));
  proximal?.prox(A, [...next], step, next);
  return norm(next.map((yi, i) => A.sub(yi, x[i]))) <= EXACT_RESIDUAL * norm([...x, ...x0, A.of(1)]);
}

/**
 * Repeats a high-precision run with every constant of the scenario moved by its rounding error, in the direction in
 * which it remains valid: a larger L, a smaller mu. A real excess changes by less than a factor of two.
 */
export const inexactConstants: Doubt = {
  about: 'precise excess',
  examine({ runner: { underTest, seed, effort }, claim, mode, precision }, records) {
    const [{ entry, run }] = records;
    if (!AXES.some((axis) => entry.testCase.instance[axis])) return () => undefined;
    const runner = new TestRunner(underTest, seed, effort, (setup) => withLooserConstants(underTest, setup));
    const repeated = comparisonRecords(runner, claim, entry, { mode, precision, run, only: records });
    const comparisons = new Map(repeated.map((record) => [comparisonKey(record), record.comparison]));
    return (record) => {
      const after = comparisons.get(comparisonKey(record));
      // Moving a constant may leave the domain of the bound, as in sqrt(1 - eta*L), which is not evidence of rounding.
      if (after?.outcome === 'undefined') return undefined;
      if (after?.outcome !== 'violated') return EXPLAINED;
      const excessAfter = preciseField.literal(String(after.excess));
      const excessBefore = preciseField.literal(String(record.comparison.excess));
      const factor = preciseField.toNumber(preciseField.div(excessAfter, excessBefore));
      return Math.abs(Math.log2(factor)) < 1 ? undefined : EXPLAINED;
    };
  },
};

/** Only a declared count is exact. Any other integer may be a rounded value, as 1 - rho^2 is for rho = 1e-15. */
function withLooserConstants({ library }: TheoremUnderTest, setup: ProblemSetup): ProblemSetup {
  const loosen = (value: number, { is, isCount }: { is?: string; isCount?: boolean } = {}): number =>
    isCount ? value : value * (is === 'lower' ? 1 - CONSTANT_ERROR : 1 + CONSTANT_ERROR);
  const loosenFacts = (facts: Facts): Facts =>
    Object.fromEntries(
      Object.entries(facts).map(([fact, values]) => {
        const [property] = fact.split('@');
        const assumption = isCondition(property) ? conditionAssumption(property) : library.assumptions[property];
        return [fact, values.map((value, i) => loosen(value, assumption?.constants?.[i]))];
      }),
    );
  const components = AXES.flatMap((axis) => {
    const component = setup[fieldOf(axis)];
    if (!component) return [];
    const constants = Object.entries(component.extraConstants ?? {}).map(([symbol, value]) => [
      symbol,
      loosen(value, { isCount: symbol === COUNT.symbol }),
    ]);
    const facts = loosenFacts(component.facts);
    return [[fieldOf(axis), { ...component, facts, extraConstants: Object.fromEntries(constants) }] as const];
  });
  const looser: ProblemSetup = { ...setup, ...Object.fromEntries(components) };
  // A derived constant inherits the errors of the declared ones, and is then rounded itself.
  const declared = components.map(([, { facts }]) => facts);
  return { ...looser, written: Object.assign(loosenFacts(factsOf(library, looser)), ...declared) };
}

/**
 * A gap of 1e-17 on a problem of the scale 1 may really be 0, or 1e-15. So a violation must remain when negligible
 * measures are replaced by zero, and by the largest negligible value, and when arguments within rounding of a jump are
 * moved onto it. There is no objection to a near tie, or to a side that is not finite.
 */
export const inexactMeasures: Doubt = {
  about: 'excess in float64',
  examine({ runner, claim, mode }, records) {
    const only = records.filter(({ comparison }) => comparison.outcome === 'violated');
    const remains = only.length > 0 ? remainsViolated(runner, claim, only, mode) : () => false;
    return (record) =>
      ['close', 'undefined'].includes(record.comparison.outcome) || remains(record) ? undefined : EXPLAINED;
  },
};

function remainsViolated(
  runner: TestRunner,
  claim: Claim,
  only: readonly ComparisonRecord[],
  mode: ComparisonMode,
): (record: ComparisonRecord) => boolean {
  const { underTest } = runner;
  const [{ entry, run }] = only;
  const scales = new Map(
    [...measuredSymbols(underTest)]
      .filter((symbol) => underTest.mentioned.has(symbol))
      .map((symbol) => [
        symbol,
        instanceScale(underTest, { ...claim, left: variableFor(underTest.theorem, symbol) }, entry.testCase),
      ]),
  );
  const violations = [0, NEGLIGIBLE].map((fraction) => {
    const adjust = (observed: Observed): Observed => withNegligibleValues(observed, scales, fraction);
    const repeated = comparisonRecords(runner, { ...claim, nonNegative: false }, entry, { run, mode, only, adjust });
    return new Set(repeated.filter(({ comparison }) => comparison.outcome === 'violated').map(comparisonKey));
  });
  return (record) => violations.every((keys) => keys.has(comparisonKey(record)));
}

/**
 * Replaces each negligible measure of a run by a fraction of its scale. The result is in `roughField`, an
 * arithmetic that trusts only 12 digits of its inputs.
 */
function withNegligibleValues(observed: Observed, scales: ReadonlyMap<string, number>, fraction: number): Observed {
  const largest = new Map(scales);
  const convert = (measurements: Measurements): Record<string, Scalar> =>
    Object.fromEntries(
      Object.entries(measurements as Record<string, number>).map(([symbol, value]) => {
        const scale = largest.get(symbol);
        if (scale === undefined || !Number.isFinite(value)) return [symbol, roughField.of(value)];
        // Rows without k are not a sequence, and may differ in scale.
        if ('k' in measurements) largest.set(symbol, Math.max(scale, Math.abs(value)));
        return [symbol, roughField.of(Math.abs(value) < NEGLIGIBLE * scale ? fraction * scale : value)];
      }),
    );
  return { A: roughField, scope: convert(observed.scope), rows: observed.rows.map(convert), roundingErrors: [] };
}
