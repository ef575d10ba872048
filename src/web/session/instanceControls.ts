/** Derives sliders and selectors from the generator of an instance. */

import { maxOf, minOf } from '../../common/arrays.ts';
import { unicodeSymbol } from '../../common/greek.ts';
import type { GeneratorForm, InstanceGenerator } from '../../model/problems/generators.ts';
import type { Control, ControlValue, Group } from './control.ts';
import { lengthOf, resized, withLargest, withMagnitude, withSpread } from './lists.ts';

/** A control, with the function that applies its value to the instance. */
export interface InstanceControl {
  readonly control: Control;
  /** Controls with a lower rank are shown first: constants come before raw data. */
  readonly rank: number;
  set(value: ControlValue): unknown;
}

/**
 * Returns a control for each number, choice and length of a record. A list gets one for its largest entry and, if it is
 * positive, one for its spread. Matrices and lists of records get none.
 */
export function instanceControls(
  shape: InstanceGenerator<unknown>,
  data: unknown,
  at: { group: Group },
): InstanceControl[] {
  const { form } = shape;
  if (form.kind !== 'record') return [];
  const fieldValues = data as Readonly<Record<string, unknown>>;
  const lengths = Object.entries(form.sizes).flatMap(([size, range]) =>
    lengthControl(shape, form, data, size, range, at),
  );
  const fields = Object.entries(form.fields).flatMap(([field, { form: inner }]) =>
    fieldControls(field, inner, fieldValues[field], at).map((entry) => ({
      ...entry,
      set: (value: ControlValue) => ({ ...fieldValues, [field]: entry.set(value) }),
    })),
  );
  return [...lengths, ...fields];
}

type RecordForm = Extract<GeneratorForm, { kind: 'record' }>;
type At = { readonly group: Group };

function lengthControl(
  shape: InstanceGenerator<unknown>,
  form: RecordForm,
  data: unknown,
  size: string,
  [min, max]: readonly [number, number],
  { group }: At,
): InstanceControl[] {
  const value = lengthOf(shape, data, size);
  if (value === undefined || min === max) return [];
  const others = Object.keys(form.sizes).map((name) => [name, lengthOf(shape, data, name) ?? 0] as const);
  return [
    {
      control: {
        kind: 'slider',
        key: `${group} ${size}`,
        group,
        label: LENGTHS[size] ?? `number of ${size}`,
        value,
        min,
        max,
        scale: 'linear',
        isInteger: true,
      },
      rank: 3,
      set: (length) => resized(shape, data, { ...Object.fromEntries(others), [size]: Number(length) }, size),
    },
  ];
}

function fieldControls(field: string, form: GeneratorForm, value: unknown, { group }: At): InstanceControl[] {
  const key = `${group}.${field}`;
  const label = unicodeSymbol(field);
  if (form.kind === 'number') {
    const { min, max, scale, isInteger } = form;
    const control = { kind: 'slider', key, group, label, value: value as number, min, max, scale, isInteger } as const;
    return [{ control, rank: scale === 'log' ? 0 : 2, set: (to) => to }];
  }
  if (form.kind === 'choice') {
    const control = { kind: 'choice', key, group, label, value: value as ControlValue, options: form.options } as const;
    return form.options.length > 1 ? [{ control, rank: 1, set: (to) => to }] : [];
  }
  if (form.kind === 'list' && form.item.form.kind === 'number')
    return listControls(key, label, group, form.item.form, value as readonly number[]);
  return [];
}

type NumberForm = Extract<GeneratorForm, { kind: 'number' }>;

function listControls(
  key: string,
  label: string,
  group: Group,
  item: NumberForm,
  values: readonly number[],
): InstanceControl[] {
  if (values.length === 0 || item.isInteger) return [];
  const slider = { kind: 'slider', group, isInteger: false } as const;
  if (item.scale === 'linear') {
    const value = maxOf(values.map(Math.abs));
    const max = Math.min(Math.abs(item.min), Math.abs(item.max));
    if (value === 0 || value > max) return [];
    const control = {
      ...slider,
      key: `${key} size`,
      label: LISTS[label]?.[0] ?? `size of “${label}” in this example`,
      value,
      min: max / 1000,
      max,
    } as const;
    return [{ control: { ...control, scale: 'log' }, rank: 4, set: (to) => withMagnitude(values, Number(to)) }];
  }
  const range = [item.min, item.max] as const;
  const largest = maxOf(values);
  const spread = largest / minOf(values);
  const [top, ratio] = LISTS[label] ?? [`largest of ${label}`, `spread of ${label}`];
  const entries: InstanceControl[] = [
    {
      control: {
        ...slider,
        key: `${key} largest`,
        label: top,
        value: largest,
        min: item.min,
        max: item.max,
        scale: 'log',
      },
      rank: 0,
      set: (to) => withLargest(values, Number(to), range),
    },
  ];
  const most = largest / item.min;
  if (values.length > 1 && most > 1)
    entries.push({
      control: { ...slider, key: `${key} spread`, label: ratio, value: spread, min: 1, max: most, scale: 'log' },
      rank: 0,
      set: (to) => withSpread(values, Number(to), range),
    });
  return entries;
}

/** The labels of common lengths. */
const LENGTHS: Readonly<Record<string, string>> = {
  d: 'dimension d',
  n: 'components n',
  m: 'rows m',
};

/** The labels of the largest entry and the spread, for lists in which they have standard names. */
const LISTS: Readonly<Record<string, readonly [string, string]>> = {
  start: ['size of the initial point', 'spread of the initial point'],
  spectrum: ['largest eigenvalue L', 'condition number κ'],
};
