/**
 * Moves a demonstration to a problem on real data, keeping its method, parameters and claim. A demonstration sweeps one
 * variable, such as the horizon, to show that a theorem's rate occurs (`definition.ts`).
 */
import { DefinitionError } from '../common/errors.js';
import { dimension, sameDimension } from '../language/ir/dimension.js';
import { standardSymbol } from '../language/ir/symbolTable.js';
import type { Vector } from '../numerics/spaces/space.js';
import type { Problem } from '../problems/problem.js';
import type { ScenarioInstance } from '../problems/scenario.js';
import { type CaseSpec, on } from '../simulation/caseSpec.js';
import { buildSetup, type TheoremUnderTest } from '../simulation/experiment.js';
import type { Measure } from '../simulation/measure.js';
import type { Oracle } from '../simulation/method.js';
import { requirementsOf, satisfiesAll } from '../simulation/registry.js';
import type { DataProblem } from './dataProblem.js';
import { type Demo, logSpaced, sweepsIterations, testCasesAt, withSpec } from './definition.js';

/** The ranges of the sweep. An iteration with the full gradient costs as much as hundreds with a minibatch. */
const [FULL_GRADIENTS, MINIBATCHES] = [
  [1, 1000],
  [20, 20_000],
] as const;

/** Whether the method uses stochastic gradients. */
export const isStochastic = ({ underTest, where }: Demo): boolean =>
  requirementsOf(underTest.library, underTest.theorem, where).some(({ assumption }) => assumption.axis === 'noise');

const ADVICE = 'Choose a theorem on smooth non-convex functions, such as sgd/nonconvex-fixed-step.';

/**
 * Returns a demonstration that sweeps the iterations on the given problem.
 *
 * @throws {@link DefinitionError} unless the original sweeps the iterations too, and the problem satisfies its
 * assumptions.
 */
export function moveToData(demo: Demo, problem: DataProblem): Demo {
  const { underTest, spec, swept, where } = demo;
  const parts = partsFor(demo, problem);
  if (!underTest.theorem.method || !sweepsIterations(demo))
    throw new DefinitionError({
      where,
      problem: `on real data, ${swept} cannot be swept`,
      advice: `${ADVICE} For one run on a data file, use \`boundlab run\` with --data.`,
    });

  const measures = isStochastic(demo)
    ? underTest.theorem.measures.map(withSparseGradients)
    : underTest.theorem.measures;
  const moved = withScenarios({ ...underTest, theorem: { ...underTest.theorem, measures } }, parts);
  const { exponent, claim, yLabel } = spec;
  const cases = ({ T }: Readonly<Record<string, number>>) => casesOn(demo, T, parts);
  const sweep = { [swept]: isStochastic(demo) ? MINIBATCHES : FULL_GRADIENTS };
  return withSpec(moved, { on: cases, sweep, exponent, claim, yLabel }, where);
}

/** The range of condition numbers, and the accuracy, which is limited by the rounding error of the computed minimizer. */
const LINEAR = { first: 10, last: 1e4, points: 7, stepsTo: 1e-6 };

/**
 * Moves the demonstration of a linear rate to data. It counts iterations while a ridge term varies the condition number.
 *
 * @param kappa - The condition number of the data's own problem, which may be infinite.
 * @param problemAt - Adds the ridge term that gives a smaller condition number.
 * @throws {@link DefinitionError} if the problem does not satisfy the assumptions, or its condition number is about 1.
 */
export function sweepRidge(demo: Demo, kappa: number, problemAt: (kappa: number) => DataProblem): Demo {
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
  return withSpec(
    withScenarios(underTest, [...parts.values()].flat()),
    {
      on: ({ kappa }) => casesOn(demo, kappa, parts.get(kappa)!),
      sweep: { kappa: [first, last] },
      points: LINEAR.points,
      stepsTo: Math.max(spec.stepsTo!, LINEAR.stepsTo),
      exponent: spec.exponent,
      claim: spec.claim,
      note: `An additional ridge term sets the condition number of the mean loss. ${end}`,
    },
    where,
  );
}

/** The objective, and the noise if the method needs it. */
function partsFor(demo: Demo, problem: DataProblem): ScenarioInstance[] {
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

/** The unit of a step size, and of 1/L. */
const STEP_SIZE = dimension('X^2/F');

/** The test cases of one point on another problem. A step size that is given as a number keeps its ratio to 1/L. */
function casesOn(demo: Demo, value: number, parts: readonly ScenarioInstance[]): CaseSpec[] {
  const { underTest } = demo;
  const isStepSize = (name: string): boolean =>
    sameDimension(dimension(standardSymbol(name, underTest.theorem.symbolInfo)?.unit ?? '1'), STEP_SIZE);
  return testCasesAt(demo, value).map(({ instance, parameters }) => {
    const ratio = (): number => {
      const [{ scenario, instance: own }] = parts;
      const [before, after] = [buildSetup(underTest, instance).objective!, scenario.build(own) as Problem];
      return (before.facts.smooth?.[0] ?? 1) / (after.facts.smooth?.[0] ?? 1);
    };
    const scaled = Object.entries(parameters).map(([name, x]) => [name, isStepSize(name) ? x * ratio() : x]);
    return on(...parts, Object.fromEntries(scaled));
  });
}

/** The factor by which k grows before the full gradient is evaluated again. */
const REFRESH = 1.5;

/**
 * Approximates a measure by evaluating the full gradient at the iterate only for log-spaced k, and holding it in between.
 * An average over T iterations then costs about 20 passes over the data instead of T.
 */
function withSparseGradients(measure: Measure): Measure {
  const { title, symbol, dimension, latex } = measure;
  const start: Measure['start'] = (view) => {
    const { oracle, space } = view;
    const lastGradient = space.zeros();
    let [k, nextRefresh] = [0, 0];
    let iterate: Vector | undefined;
    const gradient: Oracle['gradient'] = (x, out) => {
      if (x !== iterate) return oracle.gradient(x, out);
      if (k >= nextRefresh) {
        oracle.gradient(x, lastGradient);
        nextRefresh = Math.max(k + 1, REFRESH * k);
      }
      space.copy(out, lastGradient);
    };
    const inner = measure.start({ ...view, oracle: Object.assign(Object.create(oracle) as Oracle, { gradient }) });
    const observer = typeof inner === 'function' ? { read: inner } : inner;
    return {
      each(x, now) {
        [iterate, k] = [x, now];
        observer.each?.(x, now);
      },
      read: observer.read,
    };
  };
  return { title, symbol, dimension, latex, start };
}
