/** Runs the update rules of the handbook both as compiled rules and as systems of indexed equations. */

import { expect, it } from 'vitest';
import { BoundlabError } from '../../../../src/common/errors.ts';
import { soleSymbol } from '../../../../src/language/ir/formula.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import { textsOf } from '../../../../src/model/problems/assumption.ts';
import { parseReading } from '../../../../src/model/reader/parts/parseReading.ts';
import { specOf } from '../../../../src/model/reader/theorem.ts';
import {
  AttemptsExhausted,
  drawTestCase,
  type ScenarioCombination,
} from '../../../../src/model/simulation/cases/generateTestCase.ts';
import { scenarioCombinations } from '../../../../src/model/simulation/cases/scenarioCombinations.ts';
import { prepare } from '../../../../src/model/simulation/run/prepareRuns.ts';
import type { TestCase } from '../../../../src/model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import type { Stream, Streams } from '../../../../src/numerics/random.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';
import { library } from '../../../support/library.ts';
import { stated } from '../../../support/stated.ts';

/** The evaluators name their streams differently, so every draw gives the same number. */
const constant: Stream = { index: (n) => n - 1, sign: () => 1, uniform: () => 0.3, normal: () => 0.7 };
const streams: Streams = { of: () => constant };
const ITERATIONS = 5;

/** The constants that an update rule has in every field. Under `where`, their values would restrict the problem. */
const OF_RULES = ['D', 'Delta', 'kappa'];

/** States a theorem again with a claim about its iterates, and with some more definitions and parameters. */
function restated(theorem: Theorem, definitions?: Record<string, string>, values = {}): TheoremUnderTest {
  const { reading, notation } = theorem;
  const { iterate, counter, first } = notation!;
  const { claims: _, where = {}, ...fields } = parseReading(reading().join('\n'));
  const lines = Object.entries(definitions ?? {}).map(([name, value]) => `${name} = ${value}`);
  // The former claims leave definitions behind, whose measures a system lacks.
  const isUsed = ([name]: [string, string]): boolean =>
    !/^[a-z]+$/i.test(name) ||
    reading()
      .join()
      .split(/[\W_]/)
      .filter((word) => word === name).length > 1;
  return stated({
    ...fields,
    strict: false,
    // Only the former claims may have shown what T is.
    notation: { ...fields.notation, horizon: notation!.horizon },
    parameters: { ...values, ...fields.parameters },
    assumes: [
      ...new Set([
        ...(fields.assumes ?? []),
        ...theorem.claims.map(({ assumes }) => textsOf(assumes)).toSorted((a, b) => b.length - a.length)[0],
      ]),
    ],
    symbols: definitions ? undefined : specOf(theorem)!.symbols,
    where: Array.isArray(where)
      ? [...where, ...lines]
      : { ...definitions, ...Object.fromEntries(Object.entries(where).filter(isUsed)) },
    claim: `|${iterate}_${counter} - ${iterate}_${first}|_1 <= 1`,
  });
}

function distances(underTest: TheoremUnderTest, testCase: TestCase): number[] {
  const symbol = soleSymbol(underTest.theorem.claims[0].left)!;
  return prepare(underTest, testCase, 'float64')
    .run(streams)
    .rows.map((row) => floatField.toNumber(row[symbol] as never));
}

/** Prefers a quadratic. At a kink, a rounding error decides which subgradient a method gets. */
function testCaseOf(underTest: TheoremUnderTest): TestCase {
  const [least, most] = underTest.theorem.horizon;
  const T = Math.min(Math.max(ITERATIONS, least), most);
  const rank = ({ name }: ScenarioCombination): number =>
    Number(!/quadratic|cubic/.test(name) || name.includes('data/')) + Number(!name.includes('huber')) / 2;
  for (const combination of scenarioCombinations(underTest).toSorted((a, b) => rank(a) - rank(b)))
    try {
      return drawTestCase(underTest, combination, 1, 0, [T, T]);
    } catch (error) {
      if (!(error instanceof AttemptsExhausted)) throw error;
    }
  throw new Error('no scenario fits');
}

/** Returns the distances from the initial point in both evaluators, or undefined if the rule is no system. */
function compare(theorem: Theorem): [number[], number[]] | undefined {
  const rule = restated(theorem);
  const testCase = testCaseOf(rule);
  const { scope } = prepare(rule, testCase, 'float64');
  const { iterate, objective, first } = theorem.notation!;
  const { parameters, definitions, assumptions } = rule.theorem;
  const declared = [
    ...Object.keys({ ...parameters, ...definitions }),
    ...assumptions.flatMap(({ symbols }) => symbols),
  ];
  const ofScenarios = Object.keys(specOf(theorem)!.symbols ?? {});
  const valuesOf = (names: readonly string[]) =>
    Object.fromEntries(
      names.filter((name) => name in scope && !declared.includes(name)).map((name) => [name, String(scope[name])]),
    );
  // The Hessian is never evaluated. It makes the method a system.
  const curvature = `∇²${objective}(${iterate}_${first})`;
  const system = restated(rule.theorem, { ...valuesOf(ofScenarios), curvature }, valuesOf(OF_RULES));
  return system.theorem.system && [distances(rule, testCase), distances(system, testCase).slice(first)];
}

/** What only an update rule can have. */
const ONLY_IN_RULES = [
  /a single chosen entry|cannot be on the left side of a definition/,
  /argmin.* cannot be evaluated/,
  /a function for each iteration/,
  /this proximal step is on f alone/,
  /"W_{i, j, k}" has too many subscripts/,
];

it('gives the same iterates in both evaluators', { timeout: 200_000 }, () => {
  // With another claim, the sizes of a training set would be those of the population.
  const rules = Object.entries(library.theorems).filter(
    ([, { method, problem, kind, training }]) => method?.checked && !problem && kind !== 'lemma' && !training,
  );
  const distinct = new Map(rules.toReversed().map(([id, theorem]) => [theorem.method!.title, { id, theorem }]));
  const compared: string[] = [];
  const failed: string[] = [];
  for (const { id, theorem } of distinct.values())
    try {
      const [ofRule, ofSystem] = compare(theorem) ?? [];
      const isClose = (value: number, k: number): boolean =>
        Math.abs(value - ofRule![k]) <= 1e-9 * (1e-3 + Math.abs(value));
      if (ofSystem) (ofSystem.every(isClose) ? compared : failed).push(`${id}: ${ofRule} and ${ofSystem}`);
    } catch (error) {
      if (!(error instanceof BoundlabError && ONLY_IN_RULES.some((reason) => reason.test(error.message))))
        failed.push(`${id}: ${(error as Error).message}`);
    }
  expect(failed).toEqual([]);
  expect(compared.length).toBeGreaterThanOrEqual(125);
});
