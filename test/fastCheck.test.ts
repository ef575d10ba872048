import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { arbitrary, type GeneratedProblem } from '../src/fastCheck.js';
import { theorem } from '../src/index.js';

const length = (x: readonly number[]): number => Math.hypot(...x);
const minus = (x: readonly number[], y: readonly number[], c = 1): number[] => x.map((entry, i) => entry - c * y[i]);

/** The gap after k steps of gradient descent with steps 1/L. */
function gapAfter(steps: number, { start, constants: { L }, value, gradient, minimum }: GeneratedProblem): number {
  let x = start;
  for (let k = 0; k < steps; k++) x = minus(x, gradient(x), 1 / L);
  return value(x) - minimum!;
}

/** Drori and Teboulle 2014, as a property: `c` is 4 in their bound. */
const isBounded = (c: number) =>
  fc.property(arbitrary('convex/huber'), fc.integer({ min: 1, max: 20 }), (problem, k) => {
    const D = length(minus(problem.start, problem.minimizer!));
    expect(gapAfter(k, problem)).toBeLessThanOrEqual((problem.constants.L * D ** 2 * (1 + 1e-9)) / (c * k + 2) + 1e-12);
  });

describe('problems for fast-check', () => {
  it('keep a bound that holds', () => {
    fc.assert(isBounded(4));
  });

  it('break one that does not, and name the smallest', () => {
    expect(() => fc.assert(isBounded(8))).toThrow(/Counterexample: \[convex\/huber \{"L":.*\},\d+\]/);
  });

  it('know their gradients and constants', () => {
    fc.assert(
      fc.property(arbitrary('strongly-convex/quadratic'), ({ constants, minimizer, gradient, dimension, start }) => {
        expect(length(gradient(minimizer!))).toBeLessThanOrEqual(1e-9);
        expect(start).toHaveLength(dimension);
        expect(constants.mu).toBeLessThanOrEqual(constants.L);
      }),
    );
  });

  it('satisfy given assumptions, or those of a theorem', () => {
    const mine = theorem({
      assumes: ['convex', 'smooth(M)', 'minimizer'],
      method: 'x+ = x - ∇f(x)/M',
      claim: 'gap <= M*D^2',
    });
    for (const source of [mine, mine.assumptions])
      fc.assert(
        fc.property(arbitrary(source), ({ constants: { M, D }, gradient, start }) => {
          expect(length(gradient(start))).toBeLessThanOrEqual(M * D * (1 + 1e-9) + 1e-9);
        }),
        { numRuns: 20, seed: 1 },
      );
  });

  it('are functions: others are refused', () => {
    expect(() => arbitrary('noise/gaussian')).toThrow('generates the noise, not the objective');
    expect(() => arbitrary('convex/hubber')).toThrow(/convex\/huber/);
  });
});
