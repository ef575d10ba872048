import type { Stream } from '../../src/numerics/random.js';

/** Nested so deep that whoever reads it by recursion runs out of stack. */
const DEEP = 10_000;
const deepList = (): unknown => {
  let inner: unknown = 1;
  for (let i = 0; i < DEEP; i++) inner = [inner];
  return inner;
};

/** What code of an author throws: the command line names its place. */
export const OF_THE_AUTHOR = 'of the author';

/** Names that every object has, or that change what it is. */
const NAMES = ['__proto__', 'constructor', 'toString', 'hasOwnProperty', 'valueOf', '', ' ', 'T', 'k', 'NaN'];

/** What nobody should write, and somebody will. */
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
    throw new TypeError(OF_THE_AUTHOR);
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

function places(value: unknown, path: Path = []): Path[] {
  if (!isOpen(value) || path.length > 6) return [path];
  return [path, ...Object.entries(value).flatMap(([name, part]) => places(part, [...path, name]))];
}

export interface Spoiled {
  readonly value: unknown;
  /** What was done, for who reads a failure. */
  readonly how: string;
}

/** Data with one part of it replaced, left out, or put under another name. */
export function spoiled(value: unknown, random: Stream): Spoiled {
  const all = places(value).slice(1);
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
      return { value: changed(value, path, more), how: `"${name}" beside ${at}: ${told(wrong)}` };
    }
    default:
      return { value: changed(value, path, (name) => [[name, wrong]]), how: `${at}: ${told(wrong)}` };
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
  // As JSON does it: '__proto__' is a name like any other.
  for (const [own, part] of entries)
    Object.defineProperty(copy, own, { value: part, enumerable: true, writable: true, configurable: true });
  return copy;
}

function told(value: unknown): string {
  if (typeof value === 'function' || typeof value === 'symbol' || typeof value === 'bigint') return String(value);
  if (value instanceof Map) return 'a Map';
  try {
    return (JSON.stringify(value) ?? String(value)).slice(0, 60);
  } catch {
    return 'something nested deeply';
  }
}
