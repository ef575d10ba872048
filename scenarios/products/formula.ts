/** Prints a product with its numbers, so that a counterexample can be checked by hand. */
import { type HalfLine, piecewiseQuadratic } from 'boundlab/functions';
import type { Coefficients } from './coefficients.ts';
import type { Family } from './families.ts';
import type { Term } from './terms.ts';

/** The symbol of each coefficient in which the components can differ. */
const SYMBOLS = { weight: 'w', tilt: 'b' };

const formatNumber = (value: number): string => String(Number(value.toPrecision(6)));

export function formatProduct({ varies }: Family, { variable = 'x', formula = '' }: Term): string {
  const name = varies.length > 0 ? 'f_i' : 'f';
  const weight = varies.includes('weight') ? `${SYMBOLS.weight}_i*` : '';
  const tilt = varies.includes('tilt') ? ` + ${SYMBOLS.tilt}_i*${variable}_1` : '';
  return `${name}(x) = ${weight}sum_j c_j*phi(${variable}_j)${tilt} ${formula}`.trim();
}

/** Returns the value of each symbol of the formula. */
export function listSymbols(
  { varies }: Family,
  { sides, spectrum, groups, term }: Coefficients,
): Record<string, unknown> {
  const components = groups.flatMap((group) => Array.from({ length: group.size }, () => group));
  const lists = varies.map((name) => [SYMBOLS[name], components.map((component) => component[name])]);
  return { c: spectrum, ...Object.fromEntries(lists), ...term.symbols, 'phi(u)': formatPiece(...sides) };
}

/** Lists the polynomials of phi from left to right, and merges equal neighbors. */
function formatPiece(right: HalfLine, left: HalfLine): string {
  const polynomials = [...formatSide(left, -1).reverse(), ...formatSide(right, 1)];
  const ends = [...left.knots.map((u) => -u).reverse(), 0, ...right.knots];
  const intervals = polynomials
    .map((polynomial, i) => ({ polynomial, end: ends.at(i) }))
    .filter(({ end }, i) => end !== ends[i - 1]);
  return intervals
    .filter(({ polynomial }, i) => polynomial !== intervals[i + 1]?.polynomial)
    .map(({ polynomial, end }) => (end === undefined ? polynomial : `${polynomial} if u <= ${formatNumber(end)}`))
    .join(', else ');
}

function formatSide(side: HalfLine, sign: 1 | -1): string[] {
  const phi = piecewiseQuadratic(side);
  return [0, ...side.knots].map((from, i) => {
    const slope = i === 0 ? (side.slope ?? 0) : phi.slope(from);
    const variable = i === 0 ? 'u' : `(u ${sign > 0 ? '-' : '+'} ${formatNumber(from)})`;
    return formatSum([
      [phi.value(from), ''],
      [sign * slope, variable],
      [side.curvatures[i], `${variable}^2/2`],
    ]);
  });
}

/** Prints a linear combination without its zero terms and its factors 1. An empty text stands for a constant. */
function formatSum(terms: readonly (readonly [coefficient: number, text: string])[]): string {
  const texts = terms
    .filter(([coefficient]) => coefficient !== 0)
    .map(([coefficient, text]) => formatNumber(coefficient) + (text && `*${text}`))
    .map((text) => text.replace(/^(-?)1\*/, '$1'));
  return texts.join(' + ').replaceAll('+ -', '- ') || '0';
}
