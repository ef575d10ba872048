/**
 * Generators of the data of test problems. Each wraps an "arbitrary" (a random generator of the library fast-check),
 * and can also validate, perturb and shrink its values.
 */

import * as fc from 'fast-check';
import { DefinitionError, formatValue, InstanceError } from '../../common/errors.ts';
import { drawOne } from '../../numerics/draws.ts';
import type { Stream } from '../../numerics/random.ts';

/**
 * Describes the instances of a scenario: plain JSON that can be drawn, validated, perturbed by the search, shrunk and
 * stored. Named sizes let several lists have the same length.
 */
export interface InstanceGenerator<T> {
  /** The structure of the data, from which the interactive page builds its controls. */
  readonly form: GeneratorForm;
  /** The default of `Problem.fromScenario`, which may be far larger than the values that tests draw. */
  readonly typical?: T;
  /**
   * Returns a fast-check arbitrary that favors the ends of ranges.
   * @internal
   */
  draw(sizes: Sizes): fc.Arbitrary<T>;
  /**
   * Validates a value, and records the lengths of its lists in `sizes`. With `beyond`, lists may be longer, and numbers
   * may lie outside their range on the same side of 0.
   *
   * @throws InstanceError with the path of the first invalid entry.
   */
  check(value: unknown, path: string, sizes: Record<string, number>, beyond?: boolean): void;
  /**
   * If the data are drawn from only a part of the ranges for which a theorem is claimed, this returns the generator of
   * the full ranges. It is used only to validate.
   */
  readonly hypothesis?: () => InstanceGenerator<T>;
  /** Returns a random value nearby, for the adversarial search. */
  perturb(value: T, stream: Stream, radius: number): T;
  /** Returns candidates for shrinking, simplest first. */
  simpler(value: T): T[];
}

export type GeneratorForm =
  | {
      readonly kind: 'number';
      readonly min: number;
      readonly max: number;
      readonly scale: 'linear' | 'log';
      readonly isInteger: boolean;
    }
  | { readonly kind: 'choice'; readonly options: readonly (string | number | boolean)[] }
  | { readonly kind: 'list'; readonly size: string; readonly item: InstanceGenerator<unknown> }
  | {
      readonly kind: 'record';
      readonly fields: Readonly<Record<string, InstanceGenerator<unknown>>>;
      /** The minimum and maximum of each named length. */
      readonly sizes: Readonly<Record<string, readonly [number, number]>>;
    };

export type Sizes = Readonly<Record<string, number>>;
/** The type of the instances of a generator. */
export type Data<S> = S extends InstanceGenerator<infer T> ? T : never;

/**
 * Validates data against the ranges that tests draw from and, if they lie outside those, against the full ranges of the
 * theorem's hypotheses.
 *
 * @throws {@link InstanceError} with the path of the first value that satisfies neither.
 */
export function checkHypotheses<T>(generator: InstanceGenerator<T>, value: unknown, path: string): void {
  try {
    generator.check(value, path, {});
  } catch (error) {
    if (!(error instanceof InstanceError) || !generator.hypothesis) throw error;
    generator.hypothesis().check(value, path, {});
  }
}

/** A value that a generator does not accept. */
export class RejectedValue extends InstanceError {
  readonly expected: string;

  constructor(where: string, expected: string, received: string) {
    super({ where, expected, received });
    this.expected = expected;
    this.name = InstanceError.name;
  }
}

function reject(path: string, expected: string, received: string): never {
  throw new RejectedValue(path, expected, received);
}

function rejectRange(where: string, expected: string, min: number, max: number): never {
  throw new DefinitionError({ where, expected, received: `min = ${min} and max = ${max}` });
}

/** A real number is drawn from a grid with this many intervals. */
const GRID_INTERVALS = 1 << 24;

/** The probabilities that a perturbation moves a number to an end of its range, or changes a given entry or field. */
const JUMP_PROBABILITY = 0.05;
const ENTRY_PROBABILITY = 0.6;
const FIELD_PROBABILITY = 0.7;

/** Shrinking rounds a number to these numbers of significant digits. */
const SHRINKING_DIGITS = [1, 2, 3, 6];

/** Generates a number between two ends. `quantile` maps [0, 1] onto the range, and `cdf` is its inverse. */
function continuous(
  min: number,
  max: number,
  scale: 'linear' | 'log',
  quantile: (u: number) => number,
  cdf: (x: number) => number,
): InstanceGenerator<number> {
  const clip = (x: number): number => Math.min(max, Math.max(min, x));
  const onGrid = fc.integer({ min: 0, max: GRID_INTERVALS }).map(
    (i) => clip(quantile(i / GRID_INTERVALS)),
    (x) => Math.round(cdf(x as number) * GRID_INTERVALS),
  );
  const description = scale === 'log' ? 'a positive number' : 'a number';
  return {
    form: { kind: 'number', min, max, scale, isInteger: false },
    draw: () => fc.oneof({ weight: 6, arbitrary: onGrid }, { weight: 1, arbitrary: fc.constantFrom(min, max) }),
    check(value, path, _sizes, beyond) {
      const { low, high } = beyond ? sameSignRange(min, max) : { low: min, high: max };
      if (typeof value !== 'number' || !(value >= low && value <= high))
        reject(path, `${description} in [${low}, ${high}]`, formatValue(value));
    },
    perturb: (x, stream, radius) => {
      if (stream.uniform() < JUMP_PROBABILITY) return stream.sign() > 0 ? max : min;
      const u = cdf(x) + radius * stream.normal();
      return clip(quantile(Math.min(1, Math.max(0, u))));
    },
    simpler: (x) => {
      const rounded = SHRINKING_DIGITS.map((digits) => Number(x.toPrecision(digits)));
      const candidates = [1, 0, ...rounded].filter((y) => y >= min && y <= max);
      return [...new Set(candidates)].filter((y) => y !== x && complexity(y) < complexity(x));
    },
  };
}

/** Extends a range to all numbers of the same sign. */
function sameSignRange(min: number, max: number): { low: number; high: number } {
  const high = max <= 0 ? 0 : Number.MAX_VALUE;
  if (min > 0) return { low: Number.MIN_VALUE, high };
  return { low: min === 0 ? 0 : -Number.MAX_VALUE, high };
}

/** Measures how hard a number is to read, by counting its digits. A minus sign and the number 1 count half. */
function complexity(x: number): number {
  if (x === 0) return 0;
  if (x === 1) return 0.5;
  const mantissaDigits = String(x).replace(/[-.]|e.*$/g, '').length;
  return x < 0 ? mantissaDigits + 0.5 : mantissaDigits;
}

/**
 * Builds a uniform generator of numbers from `min` to `max`.
 *
 * @throws {@link DefinitionError} unless `min <= max`.
 * @example
 * real(-5, 5);
 */
export function real(min: number, max: number): InstanceGenerator<number> {
  if (!(min <= max)) rejectRange('real', 'min <= max', min, max);
  return continuous(
    min,
    max,
    'linear',
    (u) => min + u * (max - min),
    (x) => (max === min ? 0 : (x - min) / (max - min)),
  );
}

/**
 * Builds a log-uniform generator of positive numbers from `min` to `max`, for constants such as L and mu.
 *
 * @throws {@link DefinitionError} unless `0 < min <= max`.
 * @example
 * positive(0.1, 10);
 */
export function positive(min = 0.01, max = 100): InstanceGenerator<number> {
  if (!(0 < min && min <= max)) rejectRange('positive', '0 < min <= max', min, max);
  const span = Math.log(max / min);
  return continuous(
    min,
    max,
    'log',
    (u) => min * Math.exp(u * span),
    (x) => (max === min ? 0 : Math.log(x / min) / span),
  );
}

/**
 * Builds a generator of integers from `min` to `max`, inclusive. It favors small values and the ends.
 *
 * @throws {@link DefinitionError} unless the ends are integers with `min <= max`.
 * @example
 * integer(1, 10);
 */
export function integer(min: number, max: number): InstanceGenerator<number> {
  const hasIntegerEnds = Math.round(min) === min && Math.round(max) === max;
  if (!(hasIntegerEnds && min <= max)) rejectRange('integer', 'integers with min <= max', min, max);
  const clip = (x: number): number => Math.min(max, Math.max(min, Math.round(x)));
  return {
    form: { kind: 'number', min, max, scale: 'linear', isInteger: true },
    draw: () =>
      fc.oneof({ weight: 3, arbitrary: fc.integer({ min, max }) }, { weight: 1, arbitrary: fc.constantFrom(min, max) }),
    check(value, path) {
      if (!Number.isInteger(value) || (value as number) < min || (value as number) > max)
        reject(path, `an integer in [${min}, ${max}]`, formatValue(value));
    },
    perturb(x, stream, radius) {
      const sign = stream.sign();
      const distance = Math.ceil(Math.abs(stream.normal()) * radius * (1 + max - min) * 0.5);
      return clip(x + sign * distance);
    },
    simpler(x) {
      const simplest = clip(0);
      const halfway = simplest + Math.trunc((x - simplest) / 2);
      const neighbor = x - Math.sign(x - simplest);
      return [...new Set([simplest, halfway, neighbor])].filter((y) => y !== x);
    },
  };
}

/**
 * Builds a generator of one of the given values. Shrinking prefers the earlier ones.
 *
 * @example
 * choice('spectral', 'entries');
 */
export function choice<const T extends string | number | boolean>(...options: readonly T[]): InstanceGenerator<T> {
  return {
    form: { kind: 'choice', options },
    draw: () => fc.constantFrom(...options),
    check(value, path) {
      if (!options.includes(value as T))
        reject(path, `one of ${options.map(formatValue).join(', ')}`, formatValue(value));
    },
    perturb: (x, stream, radius) => (stream.uniform() < radius ? options[stream.index(options.length)]! : x),
    simpler: (x) => options.slice(0, options.indexOf(x)),
  };
}

/**
 * Builds a generator of lists. `size` names the length, whose range the enclosing {@link record} gives.
 *
 * @throws {@link DefinitionError} when a value is drawn, if no enclosing record has this size.
 * @example
 * record({ start: list('d', real(-5, 5)) }, { d: [1, 4] });
 */
export function list<T>(size: string, item: InstanceGenerator<T>): InstanceGenerator<T[]> {
  return {
    form: { kind: 'list', size, item },
    draw: (sizes) => {
      const length = sizes[size];
      if (length === undefined)
        throw new DefinitionError({
          where: 'list',
          problem: `the length "${size}" has no range`,
          advice: `Give it to the enclosing record, as in record({ ... }, { ${size}: [1, 4] }).`,
        });
      return fc.array(item.draw(sizes), { minLength: length, maxLength: length });
    },
    check(value, path, sizes, beyond) {
      if (!Array.isArray(value)) return reject(path, 'a list', formatValue(value));
      sizes[size] ??= value.length;
      if (value.length !== sizes[size])
        reject(path, `a list of length ${size} = ${sizes[size]}`, `${value.length} items`);
      for (let i = 0; i < value.length; i++) item.check(value[i], `${path}[${i}]`, sizes, beyond);
    },
    perturb: (values, stream, radius) =>
      values.map((value) => (stream.uniform() < ENTRY_PROBABILITY ? item.perturb(value, stream, radius) : value)),
    simpler: (values) =>
      values.flatMap((value, i) =>
        item.simpler(value).map((simple) => values.map((old, j) => (j === i ? simple : old))),
      ),
  };
}

/** Generates a list with a separate generator for each entry. */
export function tuple<T>(items: readonly InstanceGenerator<T>[]): InstanceGenerator<T[]> {
  const expected = `a list of ${items.length} items`;
  return {
    form: { kind: 'list', size: String(items.length), item: items[0] as InstanceGenerator<unknown> },
    draw: (sizes) => fc.tuple(...items.map((item) => item.draw(sizes))) as fc.Arbitrary<T[]>,
    check(value, path, sizes, beyond) {
      if (!Array.isArray(value) || value.length !== items.length) return reject(path, expected, formatValue(value));
      for (const [i, item] of items.entries()) item.check(value[i], `${path}[${i}]`, sizes, beyond);
    },
    perturb: (values, stream, radius) => values.map((value, i) => items[i].perturb(value, stream, radius)),
    simpler: (values) => values.flatMap((value, i) => items[i].simpler(value).map((simple) => values.with(i, simple))),
  };
}

/**
 * Builds a generator of matrices, as lists of rows. `rows` and `columns` name two lengths, as in {@link list}.
 *
 * @example
 * record({ rows: table('n', 'd', real(-1, 1)) }, { n: [2, 6], d: [1, 3] });
 */
export function table<T>(rows: string, columns: string, item: InstanceGenerator<T>): InstanceGenerator<T[][]> {
  return list(rows, list(columns, item));
}

type Fields = Readonly<Record<string, InstanceGenerator<never> | InstanceGenerator<unknown>>>;
type Values<F> = { [K in keyof F]: Data<F[K]> };

/**
 * Builds a generator of objects.
 *
 * @param sizes - The minimum and maximum of each named length. Lists with the same name are drawn and shrunk together.
 * @example
 * record({ L: positive(0.1, 10), start: list('d', real(-5, 5)) }, { d: [1, 4] });
 */
export function record<F extends Fields>(
  fields: F,
  sizes: Readonly<Record<string, readonly [number, number]>> = {},
): InstanceGenerator<Values<F>> {
  type T = Values<F>;
  const generators = Object.entries(fields) as [keyof F & string, InstanceGenerator<unknown>][];
  const listsOfSize = (name: string): string[] =>
    generators.filter(([, { form }]) => form.kind === 'list' && form.size === name).map(([key]) => key);
  return {
    form: { kind: 'record', fields: Object.fromEntries(generators), sizes },
    draw: (outerSizes) => {
      const lengths = Object.entries(sizes).map(([name, [min, max]]) => [name, integer(min, max).draw({})] as const);
      return fc.record(Object.fromEntries(lengths)).chain((ownSizes) => {
        const allSizes = { ...outerSizes, ...ownSizes };
        const arbitraries = generators.map(([key, generator]) => [key, generator.draw(allSizes)] as const);
        return fc.record(Object.fromEntries(arbitraries), { noNullPrototype: true }) as fc.Arbitrary<T>;
      });
    },
    check(value, path, outerSizes, beyond) {
      if (value === null || typeof value !== 'object' || Array.isArray(value))
        return reject(path, 'an object', formatValue(value));
      const names = generators.map(([key]) => key);
      const extra = Object.keys(value).find((key) => !names.includes(key));
      if (extra !== undefined) reject(path, `fields ${names.join(', ')}`, `the field "${extra}"`);
      const lengths = { ...outerSizes };
      for (const [key, generator] of generators) {
        if (!(key in value)) reject(path, `fields ${names.join(', ')}`, `no field "${key}"`);
        generator.check((value as Record<string, unknown>)[key], path ? `${path}.${key}` : key, lengths, beyond);
      }
      for (const [name, [min, max]] of Object.entries(sizes)) {
        const length = lengths[name];
        // A fixed length is structural, so it cannot be exceeded even with `beyond`.
        const limit = beyond && min !== max ? Infinity : max;
        if (length !== undefined && (length < min || length > limit))
          reject(path || 'instance', `between ${min} and ${max} for the length ${name}`, String(length));
      }
    },
    perturb: (value, stream, radius) =>
      Object.fromEntries(
        generators.map(([key, generator]) => [
          key,
          stream.uniform() < FIELD_PROBABILITY ? generator.perturb(value[key], stream, radius) : value[key],
        ]),
      ) as T,
    simpler: (value) => {
      const shorter = Object.entries(sizes).flatMap(([name, [min]]) => {
        const keys = listsOfSize(name);
        const length = (value[keys[0]!] as unknown[] | undefined)?.length ?? 0;
        if (length <= min || hasTableOfOtherSize(value, name)) return [];
        return Array.from({ length }, (_, position) => ({
          ...value,
          ...Object.fromEntries(keys.map((key) => [key, withoutEntry(value[key], fields[key].form, name, position)])),
        }));
      });
      const simplerFields = generators.flatMap(([key, generator]) =>
        generator.simpler(value[key]).map((simple) => ({ ...value, [key]: simple })),
      );
      return [...shorter, ...simplerFields] as T[];
    },
  };

  /** Tests for a table whose rows another size counts. This size may count its columns, which are not shrunk. */
  function hasTableOfOtherSize(value: T, name: string): boolean {
    return generators.some(([key]) => {
      const entry = value[key] as unknown;
      return Array.isArray(entry) && Array.isArray(entry[0]) && listsOfSize(name).every((other) => other !== key);
    });
  }
}

/** Removes one position from every list of a given size, so that a square matrix stays square. */
function withoutEntry(
  value: unknown,
  form: InstanceGenerator<unknown>['form'],
  size: string,
  position: number,
): unknown {
  if (form.kind !== 'list' || !Array.isArray(value)) return value;
  const items = value.filter((_, i) => form.size !== size || i !== position);
  return items.map((item) => withoutEntry(item, form.item.form, size, position));
}

/** A filter gives up after this many rejections in a row. fast-check itself would go on forever. */
const MAX_REJECTIONS = 10_000;

/** No generated value passes the test of a `filter`. */
export class FilterExhausted extends InstanceError {}

/**
 * Restricts a generator to the values that pass a test.
 *
 * @param expected - Describes the valid values, for error messages.
 * @throws {@link InstanceError} when a value is drawn, if 10,000 values in a row fail the test.
 * @example
 * filter(real(-1, 1), 'a nonzero number', (x) => x !== 0);
 */
export function filter<T>(
  generator: InstanceGenerator<T>,
  expected: string,
  test: (value: T) => boolean,
): InstanceGenerator<T> {
  return {
    form: generator.form,
    draw(sizes) {
      let rejections = 0;
      return generator.draw(sizes).filter((value) => {
        rejections = test(value) ? 0 : rejections + 1;
        if (rejections < MAX_REJECTIONS) return rejections === 0;
        rejections = 0;
        const problem = `none of ${MAX_REJECTIONS} random instances satisfies "${expected}"`;
        throw new FilterExhausted({ where: 'instance', problem });
      });
    },
    check(value, path, sizes, beyond) {
      generator.check(value, path, sizes, beyond);
      if (!test(value as T)) reject(path, expected, formatValue(value));
    },
    perturb: (value, stream, radius) => {
      const next = generator.perturb(value, stream, radius);
      return test(next) ? next : value;
    },
    simpler: (value) => generator.simpler(value).filter(test),
  };
}

/**
 * Generates and perturbs with one generator, but validates and shrinks with a wider one that also accepts computed
 * data.
 *
 * @param typical - The value of an experiment that gives none.
 * @example
 * generatedAs(integer(1, 4), integer(1, 1000)); // tests draw 1 to 4, and an experiment may ask for 1000
 */
export function generatedAs<T>(
  generated: InstanceGenerator<T>,
  accepted: InstanceGenerator<T>,
  typical?: T,
): InstanceGenerator<T> {
  return {
    typical,
    form: generated.form,
    draw: generated.draw,
    perturb: generated.perturb,
    check: accepted.check,
    simpler: accepted.simpler,
  };
}

/**
 * Generates a size from `min` to `max`, and accepts any size up to `limit`, which only protects the memory.
 *
 * @example
 * record({ n: count(2, 10) });
 */
export function count(min: number, max: number, limit = 100_000): InstanceGenerator<number> {
  return generatedAs(integer(min, max), integer(min, limit));
}

/**
 * Generates a part of a whole from `min` to `max`. Unlike other numbers, it cannot exceed 1 with `beyond`.
 *
 * @example
 * record({ p: proportion(0.1, 1) });
 */
export function proportion(min: number, max: number): InstanceGenerator<number> {
  const generated = real(min, max);
  const accepted = filter(generated, 'a number of at most 1', (x) => x <= 1);
  return generatedAs(generated, accepted);
}

/** The bias that fast-check gives its first runs: every second number is close to an end of its range. */
export const EDGE_BIAS = 2;

/**
 * Returns the fast-check arbitrary of a generator.
 *
 * @throws {@link DefinitionError} if a user's generator has none.
 * @internal
 */
export function arbitraryOf<T>(generator: InstanceGenerator<T>, sizes: Sizes = {}): fc.Arbitrary<T> {
  const generated: unknown = generator.draw(sizes);
  if (generated instanceof fc.Arbitrary) return generated;
  const expected = 'an instance generator such as record({ L: positive(0.1, 10) })';
  throw new DefinitionError({ where: 'scenario, instance', expected, received: `a draw of ${formatValue(generated)}` });
}

/** Generates one value from a seed, reproducibly on every machine. */
export function sample<T>(generator: InstanceGenerator<T>, seed: number, sizes: Sizes = {}): T {
  return drawOne(arbitraryOf(generator, sizes), seed);
}
