/** Tests that a correct solver passes if it works in place or in float32. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type GeneratedProblem, problems } from '../../../src/fast-check.ts';
import { checkIterate, loadTheorem, Problem } from '../../../src/index.ts';
import { explainIterate } from '../../../src/output/format/iterate.ts';

const ISTA = 'composite/proximal-gradient-convex';
const STEPS = 10;
const composite = problems(ISTA);

function istaInPlace(problem: GeneratedProblem, x: number[] | Float32Array): number[] {
  const { eta = 1 / problem.L } = problem.constants;
  for (let k = 0; k < STEPS; k++) {
    for (const [i, entry] of problem.gradient(x).entries()) x[i] -= eta * entry;
    Object.assign(x, problem.prox(x, eta));
  }
  return [...x];
}

it.each([
  ['on the initial point itself', (start: number[]) => start],
  ['in float32', (start: number[]) => Float32Array.from(start)],
])('accepts a correct solver that works %s', async (_, toArray) => {
  const passes = (problem: GeneratedProblem): boolean =>
    checkIterate(ISTA, { problem, k: STEPS, iterates: [istaInPlace(problem, toArray(problem.start))] }).passed;
  await fc.assert(fc.property(composite, passes), { numRuns: 300 });
});

it('draws the same problems after a solver has changed them', async () => {
  const draw = () => fc.sample(composite, { numRuns: 30 });
  const before = JSON.stringify(await draw());
  for (const { start, minimizer = [] } of await draw()) for (const x of [start, minimizer]) Object.assign(x, [7]);
  expect(JSON.stringify(await draw())).toBe(before);
});

it('tolerates infeasibility only of the size of a rounding error', async () => {
  const problem = (await fc.sample(composite, { numRuns: 500 })).find(
    ({ scenario, dimension }) => scenario === 'convex/square-on-simplex' && dimension > 2,
  )!;
  const solution = istaInPlace(problem, problem.start);
  const claimAt = (x: number[]) => checkIterate(ISTA, { problem, k: STEPS, iterates: [x] }).claims[0];
  const outside = { verdict: 'violated', reason: expect.stringContaining('outside the feasible set') };
  expect(claimAt(solution.map((entry) => Math.fround(entry + 1e-7))).verdict).toBe('holds');
  expect(claimAt(solution.map((entry) => entry + 1e-7))).toMatchObject(outside);
  expect(claimAt(solution.map((entry) => Math.fround(entry + 1e-4)))).toMatchObject(outside);
});

it("prints the solver's iterate next to that of the theorem's method", () => {
  const descent = loadTheorem('gd/convex-last-iterate-exact');
  const problem = { ...Problem.fromScenario('convex/huber', { L: 1, kink: 1 / 8, start: 1 }), set: { h: 1 } };
  const result = checkIterate(descent, { problem, k: 3, iterates: [[0.75]] });
  expect(result.iterates).toEqual({ solver: [0.75], method: [0.625] });
  expect(explainIterate(result, descent)).toMatch(/your solver +x_3 = 0.75\n +the method +x_3 = 0.625/);
});
