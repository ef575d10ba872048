import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fitGrowth, fitSum, type GrowingValues } from '../../../src/engines/inference/regression/growth.ts';
import type { Samples } from '../../../src/engines/inference/regression/samples.ts';
import { FormulaFinder } from '../../../src/engines/inference/regression/symbolicRegression.ts';
import { asOneRate, tidied, withoutCanceled } from '../../../src/engines/inference/regression/tidy.ts';
import { valuesAt } from '../../../src/engines/inference/regression/trees.ts';
import { parseFormula } from '../../../src/language/check/formula.ts';
import { formulaText } from '../../../src/language/print/formula.ts';

/** Values of h and m. Each is used with two horizons. */
const samplePoints = Array.from({ length: 9 }, (_, i) => [0.1 + ((0.37 * i) % 0.9), 0.05 + ((0.23 * i) % 0.5)]);
const points = samplePoints.flatMap(([h, m], i) => [1 + (i % 5), 2 + ((i + 1) % 4)].map((k) => [k, h, m]));
const fresh = [
  [7, 0.33, 0.21],
  [3, 0.91, 0.44],
  [11, 0.52, 0.07],
];

const variables = ['k', 'h', 'm'];
const samplesOf = (formula: string): Samples => ({
  variables,
  points,
  values: valuesAt(parseFormula(formula), variables, points),
});

/** Returns the formula that is inferred from the values of a given one. */
const foundFor = (formula: string): string | undefined => {
  const found = new FormulaFinder(samplesOf(formula)).formula();
  return found && formulaText(tidied(found.tree));
};

describe('FormulaFinder', () => {
  it.each([
    ['1/(4*k*h + 2)', '1/(4*k*h + 2)'],
    ['2/(k^2 + 5*k + 2)', '2/(k^2 + 5*k + 2)'],
    ['sqrt(h/(k + 1))', 'sqrt(h/(k + 1))'],
    ['((1 - m)/(1 + m))^(2*k)', '((1 - m)/(m + 1))^(2*k)'],
    ['((2 + h^2*m - 3*h*m)/(2 + h*m))^k', '((h^2*m + 2 - 3*h*m)/(h*m + 2))^k'],
  ])('finds %s from its values alone', (formula, found) => {
    expect(foundFor(formula)).toBe(found);
  });

  it('finds nothing where there is no short formula', () => {
    expect(foundFor('cos(3*k + h)*exp(m)')).toBeUndefined();
  });

  it('returns a formula that holds at new points, for any generating formula', async () => {
    const letter = fc.constantFrom('k', 'h', 'm', '1', '2');
    const sign = fc.constantFrom('+', '*', '/');
    const formulas = fc.tuple(letter, sign, letter, sign, letter, sign, letter);
    await fc.assert(
      fc.property(formulas, ([a, s, b, t, c, u, d]) => {
        const formula = `(${a} ${s} ${b}) ${t} (${c} ${u} ${d})`;
        const found = new FormulaFinder(samplesOf(formula)).formula();
        const wanted = valuesAt(parseFormula(formula), variables, fresh);
        const got = valuesAt(found!.tree, variables, fresh);
        got.forEach((value, i) => expect(Math.abs(value / wanted[i] - 1)).toBeLessThan(1e-6));
      }),
      { numRuns: 12 },
    );
  });
});

describe('a formula with a factor', () => {
  it('is found where the factor is a fraction that no short formula has', () => {
    const found = new FormulaFinder(samplesOf('49/400*(k/(k + h))^k/(k + m)')).multiple();
    const wanted = valuesAt(parseFormula('49/400*(k/(k + h))^k/(k + m)'), variables, fresh);
    const got = valuesAt(found!.tree, variables, fresh);
    got.forEach((value, i) => expect(value / wanted[i]).toBeCloseTo(1, 9));
  });
});

describe('k first', () => {
  const rowsOf = (value: (k: number, h: number, m: number) => number): GrowingValues[] =>
    samplePoints.map(([h, m]) => ({ at: [h, m], values: [1, 2, 3, 4].map((k) => ({ k, value: value(k, h, m) })) }));

  it('finds a value whose inverse grows geometrically', () => {
    const value = (k: number, h: number, m: number): number => m / (m - 1 + (1 - m * h) ** (-2 * k));
    const got = valuesAt(fitGrowth(['h', 'm'], rowsOf(value))!.tree, variables, fresh);
    fresh.forEach(([k, h, m], i) => expect(got[i] / value(k, h, m)).toBeCloseTo(1, 9));
  });

  it('finds the terms of a mean', () => {
    const term = (j: number, h: number): number => j / (j * h + 1);
    const mean = (k: number, h: number): number =>
      Array.from({ length: k }, (_, j) => term(j, h) / k).reduce((a, b) => a + b);
    const found = fitSum(['h', 'm'], rowsOf(mean), 'S')!;
    expect([found.tree, found.term].map((tree) => formulaText(tree))).toEqual(['S/k', 'k/(k*h + 1)']);
  });
});

describe('asOneRate', () => {
  it('takes a shared exponent out of a maximum, and no other', () => {
    expect(formulaText(asOneRate(parseFormula('max(abs(h - 1)^k, (1 - m)^k)'))!)).toMatch(/^max\(.*, \|1 - m\|\)\^k$/);
    expect(asOneRate(parseFormula('max(h^k, m^(2*k))'))).toBeUndefined();
    expect(asOneRate(parseFormula('max(k, m^k)'))).toBeUndefined();
  });
});

describe('withoutCanceled', () => {
  it.each([
    ['s*k/(D^2*(k*m + L)^2)*D^2', 's*k/(k*m + L)^2'],
    ['s*k/(D*(k*m + L)^2)*D^2', 's*k/(D*(k*m + L)^2)*D^2'],
  ])('removes D from %s only if it cancels', (formula, expected) => {
    expect(formulaText(withoutCanceled(parseFormula(formula), 'D'))).toBe(expected);
  });
});

describe('tidied', () => {
  it.each([
    ['L*D^2*(1/(4*k*h + 2))', 'L*D^2/(4*k*h + 2)'],
    ['((1 - mu/L)/(1 + mu/L))^(2*k)*D^2', '((L - mu)/(L + mu))^(2*k)*D^2'],
    ['(h^2)^k', 'h^(2*k)'],
    ['L*D^2*(2/4)/k', 'L*D^2/(2*k)'],
  ])('writes %s as a paper does', (formula, written) => {
    expect(formulaText(tidied(parseFormula(formula)))).toBe(written);
  });
});
