import { DefinitionError, ScenarioError, shown, UnsupportedError } from '../common/errors.js';
import { known, under } from '../common/suggestions.js';
import { plainKernels } from '../numerics/kernels.js';
import { hash, type Stream, stream } from '../numerics/random.js';
import { type Assumption, AXES } from '../problems/assumption.js';
import { sample } from '../problems/generators.js';
import type { Problem } from '../problems/problem.js';
import type { World } from '../problems/problemSetup.js';
import type { Scenario } from '../problems/scenario.js';
import { buildWorld, type Subject, type Trial } from './experiment.js';
import { type Library, satisfiesAll, scenarioNamed } from './registry.js';
import { falseAt } from './spotCheckCondition.js';
import { refusable } from './testRunner.js';

/** What the audits say of a scenario's claims. */
export interface ScenarioAudit {
  readonly schema: 'boundlab/audit@1';
  readonly scenario: string;
  readonly title: string;
  readonly instances: number;
  readonly verdict: 'holds' | 'violated';
  readonly properties: readonly PropertyAudit[];
}

export interface PropertyAudit {
  /** 'smooth', 'smooth@each' */
  readonly property: string;
  readonly verdict: 'holds' | 'violated';
  /** The audit's complaint, and the instance it is about. */
  readonly found?: string;
  readonly instance?: unknown;
}

/** Puts every property a scenario claims to its audit, on drawn instances. */
export function auditScenario(
  name: string,
  library: Library,
  { seed = 1, instances = 20 }: { seed?: number; instances?: number } = {},
): ScenarioAudit {
  const scenario = scenarioNamed(library, name, `scenario ${name}`);
  const found = new Map<string, { complaint: string; instance: unknown }>();
  for (let i = 0; i < instances; i++) {
    const instance = sample(scenario.instance, hash(seed, name, i));
    scenario.instance.check(JSON.parse(JSON.stringify(instance)), `scenario ${name}`, {});
    const problem = scenario.axis === 'objective' ? undefined : host(library, scenario, seed + i);
    const world = { objective: problem, [scenario.axis]: scenario.build(instance, problem) } as World;
    expectObjective(world, name);
    for (const property of scenario.satisfies) {
      if (found.has(property)) continue;
      const constants = world[scenario.axis]?.facts[property];
      const complaint = constants
        ? complaintOf(library, world, property, constants, `scenario ${name}`)
        : `no fact: build() must give constants for "${property}", or [] where it has none`;
      if (complaint !== undefined) found.set(property, { complaint, instance });
    }
  }
  const properties = scenario.satisfies.map((property): PropertyAudit => {
    const fault = found.get(property);
    if (!fault) return { property, verdict: 'holds' };
    return { property, verdict: 'violated', found: fault.complaint, instance: fault.instance };
  });
  return {
    schema: 'boundlab/audit@1',
    scenario: name,
    title: scenario.title,
    instances,
    verdict: found.size > 0 ? 'violated' : 'holds',
    properties,
  };
}

/** What is built without a compiler may be anything: a proximal part, for one, in place of f. */
function expectObjective({ objective: problem }: World, name: string): void {
  const f: unknown = problem?.objective;
  if (f === undefined || typeof (f as Problem['objective'])?.float64 === 'function') return;
  throw new DefinitionError({
    where: `scenario ${name}, build`,
    expected: 'an objective, such as diagonalQuadratic([1]) from boundlab/functions',
    received: f === null || typeof f !== 'object' ? shown(f) : `an object of ${Object.keys(f).join(', ') || 'nothing'}`,
  });
}

/**
 * Before a theorem is called refuted, everything that the scenarios of the refuting trial certify is put to its audit.
 *
 * @throws ScenarioFault if one of them is refuted itself
 */
export function auditTrial(about: Subject, { instance }: Trial): void {
  const world = buildWorld(about, instance);
  for (const axis of AXES) {
    const located = instance[axis];
    if (!located) continue;
    for (const [property, constants] of Object.entries(world[axis]?.facts ?? {})) {
      const complaint = complaintOf(about.library, world, property, constants, `scenario ${located.scenario}`);
      if (complaint === undefined) continue;
      throw new ScenarioError({
        where: `scenario ${located.scenario}`,
        problem: `the scenario declares ${property}(${constants.join(', ')}), but ${complaint}`,
        advice: `${located.beyond ? 'This instance is outside the range that the scenario generates.' : `The scenario is wrong, not ${about.id}.`} Instance: ${JSON.stringify(located.instance)}`,
      });
    }
  }
}

function complaintOf(
  library: Library,
  world: World,
  fact: string,
  constants: readonly number[],
  where: string,
): string | undefined {
  const [property, subject = ''] = fact.split('@');
  const assumption = under(library.assumptions, property);
  if (!assumption)
    throw new DefinitionError({
      where,
      problem: `unknown assumption "${property}"`,

      advice: known(property, Object.keys(library.assumptions)),
    });
  if (constants.some(Number.isNaN)) return 'a constant that is not a number';
  const senseless = notANumber(world.objective);
  if (senseless) return senseless;
  const found = refusable(() => refuted(assumption, world, constants, stream('audit', where, fact), subject));
  return found instanceof UnsupportedError ? undefined : found;
}

/** What speaks against a property with these constants; nothing where nothing was found. */
export function refuted(
  { axis, holds = [], constants: letters = [], audit }: Assumption,
  world: World,
  constants: readonly number[],
  stream: Stream,
  subject: string,
): string | undefined {
  if (audit) return audit(world, constants, stream, subject);
  // Noise is no part of a world without any; a compressor without a problem is of no dimension.
  if (!world.objective || (axis !== 'noise' && !world[axis]))
    return `there is no ${world.objective ? axis : 'problem'}`;
  const values = Object.fromEntries(letters.map(({ symbol }, i) => [symbol, constants[i]]));
  for (const condition of holds) {
    const found = refusable(() => falseAt(condition, values, world, stream, subject));
    if (found instanceof UnsupportedError) return found.reason;
    if (found !== undefined) return `"${condition.text}" is false${found}`;
  }
  return undefined;
}

/** Comparisons with what is not a number find nothing, so that no property would complain of it. */
function notANumber(problem: Problem | undefined): string | undefined {
  if (!problem) return undefined;
  const { dim, start, minimizer = [], minimum = 0, objective } = problem;
  if ([...start, ...minimizer, minimum].some(Number.isNaN))
    return 'an initial point, minimizer or minimum that is not a number';
  if (!objective) return undefined;
  const { value, gradient } = objective.float64(plainKernels);
  const at = plainKernels.place(start);
  const g = new Float64Array(dim);
  gradient(at, g);
  return [value(at), ...g].some(Number.isNaN)
    ? 'a value or gradient at the initial point that is not a number'
    : undefined;
}

/** A problem for a noise, network or compressor to be built for: one that has what it needs. */
function host(library: Library, { needs }: Scenario, seed: number): Problem {
  const fitting = Object.values(library.scenarios).filter(
    (other) =>
      other.axis === 'objective' &&
      !other.demoOnly &&
      satisfiesAll(library, other, needs.length > 0 ? needs : ['quadratic']),
  );
  const chosen = fitting[seed % fitting.length];
  if (!chosen)
    throw new DefinitionError({
      where: 'scenario',
      problem: `no objective in the library satisfies ${needs.join(', ')}`,
    });
  return chosen.build(sample(chosen.instance, seed)) as Problem;
}
