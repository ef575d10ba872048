import { requirement } from '../../problems/assumption.js';
import { read } from './parser.js';
import { shape, type Tree } from './tree.js';

const CONVEX = /^(strongly-)?convex$/;

/**
 * Letters of functions that are convex by what a theorem assumes: f itself, others, and sums of these.
 *
 * @param made      functions that are made of others
 * @param positive  numbers that a sum may multiply them with
 */
export function convexFunctions(
  assumes: readonly string[],
  made: Readonly<Record<string, string>>,
  positive: ReadonlySet<string>,
): ReadonlySet<string> {
  const known = new Set(
    assumes.map(requirement).flatMap(({ property, subject }) => (CONVEX.test(property) ? subject || 'f' : [])),
  );
  const isPositive = ({ is, args, name = '' }: Tree): boolean =>
    is === 'number' || (is === 'name' && positive.has(name)) || (/^[+*/]$/.test(is) && args.every(isPositive));
  const isConvex = ({ is, args, name = '' }: Tree): boolean => {
    const [a, b] = args;
    if (is === '+') return isConvex(a) && isConvex(b);
    if (is === '*') return (isPositive(a) && isConvex(b)) || (isPositive(b) && isConvex(a));
    return is === '/' ? isConvex(a) && isPositive(b) : is === 'call' && known.has(name);
  };
  for (const [letter, text] of Object.entries(made)) {
    if (isConvex(read(text))) known.add(letter);
    else known.delete(letter);
  }
  return known;
}

/** The p of a Bregman divergence p(a) - p(b) - <∇p(b), a - b>, which is never negative where p is convex. */
export function divergenceIn({ is, args }: Tree): string | undefined {
  const [values, slope] = args;
  if (is !== '-' || values.is !== '-' || slope.is !== 'inner') return undefined;
  const [above, below] = values.args;
  const [gradient, way] = slope.args;
  const { name } = below;
  const isOne =
    [above, below].every((one) => one.is === 'call' && one.name === name && !one.index) &&
    gradient.is === 'gradient' &&
    gradient.name === name &&
    way.is === '-' &&
    [gradient.args[0], way.args[1]].every((one) => shape(one) === shape(below.args[0])) &&
    shape(way.args[0]) === shape(above.args[0]);
  return isOne ? name : undefined;
}
