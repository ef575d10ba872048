/** Turns generated instances into degenerate ones, which random sampling almost never produces. */

import { InstanceError } from '../../common/errors.ts';
import type { Stream } from '../../numerics/random.ts';
import type { GeneratorForm, InstanceGenerator } from './generators.ts';

/** An instance. `exceedsTestRange` is set if it exceeds the sizes or ranges that the generator draws from. */
export interface EdgeCase<T> {
  readonly value: T;
  readonly exceedsTestRange?: true;
}

/**
 * Returns a degenerate variant of a value: equal entries, numbers at 0, 1 or the end of their range, or lists of
 * minimal or doubled length. Returns the value itself if the variant is invalid.
 */
export function edgeCaseNear<T>(generator: InstanceGenerator<T>, value: T, stream: Stream): EdgeCase<T> {
  const next = degenerate(generator.form, value, stream) as T;
  for (const beyond of [undefined, true] as const)
    try {
      generator.check(next, '', {}, beyond);
      return { value: next, exceedsTestRange: beyond };
    } catch (error) {
      if (!(error instanceof InstanceError)) throw error;
    }
  return { value };
}

/** Draws a degenerate variant without validating it. `stream.index(n) === 0` has the probability 1/n. */
function degenerate(form: GeneratorForm, value: unknown, stream: Stream): unknown {
  switch (form.kind) {
    case 'choice':
      return value;
    case 'number':
      return oneOf([form.min, form.max, ...[0, 1].filter((x) => x >= form.min && x <= form.max)], stream);
    case 'list': {
      const items = value as readonly unknown[];
      if (items.length === 0) return value;
      const { form: item } = form.item;
      const chosenEntry = oneOf(items, stream);
      const repeatedEntry = stream.index(3) === 0 ? degenerate(item, chosenEntry, stream) : chosenEntry;
      const unchangedPosition = stream.index(4) === 0 ? stream.index(items.length) : -1;
      return items.map((old, i) => (i === unchangedPosition ? old : repeatedEntry));
    }
    case 'record': {
      const fields = Object.entries(form.fields);
      const record = { ...(value as Record<string, unknown>) };
      for (const [size, [minLength, maxLength]] of Object.entries(form.sizes)) {
        if (minLength === maxLength || stream.index(2) === 0) continue;
        const length = oneOf([minLength, maxLength, 2 * maxLength], stream);
        for (const [name, field] of fields) record[name] = resized(field.form, record[name], size, length);
      }
      for (const [name, field] of fields)
        if (stream.index(2) === 0) record[name] = degenerate(field.form, record[name], stream);
      return record;
    }
  }
}

/** Returns data in which every list has the largest length that is generated. Its items repeat. */
export function withLargestSizes(form: GeneratorForm, value: unknown): unknown {
  if (form.kind !== 'record') return value;
  const fields = Object.entries(form.fields).map(([name, field]) => [
    name,
    Object.entries(form.sizes).reduce(
      (items, [size, [, maxLength]]) => resized(field.form, items, size, maxLength),
      Object(value)[name],
    ),
  ]);
  return Object.fromEntries(fields);
}

/** Truncates or repeats all lists of a named size to a new length. */
function resized(form: GeneratorForm, value: unknown, size: string, length: number): unknown {
  if (form.kind !== 'list') return value;
  const items = (value as readonly unknown[]).map((item) => resized(form.item.form, item, size, length));
  if (form.size !== size || items.length === 0) return items;
  return Array.from({ length }, (_, i) => items[i % items.length]);
}

function oneOf<T>(values: readonly T[], stream: Stream): T {
  return values[stream.index(values.length)];
}
