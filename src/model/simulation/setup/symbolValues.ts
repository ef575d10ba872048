/** Computes the value of each symbol of a theorem in a test case: the constants of the problem, and the parameters. */

import { formatValue, InstanceError, UnsupportedError } from '../../../common/errors.ts';
import { withoutCounting } from '../../../common/work.ts';
import { compile } from '../../../language/ir/formula.ts';
import { plainKernels } from '../../../numerics/kernels.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import type { ParameterRule, Theorem } from '../../definitions/theorem.ts';
import { AXES, fieldOf, isCondition, type Requirement } from '../../problems/assumption.ts';
import { matrixShapeOf, SHAPE_SYMBOLS } from '../../problems/oracles/matrixShapes.ts';
import type { Problem } from '../../problems/problem.ts';
import type { Objective } from '../../problems/problemData.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';
import { buildSetup, factsOf } from './buildSetup.ts';
import { requirementsOf } from './registry.ts';
import type { ComposedInstance, TestCase } from './testCase.ts';
import type { TheoremUnderTest } from './theoremUnderTest.ts';
import { hasMonotoneConstants } from './writtenHypotheses.ts';

/**
 * Returns the values of all constants by symbol: those of the assumptions and scenarios, and D, Delta, kappa, n and d.
 */
export function constantsOf(
  underTest: TheoremUnderTest,
  instance: ComposedInstance,
  setup: ProblemSetup,
  A: Field,
): Record<string, Scalar> {
  const inputs = [underTest, instance, setup, A];
  if (!latestConstants || inputs.some((input, i) => input !== latestConstants!.inputs[i]))
    latestConstants = { inputs, constants: withoutCounting(() => computeConstants(underTest, instance, setup, A)) };
  return { ...latestConstants.constants };
}

/** The last result, which is needed again when parameters are generated, validated and used. */
let latestConstants: { readonly inputs: readonly object[]; readonly constants: Record<string, Scalar> } | undefined;

/** Returns the constants of the scenarios and the assumptions, such as L and mu, loosened by the instance's slack. */
function assumedConstants(
  underTest: TheoremUnderTest,
  instance: ComposedInstance,
  setup: ProblemSetup,
  A: Field,
): Record<string, Scalar> {
  const { library, theorem, id } = underTest;
  const facts = factsOf(library, setup);
  const constants: Record<string, Scalar> = {};
  for (const axis of AXES)
    for (const [symbol, value] of Object.entries(setup[fieldOf(axis)]?.extraConstants ?? {}))
      constants[symbol] = A.of(value);
  for (const { requirement, assumption } of requirementsOf(library, theorem, `theorem ${id}`, 'all')) {
    const values = facts[requirement.fact];
    // A claim with assumptions of its own applies only to the test cases that have this mark.
    if (values) constants[assumedName(requirement)] = A.of(1);
    const loosening = slackFactor(instance, requirement.fact);
    requirement.symbols.forEach((symbol, i) => {
      const override = instance.overrides?.[symbol];
      if (override === undefined && !values) {
        if (isCondition(requirement.property)) constants[symbol] ??= A.of(Number.POSITIVE_INFINITY);
        return;
      }
      // The slack raises an upper bound such as L, and lowers a lower bound such as mu.
      const direction = assumption.constants?.[i]?.is;
      const slack = direction === 'exact' ? 1 : loosening;
      const value = override ?? (direction === 'lower' ? values[i] / slack : values[i] * slack);
      const old = constants[symbol];
      // If two assumptions use the same symbol, the looser of the two bounds is valid for both.
      const order = old === undefined ? 0 : A.compare(old, A.of(value));
      const isOldLooser = (direction === 'upper' && order > 0) || (direction === 'lower' && order < 0);
      constants[symbol] = isOldLooser ? old : A.of(value);
    });
  }
  return constants;
}

function computeConstants(
  underTest: TheoremUnderTest,
  instance: ComposedInstance,
  setup: ProblemSetup,
  A: Field,
): Record<string, Scalar> {
  const { theorem, mentioned } = underTest;
  const constants = assumedConstants(underTest, instance, setup, A);
  for (const [symbol, value] of Object.entries(theorem.counts?.(setup.data) ?? {})) constants[symbol] = A.of(value);
  const problem = setup.problem;
  if (problem) {
    constants.d = A.of(problem.dim);
    if (theorem.shape)
      for (const [i, size] of matrixShapeOf(problem).entries()) constants[SHAPE_SYMBOLS[i]] = A.of(size);
    for (const [symbol, func] of Object.entries(problem.ofStart ?? {}))
      constants[symbol] = valueAtInitialPoint(func, problem, A);
    if (problem.components) constants.n = A.of(countComponents(theorem, setup));
    // A solver may read any constant that the problem has.
    const isRead = (name: string): boolean => mentioned.has(name) || theorem.method?.external !== undefined;
    if (isRead('D') && problem.minimizer) constants.D ??= distance(A, problem.start, problem.minimizer);
    if (isRead('Delta') && problem.minimum !== undefined && problem.objective)
      constants.Delta ??= initialGap(problem, A);
  }
  for (const [symbol, value] of Object.entries(instance.overrides ?? {})) constants[symbol] = A.of(value);
  if (constants.L && constants.mu) constants.kappa = A.div(constants.L, constants.mu);
  return Object.assign(constants, theorem.system?.constants(setup, A, constants));
}

/** Returns n. For a training set without a network, a parameter of the theorem replaces it. */
const countComponents = ({ training }: Theorem, { network, problem }: ProblemSetup): number =>
  (training && (training.sizes?.n ?? network?.nodes)) ?? problem!.components!.length;

const slackFactor = ({ slack }: ComposedInstance, fact: string): number =>
  hasMonotoneConstants(fact) ? (slack?.[fact] ?? 1) : 1;

/** Returns the key under which a scope records that an assumption holds. No formula can contain it. */
export function assumedName({ fact }: Requirement): string {
  return `@${fact}`;
}

function distance(A: Field, x: readonly number[], y: readonly number[]): Scalar {
  return A.sqrt(x.reduce((sum, xi, i) => A.add(sum, A.pow(A.sub(A.of(xi), A.of(y[i])), A.of(2))), A.of(0)));
}

/** Tuning asks for the constants of one problem many times, and on data each gap is a pass over all examples. */
let latestGap: { readonly problem: Problem; readonly A: Field; readonly gap: Scalar } | undefined;

function initialGap(problem: Problem, A: Field): Scalar {
  if (latestGap?.problem === problem && latestGap.A === A) return latestGap.gap;
  const { objective, proximal, start } = problem;
  const h = proximal ? proximal.value(A, start.map(A.of)) : A.of(0);
  const gap = A.sub(A.add(valueAtInitialPoint(objective!, problem, A), h), A.of(problem.minimum!));
  latestGap = { problem, A, gap };
  return gap;
}

function valueAtInitialPoint(func: Objective, { start }: Problem, A: Field): Scalar {
  return A === floatField
    ? (func.float64(plainKernels).value(plainKernels.copyIn(start)) as unknown as Scalar)
    : (func.inArithmetic?.(A) ?? throwFloatOnly()).value(start.map(A.of));
}

function throwFloatOnly(): never {
  throw new UnsupportedError('the problem is known to float64 accuracy only');
}

/** Builds the problem of a test case, and returns its {@link scopeOf} in float64. */
export const floatScopeOf = (underTest: TheoremUnderTest, testCase: TestCase): Record<string, Scalar> =>
  scopeOf(underTest, testCase, buildSetup(underTest, testCase.instance), floatField);

/**
 * Returns the constants and the parameters. Computed parameters are evaluated in the arithmetic, in their declared
 * order.
 */
export function scopeOf(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  setup: ProblemSetup,
  A: Field,
): Record<string, Scalar> {
  const { theorem, id } = underTest;
  const scope = constantsOf(underTest, testCase.instance, setup, A);
  if (testCase.parameters.T !== undefined) scope.T = A.of(testCase.parameters.T);
  for (const [name, rule] of Object.entries(theorem.parameters)) {
    const given = testCase.parameters[name];
    if (given !== undefined) scope[name] = exactEndpoint(rule, given, scope, A) ?? A.of(given);
    else if (rule.kind === 'formula') scope[name] = compile(rule.formula, A)(scope);
    else
      throw new InstanceError({
        where: `theorem ${id}`,
        problem: `the test case has no value for the parameter ${name}`,
        source: formatValue(testCase.parameters),
      });
  }
  return scope;
}

/**
 * Returns the end of a range in high precision if a value equals it in float64. The float64 value of 2/L could lie
 * outside the range.
 */
function exactEndpoint(
  rule: ParameterRule,
  given: number,
  scope: Record<string, Scalar>,
  A: Field,
): Scalar | undefined {
  if (rule.kind !== 'range' || A === floatField) return undefined;
  for (const end of [rule.low, rule.high]) {
    const value = compile(end, A)(scope);
    const difference = Math.abs(A.toNumber(A.sub(value, A.of(given))));
    if (difference > 0 && difference <= 2 * Number.EPSILON * Math.abs(given)) return value;
  }
  return undefined;
}
