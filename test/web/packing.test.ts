import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeBase64, encodeBase64, fromColumns, recordAt, toColumns } from '../../src/web/packing.ts';

describe('base64 encoding', () => {
  it("agrees with Node's, and gives any bytes back", async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
        const text = encodeBase64(bytes);
        expect(text).toBe(Buffer.from(bytes).toString('base64'));
        expect(decodeBase64(text)).toEqual(bytes);
      }),
      { seed: 1 },
    );
  });
});

describe('column encoding', () => {
  it('gives each record back, without the fields that only others have', () => {
    const records = [
      { a: 'two\nlines', b: [1, null] },
      { c: { d: 0 }, a: undefined },
      { b: '<mi>x</mi><mo stretchy=false>(</mo>\u000b' },
    ];
    expect(records.map((_, i) => recordAt(toColumns(records), i))).toEqual(records);
    expect(fromColumns(toColumns(records))).toEqual(records);
    expect(fromColumns(toColumns([]))).toEqual([]);
  });
});
