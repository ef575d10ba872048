/** Validates the fields of the definitions that users write, such as theorems, methods and scenarios. */

import { DefinitionError, formatValue } from './errors.ts';
import { didYouMean } from './suggestions.ts';

/** Validates a value. Returns undefined if it is valid, and otherwise a description of the expected value. */
export type Check = ((value: unknown) => string | undefined) & {
  /** For a record: the check of each entry, and its description. */
  readonly entry?: { readonly check: Check; readonly what: string };
};

export const isPlainObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && Object.getPrototypeOf(value) !== null;

export const text: Check = (value) => (typeof value === 'string' && value.trim() !== '' ? undefined : 'a string');
export const number: Check = (value) =>
  typeof value === 'number' && Number.isFinite(value) ? undefined : 'a finite number';
export const formula: Check = (value) => (text(value) && number(value) ? 'a formula' : undefined);
export const code: Check = (value) =>
  typeof value === 'function' || isPlainObject(value)
    ? undefined
    : 'a value imported from boundlab, written without quotes';
export const record: Check = (value) => (isPlainObject(value) ? undefined : 'an object with named entries');

export const anyString: Check = (value) => (typeof value === 'string' ? undefined : 'a string');
export const flag: Check = (value) => (typeof value === 'boolean' ? undefined : 'true or false');
export const callable: Check = (value) => (typeof value === 'function' ? undefined : 'a function');

export function listOf(check: Check, what: string): Check {
  return (value) => (Array.isArray(value) && value.every((item) => check(item) === undefined) ? undefined : what);
}
export function either(first: Check, second: Check, what: string): Check {
  return (value) => (first(value) !== undefined && second(value) !== undefined ? what : undefined);
}

/** Accepts a record with arbitrary keys whose values all pass a check. */
export function recordOf(check: Check, what: string): Check {
  const all = (value: unknown): string | undefined =>
    isPlainObject(value) && Object.values(value).every((item) => check(item) === undefined)
      ? undefined
      : `an object, with ${what} under each name`;
  return Object.assign(all, { entry: { check, what } });
}

/**
 * Validates every field of an object.
 *
 * @throws DefinitionError for an unknown field, with a suggestion, and for a value of the wrong type.
 */
export function checkFields(
  value: unknown,
  fields: Readonly<Record<string, Check>>,
  where: string,
  what = 'an object of fields',
): void {
  if (!isPlainObject(value)) throw new DefinitionError({ where, expected: what, received: formatValue(value) });
  for (const [name, content] of Object.entries(value)) {
    if (!Object.hasOwn(fields, name))
      throw new DefinitionError({
        where,
        problem: `unknown field "${name}"`,
        advice: didYouMean(name, Object.keys(fields)).trim() || `The fields are ${Object.keys(fields).join(', ')}.`,
      });
    const expected = content === undefined ? undefined : fields[name](content);
    if (expected === undefined) continue;
    const { entry } = fields[name];
    const [key, item] =
      (entry && isPlainObject(content) && Object.entries(content).find(([, field]) => entry.check(field))) || [];
    if (!entry || key === undefined)
      throw new DefinitionError({ where: `${where}, ${name}`, expected, received: formatValue(content) });
    throw new DefinitionError({
      where: `${where}, ${name}.${key}`,
      expected: entry.what,
      received: formatValue(item),
      advice:
        Array.isArray(item) && item.every(Number.isFinite) ? `Write a range as a string: '[${item.join(', ')}]'.` : '',
    });
  }
}

/** Validates a definition like `checkFields`, and also that the required fields are present. */
export function checkDefinition<T extends object>(
  definition: T,
  fields: Readonly<Record<keyof T & string, Check>>,
  needed: readonly (keyof T & string)[],
  kind: string,
): void {
  const title = (definition as { title?: unknown } | undefined)?.title;
  const where = typeof title === 'string' ? `${kind} "${title}"` : kind;
  checkFields(definition, fields, where);
  const missing = needed.find((name) => definition[name] === undefined);
  if (missing !== undefined)
    throw new DefinitionError({
      where,
      problem: `the field "${missing}" is missing`,
    });
}

export const integer =
  (minimum: number): Check =>
  (value) =>
    Number.isSafeInteger(value) && (value as number) >= minimum ? undefined : `an integer >= ${minimum}`;

export const positive: Check = (value) =>
  Number.isFinite(value) && (value as number) > 0 ? undefined : 'a number > 0';

export const oneOf =
  (...allowed: readonly unknown[]): Check =>
  (value) =>
    allowed.includes(value) ? undefined : allowed.join(' or ');
export const vector: Check = (value) =>
  Object(value).length > 0 && Array.from(value as number[]).every(Number.isFinite)
    ? undefined
    : 'a vector of finite numbers';
export const anything: Check = () => undefined;
