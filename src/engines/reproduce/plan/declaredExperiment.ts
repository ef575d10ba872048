/** Validates an experiment that is written down, as an `ExperimentSpec`, and builds its test cases. */

import { DefinitionError, formatValue } from '../../../common/errors.ts';
import { expectSize } from '../../../common/limits.ts';
import { suggestKnown } from '../../../common/suggestions.ts';
import { type Check, checkFields, code, flag, integer, text } from '../../../common/validateFields.ts';
import { type CaseInput, on, type Values } from '../../../model/definitions/caseSpec.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Ablation, DeclaredCase, Theorem } from '../../../model/definitions/theorem.ts';
import { AXES } from '../../../model/problems/assumption.ts';
import type { ExperimentSpec } from '../../../model/reader/fields/experimentSpec.ts';
import { exactTestCase, ruledOut } from '../../../model/simulation/cases/userTestCase.ts';
import { BYTES_PER_ROW, expectMemory } from '../../../model/simulation/memory.ts';
import { resolveDeclaredCase } from '../../../model/simulation/setup/declaredCase.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import {
  type DeclaredExperiment,
  type Experiment,
  FEWEST_POINTS,
  isLowerBound,
  isOfRuns,
  isUpperBound,
  logSpaced,
  observesOneRun,
  reduceToClaim,
  showsLinearRate,
  sweepsIterations,
} from '../experiment/experiment.ts';

function sweepAbove(limit: number, ends: string): Check {
  return (value) => {
    const [range, ...others] = Object.values(Object(value));
    const isRange =
      Array.isArray(range) &&
      (range.length === 2 || (range.length > 2 && range.every((entry, i) => i === 0 || range[i - 1] < entry))) &&
      range[0] !== range[1] &&
      range.every((end) => Number.isFinite(end) && end > limit);
    return isRange && others.length === 0
      ? undefined
      : `one variable with ${ends}, such as { T: [100, 1e5] }, or an increasing list`;
  };
}

const isSweep = sweepAbove(0, 'two positive ends');
const isLinearSweep = sweepAbove(Number.NEGATIVE_INFINITY, 'two ends');
const isScale: Check = (value) => (value === 'log' || value === 'linear' ? undefined : "'log' or 'linear'");

const FIELDS: Readonly<Record<keyof ExperimentSpec, Check>> = {
  on: (value) =>
    code(value) === undefined && !Array.isArray(value)
      ? undefined
      : 'on(scenario({ ... }), { ... }), or a function that returns this',
  observe: (value) => (typeof value === 'function' ? undefined : 'a function that returns named curves'),
  sweep: isSweep,
  claim: text,
  without: (value) =>
    typeof value === 'string' && /^\w+$/.test(value)
      ? undefined
      : 'an identifier: the key or the "name" of an ablation',
  stepsTo: (value) => (typeof value === 'number' && value > 0 && value < 1 ? undefined : 'a number between 0 and 1'),
  settles: flag,
  against: text,
  runs: integer(2),
  points: integer(4),
  model: (value) => (value === 'logistic' || value === 'mlp' ? undefined : "'logistic' or 'mlp'"),
  note: text,
  xLabel: text,
  yLabel: text,
  xScale: isScale,
  yScale: isScale,
};

/**
 * Spaces the values of a sweep. A linear rate gets a linear axis, on which it is a straight line.
 *
 * @param needsSlope - Whether a list must be long enough for a slope too.
 * @throws {@link DefinitionError} if they are too few for a slope.
 */
export function spaceSweep(
  given: ExperimentSpec,
  claim: Claim,
  where: string,
  needsSlope = true,
): Pick<Experiment, 'spec' | 'swept' | 'values'> {
  const [[swept, list]] = Object.entries(given.sweep);
  const [first, last] = list;
  const isListed = list.length > 2;
  const reject = (problem: string, advice: string): never => {
    throw new DefinitionError({ where, problem, advice });
  };
  if (isListed && given.points) reject('the sweep lists its values, so "points" would have no effect', 'Remove it.');
  if (isListed && sweepsIterations({ swept }) && !list.every(Number.isInteger))
    reject(`the values of ${swept} must be integers`, 'Round them.');
  // A list of iterations is recorded in one run, but any other value needs its own.
  const count = isListed && swept !== 'k' ? list.length : (given.points ?? 0);
  expectSize(where, 'the experiment has', count, 'values in a sweep', 'Use fewer values.');
  if (sweepsIterations({ swept })) expectMemory(where, 1, Math.max(first, list.at(-1)!), BYTES_PER_ROW.skipped);
  const isLinear = showsLinearRate({ claim, swept }) && !given.observe;
  const spec: ExperimentSpec = isLinear ? { ...given, xScale: given.xScale ?? 'linear' } : given;
  const spaced = spec.xScale === 'linear' ? evenlySpaced : logSpaced;
  const values = isListed ? [...list] : spaced(first, last, spec.points ?? (isLinear ? 64 : swept === 'k' ? 13 : 7));
  if (values.length >= FEWEST_POINTS || (isListed && !needsSlope)) return { spec, swept, values };
  return reject(
    `the sweep has only ${values.length} different values`,
    isListed
      ? `A slope needs ${FEWEST_POINTS}.`
      : 'Widen its range. If both ends are integers, so are the values between them.',
  );
}

/**
 * Validates an experiment that a user has written.
 *
 * @throws {@link DefinitionError} if a field is invalid.
 */
export function parseExperiment(underTest: TheoremUnderTest, spec: ExperimentSpec, field: string): DeclaredExperiment {
  const where = `theorem ${underTest.id}, ${field}`;
  checkExperimentFields(spec, where);
  return readExperiment(underTest, spec, where);
}

/** The names of the fields of an experiment. */
export const EXPERIMENT_FIELDS = Object.keys(FIELDS) as (keyof ExperimentSpec)[];

/** @throws {@link DefinitionError} if a field is unknown or has the wrong type. */
export function checkExperimentFields(spec: Partial<ExperimentSpec>, where: string): void {
  const isLinear = Object(spec).xScale === 'linear';
  checkFields(
    spec,
    { ...FIELDS, ...(isLinear && { sweep: isLinearSweep }), ...(Object(spec).observe && { runs: integer(1) }) },
    where,
  );
}

/**
 * Reads an experiment whose fields have the right types.
 *
 * @throws {@link DefinitionError} if the fields do not fit together, or do not fit the theorem.
 */
export function readExperiment(underTest: TheoremUnderTest, spec: ExperimentSpec, where: string): DeclaredExperiment {
  const missing = ([spec.observe ? 'observe' : 'on', 'sweep'] as const).find((field) => spec[field] === undefined);
  if (missing) throw new DefinitionError({ where, problem: `the field "${missing}" is missing` });
  expectCompatibleFields(underTest.theorem, spec, where);

  const claim = demonstratedClaim(underTest.theorem, spec, where);
  const sweep = spaceSweep(spec, claim, where);
  const { swept } = sweep;
  const reduced = reduceToClaim(underTest, claim);
  const declaredAt = (value: number): DeclaredCase => declaredCaseAt(spec, { underTest: reduced, swept, where }, value);
  return {
    ...sweep,
    kind: 'declared',
    isAudited: false,
    isScaling: false,
    where,
    original: underTest,
    underTest: reduced,
    claim,
    ablation: findAblation(underTest.theorem, spec.without, where),
    declaredAt,
    casesAt: (value) => [resolveDeclaredCase(reduced, declaredAt(value))],
  };
}

/** The fields that describe runs of the theorem's method, which an observation replaces. */
const OF_RUNS = ['on', 'without', 'stepsTo', 'settles', 'against', 'model'] as const;

/** @throws {@link DefinitionError} if the fields do not fit together, or do not fit the theorem. */
export function expectCompatibleFields(theorem: Theorem, spec: ExperimentSpec, where: string): void {
  const other = spec.observe && OF_RUNS.find((name) => spec[name] !== undefined);
  if (other) throw new DefinitionError({ where, problem: `"observe" cannot be combined with "${other}"` });
  if (spec.without && spec.model && !(theorem.training && spec.model === 'logistic'))
    throw new DefinitionError({
      where,
      problem: '"without" cannot be combined with "model", except for the generalization of logistic regression',
    });
  const isLinearRate = spec.yScale !== 'linear' && 'k' in spec.sweep;
  if ([spec.xScale, spec.yScale].includes('linear') && !isLinearRate && !spec.observe && spec.without === undefined)
    throw new DefinitionError({
      where,
      problem: 'a slope is compared on logarithmic axes',
      advice: 'Remove xScale and yScale, or name an ablation in the field "without".',
    });
  if (!spec.observe) expectEffectiveSweep(theorem, spec, where);
}

/** Rejects a sweep that does not change the test case, or that the theorem cannot run. */
function expectEffectiveSweep(theorem: Theorem, spec: ExperimentSpec, where: string): void {
  const [[swept, [first, ...later]]] = Object.entries(spec.sweep);
  const last = later.at(-1)!;
  const reject = (problem: string, advice = ''): never => {
    throw new DefinitionError({ where, problem, advice });
  };
  if (sweepsIterations({ swept })) {
    if (spec.stepsTo)
      reject(`stepsTo counts iterations, so ${swept} cannot be swept`, 'Sweep a constant such as kappa.');
    if (!(Number.isInteger(first) && Number.isInteger(last) && 0 <= first && first < last))
      reject(`the ends of ${swept} must be increasing integers`);
  } else if (spec.on && !buildsEachPoint(spec.on) && !Object.hasOwn(theorem.parameters, swept)) {
    reject(`the sweep changes nothing, because ${swept} is not a parameter`, `Write on: ({ ${swept} }) => on(...).`);
  }
  if (spec.settles && (swept === 'k' || spec.stepsTo || !theorem.method))
    reject('settles needs one complete run of a method for each point', 'Sweep T or a parameter, without stepsTo.');
  if (!theorem.method && (observesOneRun(theorem, swept) || spec.stepsTo))
    reject('an experiment cannot be observed at chosen iterations', 'Sweep T or a parameter, without stepsTo.');
}

/** Finds an ablation by its name. It must change the method, so that it has a run of its own on the same problem. */
export function findAblation({ ablations }: Theorem, name: string | undefined, where: string): Ablation | undefined {
  if (name === undefined) return undefined;
  const changes = ablations.filter((ablation) => ablation.method ?? ablation.with ?? ablation.observe);
  const found = changes.find((ablation) => ablation.name === name);
  if (found?.parameters)
    throw new DefinitionError({
      where,
      problem: `the ablation ${formatValue(name)} changes parameters, but it must run on the method's test case`,
      advice: 'Write the other values into its method.',
    });
  if (found) return found;
  const names = changes.flatMap((ablation) => ablation.name ?? []);
  throw new DefinitionError({
    where,
    problem: `the theorem has no ablation ${formatValue(name)} that changes its method or a definition`,
    advice:
      names.length > 0
        ? suggestKnown(name, names)
        : `Add without: { ${formatValue(name)}: { method, counterexample, reason } } to the theorem.`,
  });
}

export function demonstratedClaim({ claims }: Theorem, spec: ExperimentSpec, where: string): Claim {
  const stated = claims.filter(({ expected }) => expected === 'holds');
  const claim = spec.claim === undefined ? stated[0] : stated.find(({ name }) => name === spec.claim);
  if (!claim) {
    const names = stated.flatMap(({ name }) => name ?? []);
    const advice = names.length > 0 ? suggestKnown(spec.claim ?? '', names) : 'Remove the field "claim".';
    throw new DefinitionError({ where, problem: `the theorem has no claim ${formatValue(spec.claim)}`, advice });
  }
  const isBelowCurve = isLowerBound(claim) && spec.without === undefined;
  const canRun =
    isUpperBound(claim) || isBelowCurve || (spec.without !== undefined && claim.is === '=' && isOfRuns(claim));
  if (!spec.observe && !canRun)
    throw new DefinitionError({
      where,
      problem: 'only an upper bound can be demonstrated: in every run, in expectation or with high probability',
      advice: 'Name such a claim in the field "claim".',
    });
  return claim;
}

/**
 * Returns an arithmetic progression. Its values are rounded as in {@link logSpaced}, but not in a range like [0, 1].
 */
function evenlySpaced(first: number, last: number, count: number): number[] {
  const values = Array.from({ length: count }, (_, i) => first + ((last - first) * i) / (count - 1));
  const isCount = Number.isInteger(first) && Number.isInteger(last) && Math.abs(last - first) > 1;
  return isCount ? [...new Set(values.map(Math.round))] : values;
}

/** Tests whether the field `on` is a function of the swept variable. A scenario can be called too. */
export const buildsEachPoint = (given: unknown): given is (swept: Values) => CaseInput =>
  typeof given === 'function' && !('scenario' in given);

/** Returns the test case that an experiment names for one value of its variable. */
export function inputAt({ on: given }: Pick<ExperimentSpec, 'on'>, values: Values): CaseInput {
  return buildsEachPoint(given) ? given(values) : (given as CaseInput);
}

/** Returns one point of a declared experiment. */
function declaredCaseAt(
  spec: ExperimentSpec,
  { underTest, swept, where }: Pick<Experiment, 'underTest' | 'swept' | 'where'>,
  value: number,
): DeclaredCase {
  const parameters = [...Object.keys(underTest.theorem.parameters), 'T'];
  const name = observesOneRun(underTest.theorem, swept) ? 'T' : swept;
  const input = inputAt(spec, { [swept]: value, [name]: value });
  const given = on(input, name === 'k' || parameters.includes(name) ? { [name]: value } : {});
  const declaredCase = underTest.theorem.readCase(given, where);
  // A test case may override a constant, but the constants of an experiment must be the certified ones.
  const [unknown] = Object.keys(declaredCase.overrides ?? {}).filter((key) => !parameters.includes(key));
  if (unknown !== undefined)
    throw new DefinitionError({
      where,
      problem: `"${unknown}" is not a parameter`,
      advice: suggestKnown(unknown, parameters),
    });
  return declaredCase;
}

/** Allows sizes beyond the ranges of the scenarios. */
const unchecked = (instance: TestCase['instance']): TestCase['instance'] => ({
  ...instance,
  ...Object.fromEntries(AXES.flatMap((axis) => (instance[axis] ? [[axis, { ...instance[axis], beyond: true }]] : []))),
});

/**
 * Returns a function that validates the test case of a point. It returns equal instances as the same object, so that
 * each problem is built only once, and throws {@link DefinitionError} outside the hypotheses of the theorem.
 */
export function caseValidator({ underTest, isAudited, swept, where }: DeclaredExperiment) {
  const instances = new Map<string, TestCase['instance']>();
  return ({ instance, parameters }: TestCase, value: number): TestCase => {
    if (underTest.theorem.method && parameters.T === undefined)
      throw new DefinitionError({ where, problem: 'the horizon T is missing', advice: 'Add { T: 1000 } to on(...).' });
    const key = JSON.stringify(instance);
    // `exactTestCase` validates the constants of an instance that is larger than its scenario's range.
    const validated = () =>
      exactTestCase(underTest, { instance, params: parameters, ignoresHypotheses: true }).instance;
    if (!instances.has(key))
      instances.set(key, isAudited && !underTest.theorem.problem ? unchecked(instance) : validated());
    const testCase = { instance: instances.get(key)!, parameters };
    const reason = ruledOut(underTest, testCase);
    if (reason === undefined) return testCase;
    throw new DefinitionError({ where, problem: `the hypotheses do not hold at ${swept} = ${value}: ${reason}` });
  };
}
