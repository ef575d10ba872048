/**
 * Gives each value of the option `set` to the method or to the problem, or refuses it. The theorem decides which.
 *
 * The same name has different effects. On a data set, `workers: 8`
 *
 *     sets the parameter M              for Local SGD with identical data,
 *     splits the rows among 8 nodes     for D-PSGD, whose theorem is about a finite sum,
 *     is refused                        for gradient descent, which would not notice a split.
 *
 * Every data set can be split, so asking the problem would accept the third, and report workers that do not exist.
 */

import type { Control } from '../../../common/control.ts';
import { checkFields, integer } from '../../../common/validateFields.ts';
import { evaluate, freeSymbols } from '../../../language/ir/formula.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { AXES } from '../../../model/problems/assumption.ts';
import type { Network } from '../../../model/problems/problem.ts';
import { constantShape } from '../../../model/reader/proposals/families.ts';
import { evaluateGiven, type GivenValues } from '../../../model/simulation/cases/givenValues.ts';
import { floatScopeOf } from '../../../model/simulation/setup/symbolValues.ts';
import { theoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { inEngineSymbols, symbolText } from '../../../model/simulation/text/describe.ts';
import type { Curve } from '../curves/curve.ts';
import { expectValues, parameterNames } from '../curves/parameterValues.ts';
import { assumesPenalty, type PlannedJob } from '../curves/runCurves.ts';
import { USUAL_WORKERS } from '../curves/trainingRuns.ts';
import { sweepsIterations } from '../experiment/experiment.ts';
import { shortValue } from '../experiment/judgment.ts';
import { allConstants } from '../plan/bestParameters.ts';
import { findWorkerCount } from '../plan/workerRows.ts';
import type { Graph } from '../problem/graph.ts';
import { buildPart, hasActivePenalty, type ProblemParts } from '../problem/parts.ts';
import { PENALTY_OPTIONS } from '../problem/penalty.ts';
import { expectFewWorkers } from '../problem/rows.ts';
import { WORKER_FIELDS } from '../problem/workerFields.ts';
import { LENGTH_OPTIONS, UNITS } from '../record/runLength.ts';
import { assumedParts, hasWorkers, type Request, RING, reject, ringOf, type VariableProblem } from './request.ts';

/** These quantities are set last and in this order, since the dimension and the other fields change them. */
const DEPENDENT = ['workers', 'split', 'kappa', 'variance', 'network'];
/** In each pair, the second would undo the first. */
const EXCLUSIVE = [
  ['batch', 'variance'],
  ['ridge', 'kappa'],
];
/** Certified constants are rounded outward, and some are computed by an iteration. */
const RELATIVE_ERROR = 1e-3;

const isClose = (used: number, value: number): boolean => Math.abs(used - value) <= RELATIVE_ERROR * Math.abs(value);
const quantitiesOf = (problem: VariableProblem): readonly string[] => problem.recipe?.options ?? [];
const symbolOf = (theorem: Theorem, name: string): string => Object.keys(inEngineSymbols(theorem, { [name]: 0 }))[0];
const workerCountOf = ({ loaded }: Curve): string | undefined => loaded && findWorkerCount(loaded.theorem);

/** Whether a theorem has a free parameter of this name. It takes precedence over a quantity of the problem. */
export function isParameter({ loaded }: Curve, name: string): boolean {
  const rule = loaded?.theorem.parameters[symbolOf(loaded.theorem, name)];
  return rule !== undefined && rule.kind !== 'formula';
}

/** Translates the symbols of a theorem for the variance and for the number of workers. */
export function quantityOf(curve: Curve, name: string): string {
  if (name === workerCountOf(curve)) return 'workers';
  if (isParameter(curve, name)) return name;
  const assumed = assumedParts(curve).find(({ symbols }) => symbols[0] === name);
  if (assumed?.fact === 'bounded-variance') return 'variance';
  return hasWorkers(curve) && (name === 'n' || assumed?.fact === 'finite-sum') ? 'workers' : name;
}

/** Says why the runs of a theorem would not notice a quantity of the problem. In a comparison, another curve may. */
export function whyUnused(
  { curve, isCompared }: Pick<Request, 'curve' | 'isCompared'>,
  name: string,
): string | undefined {
  if (!curve.loaded || isCompared) return undefined;
  const { theorem, library } = curve.loaded;
  const { training } = theorem;
  const assumed = assumedParts(curve);
  const assumes = (part: string): boolean => assumed.some(({ axis }) => axis === part);
  const hasNoise = assumes('noise');
  const readsComponents = training ? training.hasWorkers : assumed.some(({ fact }) => fact === 'finite-sum');
  if (name === 'workers' && !readsComponents && !workerCountOf(curve)) return 'this method has no workers';
  if (name === 'split' && !readsComponents && !(workerCountOf(curve) && hasNoise && !training))
    return 'this method has no workers with their own rows';
  if (['variance', 'noise'].includes(name) && training) return 'the noise of this method comes from its training set';
  if (['variance', 'noise', 'batch'].includes(name) && !training && !hasNoise)
    return readsComponents ? 'this method chooses its own examples' : 'this theorem has no noise';
  if (name === 'network' && !assumes(name)) return 'this method does not gossip';
  if (name === 'compressor' && !assumes(name)) return 'this method does not compress';
  if (PENALTY_OPTIONS.includes(name) && !assumesPenalty(theorem, library)) return 'this method has no proximal step';
  return undefined;
}

/** @throws {@link DefinitionError} if `explain` has a reason why a part of the user's problem has no effect. */
export function expectUsedParts(parts: ProblemParts, explain: (part: string) => string | false | undefined): void {
  const { noise, network, compressor } = parts.instance;
  const given = { [parts.batch ? 'batch' : 'noise']: noise, network, compressor, penalty: hasActivePenalty(parts) };
  for (const [name, part] of Object.entries(given)) {
    const reason = part && explain(name);
    if (reason)
      reject('on', `${reason}, so the problem's ${name} would have no effect`, 'Build the problem without it.');
  }
}

/** Lists the names that can be set or swept. */
export function listSettings(request: Request, problem: VariableProblem): string[] {
  const { curve } = request;
  const theorem = curve.loaded?.theorem;
  const parameters = theorem ? parameterNames(theorem).map((name) => symbolText(theorem, name)) : [];
  const sequences = theorem?.proposals.families.map(({ name }) => name) ?? [];
  const workers = workerCountOf(curve) || hasWorkers(curve) ? ['workers'] : [];
  const network = problem.parts.instance.network ? ['network'] : [];
  const quantities = [...workers, ...network, ...quantitiesOf(problem)].filter((name) => !whyUnused(request, name));
  return [...new Set([...parameters, ...sequences, ...quantities])];
}

/**
 * Returns the constants of a problem as the theorem names them. For a finite sum, its L may be that of the components.
 */
export function constantsFor({ loaded }: Curve, { parts }: Pick<VariableProblem, 'parts'>): Record<string, number> {
  return loaded ? allConstants(theoremUnderTest(loaded.id, loaded.theorem, parts.library), parts.instance, 1) : {};
}

interface Settings {
  readonly problem: VariableProblem;
  /** The values of the method's parameters. */
  readonly values: GivenValues;
}

/** @throws {@link DefinitionError} if a name is unknown, or its value would have no effect. */
export function applySettings(
  request: Request,
  base: VariableProblem,
  given: GivenValues,
  control?: Control,
): Settings {
  const { curve } = request;
  const entries = Object.entries(given).map(([written, value]) => ({
    written,
    name: quantityOf(curve, written),
    value,
  }));
  const names = entries.map(({ name }) => name);
  for (const pair of [...EXCLUSIVE, ...names.map((name) => [name])]) {
    const rivals = entries.filter(({ name }) => pair.includes(name)).map(({ written }) => written);
    if (rivals.length > 1) reject('set', `${rivals.join(' and ')} would undo each other`, 'Set only one of them.');
  }
  expectFewWorkers(Number(entries.find(({ name }) => name === 'workers')?.value));
  const workers = base.parts.shards?.length ?? (names.includes('split') ? USUAL_WORKERS : undefined);
  const unused = workers && whyUnused(request, 'split');
  if (unused)
    reject('split', `${unused}, so a split would have no effect`, 'Remove "workers" and "split", or try local-sgd:pl.');
  if (workers && !names.includes('workers')) entries.push({ written: 'workers', name: 'workers', value: workers });
  entries.sort((a, b) => DEPENDENT.indexOf(a.name) - DEPENDENT.indexOf(b.name));

  let problem = base;
  const values: Record<string, number | string> = {};
  for (const { written, name, value } of entries) {
    const count = name === 'workers' ? workerCountOf(curve) : undefined;
    const isOfMethod = !count && (written in curve.values || isParameter(curve, name));
    if (count) values[count] = value;
    if (count && !workers) continue;
    if (!isOfMethod && isQuantity(problem, name)) problem = varyProblem(request, problem, name, value, control);
    else values[written] = value;
  }
  return { problem, values: readParameters(request, problem, values) };
}

const isQuantity = (problem: VariableProblem, name: string): boolean =>
  [...quantitiesOf(problem), 'workers', 'split', 'network', 'batch', 'variance'].includes(name);

function varyProblem(
  request: Request,
  problem: VariableProblem,
  name: string,
  value: number | string,
  control?: Control,
) {
  const where = `set, ${name}`;
  const choices = (): string => `Choose from ${listSettings(request, problem).join(', ')}.`;
  const unused = whyUnused(request, name);
  if (unused) reject(where, `${unused}, so the value would have no effect`, choices());
  if (Object.hasOwn(WORKER_FIELDS, name)) checkFields({ [name]: value }, WORKER_FIELDS, 'options');
  else if (typeof value !== 'number') reject(where, 'a quantity of the problem must be a number');

  const { shards, instance, library } = problem.parts;
  const nodes = name === 'network' && (buildPart<Network>(problem.parts, 'network')?.nodes ?? shards?.length);
  if (nodes) return problem.withGraph(nodes, value as Graph);
  const isTrainedOnRing = request.curve.loaded?.theorem.training && instance.network?.scenario === RING;
  const vary = (to: number | string): VariableProblem => problem.recipe!.vary(name, to, control);
  if (name === 'workers' && isTrainedOnRing)
    return (shards ? vary(value) : problem).withPart('network', ringOf(library, Number(value)));
  if (name === 'workers' && value === shards?.length) return problem;
  if (!quantitiesOf(problem).includes(name))
    reject(
      where,
      `this problem cannot vary "${name}"`,
      problem.parts.source === 'scenario' ? `${choices()} Or give your data, with "on" or --data.` : choices(),
    );
  return name === 'kappa' ? withConditionNumber(request.curve, Number(value), vary) : vary(value);
}

/** A theorem may take L from the components. Its condition number is then an affine function of that of the problem. */
function withConditionNumber(curve: Curve, kappa: number, vary: (kappa: number) => VariableProblem): VariableProblem {
  if (!(kappa >= 1)) reject('set, kappa', `a condition number is at least 1, but it is ${kappa}`);
  const quotient = ({ L, mu }: Readonly<Record<string, number>>): number => L / mu;
  const varied = vary(kappa);
  const used = quotient(constantsFor(curve, varied));
  if (Number.isNaN(used) || isClose(used, kappa) || isParameter(curve, 'mu')) return varied;
  const smaller = 1 + (kappa - 1) / 2;
  const slope = (used - quotient(constantsFor(curve, vary(smaller)))) / (kappa - smaller);
  return vary(kappa + (kappa - used) / slope);
}

/** Validates the values for the method, and turns that of a sequence into the parameters of its family. */
function readParameters(request: Request, problem: VariableProblem, values: GivenValues): GivenValues {
  const { curve, shared } = request;
  if (!curve.loaded) return values;
  const { id, theorem } = curve.loaded;
  const entries = Object.entries(values).flatMap(([name, value]) => {
    // With a measure of generalization, any method has the number n of training examples.
    if (name === 'n' && shared.measure?.training) return [[name, value]];
    const sequence = constantSequence(theorem, name, value, () => constantsFor(curve, problem));
    if (sequence) return Object.entries(sequence);
    if (!(symbolOf(theorem, name) in theorem.parameters)) rejectName(request, problem, name, value);
    expectValues(id, theorem, { [name]: value });
    return [[name, value]];
  });
  return Object.fromEntries(entries);
}

/** A member of a family without decay is constant, and is an affine function of the family's first parameter. */
function constantSequence(
  theorem: Theorem,
  name: string,
  value: number | string,
  constants: () => Record<string, number>,
) {
  const family = theorem.proposals.families.find((other) => other.name === name);
  if (!family) return undefined;
  const [height] = family.parameters.filter((parameter) => !(parameter in constantShape(name)));
  const shape = Object.entries(constantShape(name)).filter(([parameter]) => family.parameters.includes(parameter));
  const scope = { ...constants(), ...Object.fromEntries(shape), k: 0 };
  if (!freeSymbols(family.formula).every((symbol) => symbol === height || symbol in scope)) return undefined;
  const termAt = (at: number): number => evaluate(family.formula, { ...scope, [height]: at });
  const target = evaluateGiven(theorem, { value }, constants).value;
  return { ...Object.fromEntries(shape), [height]: (target - termAt(0)) / (termAt(1) - termAt(0)) };
}

function rejectName(request: Request, problem: VariableProblem, name: string, value: number | string): never {
  const { id, theorem } = request.curve.loaded!;
  const where = `theorem ${id}`;
  const names = listSettings(request, problem);
  const choices = `Choose from ${[...names.filter((other) => other !== name), 'T'].join(', ')}.`;
  const constants = { ...problem.constants, d: problem.dimension, ...constantsFor(request.curve, problem) };
  if (name in constants) {
    const { L, mu }: Record<string, number> = { ...constants, [name]: Number(value) };
    const isOfKappa = (name === 'L' || name === 'mu') && names.includes('kappa') && L >= mu;
    const advice = isOfKappa ? `For the same ratio L/mu, set kappa = ${shortValue(L / mu)}.` : choices;
    reject(where, `${name} is a constant of the problem, which is computed from it`, advice);
  }
  if (name in (theorem.method?.parameters ?? {}) || name in theorem.definitions)
    reject(where, `the theorem defines ${name} by a formula`, `${choices} Or change the method, with withMethod(...).`);
  return reject(where, `"${name}" is neither one of its parameters nor a quantity that this problem can vary`, choices);
}

/** @throws {@link DefinitionError} if a planned run does not have the value that was set for one of its symbols. */
export function expectUsed({ plan, parts }: PlannedJob, given: GivenValues): void {
  const { underTest, testCase } = plan;
  if (underTest.theorem.training && (parts.batch ?? 1) > 1 && !testCase.instance.noise)
    reject(
      'batch',
      'this method chooses its own examples, so the value would have no effect',
      `Its parameters are ${parameterNames(underTest.theorem).join(', ')}.`,
    );
  const scope = floatScopeOf(underTest, testCase);
  const fields = AXES.map((axis) => parts.instance[axis]?.instance);
  const used: Record<string, unknown> = Object.assign({}, ...fields, scope);
  for (const [name, value] of Object.entries(given)) {
    const actual = used[symbolOf(underTest.theorem, name)];
    if (typeof value === 'number' && typeof actual === 'number' && !isClose(actual, value))
      reject(
        `set, ${name}`,
        `the run would have ${name} = ${shortValue(actual)} instead of ${shortValue(value)}`,
        'Set only one of the values that determine it, or give another problem as "on".',
      );
  }
}

/** Takes the horizon out of the values that are set. Its names are those of the counter and of the horizon. */
export function separateHorizon<Given extends Request>(request: Given): Given {
  const { curve, options } = request;
  const { counter = 'k', horizon = 'T' } = curve.loaded?.theorem.notation ?? {};
  const name = [horizon, counter].find((symbol) => symbol in (options.set ?? {}));
  if (name === undefined) return request;
  const { [name]: steps, ...set } = options.set!;
  checkFields({ [name]: steps }, { [name]: integer(1) }, 'set');
  const [swept] = Object.keys(options.sweep ?? {});
  const isSwept = sweepsIterations({ swept }) || swept in UNITS;
  if (isSwept || LENGTH_OPTIONS.some((option) => options[option] !== undefined))
    reject(`set, ${name}`, 'the length of the runs is given twice', 'Remove this value.');
  return { ...request, horizon: Number(steps), options: { ...options, set } };
}
