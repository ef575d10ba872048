/**
 * Recomputes a counterexample with mathjs before it is reported. Repeating a run with more digits detects rounding
 * errors only, because it runs the same compiled code. This detects errors of the compilers. It cannot detect errors of
 * the parser, the checker or the problem's oracles, which it shares with them.
 */

import type { BigNumber } from 'mathjs';
import { UnsupportedError } from '../../../common/errors.ts';
import type { Expr, Reference } from '../../../language/ir/nodes.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Precision } from '../../../model/simulation/arithmetics.ts';
import { prepare } from '../../../model/simulation/run/prepareRuns.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import { interpretField } from '../../../model/simulation/setup/interpret.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { claimText } from '../../../model/simulation/text/describe.ts';
import { REFERENCE_AGREEMENT } from '../../../model/simulation/tolerances.ts';
import { FLOAT_DIGITS, type Violation } from '../verdict/claimResult.ts';
import type { Counterexample } from '../verdict/verdict.ts';
import { outOfReach, ReferenceEvaluator } from './evaluator.ts';
import { loadMathjs, type Value } from './mathjs.ts';
import { ReferenceRun } from './run.ts';

/** @throws Error if the reference disagrees with the engine, which is a bug in boundlab. */
export function recompute(
  underTest: TheoremUnderTest,
  claim: Claim,
  { mode, record, measured, bound, digits }: Violation,
): Pick<Counterexample, 'recomputed' | 'notRecomputedBecause'> {
  let sides: BigNumber[];
  try {
    if (mode !== 'every-run') throw new UnsupportedError('the claim is about many runs');
    if (digits <= FLOAT_DIGITS) throw new UnsupportedError('the problem is known in float64 only');
    sides = referenceSides(underTest, claim, record.entry.testCase, record.at.k, digits > 60 ? 180 : 60);
  } catch (error) {
    if (error instanceof UnsupportedError) return { recomputed: false, notRecomputedBecause: error.reason };
    throw error;
  }
  const [left, right] = sides;
  const error = left.minus(measured).minus(right.minus(bound)).abs();
  if (error.lte(left.minus(right).abs().times(REFERENCE_AGREEMENT))) return { recomputed: true };
  throw new Error(
    `two evaluators disagree on a counterexample to "${claimText(claim)}": its sides are ` +
      `${measured} and ${bound}, but ${left} and ${right} with mathjs, on ${JSON.stringify(record.entry.testCase)}`,
  );
}

/**
 * Evaluates both sides of a claim on a test case with mathjs.
 *
 * @param k - The number of iterations. A theorem about data has none.
 * @throws {@link UnsupportedError} if the theorem is random, is partly written in code, or uses an operation that
 *   mathjs lacks.
 */
export function referenceSides(
  underTest: TheoremUnderTest,
  claim: Claim,
  testCase: TestCase,
  k: number,
  digits: 60 | 180 = 60,
): BigNumber[] {
  const { checked, method, computation, system } = underTest.theorem;
  const sides = [claim.left, claim.right].flatMap((formula) => checked?.expressionOf(formula) ?? []);
  if (system) throw new UnsupportedError(`the method has ${system.feature}`);
  if (!checked || sides.length < 2 || !(computation ? underTest.theorem.kind === 'data' : method?.checked))
    throw new UnsupportedError('the method or the computation is written in code');
  const math = loadMathjs(digits);
  const { A, scope: constants } = prepare(underTest, testCase, `${digits} digits, snapped` satisfies Precision);
  const setup = buildSetup(underTest, testCase.instance);
  if (method?.checked) {
    const inputs = { problem: setup.problem!, interpretation: interpretField(setup, A), constants };
    const run = new ReferenceRun(math, method.checked, checked, inputs);
    return sides.map((side) => run.valueAfter(checked.withFamilies(side), k));
  }
  const data: Readonly<Record<string, unknown>> = {
    ...(setup.data as object),
    ...underTest.theorem.counts?.(setup.data),
  };
  // A sum reads its array once for each term, so converting it at every access would take quadratic time.
  const arrays = new Map<unknown, Value>();
  const convert = (value: unknown): Value => {
    if (!Array.isArray(value)) return math.bignumber(String(A.of(value as number)));
    return arrays.getOrInsertComputed(value, () => value.map(convert));
  };
  const variable = ({ variable: { name } }: Reference, indices: readonly number[]): Value =>
    name in data
      ? convert(indices.reduce((array, i) => (array as unknown[])[i - 1], data[name]))
      : math.bignumber(String(constants[name]));
  const evaluator = new ReferenceEvaluator(math, { variable, oracle: outOfReach });
  return sides.map((side: Expr) => evaluator.evaluate(side) as BigNumber);
}
