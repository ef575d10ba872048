import { describe, expect, it } from 'vitest';
import { fromColumns, recordAt, toColumns } from '../../src/web/packing.ts';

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
