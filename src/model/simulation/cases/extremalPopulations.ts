/** Test cases on the populations that are known to be the least stable. */

import { hash } from '../../../numerics/random.ts';
import { sample } from '../../problems/generators.ts';
import type { LabeledTestCase } from '../run/testRunner.ts';
import { buildSetup } from '../setup/buildSetup.ts';
import { isTested, requirementsOf, satisfiesAll } from '../setup/registry.ts';
import type { ComposedInstance } from '../setup/testCase.ts';
import type { TheoremUnderTest } from '../setup/theoremUnderTest.ts';
import { lacksEmpiricalStep } from '../setup/training.ts';
import { chooseParameters } from './generateTestCase.ts';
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

/** Returns the test cases that satisfy the hypotheses of a theorem on generalization. All else in them is random. */
export function extremalPopulations(underTest: TheoremUnderTest, seed: number): LabeledTestCase[] {
  const { id, library, theorem } = underTest;
  if (!theorem.training || theorem.problem) return [];
  const required = requirementsOf(library, theorem, `theorem ${id}`).flatMap(({ assumption, requirement }) =>
    assumption.axis === 'objective' ? requirement.fact : [],
  );
  const admitted = POPULATIONS.filter(
    ({ objective: { scenario } }) =>
      isTested(library, scenario, 'objective') && satisfiesAll(library, library.scenarios[scenario], required),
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

function randomInstance(underTest: TheoremUnderTest, seed: number): ComposedInstance {
  const [{ parts }] = scenarioCombinations(underTest);
  const own = underTest.theorem.instance;
  const drawn = parts.map(([axis, scenario, { instance }]) => [axis, { scenario, instance: sample(instance, seed) }]);
  return { ...Object.fromEntries(drawn), ...(own && { own: sample(own, seed) }) };
}
