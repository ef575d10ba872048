/** Tests the comparison of a solver's own iterate with a bound. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkIterate, Problem, testProblems, theorem } from '../../../src/index.ts';
import { runDetails } from '../../support/runDetails.ts';

const GD = 'gd/convex-last-iterate-exact';
// Gradient descent attains the bound 1/14 on this function at x_3 = 4/7 (Drori and Teboulle, 2014).
const problem = { ...Problem.fromScenario('convex/huber', { L: 1, kink: 1 / 7, start: 1 }), set: { h: 1 } };
const verdictAt = (x: number): string => checkIterate(GD, { problem, k: 3, iterates: [[x]] }).verdict;
const withClaim = (claim: string, method = 'x+ = x - ∇f(x)/L') =>
  theorem({ assumes: ['convex', 'smooth(L)', 'minimizer'], method, parameters: { h: '(0, 1]' }, claim });

describe('checkIterate', () => {
  it('allows for rounding in float64 and in float32, but not for more', () => {
    expect(verdictAt(4 / 7 + 1e-15)).toBe('holds');
    expect(verdictAt(Math.fround(4 / 7 + 1e-6))).toBe('holds');
    expect(verdictAt(4 / 7 + 1e-5)).toBe('violated');
  });

  it('tests every iterate, and reports the first bad one', () => {
    const firstBad = (...points: number[]) => checkIterate(GD, { problem, k: 3, iterates: points.map((x) => [x]) });
    expect(firstBad(1e6, 1e6, 0)).toMatchObject({ verdict: 'violated', k: 1, iterates: { solver: [1e6] } });
    expect(firstBad(1e6, 0)).toMatchObject({ verdict: 'violated', k: 2 });
    for (const last of [1e30, Number.NaN]) expect(firstBad(0, 1, last)).toMatchObject({ verdict: 'violated', k: 2 });
  });

  it('counts an iterate that is not finite as a violation', () => {
    expect([Number.NaN, Number.POSITIVE_INFINITY].map(verdictAt)).toEqual(['violated', 'violated']);
  });

  it('ignores a NaN after the last iteration to which the claim applies', () => {
    const options = { problem, k: 2, iterates: [[0], [Number.NaN]] };
    expect(checkIterate(withClaim('gap <= L*D^2 when k <= 1'), options).verdict).toBe('holds');
    expect(checkIterate(withClaim('gap <= L*D^2 when k <= 2'), options).verdict).toBe('violated');
  });

  it('needs all iterates for a claim about the best one', () => {
    const best = withClaim('min_{j <= k} |∇f(x_j)|^2 <= L^2*D^2/100');
    expect(() => checkIterate(best, { problem, k: 2, iterates: [[1]] })).toThrow('depends on earlier iterates');
    expect(checkIterate(best, { problem, k: 2, iterates: [[0], [1]] }).verdict).toBe('holds');
    expect(checkIterate(best, { problem, k: 2, iterates: [[1], [1]] }).verdict).toBe('violated');
  });

  it("rejects a claim about the method's other variables, and an iteration to which no claim applies", () => {
    const ahead = withClaim('f(y) - f* <= L*D^2', 'x+ = y - ∇f(y)/L; y+ = x+ + (x+ - x)/2');
    expect(() => checkIterate(ahead, { problem, k: 1, iterates: [[0]] })).toThrow(
      'variables of the method other than x',
    );
    const late = withClaim('gap <= L*D^2/k when k >= 5');
    expect(() => checkIterate(late, { problem, k: 1, iterates: [[0]] })).toThrow('does not apply at k = 1');
  });

  it('lets fast-check discard a problem outside the condition, but not a wrong iteration', async () => {
    async function skips(claim: string): Promise<number> {
      const subject = withClaim(claim);
      const passes = (x: number): boolean => checkIterate(subject, { problem, k: 1, iterates: [[x]] }).passed;
      return (await runDetails(fc.property(fc.constant(0), passes), { numRuns: 1, maxSkipsPerRun: 0 })).numSkips;
    }
    expect(await skips('gap <= L*D^2 when h < 1')).toBe(1);
    expect(await skips('gap <= L*D^2 when k >= 5')).toBe(0);
  });
});

describe('testProblems', () => {
  it('draws the free parameters and the horizon, unless they are given', () => {
    const atHorizon = withClaim('gap <= L*D^2/T when k = T');
    const drawn = testProblems(atHorizon, { count: 10 }).filter(({ origin }) => origin === 'random');
    for (const name of ['h', 'T']) expect(new Set(drawn.map(({ set }) => set[name])).size).toBeGreaterThan(2);
    const set = { h: 0.123, T: 7 };
    const simpler = testProblems(atHorizon, { set, simplerThan: { ...problem, set } });
    expect(simpler.length).toBeGreaterThan(0);
    for (const candidate of simpler) expect(candidate.set).toEqual(set);
  });
});
