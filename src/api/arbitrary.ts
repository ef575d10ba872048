/** Problems as a fast-check arbitrary. It is a file of its own, because the types of the root must not need fast-check. */

import fc from 'fast-check';
import { InstanceError } from '../common/errors.js';
import { library as handbook } from './handbook.js';
import {
  buildProblem,
  describeProblem,
  type Oracles,
  oraclesOf,
  type ProblemDescription,
  type ProblemSource,
  resolveSource,
} from './problems.js';

export interface GeneratedProblem extends ProblemDescription, Oracles {}

/**
 * Returns a fast-check arbitrary for problems. Failing problems shrink like any other value.
 *
 * @throws {@link DefinitionError} if the scenario is unknown, or describes noise, a network or a compressor.
 * @example
 * fc.assert(fc.property(arbitrary('convex/huber'), (f) => f.value(f.start) >= f.minimum!));
 * arbitrary(['convex', 'smooth(L)', 'minimizer']);
 */
export function arbitrary(source: ProblemSource): fc.Arbitrary<GeneratedProblem> {
  const { library, names, assumptions } = resolveSource(source, handbook);
  const generate = (scenario: string, instance: unknown): GeneratedProblem[] => {
    try {
      const description = describeProblem(library, { scenario, instance }, assumptions);
      // What fast-check prints of a counterexample.
      const text = { [fc.toStringMethod]: () => `${scenario} ${JSON.stringify(instance)}` };
      return [{ ...description, ...oraclesOf(buildProblem(library, description)), ...text }];
    } catch (error) {
      if (error instanceof InstanceError) return [];
      throw error;
    }
  };
  const perScenario = names.map((name) => library.scenarios[name].instance.draw({}).map((one) => generate(name, one)));
  return fc
    .oneof(...perScenario)
    .filter((built) => built.length > 0)
    .map(([problem]) => problem);
}
