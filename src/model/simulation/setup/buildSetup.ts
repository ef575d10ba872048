/**
 * Turns a test case, which is plain JSON, into a problem to run on.
 *
 * Take gradient descent on smooth convex functions, with the parameters `h: '(0, 1]'` and `eta: 'h/L'`, and the claim
 * `gap <= L*D^2/(4*k*h + 2)`. One of its test cases is
 *
 *     { instance: { objective: { scenario: 'convex/huber', instance: { L: 2, kink: 1, start: 3 } },
 *                   slack: { smooth: 1.25 } },
 *       parameters: { h: 0.5, T: 10 } }
 *
 * Four functions prepare it, each from the result of the previous one. The last two are in `symbolValues.ts`.
 *
 *     buildSetup    the Huber function as code, with x_0 = 3 and x* = 0          the "setup"
 *     factsOf       { convex: [], smooth: [2], lipschitz: [2], ... }             what is true of it, the "facts"
 *     constantsOf   { L: 2.5, D: 3, d: 1, ... }                                  what the theorem is told
 *     scopeOf       { L: 2.5, D: 3, d: 1, h: 0.5, eta: 0.2, T: 10, ... }         all its symbols, the "scope"
 *
 * L is 2.5 because of the slack. A 2-smooth function is also 2.5-smooth, so the theorem must hold for that value too.
 * Next to the objective, an instance can have a noise, a network and a compressor. These four parts are its "axes".
 *
 * The last two functions take an arithmetic `A`. To confirm a violation, the test case is prepared again with 60
 * digits, so that eta = h/L does not carry the rounding error of float64.
 */

import { formatValue, InstanceError, withoutStackTrace } from '../../../common/errors.ts';
import { countWork, withoutCounting } from '../../../common/work.ts';
import { sampledComponent } from '../../../language/ir/build.ts';
import { allStatements, contains, expressionsOf } from '../../../language/ir/traverse.ts';
import type { Theorem } from '../../definitions/theorem.ts';
import { AXES, type Axis, fieldOf, hasFact } from '../../problems/assumption.ts';
import type { Facts } from '../../problems/facts.ts';
import { eachComponent } from '../../problems/functions/noiseFacts.ts';
import { checkHypotheses } from '../../problems/generators.ts';
import { withShape } from '../../problems/oracles/matrixShapes.ts';
import type { Network, Noise, Problem } from '../../problems/problem.ts';
import { type ProblemSetup, UNIFORM_SAMPLING } from '../../problems/problemSetup.ts';
import { fitConstants } from '../freeForm/fitConstants.ts';
import { withStart } from './movedStart.ts';
import { addOffset, allowsOffset } from './offset.ts';
import { allFacts, type Library, requirementsOf, scenarioNamed } from './registry.ts';
import { type ComposedInstance, type NamedInstance, scenarioLabel } from './testCase.ts';
import type { TheoremUnderTest } from './theoremUnderTest.ts';
import { computeHypothesis, hasMonotoneConstants, premisesOf } from './writtenHypotheses.ts';

/**
 * The work that is counted for building a problem, and for each of its numbers. Scenarios may cache their data, so they
 * cannot count it themselves.
 */
const WORK = { setup: 12_000, entry: 40 };

/** A scenario without fields, such as the loss on a data file, has one problem, which is not generated again. */
const isFixed = ({ instance }: NamedInstance): boolean =>
  instance instanceof Object && Object.keys(instance).length === 0;

/**
 * Builds the objective, the noise, the network and the compressor that an instance names.
 *
 * @throws InstanceError with the path of the first invalid entry.
 */
export function buildSetup(underTest: TheoremUnderTest, instance: ComposedInstance): ProblemSetup {
  const cached = setups.get(instance);
  const { library, theorem } = underTest;
  const inputs = [
    library,
    theorem.instance,
    theorem.method?.checked,
    theorem.system,
    theorem.shape,
    theorem.assumptions,
  ];
  if (cached?.inputs.every((input, i) => input === inputs[i])) return cached.setup;
  countWork(WORK.setup);
  const created = withoutCounting(() => createSetup(underTest, instance));
  const { problem, network } = created;
  const generated = instance.objective && isFixed(instance.objective) ? undefined : problem;
  const objectiveEntries = (generated?.dim ?? 0) * (generated?.components?.length ?? 1);
  const networkEntries = (network?.nodes ?? 0) ** 2;
  countWork(WORK.entry * (objectiveEntries + networkEntries));
  const setup = withWrittenHypotheses(underTest, instance, created);
  setups.set(instance, { inputs, setup });
  return setup;
}

/** The same instance is needed when it is generated, validated, run, and run again in high precision. */
const setups = new WeakMap<ComposedInstance, { inputs: readonly unknown[]; setup: ProblemSetup }>();

/** The same objective may be combined with one network after another. */
const problems = new WeakMap<NamedInstance, { library: Library; problem: Problem }>();

/** The number of nodes of a network differs from the number of workers. */
export class SizeMismatch extends InstanceError {}

/** The assumptions that restrict only g(x) - ∇f(x). They still hold if that error is added to another gradient. */
const ABOUT_ERROR_ALONE = ['unbiased', 'bounded-variance', 'additive-noise', 'bounded-noise'];

/** Validates and builds one part of a problem. The other parts are built for the objective `problem`. */
function buildPart<Part>(
  { theorem, library, id }: TheoremUnderTest,
  instance: ComposedInstance,
  axis: Axis,
  problem?: Problem,
): Part | undefined {
  const part = instance[axis];
  if (!part) return undefined;
  const scenario = scenarioNamed(library, part.scenario, `theorem ${id}, ${axis}`);
  if (scenario.axis !== axis)
    throw new InstanceError({
      where: `theorem ${id}, ${axis}`,
      problem: `the scenario ${part.scenario} generates the ${scenario.axis}, not the ${axis}`,
    });
  if (axis === 'noise' && !problem)
    throw new InstanceError({
      where: `theorem ${id}, noise`,
      problem: `the noise ${part.scenario} needs an objective`,
    });
  if (part.beyond) scenario.instance.check(part.instance, part.scenario, {}, true);
  else checkHypotheses(scenario.instance, part.instance, part.scenario);
  // A noise that needs a finite sum samples its components, and its constants are those of that sample.
  const isPerComponent = axis === 'noise' && !scenario.needs.includes('finite-sum') && maySampleComponents(theorem);
  return scenario.build(part.instance, isPerComponent ? eachComponent(problem!) : problem) as Part;
}

function buildObjective(underTest: TheoremUnderTest, instance: ComposedInstance): Problem | undefined {
  const { library, id } = underTest;
  const part = instance.objective;
  const cached = part && problems.get(part);
  const objective = cached?.library === library ? cached.problem : buildPart<Problem>(underTest, instance, 'objective');
  // The search tries instances outside a scenario's range, such as more coordinates than a data set has columns.
  if (objective?.minimizer && objective.minimizer.length !== objective.start.length)
    throw new InstanceError({
      where: `theorem ${id}, objective`,
      problem: `the initial point has ${objective.start.length} coordinates, but the minimizer has ${objective.minimizer.length}`,
    });
  if (part && objective) problems.set(part, { library, problem: objective });
  return objective;
}

function createSetup(underTest: TheoremUnderTest, instance: ComposedInstance): ProblemSetup {
  const { theorem, library, id } = underTest;
  if (theorem.instance && (instance.own || !theorem.system))
    checkHypotheses(theorem.instance, instance.own, `theorem ${id}`);
  const ofScenario = buildObjective(underTest, instance);
  const { initialPoint } = instance;
  const built = ofScenario && initialPoint ? withStart(library, ofScenario, initialPoint) : ofScenario;
  const objective = built && theorem.shape ? withShape(built, theorem.shape, `theorem ${id}`) : built;
  const network = buildPart<Network>(underTest, instance, 'network', objective);
  const workers = theorem.system?.hasOwnNodes || theorem.training ? undefined : objective?.components?.length;
  if (network && workers !== undefined && network.nodes !== workers)
    throw withoutStackTrace(
      () =>
        new SizeMismatch({
          where: `theorem ${id}, network`,
          problem: `the network has ${network.nodes} nodes, but the objective has ${workers} components`,
          advice: 'Use one node for each component.',
        }),
    );
  const noise = buildPart<Noise>(underTest, instance, 'noise', objective) ?? defaultNoise(theorem, objective);
  const isTransferable =
    noise?.sampling &&
    requirementsOf(library, theorem, `theorem ${id}`, 'all').every(
      ({ assumption, requirement }) => assumption.axis !== 'noise' || ABOUT_ERROR_ALONE.includes(requirement.fact),
    );
  return {
    problem: objective && withArbitraryPoints(withOffset(underTest, objective, instance), instance),
    noise: isTransferable ? { ...noise, isTransferable } : noise,
    network,
    compressor: buildPart(underTest, instance, 'compressor', objective),
    data: instance.own,
  };
}

function withOffset(underTest: TheoremUnderTest, problem: Problem, { offset }: ComposedInstance): Problem {
  if (offset === undefined) return problem;
  const where = 'instance, offset';
  if (!Number.isFinite(offset)) throw new InstanceError({ where, expected: 'a number', received: formatValue(offset) });
  if (!allowsOffset(underTest))
    throw new InstanceError({
      where,
      problem: 'the assumptions of the theorem may not hold for f plus a constant',
      advice: 'Remove the offset.',
    });
  return addOffset(underTest.library, problem, offset);
}

function withArbitraryPoints(problem: Problem, { pointOffsets }: ComposedInstance): Problem {
  if (pointOffsets === undefined) return problem;
  const { start } = problem;
  const isVector = (value: unknown): boolean =>
    Array.isArray(value) && value.length === start.length && value.every(Number.isFinite);
  if (!Array.isArray(pointOffsets) || !pointOffsets.every(isVector))
    throw new InstanceError({
      where: 'instance, pointOffsets',
      expected: `a list of vectors of length ${start.length}`,
      received: formatValue(pointOffsets),
    });
  return { ...problem, arbitraryPoints: pointOffsets.map((offset) => start.map((entry, i) => entry + offset[i])) };
}

/** Adds the constants of the written-out hypotheses that the problem satisfies. */
function withWrittenHypotheses(
  { library, theorem, id }: TheoremUnderTest,
  instance: ComposedInstance,
  setup: ProblemSetup,
): ProblemSetup {
  const all = theorem.problem ? [] : requirementsOf(library, theorem, `theorem ${id}`, 'all');
  if (setup.problem?.line) {
    const required = requirementsOf(library, theorem, `theorem ${id}`).map(({ requirement }) => requirement.fact);
    const options = { required, conditions: theorem.conditions, isFine: !instance.isScreening };
    return { ...setup, written: fitConstants(setup, all, options) };
  }
  const directionsOf = (symbol: string) =>
    all.flatMap(({ requirement, assumption }) => assumption.constants?.[requirement.symbols.indexOf(symbol)]?.is ?? []);
  // A symbol of several assumptions gets its loosest value, which must then be valid for each of them.
  const isLoosenable = (symbol: string, fact: string): boolean => {
    const [first, ...others] = directionsOf(symbol);
    return others.every((is) => is === first && is !== 'exact' && hasMonotoneConstants(fact));
  };
  const needs = all
    .map(({ requirement }) => requirement)
    .filter(
      ({ fact, symbols }) => premisesOf(fact).length > 0 && symbols.every((symbol) => isLoosenable(symbol, fact)),
    );
  if (needs.length === 0) return setup;
  // The free constants stay the same while the search and the shrinking change the numbers of an instance.
  const seed = `${scenarioLabel(instance)} ${setup.problem?.dim} ${setup.problem?.components?.length}`;
  const written = needs.flatMap((need) => {
    const constants = computeHypothesis(need, setup, factsOf(library, setup), seed);
    return constants ? [[need.fact, constants] as const] : [];
  });
  return { ...setup, written: Object.fromEntries(written) };
}

/** Tests whether the noise may be added to the gradients of components. A method that is not a rule does not tell. */
function maySampleComponents({ method, system, assumptions }: Theorem): boolean {
  if (system) return system.samplesComponents;
  if (!method?.checked) return hasFact(assumptions, 'finite-sum');
  return allStatements(method.checked.statements)
    .flatMap(expressionsOf)
    .some((expr) => contains(expr, (part) => sampledComponent(part) !== undefined));
}

/** A theorem that samples components does so even if a test case names no noise. Otherwise gradients are then exact. */
function defaultNoise({ assumptions }: Theorem, objective?: Problem): ProblemSetup['noise'] {
  return objective?.components && hasFact(assumptions, 'uniform-sampling') ? UNIFORM_SAMPLING : undefined;
}

/** Returns all properties of a problem setup, declared or implied. */
export function factsOf(library: Library, setup: ProblemSetup): Facts {
  const cached = factsBySetup.get(setup);
  if (cached?.library === library) return cached.facts;
  const declared: Facts = Object.assign({}, ...AXES.map((axis) => setup[fieldOf(axis)]?.facts ?? {}), setup.written);
  const facts = withoutCounting(() => allFacts(library, declared));
  factsBySetup.set(setup, { library, facts });
  return facts;
}

const factsBySetup = new WeakMap<ProblemSetup, { library: Library; facts: Facts }>();
