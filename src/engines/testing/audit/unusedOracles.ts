/**
 * Rejects assumptions about an oracle that the method never calls, which would make every bound about that oracle hold.
 */

import { DefinitionError, UnsupportedError } from '../../../common/errors.ts';
import type { Axis } from '../../../model/problems/assumption.ts';
import { fieldOf } from '../../../model/problems/assumption.ts';
import { effortOf } from '../../../model/simulation/effort.ts';
import { prepare } from '../../../model/simulation/run/prepareRuns.ts';
import { catchUnsupported, type LabeledTestCase, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { requirementsOf } from '../../../model/simulation/setup/registry.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { seededStreams } from '../../../numerics/random.ts';

const ORACLES = {
  noise: {
    name: 'a stochastic or inexact gradient',
    hint: "Write the stochastic gradient as g(x), as in 'x+ = x - eta*g(x)'",
  },
  network: { name: 'the network', hint: 'Use a decentralized method' },
  compressor: { name: 'the compressor', hint: "Write the compressor as C(...), as in 'x+ = x - eta*C(∇f(x))'" },
} as const;

/** @throws DefinitionError if all test cases run without an oracle about which something is assumed */
export function checkOraclesAreUsed(underTest: TheoremUnderTest, pool: readonly LabeledTestCase[]): void {
  const { id, theorem, library } = underTest;
  // The reader of a system rejects unused noise itself, and the size of a network is one of its constants.
  if (!theorem.method || theorem.computation || theorem.system) return;
  const requirements = requirementsOf(library, theorem, `theorem ${id}`);
  for (const [axis, { name, hint }] of Object.entries(ORACLES)) {
    const facts = requirements.flatMap(({ assumption, requirement }) =>
      assumption.axis === axis ? [requirement.fact] : [],
    );
    if (facts.length === 0 || pool.some(({ testCase }) => isUsed(underTest, testCase, axis as Axis, facts))) continue;
    throw new DefinitionError({
      where: `theorem ${id}, assumes`,
      problem: `the method never uses ${name}, although the theorem assumes ${facts.join(', ')}`,

      advice: `${hint}, or remove ${facts.length > 1 ? 'these assumptions' : 'this assumption'}.`,
    });
  }
}

/** Runs the method with an oracle that throws on every call. */
function isUsed(underTest: TheoremUnderTest, testCase: TestCase, axis: Axis, facts: readonly string[]): boolean {
  // A method may sample a component by itself, as in ∇f_i(x).
  if (facts.includes('uniform-sampling') && new TestRunner(underTest, 1, effortOf({})).isRandom(testCase)) return true;
  const run = catchUnsupported(() =>
    prepare(underTest, testCase, 'float64', (setup) => {
      const { facts, extraConstants } = setup[fieldOf(axis)] ?? { facts: {} };
      const throwing = {
        facts,
        extraConstants,
        nodes: setup.network?.nodes,
        compress() {
          throw new UnsupportedError('the compressor is called');
        },
      };
      return { ...setup, [fieldOf(axis)]: throwing };
    }).run(seededStreams('oracles')),
  );
  return run instanceof UnsupportedError;
}
