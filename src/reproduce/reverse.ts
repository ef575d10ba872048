/**
 * The control experiment for the demonstration of a rate: the same method with its steps reversed must not show that
 * rate.
 */
import { sharedArena } from '../numerics/arena.js';
import type { Objective } from '../problems/problem.js';
import type { ProblemSetup } from '../problems/problemSetup.js';
import { buildSetup, type Prepared, prepare, type TestCase, type TheoremUnderTest } from '../simulation/experiment.js';
import { interpretFloat } from '../simulation/interpret.js';
import type { Method } from '../simulation/method.js';

/** Prepares a run in which the method gets negated gradients, while the measures still see the true function. */
export function prepareReversed(underTest: TheoremUnderTest, testCase: TestCase): Prepared {
  const setup = negateGradients(buildSetup(underTest, testCase.instance));
  const { title, latex, parameters, init } = underTest.theorem.method!;
  const method: Method = {
    ...{ title, latex, parameters },
    init: (context, values) => init({ ...context, oracle: interpretFloat(setup, sharedArena()).oracle }, values),
  };
  return prepare({ ...underTest, theorem: { ...underTest.theorem, method } }, testCase, 'float64');
}

/** This also negates the oracles that are derived from gradients: stochastic, inexact and partial gradients. */
function negateGradients(setup: ProblemSetup): ProblemSetup {
  const problem = setup.objective!;
  const negate = (objective: Objective): Objective => ({
    dim: objective.dim,
    float64(kernels) {
      const f = objective.float64(kernels);
      return {
        value: (x) => f.value(x),
        gradient(x, out) {
          f.gradient(x, out);
          kernels.scale(out, -1);
        },
      };
    },
  });
  const objective = problem.objective && negate(problem.objective);
  return { ...setup, objective: { ...problem, objective, components: problem.components?.map(negate) } };
}
