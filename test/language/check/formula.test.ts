import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FormulaError } from '../../../src/common/errors.ts';
import { parseFormula } from '../../../src/language/check/formula.ts';
import { compile, freeSymbols, isAffine } from '../../../src/language/ir/formula.ts';
import { type Arithmetic, float64, precise } from '../../../src/numerics/arithmetic.ts';

const scope = (values: Record<string, number>, A: Arithmetic<unknown>) =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, A.of(value)]));

describe('compile', () => {
  const formulas = [
    'L*D^2 / (4*k*h + 2)',
    'max(abs(1 - h), D/(1 + D))^k * L',
    'sqrt(D^2 + L) - log(1 + k)*exp(-h)',
    'kl(h/2, (1 + h)/4) + mod(k, 3) - floor(D) + ceil(D)',
    'tanh(k*D - h) + nu2(k)',
  ];

  it('gives the same number in float64 and in many digits', async () => {
    const positive = fc.double({ min: 0.01, max: 1, noNaN: true });
    await fc.assert(
      fc.property(
        fc.constantFrom(...formulas),
        fc.record({ L: positive, D: positive, h: positive, k: fc.integer({ min: 1, max: 9 }) }),
        (text, values) => {
          const fast = compile(parseFormula(text), float64)(values);
          const exact = precise.toNumber(
            compile(parseFormula(text), precise)(scope(values, precise as never) as never),
          );
          expect(Math.abs(fast - exact)).toBeLessThanOrEqual(1e-13 * Math.max(1, Math.abs(exact)));
        },
      ),
    );
  });

  it('counts how often 2 divides a number', () => {
    expect([1, 2, 3, 12, 64, 0.5].map((k) => compile(parseFormula('nu2(k)'), float64)({ k }))).toEqual([
      0, 1, 0, 2, 6, 0,
    ]);
  });

  it('takes 0.1 in a formula as one tenth', () => {
    expect(compile(parseFormula('10 * 0.1 == 1'), precise)({}).toNumber()).toBe(1);
    expect(compile(parseFormula('x*10 == 1'), precise)({ x: precise.of(0.1) }).toNumber()).toBe(0);
  });

  it('reads 1/2*x as (1/2)*x, and chains of comparisons as their conjunction', () => {
    expect(compile(parseFormula('1/2*x'), float64)({ x: 4 })).toBe(2);
    expect(compile(parseFormula('0 < x <= 1'), float64)({ x: 1 })).toBe(1);
    expect(compile(parseFormula('0 < x <= 1'), float64)({ x: 0 })).toBe(0);
  });

  it('names an unknown symbol and the available ones', () => {
    expect(() => compile(parseFormula('Lf * D', 'theorem a'), float64)({ L: 1, D: 2 })).toThrow(
      /theorem a: .*"Lf" a value in "Lf \* D".*Known here: D, L\./,
    );
  });

  it.each([
    ['L * (D', /"\)" to close the bracket/],
    ['gamma(3, 4)', /gamma/],
    ['mod(k)', /mod takes 2 arguments/],
    ['f(x) - 1', /f\(x\)/],
    ['|x0 - x*|', /"x\*" is not defined/],
    ['sum_{j=1}^{k} j', /cannot be used here/],
    ['L D/2 k', /a\/\(b\*c\)/],
  ])('rejects %s', (text, complaint) => {
    expect(() => compile(parseFormula(text), float64)).toThrow(FormulaError);
    expect(() => compile(parseFormula(text), float64)).toThrow(complaint);
  });
});

describe('symbolsOf', () => {
  it('lists free symbols once, without functions and constants', () => {
    expect(freeSymbols(parseFormula('max(L, mu) * L * pi + log(D)'))).toEqual(['L', 'mu', 'D']);
  });
});

describe('isAffine', () => {
  it.each([
    ['2*x + y/L - 1', true],
    ['x^2', false],
    ['x*y', false],
    ['sqrt(x)', false],
    ['L^2 * x', true],
    ['1/x', false],
  ])('%s: %s', (text, expected) => {
    expect(isAffine(parseFormula(text), new Set(['x', 'y']))).toBe(expected);
  });
});
