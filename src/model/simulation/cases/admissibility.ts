/** Decides whether a test case satisfies the hypotheses of a theorem. */

import { compile, evaluate, freeSymbols, soleSymbol } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { userName } from '../../../language/ir/symbols.ts';
import { formulaText } from '../../../language/print/formula.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import { parameterFormula } from '../../definitions/method.ts';
import { describeDomain, isInDomain } from '../../definitions/parameterDomains.ts';
import type { ParameterRule, Theorem } from '../../definitions/theorem.ts';
import { isCondition } from '../../problems/assumption.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';
import { constantDivisors } from '../compile/divisors.ts';
import { buildSetup, factsOf } from '../setup/buildSetup.ts';
import { brokenIteration, describeHypothesis, isOfFamily } from '../setup/hypotheses.ts';
import { requirementsOf } from '../setup/registry.ts';
import { scopeOf } from '../setup/symbolValues.ts';
import type { TestCase } from '../setup/testCase.ts';
import type { TheoremUnderTest } from '../setup/theoremUnderTest.ts';
import { lacksEmpiricalStep } from '../setup/training.ts';
import { symbolText } from '../text/describe.ts';
import { brokenDefinition } from './bindParameters.ts';

/** Whether a test case lies within the test ranges of the parameters and satisfies the conditions, and can run. */
export function admissible(underTest: TheoremUnderTest, testCase: TestCase): boolean {
  const setup = buildSetup(underTest, testCase.instance);
  if (lacksEmpiricalStep(underTest.theorem, setup.problem)) return false;
  return brokenConditions(underTest, testCase, setup).next().value === undefined;
}

/** A hypothesis that a test case does not satisfy. */
export interface BrokenHypothesis {
  /** The name of an assumption, a parameter or a constant, or else a condition. */
  readonly hypothesis: string | Expr;
  /** A description with the offending values. */
  readonly text: string;
}

/** Yields every range, definition and condition that a test case does not satisfy. */
export function* brokenConditions(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  setup: ProblemSetup,
  rules = underTest.theorem.parameters,
): Generator<BrokenHypothesis, undefined> {
  const { theorem } = underTest;
  const scope = scopeOf(underTest, testCase, setup, floatField);
  const value = (formula: Expr): number => compile(formula, floatField)(scope) as unknown as number;
  for (const [name, rule] of Object.entries(rules)) {
    const violation = describeRuleViolation(userName(name), rule, scope[name] as unknown as number, value);
    if (violation !== undefined) yield { hypothesis: userName(name), text: violation };
  }
  yield* brokenAssumptions(underTest, testCase, setup, scope);
  yield* undefinedMethodParameters(theorem, scope);
  yield* brokenFilters(theorem, scope as unknown as Record<string, number>);
}

/** Yields the parameters of the method that are not finite, and the constant divisors in it that are zero. */
function* undefinedMethodParameters(
  theorem: Theorem,
  scope: ReturnType<typeof scopeOf>,
): Generator<BrokenHypothesis, undefined> {
  if (!theorem.method) return;
  // A step size 1/L or h_k/L is undefined if L = 0. A schedule may be undefined at k = 0 alone, where it is not used.
  const constants = { ...scope };
  const firstIterations = [0, 1].map((k) => ({ ...scope, k: floatField.of(k) }));
  for (const name of Object.keys(theorem.method.parameters)) {
    const formula = parameterFormula({ method: theorem.method, with: theorem.methodArguments }, name);
    const symbols = freeSymbols(formula);
    if (!symbols.every((symbol) => symbol in firstIterations[0])) continue;
    const values = firstIterations.map(compile(formula, floatField));
    // A parameter of the theorem is reported with its rule.
    if (!values.some(Number.isFinite) && !Object.hasOwn(theorem.parameters, soleSymbol(formula) ?? ''))
      yield { hypothesis: name, text: `${name} = ${formulaText(formula, theorem.notation)} = ${values[1]}` };
    // So is a method that takes L itself and divides by it. Any other value outside a domain is an error in the
    // theorem.
    if (floatField.toNumber(values[0]) === 0 && !isInDomain(theorem.method, name, 0))
      yield { hypothesis: name, text: `${name} = 0, but the method needs ${describeDomain(theorem.method, name)}` };
    if (!symbols.includes('k')) constants[name] = values[0];
  }
  for (const divisor of constantDivisors(theorem.method?.checked)) {
    if (!freeSymbols(divisor).every((symbol) => symbol in constants)) continue;
    if (floatField.toNumber(compile(divisor, floatField)(constants)) === 0)
      yield { hypothesis: divisor, text: `the method divides by ${formulaText(divisor)} = 0` };
  }
}

function* brokenAssumptions(
  { library, theorem, id }: TheoremUnderTest,
  { instance }: TestCase,
  setup: ProblemSetup,
  scope: ReturnType<typeof scopeOf>,
): Generator<BrokenHypothesis, undefined> {
  for (const { requirement } of requirementsOf(library, theorem, `theorem ${id}`)) {
    const { property, fact, symbols } = requirement;
    const isGiven = symbols.length > 0 && symbols.every((symbol) => instance.overrides?.[symbol] !== undefined);
    if (isCondition(property) && !isGiven && !(fact in factsOf(library, setup)))
      yield { hypothesis: property, text: `the problem is not known to satisfy ${property}` };
    // A scenario certifies an infinite constant where it has no bound: the assumption is false there.
    for (const symbol of symbols)
      if (floatField.toNumber(scope[symbol]) === Number.POSITIVE_INFINITY)
        yield { hypothesis: symbol, text: `${symbol} = Infinity` };
  }
}

/** Only a counterexample is tested against a hypothesis in the iterations after this one. */
const LAST_FILTERED_ITERATION = 64;

function* brokenFilters(theorem: Theorem, scope: Record<string, number>): Generator<BrokenHypothesis, undefined> {
  for (const hypothesis of theorem.method ? theorem.statement.hypotheses : []) {
    if (!hypothesis.forAllIterations) continue;
    const formula = theorem.proposals.formulaOf(hypothesis);
    if (brokenIteration(formula, scope, Math.min(scope.T, LAST_FILTERED_ITERATION)) !== undefined)
      yield { hypothesis: formula, text: `"${describeHypothesis(theorem, hypothesis)}" false` };
  }
  for (const condition of theorem.conditions) {
    if (evaluate(condition, scope) !== 0) continue;
    const stated = theorem.statement.hypotheses.find(
      (hypothesis) => theorem.proposals.formulaOf(hypothesis) === condition,
    );
    if (stated && freeSymbols(condition).some((symbol) => isOfFamily(theorem, symbol))) {
      yield { hypothesis: condition, text: `"${describeHypothesis(theorem, stated)}" false` };
      continue;
    }
    const values = freeSymbols(condition).map((symbol) => `${symbolText(theorem, symbol)} = ${scope[symbol]}`);
    yield {
      hypothesis: condition,
      text: `"${formulaText(condition, theorem.notation)}" false with ${values.join(', ')}`,
    };
  }
}

/** Describes how a parameter violates its range or its definition, if it does. */
export function describeRuleViolation(
  name: string,
  rule: ParameterRule,
  x: number,
  value: (formula: Expr) => number,
): string | undefined {
  if (!Number.isFinite(x)) return `${name} is not a finite number`;
  if (rule.kind === 'choice')
    return rule.values.includes(x) ? undefined : `${name} = ${x}, not one of ${rule.values.join(', ')}`;
  if (rule.kind === 'formula') return brokenDefinition(name, rule, x, value);
  const low = value(rule.low);
  const high = value(rule.high);
  const isAboveLow = rule.open.low ? x > low : x >= low;
  const isBelowHigh = rule.open.high ? x < high : x <= high;
  if (isAboveLow && isBelowHigh && (!rule.isInteger || Number.isInteger(x))) return undefined;
  return `${name} = ${x}, not ${rule.isInteger ? 'an integer ' : ''}in ${formatInterval(rule, low, high)}`;
}

/** Formats an interval with its formulas and its values: '(0, 2/L] = (0, 0.5]'. */
function formatInterval(rule: Extract<ParameterRule, { kind: 'range' }>, low: number, high: number): string {
  const opening = rule.open.low ? '(' : '[';
  const closing = rule.open.high || high === Infinity ? ')' : ']';
  const format = (from: string | number, to: string | number): string =>
    `${opening}${from}, ${to}${closing}`.replaceAll('Infinity', 'inf');
  const text = format(formulaText(rule.low), formulaText(rule.high));
  const numbers = format(low, high);
  return text === numbers ? text : `${text} = ${numbers}`;
}
