/** Executes the example in the header of program.ts. */
import { expect, it } from 'vitest';
import { CertificateWriter } from '../../../../src/engines/proofs/search/certificate.ts';
import { Program, parametersOf } from '../../../../src/engines/proofs/search/program.ts';
import { removeUnits } from '../../../../src/engines/proofs/search/units.ts';
import { exactly } from '../../../../src/numerics/exact/rational.ts';
import { descentForms } from '../workedExamples.ts';

/** Builds the program with L = 1, and with the given degree in h of the squared vectors. */
function build(liftInH: number) {
  const forms = descentForms();
  removeUnits(forms);
  const lift = new Map(parametersOf(forms).map((h) => [h, liftInH]));
  const program = new Program(forms, { time: 0, timeLift: 0, extra: new Map(), lift, fixed: [] });
  const problem = program.build(() => {});
  const [step] = program.layouts;
  return { program, problem, step, orders: program.squares.get(step)!.map(({ rows }) => rows.length) };
}

it('gives the values of the worked example', () => {
  const { program, problem, step, orders } = build(0);
  expect(program.layouts.map(({ keys, monomialCount }) => `${monomialCount}*${keys.size}`)).toEqual([
    '3*5',
    '3*4',
    '3*2',
  ]);
  expect(program.size).toBe(33);
  expect(program.lyapunov.map((powers) => powers.flat().length)).toEqual([1, 3]);
  expect(step.inequalities.map(({ of }) => program.multipliers.get(of)!.length)).toEqual([3, 3]);
  expect(orders).toEqual([2, 2, 2, 1, 1, 1]);

  // The inequalities of the header are 2/L times those that a proof names, so p = q = h.
  expect(problem.solve(true)).toBeUndefined();
  expect(new CertificateWriter(program, problem).write()).toMatchObject({
    invariant: '|x_k - x*|^2 <= D^2',
    step: { 'interpolation(x*, x_k)': '2*h/L', 'interpolation(x_k, x*)': '2*h/L' },
  });
});

it('converts h and 2*h - h^2 to the Bernstein basis', () => {
  const { step } = build(0);
  const convert = (coefficients: readonly number[]) => {
    const form = coefficients.map((value, power) => ({ key: 0, exponents: [power], value: exactly(value) }));
    return Object.fromEntries(step.bernstein(form, [2]));
  };
  expect(convert([0, 1])).toEqual({ 1: exactly(1), 2: exactly(1) });
  expect(convert([0, 2, -1])).toEqual({ 1: exactly(2), 2: exactly(1) });
});

it('has one matrix of twice the order for each group of vectors if the lift is 1', () => {
  expect(build(1).orders).toEqual([4, 2]);
});
