/**
 * Computes the picture next to a theorem's plot: the objective with a run on it, its spectrum, or the communication
 * graph.
 */

import { maxOf } from '../../common/arrays.ts';
import { UnsupportedError } from '../../common/errors.ts';
import type { Network, Problem } from '../../model/problems/problem.ts';
import type { ProblemSetup } from '../../model/problems/problemSetup.ts';
import { methodParameters } from '../../model/simulation/run/methodParameters.ts';
import { buildSetup } from '../../model/simulation/setup/buildSetup.ts';
import { interpretFloat } from '../../model/simulation/setup/interpret.ts';
import { scopeOf } from '../../model/simulation/setup/symbolValues.ts';
import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { sharedArena } from '../../numerics/arena.ts';
import { plainKernels } from '../../numerics/kernels.ts';
import { seededStreams } from '../../numerics/random.ts';
import { floatField, floatsOf } from '../../numerics/spaces/float64.ts';

/** A picture of a test case, as plain data. */
export type Picture = Curve | Plane | Spectrum | Graph | Iterates;

/** A function of one variable, minus its minimum, and runs on it. */
export interface Curve {
  readonly kind: 'curve';
  readonly from: number;
  readonly to: number;
  /** Evenly spaced from `from` to `to`; null where the function is infinite. */
  readonly values: readonly (number | null)[];
  readonly minimizer?: number;
  /** The iterates of each run. `heights` has the gaps of the first run. A value that overflows is null. */
  readonly runs: readonly (readonly (number | null)[])[];
  readonly heights: readonly (number | null)[];
}

/** A function of two variables, and one run on it. */
export interface Plane {
  readonly kind: 'plane';
  readonly x: readonly [from: number, to: number];
  readonly y: readonly [from: number, to: number];
  /** The gaps on a grid, row by row from the lowest y. */
  readonly values: readonly (readonly (number | null)[])[];
  readonly minimizer?: readonly number[];
  readonly run: readonly (readonly (number | null)[])[];
}

/** The eigenvalues of a quadratic, with the initial and the final error along each eigenvector. */
export interface Spectrum {
  readonly kind: 'spectrum';
  readonly curvatures: readonly number[];
  readonly start: readonly number[];
  readonly end: readonly (number | null)[];
}

/** The first iterates of an online method in one variable, whose loss changes in each round. */
export interface Iterates {
  readonly kind: 'iterates';
  readonly run: readonly (number | null)[];
  /** The fixed points with the smallest and the largest total loss, if the feasible set is bounded. */
  readonly best?: number;
  readonly worst?: number;
}

/** A communication graph with its mixing weights. */
export interface Graph {
  readonly kind: 'graph';
  readonly nodes: number;
  readonly edges: readonly (readonly [from: number, to: number, weight: number])[];
}

/** The number of sample points of a curve. */
const SAMPLES = 121;
const GRID = 33;
/** The number of iterations that are shown. */
const STEPS = 120;
/** The number of rounds of an online method that are shown. With more, a period could not be seen. */
const ROUNDS = 24;
/** The number of runs of a stochastic method that are shown. */
const RUNS = 24;
/** The largest number of eigenvalues that a picture can separate. */
const CURVATURES = 40;
/** The largest half-width of a picture, in initial distances. A run that diverges leaves the picture. */
const REACH = 2;
const MARGIN = 1.12;
/** The half-width of a picture of stochastic runs, in median distances. */
const WIDE = 3;

/**
 * Returns the picture of a test case. A function of three or more variables has one only if it is a diagonal quadratic.
 */
export function pictureOf(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  seed: number,
  isRandom: boolean,
): Picture | undefined {
  const setup = buildSetup(underTest, testCase.instance);
  const { problem, network } = setup;
  if (network) return graphOf(network);
  if (problem?.dim === 1 && problem.facts['online-losses']) {
    const run = pathOf(underTest, testCase, setup, { seed, run: 0 }).slice(0, ROUNDS + 1);
    if (run.length > 1)
      return { kind: 'iterates', run: run.map(([x]) => finite(x)), ...extremePoints(problem, testCase.parameters.T) };
  }
  if (!problem?.objective) return undefined;
  if (problem.dim === 1) {
    const paths = Array.from({ length: isRandom ? RUNS : 1 }, (_, run) =>
      pathOf(underTest, testCase, setup, { seed, run }),
    );
    const curve = curveOf(problem, paths);
    // A theorem about a recursion alone has the zero function as its objective.
    return curve.values.every((value) => value === 0) ? undefined : curve;
  }
  const path = (): number[][] => pathOf(underTest, testCase, setup, { seed, run: 0 });
  if (problem.dim === 2) return planeOf(problem, path());
  const { diagonal } = problem.objective;
  if (!diagonal || problem.dim > CURVATURES) return undefined;
  const away = (x: readonly number[]): (number | null)[] => x.map((xi, i) => finite(xi - diagonal.center[i]));
  return {
    kind: 'spectrum',
    curvatures: diagonal.spectrum,
    start: away(problem.start) as number[],
    end: away(path().at(-1)!),
  };
}

/** Returns the iterates of one run, or only the initial point if the theorem has a custom computation. */
function pathOf(
  underTest: TheoremUnderTest,
  testCase: TestCase,
  setup: ProblemSetup,
  { seed, run }: { readonly seed: number; readonly run: number },
): number[][] {
  const { theorem, id } = underTest;
  const { start } = setup.problem!;
  const steps = Math.min(STEPS, testCase.parameters.T ?? 0);
  if (!theorem.method || theorem.computation || steps === 0) return [[...start]];
  const { method } = theorem;
  const parameters = methodParameters(
    method,
    theorem.methodArguments,
    scopeOf(underTest, testCase, setup, floatField),
    floatField,
  );
  const arena = sharedArena();
  return arena.during(() => {
    const { space, oracle, vectorFrom } = interpretFloat(setup, arena);
    const x = vectorFrom(start);
    const streams = seededStreams(seed, id, JSON.stringify(testCase), run);
    const started = method.init({ space, oracle, start: vectorFrom(start), streams }, parameters as never);
    const step = typeof started === 'function' ? started : started.step;
    const points = [Array.from(floatsOf(x))];
    for (let k = 0; k < steps; k++) {
      step(x, k);
      points.push(Array.from(floatsOf(x)));
    }
    return points;
  });
}

/** Returns the function x -> f(x) - f*. An unknown minimum counts as 0. */
function heightOf({ objective, proximal, minimum = 0 }: Problem): (x: readonly number[]) => number | null {
  const f = objective!.float64(plainKernels);
  return (x) => {
    const smooth = f.value(plainKernels.copyIn(x));
    const other = proximal ? floatField.toNumber(proximal.value(floatField, x.map(floatField.of))) : 0;
    return finite(smooth + other - minimum);
  };
}

function curveOf(problem: Problem, paths: readonly (readonly number[])[][]): Curve {
  const height = heightOf(problem);
  const minimizer = problem.minimizer?.[0];
  const points = paths.map((path) => path.map(([x]) => x));
  const [from, to] = (paths.length > 1 ? spreadOf : rangeOf)(points.flat(), problem.start[0], minimizer);
  const values = spread(from, to, SAMPLES).map((x) => height([x]));
  return {
    kind: 'curve',
    from,
    to,
    values,
    minimizer,
    runs: points.map((path) => path.map(finite)),
    heights: points[0].map((x) => (Number.isFinite(x) ? height([x]) : null)),
  };
}

function planeOf(problem: Problem, path: readonly (readonly number[])[]): Plane {
  const height = heightOf(problem);
  const { start, minimizer } = problem;
  const sides = [0, 1].map((i) =>
    rangeOf(
      path.map((point) => point[i]),
      start[i],
      minimizer?.[i],
    ),
  );
  // Both axes have the same scale, so that gradients appear orthogonal to the contours.
  const width = maxOf(sides.map(([from, to]) => to - from));
  const [x, y] = sides.map(([from, to]) => {
    const middle = (from + to) / 2;
    return [middle - width / 2, middle + width / 2] as const;
  });
  return {
    kind: 'plane',
    x,
    y,
    minimizer,
    values: spread(...y, GRID).map((yi) => spread(...x, GRID).map((xi) => height([xi, yi]))),
    run: path.map((point) => point.map(finite)),
  };
}

/** Compares the total losses on a grid of the feasible interval. */
function extremePoints({ start, facts, losses, proximal }: Problem, rounds: number): Pick<Iterates, 'best' | 'worst'> {
  const [diameter] = facts['bounded-set'] ?? [];
  if (!diameter || !losses || !proximal) return {};
  const totalAt = (x: number): number => {
    const point = [floatField.of(x)];
    let total = floatField.toNumber(proximal.value(floatField, point));
    for (let t = 0; t < rounds; t++) total += floatField.toNumber(losses.value(floatField, t, point));
    return total;
  };
  const feasible = spread(start[0] - diameter, start[0] + diameter, SAMPLES)
    .map((x) => ({ x, total: totalAt(x) }))
    .filter(({ total }) => Number.isFinite(total))
    .sort((a, b) => a.total - b.total);
  const best = feasible.at(0);
  const worst = feasible.at(-1);
  return best && worst && best.total < worst.total ? { best: best.x, worst: worst.x } : {};
}

function graphOf({ nodes, weights }: Network): Graph {
  const edges = weights.flatMap((row, i) =>
    row.flatMap((weight, j) => (j > i && weight !== 0 ? [[i, j, weight] as const] : [])),
  );
  return { kind: 'graph', nodes, edges };
}

/** Returns an interval around the minimizer that contains the initial point and the iterates near it. */
function rangeOf(points: readonly number[], start: number, minimizer: number | undefined): [number, number] {
  const middle = minimizer ?? start;
  const distances = points.filter(Number.isFinite).map((x) => Math.abs(x - middle));
  const began = Math.abs(start - middle);
  const most = began > 0 ? REACH * began : Number.POSITIVE_INFINITY;
  const reach = Math.min(most, Math.max(began, maxOf(distances))) * MARGIN || 1;
  return [middle - reach, middle + reach];
}

/** Returns an interval that contains most iterates of stochastic runs, which may end further away than they start. */
function spreadOf(points: readonly number[], start: number, minimizer = start): [number, number] {
  const distances = points.map((x) => Math.abs(x - minimizer)).sort((a, b) => a - b);
  const reach = Math.max(Math.abs(start - minimizer), WIDE * distances[distances.length >> 1]) * MARGIN || 1;
  return [minimizer - reach, minimizer + reach];
}

function spread(from: number, to: number, count: number): number[] {
  return Array.from({ length: count }, (_, i) => from + ((to - from) * i) / (count - 1));
}

const finite = (x: number): number | null => (Number.isFinite(x) ? x : null);

/** Like {@link pictureOf}, but returns undefined if the problem does not support an oracle that the method needs. */
export function pictureIfAny(...args: Parameters<typeof pictureOf>): Picture | undefined {
  try {
    return pictureOf(...args);
  } catch (error) {
    if (error instanceof UnsupportedError) return undefined;
    throw error;
  }
}
