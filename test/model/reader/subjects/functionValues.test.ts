import { all, create } from 'mathjs/number';
import { describe, expect, it } from 'vitest';
import type { Problem } from '../../../../src/model/problems/problem.ts';
import { parseDefinitions } from '../../../../src/model/reader/methodLines/trees.ts';
import { OwnFunction } from '../../../../src/model/reader/subjects/customFunction.ts';
import { precise } from '../../../../src/numerics/arithmetic.ts';
import { plainKernels } from '../../../../src/numerics/kernels.ts';
import type { Field } from '../../../../src/numerics/spaces/space.ts';
import { expectClose } from '../../../support/expectClose.ts';
import { expectAgreement } from '../../problems/functions/expectAgreement.ts';

const math = create(all);

type Values = Readonly<Record<string, number | readonly number[]>>;

function piece(text: string, dim = 1, values: Values = {}) {
  const ranges = Object.entries(values).map(([name, value]) => [
    name,
    typeof value === 'number' ? '[-9, 9]' : '[-9, 9]^d',
  ]);
  const parameters = { ...Object.fromEntries(ranges), ...(dim > 1 && { d: `${dim}..${dim}` }) };
  const own = new OwnFunction(
    { fields: parseDefinitions({ 'f(x)': text }, String), where: {}, parameters, hypotheses: parameters },
    String,
  );
  return (own.scenario.build({ ...values, x0: Array(dim).fill(0) } as never) as Problem).objective!;
}

function gradientOf(text: string, x: readonly number[], values?: Values): number[] {
  const out = new Float64Array(x.length);
  piece(text, x.length, values).float64(plainKernels).gradient(Float64Array.from(x), out);
  return [...out];
}

describe('a function that is given by a formula', () => {
  it.each([
    'log(1 + exp(-x))',
    'a*x^2/2 + cos(x)',
    'sqrt(1 + x^2)',
    'x^3/(1 + x^2)',
    'sin(x)^2 - 2^x',
    'cosh(x/2)',
    'tanh(3*x)',
    'x*exp(-x^2/2)',
    'acos(x/3)',
    'acosh(2 + x)',
  ])('has the derivative that mathjs gives %s', (text) => {
    for (const x of [-0.7, 0.31, 1.9]) {
      const expected: number = math.derivative(text, 'x').evaluate({ x, a: 1.7 });
      expectClose(gradientOf(text, [x], { a: 1.7 })[0], expected, { scale: Math.abs(expected) + 1 });
    }
  });

  it.each([
    ['sum_i lambda_i*x_i^2/2', { lambda: [2, 0.5] }],
    ['|x - c|^2', { c: [1, -1] }],
    ['log(1 + exp(-<a, x>)) + |x|_1', { a: [1, 3] }],
    ['max(x_1, 2*x_2) + |x|_inf', {}],
    ['(x_1*x_2 - 1)^2/2', {}],
    ['sum_{i<d} (x_{i+1} - x_i)^2 + mean_i x_i', {}],
    ['x_1 if x_1 > x_2 else x_2^3', {}],
    ['kl(x_1, 1 - x_2) + mod(x_1, 3) + log2(x_2)', {}],
  ] as const)('agrees in float64 and in high precision: %s', (text, values) => {
    expectAgreement(piece(text, 2, values), [0.4, 0.7], 10);
  });

  it('has a subgradient at a kink', () => {
    expect(gradientOf('|x|', [0])).toEqual([0]);
    expect(gradientOf('|x - 1| + |x|^2', [1, 1])).toEqual([2, 2]);
    expect(gradientOf('max(x, -x)', [0])).toEqual([1]);
  });

  it('keeps a decimal constant exact in high precision', () => {
    const A = precise as unknown as Field;
    const { value } = piece('x/10').inArithmetic!(A);
    expect(String(value([A.of(1)]))).toBe('0.1');
  });
});
