/** Corrupts a valid input at random. */

import type { Stream } from '../../src/numerics/random.ts';

/** A depth of nesting that overflows the stack of a recursive reader. */
const DEEP = 10_000;
const deepList = (): unknown => {
  let inner: unknown = 1;
  for (let i = 0; i < DEEP; i++) inner = [inner];
  return inner;
};

/** The message of an exception in the user's own code. The command line reports its location. */
export const USER_ERROR = 'of the author';

/** Property names that are special in JavaScript or in formulas. */
const NAMES = ['__proto__', 'constructor', 'toString', 'hasOwnProperty', 'valueOf', '', ' ', 'T', 'k', 'NaN'];

/** Invalid values of many kinds. */
const WRONG: readonly (() => unknown)[] = [
  ...[
    undefined,
    null,
    true,
    false,
    0,
    -1,
    0.5,
    Number.NaN,
    Number.POSITIVE_INFINITY,
    1e308,
    -1e308,
    1e-320,
    2 ** 53,
  ].map((value) => () => value),
  ...NAMES.map((name) => () => name),
  ...[
    '1e308',
    '0..1e9',
    '1..999999999999',
    '(0, 0)',
    '[2, 1]',
    '(',
    'k^k^k^k',
    '1/0',
    'gap <= <= 1',
    'E[',
    'a\nb',
    '{}',
    '*',
  ].map((text) => () => text),
  () => `${'('.repeat(DEEP)}k${')'.repeat(DEEP)}`,
  () => `${'-'.repeat(DEEP)}1`,
  () => '*'.repeat(40),
  () => [],
  () => [[]],
  () => [null],
  () => ({}),
  () => ({ constructor: 1 }),
  () => JSON.parse('{"__proto__": {"x": 1}}'),
  () => Object.create(null),
  deepList,
  () => () => 1,
  () => () => {
    throw new TypeError(USER_ERROR);
  },
  () => new Map([['a', 1]]),
  () => 10n,
  () => Symbol('s'),
];

type Path = readonly (string | number)[];

const isOpen = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' &&
  value !== null &&
  (Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype);

function allPaths(value: unknown, path: Path = []): Path[] {
  if (!isOpen(value) || path.length > 6) return [path];
  return [path, ...Object.entries(value).flatMap(([name, part]) => allPaths(part, [...path, name]))];
}

export interface Corrupted {
  readonly value: unknown;
  /** A description of the change, for the report of a failure. */
  readonly how: string;
}

/** Returns a copy in which one part is replaced, removed or renamed. */
export function corrupt(value: unknown, random: Stream): Corrupted {
  const all = allPaths(value).slice(1);
  const path = all[random.index(all.length)];
  const wrong = WRONG[random.index(WRONG.length)]();
  const at = path.join('.');
  switch (random.index(8)) {
    case 0:
      return { value: changed(value, path, () => []), how: `without ${at}` };
    case 1: {
      const name = NAMES[random.index(NAMES.length)];
      return { value: changed(value, path, (_, part) => [[name, part]]), how: `${at} called "${name}"` };
    }
    case 2: {
      const name = NAMES[random.index(NAMES.length)];
      const more = (own: string, part: unknown): [string, unknown][] => [
        [own, part],
        [name, wrong],
      ];
      return { value: changed(value, path, more), how: `"${name}" beside ${at}: ${describeValue(wrong)}` };
    }
    default:
      return { value: changed(value, path, (name) => [[name, wrong]]), how: `${at}: ${describeValue(wrong)}` };
  }
}

type Change = (name: string, part: unknown) => (readonly [name: string, part: unknown])[];

function changed(value: unknown, [name, ...rest]: Path, change: Change): unknown {
  const entries = Object.entries(value as object).flatMap(([own, part]) => {
    if (own !== name) return [[own, part] as const];
    return rest.length > 0 ? [[own, changed(part, rest, change)] as const] : change(own, part);
  });
  if (Array.isArray(value)) return entries.map(([, part]) => part);
  const copy: Record<string, unknown> = {};
  // As in JSON.parse, '__proto__' is an ordinary key.
  for (const [own, part] of entries)
    Object.defineProperty(copy, own, { value: part, enumerable: true, writable: true, configurable: true });
  return copy;
}

function describeValue(value: unknown): string {
  if (typeof value === 'function' || typeof value === 'symbol' || typeof value === 'bigint') return String(value);
  if (value instanceof Map) return 'a Map';
  try {
    return (JSON.stringify(value) ?? String(value)).slice(0, 60);
  } catch {
    return 'something nested deeply';
  }
}
