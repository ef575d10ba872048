/** Definitions that droppedTerms.slow.ts and droppedTerms.robust.ts share. */
import { listPositions } from '../../../../src/api/survey/rows.ts';
import { hasSuspect } from '../../../../src/engines/testing/stages/searches.ts';
import type { Expr } from '../../../../src/language/ir/nodes.ts';
import {
  allStatements,
  expressionsOf,
  isApply,
  mapExpressions,
  rewrite,
} from '../../../../src/language/ir/traverse.ts';
import type { Method } from '../../../../src/model/definitions/method.ts';
import { drawPool } from '../../../../src/model/simulation/cases/testCasePool.ts';
import { compileMethod } from '../../../../src/model/simulation/compile/method.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../../support/library.ts';
import { oneIn } from '../../../support/tiers.ts';

export interface Drop {
  readonly sum: Expr;
  readonly dropped: Expr;
  readonly kept: Expr;
}

export function dropsIn(sum: Expr): Drop[] {
  if (!isApply(sum, 'add', 'subtract')) return [];
  const [first, second] = sum.args;
  const ofFirst = isApply(sum, 'add') ? [{ sum, dropped: first, kept: second }] : [];
  const inFirst = dropsIn(first);
  return [...(inFirst.length > 0 ? inFirst : ofFirst), { sum, dropped: second, kept: first }];
}

export function withoutTerm({ title, latex, parameters, checked }: Method, { sum, kept }: Drop): Method {
  const drop = (expr: Expr): Expr => rewrite(expr, (part) => (part === sum ? kept : undefined));
  const rule = { ...checked!, statements: checked!.statements.map((statement) => mapExpressions(statement, drop)) };
  return { title, latex, parameters, checked: rule, init: compileMethod(() => rule) };
}

export const surveyIds = [...new Set(listPositions().map(({ id }) => id))];

export const withRule = surveyIds.filter((id) => library.theorems[id].method?.checked);
export const sample = oneIn(8, withRule);

export const listDrops = (id: string): Drop[] =>
  allStatements(library.theorems[id].method!.checked!.statements).flatMap(expressionsOf).flatMap(dropsIn);

export function survives(id: string, drop: Drop, seed: number): boolean {
  const theorem = library.theorems[id];
  const claims = theorem.claims.filter(({ expected }) => expected === 'holds');
  const underTest = theoremUnderTest(id, { ...theorem, method: withoutTerm(theorem.method!, drop) }, library);
  const effort = effortOf({});
  const pool = drawPool(underTest, seed, { ...effort, settings: 4, testCases: 4 });
  return !hasSuspect(new TestRunner(underTest, seed, effort), claims, pool);
}
