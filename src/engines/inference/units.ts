/**
 * Dimensional analysis for `ask`: up to two symbols, such as L and D, are normalized to 1 before a formula is fitted,
 * and their powers are restored afterwards. A unit is a power of F (function values) times a power of X (distances).
 */

import { literal } from '../../language/ir/build.ts';
import { type Dimension, dimension, isPure, product, pure } from '../../language/ir/dimension.ts';
import { operation, symbolic } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { pow } from '../../numerics/pow.ts';
import type { Symbols } from '../pep/query/symbols.ts';

/** A symbol and its unit. */
export interface Measured {
  readonly name: string;
  readonly unit: Dimension;
}

/** The one or two symbols with independent units that are set to 1 for the regression. */
export class Units {
  readonly names: readonly string[];

  /** @param candidates - The symbols in order of preference. */
  constructor(candidates: readonly Measured[]) {
    const chosen: Measured[] = [];
    for (const candidate of candidates) {
      if (chosen.length === 2 || isPure(candidate.unit)) continue;
      const [first] = chosen;
      if (!first || Math.abs(first.unit.F * candidate.unit.X - first.unit.X * candidate.unit.F) > 1e-9)
        chosen.push(candidate);
    }
    this.chosen = chosen;
    this.names = chosen.map(({ name }) => name);
  }

  private readonly chosen: readonly Measured[];

  /**
   * Returns the product of these symbols that has a given unit, such as L*D^2 for a function value, or undefined if
   * there is none.
   */
  of(unit: Dimension): Expr | undefined {
    const powers = this.powers(unit);
    return powers && productOf(powers.map(([name, exponent]) => [symbolic(name), exponent]));
  }

  /** Evaluates that product at a point. Returns 1 if there is none. */
  sizeOf(unit: Dimension, point: Symbols): number {
    return (this.powers(unit) ?? []).reduce((size, [name, exponent]) => size * pow(point[name], exponent), 1);
  }

  private powers({ F, X }: Dimension): [string, number][] | undefined {
    const [a, b] = this.chosen;
    if (isPure({ F, X })) return [];
    if (!a) return undefined;
    if (!b) {
      const exponent = a.unit.F === 0 ? X / a.unit.X : F / a.unit.F;
      const left = product({ F, X }, a.unit, -exponent);
      return isPure(left) ? [[a.name, exponent]] : undefined;
    }
    const determinant = a.unit.F * b.unit.X - a.unit.X * b.unit.F;
    const exponents = [(F * b.unit.X - X * b.unit.F) / determinant, (X * a.unit.F - F * a.unit.X) / determinant];
    return [a, b]
      .map(({ name }, i) => [name, exponents[i]] as [string, number])
      .filter(([, exponent]) => exponent !== 0);
  }
}

/** Writes a product of powers in the usual form: L*D^2, D/G or sqrt(Delta/L). */
function productOf(factors: readonly (readonly [Expr, number])[]): Expr {
  if (factors.some(([, exponent]) => exponent % 1 !== 0))
    return operation('sqrt', productOf(factors.map(([of, exponent]) => [of, 2 * exponent])));
  const part = (sign: number): Expr | undefined =>
    factors
      .filter(([, exponent]) => Math.sign(exponent) === sign)
      .map(([of, exponent]) => (Math.abs(exponent) === 1 ? of : operation('power', of, Math.abs(exponent))))
      .reduce<Expr | undefined>((all, factor) => (all ? operation('multiply', all, factor) : factor), undefined);
  const above = part(1) ?? literal(1);
  const below = part(-1);
  return below ? operation('divide', above, below) : above;
}

export const unitOf = (text: string | undefined): Dimension => (text === undefined ? pure : dimension(text));
