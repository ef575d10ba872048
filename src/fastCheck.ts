/** `boundlab/fast-check`: certified problems as values of a property, for test suites that draw their examples. */
import fc from 'fast-check';
import { library } from './api/handbook.js';
import { DefinitionError } from './common/errors.js';
import { plainKernels } from './numerics/kernels.js';
import type { Problem } from './problems/problem.js';
import type { Scenario } from './problems/scenario.js';
import { allFacts, nameOf, scenarioNamed } from './simulation/registry.js';

/** A function of which everything is known that bounds speak of. */
export interface GeneratedProblem {
  /** Name of its scenario, and the data that it is made of: `boundlab run --scenario NAME --instance JSON` takes them. */
  readonly scenario: string;
  readonly instance: unknown;
  readonly dimension: number;
  readonly start: readonly number[];
  readonly minimizer?: readonly number[];
  /** Value at the minimizer. */
  readonly minimum?: number;
  /** What is certified, by the letters of theorems: { L: 2, mu: 0.1 }. */
  readonly constants: Readonly<Record<string, number>>;
  value(x: ArrayLike<number>): number;
  gradient(x: ArrayLike<number>): number[];
}

/**
 * Problems of a scenario: `fc.property(arbitrary('convex/huber'), (problem) => ...)`. What fails is made smaller, as everything
 * that fast-check draws.
 *
 * @param scenario  its name, or one of your own
 * @throws DefinitionError if there is no such scenario, or it is no function: a noise, a network, a compressor
 */
export function arbitrary(scenario: string | Scenario): fc.Arbitrary<GeneratedProblem> {
  const found = typeof scenario === 'string' ? scenarioNamed(library, scenario, 'arbitrary') : scenario;
  const name = typeof scenario === 'string' ? scenario : nameOf(library, scenario);
  if (found.axis !== 'objective')
    throw new DefinitionError({
      where: 'arbitrary',
      expected: 'a scenario whose problems are functions',
      received: `${name}, a ${found.axis}`,
    });
  return found.instance.draw({}).map((instance) => drawn(name, instance, found.build(instance as never) as Problem));
}

function drawn(scenario: string, instance: unknown, problem: Problem): GeneratedProblem {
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

/** Letters of what is certified of the function itself; what it certifies by itself goes before what follows from that. */
function constantsOf({ facts }: Problem): Record<string, number> {
  const constants: Record<string, number> = {};
  for (const [property, values] of Object.entries({ ...allFacts(library, facts), ...facts }).reverse())
    for (const [i, { symbol }] of (library.assumptions[property]?.constants ?? []).entries())
      constants[symbol] = values[i];
  return constants;
}
