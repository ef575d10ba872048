/** Plans the run of a method on a given problem: its parameters, and the claim of its theorem that applies. */

import { InstanceError } from '../../../common/errors.ts';
import { formatValues } from '../../../common/layout.ts';
import { freeSymbols } from '../../../language/ir/formula.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import { parameterFormula } from '../../../model/definitions/method.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { excessRisk } from '../../../model/library/measures/generalization.ts';
import { AXES } from '../../../model/problems/assumption.ts';
import { definedParameters } from '../../../model/simulation/cases/bindParameters.ts';
import { formulasOf, rulesBehind } from '../../../model/simulation/cases/givenValues.ts';
import { minimizeBound } from '../../../model/simulation/cases/tuneBound.ts';
import { ruledOut } from '../../../model/simulation/cases/userTestCase.ts';
import { buildSetup, factsOf } from '../../../model/simulation/setup/buildSetup.ts';
import { hypothesesOf, hypothesisOf } from '../../../model/simulation/setup/hypotheses.ts';
import { isForeign, requirementsOf } from '../../../model/simulation/setup/registry.ts';
import type { ComposedInstance, TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { parameterText, symbolText } from '../../../model/simulation/text/describe.ts';
import { pow } from '../../../numerics/pow.ts';
import { NoExperiment, reduceToClaim } from '../experiment/experiment.ts';
import { allConstants, fixedParameters, type Goal, givenNumbers, tune } from './bestParameters.ts';
import { rateClaims } from './plan.ts';
import { distanceExponent, isAbout, leftSideTitle, type SharedMeasure, upperBounds } from './sharedMeasure.ts';

export interface RunPlan {
  readonly underTest: TheoremUnderTest;
  readonly testCase: TestCase;
  /** The claim that bounds the measure in this run. */
  readonly claim?: Claim;
  /** In its place: a claim with an unspecified constant, whose right side is the argument of O(...). */
  readonly orderClaim?: Claim;
  /** Why there is no bound. */
  readonly reason?: string;
  /** Converts the bound of the claim to one on the gap, if the claim is about the distance. */
  readonly toGap?: (bound: number) => number;
  /** Whether a parameter was chosen for the horizon. */
  readonly isTuned: boolean;
  /** Whether the theorem assumes a network. */
  readonly isGossip: boolean;
  /** Whether a method for identical data has been changed, so that each worker samples its own rows. */
  readonly hasSplitRows?: boolean;
  /** Whether the parameters are within the hypotheses, although a split or mini-batches have cost the run its claim. */
  readonly hadClaim?: boolean;
}

/** Returns the fields with which a plan gives up its claim. */
export const withoutClaim = ({ claim }: RunPlan) => ({
  claim: undefined,
  orderClaim: undefined,
  toGap: undefined,
  hadClaim: claim !== undefined,
});

type Run = Omit<RunPlan, 'isTuned' | 'isGossip'>;

type Values = Readonly<Record<string, number>>;

/** Lists the symbols on which the iterates of the method depend directly. */
export const methodSymbols = ({ method, methodArguments: formulas }: Theorem): string[] =>
  Object.keys(method!.parameters).flatMap((name) =>
    freeSymbols(parameterFormula({ method: method!, with: formulas }, name)),
  );

/**
 * Tunes the free parameters for the first claim that applies, preferring the claims about the measure.
 *
 * @param only - Excludes the other claims of the theorem.
 * @throws {@link InstanceError} if the problem lacks a part that the method needs, or if a parameter of the method
 *   has no value and none can be chosen.
 */
export function planRun(
  original: TheoremUnderTest,
  problem: ComposedInstance,
  T: number,
  shared: SharedMeasure,
  only?: Claim,
): RunPlan {
  const { theorem } = original;
  const isStandalone = theorem.claims.length + rateClaims(theorem).length === 0;
  const needed = neededParts(original, problem);
  const instance = isStandalone ? problem : needed;
  const run = isStandalone ? planMethod(original, instance, T) : planTheorem(original, instance, T, shared, only);
  const isFree = (name: string): boolean =>
    theorem.parameters[name]?.kind !== 'formula' && !(name in (theorem.fixedValues ?? {}));
  const isTuned = original.mentioned.has('T') || Object.keys(run.underTest.theorem.parameters).some(isFree);
  return { ...run, isTuned, isGossip: needed.network !== undefined };
}

const UNSPECIFIED = 'the constant of the bound is unspecified';

function planTheorem(
  original: TheoremUnderTest,
  instance: ComposedInstance,
  T: number,
  shared: SharedMeasure,
  only?: Claim,
): Run {
  const { theorem } = original;
  const all = upperBounds(theorem, only);
  const L = smoothnessOf(original, instance);
  const converted = L === undefined ? [] : all.filter((claim) => distanceExponent(shared, theorem, claim));
  const relevant = [...all.filter((claim) => isAbout(shared, theorem, claim)), ...converted];
  let reason: string | undefined;
  for (const claim of shared.claim ? relevant : new Set([...relevant, ...all])) {
    const underTest = reduceToClaim(original, claim);
    const testCase = tuneOrExplain(underTest, instance, T);
    const exponent = distanceExponent(shared, theorem, claim);
    if (typeof testCase === 'string') reason ??= testCase;
    else if (!relevant.includes(claim))
      return { underTest, testCase, reason: reason ?? `the theorem bounds "${leftSideTitle(theorem, claim)}" instead` };
    else if (!theorem.claims.includes(claim))
      return { underTest, testCase, orderClaim: exponent ? undefined : claim, reason: UNSPECIFIED };
    else
      return { underTest, testCase, claim, toGap: exponent ? (bound) => (L! / 2) * pow(bound, exponent) : undefined };
  }
  return planWithoutClaim(original, instance, T, shared, reason ?? 'the theorem states no upper bound');
}

/** Returns an L with gap <= L/2*|x - x*|^2. With a penalty, the gradient need not vanish at x*, and there is none. */
function smoothnessOf(underTest: TheoremUnderTest, instance: ComposedInstance): number | undefined {
  const { smooth, minimizer } = factsOf(underTest.library, buildSetup(underTest, instance));
  return minimizer && smooth?.[0];
}

/** Plans the run of a method without a theorem, whose parameters must all have formulas. */
function planMethod(underTest: TheoremUnderTest, instance: ComposedInstance, T: number): Run {
  const { theorem } = underTest;
  const constants = { ...allConstants(underTest, instance, T), k: 0 };
  const parameters = Object.fromEntries(
    Object.entries(theorem.parameters).filter(([, { kind }]) => kind === 'formula'),
  );
  const unset = [...new Set([...methodSymbols(theorem), ...Object.keys(theorem.parameters)])].filter(
    (name) => !(name in constants || name in parameters),
  );
  if (unset.length === 0)
    return {
      underTest: { ...underTest, theorem: { ...theorem, parameters } },
      testCase: { instance, parameters: { T } },
    };
  const names = unset.map((name) => symbolText(theorem, name));
  throw new InstanceError({
    where: `method ${theorem.title}`,
    problem: `${names.join(', ')} ${names.length > 1 ? 'have' : 'has'} no value`,
    advice: `Give one with method(...).at({ ${names[0]}: ... }).`,
  });
}

/** How a problem gets each part that a method may need. */
const PART_ADVICE = {
  noise: 'Create it with noise: { batch: 32 } or noise: { variance: 0.1 }.',
  network: "Create it with workers: 10 and network: 'ring'.",
  compressor: "Create it with compressor: { scenario: 'compressors/random-k', entries: 2 }.",
};

function neededParts({ id, theorem, library }: TheoremUnderTest, problem: ComposedInstance): ComposedInstance {
  const where = `${theorem.claims.length > 0 ? 'theorem' : 'method'} ${id}`;
  const assumed = requirementsOf(library, theorem, where).map(({ assumption }) => assumption.axis);
  const axes = AXES.filter((axis) => axis === 'objective' || assumed.includes(axis));
  for (const axis of axes)
    if (axis !== 'objective' && !problem[axis])
      throw new InstanceError({
        where,
        problem: `the problem has no ${axis}, which the method needs`,
        advice: PART_ADVICE[axis],
      });
  return Object.fromEntries(axes.map((axis) => [axis, problem[axis]]));
}

const BOUNDED_GRADIENTS = ['lipschitz', 'lipschitz@each', 'bounded-second-moment', 'surely-bounded-gradient'];

/** Returns the tuned test case, or the reason why the theorem's only claim does not apply. */
function tuneOrExplain(underTest: TheoremUnderTest, instance: ComposedInstance, T: number): TestCase | string {
  const { id, theorem, library } = underTest;
  const facts = factsOf(library, buildSetup(underTest, instance));
  const assumed = requirementsOf(library, theorem, `theorem ${id}`).map(({ requirement }) => requirement.fact);
  const unmet = assumed.filter((fact) => !facts[fact] || facts[fact].includes(Number.POSITIVE_INFINITY));
  if (isForeign(library, library.scenarios[instance.objective!.scenario], assumed))
    return 'the theorem does not allow for the constraint or the penalty of the problem';
  const isDueToRidge = facts['strongly-convex'] && unmet.some((fact) => BOUNDED_GRADIENTS.includes(fact));
  const cause = isDueToRidge ? '; with a ridge or any other strong convexity, gradients are unbounded' : '';
  if (unmet.length > 0) return `the problem is not known to satisfy ${unmet.join(', ')}${cause}`;
  try {
    // A bound that depends on the run cannot be minimized beforehand.
    // A method is most stable if it does not move, so only a bound on the excess risk is minimized.
    const isStability = theorem.training && !theorem.training.sizes && !theorem.measures.includes(excessRisk);
    // A function may have no value at T. Its extrapolation is minimized then.
    const ofBound: Goal = theorem.claims[0].right.op === 'code' ? { cost: (bound) => bound(T) } : {};
    const tuned = tune(underTest, instance, T, dependsOnRun(underTest) || isStability ? { cost: () => 1 } : ofBound);
    if (tuned?.testCase.parameters.T === T) return tuned.testCase;
  } catch (error) {
    if (error instanceof NoExperiment) return error.reason;
    throw error;
  }
  const fixed = fixedParameters(underTest, instance, T);
  const [unsolved] = definedParameters(theorem.parameters, fixed);
  if (unsolved !== undefined) {
    const rules = Object.entries(rulesBehind(hypothesesOf(theorem), [unsolved])).reverse();
    const required = rules.map(([name, rule]) => parameterText(name, rule, theorem.notation));
    return `${formatValues({ [unsolved]: fixed[unsolved] })}, but the theorem requires ${required.join(', ')}`;
  }
  const typical = minimizeBound(theorem.parameters, allConstants(underTest, instance, T), () => 1, { fixed });
  const broken = typical && ruledOut(underTest, { instance, parameters: { ...typical.free, T } });
  return broken ?? `no parameters were found for which the claim applies after ${T} iterations`;
}

const dependsOnRun = ({ theorem }: TheoremUnderTest): boolean => !rateClaims(theorem).includes(theorem.claims[0]);

/**
 * Keeps only the parameters that the run needs, since the others may be undefined outside the hypotheses. Those without
 * a given value get a typical one from their ranges.
 */
function planWithoutClaim(
  original: TheoremUnderTest,
  instance: ComposedInstance,
  T: number,
  { claim }: SharedMeasure,
  reason: string,
): Run {
  const { id, theorem } = original;
  const given = givenNumbers(original, instance, T);
  const needed = claim ? Object.keys(theorem.parameters) : [...methodSymbols(theorem), ...Object.keys(given)];
  const parameters = rulesBehind(theorem.parameters, needed, given);
  const constants = allConstants(original, instance, T);
  const values = { ...typicalValues(parameters, constants, given), ...given };
  const available = new Set(Object.keys({ ...constants, ...values, k: 0 }));
  for (const [name, rule] of Object.entries(parameters))
    if (rule.kind === 'formula' && freeSymbols(rule.formula).every((symbol) => available.has(symbol)))
      available.add(name);
  const unset = [...new Set(needed)].filter((name) => !available.has(name));
  if (unset.length > 0)
    throw new InstanceError({
      where: `theorem ${id}`,
      problem: `no bound applies, so ${unset.join(', ')} cannot be chosen: ${reason}`,
      advice: `To run the method without a bound, set ${unset.join(', ')} with at(...), or with --set in the terminal.`,
    });
  const reduced = claim ? reduceToClaim(original, claim) : original;
  const underTest = { ...reduced, theorem: { ...reduced.theorem, parameters } };
  return { underTest, testCase: { instance, parameters: { ...values, T } }, reason };
}

/** Chooses the free parameters, unless a range or a definition needs a constant that the problem lacks. */
function typicalValues(rules: Theorem['parameters'], constants: Values, given: Values): Values {
  const open = Object.fromEntries(Object.entries(rules).filter(([name]) => !(name in given)));
  const scope = { ...constants, ...given };
  const formulas = Object.values(open).flatMap((rule) => [rule, hypothesisOf(rule)].flatMap(formulasOf));
  const isKnown = formulas.flatMap((formula) => freeSymbols(formula)).every((name) => name in scope || name in open);
  return (isKnown && minimizeBound(open, scope, () => 1, { staysTypical: true })?.free) || {};
}
