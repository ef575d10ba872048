/** Executes the example in the header of run.ts. */
import { expect, it } from 'vitest';
import type { Stage } from '../../../../src/engines/proofs/checker/obligation.ts';
import type { Basis, ProofVector } from '../../../../src/engines/proofs/checker/space.ts';
import { distanceClaim, obligationOf, STEP } from '../workedExamples.ts';

/** Runs the heavy-ball method. The unknown vectors get the given letters in the order in which they appear. */
function heavyBall(stage: Stage, letters: readonly string[]) {
  const method = ['m+ = beta*m + ∇f(x)', 'x+ = x - eta*m+'];
  const statement = distanceClaim({ method, parameters: { beta: '(0, 1)', eta: '(0, 1]' } });
  const { obligation, names } = obligationOf(statement, stage);
  const [run] = obligation.runs;
  const seen = new Set<Basis>();
  const show = (vector: ProofVector) =>
    Object.fromEntries(
      [...vector].map(([basis, weight]) => [letters[[...seen.add(basis)].indexOf(basis)], names.text(weight)]),
    );
  return { run, show, read: (text: string) => show(run.vector(obligation.parse(text), obligation.environment())) };
}

it('gives the values of the worked example from an arbitrary state', () => {
  const { run, show, read } = heavyBall(STEP, ['x*', 'u', 'v', 'g', 'w']);
  expect(read('x_k')).toEqual({ 'x*': '1', u: '1' });
  expect(read('m_k')).toEqual({ v: '1' });
  expect(read('m_{k+1}')).toEqual({ v: 'beta', g: '1' });
  expect(read('x_{k+1}')).toEqual({ 'x*': '1', u: '1', v: '-beta*eta', g: '-eta' });
  expect(read('x_{k-1}')).toEqual({ 'x*': '1', u: '1', w: '1' });
  const calls = run.iteration(0).calls.map(({ point, answer }) => [show(point), show(answer)]);
  expect(calls).toEqual([[read('x_k'), { g: '1' }]]);
});

it('gives the values of the worked example from the initial point', () => {
  const { read } = heavyBall({ kind: 'start', k: 0 }, ['x*', 'u_0', 'g']);
  expect(read('x_k')).toEqual({ 'x*': '1', u_0: '1' });
  expect(read('m_k')).toEqual({});
  expect(read('m_{k+1}')).toEqual({ g: '1' });
  expect(read('x_{k+1}')).toEqual({ 'x*': '1', u_0: '1', g: '-eta' });
});
