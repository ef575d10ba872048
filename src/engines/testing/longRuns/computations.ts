/** Lengthens the ordinary test cases of a theorem that has a custom computation, or excludes all tiny problems. */

import type { Theorem } from '../../../model/definitions/theorem.ts';
import { type InstanceGenerator, record, type Sizes, sample } from '../../../model/problems/generators.ts';
import type { LabeledTestCase } from '../../../model/simulation/run/testRunner.ts';
import { withHypothesesAsRanges } from '../../../model/simulation/setup/hypotheses.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { itemAt, type Positions, type TestCaseSource } from './source.ts';
import { freeParameters, HORIZONS, seedAt, withExtremeParameters } from './tinyProblems.ts';

/** A computation makes several runs, so its horizons are shorter than those of a method. */
const SAMPLED_HORIZONS = [64, 256, 1024];
/** The lengths of a computation's arrays, such as the number of training examples. */
const LENGTHS = [1, 2, 3, 4, 8, 16, 32, 48];

export function lengthenedCases(underTest: TheoremUnderTest, pool: readonly LabeledTestCase[]): TestCaseSource {
  const { computation, horizon } = underTest.theorem;
  if (computation?.estimates) return enlargedCases(withHypothesesAsRanges(underTest), pool);
  // Any other custom computation may enumerate its paths without counting that work.
  const isCustom = computation && !computation.twoRunsOf;
  return {
    names: ['test case'],
    horizons: isCustom ? [Math.ceil(1.25 * horizon[1])] : HORIZONS,
    build(positions, T) {
      const { instance, parameters } = itemAt(pool, positions['test case']).testCase;
      return { instance, parameters: { ...parameters, T } };
    },
  };
}

/**
 * Combines the problems of the pool with data and parameters from the whole hypothesis, for a computation that samples.
 */
function enlargedCases(underTest: TheoremUnderTest, pool: readonly LabeledTestCase[]): TestCaseSource {
  const { theorem } = underTest;
  const lengths = Object.keys(extensibleLengths(theorem.instance)).map((name) => `length ${name}`);
  return {
    names: ['test case', 'own data', ...lengths, ...freeParameters(theorem)],
    horizons: SAMPLED_HORIZONS,
    build(positions, T) {
      // `slack` declares a larger L or a smaller mu than the problem has. That raises the bound, and would only hide an
      // excess.
      const { slack: _, ...problem } = itemAt(pool, positions['test case']).testCase.instance;
      const own = theorem.instance && { own: drawData(theorem.instance, positions) };
      return withExtremeParameters(underTest, { ...problem, ...own }, positions, T);
    },
  };
}

/** Returns the claimed ranges of the lengths that may exceed their test ranges. */
function extensibleLengths(generator: Theorem['instance']): Record<string, readonly [number, number]> {
  const tested = generator?.form;
  const claimed = generator?.hypothesis?.().form;
  if (tested?.kind !== 'record' || claimed?.kind !== 'record') return {};
  return Object.fromEntries(Object.entries(claimed.sizes).filter(([name, [, high]]) => high > tested.sizes[name][1]));
}

/** The result may violate a condition on the instance. Building its problem then rejects it. */
function drawData(generator: InstanceGenerator<unknown>, positions: Positions): unknown {
  const { form } = generator;
  const seed = seedAt(positions['own data']);
  if (form.kind !== 'record') return sample(generator, seed);
  const sizes = { ...form.sizes };
  for (const [name, [low, high]] of Object.entries(extensibleLengths(generator))) {
    const longer = LENGTHS.filter((length) => length > low && length <= high);
    const length = itemAt([low, ...longer], positions[`length ${name}`]);
    sizes[name] = [length, length];
  }
  return sample(record(form.fields, sizes), seed);
}

/** Returns the lengths of the arrays that long runs extend, by their names. */
export function extendedLengths({ computation, instance }: Theorem, own: unknown): Sizes {
  const form = computation?.estimates && instance?.hypothesis?.().form;
  if (form?.kind !== 'record') return {};
  const lengths: Record<string, number> = {};
  // Validation records the lengths.
  for (const [name, field] of Object.entries(form.fields))
    field.check((own as Record<string, unknown>)[name], name, lengths);
  return Object.fromEntries(Object.keys(extensibleLengths(instance)).map((name) => [name, lengths[name]]));
}
