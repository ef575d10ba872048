import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { byFields, bytesOfText, recordAt, textOfBytes } from '../../src/web/packing.js';

describe('textOfBytes', () => {
  it('gives any bytes back, in signs that end no script element', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
        const text = textOfBytes(bytes);
        expect(text).toMatch(/^\d+ [#-;=-~]*$/);
        expect(bytesOfText(text)).toEqual(bytes);
      }),
      { seed: 1 },
    );
  });

  it('takes 16 signs for 13 bytes', () => expect(textOfBytes(new Uint8Array(13).fill(255))).toHaveLength(3 + 16));
});

describe('byFields', () => {
  it('gives each record back, without the fields that only others have', () => {
    const records = [
      { a: 'two\nlines', b: [1, null] },
      { c: { d: 0 }, a: undefined },
      { b: '<mi>x</mi><mo stretchy="false">(</mo>\u000b' },
    ];
    expect(records.map((_, i) => recordAt(byFields(records), i))).toEqual(records);
  });
});
