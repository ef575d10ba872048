/** Evaluates the ranges and conditions of a theorem in high precision. In float64, exp(900) <= exp(800) is true. */

import { compile, operation, symbolic } from '../language/ir/formula.js';
import type { Expr } from '../language/ir/nodes.js';
import { isTrue } from '../language/ir/scalarOperations.js';
import { type Precision, prepare, type TestCase, type TheoremUnderTest } from '../simulation/experiment.js';
import { withHypothesesAsRanges } from '../simulation/hypotheses.js';
import type { ParameterRule } from '../simulation/theorem.js';

/** Cancellation gives a difference opposite signs in these two stochastic arithmetics. */
const PRECISIONS: readonly Precision[] = ['90 digits, rounded up', '120 digits, rounded down'];

/** Tests whether a test case satisfies the hypotheses on its numbers by more than a rounding error. */
export function satisfiesPrecisely(underTest: TheoremUnderTest, testCase: TestCase): boolean {
  const { parameters, where, checked } = withHypothesesAsRanges(underTest).theorem;
  const conditions = [...where, ...Object.entries(parameters).flatMap(([name, rule]) => rangeConditions(name, rule))];
  return PRECISIONS.every((precision) => {
    const { A, scope } = prepare(underTest, testCase, precision);
    const isDataAdmitted = checked?.admitsData(testCase.instance.own, A) ?? true;
    return isDataAdmitted && conditions.every((condition) => isTrue(A, compile(condition, A)(scope)));
  });
}

function rangeConditions(name: string, rule: ParameterRule): Expr[] {
  if (rule.kind !== 'range') return [];
  return [
    operation(rule.open.low ? '<' : '<=', rule.low, symbolic(name)),
    operation(rule.open.high ? '<' : '<=', symbolic(name), rule.high),
  ];
}
