/**
 * Decides from the iterates whether a run shows the class of its column.
 *
 * A Huber function is convex and not strongly convex, but a run that soon reaches its quadratic part is a strongly
 * convex run. So the curvatures are measured where the run goes. A flat or concave coordinate counts only if it holds a
 * share of the error, or else an idle one could be added to any bowl.
 */

import type { Experiment } from '../../../src/engines/reproduce/experiment/experiment.ts';
import type { Method } from '../../../src/model/definitions/method.ts';
import type { Step } from '../../../src/model/definitions/methodContext.ts';
import { losses } from '../../../src/model/problems/oracles/losses.ts';
import { proximal } from '../../../src/model/problems/oracles/proximal.ts';
import { type Problem, partOfProblem } from '../../../src/model/problems/problem.ts';
import { prepare } from '../../../src/model/simulation/run/prepareRuns.ts';
import { buildSetup, factsOf } from '../../../src/model/simulation/setup/buildSetup.ts';
import type { TestCase } from '../../../src/model/simulation/setup/testCase.ts';
import { plainKernels } from '../../../src/numerics/kernels.ts';
import { seededStreams } from '../../../src/numerics/random.ts';
import { floatField, floatsOf } from '../../../src/numerics/spaces/float64.ts';
import { auditProblems } from './auditProblems.ts';

type Point = Float64Array;

/** Prepares the runs of an experiment with a changed step of its method. */
export function withChangedStep({ underTest }: Experiment, change: (step: Step) => Step) {
  const { title, latex, parameters, init } = underTest.theorem.method!;
  const changedInit: Method['init'] = (context, values) => {
    const started = init(context, values);
    const { step, views = {} } = typeof started === 'function' ? { step: started } : started;
    return { step: change(step), views };
  };
  const theorem = { ...underTest.theorem, method: { title, latex, parameters, init: changedInit } };
  return (testCase: TestCase) => prepare({ ...underTest, theorem }, testCase, 'float64');
}

const total = (values: Point): number => values.reduce((sum, value) => sum + value, 0);
const squaredNorm = (x: Point): number => total(x.map((entry) => entry * entry));

/** The gap and the gradient of a problem. Online losses alternate, so the mean of two stands for f. */
function oraclesOf(problem: Problem) {
  const online = partOfProblem(problem, losses);
  const terms = online
    ? [0, 1].map((t) => ({
        value: (x: Point) => Number(online.value(floatField, t, x as never)),
        gradient: (x: Point, out: Point) => online.gradient(floatField, t, x as never, out as never),
      }))
    : [problem.objective!.float64(plainKernels)];
  const minimum = online ? Number(online.best(floatField, 2)) / 2 : problem.minimum!;
  return {
    gap: (x: Point): number => terms.reduce((sum, f) => sum + f.value(x), 0) / terms.length - minimum,
    gradient(x: Point): Point {
      const mean = new Float64Array(x.length);
      const part = new Float64Array(x.length);
      for (const f of terms) {
        f.gradient(x, part);
        plainKernels.addScaled(mean, 1 / terms.length, part);
      }
      return mean;
    },
  };
}

/** The second derivative in each coordinate. All problems of the grid are separable, so these are the eigenvalues. */
function curvaturesAt(gradient: (x: Point) => Point, x: Point): Point {
  const moved = x.map((entry) => entry + 1e-7 * (entry || 1));
  const before = gradient(x);
  return gradient(moved).map((after, j) => (after - before[j]) / (moved[j] - x[j]));
}

/** Returns about 200 evenly spaced iterates of a run. */
export function iteratesOf(experiment: Experiment, testCase: TestCase, dim: number): Point[] {
  const { T } = testCase.parameters;
  const iterates: Point[] = [];
  const recording = withChangedStep(experiment, (step) => (x, k) => {
    if (k % Math.ceil(T / 200) === 0) iterates.push(floatsOf(x).slice(0, dim));
    step(x, k);
  });
  recording(testCase).run(seededStreams(1), [T], true);
  return iterates;
}

/** With kappa <= 2c, the step sizes c/(L*(k + c)) reduce the error by the factor c/k. */
const DECAYING = { c: 16, steps: 40_000 };

/** Tests whether gradient descent with the steps c/k has the rate 1/k of a strongly convex function. */
function isSolvedByDecayingSteps(problem: Problem, L: number, error: (x: Point) => number): boolean {
  const { c, steps } = DECAYING;
  const { gradient } = oraclesOf(problem);
  const x = Float64Array.from(problem.start);
  const initial = error(x);
  for (let k = 0; k < steps; k++) {
    plainKernels.addScaled(x, -c / (L * (k + c)), gradient(x));
    partOfProblem(problem, proximal)?.prox(floatField, x as never, floatField.of(1), x as never);
  }
  return !(error(x) > (initial * c) / steps);
}

/** Lists the ways in which the longest run of an experiment falls short of a class. */
export function classDefects(experiment: Experiment, setting: string): string[] {
  const { underTest, values } = experiment;
  if (!underTest.theorem.method) return ['the theorem computes its own iterates'];
  const [testCase] = auditProblems({ ...experiment, values: values.slice(-1) });
  const setup = buildSetup(underTest, testCase.instance);
  const problem = setup.problem!;
  const { gap, gradient } = oraclesOf(problem);
  const iterates = iteratesOf(experiment, testCase, problem.dim);
  const curvatures = iterates.map((x) => curvaturesAt(gradient, x));
  const steepest = Math.max(...curvatures.map((all) => Math.max(...all)));
  const flattest = Math.min(...curvatures.map((all) => Math.min(...all)));
  // Without smoothness, the first gradient divided by a unit length sets the scale.
  const L =
    factsOf(underTest.library, setup).smooth?.[0] ?? (steepest || Math.sqrt(squaredNorm(gradient(iterates[0]))));

  /** The share of the iterates at which the coordinates with a curvature below the limit hold 1% of the error. */
  const shareBelow = (limit: number, errors: (x: Point) => Point): number =>
    iterates.filter((x, i) => total(errors(x).filter((_, j) => curvatures[i][j] < limit)) > total(errors(x)) / 100)
      .length / iterates.length;
  const squaredPartials = (x: Point): Point => gradient(x).map((partial) => partial * partial);
  const partialGaps = (x: Point): Point =>
    problem.minimizer ? gradient(x).map((partial, j) => partial * (x[j] - problem.minimizer![j])) : squaredPartials(x);

  const isConvex = setting === 'convex';
  const isSublinear = isConvex || setting === 'non-convex';
  const error = isConvex ? gap : (x: Point) => squaredNorm(gradient(x));
  const defects = {
    'the condition number is below 10': setting === 'strongly-convex' && steepest < 9.99 * flattest,
    'most iterates are in a bowl': isSublinear && shareBelow(L / 100, isConvex ? partialGaps : squaredPartials) < 1 / 2,
    'few iterates are in a concave part':
      (setting === 'pl' || setting === 'non-convex') && shareBelow(0, squaredPartials) < 1 / 10,
    'the steps c/k give the rate 1/k': isSublinear && isSolvedByDecayingSteps(problem, L, error),
  };
  return Object.entries(defects).flatMap(([defect, applies]) => (applies ? defect : []));
}

/** The largest partial derivative at the initial point, divided by the smallest. */
export function spreadOfScales({ underTest, casesAt, values }: Experiment): number {
  const problem = buildSetup(underTest, casesAt(values.at(-1)!)[0].instance).problem!;
  const ofExample = underTest.theorem.training && { objective: problem.components![0] };
  const sizes = oraclesOf({ ...problem, ...ofExample })
    .gradient(Float64Array.from(problem.start))
    .map(Math.abs)
    .filter(Boolean);
  return Math.max(...sizes) / Math.min(...sizes);
}
