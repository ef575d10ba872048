/** Definitions that hypotheses.slow.ts and hypotheses.release.ts share. */
import { testClaim } from '../../src/engines/testing/testClaim.ts';
import { freeSymbols } from '../../src/language/ir/formula.ts';
import { constantValue } from '../../src/language/ir/intervals.ts';
import { formulaText } from '../../src/language/print/formula.ts';
import { endValue, numberOf, ruleOf, tableOf } from '../../src/model/definitions/parameterRules.ts';
import type { ParameterRule, Theorem } from '../../src/model/definitions/theorem.ts';
import { theorem as parseTheorem, specOf } from '../../src/model/reader/theorem.ts';
import { AttemptsExhausted, drawTestCase } from '../../src/model/simulation/cases/generateTestCase.ts';
import { scenarioCombinations } from '../../src/model/simulation/cases/scenarioCombinations.ts';
import { effortOf } from '../../src/model/simulation/effort.ts';
import { type LabeledTestCase, TestRunner } from '../../src/model/simulation/run/testRunner.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../src/model/simulation/setup/theoremUnderTest.ts';

import { library } from '../support/library.ts';

/** Test cases for each extension of the test ranges. HYPOTHESES_CASES asks for more. */
export const CASES = Number(process.env.HYPOTHESES_CASES ?? 2);

/** Few sampled runs: this test looks for violations, and does not establish that a claim holds. */
export const EFFORT = { ...effortOf({ runs: 64 }), runs: 2, paths: 300, sampled: CASES };

/** The smallest and the largest value of a range with constant ends. */
export function endsOf(text: string): [number, number] {
  const rule = ruleOf(text, text);
  const value = (end: string): number => endValue(end, (formula) => numberOf(formula, text));
  if (rule.kind === 'range') return [value(rule.low), value(rule.high)];
  const values = rule.kind === 'choice' ? rule.values : [value(rule.formula)];
  return [Math.min(...values), Math.max(...values)];
}

/**
 * Ranges within the hypothesis and outside the test range: one above it and one below it, as far as they exist.
 * A vector or matrix gets one larger box instead, so that its entries can differ in sign and size.
 */
export function rangesBeyond(range: string, hypothesis: string): string[] {
  const { item, lengths } = tableOf(range);
  const [low, high] = endsOf(item);
  const [least, most] = endsOf(tableOf(hypothesis).item);
  if (hypothesis.includes('..'))
    return [
      ...(high < most ? [`${high + 1}..${Math.min(most, Math.ceil(1.5 * high) + 1)}`] : []),
      ...(least < low ? [`${least}..${low - 1}`] : []),
    ];
  const top = Number.isFinite(most) ? most - (most - high) / 10 : 10 * high;
  const bottom = Number.isFinite(least) ? least + (low - least) / 10 : 10 * (low < 0 ? low : -high);
  if (lengths.length > 0) return [`[${bottom}, ${top}]^(${lengths.join(' x ')})`];
  const outside = [...(high < most ? [`(${high}, ${top}]`] : []), ...(least < low ? [`[${bottom}, ${low})`] : [])];
  // A finite set that contains both ends leaves out the values between them.
  return outside.length > 0 ? outside : [`(${low}, ${high})`];
}

/** Does the same for a test range such as [0.01/L, 1/L]. Returns undefined if its ends are numbers. */
export function formulaRangesBeyond(rule: ParameterRule | undefined): string[] | undefined {
  if (rule?.kind !== 'range' || rule.hypothesis?.kind !== 'range') return undefined;
  const ends = [rule.low, rule.high, rule.hypothesis.low, rule.hypothesis.high];
  if (ends.flatMap(freeSymbols).length === 0) return undefined;
  const [low, high, least, most] = ends.map((end) => `(${formulaText(end)})`);
  const top = constantValue(ends[3]) === Infinity ? `10*${high}` : `0.9*${most} + 0.1*${high}`;
  return [
    ...(high === most ? [] : [`(${high}, ${top}]`]),
    ...(low === least ? [] : [`[0.9*${least} + 0.1*${low}, ${low})`]),
  ];
}

/** Extensions that `rangesBeyond` cannot compute, by theorem and parameter. */
export const EXPLICIT: Readonly<Record<string, Record<string, Record<string, string>[]>>> = {
  // A condition of the theorem couples these ranges to others.
  'decentralized/dsgd-identical-nonconvex': { eta: [{ eta: '[0.001, 0.01)' }, { eta: '[0.01/L, 0.35/L]' }] },
  'adaptive/shampoo-one-step-is-muon': { r: [{ r: '6..9', m: '9..10', n: '9..10' }] },
  'second-order/natural-gradient-invariance': { d: [{ d: '4..6', n: '12..14' }] },
  'second-order/kfac-exactness': { d: [{ d: '4..6', n: '6..9' }] },
  'generalization/mcdiarmid': {
    n: [{ n: '4..4', m: '2..2', N: '16..16' }],
    N: [{ n: '3..3', m: '3..3', N: '27..27' }],
  },
  'stability/gd-nonsmooth-convex': { T: [{ T: '17..25', d: '50..55' }] },
  'adam/adamw-time-scale': { m: [{ m: '61..91', T: '91..100' }] },
  'composite/frank-wolfe-away-steps': { m: [{ m: '9..13', n: '13..14' }] },
  'compression/low-rank-contraction': { r: [{ r: '7..10', m: '10..12', n: '10..12' }] },
  'compression/rand-k': { k: [{ k: '6..7', d: '7..8' }] },
  'compression/top-k-contraction': { k: [{ k: '13..19', d: '19..25' }] },
  'distributed/backup-workers-exponential': { N: [{ N: '13..19', M: '19..25' }] },
  'distributed/byzantine-coordinate-median': { f: [{ f: '12..18', n: '37..40' }] },
  'model-compression/galore-counterexample': { r: [{ r: '4..6', n: '7..8' }] },
  'model-compression/optimal-brain-surgeon': { q: [{ q: '5..7', d: '7..8', n: '12..14' }] },
  'regularization/deep-linear-balancedness': { j: [{ j: '4..6', N: '7..8' }] },
  'regularization/mirror-descent-implicit-bias': { n: [{ n: '4..6', d: '7..8' }] },
  'schedule/wsd-cooldown-factor': { m: [{ m: '42..63', T: '63..70' }] },
  // The expectation is a sum over all sign patterns.
  'networks/init-xavier-linear-forward-backward': { n: [{ n: '4..5', m: '1..2' }], m: [{ m: '4..5', n: '1..2' }] },
  'decentralized/sgp-nonconvex': { M: [{ M: '5..7', T: '1..2' }] },
  // The width is 10^q, and the outputs lose q/2 digits to cancellation.
  'networks/ntk-two-layer-lazy-training': { q: [{ q: '[11, 13]' }] },
};

/** Replacements of one test range each. */
export const extensionsOf = (id: string, { testRanges = {}, parameters }: Theorem): Record<string, string>[] =>
  Object.entries(testRanges).flatMap(
    ([name, { range, hypothesis }]) =>
      EXPLICIT[id]?.[name] ??
      (formulaRangesBeyond(parameters[name]) ?? rangesBeyond(range, hypothesis)).map((beyond) => ({ [name]: beyond })),
  );

/** Draws test cases from scenarios across the list. A scenario that does not fit is replaced by the next one. */
export function drawCases(underTest: TheoremUnderTest): LabeledTestCase[] {
  const all = scenarioCombinations(underTest);
  return Array.from({ length: CASES }, (_, i): LabeledTestCase => {
    const first = Math.floor(((i + 0.5) * all.length) / CASES);
    for (let offset = 0; ; offset++) {
      const setting = all[(first + offset) % all.length];
      try {
        return {
          testCase: drawTestCase(underTest, setting, 1, i, undefined, {}, all.length > 1 ? 10 : undefined),
          scenario: setting.name,
          origin: 'drawn',
        };
      } catch (error) {
        if (!(error instanceof AttemptsExhausted) || offset + 1 >= all.length) throw error;
      }
    }
  });
}

/** The indices of the true claims that are violated on test cases from other test ranges. */
export function violatedClaims(id: string, theorem: Theorem, testRanges: Record<string, string>): number[] {
  const spec = specOf(theorem)!;
  const widened = parseTheorem({ ...spec, testRanges: { ...spec.testRanges, ...testRanges } });
  const underTest = theoremUnderTest(id, widened, library);
  const pool = drawCases(underTest);
  const runner = new TestRunner(underTest, 1, EFFORT);
  return underTest.theorem.claims.flatMap((claim, index) =>
    claim.expected === 'holds' && testClaim(runner, claim, pool).outcome === 'violated' ? [index] : [],
  );
}
