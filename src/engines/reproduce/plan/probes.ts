/** Observes a few iterations of a method, to learn its cost and whether it is plain gradient descent. */

import { mapMethod } from '../../../model/definitions/applyChange.ts';
import type { Method } from '../../../model/definitions/method.ts';
import type { Oracle } from '../../../model/problems/oracle.ts';
import { ruledOut } from '../../../model/simulation/cases/userTestCase.ts';
import type { Started } from '../../../model/simulation/compile/method.ts';
import { prepare } from '../../../model/simulation/run/prepareRuns.ts';
import { withHypothesesAsRanges } from '../../../model/simulation/setup/hypotheses.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { seededStreams } from '../../../numerics/random.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Vector } from '../../../numerics/spaces/space.ts';

const STEPS = 12;
/** The oracles that write a gradient into one of their arguments, with the position of that argument. */
const GRADIENTS = { gradient: 1, sample: 1, component: 2, componentSample: 2 } as const satisfies {
  [Name in keyof Oracle]?: number;
};

interface Iteration {
  readonly gradients: number;
  /**
   * The factor by which the last gradient was subtracted, or NaN if the step was not along the gradient at the iterate.
   */
  readonly stepSize: number;
}

/**
 * Runs the method without its proximal steps, and with alternating factors on the gradients, which reveal any memory.
 */
function probe(underTest: TheoremUnderTest, testCase: TestCase, factor: number): Iteration[] {
  const iterations: Iteration[] = [];
  const watched =
    (init: Method['init']): Method['init'] =>
    (context, values) => {
      const { space } = context;
      const gradient = space.zeros();
      const previousIterate = space.zeros();
      const decrement = space.zeros();
      // The point of the last gradient, relative to the iterate.
      const offset = space.zeros();
      const dot = (u: Vector, v: Vector): number => floatField.toNumber(space.dot(u, v));
      let gradients = 0;
      let total = 0;
      const oracle = Object.create(context.oracle);
      oracle.prox = ((x, _, out) => space.copy(out, x)) satisfies Oracle['prox'];
      oracle.project = ((x, out) => space.copy(out, x)) satisfies Oracle['project'];
      for (const [name, position] of Object.entries(GRADIENTS))
        oracle[name] = (...args: Vector[]) => {
          space.copy(offset, args[position - 1]);
          space.addScaled(offset, floatField.of(-1), previousIterate);
          Reflect.apply(context.oracle[name as keyof typeof GRADIENTS], context.oracle, args);
          space.scale(args[position], floatField.of(iterations.length % 2 === 0 ? factor : 1 / 2));
          space.copy(gradient, args[position]);
          gradients++;
        };
      const started = init({ ...context, oracle }, values);
      const step = typeof started === 'function' ? started : started.step;
      return (x, k) => {
        gradients = 0;
        space.copy(previousIterate, x);
        step(x, k);
        total += gradients;
        // A solver that runs ahead has taken the gradients of later steps too.
        const { share } = started as Started;
        if (share) gradients = (total * share(k + 1)) / (k + 1);
        space.copy(decrement, previousIterate);
        space.addScaled(decrement, floatField.of(-1), x);
        const isParallel =
          dot(decrement, gradient) ** 2 >= (1 - 1e-12) * dot(decrement, decrement) * dot(gradient, gradient);
        iterations.push({
          gradients,
          stepSize:
            isParallel && dot(offset, offset) === 0
              ? dot(decrement, gradient) / (dot(gradient, gradient) || 1)
              : Number.NaN,
        });
      };
    };
  const probed = ({ title, latex, parameters, init }: Method): Method => ({
    title,
    latex,
    parameters,
    init: watched(init),
  });
  const theorem = { ...mapMethod(underTest.theorem, probed), measures: [] };
  prepare({ ...underTest, theorem }, testCase, 'float64').run(seededStreams(0), [STEPS], true);
  return iterations;
}

/** Counts the mean number of gradients in an iteration, including one for the measured quantity. */
export function gradientsPerIteration(underTest: TheoremUnderTest, testCase: TestCase): number {
  return 1 + probe(underTest, testCase, 1).reduce((sum, { gradients }) => sum + gradients, 0) / STEPS;
}

/**
 * Estimates the gradients in an iteration from the parameters. It takes them to be affine in each integer parameter.
 *
 * @returns Undefined if no parameter changes their number.
 */
export function gradientModel(
  underTest: TheoremUnderTest,
  testCase: TestCase,
): ((scope: Readonly<Record<string, number>>) => number) | undefined {
  const { instance, parameters } = testCase;
  const usual = gradientsPerIteration(underTest, testCase);
  const slopes = Object.entries(underTest.theorem.parameters).flatMap(([name, rule]) => {
    if (rule.kind !== 'range' || !rule.isInteger) return [];
    const larger = { instance, parameters: { ...parameters, [name]: 2 * parameters[name] + 1 } };
    if (ruledOut(withHypothesesAsRanges(underTest), larger) !== undefined) return [];
    const growth = gradientsPerIteration(underTest, larger) / usual - 1;
    return { name, slope: Math.max(0, growth) / (parameters[name] + 1) };
  });
  if (!slopes.some(({ slope }) => slope > 0)) return undefined;
  return (scope) =>
    slopes.reduce((count, { name, slope }) => count * (1 + slope * Math.max(0, scope[name] - parameters[name])), usual);
}

/** Whether each iteration subtracts one gradient, with a step size that does not depend on the run. */
export function isPlainDescent(underTest: TheoremUnderTest, testCase: TestCase): boolean {
  const first = probe(underTest, testCase, 0.5);
  const second = probe(underTest, testCase, 0.05);
  return first.every(
    ({ gradients, stepSize }, k) =>
      gradients === 1 && Math.abs(stepSize - second[k].stepSize) <= 1e-6 * Math.abs(stepSize),
  );
}

/** Whether the iterations are epochs whose length grows so fast that a long run would never end. */
export function hasGrowingEpochs(underTest: TheoremUnderTest, testCase: TestCase): boolean {
  const counts = probe(underTest, testCase, 1).map(({ gradients }) => gradients);
  return counts.every((count, k) => k === 0 || count > counts[k - 1]);
}
