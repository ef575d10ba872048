/** Builds the parts of a problem (objective, noise, network and compressor) as instances of scenarios. */

import { DefinitionError, InstanceError } from '../../../common/errors.ts';
import { formatNumber } from '../../../common/layout.ts';
import { extensionOf } from '../../../common/lazy.ts';
import { expectSize } from '../../../common/limits.ts';
import { checkFields, flag, integer, positive } from '../../../common/validateFields.ts';
import type { Axis } from '../../../model/problems/assumption.ts';
import type { Facts } from '../../../model/problems/facts.ts';
import { WHOLE_SPACE } from '../../../model/problems/functions/sets.ts';
import { sample } from '../../../model/problems/generators.ts';
import type { Network, Noise, Problem } from '../../../model/problems/problem.ts';
import { UNIFORM_SAMPLING } from '../../../model/problems/problemSetup.ts';
import { fixedScenario, type Scenario } from '../../../model/problems/scenario.ts';
import { allFacts, type Library, satisfiesAll, scenarioNamed } from '../../../model/simulation/setup/registry.ts';
import type { ComposedInstance, NamedInstance } from '../../../model/simulation/setup/testCase.ts';
import { hash } from '../../../numerics/random.ts';
import type { OracleCosts } from '../experiment/cost.ts';
import { shortValue } from '../experiment/judgment.ts';
import { buildNetwork, type Graph } from './graph.ts';
import { type Batches, miniBatches, OF_EVERY_BATCH } from './miniBatches.ts';
import type { Accuracy } from './optimum.ts';
import type { Rows } from './rows.ts';

/** The name of a scenario, and values for some of its fields. */
export interface ScenarioChoice {
  readonly scenario: string;
  readonly [field: string]: unknown;
}

/** The parts of a problem besides its objective function. */
export interface ProblemOptions {
  /**
   * The stochastic gradient. `batch` averages that many examples, drawn with replacement. With `replace: false`, each
   * pass reads all examples in a new random order, so the gradient is not `unbiased` given the past. `variance` adds a
   * random sign to each coordinate, scaled so that E|g - ∇f|^2 has this value. Default: none.
   */
  readonly noise?:
    | { readonly batch: number; readonly replace?: boolean }
    | { readonly variance: number }
    | ScenarioChoice;
  /**
   * The graph of a decentralized method, with one node for each worker: 'ring', 'path', 'star', 'complete', an
   * adjacency matrix, a symmetric doubly stochastic matrix, or a scenario. Edges without weights get Metropolis
   * weights.
   */
  readonly network?: Graph | ScenarioChoice;
  /** For example `{ scenario: 'compressors/random-k', entries: 2 }`. */
  readonly compressor?: ScenarioChoice;
}

/** A problem as the simulator takes it. */
export interface ProblemParts {
  readonly library: Library;
  readonly instance: ComposedInstance;
  /**
   * The constants of a function are declared by the user, and those of a pilot run are estimated. The others are
   * certified.
   */
  readonly source: 'scenario' | 'data' | 'function' | 'pilot run';
  /** Set if the optimum was computed. */
  readonly accuracy?: Accuracy;
  /** The number of rows in a full gradient. Default: the number of components, or 1. */
  readonly examples?: number;
  /** The rows of each worker. */
  readonly shards?: Rows['shards'];
  /** The number of rows in a stochastic gradient, if it is a mini-batch. */
  readonly batch?: number;
  /** Set if the mini-batches are drawn without replacement. */
  readonly isShuffled?: boolean;
  /** The rows, the penalty and so on, in a few words each. */
  readonly details?: readonly string[];
  /** How a data file was read, in one sentence. */
  readonly format?: string;
  /** Columns of the data that may have been misread, in sentences. */
  readonly warnings?: readonly string[];
  /** How the columns were read, and whether their scales differ, in sentences. */
  readonly notes?: readonly string[];
  /** The option that is most likely to improve the condition number, such as '--standardize'. */
  readonly remedy?: string;
  /** Builds the problem without its workers and their network, if the rows are split among them at random. */
  readonly pooled?: () => ProblemParts;
  /** Set if a stochastic method cannot afford a full gradient in every iteration for its measure. */
  readonly isLarge?: boolean;
}

type Fields = Readonly<Record<string, unknown>>;

/** Adds a scenario to a library, or replaces the one with this name. */
export function withScenario(library: Library, name: string, scenario: Scenario): Library {
  return { ...library, scenarios: Object.assign(extensionOf(library.scenarios), { [name]: scenario }) };
}

/** Adds a part that is already built. */
export function withPart(
  parts: ProblemParts,
  axis: Axis,
  title: string,
  part: Problem | Noise | Network,
): ProblemParts {
  const instance = { ...parts.instance, [axis]: { scenario: title, instance: {} } };
  return { ...parts, library: withScenario(parts.library, title, fixedScenario(axis, title, part)), instance };
}

const DRAWS = 24;

/**
 * Completes the fields of a scenario. A size has its typical value. Other fields come from a fixed list of random
 * instances, of which the one with the largest dimension and then the most distant initial point is used.
 */
export function completeInstance(
  library: Library,
  axis: Axis,
  name: string,
  given: Fields,
  host?: Problem,
): NamedInstance {
  const scenario = scenarioNamed(library, name, axis);
  if (scenario.axis !== axis)
    throw new DefinitionError({
      where: axis,
      problem: `the scenario ${name} generates the ${scenario.axis}, not the ${axis}`,
      advice: scenario.axis === 'objective' ? '' : `Give it as ${scenario.axis}: { scenario: '${name}' }.`,
    });
  const { form } = scenario.instance;
  const fields = Object.entries(form.kind === 'record' ? form.fields : {});
  checkFields(given, Object.fromEntries(fields.map(([field]) => [field, () => undefined])), `scenario ${name}`);
  const typical = fields.flatMap(([field, { typical }]) => (typical === undefined ? [] : [[field, typical]]));
  const fixed = { ...Object.fromEntries(typical), ...given };
  const valid: { instance: unknown; dimension: number; distance: number }[] = [];
  let failure: unknown;
  for (let draw = 0; draw < (fields.every(([field]) => field in fixed) ? 1 : DRAWS); draw++)
    try {
      const instance = { ...Object(sample(scenario.instance, hash(name, draw))), ...fixed };
      scenario.instance.check(instance, `scenario ${name}`, {}, true);
      const { start = [], minimizer } = scenario.build(instance, host) as Partial<Problem>;
      const distance = start.reduce((sum, entry, i) => sum + (entry - (minimizer?.[i] ?? 0)) ** 2, 0);
      valid.push({ instance, dimension: start.length, distance });
    } catch (error) {
      if (!(error instanceof InstanceError)) throw error;
      failure ??= error;
    }
  const [best] = valid.sort((a, b) => b.dimension - a.dimension || b.distance - a.distance);
  if (!best) throw failure;
  return { scenario: name, instance: best.instance, beyond: true };
}

export function buildPart<Part>({ library, instance }: ProblemParts, axis: Axis, host?: Problem): Part | undefined {
  const part = instance[axis];
  return part && (library.scenarios[part.scenario].build(part.instance, host) as Part);
}

/**
 * Adds the noise, the network and the compressor to an objective.
 *
 * @param batchesOf - Builds the noise of mini-batches. Default: it averages the components of a finite sum.
 */
export function withOptions(
  base: ProblemParts,
  options: ProblemOptions,
  batchesOf?: (batches: Batches) => Noise,
): ProblemParts {
  const host = buildPart<Problem>(base, 'objective')!;
  let parts = base;
  for (const axis of ['noise', 'network', 'compressor'] as const) {
    const choice = options[axis];
    if (choice === undefined) continue;
    if (axis === 'network') expectNodes(parts, host);
    if (typeof choice === 'object' && 'scenario' in choice) parts = withChoice(parts, host, axis, choice);
    else if (axis === 'noise') parts = withNoise(parts, host, choice as object, batchesOf);
    else if (axis === 'network') parts = withGraph(parts, host.components!.length, choice as Graph);
    else throw new DefinitionError({ where: axis, problem: 'the field "scenario" is missing' });
  }
  return parts;
}

function expectNodes({ source, shards }: ProblemParts, { components }: Problem): void {
  if (source === 'scenario' ? components : shards) return;
  throw new InstanceError({
    where: 'network',
    problem: 'the problem has no workers, which are the nodes',
    advice: source === 'scenario' ? "Choose a finite sum, such as 'large/split-quadratic'." : 'Add workers: 10.',
  });
}

/** Adds a network, or replaces that of the parts. */
export function withGraph(parts: ProblemParts, nodes: number, graph: Graph): ProblemParts {
  const network = buildNetwork(graph, nodes);
  const title = `${typeof graph === 'string' ? graph : 'your'} graph, rho = ${shortValue(network.facts.mixing[0])}`;
  return withPart(parts, 'network', title, network);
}

function withChoice(parts: ProblemParts, host: Problem, axis: Axis, { scenario: name, ...given }: ScenarioChoice) {
  const { library, instance } = parts;
  const { needs, scaling = {} } = scenarioNamed(library, String(name), axis);
  if (!satisfiesAll(library, library.scenarios[instance.objective!.scenario], needs))
    throw new InstanceError({ where: axis, problem: `${name} needs an objective that satisfies ${needs.join(', ')}` });
  const size = Object.keys(scaling).find((field) => scaling[field] === 'components');
  const fields = { ...(size && host.components && { [size]: host.components.length }), ...given };
  const part = completeInstance(library, axis, name, fields, { ...host, facts: allFacts(library, host.facts) });
  return { ...parts, instance: { ...instance, [axis]: part } };
}

function withNoise(
  parts: ProblemParts,
  host: Problem,
  choice: { readonly batch?: number; readonly replace?: boolean; readonly variance?: number },
  batchesOf = (batches: Batches): Noise => miniBatches(host, oneComponent(parts, host), batches),
): ProblemParts {
  const { batch, replace, variance } = choice;
  checkFields(choice, { batch: integer(1), replace: flag, variance: positive }, 'noise');
  if ((batch === undefined) === (variance === undefined))
    throw new DefinitionError({ where: 'noise', problem: 'exactly one of batch, variance and scenario is needed' });
  if (batch !== undefined) return withMiniBatches(parts, { size: batch, replace: replace ?? true }, batchesOf);
  if (replace !== undefined)
    throw new DefinitionError({ where: 'noise', problem: '"replace" is for mini-batches', advice: 'Remove it.' });
  const size = Math.sqrt(variance! / host.dim);
  const signs = parts.library.scenarios['large/coordinate-signs'].build({ size }, host) as Noise;
  return withPart(parts, 'noise', `random signs with variance ${formatNumber(variance!, 3)}`, signs);
}

function withMiniBatches(parts: ProblemParts, batches: Batches, batchesOf: (batches: Batches) => Noise): ProblemParts {
  const { size: batch, replace } = batches;
  expectSize('noise', 'it has', batch, 'examples in a batch', 'Use a smaller batch, or the full gradient.');
  const noise = batchesOf(batches);
  const title = `mini-batches of ${batch}`;
  if (replace) return withPart({ ...parts, batch }, 'noise', title, noise);
  // Given the earlier batches of a pass, the next one has another mean and another variance.
  const facts = Object.fromEntries(Object.entries(noise.facts).filter(([fact]) => OF_EVERY_BATCH.includes(fact)));
  return withPart({ ...parts, batch, isShuffled: true }, 'noise', `${title} without replacement`, { ...noise, facts });
}

/** Builds the noise of sampling one component, with the constants that follow from those of the components. */
function oneComponent({ library }: ProblemParts, host: Problem): Noise {
  if (!host.components)
    throw new InstanceError({
      where: 'noise',
      problem: 'the objective is not a finite sum, so it has no mini-batches',
      advice: 'Give a variance instead.',
    });
  const facts = allFacts(library, host.facts);
  const models = ['noise/bounded-sampling', 'noise/bounded-variance-sampling']
    .map((name) => library.scenarios[name])
    .filter(({ needs }) => needs.every((fact) => fact in facts))
    .map((scenario) => scenario.build({}, { ...host, facts }) as Noise);
  const merged = Object.assign({}, UNIFORM_SAMPLING.facts, ...models.map((noise) => noise.facts));
  return { ...UNIFORM_SAMPLING, facts: merged, extraConstants: models[0]?.extraConstants };
}

/** Tests whether the problem has a term h that may move the optimum away from that of f. */
export function hasActivePenalty(parts: ProblemParts): boolean {
  const { proximal, facts } = buildPart<Problem>(parts, 'objective')!;
  return proximal !== undefined && !facts.minimizer;
}

/** Gives a problem without a penalty the term h = 0, whose proximal step is the identity. */
export function withZeroPenalty(parts: ProblemParts): ProblemParts {
  const { scenario: name } = parts.instance.objective!;
  const original = parts.library.scenarios[name];
  const { proximal, facts } = buildPart<Problem>(parts, 'objective')!;
  if (proximal) return parts;
  const added: Facts = 'minimizer' in allFacts(parts.library, facts) ? { constrained: [] } : {};
  const build: Scenario['build'] = (instance) => {
    const problem = original.build(instance) as Problem;
    return { ...problem, proximal: WHOLE_SPACE, facts: { ...problem.facts, ...added } };
  };
  const scenario = { ...original, properties: [...original.properties, ...Object.keys(added)], build };
  return { ...parts, library: withScenario(parts.library, name, scenario) };
}

/** Returns the number of examples that each kind of gradient reads. */
export function oracleCostsOf(parts: ProblemParts, countsRounds: boolean): OracleCosts {
  const objective = buildPart<Problem>(parts, 'objective')!;
  const { examples = objective.components?.length ?? 1, shards, batch, instance } = parts;
  return {
    examples,
    batch,
    workers: shards?.map((shard) => shard.length),
    samplesComponent: buildPart<Noise>(parts, 'noise', objective)?.sampling !== undefined,
    countsRounds: countsRounds || shards !== undefined || instance.network !== undefined,
  };
}

/** Returns the title of a part with its numerical fields. */
export function describePart(
  { library, instance }: ProblemParts,
  axis: keyof ProblemOptions | 'objective',
): string | undefined {
  const part = instance[axis];
  if (!part) return undefined;
  const numbers = Object.entries(Object(part.instance)).filter(([, value]) => typeof value === 'number');
  const values = numbers.map(([field, value]) => `${field} = ${shortValue(value as number)}`).join(', ');
  return [library.scenarios[part.scenario].title, values].filter(Boolean).join(', ');
}

/** What the runs read of the public class `Problem`, which documents these fields. */
export interface RunnableProblem {
  readonly parts: ProblemParts;
  readonly title: string;
  readonly noise: string;
  readonly dimension: number;
  readonly constants: Readonly<Record<string, number>>;
  readonly minimizer?: readonly number[];
  readonly minimum?: number;
}
