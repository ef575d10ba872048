/**
 * Properties of the formula language on generated theorems: spelling has no meaning, every token has one, and
 * evaluators agree.
 */

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { BoundlabError } from '../../src/common/errors.ts';
import { referenceSides } from '../../src/engines/testing/reference/recompute.ts';
import { unfold } from '../../src/language/ir/formula.ts';
import type { Expr, Variable } from '../../src/language/ir/nodes.ts';
import { expressionsOf, labelledKey, targetsOf } from '../../src/language/ir/traverse.ts';
import type { Theorem } from '../../src/model/definitions/theorem.ts';
import { parseReading } from '../../src/model/reader/parts/parseReading.ts';
import type { Precision } from '../../src/model/simulation/arithmetics.ts';
import { comparer } from '../../src/model/simulation/compare/compare.ts';
import { prepare } from '../../src/model/simulation/run/prepareRuns.ts';
import { rowScope } from '../../src/model/simulation/run/rowScope.ts';
import { resolveDeclaredCase } from '../../src/model/simulation/setup/declaredCase.ts';
import { theoremUnderTest } from '../../src/model/simulation/setup/theoremUnderTest.ts';
import { seededStreams } from '../../src/numerics/random.ts';
import { library } from '../support/library.ts';
import { byTier } from '../support/tiers.ts';
import { aboutData, aboutRuns, ITERATIONS, type Names, notations, STANDARD, templates, textOf } from './generators.ts';

const runs = (gate: number) => ({ numRuns: byTier({ gate, robustness: 10 * gate }) });

/** Returns the IR of the method and the claim as text, with each name replaced by its role. */
function irOf({ method, system, reading, checked, notation, claims: [claim] }: Theorem, names: Names): string[] {
  // An initial value in another iteration turns an update rule into a system of indexed equations.
  if (system) return [...reading()];
  const roles = new Map(Object.entries(names).map(([role, name]) => [name, role]));
  const label = ({ name, role, isPosition }: Variable): string =>
    role === 'counter' ? role : `${role} ${roles.get(name) ?? name}${isPosition ? ' position' : ''}`;
  const key = (expr: Expr): string => labelledKey(expr, label);
  return [
    ...method!.checked!.statements.map((statement) =>
      [...targetsOf(statement), ...expressionsOf(statement)].map(key).join(' = '),
    ),
    ...[claim.left, claim.right].map((side) => key(checked!.expressionOf(side)!)),
    `${claim.is} when ${claim.when && key(unfold(claim.when))}`,
    // A method may give the objective any name, and f stays a name for it.
    `objective ${roles.get(notation!.objective)}`,
  ];
}

const read = (text: readonly string[], names = STANDARD): string[] => irOf(aboutRuns(text, names), names);

it('gives the same IR after renaming all symbols, counting from 1, or writing x+ for x_{k+1}', async () => {
  await fc.assert(
    fc.property(templates, notations, (template, names) => {
      expect(read(textOf(template, names), names)).toEqual(read(textOf(template, STANDARD)));
    }),
    runs(40),
  );
});

it('prints a reading that has the same IR', async () => {
  await fc.assert(
    fc.property(templates, notations, (template, names) => {
      const original = aboutRuns(textOf(template, names), names);
      const { method, claim, notation } = parseReading(original.reading().join('\n'));
      expect(notation).toMatchObject({ counter: names.k, first: names.first });
      expect(read([method!, claim!], names)).toEqual(irOf(original, names));
    }),
    runs(30),
  );
});

/** Tokens that can stand in for each other. No two of a group are synonyms. */
const ALTERNATIVES = [
  ['0', '1', '2', '3', '0.5', '0.3', '0.1', '0.0137', '0.7137'],
  [...'xmsyabijkfLD', 'inf'],
  [...'+-*/^'],
  ['⊙', '/', '+'],
  ['<', '<=', '>', '>='],
  ['and', 'or'],
  ['sum', 'mean', 'prod', 'min', 'max'],
  ['sqrt', 'log', 'exp', 'tanh', 'abs', 'sign', 'floor'],
  ['∇', '∇²', ''],
  ["'", ''],
  ['not', ''],
];

const TOKEN = /[\d.]+|[a-zA-Z]+|[<>]=|\S/g;

/** Returns all texts that differ in one token. */
const changesOf = (text: readonly string[]): string[][] =>
  text.flatMap((line, i) =>
    [...line.matchAll(TOKEN)].flatMap(({ 0: token, index }) =>
      (ALTERNATIVES.find((group) => group.includes(token)) ?? [])
        .filter((other) => other !== token)
        .map((other) => text.with(i, line.slice(0, index) + other + line.slice(index + token.length))),
    ),
  );

it('changes the IR or rejects the text if one token changes', async () => {
  let accepted = 0;
  const choices = fc.array(fc.noBias(fc.nat()), { minLength: 1, maxLength: 16, size: 'max' });
  await fc.assert(
    fc.property(templates, choices, (template, picks) => {
      const text = textOf(template, STANDARD);
      const original = read(text);
      const changes = changesOf(text);
      for (const changed of picks.map((pick) => changes[pick % changes.length]))
        try {
          expect(read(changed), changed.filter((line) => !text.includes(line))[0]).not.toEqual(original);
          accepted++;
        } catch (error) {
          if (!(error instanceof BoundlabError)) throw error;
        }
    }),
    runs(30),
  );
  expect(accepted).toBeGreaterThan(30);
});

/** Returns the evaluators of the right side of a theorem's claim, in the last iteration of its example. */
function evaluatorsOf(theorem: Theorem) {
  const underTest = theoremUnderTest('generated', theorem, library);
  const testCase = resolveDeclaredCase(underTest, theorem.tight[0]);
  const [claim] = theorem.claims;
  return {
    compiled(precision: Precision): string {
      const { A, scope, rows } = prepare(underTest, testCase, precision).run(seededStreams('generated'));
      return String(comparer(claim, A, 'claim').right(rowScope(scope, rows.at(-1)!, A)));
    },
    reference: () => referenceSides(underTest, claim, testCase, ITERATIONS)[1],
  };
}

it('computes the same value with every evaluator', async () => {
  await fc.assert(
    fc.property(templates, (template) => {
      const onRun = evaluatorsOf(aboutRuns(textOf(template, STANDARD), STANDARD));
      const onData = evaluatorsOf(aboutData(template));
      const reference = onRun.reference();
      // A run that explodes amplifies rounding errors without bound.
      fc.pre(!reference.abs().gt(1e6));
      for (const [name, value, tolerance] of [
        ['float64', onRun.compiled('float64'), 1e-8],
        ['60 digits', onRun.compiled('precise'), 1e-40],
        ['dense, float64', onData.compiled('float64'), 1e-8],
        ['dense, 60 digits', onData.compiled('precise'), 1e-40],
      ] as const) {
        const error = reference.minus(value).abs().div(reference.abs().plus(1)).toNumber();
        expect(error, `${name} gives ${value}, and mathjs ${reference}`).toBeLessThanOrEqual(tolerance);
      }
    }),
    runs(30),
  );
});
