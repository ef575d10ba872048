/**
 * The problems on which `compareIterates` runs a solver and a method, from the fewest oracles to the most.
 *
 * A method gets the first group on which it can run, so its own calls decide. Adam runs on the noisy gradients alone.
 * ISTA stops there at its call of `prox`, and gets the same gradients with a penalty. A line search calls `value`,
 * which must fit the gradient at every point, so it gets functions without noise. Muon asks for the shapes of its
 * matrices, and gets a tall and a wide one.
 */

import { InstanceError } from '../../common/errors.ts';
import { diagonalQuadratic } from '../../model/problems/functions/diagonalQuadratic.ts';
import { l1Norm } from '../../model/problems/functions/l1Norm.ts';
import { boxSet } from '../../model/problems/functions/sets.ts';
import type { Shape } from '../../model/problems/oracles/matrixShapes.ts';
import type { Problem } from '../../model/problems/problem.ts';
import { seededStreams } from '../../numerics/random.ts';
import { type Oracles, oraclesOf } from '../solvers/plainOracles.ts';

/** The scenarios of the handbook that build the problems without noise. */
export type ComparisonScenarios = Readonly<
  Record<'cubicBowl' | 'rotatedQuadratic', { build(instance: object): Problem }>
>;

export interface ComparisonProblem {
  /** The lines that describe it in a report. */
  readonly description: readonly string[];
  readonly problem: Problem;
  readonly isNoisy?: boolean;
  /** The size of the noise in each coordinate. Default: that of the gradient of {@link NOISY}. */
  readonly scales?: readonly number[];
  /** The factor of the noise in each sample. Default 1. */
  readonly noiseSize?: (sample: number) => number;
}

/** A coordinate that starts at 0 resolves small steps in float32, and one that starts elsewhere shows weight decay. */
const START = [0, 1, 0, -0.5, 0, 0.75];
/** The size of each coordinate of the noisy gradient. The small ones show where an adaptive method adds its epsilon. */
const SCALES = [1, 0.5, 1e-3, 0.1, 1e-7, 1e-5];

const NOISY: ComparisonProblem = {
  description: ['a quadratic with L = 1, and new noise at each new point'],
  problem: { dim: START.length, start: START, facts: {}, objective: diagonalQuadratic(SCALES) },
  isNoisy: true,
};

/**
 * One large gradient reaches a clipping threshold, and makes a second moment fall afterwards, so that a running maximum
 * matters. It would hide small differences, so this is a problem of its own. The odd dimension tests an unrolled loop.
 */
const SPIKED: ComparisonProblem = {
  description: ['a quadratic with L = 1, and noise whose third sample is 10,000 times as large'],
  problem: { dim: 5, start: START.slice(0, 5), facts: {}, objective: diagonalQuadratic(SCALES.slice(0, 5)) },
  isNoisy: true,
  noiseSize: (sample) => (sample === 2 ? 1e4 : 1),
};

/** An orthogonalized step mixes the entries, so they have similar sizes. Implementations treat tall and wide apart. */
function matrixProblem(rows: number, columns: number): ComparisonProblem {
  const dim = rows * columns;
  const scales = Array.from({ length: dim }, (_, j) => 1 - j / (2 * dim));
  const start = scales.map((_, j) => START[j % START.length]);
  const objective = diagonalQuadratic(scales);
  return {
    description: [`a quadratic of ${rows} x ${columns} matrices with L = 1, and new noise at each new point`],
    problem: { dim, start, facts: {}, objective, matrices: [[rows, columns]], showsShapes: true },
    isNoisy: true,
    scales,
  };
}

/**
 * Returns a function whose Hessian varies and one whose Hessian is dense, both with the minimum 0. The points shrink
 * as the curvature `L` grows, so the gradients keep their size.
 */
function exactProblems({ cubicBowl, rotatedQuadratic }: ComparisonScenarios, L: number): ComparisonProblem[] {
  const spectrum = [1, 0.6, 0.35, 0.2, 0.1, 0.05].map((curvature) => curvature * L);
  const start = [0.4, 1, -0.8, -0.5, 0.9, 0.75].map((entry) => entry / L);
  const center = [0.1, -0.2, 0.3, 0.2, -0.1, 0.15].map((entry) => entry / L);
  const reflections = { first: [1, -0.5, 0.7, 0.2, -0.9, 0.4], second: [0.3, 0.8, -0.6, 1, 0.5, -0.2] };
  return [
    {
      description: [`a quadratic with L = ${L} plus a cubic, without noise`],
      problem: cubicBowl.build({ curvatures: spectrum, M: L * L, start }),
    },
    {
      description: [`a quadratic with L = ${L} and a dense Hessian, without noise`],
      problem: rotatedQuadratic.build({ spectrum, ...reflections, center, start }),
    },
  ];
}

/** The minimum of f + h is not known. */
function withPenalty({ description, problem, ...noise }: ComparisonProblem): ComparisonProblem {
  return {
    description: [...description, 'with h = 0.05*|x|_1, whose proximal map your solver gets as prox(x, step)'],
    problem: { ...problem, minimum: undefined, proximal: l1Norm(0.05) },
    ...noise,
  };
}

/** Some coordinates start on the boundary, so the projection matters even if the steps are tiny. */
function withBox({ description, problem, ...noise }: ComparisonProblem): ComparisonProblem {
  const low = problem.start.map((entry, j) => (j % 2 === 0 ? entry : entry - Math.abs(entry) / 2));
  const high = problem.start.map((entry) => entry + 0.25);
  return {
    description: [...description, 'on a box, whose projection your solver gets as prox(x, step)'],
    problem: { ...problem, minimum: undefined, proximal: boxSet(low, high), facts: { constrained: [] } },
    ...noise,
  };
}

/** A line search accepts a first trial step of 1 if L = 1, and has to shorten it if L = 50. */
const vectorGroups = (scenarios: ComparisonScenarios): ComparisonProblem[][] =>
  [[NOISY, SPIKED], [1, 50].flatMap((L) => exactProblems(scenarios, L))].flatMap((group) => [
    group,
    group.map(withPenalty),
    group.map(withBox),
  ]);

/** A tall and a wide matrix. Some implementations of Muon fall back on Adam below four rows or columns. */
const SHAPES = [
  [8, 5],
  [4, 7],
];

/**
 * @param declared - The shape that the method declares. Its numerals are kept.
 * @param given - The shapes that the user asks for.
 * @throws {@link InstanceError} if a given shape is not a declared one.
 */
export function comparisonGroups(
  scenarios: ComparisonScenarios,
  declared?: Shape,
  given?: readonly (readonly number[])[],
): ComparisonProblem[][] {
  const ofMatrices = (given ?? SHAPES).map((sizes) => {
    const [rows, columns] =
      declared?.map((size) => (typeof size === 'number' ? size : sizes[declared.indexOf(size)])) ?? sizes;
    if (given && (rows !== sizes[0] || columns !== sizes[1]))
      throw new InstanceError({
        where: 'shapes',
        problem: `the method is about ${declared!.join(' x ')} matrices, and not ${sizes.join(' x ')}`,
      });
    return matrixProblem(rows, columns);
  });
  return declared || given ? [ofMatrices] : [...vectorGroups(scenarios), ofMatrices];
}

/** The noise that the method got at a point. */
export interface NoiseSample {
  readonly x: readonly number[];
  readonly noise: readonly number[];
}

/** Returns the oracles of a mini-batch f(x) + <noise, x>, whose gradient varies even if the steps are tiny. */
function withNoise(exact: Oracles, noiseAt: (x: number[], isGradient: boolean) => readonly number[]): Oracles {
  return {
    ...exact,
    value: (x) => noiseAt(Array.from(x), false).reduce((sum, entry, j) => sum + entry * x[j], exact.value(x)),
    gradient(x) {
      const gradient = exact.gradient(x);
      const noise = noiseAt(Array.from(x), true);
      return gradient.map((entry, j) => entry + noise[j]);
    },
  };
}

/** Returns the oracles for a run of the method. Each new point gets the next sample, which is added to `samples`. */
export function drawingOracles({ problem, isNoisy, scales = SCALES, noiseSize = () => 1 }: ComparisonProblem) {
  const random = seededStreams('compare iterates').of('sample');
  const samples: NoiseSample[] = [];
  const byPoint = new Map<string, readonly number[]>();
  function noiseAt(x: number[]): readonly number[] {
    const size = noiseSize(byPoint.size);
    const noise = byPoint.getOrInsertComputed(String(x), () => x.map((_, j) => size * scales[j] * random.normal()));
    if (samples.at(-1)?.noise !== noise) samples.push({ x, noise });
    return noise;
  }
  const exact = oraclesOf(problem);
  return { oracles: isNoisy ? withNoise(exact, noiseAt) : exact, samples };
}

/**
 * Returns the oracles for a run of the solver. A point gets the noise that the method got at the nearest point, so a
 * gradient that is only logged changes nothing. If rounding could decide which is nearest, their order does.
 * A value at a new point has the noise of the next gradient.
 */
export function replayingOracles({ problem }: ComparisonProblem, samples: readonly NoiseSample[]): Oracles {
  const exact = oraclesOf(problem);
  let latest = { index: -1, x: [] as number[] };
  function nearestTo(x: number[]): number {
    const distances = samples.map((sample) => sample.x.reduce((sum, entry, j) => sum + Math.abs(entry - x[j]), 0));
    const nearest = distances.reduce((best, distance, i) => (distance < distances[best] ? i : best), 0);
    const next = latest.index + 1;
    return distances[next] <= 2 * distances[nearest] ? next : nearest;
  }
  function noiseAt(x: number[], isGradient: boolean): readonly number[] {
    const isLatest = String(x) === String(latest.x);
    if (!isLatest && !isGradient) return samples[Math.min(latest.index + 1, samples.length - 1)].noise;
    if (!isLatest) latest = { index: nearestTo(x), x };
    return samples[latest.index].noise;
  }
  return samples.length > 0 ? withNoise(exact, noiseAt) : exact;
}
