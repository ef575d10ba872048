import { describe, expect, it } from 'vitest';
import { boxLeastSquares } from '../../../../scenarios/convex/box-least-squares.ts';
import { squareOnSimplex } from '../../../../scenarios/convex/square-on-simplex.ts';
import { linearlyMinimizable } from '../../../../src/model/library/assumptions/composite.ts';
import type { Problem } from '../../../../src/model/problems/problem.ts';
import { testAssumption } from '../../../../src/model/simulation/cases/validateScenario.ts';
import { stream } from '../../../../src/numerics/random.ts';

const random = () => stream('audits');
const box = boxLeastSquares.build({
  rows: [[1, 2]],
  face: [1, 0],
  interior: [0, 0.5],
  multipliers: [1, 1],
  start: [0, 0],
});

describe('the audit of linear minimization', () => {
  it('accepts the corners of the box and of the simplex', () => {
    for (const problem of [box, squareOnSimplex.build({ L: 1, n: 5 })])
      expect(testAssumption(linearlyMinimizable, { problem }, [], random(), '')).toBeUndefined();
  });

  it('refutes a corner that is not the lowest, and a point outside', () => {
    const opposite: Problem = {
      ...box,
      linearMinimizer(A, g, out) {
        box.linearMinimizer!(A, g.map(A.neg), out);
      },
    };
    expect(testAssumption(linearlyMinimizable, { problem: opposite }, [], random(), '')).toMatch(
      /at its claimed minimizer/,
    );
    const outside: Problem = { ...box, linearMinimizer: (A, _g, out) => out.fill(A.of(2)) };
    expect(testAssumption(linearlyMinimizable, { problem: outside }, [], random(), '')).toMatch(/not feasible/);
  });
});
