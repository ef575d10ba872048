/** Moves a demonstration to a problem on real data, keeping its method, parameters and claim. */
import { DefinitionError } from '../../common/errors.js';
import { on } from '../../library/theorem/testCase.js';
import type { Vector } from '../../numerics/spaces/space.js';
import type { Subject } from '../../simulation/experiment.js';
import type { Measure } from '../../simulation/measure.js';
import type { Oracle } from '../../simulation/method.js';
import { requirementsOf, satisfiesAll } from '../../simulation/registry.js';
import type { DataProblem } from './dataProblem.js';
import { type Demo, sweepsIterations, trialsAt, withSpec } from './definition.js';

/** The ranges of the sweep. An iteration with the full gradient costs as much as hundreds with a minibatch. */
const [FULL_GRADIENTS, MINIBATCHES] = [
  [1, 1000],
  [20, 20_000],
] as const;

/** Whether the method uses stochastic gradients. */
export const isStochastic = ({ about, where }: Demo): boolean =>
  requirementsOf(about.library, about.theorem, where).some(({ assumption }) => assumption.axis === 'noise');

/** @throws {@link DefinitionError} unless the demonstration sweeps the iterations, and the problem satisfies its assumptions. */
export function moveToData(demo: Demo, problem: DataProblem): Demo {
  const { about, spec, swept, where } = demo;
  const advice = 'Choose a theorem on smooth non-convex functions, such as sgd/nonconvex-fixed-step.';
  const parts = isStochastic(demo) ? [problem.objective, problem.noise] : [problem.objective];
  const unmet = requirementsOf(about.library, about.theorem, where).flatMap(({ requirement: { fact } }) =>
    parts.some(({ scenario }) => satisfiesAll(about.library, scenario, [fact])) ? [] : fact,
  );
  if (unmet.length > 0)
    throw new DefinitionError({
      where,
      problem: `the problem on real data is not known to satisfy ${unmet.join(', ')}`,
      advice,
    });
  if (!about.theorem.method || !sweepsIterations(demo))
    throw new DefinitionError({
      where,
      problem: 'on real data, only k or T of a method can be swept',
      advice: `${advice} For a linear rate on a data file, use \`boundlab run\` with --data.`,
    });

  const scenarios = Object.fromEntries(parts.map(({ scenario }) => [scenario.title, scenario]));
  const measures = isStochastic(demo) ? about.theorem.measures.map(withSparseGradients) : about.theorem.measures;
  const moved: Subject = {
    ...about,
    theorem: { ...about.theorem, measures },
    library: { ...about.library, scenarios: { ...about.library.scenarios, ...scenarios } },
  };
  const { exponent, claim, yLabel } = spec;
  const cases = ({ T }: Readonly<Record<string, number>>) =>
    trialsAt(demo, T).map(({ parameters }) => on(...parts, parameters));
  const sweep = { [swept]: isStochastic(demo) ? MINIBATCHES : FULL_GRADIENTS };
  return withSpec(moved, { on: cases, sweep, exponent, claim, yLabel }, where);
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
