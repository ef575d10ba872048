import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeBase91, encodeBase91, fromColumns, recordAt, toColumns } from '../../src/web/packing.js';

describe('base-91 encoding', () => {
  it('gives any bytes back, in signs that end no script element', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
        const text = encodeBase91(bytes);
        expect(text).toMatch(/^\d+ [#-;=-~]*$/);
        expect(decodeBase91(text)).toEqual(bytes);
      }),
      { seed: 1 },
    );
  });

  it('takes 16 signs for 13 bytes', () => expect(encodeBase91(new Uint8Array(13).fill(255))).toHaveLength(3 + 16));
});

describe('column encoding', () => {
  it('gives each record back, without the fields that only others have', () => {
    const records = [
      { a: 'two\nlines', b: [1, null] },
      { c: { d: 0 }, a: undefined },
      { b: '<mi>x</mi><mo stretchy="false">(</mo>\u000b' },
    ];
    expect(records.map((_, i) => recordAt(toColumns(records), i))).toEqual(records);
    expect(fromColumns(toColumns(records))).toEqual(records);
    expect(fromColumns(toColumns([]))).toEqual([]);
  });
});
