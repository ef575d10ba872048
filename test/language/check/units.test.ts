import { describe, expect, it } from 'vitest';
import { parseFormula } from '../../../src/language/check/formula.ts';
import { unitsOf as unitsOfTree } from '../../../src/language/check/units.ts';

const unitsOf = (text: string, symbols: Record<string, string>) => unitsOfTree(parseFormula(text), symbols);

describe('unitsOf', () => {
  const symbols = { L: 'F/X^2', D: 'X', eta: 'X^2/F', k: '1', mu: 'F/X^2', G: 'F/X' };

  it.each([
    ['L*D^2/(4*eta*L*k + 2)', { F: 1, X: 0 }],
    ['G*D/sqrt(k)', { F: 1, X: 0 }],
    ['(1 - mu/L)^k * D', { F: 0, X: 1 }],
    ['sqrt(L*mu)', { F: 1, X: -2 }],
    ['max(D, D*k)', { F: 0, X: 1 }],
    ['pi*square(D)', { F: 0, X: 2 }],
    ['min(G, Infinity)', { F: 1, X: -1 }],
    ['sign(L - mu)*D', { F: 0, X: 1 }],
    ['D^max(1, 2)', { F: 0, X: 2 }],
    ['0^k + 0*L', 'zero'],
  ])('computes the unit of %s', (text, expected) => {
    expect(unitsOf(text, symbols)).toEqual(expected);
  });

  it.each([
    ['L + D', 'the terms have different units: F/X^2 for "L" and X for "D"'],
    ['G*D + L*D', '"L*D" may be missing a factor D'],
    ['exp(-eta)', 'the argument of exp must be a pure number'],
    ['L^k', 'the base of a varying exponent must be a pure number'],
    ['2^D', 'an exponent must be a pure number'],
    ['D/0', 'this divides by 0'],
    ['?*D', 'a formula with ? has no unit'],
    ['L*toString', 'gives "toString" a value'],
  ])('refuses %s', (text, complaint) => {
    expect(() => unitsOf(text, symbols)).toThrow(complaint);
  });

  it('lets zero stand for any dimension', () => {
    expect(unitsOf('max(0, D)', symbols)).toEqual({ F: 0, X: 1 });
  });
});
