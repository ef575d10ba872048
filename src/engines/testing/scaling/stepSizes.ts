/** Observes the iterates of a method. A worst-case function for its schedule is built from the step sizes on a line. */

import type { Measure } from '../../../model/definitions/measure.ts';
import { linear } from '../../../model/problems/functions/linear.ts';
import type { ProblemSetup } from '../../../model/problems/problemSetup.ts';
import { prepare } from '../../../model/simulation/run/prepareRuns.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { seededStreams } from '../../../numerics/random.ts';
import { floatField, floatsOf } from '../../../numerics/spaces/float64.ts';

/** Returns the first coordinate of each iterate of one run, on a problem that may be changed first. */
export function firstCoordinates(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  change?: (setup: ProblemSetup) => ProblemSetup,
): number[] {
  const positions: number[] = [];
  const position: Measure = {
    title: 'position',
    symbol: 'position',
    dimension: 'X',
    latex: 'x',
    start: () => ({
      each: (x, k) => {
        positions[k] = floatsOf(x)[0];
      },
      read: (x) => floatField.of(floatsOf(x)[0]),
    }),
  };
  const observed = { ...underTest, theorem: { ...underTest.theorem, measures: [position] } };
  prepare(observed, testCase, 'float64', change).run(seededStreams('step sizes'), [testCase.parameters.T], true);
  return positions;
}

/**
 * Returns the lengths of the steps on f(x) = x_1, or undefined unless all go downhill.
 *
 * @param testCase - Its objective is replaced.
 */
export function measureStepSizes(underTest: TheoremUnderTest, testCase: TestCase): number[] | undefined {
  const onLine = (setup: ProblemSetup): ProblemSetup => {
    const problem = setup.problem!;
    return { ...setup, problem: { ...problem, objective: linear(problem.start.map((_, i) => Number(i === 0))) } };
  };
  const positions = firstCoordinates(underTest, testCase, onLine);
  const steps = positions.slice(1).map((next, k) => positions[k] - next);
  return steps.every((step) => step > 0 && Number.isFinite(step)) ? steps : undefined;
}
