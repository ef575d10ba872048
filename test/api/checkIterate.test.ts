/** Tests the comparison of a solver's own iterate with a bound. */
import { describe, expect, it } from 'vitest';
import { checkIterate, Problem, testProblems, theorem } from '../../src/index.js';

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

  it('counts an iterate that is not finite as a violation', () => {
    expect([Number.NaN, Number.POSITIVE_INFINITY].map(verdictAt)).toEqual(['violated', 'violated']);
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
});

describe('testProblems', () => {
  it('asks for free parameters and the horizon, and rejects a stochastic theorem', () => {
    expect(() => testProblems(GD)).toThrow('does not prescribe h');
    expect(() => testProblems(withClaim('gap <= L*D^2/T when k = T'), { set: { h: 1 } })).toThrow(
      'depends on the horizon',
    );
    expect(() => testProblems('sgd/nonconvex-fixed-step')).toThrow('is about the noise');
  });
});
