/** Problems as fast-check arbitraries. The types of the package's root must not need this file. */

import * as fc from 'fast-check';
import { library as handbook, libraryWith, type TheoremInput } from '../api/handbook.ts';
import {
  buildProblem,
  copyProblem,
  describeProblem,
  type ProblemDescription,
  type ProblemReference,
  type ProblemSource,
  resolveSource,
} from '../api/problems.ts';
import {
  ifAdmissible,
  type TestProblemReference,
  type TestProblemsOptions,
  theoremProblems,
} from '../api/solvers/testProblems.ts';
import { InstanceError } from '../common/errors.ts';
import { type Oracles, oraclesOf } from '../engines/solvers/plainOracles.ts';
import type { ConstantsIn } from '../language/check/knownNames.ts';
import type { Requirement } from '../model/problems/assumption.ts';
import { arbitraryOf } from '../model/problems/generators.ts';
import { TheoremDefinition } from '../model/reader/theoremDefinition.ts';
import { hardItems, withHardHalf } from '../model/simulation/cases/hardScenarios.ts';
import type { Library } from '../model/simulation/setup/registry.ts';

/** The compiler does not know the constants of a theorem or a scenario, so some of these may be missing. */
type UsualConstant = 'L' | 'mu' | 'G' | 'D' | 'T';

/** A problem from {@link problems}, with its oracles. Its constants are also fields, under their symbols. */
export type GeneratedProblem<Constant extends string = UsualConstant> = DrawnProblem &
  Readonly<Record<Constant, number>>;

interface DrawnProblem extends ProblemDescription, Oracles {
  /** For the problems of a theorem: the values of its free parameters, and the horizon T if it was given or drawn. */
  readonly set?: Readonly<Record<string, number>>;
  /** For the problems of a theorem with noise: the scenario and the instance of the noise. */
  readonly noiseModel?: TestProblemReference['noiseModel'];
}

/** The options of {@link problems}. */
export type ProblemsOptions = Pick<TestProblemsOptions, 'set' | 'steps' | 'scenarios' | 'assumptions'>;

/**
 * Returns a fast-check arbitrary of problems with known constants. A failing problem shrinks to one with few
 * coordinates and round numbers.
 *
 * Half of the problems of a theorem are worst cases of its method, or have condition numbers from 1 to 10,000.
 * To test a solver against a bound, use the matcher `toMeetBound`, which draws such problems itself.
 *
 * @param source - A theorem or its id, a list of assumptions, or a scenario or its name. For a list, the compiler
 *   admits only the constants that it names, `D` and `Delta`.
 * @param options - For a theorem: fixed values of parameters and of the horizon. The others are drawn, as is the noise.
 * @throws {@link BoundlabError} if no problem satisfies the source, or it assumes a network or a compressor.
 * @example
 * await fc.assert(
 *   fc.property(problems('momentum/nesterov-convex'), (p) => {
 *     const x = runMethod(nesterov({ eta: 1 / p.L }), p.gradient, p.start, 20)[20]; // or your own solver
 *     expect(p.value(x)).toBeLessThanOrEqual(p.value(p.start) + 1e-9);
 *   }),
 * );
 */
export function problems<Name extends string, const Assumed extends string = never, Own extends string = never>(
  source: ProblemSource<Name, Assumed, NoInfer<Own>>,
  options?: ProblemsOptions & {
    readonly [Kind in 'scenarios' | 'assumptions']?: Readonly<Partial<Record<Own, unknown>>>;
  },
): fc.Arbitrary<GeneratedProblem<[Assumed] extends [never] ? UsualConstant : 'D' | 'Delta' | ConstantsIn<Assumed>>>;
export function problems(source: ProblemSource, options: ProblemsOptions = {}): fc.Arbitrary<DrawnProblem> {
  if (source instanceof TheoremDefinition) return new ProblemArbitrary(theoremProblems(source, options));
  const isTheorem = typeof source === 'string' ? Object.hasOwn(handbook.theorems, source) : 'claims' in source;
  if (isTheorem) return new ProblemArbitrary(theoremProblems(source as TheoremInput, options));
  const { library, names, assumptions } = resolveSource(source, libraryWith(options));
  const draw = (problem: ProblemReference) => describeProblem(library, problem, assumptions);
  function* simpler({ scenario, instance }: ProblemReference): Generator<ProblemDescription> {
    for (const simple of library.scenarios[scenario].instance.simpler(instance))
      yield* ifAdmissible(() => draw({ scenario, instance: simple }));
  }
  return new ProblemArbitrary({ library, assumptions, scenarios: names, draw, simpler, special: () => [] });
}

/** The number of random instances that may be rejected in a row. */
const ATTEMPTS = 500;

/** The problems of a theorem, of assumptions or of a scenario. `TheoremProblems` describes the fields. */
interface ProblemFamily {
  readonly library: Library;
  readonly assumptions: readonly Requirement[];
  readonly scenarios: readonly string[];
  draw(objective: ProblemReference, seed: number): ProblemDescription;
  simpler(problem: TestProblemReference): Generator<ProblemDescription>;
  special(): ProblemDescription[];
}

class ProblemArbitrary extends fc.Arbitrary<GeneratedProblem> {
  /** Throws an {@link InstanceError} if it draws a problem that is not admissible. */
  private readonly descriptions: fc.Arbitrary<ProblemDescription>;
  private readonly family: ProblemFamily;

  constructor(family: ProblemFamily) {
    super();
    this.family = family;
    const { library, scenarios } = family;
    const assumed = family.assumptions.map(({ fact }) => fact);
    const hard = hardItems(library, assumed, scenarios, (name) => [library.scenarios[name]]);
    const objectives = fc.oneof(
      ...withHardHalf(scenarios, hard).map((scenario) =>
        arbitraryOf(library.scenarios[scenario].instance).map((instance) => ({ scenario, instance })),
      ),
    );
    const random = fc.tuple(objectives, fc.noBias(fc.nat())).map(([objective, seed]) => family.draw(objective, seed));
    const special = family.special();
    this.descriptions = special.length > 0 ? fc.oneof(random, fc.noBias(fc.constantFrom(...special))) : random;
  }

  generate(random: fc.Random, bias: number | undefined): fc.Value<GeneratedProblem> {
    for (let attempt = 1; ; attempt++)
      try {
        return this.build(this.descriptions.generate(random, bias).value);
      } catch (error) {
        if (!(error instanceof InstanceError) || attempt === ATTEMPTS) throw error;
      }
  }

  canShrinkWithoutContext(value: unknown): value is GeneratedProblem {
    return Object(value).schema === 'boundlab/problem@1';
  }

  *shrink(problem: GeneratedProblem): Generator<fc.Value<GeneratedProblem>> {
    for (const simpler of this.family.simpler(problem)) yield this.build(simpler);
  }

  private build(description: ProblemDescription & TestProblemReference): fc.Value<GeneratedProblem> {
    // fast-check prints this for a counterexample.
    const text = { [fc.toStringMethod]: () => problemText(description) };
    const constants = description.constants as Record<UsualConstant, number>;
    const oracles = oraclesOf(buildProblem(this.family.library, description));
    return new fc.Value({ ...constants, ...copyProblem(description), ...oracles, ...text }, undefined);
  }
}

function problemText({ scenario, instance, noiseModel, set = {} }: TestProblemReference): string {
  const noise = noiseModel ? [problemText(noiseModel)] : [];
  const values = Object.entries(set).map(([name, value]) => `${name} = ${value}`);
  return [`${scenario} ${JSON.stringify(instance)}`, ...noise, ...values].join(', ');
}
