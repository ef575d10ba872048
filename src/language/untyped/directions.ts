import { BIG, COMPARISONS, isPoint, parts, type Tree } from './tree.js';

/** An 'upper' bound stays true when it grows, a 'lower' one when it shrinks; `exact` ones are counts or values. */
export type BoundDirection = 'upper' | 'lower' | 'exact';

/** Letters that are known by themselves. */
const KNOWN = /^(f|k|n|pi|Infinity)$/;

/** The constants that conditions speak of, in the order of the text, and what each of them bounds. */
export function directionsIn(conditions: readonly Tree[]): Readonly<Record<string, BoundDirection>> {
  const names = conditions.flatMap((tree) => {
    const all = parts(tree);
    const indices = new Set(
      all.flatMap(({ index = [] }) => index.flatMap((one) => parts(one).map(({ name }) => name))),
    );
    return all
      .filter(({ is, name = '' }) => is === 'name' && !isPoint(name) && !KNOWN.test(name) && !indices.has(name))
      .sort((a, b) => a.from - b.from)
      .map(({ name }) => name!);
  });
  return Object.fromEntries([...new Set(names)].map((name) => [name, directionOf(name, conditions)]));
}

/** What a letter does to a value when it grows: 1 where that grows, too, -1 where it shrinks, 0 where that is not clear. */
type Growth = 1 | -1 | 0 | undefined;

const opposite = (a: Growth): Growth => a && (-a as Growth);
const joined = (a: Growth, b: Growth): Growth => (a === undefined || a === b ? b : b === undefined ? a : 0);

function directionOf(letter: string, conditions: readonly Tree[]): BoundDirection {
  const room = conditions.map((tree) => roomIn(tree, letter)).reduce(joined);
  return room ? (room > 0 ? 'upper' : 'lower') : 'exact';
}

/** What a letter does to the room that a condition leaves. */
function roomIn({ is, args }: Tree, letter: string): Growth {
  if (!COMPARISONS.has(is))
    return is === 'and' ? joined(roomIn(args[0], letter), roomIn(args[1], letter)) : roomIn(args[0], letter);
  const [left, right] = args.map((side) => growth(side, letter));
  const room = /^>/.test(is) ? joined(left, opposite(right)) : joined(opposite(left), right);
  return is === '=' && room !== undefined ? 0 : room;
}

/** Of products, quotients and powers of what is not negative. */
function growth({ is, args, name }: Tree, letter: string): Growth {
  if (is === 'name') return name === letter ? 1 : undefined;
  const [a, b] = args.map((arg) => growth(arg, letter));
  if (is === '+' || is === '*') return joined(a, b);
  if (is === '-' || is === '/') return joined(a, opposite(b));
  if (is === 'negative') return opposite(a);
  if (is === 'E' || BIG.has(is)) return a;
  if ((is === '^' && b === undefined) || (is === 'call' && /^(sqrt|exp|log)$/.test(name ?? ''))) return a;
  return args.every((_, i) => [a, b][i] === undefined) ? undefined : 0;
}
