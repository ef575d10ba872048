/** Generates objective functions with certified constants from a scenario. */

import fc from 'fast-check';
import { DefinitionError } from '../common/errors.js';
import { plainKernels } from '../numerics/kernels.js';
import type { Problem } from '../problems/problem.js';
import type { Scenario } from '../problems/scenario.js';
import { allFacts, nameOf, scenarioNamed } from '../simulation/registry.js';
import { library } from './handbook.js';

/** An objective function with its starting point, minimizer and certified constants. */
export interface GeneratedProblem {
  /** The scenario and the instance, as `boundlab run --scenario NAME --instance JSON` takes them. */
  readonly scenario: string;
  readonly instance: unknown;
  readonly dimension: number;
  readonly start: readonly number[];
  readonly minimizer?: readonly number[];
  /** Value at the minimizer. */
  readonly minimum?: number;
  /** The certified constants by their symbols in theorems: { L: 2, mu: 0.1 }. */
  readonly constants: Readonly<Record<string, number>>;
  value(x: ArrayLike<number>): number;
  gradient(x: ArrayLike<number>): number[];
}

/**
 * Returns a fast-check arbitrary for the problems of a scenario. Failing problems shrink like any other value.
 *
 * @param scenario - The name of a built-in scenario, or your own scenario.
 * @throws {@link DefinitionError} if the scenario is unknown, or describes noise, a network or a compressor.
 * @example
 * fc.assert(fc.property(arbitrary('convex/huber'), (f) => f.value(f.start) >= f.minimum!));
 */
export function arbitrary(scenario: string | Scenario): fc.Arbitrary<GeneratedProblem> {
  const found = typeof scenario === 'string' ? scenarioNamed(library, scenario, 'arbitrary') : scenario;
  const name = typeof scenario === 'string' ? scenario : nameOf(library, scenario);
  if (found.axis !== 'objective')
    throw new DefinitionError({
      where: 'arbitrary',
      problem: `the scenario ${name} generates the ${found.axis}, not the objective`,
      advice: 'Choose a scenario that generates objective functions.',
    });
  return found.instance
    .draw({})
    .map((instance) => toProblem(name, instance, found.build(instance as never) as Problem));
}

function toProblem(scenario: string, instance: unknown, problem: Problem): GeneratedProblem {
  const { dim, start, minimizer, minimum, objective } = problem;
  const f = objective!.float64(plainKernels);
  return {
    ...{ scenario, instance, dimension: dim, start, minimizer, minimum, constants: constantsOf(problem) },
    value: (x) => f.value(plainKernels.place(Array.from(x))),
    gradient(x) {
      const out = plainKernels.floats(dim);
      f.gradient(plainKernels.place(Array.from(x)), out);
      return [...out];
    },
    // What fast-check prints of a counterexample.
    [fc.toStringMethod]: () => `${scenario} ${JSON.stringify(instance)}`,
  } as GeneratedProblem;
}

/** Collects the certified constants. Those that the scenario declares take precedence over implied ones. */
function constantsOf({ facts }: Problem): Record<string, number> {
  const constants: Record<string, number> = {};
  for (const [property, values] of Object.entries({ ...allFacts(library, facts), ...facts }).reverse())
    for (const [i, { symbol }] of (library.assumptions[property]?.constants ?? []).entries())
      constants[symbol] = values[i];
  return constants;
}
