import { UnsupportedError } from '../../common/errors.js';
import { sharedArena } from '../../numerics/arena.js';
import { plainKernels } from '../../numerics/kernels.js';
import { seededStreams } from '../../numerics/random.js';
import { floatsOf } from '../../numerics/spaces/float64.js';
import type { Network, Problem } from '../../problems/problem.js';
import type { World } from '../../problems/problemSetup.js';
import { buildWorld, floatField, type Subject, scopeOf, type Trial } from '../../simulation/experiment.js';
import { interpretFloat } from '../../simulation/interpret.js';
import { methodParameters } from '../../simulation/trajectory.js';

/** What a theorem is about at one point, as plain data: the function with the steps on it, its curvatures, or the network. */
export type Picture = Curve | Plane | Spectrum | Graph;

/** A function of one variable, minus its minimum, and runs on it. */
export interface Curve {
  readonly kind: 'curve';
  readonly from: number;
  readonly to: number;
  /** Evenly spaced from `from` to `to`; null where the function is infinite. */
  readonly values: readonly (number | null)[];
  readonly minimizer?: number;
  /** Points x_0, x_1, ... of each run, and the heights of the first one; points that left the range of doubles are null. */
  readonly runs: readonly (readonly (number | null)[])[];
  readonly heights: readonly (number | null)[];
}

/** A function of two variables from above, and one run on it. */
export interface Plane {
  readonly kind: 'plane';
  readonly x: readonly [from: number, to: number];
  readonly y: readonly [from: number, to: number];
  /** Row by row, from the lowest y up: heights above the minimum. */
  readonly values: readonly (readonly (number | null)[])[];
  readonly minimizer?: readonly number[];
  readonly run: readonly (readonly (number | null)[])[];
}

/** The curvatures of a quadratic, and how far the start and the last point are off along each. */
export interface Spectrum {
  readonly kind: 'spectrum';
  readonly curvatures: readonly number[];
  readonly start: readonly number[];
  readonly end: readonly (number | null)[];
}

/** Nodes that average with their neighbours, by these weights. */
export interface Graph {
  readonly kind: 'graph';
  readonly nodes: number;
  readonly edges: readonly (readonly [from: number, to: number, weight: number])[];
}

/** Points of a curve, and of each side of a plane. */
const SAMPLES = 121;
const GRID = 33;
/** Steps that are shown: later ones lie on each other. */
const STEPS = 120;
/** Runs of a random method that are shown on one function. */
const RUNS = 24;
/** Most curvatures that can be told apart. */
const CURVATURES = 40;
/** How far beyond the start a picture goes, in distances of the start: a run that diverges soon leaves it. */
const REACH = 2;
const MARGIN = 1.12;
/** Medians of the distance that a picture of random runs goes. */
const WIDE = 3;

/** The picture of a trial; nothing where there is none to draw, as for functions of three variables that are not quadratic. */
export function pictureOf(about: Subject, trial: Trial, seed: number, isRandom: boolean): Picture | undefined {
  const world = buildWorld(about, trial.instance);
  const { objective: problem, network } = world;
  if (network) return graphOf(network);
  if (!problem?.objective) return undefined;
  if (problem.dim === 1) {
    const paths = Array.from({ length: isRandom ? RUNS : 1 }, (_, run) => pathOf(about, trial, world, { seed, run }));
    const curve = curveOf(problem, paths);
    // Theorems about a recursion alone have the function 0.
    return curve.values.every((value) => value === 0) ? undefined : curve;
  }
  const path = (): number[][] => pathOf(about, trial, world, { seed, run: 0 });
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

/** The points of one run of the method; the start alone where a theorem brings its own experiment. */
function pathOf(
  about: Subject,
  trial: Trial,
  world: World,
  { seed, run }: { readonly seed: number; readonly run: number },
): number[][] {
  const { theorem, id } = about;
  const { start } = world.objective!;
  const steps = Math.min(STEPS, trial.parameters.T ?? 0);
  if (!theorem.method || theorem.observe || steps === 0) return [[...start]];
  const { method } = theorem;
  const parameters = methodParameters(method, theorem.with, scopeOf(about, trial, world, floatField), floatField);
  const arena = sharedArena();
  return arena.during(() => {
    const { space, oracle, place } = interpretFloat(world, arena);
    const x = place(start);
    const streams = seededStreams(seed, id, JSON.stringify(trial), run);
    const started = method.init({ space, oracle, start: place(start), streams }, parameters as never);
    const step = typeof started === 'function' ? started : started.step;
    const points = [Array.from(floatsOf(x))];
    for (let k = 0; k < steps; k++) {
      step(x, k);
      points.push(Array.from(floatsOf(x)));
    }
    return points;
  });
}

/** Heights above the minimum; above the lowest point seen where it is not known. */
function heightOf({ objective, proximal, minimum = 0 }: Problem): (x: readonly number[]) => number | null {
  const f = objective!.float64(plainKernels);
  return (x) => {
    const smooth = f.value(plainKernels.place(x));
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
    ...{ from, to, values, minimizer },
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
  // One scale for both axes: steps are seen to go down the steepest slope.
  const width = Math.max(...sides.map(([from, to]) => to - from));
  const [x, y] = sides.map(([from, to]) => {
    const middle = (from + to) / 2;
    return [middle - width / 2, middle + width / 2] as const;
  });
  return {
    kind: 'plane',
    ...{ x, y, minimizer },
    values: spread(...y, GRID).map((yi) => spread(...x, GRID).map((xi) => height([xi, yi]))),
    run: path.map((point) => point.map(finite)),
  };
}

function graphOf({ nodes, weights }: Network): Graph {
  const edges = weights.flatMap((row, i) =>
    row.flatMap((weight, j) => (j > i && weight !== 0 ? [[i, j, weight] as const] : [])),
  );
  return { kind: 'graph', nodes, edges };
}

/** From one end to the other of what is shown: centred on the minimizer, as wide as the start and what stays near it. */
function rangeOf(points: readonly number[], start: number, minimizer: number | undefined): [number, number] {
  const middle = minimizer ?? start;
  const distances = points.filter(Number.isFinite).map((x) => Math.abs(x - middle));
  const began = Math.abs(start - middle);
  const most = began > 0 ? REACH * began : Number.POSITIVE_INFINITY;
  const reach = Math.min(most, Math.max(began, ...distances)) * MARGIN || 1;
  return [middle - reach, middle + reach];
}

/** The same for random runs, which may stay further off than they began: most of their points are seen. */
function spreadOf(points: readonly number[], start: number, minimizer = start): [number, number] {
  const distances = points.map((x) => Math.abs(x - minimizer)).sort((a, b) => a - b);
  const reach = Math.max(Math.abs(start - minimizer), WIDE * distances[distances.length >> 1]) * MARGIN || 1;
  return [minimizer - reach, minimizer + reach];
}

function spread(from: number, to: number, count: number): number[] {
  return Array.from({ length: count }, (_, i) => from + ((to - from) * i) / (count - 1));
}

const finite = (x: number): number | null => (Number.isFinite(x) ? x : null);

/** The picture, or nothing where a problem refuses what is asked of it. */
export function pictureIfAny(...asked: Parameters<typeof pictureOf>): Picture | undefined {
  try {
    return pictureOf(...asked);
  } catch (error) {
    if (error instanceof UnsupportedError) return undefined;
    throw error;
  }
}
