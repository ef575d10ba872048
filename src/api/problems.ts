/** Objective functions with known constants, drawn from a scenario for property tests. */

import { DefinitionError, InstanceError } from '../common/errors.ts';
import { type Oracles, oraclesOf } from '../engines/solvers/plainOracles.ts';
import type { Known, KnownAndInferred, ProblemAssumption } from '../language/check/knownNames.ts';
import type { Property, ScenarioName } from '../language/check/names.generated.ts';
import type { Theorem } from '../model/definitions/theorem.ts';
import { type Requirement, requirement, textsOf } from '../model/problems/assumption.ts';
import { sample } from '../model/problems/generators.ts';
import type { Problem } from '../model/problems/problem.ts';
import type { Scenario } from '../model/problems/scenario.ts';
import type { TheoremDefinition } from '../model/reader/theoremDefinition.ts';
import {
  allFacts,
  candidates,
  expectScenariosFit,
  type Library,
  nameOf,
  requirementsOf,
  scenarioNamed,
} from '../model/simulation/setup/registry.ts';
import type { NamedInstance } from '../model/simulation/setup/testCase.ts';
import { hash } from '../numerics/random.ts';
import { libraryWith, type TheoremId, type UserDefinitions, type UserProblem } from './handbook.ts';

/** Identifies an objective function and its initial point, as `boundlab run --scenario NAME --instance JSON` does. */
export type ProblemReference = Pick<NamedInstance, 'scenario' | 'instance'>;

/** An objective function with its initial point, minimizer and constants, as plain data. @experimental */
export interface ProblemDescription extends ProblemReference {
  readonly schema: 'boundlab/problem@1';
  /** The title of the scenario. */
  readonly title: string;
  readonly dimension: number;
  /** The initial point. It is a copy, which a solver may update in place. */
  readonly start: number[];
  readonly minimizer?: readonly number[];
  /** The value at the minimizer. */
  readonly minimum?: number;
  /** The constants by their symbols in theorems: { L: 2, mu: 0.1, D: 1 }. */
  readonly constants: Readonly<Record<string, number>>;
}

/**
 * The name of a scenario, your own scenario or `Problem`, a list of assumptions, or a theorem, which stands for its
 * assumptions.
 */
export type ProblemSource<Name extends string = string, Assumed extends string = string, Own extends string = never> =
  | Known<Name, TheoremId | ScenarioName | Own>
  | Scenario
  | UserProblem
  | readonly KnownAndInferred<Assumed, ProblemAssumption<Property | Own>>[]
  | Theorem
  | TheoremDefinition;

export { entriesOf } from '../engines/solvers/userSolver.ts';

/** A scenario may reject an instance that has the right shape. */
const ATTEMPTS = 100;

/** Draws an instance of one scenario. `assumptions` determine the symbols of its constants. */
export function drawFromScenario(
  library: Library,
  scenario: string,
  seed: number,
  assumptions: readonly Requirement[],
): ProblemDescription {
  for (let attempt = 1; ; attempt++)
    try {
      const instance = sample(library.scenarios[scenario].instance, hash(seed, scenario, attempt));
      return describeProblem(library, { scenario, instance }, assumptions);
    } catch (error) {
      if (!(error instanceof InstanceError) || attempt === ATTEMPTS) throw error;
    }
}

/** Builds an instance and describes it. `assumptions` determine the symbols of its constants. */
export function describeProblem(
  library: Library,
  { scenario, instance }: ProblemReference,
  assumptions: readonly Requirement[] = [],
): ProblemDescription {
  const problem = buildProblem(library, { scenario, instance });
  const { dim: dimension, start, minimizer, minimum } = problem;
  const { title } = library.scenarios[scenario];
  const constants = constantsOf(library, problem, assumptions);
  return copyProblem({
    schema: 'boundlab/problem@1',
    scenario,
    instance,
    title,
    dimension,
    start: [...start],
    minimizer,
    minimum,
    constants,
  });
}

/**
 * Copies a problem for a solver that may work in place. Each field is copied alone, since `start` may be a part of
 * `instance`.
 */
export function copyProblem<T extends ProblemDescription>(problem: T): T {
  return Object.fromEntries(Object.entries(problem).map(([name, value]) => [name, structuredClone(value)])) as T;
}

/**
 * Returns the functions of a problem, which throw an {@link InstanceError} for a vector of the wrong length.
 *
 * @experimental
 * @example
 * const [problem] = testProblems('momentum/nesterov-convex', { count: 1 });
 * oracles(problem).gradient(problem.start);
 */
export function oracles(reference: ProblemReference, options: UserDefinitions = {}): Oracles {
  return oraclesOf(buildProblem(libraryWith(options), reference));
}

interface ResolvedSource {
  readonly library: Library;
  /** The scenarios to draw from. */
  readonly names: readonly string[];
  readonly assumptions: readonly Requirement[];
}

export function resolveSource(source: Exclude<ProblemSource, TheoremDefinition>, library: Library): ResolvedSource {
  if (typeof source === 'string') return { library, names: [expectObjective(library, source)], assumptions: [] };
  if ('toScenarios' in source) return resolveSource(source.toScenarios()[0], library);
  if ('build' in source) {
    const name = nameOf(library, source);
    return resolveSource(name, { ...library, scenarios: { ...library.scenarios, [name]: source } });
  }
  const assumptions = 'assumptions' in source ? source.assumptions : source.map(requirement);
  return { library, names: objectivesSatisfying(library, assumptions), assumptions };
}

/** Lists the scenarios whose objective functions satisfy the assumptions. */
export function objectivesSatisfying(library: Library, assumptions: readonly Requirement[]): string[] {
  const objectives = candidates(library, { assumptions, claims: [] }, 'assumptions').find(
    ({ axis }) => axis === 'objective',
  );
  expectScenariosFit(library, { assumptions, claims: [] });
  if (objectives?.scenarios.length) return objectives.scenarios.map(([name]) => name);
  throw new DefinitionError({
    where: 'assumptions',
    problem: objectives
      ? `no scenario satisfies ${textsOf(assumptions).join(', ')}`
      : 'none concerns the objective function',
    advice: "Give assumptions such as ['convex', 'smooth(L)', 'minimizer'], or the name of a scenario.",
  });
}

function expectObjective(library: Library, name: string): string {
  const { axis } = scenarioNamed(library, name, 'scenario');
  if (axis === 'objective') return name;
  throw new DefinitionError({
    where: 'scenario',
    problem: `the scenario ${name} generates the ${axis}, not the objective`,
    advice: 'Choose a scenario that generates objective functions.',
  });
}

export function buildProblem(library: Library, { scenario, instance }: ProblemReference): Problem {
  const family = library.scenarios[expectObjective(library, scenario)];
  // A worst-case function may lie outside the ranges that the scenario samples from.
  family.instance.check(instance, scenario, {}, true);
  const problem = family.build(instance) as Problem;
  if (problem.objective) return problem;
  throw new DefinitionError({
    where: 'scenario',
    problem: `${scenario} has no objective function, but for example an operator or online losses`,
  });
}

/**
 * Collects the constants of the given assumptions. Without any, declared constants take precedence over implied ones.
 */
export function constantsOf(
  library: Library,
  problem: Problem,
  assumptions: readonly Requirement[],
): Record<string, number> {
  const { facts: declared, start, minimizer, minimum } = problem;
  const facts = allFacts(library, declared);
  const named =
    assumptions.length > 0
      ? requirementsOf(library, { assumptions, claims: [] }, 'assumptions').map(({ requirement }) => requirement)
      : Object.keys({ ...declared, ...facts })
          .reverse()
          .map((fact) => ({ fact, property: fact, symbols: [] }));
  const constants: Record<string, number> = {};
  for (const { fact, property, symbols } of named)
    for (const [i, value] of (facts[fact] ?? []).entries()) {
      const symbol = symbols[i] ?? library.assumptions[property]?.constants?.[i]?.symbol;
      if (symbol !== undefined) constants[symbol] = value;
    }
  if (minimizer) constants.D = Math.sqrt(start.reduce((sum, entry, i) => sum + (entry - minimizer[i]) ** 2, 0));
  if (!problem.objective) return constants;
  const { value, penalty } = oraclesOf(problem);
  if (minimum !== undefined) constants.Delta = value(start) + penalty(start) - minimum;
  return constants;
}
