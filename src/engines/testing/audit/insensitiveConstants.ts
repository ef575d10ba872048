/** Finds the numbers in a bound that the tests do not constrain. */

import { BoundlabError, UnsupportedError } from '../../../common/errors.ts';
import { isOutOfWork } from '../../../common/work.ts';
import { reference } from '../../../language/ir/build.ts';
import { compile, freeSymbols, operation } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { isApply, isLiteral, rewrite } from '../../../language/ir/traverse.ts';
import { formulaText } from '../../../language/print/formula.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { FLOAT_MARGIN } from '../../../model/simulation/tolerances.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { ExactRecord } from '../verdict/verdict.ts';
import { DIRECT_COMPARISON, largestViolation } from './expectedFailure.ts';

export interface ClaimEvidence {
  /** The test cases, starting with those that came closest to the bound. */
  readonly entries: readonly LabeledTestCase[];
  /** Exact worst cases of the claim. */
  readonly worst: readonly ExactRecord[];
}

/**
 * Returns the numbers that can be both halved and doubled without any test failing. Such a constant is generous, or may
 * be a misprint.
 */
export function findInsensitiveConstants(
  runner: TestRunner,
  claim: Claim,
  { entries, worst }: ClaimEvidence,
): string[] {
  const mode = DIRECT_COMPARISON[claim.quantifier.kind];
  if (!mode || (claim.is !== '<=' && claim.is !== '>=') || entries.length === 0) return [];
  const isRefutable = (right: Expr): boolean => {
    const other = { ...claim, right };
    try {
      if (claim.is === '<=' && worst.some((record) => exceeds(record, other.right))) return true;
      return entries.some((entry) => isOutOfWork() || largestViolation(runner, other, entry, mode) !== undefined);
    } catch (error) {
      // A negative bound is invalid, and a sampled claim gives no information here. Neither counts as insensitive.
      if (error instanceof BoundlabError || error instanceof UnsupportedError) return true;
      throw error;
    }
  };
  return numbersIn(claim.right)
    .filter((number) => ![0.5, 2].some((factor) => isRefutable(withNumber(claim.right, number, factor))))
    .map((number) => formulaText(number));
}

/** Tests whether the exact worst case exceeds a bound. */
function exceeds({ horizon, symbols, value }: ExactRecord, tested: Expr): boolean {
  // For |x_0 - x*| <= R, a worst case gives the value of R, and not the parameters from which the tests compute R.
  const bound = rewrite(tested, ({ standsFor }) =>
    standsFor?.indices.length === 0 ? reference(standsFor.variable) : undefined,
  );
  const scope = { ...symbols, k: horizon, T: horizon } as Readonly<Record<string, number>>;
  if (!freeSymbols(bound).every((symbol) => symbol in scope)) return false;
  return value > (1 + FLOAT_MARGIN) * (compile(bound, floatField)(scope as never) as unknown as number);
}

/** Returns the numerals of a formula. It skips 0, and exponents such as the 2 of D^2, which the units determine. */
function numbersIn(formula: Expr): Expr[] {
  if (
    formula.op === 'variable' ||
    (isApply(formula, 'power') && formula.args.every((arg, i) => arg.op === ['variable', 'literal'][i]))
  )
    return [];
  return formula.op === 'literal' && !isLiteral(formula, 0) ? [formula] : formula.args.flatMap(numbersIn);
}

const withNumber = (formula: Expr, numeral: Expr, factor: number): Expr =>
  formula === numeral
    ? operation('multiply', factor, numeral)
    : { ...formula, args: formula.args.map((arg) => withNumber(arg, numeral, factor)) };
