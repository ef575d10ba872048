/**
 * Tampers with a valid certificate file. The checker must reject the result, or verify the same statement as before.
 */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MalformedCertificate } from '../../../../src/engines/pep/certificate/certificate.ts';
import { certify } from '../../../../src/engines/pep/certificate/certify.ts';
import { recheck } from '../../../../src/engines/pep/certificate/recheck.ts';
import { answer } from '../../../../src/engines/pep/worstCase.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../../support/library.ts';

const GD = 'gd/convex-last-iterate-exact';
const underTest = theoremUnderTest(GD, library.theorems[GD], library);
const certification = certify(underTest, answer(underTest, { horizon: 1 }));
if (certification.status !== 'verified') throw new Error(certification.why);
const { certificate } = certification;
const original = JSON.stringify(certificate);

/** Returns the statement that a file proves, or undefined if it is rejected. */
function verifiedStatement(text: string): string | undefined {
  try {
    const { status, statement } = recheck(text, library);
    return status === 'verified' ? statement : undefined;
  } catch (error) {
    if (error instanceof MalformedCertificate) return undefined;
    throw error;
  }
}

type Path = readonly (string | number)[];

/** Lists the paths to all nodes of a JSON value, starting with the root. */
function pathsOf(value: unknown, path: Path = []): Path[] {
  if (typeof value !== 'object' || value === null) return [path];
  const descendants = Object.entries(value).flatMap(([key, child]) => {
    const step = Array.isArray(value) ? Number(key) : key;
    return pathsOf(child, [...path, step]);
  });
  return [path, ...descendants];
}
const PATHS = pathsOf(certificate).slice(1);

const unexpectedValue = fc.oneof(
  fc.constantFrom(
    '0',
    '1/2',
    '-1/3',
    '2/4',
    '1/2^9',
    '1/2^99999',
    'constructor',
    '__proto__',
    '',
    ' ',
    'a\nb',
    '<=',
    '=',
  ),
  fc.constantFrom<unknown>(null, 0, 1, -1, 0.5, 1e308, 2 ** 31, true, [], {}),
);

type Edit = 'replace' | 'drop' | 'repeat' | 'add' | 'swap';

function editArray(array: unknown[], index: number, edit: Edit, value: unknown): void {
  if (edit === 'replace') array[index] = value;
  else if (edit === 'drop') array.splice(index, 1);
  else if (edit === 'swap') array.reverse();
  else if (edit === 'add') array.splice(index, 0, value);
  else array.splice(index, 0, array[index]);
}

function editObject(object: Record<string, unknown>, key: string, edit: Edit, value: unknown, newKey: string): void {
  if (edit === 'replace') object[key] = value;
  else if (edit === 'drop') delete object[key];
  else if (edit === 'swap') {
    // Inserting a field again moves it to the end.
    const field = object[key];
    delete object[key];
    object[key] = field;
  } else {
    // An assignment to __proto__ would not create a field.
    Object.defineProperty(object, newKey, { value, enumerable: true, configurable: true, writable: true });
  }
}

/** The file with one field replaced, repeated or removed, or with an unknown field. */
const forged = fc
  .record({
    path: fc.constantFrom(...PATHS),
    how: fc.constantFrom('replace', 'drop', 'repeat', 'add', 'swap'),
    value: unexpectedValue,
    name: fc.constantFrom('constructor', '__proto__', 'note', 'upper', '0'),
  })
  .map(({ path, how, value, name }) => {
    const file = structuredClone(certificate) as never;
    const parent = path.slice(0, -1).reduce((at, key) => at[key], file as Record<string | number, never>);
    const key = path.at(-1)!;
    if (Array.isArray(parent)) editArray(parent, Number(key), how, value);
    else editObject(parent, String(key), how, value, name);
    return JSON.stringify(file);
  });

/** The text with some characters changed, dropped or doubled. */
const garbled = fc
  .record({
    at: fc.nat(original.length - 1),
    length: fc.nat(12),
    by: fc.constantFrom('', '0', '1', '-', ',', '"', ' ', '\n'),
  })
  .map(({ at, length, by }) => original.slice(0, at) + by + original.slice(at + length));

describe('recheck on forged files', () => {
  it('accepts the original file, with any white space', () => {
    expect(verifiedStatement(original)).toBe(certificate.description);
    expect(verifiedStatement(JSON.stringify(certificate, null, 2))).toBe(certificate.description);
  });

  it('rejects them, or proves the same statement', async () => {
    const expectRejectedOrUnchanged = (text: string): void => {
      expect([undefined, certificate.description]).toContain(verifiedStatement(text));
    };
    await fc.assert(fc.property(forged, expectRejectedOrUnchanged), { seed: 1, numRuns: 500 });
    await fc.assert(fc.property(garbled, expectRejectedOrUnchanged), { seed: 2, numRuns: 300 });
  });

  const [first, ...others] = certificate.program.constraints;
  const withGram = (gram: typeof first.gram): object => ({
    program: { ...certificate.program, constraints: [{ ...first, gram }, ...others] },
  });
  const [entry] = first.gram;
  it.each<[string, string, RegExp]>([
    [
      'an entry of G that is there twice',
      JSON.stringify({ ...certificate, ...withGram([entry, entry]) }),
      /repeats an earlier/,
    ],
    [
      'a field that is there twice',
      original.replace('{"schema"', '{"upper":"0","schema"'),
      /repeated, unknown, out of order/,
    ],
    ['an unknown field', JSON.stringify({ ...certificate, note: 1 }), /repeated, unknown/],
    [
      'fields in another order',
      JSON.stringify(Object.fromEntries(Object.entries(certificate).reverse())),
      /out of order/,
    ],
    [
      'a fraction that is not in lowest terms',
      JSON.stringify({ ...certificate, tolerance: '2/4' }),
      /not in canonical form/,
    ],
    ['an id with a space', JSON.stringify({ ...certificate, id: `${GD} x` }), /id contains spaces/],
    ['an id with a line break', JSON.stringify({ ...certificate, id: `${GD}\nverified` }), /line breaks/],
    ['another horizon among the symbols', original.replace('"T":1', '"T":50'), /symbols.T is not the horizon/],
    ['a number that overflows', original.replace('"L":1', '"L":1e999'), /not in canonical form/],
    [
      'a symbol named like a JavaScript built-in',
      original.replace('"symbols":{', '"symbols":{"constructor":1,'),
      /"constructor"/,
    ],
    [
      'a matrix of huge order',
      original.replace(/"order":\d+/, '"order":1000000000'),
      /program.order is 1000000000, more than/,
    ],
  ])('refuses %s', (_, text, message) => {
    expect(() => recheck(text, library)).toThrow(MalformedCertificate);
    expect(() => recheck(text, library)).toThrow(message);
  });

  it('treats a name such as "constructor" as an unknown theorem', () => {
    const description = certificate.description.replace(GD, 'constructor');
    const checked = recheck(JSON.stringify({ ...certificate, id: 'constructor', description }), library);
    expect(checked).toMatchObject({ status: 'verified', id: 'constructor' });
    expect(checked.program).toBeUndefined();
  });

  it('checks the number of components, the subgradient and the initial condition', () => {
    expect(certificate).toMatchObject({ claim: 0, terms: 1, start: ['norm(x_0 - x*) <= D'] });
    for (const change of [{ terms: 2 }, { start: [] }, { subgradient: 'any' }])
      expect(recheck(JSON.stringify({ ...certificate, ...change }), library)).toMatchObject({ status: 'not verified' });
  });
});
