/** Sets the fields of a scenario's instance from positions, so that a race can move one of them at a time. */

import { maxOf } from '../../../common/arrays.ts';
import type { InstanceGenerator } from '../../../model/problems/generators.ts';
import { valueAt } from '../../../model/simulation/cases/rangePositions.ts';
import { itemAt } from './source.ts';

/** All scenarios share these names, in the order of their fields. */
export const FIELD_NAMES: readonly string[] = Array.from({ length: 8 }, (_, i) => `field ${i + 1}`);

/**
 * Replaces the numbers and the choices among the fields of an instance. Its lists stay.
 *
 * @throws InstanceError if the generator excludes the result.
 */
export function withFieldsAt(
  generator: InstanceGenerator<unknown>,
  instance: unknown,
  positionOf: (name: string) => number,
): unknown {
  if (generator.form.kind !== 'record') return instance;
  const moved: Record<string, unknown> = { ...Object(instance) };
  for (const [i, [name, { form }]] of Object.entries(generator.form.fields).entries()) {
    const position = positionOf(FIELD_NAMES[i % FIELD_NAMES.length]);
    if (form.kind === 'choice') moved[name] = optionAt(form.options, position);
    if (form.kind === 'number') moved[name] = valueAt({ ...form, low: form.min, high: form.max }, position);
  }
  generator.check(moved, 'instance', {});
  return moved;
}

/**
 * A choice of numbers is mostly one of sizes, and a missing factor shows first at the largest. It gets half of the
 * positions.
 */
function optionAt(options: readonly (string | number | boolean)[], position: number): unknown {
  if (!options.every((option) => typeof option === 'number')) return itemAt(options, position);
  return position < 0.5 ? itemAt(options, 2 * position) : maxOf(options);
}
