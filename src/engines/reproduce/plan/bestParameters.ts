/** Evaluates and tunes the bound of a theorem with a single claim, without running the method. */

import { compile, freeSymbols, unfold } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { conjuncts, references } from '../../../language/ir/traverse.ts';
import { evaluateGiven, solveDefinitions } from '../../../model/simulation/cases/givenValues.ts';
import { fewestIterations, minimizeBound } from '../../../model/simulation/cases/tuneBound.ts';
import { ruledOut } from '../../../model/simulation/cases/userTestCase.ts';
import { prepare } from '../../../model/simulation/run/prepareRuns.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import { constantsOf } from '../../../model/simulation/setup/symbolValues.ts';
import type { ComposedInstance, TestCase } from '../../../model/simulation/setup/testCase.ts';
import { measuredSymbols, type TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { float64 } from '../../../numerics/arithmetic.ts';
import { seededStreams } from '../../../numerics/random.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import { hasLinearRate } from '../bound/boundDecay.ts';
import { decayOf } from '../bound/codeDecay.ts';
import { NoExperiment } from '../experiment/experiment.ts';

type Values = Record<string, number>;
type Bound = (k: number) => number;

/** The horizon at which conditions are tested if the parameters do not depend on it. */
export const HORIZON = 4096;

/** The objective of tuning, and the parameters that it leaves unchanged. */
export interface Goal {
  /** Default: the bound at the horizon. */
  readonly cost?: (bound: Bound, scope: Readonly<Values>) => number;
  readonly fixed?: Readonly<Values>;
}

export interface TunedTestCase {
  readonly testCase: TestCase;
  readonly scope: Readonly<Values>;
  readonly bound: Bound;
  /** The value of the cost that was minimized. */
  readonly cost: number;
}

/** Counts the iterations after which a bound is at most a target. The result may be infinite. */
export const iterationsTo = (bound: Bound, target: number): number =>
  fewestIterations((k) => bound(k) <= target, 1e12) ?? Number.POSITIVE_INFINITY;

const changesInRun = (formula: Expr): boolean =>
  references(unfold(formula)).some(({ variable }) => variable.symbol === 'k' || variable.symbol === 'T');

/**
 * Chooses admissible parameters for which the claim applies at the horizon. If there are none, it tries one iteration
 * less, since some schedules have the length 2^m - 1.
 */
export function tune(
  underTest: TheoremUnderTest,
  instance: ComposedInstance,
  horizon: number,
  { cost, fixed: usual }: Goal = {},
): TunedTestCase | undefined {
  const { parameters: rules, claims } = underTest.theorem;
  const [{ right, when }] = claims;
  const measured = measuredSymbols(underTest);
  const allConditions = when ? conjuncts(when) : [];
  const isMeasured = (formula: Expr): boolean => freeSymbols(formula).some((symbol) => measured.has(symbol));
  const conditions = allConditions
    .filter((condition) => !isMeasured(condition))
    .map((condition) => compile(condition, float64));
  const conditionsAtStart = allConditions
    .filter((condition) => isMeasured(condition) && !changesInRun(condition))
    .map((condition) => compile(condition, float64));
  const constants = constantsOf(underTest, instance, buildSetup(underTest, instance), floatField) as unknown as Values;
  const isKnown = (name: string) => name in constants || name in rules || measured.has(name) || /^[kTi]$/.test(name);
  const unknown = [...underTest.mentioned].filter((name) => !isKnown(name));
  if (unknown.length > 0) throw new NoExperiment(`the problems have no constant ${unknown.join(', ')}`);
  const usesInitialValues = conditionsAtStart.length > 0 || isMeasured(right);
  const evaluate = compile(right, float64);
  const isLinear = right.op === 'code' && hasLinearRate({ right });

  for (const T of [horizon, horizon - 1]) {
    const fixed = { ...usual, ...fixedParameters(underTest, instance, T) };
    const caseOf = (free: Values): TestCase => ({ instance, parameters: { ...free, T } });
    const isAdmissible = (free: Values): boolean => ruledOut(underTest, caseOf(free)) === undefined;
    const boundIn = (scope: Values): Bound => {
      const bound: Bound = (k) => evaluate(Object.assign(scope, { k }));
      // Planning looks as far as k = 2^40, where a function with a loop would not return.
      return right.op === 'code' ? decayOf(bound, isLinear).continued : bound;
    };
    const score = (scope: Values, free: Values): number => {
      if (!conditions.every((holds) => holds(scope))) return Number.NaN;
      if (usesInitialValues) {
        if (!isAdmissible(free)) return Number.NaN;
        const start = prepare(underTest, caseOf(free), 'float64').run(seededStreams(0), [0], true);
        Object.assign(scope, start.scope);
        if (!conditionsAtStart.every((holds) => holds({ ...scope, ...start.rows[0] } as Values))) return Number.NaN;
      }
      return cost ? cost(boundIn(scope), scope) : evaluate(scope);
    };
    const best = minimizeBound(rules, { ...constants, T, k: T }, score, { fixed, isAdmissible, staysTypical: true });
    if (best) return { testCase: caseOf(best.free), scope: best.scope, bound: boundIn(best.scope), cost: best.value };
  }
  return undefined;
}

export function expectTuned(
  underTest: TheoremUnderTest,
  instance: ComposedInstance,
  T: number,
  goal?: Goal,
): TunedTestCase {
  const tuned = tune(underTest, instance, T, goal);
  if (tuned) return tuned;
  const given = Object.entries(underTest.theorem.fixedValues ?? {}).map(([name, value]) => `${name} = ${value}`);
  const parameters = given.length > 0 ? `parameters with ${given.join(', ')}` : 'parameters';
  throw new NoExperiment(`no ${parameters} were found for which the claim applies after ${T} iterations`);
}

/** Returns the constants of a problem and the horizon, with D and Delta even if the theorem does not use them. */
export function allConstants(underTest: TheoremUnderTest, instance: ComposedInstance, T: number): Values {
  const mentioning = { ...underTest, mentioned: new Set(['D', 'Delta']) };
  return { ...constantsOf(mentioning, instance, buildSetup(underTest, instance), floatField), T };
}

/** Evaluates the values that the user gave, on one problem. */
export const givenNumbers = (underTest: TheoremUnderTest, instance: ComposedInstance, T: number): Values =>
  evaluateGiven(underTest.theorem, underTest.theorem.fixedValues ?? {}, () => allConstants(underTest, instance, T));

/** Returns the free parameters that the user's values determine. A value that contradicts its definition is kept. */
export function fixedParameters(underTest: TheoremUnderTest, instance: ComposedInstance, T: number): Values {
  const { parameters, fixedValues } = underTest.theorem;
  if (!fixedValues) return {};
  return solveDefinitions(parameters, givenNumbers(underTest, instance, T), allConstants(underTest, instance, T));
}
