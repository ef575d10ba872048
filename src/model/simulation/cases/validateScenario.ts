/**
 * Tests whether scenarios really have the properties and constants that they declare.
 *
 * A scenario generates instances of one axis of a problem: its objective, noise, network or compressor. A setup is a
 * problem that is built from such instances. Its facts are its declared properties with their constants.
 */

import { DefinitionError, formatValue, ScenarioError, UnsupportedError } from '../../../common/errors.ts';
import { ownValue } from '../../../common/records.ts';
import { suggestKnown } from '../../../common/suggestions.ts';
import { type Check, callable, checkFields, flag, integer, record } from '../../../common/validateFields.ts';
import { plainKernels } from '../../../numerics/kernels.ts';
import { hash, type Stream, stream } from '../../../numerics/random.ts';
import { type Assumption, AXES, fieldOf } from '../../problems/assumption.ts';
import { expectLength } from '../../problems/expectLength.ts';
import { sample } from '../../problems/generators.ts';
import type { Objective, Problem } from '../../problems/problem.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';
import type { Scenario } from '../../problems/scenario.ts';
import { verifyConstants } from '../freeForm/verifyConstants.ts';
import { catchUnsupported } from '../run/testRunner.ts';
import { buildSetup } from '../setup/buildSetup.ts';
import { expectDeclaration, type Library, satisfiesAll, scenarioNamed } from '../setup/registry.ts';
import { findViolation } from '../setup/spotCheckCondition.ts';
import type { TestCase } from '../setup/testCase.ts';
import type { TheoremUnderTest } from '../setup/theoremUnderTest.ts';

/** The result of {@link auditScenario}. */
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
  /** A description of the violation, and the instance on which it occurs. */
  readonly found?: string;
  readonly instance?: unknown;
}

/** Tests every property that a scenario declares, on random instances. */
export function auditScenario(
  name: string,
  library: Library,
  { seed = 1, instances = 20 }: { seed?: number; instances?: number } = {},
): ScenarioAudit {
  const scenario = scenarioNamed(library, name, `scenario ${name}`);
  expectDeclaration(library, name);
  const found = new Map<string, { violation: string; instance: unknown }>();
  for (let i = 0; i < instances; i++) {
    const instance = sample(scenario.instance, hash(seed, name, i));
    scenario.instance.check(JSON.parse(JSON.stringify(instance)), `scenario ${name}`, {});
    const problem = scenario.axis === 'objective' ? undefined : host(library, scenario, seed + i);
    const setup = { problem, [fieldOf(scenario.axis)]: scenario.build(instance, problem) } as ProblemSetup;
    expectObjective(setup, name);
    for (const property of scenario.properties) {
      if (found.has(property)) continue;
      const constants = setup[fieldOf(scenario.axis)]!.facts[property];
      const violation = violationOf(library, setup, property, constants, `scenario ${name}`);
      if (violation !== undefined) found.set(property, { violation, instance });
    }
  }
  const properties = scenario.properties.map((property): PropertyAudit => {
    const failure = found.get(property);
    if (!failure) return { property, verdict: 'holds' };
    return { property, verdict: 'violated', found: failure.violation, instance: failure.instance };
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

const OBJECTIVE_FIELDS: Readonly<Record<keyof Objective, Check>> = {
  dim: integer(1),
  float64: callable,
  inArithmetic: callable,
  isQuadratic: flag,
  diagonal: record,
  form: record,
  ridges: record,
};

/** A user's scenario is not type-checked when it is loaded, so `build` could return any objective, of any dimension. */
function expectObjective({ problem }: ProblemSetup, name: string): void {
  const f: unknown = problem?.objective;
  if (!problem || f === undefined) return;
  const where = `scenario ${name}, build`;
  if (typeof (f as Objective | null)?.float64 !== 'function')
    throw new DefinitionError({
      where,
      expected: 'an objective, such as diagonalQuadratic([1]) from boundlab/functions',
      received:
        f === null || typeof f !== 'object' ? formatValue(f) : `an object of ${Object.keys(f).join(', ') || 'nothing'}`,
    });
  checkFields(f, OBJECTIVE_FIELDS, `${where}, objective`);
  const { dim, start, minimizer = start, objective } = problem;
  if (objective?.dim !== dim)
    throw new DefinitionError({ where, problem: `dim is ${dim}, but the objective has dimension ${objective?.dim}` });
  expectLength(`${where}, start`, start, dim);
  expectLength(`${where}, minimizer`, minimizer, dim);
}

/**
 * Tests all properties that the scenarios of a counterexample declare, before a theorem is reported as violated.
 *
 * @throws ScenarioError if one of them is false.
 */
export function auditTestCase(underTest: TheoremUnderTest, { instance }: TestCase): void {
  const setup = buildSetup(underTest, instance);
  const doubt = setup.problem?.line && verifyConstants(underTest, setup);
  if (doubt)
    throw new ScenarioError({
      where: `scenario ${instance.objective!.scenario}`,
      problem: `${doubt.fact} ${doubt.isFalse ? 'is false' : 'could not be verified'} for its fitted constants`,
      advice: `Instance: ${JSON.stringify(instance)}`,
    });
  for (const axis of AXES) {
    const located = instance[axis];
    if (!located) continue;
    for (const [property, constants] of Object.entries(setup[fieldOf(axis)]?.facts ?? {})) {
      const violation = violationOf(underTest.library, setup, property, constants, `scenario ${located.scenario}`);
      if (violation === undefined) continue;
      throw new ScenarioError({
        where: `scenario ${located.scenario}`,
        problem: `the scenario declares ${property}(${constants.join(', ')}), but ${violation}`,
        advice: `${located.beyond ? 'This instance is outside the range that the scenario generates.' : `The scenario is wrong, not ${underTest.id}.`} Instance: ${JSON.stringify(located.instance)}`,
      });
    }
  }
}

/**
 * Explains why an excess on a test case is not a counterexample, if its audit fails. The excess is then undecided,
 * since the audit itself may be wrong at an extreme instance.
 */
export function describeFailedAudit(underTest: TheoremUnderTest, testCase: TestCase): string | undefined {
  try {
    auditTestCase(underTest, testCase);
    return undefined;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return `the excess is on an instance of ${error.where} that fails validation: ${error.problem}`;
  }
}

function violationOf(
  library: Library,
  setup: ProblemSetup,
  fact: string,
  constants: readonly number[],
  where: string,
): string | undefined {
  const [property, target = ''] = fact.split('@');
  const assumption = ownValue(library.assumptions, property);
  if (!assumption)
    throw new DefinitionError({
      where,
      problem: `unknown assumption "${property}"`,
      advice: suggestKnown(property, Object.keys(library.assumptions)),
    });
  if (constants.some(Number.isNaN)) return 'a constant that is not a number';
  const nanReason = notANumber(setup.problem);
  if (nanReason) return nanReason;
  const found = catchUnsupported(() =>
    testAssumption(assumption, setup, constants, stream('audit', where, fact), target),
  );
  return found instanceof UnsupportedError ? undefined : found;
}

/** Tests one assumption with given constants. Returns a description of the violation, if it finds one. */
export function testAssumption(
  { axis, holds = [], constants: declared = [], audit }: Assumption,
  setup: ProblemSetup,
  constants: readonly number[],
  stream: Stream,
  target: string,
): string | undefined {
  if (audit) return audit(setup, constants, stream, target);
  // A setup without noise satisfies the assumptions on noise. A compressor needs a problem for its dimension.
  if (!setup.problem || (axis !== 'noise' && !setup[fieldOf(axis)]))
    return `there is no ${setup.problem ? axis : 'problem'}`;
  const values = Object.fromEntries(declared.map(({ symbol }, i) => [symbol, constants[i]]));
  for (const condition of holds) {
    const found = catchUnsupported(() => findViolation(condition, values, setup, stream, target));
    if (found instanceof UnsupportedError) return found.reason;
    if (found !== undefined) return `"${condition.text}" is false${found}`;
  }
  return undefined;
}

/** All comparisons with NaN are false, so no test of a property would notice one. */
function notANumber(problem: Problem | undefined): string | undefined {
  if (!problem) return undefined;
  const { dim, start, minimizer = [], minimum = 0, objective } = problem;
  if ([...start, ...minimizer, minimum].some(Number.isNaN))
    return 'an initial point, minimizer or minimum that is not a number';
  if (!objective) return undefined;
  const { value, gradient } = objective.float64(plainKernels);
  const at = plainKernels.copyIn(start);
  const g = new Float64Array(dim);
  gradient(at, g);
  return [value(at), ...g].some(Number.isNaN)
    ? 'a value or gradient at the initial point that is not a number'
    : undefined;
}

/** Returns a problem with the properties that a noise, network or compressor needs. */
function host(library: Library, { needs }: Scenario, seed: number): Problem {
  const fitting = Object.values(library.scenarios).filter(
    (other) =>
      other.axis === 'objective' &&
      !other.experimentOnly &&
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
