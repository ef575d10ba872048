/**
 * Confirms an excess over the bound with the procedure of `check`, after shrinking the test case to an affordable size.
 */
import { NO_NOISE_SCENARIO } from '../../../model/problems/scenario.ts';
import { ruledOut } from '../../../model/simulation/cases/userTestCase.ts';
import { effortOf, LEVELS } from '../../../model/simulation/effort.ts';
import { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { buildSetup } from '../../../model/simulation/setup/buildSetup.ts';
import { type ComposedInstance, scenarioLabel, type TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { attempt } from '../../testing/proposals/attempt.ts';
import { confirmExcess } from '../../testing/scaling/confirmExcess.ts';
import { RatioMeter } from '../../testing/scaling/ratio.ts';
import { testClaim } from '../../testing/testClaim.ts';
import { gradientsPerIteration } from '../plan/probes.ts';

/** The number of iterations that the statistical test of one excess may use. */
const SAMPLED_STEPS = 1e6;
/** The number of partial derivatives in the longest run that is repeated in high precision. */
const PRECISE_DERIVATIVES = 150_000;
/** A smaller test case must exceed its bound by this factor, or a statistical test would need many runs. */
const MARGIN = 1.2;
const PILOT_RUNS = { target: 4, most: 4 };

/**
 * Tests whether the only claim of a theorem is violated on a suspected test case, or on a smaller variant.
 *
 * @param iteration - Where the excess was seen. The run ends there, unless the theorem depends on its horizon.
 */
export function confirmViolation(
  underTest: TheoremUnderTest,
  given: TestCase,
  seed: number,
  iteration?: number,
): boolean {
  const isShortened = iteration !== undefined && !underTest.mentioned.has('T');
  const parameters = isShortened ? { ...given.parameters, T: iteration } : given.parameters;
  const suspect = { instance: given.instance, parameters };
  const { method, claims, computation } = underTest.theorem;
  function runnerFor({ parameters: { T = 1 } }: TestCase): TestRunner {
    const usual = effortOf({});
    const most = Math.min(usual.cap, Math.max(64, Math.floor(SAMPLED_STEPS / T)));
    // PRECISE_DERIVATIVES already limits the run, and a user cannot raise the level here.
    return new TestRunner(underTest, seed, {
      ...usual,
      work: LEVELS.full.work,
      cap: most,
      reserve: most,
      utmost: most,
    });
  }
  const entry = { testCase: suspect, scenario: scenarioLabel(suspect.instance), origin: 'drawn' } as const;
  if (!method || computation) return testClaim(runnerFor(suspect), claims[0], [entry]).outcome === 'violated';
  const gradients = gradientsPerIteration(underTest, suspect);
  const derivatives = ({ instance, parameters }: TestCase): number =>
    parameters.T * gradients * buildSetup(underTest, instance).problem!.dim;
  const shrunk = variants(suspect.instance).flatMap(
    (instance) => attempt(() => shorten(underTest, { instance, parameters }, seed)) ?? [],
  );
  return [...shrunk.sort((a, b) => derivatives(a) - derivatives(b)).slice(0, 2), suspect]
    .filter((testCase) => derivatives(testCase) <= PRECISE_DERIVATIVES)
    .some((testCase) => confirmExcess(runnerFor(testCase), claims[0], testCase).outcome === 'violated');
}

/** Returns an instance in fewer dimensions, without and with its noise, and the instance itself. */
function variants(instance: ComposedInstance): ComposedInstance[] {
  const { objective, noise } = instance;
  const fields = Object(objective?.instance);
  const dimensions = 'd' in fields ? [1, 2] : [];
  const small = dimensions.map((d) => ({ ...instance, objective: { ...objective!, instance: { ...fields, d } } }));
  const noNoise = { scenario: NO_NOISE_SCENARIO, instance: { sigma2: 0 } };
  return [...(noise ? small.map((variant) => ({ ...variant, noise: noNoise })) : []), ...small, instance];
}

/** Finds a short horizon at which a test case satisfies the hypotheses and clearly exceeds the bound. */
function shorten(underTest: TheoremUnderTest, { instance, parameters }: TestCase, seed: number): TestCase | undefined {
  const meter = new RatioMeter(underTest, { claim: underTest.theorem.claims[0] }, seed);
  for (let divisor = 64; divisor >= 1; divisor /= 2) {
    const testCase = { instance, parameters: { ...parameters, T: Math.ceil(parameters.T / divisor) } };
    if (ruledOut(underTest, testCase) !== undefined) continue;
    if ((meter.measure(testCase, 'shrink', PILOT_RUNS)?.low ?? 0) > MARGIN) return testCase;
  }
  return undefined;
}
