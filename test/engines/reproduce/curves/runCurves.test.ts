/** Executes the example in the header of runCurves.ts. */
import { expect, it } from 'vitest';
import { Problem } from '../../../../src/api/problem/problem.ts';
import type { Curve } from '../../../../src/engines/reproduce/curves/curve.ts';
import { runCurves } from '../../../../src/engines/reproduce/curves/runCurves.ts';
import { stated } from '../../../support/stated.ts';

function descent(name: string, claim: string): Curve {
  const loaded = stated({ assumes: ['convex', 'smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L', claim });
  return { name, values: {}, named: [], loaded: { ...loaded, displayName: name, isUserTheorem: true } };
}

it('gives the values of the worked example', () => {
  const on = Problem.fromScenario('convex/huber', { L: 1, kink: 1, start: 4 });
  const curves: Curve[] = [
    descent('A', 'gap <= L*D^2/(4*k + 2)'),
    descent('B', 'gap <= L*D^2/(5*k + 2)'),
    { name: 'C', values: {}, named: [], method: ['y = x - ∇f(x)/4', 'x+ = x - ∇f(y)/2'] },
  ];
  const jobs = curves.map((curve) => ({ curve, on, budget: { unit: 'gradients', amount: 4 } as const }));
  const { shared, outcomes } = runCurves(jobs, { runs: 1, seed: 1, axis: 'gradients', maxPoints: 10 });

  expect(shared.name).toBe('gap');
  const rows = outcomes.map(({ plan, measured: { points, status } }) => ({
    T: plan.testCase.parameters.T,
    x: points.map(({ x }) => x),
    value: points.map(({ value }) => value),
    bound: points.map(({ bound }) => bound && Number(bound.toFixed(2))),
    status,
  }));
  const ofDescent = { T: 4, x: [0, 1, 2, 3, 4], value: [3.5, 2.5, 1.5, 0.5, 0] };
  expect(rows).toEqual([
    { ...ofDescent, bound: [8, 2.67, 1.6, 1.14, 0.89], status: 'within bound' },
    { ...ofDescent, bound: [8, 2.29, 1.33, 0.94, 0.73], status: 'bound exceeded' },
    { T: 2, x: [0, 2, 4], value: [3.5, 3, 2.5], bound: [null, null, null], status: 'measured' },
  ]);
  expect(outcomes[1].measured.note).toContain('at k = 1, and a counterexample was confirmed');
});
