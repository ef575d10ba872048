/** Test cases on the populations that are known to be the least stable. */

import { hash } from '../../../numerics/random.ts';
import { sample } from '../../problems/generators.ts';
import type { LabeledTestCase } from '../run/testRunner.ts';
import { buildSetup } from '../setup/buildSetup.ts';
import { isTested, requirementsOf, satisfiesAll } from '../setup/registry.ts';
import type { ComposedInstance, TestCase } from '../setup/testCase.ts';
import type { TheoremUnderTest } from '../setup/theoremUnderTest.ts';
import { lacksEmpiricalStep, PROBE, REPLACED } from '../setup/training.ts';
import { chooseParameters } from './generateTestCase.ts';
import { isNoisy } from './missingOracles.ts';
import { RAMPED_LOSSES, RESISTING_SIZE, resistingCase, withKnots } from './resistingLosses.ts';
import { scenarioCombinations } from './scenarioCombinations.ts';
import { ruledOut } from './userTestCase.ts';

/**
 * The worst smooth convex losses are x and -x. Nonsmooth ones need a long run in which few examples are drawn twice.
 */
const POPULATIONS = [
  {
    objective: { scenario: 'learning/linear-losses', instance: { examples: [[1], [-1]], L: 1, start: [0] } },
    sizes: [
      { n: 1, T: 1 },
      { n: 1, T: 4 },
      { n: 1, T: 128 },
      { n: 2, T: 3 },
      { n: 3, T: 2 },
      { n: 64, T: 1 },
    ],
  },
  {
    objective: { scenario: 'finite-sum/coordinate-maxima', instance: { d: 48, margin: 1e-9, push: 0.01 } },
    sizes: [{ n: 48, T: 48 }],
  },
];

/** Longer runs are also sampled, if they cannot be enumerated. */
const LONGEST_ENUMERATED = 4;

function satisfiesAssumptions({ id, library, theorem }: TheoremUnderTest, scenario: string): boolean {
  const required = requirementsOf(library, theorem, `theorem ${id}`).flatMap(({ assumption, requirement }) =>
    assumption.axis === 'objective' ? requirement.fact : [],
  );
  return satisfiesAll(library, library.scenarios[scenario], required);
}

/** Returns the test cases that satisfy the hypotheses of a theorem on generalization. All else in them is random. */
export function extremalPopulations(underTest: TheoremUnderTest, seed: number): LabeledTestCase[] {
  const { library, theorem } = underTest;
  if (!theorem.training || theorem.problem) return [];
  const admitted = POPULATIONS.filter(
    ({ objective: { scenario } }) =>
      isTested(library, scenario, 'objective') && satisfiesAssumptions(underTest, scenario),
  );
  return admitted.flatMap(({ objective, sizes }) =>
    sizes.flatMap(({ n, T }, i): LabeledTestCase[] => {
      const instance = { ...randomInstance(underTest, hash(seed, i)), objective };
      const size = theorem.training!.hasWorkers ? 'm' : 'n';
      const fixed = { T, ...(theorem.parameters[size]?.kind === 'range' && { [size]: n }) };
      const parameters = chooseParameters(underTest, instance, hash(seed, i), fixed);
      if (!parameters || ruledOut(underTest, { instance, parameters }) !== undefined) return [];
      if (lacksEmpiricalStep(theorem, buildSetup(underTest, instance).problem)) return [];
      return [
        {
          testCase: { instance, parameters },
          scenario: objective.scenario,
          origin: T > LONGEST_ENUMERATED ? 'extremal' : 'short-extremal',
        },
      ];
    }),
  );
}

/**
 * Returns a test case whose curvature lies between the two runs of a claim on stability, if that drives them apart.
 * Each parameter is at the upper end of its range, since the effect needs a long step and much momentum.
 */
export function resistingPopulations(underTest: TheoremUnderTest, seed: number): LabeledTestCase[] {
  const { library, theorem } = underTest;
  const isOnStability = theorem.measures.some(({ training }) => training?.set === 'fixed');
  if (!isOnStability || theorem.problem || theorem.training!.hasWorkers || theorem.parameters.n?.kind !== 'range')
    return [];
  if (!(RAMPED_LOSSES in library.scenarios) || !satisfiesAssumptions(underTest, RAMPED_LOSSES)) return [];
  const { instance } = withKnots({ instance: randomInstance(underTest, seed), parameters: {} }, [0, 0], 1);
  const upperEnds = Object.fromEntries(Object.keys(theorem.parameters).map((name) => [name, 1]));
  // The last example replaces the first, and is also the test example.
  const examples = { [REPLACED]: 1, ...(PROBE in theorem.parameters && { [PROBE]: 2 }) };
  const caseOfSize = (n: number): TestCase | undefined => {
    const parameters = chooseParameters(underTest, instance, upperEnds, { ...examples, n, T: 2 });
    return parameters && { instance, parameters };
  };
  const small = caseOfSize(2);
  const linear = caseOfSize(RESISTING_SIZE);
  if (!small || !linear || isNoisy(underTest, small)) return [];
  const testCase = resistingCase(underTest, linear);
  if (!testCase || ruledOut(underTest, testCase) !== undefined) return [];
  return [{ testCase, scenario: RAMPED_LOSSES, origin: 'extremal' }];
}

function randomInstance(underTest: TheoremUnderTest, seed: number): ComposedInstance {
  const [{ parts }] = scenarioCombinations(underTest);
  const own = underTest.theorem.instance;
  const drawn = parts.map(([axis, scenario, { instance }]) => [axis, { scenario, instance: sample(instance, seed) }]);
  return { ...Object.fromEntries(drawn), ...(own && { own: sample(own, seed) }) };
}
