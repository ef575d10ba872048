/**
 * Moves an experiment to a problem on real data, keeping its method, parameters and claim. An experiment sweeps one
 * variable, such as the horizon, to show that a theorem's rate occurs (`definition.ts`).
 */

import { DefinitionError } from '../../common/errors.js';
import type { ScenarioInstance } from '../../model/problems/scenario.js';
import {
  buildSetup,
  composeInstance,
  resolveDeclaredCase,
  type TestCase,
  type TheoremUnderTest,
} from '../../model/simulation/prepareTestCase.js';
import { requirementsOf, satisfiesAll } from '../../model/simulation/registry.js';
import type { DataParts } from './dataProblem.js';
import { type Demo, isStepSize, logSpaced } from './definition.js';
import { expectTuned, HORIZON } from './tuning.js';

/** Whether the method uses stochastic gradients. */
export const isStochastic = ({ underTest, where }: Demo): boolean =>
  requirementsOf(underTest.library, underTest.theorem, where).some(({ assumption }) => assumption.axis === 'noise');

export const assumesMinimizer = ({ underTest, where }: Demo): boolean =>
  requirementsOf(underTest.library, underTest.theorem, where).some(
    ({ requirement }) => requirement.fact === 'minimizer',
  );

/** Gives an experiment on generalization a population of real examples. Its sweep and its parameters are unchanged. */
export function moveToPopulation(demo: Demo, objective: ScenarioInstance): Demo {
  const underTest = withScenarios(demo.underTest, [objective]);
  const casesAt = (value: number): TestCase[] => [
    resolveDeclaredCase(underTest, { ...demo.declaredAt!(value), objective }),
  ];
  return { ...demo, underTest, casesAt };
}

const ADVICE = 'Choose a theorem on smooth or convex functions, such as sgd/nonconvex-fixed-step.';

/** The range of condition numbers, and the accuracy, which is limited by the rounding error of the computed minimizer. */
const LINEAR = { first: 10, last: 1e4, points: 7, stepsTo: 1e-6 };

/**
 * Moves the experiment of a linear rate to data. It counts iterations while a ridge term varies the condition number.
 *
 * @param kappa - The condition number of the data's own problem, which may be infinite.
 * @param problemAt - Adds the ridge term that gives a smaller condition number.
 * @throws {@link DefinitionError} if the problem does not satisfy the assumptions, or its condition number is about 1.
 */
export function sweepRidge(demo: Demo, kappa: number, problemAt: (kappa: number) => DataParts): Demo {
  const { underTest, spec, where } = demo;
  if (kappa < 2)
    throw new DefinitionError({
      where,
      problem: `the condition number ${kappa.toPrecision(3)} is too small for a sweep`,
      advice: 'Use a smaller ridge, or `boundlab run` with --data.',
    });
  const last = Math.min(kappa, LINEAR.last);
  const first = Math.min(LINEAR.first, Math.sqrt(last));
  const values = logSpaced(first, last, LINEAR.points);
  // The ridge term does not change the noise, so all points share that scenario.
  const [, ...noise] = partsFor(demo, problemAt(last));
  const parts = new Map(values.map((value) => [value, [problemAt(value).objective, ...noise]]));
  const end =
    last < kappa
      ? `The loss without it has ${Number.isFinite(kappa) ? `kappa = ${kappa.toPrecision(3)}` : 'no finite kappa'}.`
      : 'The last point is the loss without it.';
  const moved = withScenarios(underTest, [...parts.values()].flat());
  return {
    ...demo,
    underTest: moved,
    swept: 'kappa',
    values,
    goal: undefined,
    spec: {
      stepsTo: Math.max(spec.stepsTo!, LINEAR.stepsTo),
      note: `An additional ridge term sets the condition number of the mean loss. ${end}`,
    },
    casesAt: (value) => [caseOn(demo, moved, value, parts.get(value)!)],
  };
}

/** The objective, and the noise if the method needs it. */
function partsFor(demo: Demo, problem: DataParts): ScenarioInstance[] {
  const { underTest, where } = demo;
  const parts = isStochastic(demo) ? [problem.objective, problem.noise] : [problem.objective];
  const unmet = requirementsOf(underTest.library, underTest.theorem, where).flatMap(({ requirement: { fact } }) =>
    parts.some(({ scenario }) => satisfiesAll(underTest.library, scenario, [fact])) ? [] : fact,
  );
  if (unmet.length > 0)
    throw new DefinitionError({
      where,
      problem: `the problem on real data is not known to satisfy ${unmet.join(', ')}`,
      advice: `${ADVICE} With a data file, --ridge adds strong convexity and a minimizer.`,
    });
  return parts;
}

function withScenarios(underTest: TheoremUnderTest, parts: readonly ScenarioInstance[]): TheoremUnderTest {
  const scenarios = Object.fromEntries(parts.map(({ scenario }) => [scenario.title, scenario]));
  return {
    ...underTest,
    library: { ...underTest.library, scenarios: { ...underTest.library.scenarios, ...scenarios } },
  };
}

/** Moves one point to another problem. Planned parameters are tuned again, formulas are evaluated again, and any other step size keeps its ratio to 1/L. */
function caseOn(
  demo: Demo,
  moved: TheoremUnderTest,
  value: number,
  [objective, noise]: readonly ScenarioInstance[],
): TestCase {
  const instance = composeInstance(moved.library, { objective, noise });
  if (demo.goal) return expectTuned(moved, instance, HORIZON, demo.goal).testCase;
  const [declared] = demo.casesAt(value);
  const smoothness = (of: TestCase['instance']): number => buildSetup(moved, of).objective!.facts.smooth?.[0] ?? 1;
  const scaled = Object.entries(declared.parameters).map(([name, x]) => [
    name,
    isStepSize(moved.theorem, name) ? x * (smoothness(declared.instance) / smoothness(instance)) : x,
  ]);
  const formulas = demo.declaredAt?.(value).formulas;
  const parameters = Object.fromEntries(scaled.filter(([name]) => !formulas?.[name]));
  return resolveDeclaredCase(moved, { objective, noise, parameters, formulas });
}
