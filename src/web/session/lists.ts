/** Resizes and rescales the lists in an instance when the user moves a slider. */

import { maxOf, minOf } from '../../common/arrays.ts';
import { type InstanceGenerator, type Sizes, sample } from '../../model/problems/generators.ts';
import { hash } from '../../numerics/random.ts';

/** Returns the length of the first list that has the given size symbol. */
export function lengthOf(shape: InstanceGenerator<unknown>, value: unknown, size: string): number | undefined {
  const { form } = shape;
  if (form.kind === 'list') {
    const items = value as readonly unknown[];
    if (form.size === size) return items.length;
    return items.length > 0 ? lengthOf(form.item, items[0], size) : undefined;
  }
  if (form.kind !== 'record') return undefined;
  const entries = value as Readonly<Record<string, unknown>>;
  for (const [key, field] of Object.entries(form.fields)) {
    const length = lengthOf(field, entries[key], size);
    if (length !== undefined) return length;
  }
  return undefined;
}

/** Changes one size of an instance. Entries are dropped from the end, or sampled deterministically. */
export function resized(shape: InstanceGenerator<unknown>, value: unknown, sizes: Sizes, size: string): unknown {
  const { form } = shape;
  if (form.kind === 'list') {
    const items = (value as readonly unknown[]).map((item) => resized(form.item, item, sizes, size));
    if (form.size !== size) return items;
    return Array.from({ length: sizes[size] }, (_, i) => items[i] ?? sample(form.item, hash('grown', size, i), sizes));
  }
  if (form.kind !== 'record') return value;
  const entries = value as Readonly<Record<string, unknown>>;
  return Object.fromEntries(
    Object.entries(form.fields).map(([key, field]) => [key, resized(field, entries[key], sizes, size)]),
  );
}

/** Scales positive numbers so that the largest has the given value, and clamps them to a range. */
export function withLargest(
  values: readonly number[],
  largest: number,
  [min, max]: readonly [number, number],
): number[] {
  const old = maxOf(values);
  return values.map((x) => Math.min(max, Math.max(min, x === old ? largest : (x / old) * largest)));
}

/**
 * Spreads positive numbers so that the largest is `spread` times the smallest. The largest and the order are preserved.
 * Equal numbers are spaced evenly on a logarithmic scale.
 */
export function withSpread(values: readonly number[], spread: number, [min, max]: readonly [number, number]): number[] {
  const largest = maxOf(values);
  const old = largest / minOf(values);
  const depth = (x: number, i: number): number =>
    old > 1 ? Math.log(largest / x) / Math.log(old) : i / Math.max(1, values.length - 1);
  return values.map((x, i) => Math.min(max, Math.max(min, largest * spread ** -depth(x, i))));
}

/** Scales numbers so that the largest absolute value is `magnitude`. */
export function withMagnitude(values: readonly number[], magnitude: number): number[] {
  const old = maxOf(values.map(Math.abs));
  return values.map((x) => (Math.abs(x) === old ? Math.sign(x) * magnitude : (x / old) * magnitude));
}
