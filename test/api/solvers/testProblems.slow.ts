/** Tests that the problems for a user's solver expose a subtle bug, and raise no false alarm. */
import { describe, expect, it } from 'vitest';
import { checkIterate, oracles, type TestProblem, testProblems } from '../../../src/index.ts';
import { oneIn } from '../../support/tiers.ts';

/** FISTA. The faulty version takes its momentum from the extrapolated point instead of the previous iterate. */
function fista(problem: TestProblem, steps: number, isFaulty: boolean): readonly number[] {
  const { gradient, prox } = oracles(problem);
  const { L } = problem.constants;
  let x = problem.start;
  let y = problem.start;
  let t = 1;
  for (let k = 0; k < steps; k++) {
    const slope = gradient(y);
    const previous = isFaulty ? y : x;
    const nextT = (1 + Math.sqrt(1 + 4 * t * t)) / 2;
    x = prox(
      y.map((entry, i) => entry - slope[i] / L),
      1 / L,
    );
    y = x.map((entry, i) => entry + ((t - 1) / nextT) * (entry - previous[i]));
    t = nextT;
  }
  return x;
}

describe.each(oneIn(3, ['momentum/nesterov-convex', 'composite/fista']))('the problems of %s', (id) => {
  const problems = testProblems(id, { count: 30 });
  const failures = (k: number, isFaulty: boolean, claimIndex?: number): TestProblem[] =>
    problems.filter((problem) => {
      const iterates = [fista(problem, k, isFaulty)];
      return checkIterate(id, { problem, k, iterates, claimIndex }).verdict !== 'holds';
    });

  it.each([1, 10, 200])('pass the correct FISTA at k = %i', (k) => {
    expect(failures(k, false)).toEqual([]);
  });

  // By its PEP, the faulty version satisfies the first bound of nesterov-convex up to k = 10.
  it.each([11, 20])('refute the faulty FISTA at k = %i', (k) => {
    expect(failures(k, true, 0)[0]?.origin).toContain('worst case');
  });
});
