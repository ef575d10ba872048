/**
 * Drops each outermost term of the survey's update rules, and lists the variants whose long runs stay within all
 * bounds.
 *
 * A survivor may be a true theorem, so the list is no score. A new survivor means that the long runs have lost power.
 */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { listPositions } from '../../../../src/api/survey/rows.ts';
import { hasSuspect } from '../../../../src/engines/testing/stages/longRunStage.ts';
import type { Expr } from '../../../../src/language/ir/nodes.ts';
import {
  allStatements,
  expressionsOf,
  isApply,
  mapExpressions,
  rewrite,
} from '../../../../src/language/ir/traverse.ts';
import { formulaText } from '../../../../src/language/print/formula.ts';
import type { Method } from '../../../../src/model/definitions/method.ts';
import { drawPool } from '../../../../src/model/simulation/cases/testCasePool.ts';
import { compileMethod } from '../../../../src/model/simulation/compile/method.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../../support/library.ts';
import { oneIn } from '../../../support/tiers.ts';

interface Drop {
  readonly sum: Expr;
  readonly dropped: Expr;
  readonly kept: Expr;
}

function dropsIn(sum: Expr): Drop[] {
  if (!isApply(sum, 'add', 'subtract')) return [];
  const [first, second] = sum.args;
  const ofFirst = isApply(sum, 'add') ? [{ sum, dropped: first, kept: second }] : [];
  const inFirst = dropsIn(first);
  return [...(inFirst.length > 0 ? inFirst : ofFirst), { sum, dropped: second, kept: first }];
}

function withoutTerm({ title, latex, parameters, checked }: Method, { sum, kept }: Drop): Method {
  const drop = (expr: Expr): Expr => rewrite(expr, (part) => (part === sum ? kept : undefined));
  const rule = { ...checked!, statements: checked!.statements.map((statement) => mapExpressions(statement, drop)) };
  return { title, latex, parameters, checked: rule, init: compileMethod(() => rule) };
}

const surveyIds = [...new Set(listPositions().map(({ id }) => id))];

const withRule = surveyIds.filter((id) => library.theorems[id].method?.checked);
const sample = oneIn(8, withRule);

const listDrops = (id: string): Drop[] =>
  allStatements(library.theorems[id].method!.checked!.statements).flatMap(expressionsOf).flatMap(dropsIn);

function survives(id: string, drop: Drop, seed: number): boolean {
  const theorem = library.theorems[id];
  const claims = theorem.claims.filter(({ expected }) => expected === 'holds');
  const underTest = theoremUnderTest(id, { ...theorem, method: withoutTerm(theorem.method!, drop) }, library);
  const effort = effortOf({});
  const pool = drawPool(underTest, seed, { ...effort, settings: 4, testCases: 4 });
  return !hasSuspect(new TestRunner(underTest, seed, effort), claims, pool);
}

// Vitest keeps the snapshot of a skipped test, and would report that of a missing one as obsolete.
for (const id of withRule)
  it.runIf(sample.includes(id))(`has no new survivor in ${id}`, { tags: 'release' }, () => {
    const survivors = listDrops(id).filter((drop) => survives(id, drop, 1));
    expect(survivors.map(({ sum, dropped }) => `${formulaText(dropped)} in ${formulaText(sum)}`)).toMatchSnapshot();
  });

it('has a snapshot for each theorem outside the sample', () => {
  const snapshots = readFileSync(new URL('__snapshots__/droppedTerms.slow.ts.snap', import.meta.url), 'utf8');
  const missing = withRule.filter((id) => !sample.includes(id) && !snapshots.includes(` in ${id} 1`));
  expect(missing, 'Record them with BOUNDLAB_RELEASE=1').toEqual([]);
});

// At these seeds, the problems with the minimizer 0 do not refute it.
it.each([1, 5, 6, 7])('refutes a method that shrinks its iterates toward 0, at seed %d', (seed) => {
  const id = 'sharpness/entropy-sgd';
  const drop = listDrops(id).find(({ dropped }) => formulaText(dropped) === 'alpha*y_k')!;
  expect(survives(id, drop, seed)).toBe(false);
});
