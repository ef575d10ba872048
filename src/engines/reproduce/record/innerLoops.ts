/**
 * Counts the inner iterations of a run before it starts, from the lengths of the loops in the update rule.
 *
 * With `m times: ...` and m = 4*2^k, the iterations have 4, 8, 16, ... inner iterations. So 31 steps are 8.6e9 of them,
 * and the cost of the first iterations must not be extrapolated linearly.
 */

import { expectSize, isWithinLimit } from '../../../common/limits.ts';
import { withoutCounting } from '../../../common/work.ts';
import { COUNTER } from '../../../language/ir/build.ts';
import { compile, freeSymbols, leavesOf, mapLeaves, operation } from '../../../language/ir/formula.ts';
import type { Expr, Reference, Statement } from '../../../language/ir/nodes.ts';
import { parameterKey } from '../../../language/ir/symbols.ts';
import { substitute, timeOf } from '../../../language/ir/traverse.ts';
import { parameterFormula } from '../../../model/definitions/method.ts';
import { prepare } from '../../../model/simulation/run/prepareRuns.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { RunPlan } from '../plan/planRun.ts';

export interface InnerLoops {
  /** Returns the number of inner iterations in iteration k. */
  readonly lengthAt: (k: number) => number;
  readonly isVarying: boolean;
}

/** Returns undefined if there is no loop whose length is known in advance. A method in code has none. */
export function findInnerLoops({ underTest, testCase }: RunPlan): InnerLoops | undefined {
  const { method, methodArguments } = underTest.theorem;
  if (!method?.checked?.statements.some(({ kind }) => kind === 'repeat')) return undefined;
  const { scope } = withoutCounting(() => prepare(underTest, testCase, 'float64'));
  const formulaOf = (use: Reference): Expr | undefined => {
    if (use.variable.role !== 'schedule') return undefined;
    const formula = parameterFormula({ method, with: methodArguments }, parameterKey(use.variable));
    return substitute(formula, COUNTER, timeOf(use)!);
  };
  const isKnown = ({ variable }: Reference): boolean =>
    variable === COUNTER || variable.role === 'schedule' || (variable.role === 'count' && variable.symbol in scope);
  const totalOf = (statements: readonly Statement[]): Expr | undefined => {
    const lengths = statements.flatMap((loop) =>
      loop.kind === 'repeat' && leavesOf(loop.count).every(isKnown)
        ? operation('multiply', mapLeaves(loop.count, formulaOf), totalOf(loop.body) ?? 1)
        : [],
    );
    return lengths.length > 0 ? lengths.reduce((sum, length) => operation('add', sum, length)) : undefined;
  };
  const total = totalOf(method.checked.statements);
  if (!total) return undefined;
  const evaluate = compile(total, floatField);
  return {
    lengthAt: (k) => withoutCounting(() => floatField.toNumber(evaluate({ ...scope, k: floatField.of(k) }))),
    isVarying: freeSymbols(total).includes('k'),
  };
}

/** @throws {@link InstanceError} if the first iterations of a plan, by default all, have too many inner iterations. */
export function expectFeasibleLoops(plan: RunPlan, steps = plan.testCase.parameters.T): void {
  const loops = findInnerLoops(plan);
  if (!loops) return;
  const first = loops.lengthAt(0);
  for (let k = 0, total = 0; k < steps; k++) {
    total += loops.isVarying ? loops.lengthAt(k) : first;
    if (isWithinLimit(total, 'inner iterations')) continue;
    const advice = 'Use fewer steps, a budget such as "gradients: 100000", or a shorter inner loop.';
    expectSize(plan.underTest.id, `the inner loops up to step ${k + 1} would have`, total, 'inner iterations', advice);
  }
}
