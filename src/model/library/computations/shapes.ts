/**
 * Builds a generator of a computation's random inputs (its instances) from ranges that are written as text, such as
 * '[-1, 1]^d'. The types below infer the TypeScript type of an instance from the same text.
 */

import { DefinitionError } from '../../../common/errors.ts';
import { expectSize } from '../../../common/limits.ts';
import { endValue, numberOf, splitList, tableOf } from '../../definitions/parameterRules.ts';
import {
  choice,
  filter,
  type InstanceGenerator,
  integer,
  list,
  positive,
  real,
  record,
} from '../../problems/generators.ts';

/** The union of the items in a list such as '1, 2, 3'. */
type Item<L extends string> = L extends `${infer First}, ${infer Rest}`
  ? Item<First> | Item<Rest>
  : L extends `${infer N extends number}`
    ? N
    : L;
/** The type of a value in a range: a matrix, a vector, one of several options, or a number. */
type Datum<T> = T extends `${string}^(${string})`
  ? number[][]
  : T extends `${string}^${string}`
    ? number[]
    : T extends `{${infer L}}`
      ? Item<L>
      : number;
/** The names of the sizes in a range, such as m and d in '[0, 1]^(m x d)'. */
type Size<T> = T extends `${string}^(${infer M} x ${infer N})` ? M | N : T extends `${string}^${infer N}` ? N : never;

/** The ranges of data, written like those of parameters: `{ d: '1..3', x: '[-1, 1]^d', A: '[0, 1]^(m x d)' }`. */
export type Fields = Readonly<Record<string, string>>;
/** The type of an instance. It omits the sizes, such as d, which are the lengths of its arrays. */
export type Instance<F extends Fields> = { -readonly [K in Exclude<keyof F, Size<F[keyof F]>>]: Datum<F[K]> };

/** Returns the generator of instances, restricted by conditions such as `{ 'x is not 0': ({ x }) => ... }`. */
export function shapeOf<F extends Fields>(
  fields: F,
  only: Readonly<Record<string, (instance: Instance<F>) => boolean>> = {},
): InstanceGenerator<Instance<F>> {
  const split = Object.entries(fields).map(([name, text]) => ({ name, ...tableOf(text) }));
  const sizes = new Set(split.flatMap(({ lengths }) => lengths));
  const data = split
    .filter(({ name }) => !sizes.has(name))
    .map(({ name, item, lengths }) => [
      name,
      lengths.reduceRight((inner, length) => list(length, inner), itemOf(item, name) as InstanceGenerator<unknown>),
    ]);
  const ranges = [...sizes].map((size) => [size, lengthRange(fields, size)]);
  const unfiltered = record(Object.fromEntries(data), Object.fromEntries(ranges)) as unknown as InstanceGenerator<
    Instance<F>
  >;
  return Object.entries(only).reduce((shape, [description, test]) => filter(shape, description, test), unfiltered);
}

/** Returns ranges from which tests can draw the numbers that have no upper limit: '1..8' for '1..inf'. */
export function finiteRanges(fields: Fields = {}): Fields {
  const narrowed = Object.entries(fields).flatMap(([name, text]) => {
    const [, first] = /^(\d+)\.\.(?:inf|∞)$/.exec(text) ?? [];
    if (first) return [[name, `${first}..${Number(first) + 7}`]];
    const [, bracket, low] = /^([[(])(.*),\s*\+?(?:inf|∞)[\])]$/.exec(text) ?? [];
    if (low === undefined) return [];
    const end = endOf(low, name);
    return [[name, end === -Infinity ? '[-10, 10]' : `${bracket}${low}, ${end + 10}]`]];
  });
  return Object.fromEntries(narrowed);
}

function lengthRange(fields: Fields, size: string): [least: number, most: number] {
  const [, low, high] =
    /^(\d+)\.\.(\d+|inf|∞)$/.exec(fields[size] ?? (/^\d+$/.test(size) ? `${size}..${size}` : '')) ??
    reject(size, "a length such as '1..4'", fields[size]);
  return [Number(low), endOf(high, size)];
}

/** @throws {@link InstanceError} if a test could draw an array that is too large. */
export function expectSmallArrays(fields: Fields): void {
  for (const [name, text] of Object.entries(fields)) {
    const entries = tableOf(text).lengths.reduce((product, size) => product * lengthRange(fields, size)[1], 1);
    const advice = "Give each size a symbol, and a smaller range for the tests, as in testRanges: { n: '1..8' }.";
    expectSize(`parameters, ${name}`, 'a test could draw', entries, 'entries in an array', advice);
  }
}

/**
 * Parses the end of a range. It may be infinite in a theorem's hypothesis, though not in a range that tests draw from.
 */
const endOf = (text: string, name: string): number =>
  endValue(text.trim().replace(/^\+/, '').replace('∞', 'inf'), (formula) => numberOf(formula, `instance.${name}`));

function itemOf(text: string, name: string): InstanceGenerator<never> | InstanceGenerator<number> {
  const number = (text: string): number => numberOf(text, `instance.${name}`);
  const [, options] = /^\{(.*)\}$/.exec(text) ?? [];
  if (options) {
    const all = splitList(options).map((option) => option.trim());
    const isOfNumbers = all.every((option) => option.split('/').every((part) => !Number.isNaN(Number(part))));
    return choice(...((isOfNumbers ? all.map(number) : all) as never[]));
  }
  const [, first, last] = /^(-?\d+)\.\.(-?\d+|inf|∞)$/.exec(text) ?? [];
  if (first) return integer(Number(first), endOf(last, name));
  const [, from, ends = '', to] = /^([[(])(.*)([\])])$/.exec(text) ?? [];
  const [low, high] = splitList(ends);
  if (high === undefined) reject(name, "'[-1, 1]', '1..3' or '{a, b}'", text);
  return between(endOf(low, name), endOf(high, name), { low: from === '(', high: to === ')' });
}

/**
 * Generates a number in an interval. A positive interval that spans more than a factor of 10 is sampled log-uniformly.
 */
export function between(
  low: number,
  high: number,
  open: { readonly low: boolean; readonly high: boolean },
): InstanceGenerator<number> {
  const closed = low > 0 && high > 10 * low ? positive(low, high) : real(low, high);
  if (!open.low && !open.high) return closed;
  const isInside = (x: number): boolean => (!open.low || x > low) && (!open.high || x < high);
  return filter(closed, `a number in ${open.low ? '(' : '['}${low}, ${high}${open.high ? ')' : ']'}`, isInside);
}

function reject(name: string, expected: string, received = 'nothing'): never {
  throw new DefinitionError({ where: `computation, instance.${name}`, expected, received: `"${received}"` });
}
