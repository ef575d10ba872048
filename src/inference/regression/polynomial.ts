import { made, number, power } from '../../language/untyped/astBuilders.js';
import type { Tree } from '../../language/untyped/tree.js';

/** A product of powers with a whole coefficient, which is not 0. */
export interface PolynomialTerm {
  /** Exponents by the position of each letter. */
  readonly powers: readonly number[];
  readonly weight: number;
}

const degree = ({ powers }: PolynomialTerm): number => powers.reduce((sum, power) => sum + power, 0);

/** A quotient as papers write it: with signs as they are below the line mostly +, and no line above 1. */
export function quotientOf(
  letters: readonly Tree[],
  above: readonly PolynomialTerm[],
  below: readonly PolynomialTerm[],
): Tree {
  const rising = below.reduce((sum, { weight }) => sum + Math.sign(weight), 0);
  const sign = (rising || below[0].weight) < 0 ? -1 : 1;
  const [N, D] = [above, below].map((terms) => sumOf(letters, terms, sign));
  return D.is === 'number' && D.name === '1' ? N : made('/', N, D);
}

/** Terms with a plus first, and among them those with most letters. */
function sumOf(letters: readonly Tree[], terms: readonly PolynomialTerm[], sign: number): Tree {
  const sorted = terms
    .map(({ powers, weight }) => ({ powers, weight: sign * weight }))
    .sort((a, b) => Number(b.weight > 0) - Number(a.weight > 0) || degree(b) - degree(a));
  const [first, ...others] = sorted;
  const begun = first.weight < 0 ? made('negative', productOf(letters, first)) : productOf(letters, first);
  return others.reduce((sum, term) => made(term.weight < 0 ? '-' : '+', sum, productOf(letters, term)), begun);
}

/** A term without its sign. */
function productOf(letters: readonly Tree[], { powers, weight }: PolynomialTerm): Tree {
  const factors = powers.flatMap((exponent, i) =>
    exponent === 0 ? [] : [exponent === 1 ? letters[i] : power(letters[i], exponent)],
  );
  const size = Math.abs(weight);
  return [...(size === 1 && factors.length > 0 ? [] : [number(size)]), ...factors].reduce((a, b) => made('*', a, b));
}
