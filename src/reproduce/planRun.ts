/** Plans the run of a theorem's method on a given problem: its parameters, and the claim that applies. */

import { InstanceError } from '../common/errors.js';
import { formatValues } from '../common/layout.js';
import { freeSymbols } from '../language/ir/formula.js';
import { AXES } from '../problems/assumption.js';
import { definedParameters } from '../simulation/bindParameters.js';
import { parameterText } from '../simulation/describe.js';
import {
  buildSetup,
  type ComposedInstance,
  factsOf,
  type TestCase,
  type TheoremUnderTest,
} from '../simulation/experiment.js';
import { rulesBehind } from '../simulation/givenValues.js';
import { hypothesesOf } from '../simulation/hypotheses.js';
import { parameterFormula } from '../simulation/method.js';
import { isForeign, requirementsOf } from '../simulation/registry.js';
import type { Claim, Theorem } from '../simulation/theorem.js';
import { minimizeBound } from '../simulation/tuneBound.js';
import { ruledOut } from '../simulation/userTestCase.js';
import { NoExperiment, reduceToClaim } from './definition.js';
import { rateClaims } from './plan.js';
import { isAbout, leftSideTitle, type SharedMeasure, upperBounds } from './sharedMeasure.js';
import { allConstants, fixedParameters, givenNumbers, tune } from './tuning.js';

export interface RunPlan {
  readonly underTest: TheoremUnderTest;
  readonly testCase: TestCase;
  /** The claim that bounds the measure in this run. */
  readonly claim?: Claim;
  /** Why there is none. */
  readonly reason?: string;
}

/** The symbols on which the iterates of the method depend directly. */
export const methodSymbols = ({ method, with: formulas }: Theorem): string[] =>
  Object.keys(method!.parameters).flatMap((name) =>
    freeSymbols(parameterFormula({ method: method!, with: formulas }, name)),
  );

/**
 * Tunes the free parameters for the first claim that applies, preferring the claims about the measure.
 *
 * @throws {@link InstanceError} if the problem lacks a part that the method needs, or if no claim applies and a
 *   parameter of the method has no value.
 */
export function planRun(
  original: TheoremUnderTest,
  problem: ComposedInstance,
  T: number,
  shared: SharedMeasure,
): RunPlan {
  const { theorem } = original;
  const instance = neededParts(original, problem);
  const all = upperBounds(theorem);
  const relevant = all.filter((claim) => isAbout(shared, theorem, claim));
  let reason: string | undefined;
  for (const claim of shared.claim ? relevant : new Set([...relevant, ...all])) {
    const underTest = reduceToClaim(original, claim);
    const testCase = tuneOrExplain(underTest, instance, T);
    if (typeof testCase === 'string') reason ??= testCase;
    else if (!relevant.includes(claim))
      return { underTest, testCase, reason: reason ?? `the theorem bounds "${leftSideTitle(theorem, claim)}" instead` };
    else if (theorem.claims.includes(claim)) return { underTest, testCase, claim };
    else return { underTest, testCase, reason: 'the constant of the bound is unspecified' };
  }
  return planWithoutClaim(original, instance, T, shared, reason ?? 'the theorem states no upper bound');
}

const ADVICE = {
  noise: 'Create it with noise: { batch: 32 } or noise: { variance: 0.1 }.',
  network: "Create it with network: { scenario: 'large/uniform-ring' }.",
  compressor: "Create it with compressor: { scenario: 'compressors/random-k', entries: 2 }.",
};

function neededParts({ id, theorem, library }: TheoremUnderTest, problem: ComposedInstance): ComposedInstance {
  const where = `theorem ${id}`;
  const assumed = requirementsOf(library, theorem, where).map(({ assumption }) => assumption.axis);
  const axes = AXES.filter((axis) => axis === 'objective' || assumed.includes(axis));
  for (const axis of axes)
    if (axis !== 'objective' && !problem[axis])
      throw new InstanceError({
        where,
        problem: `the problem has no ${axis}, which the method needs`,
        advice: ADVICE[axis],
      });
  return Object.fromEntries(axes.map((axis) => [axis, problem[axis]]));
}

/** Returns the tuned test case, or the reason why the theorem's only claim does not apply. */
function tuneOrExplain(underTest: TheoremUnderTest, instance: ComposedInstance, T: number): TestCase | string {
  const { id, theorem, library } = underTest;
  const facts = factsOf(library, buildSetup(underTest, instance));
  const assumed = requirementsOf(library, theorem, `theorem ${id}`).map(({ requirement }) => requirement.fact);
  const unmet = assumed.filter((fact) => !facts[fact] || facts[fact].includes(Number.POSITIVE_INFINITY));
  if (unmet.length > 0) return `the problem is not known to satisfy ${unmet.join(', ')}`;
  if (isForeign(library, library.scenarios[instance.objective!.scenario], assumed))
    return 'the theorem does not allow for the constraint or the penalty of the problem';
  try {
    // A bound that depends on the run cannot be minimized beforehand.
    const tuned = tune(underTest, instance, T, dependsOnRun(underTest) ? { cost: () => 1 } : {});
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

/** Keeps only the parameters that the run needs. The others may be undefined outside the hypotheses. */
function planWithoutClaim(
  original: TheoremUnderTest,
  instance: ComposedInstance,
  T: number,
  { claim }: SharedMeasure,
  reason: string,
): RunPlan {
  const { id, theorem } = original;
  const given = givenNumbers(original, instance, T);
  const needed = claim ? Object.keys(theorem.parameters) : [...methodSymbols(theorem), ...Object.keys(given)];
  const parameters = rulesBehind(theorem.parameters, needed, given);
  const available = new Set(Object.keys({ ...allConstants(original, instance, T), ...given, k: 0 }));
  for (const [name, rule] of Object.entries(parameters))
    if (rule.kind === 'formula' && freeSymbols(rule.formula).every((symbol) => available.has(symbol)))
      available.add(name);
  const unset = [...new Set(needed)].filter((name) => !available.has(name));
  if (unset.length > 0)
    throw new InstanceError({
      where: `theorem ${id}`,
      problem: `no bound applies, so ${unset.join(', ')} cannot be chosen: ${reason}`,
      advice: `To run the method without a bound, set ${unset.join(', ')} with at(...).`,
    });
  const reduced = claim ? reduceToClaim(original, claim) : original;
  const underTest = { ...reduced, theorem: { ...reduced.theorem, parameters } };
  return { underTest, testCase: { instance, parameters: { ...given, T } }, reason };
}
