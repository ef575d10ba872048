/** Searches for weights at which the tanh network exceeds a certified constant. */

import { expect, it } from 'vitest';
import { tanhNetwork } from '../../scenarios/non-convex/tanh-network.ts';
import type { Objective, Problem } from '../../src/model/problems/problem.ts';
import { plainKernels } from '../../src/numerics/kernels.ts';
import { stream } from '../../src/numerics/random.ts';

/** Two contradicting examples, of the length 5 before they are scaled. */
const ROWS = [
  [3, 4],
  [-3, -4],
];
const STEP = 1e-5;

function gradientOf(objective: Objective) {
  const f = objective.float64(plainKernels);
  return (x: readonly number[]): number[] => {
    const out = new Float64Array(x.length);
    f.gradient(Float64Array.from(x), out);
    return [...out];
  };
}

const distance = (a: number[], b: number[]): number => Math.hypot(...a.map((entry, j) => entry - b[j]));

/** Random hill climbing with restarts. */
function maximize(length: number, f: (x: number[]) => number): number {
  const random = stream('tanh network');
  const climb = (): number => {
    let x = Array.from({ length }, () => random.normal());
    let best = f(x);
    for (let k = 0; k < 500; k++) {
      const size = 10 ** (-2 * random.uniform());
      const trial = x.map((entry) => entry + size * random.normal());
      const value = f(trial);
      if (value > best) [x, best] = [trial, value];
    }
    return best;
  };
  return Math.max(climb(), climb(), climb());
}

it.each([
  [1, 0.5],
  [1, 4],
  [3, 4],
  [2, 40],
])('stays within its constants with %i units and c = %d', (width, c) => {
  const outer = new Array<number>(width).fill(0);
  const problem = tanhNetwork.build({ rows: ROWS, c, outer, inner: outer.map(() => [0, 0]) }) as Problem;
  const { dim, facts, extraConstants } = problem;
  const [first, second] = problem.components!.map(gradientOf);
  const curvature = (pair: number[]): number => {
    const x = pair.slice(0, dim);
    const y = x.map((entry, j) => entry + STEP * pair[dim + j]);
    return distance(first(x), first(y)) / distance(x, y);
  };
  const ratios = {
    smoothness: maximize(2 * dim, curvature) / facts['smooth@each'][0],
    norm: maximize(dim, (x) => Math.hypot(...first(x))) / facts['lipschitz@each'][0],
    entry: maximize(dim, (x) => Math.max(...first(x).map(Math.abs))) / extraConstants!.largestPartial,
    deviation: maximize(dim, (x) => distance(first(x), second(x)) / 2) / Math.sqrt(facts.dissimilarity[0]),
  };
  for (const [name, ratio] of Object.entries(ratios)) {
    expect(ratio, name).toBeLessThanOrEqual(1);
    // The search would refute a third of the constant.
    expect(ratio, name).toBeGreaterThan(1 / 3);
  }
});
