import { describe, expect, it } from 'vitest';
import { fromColumns, packRecords, recordAt, toColumns, unpackRecords } from '../../src/web/packing.ts';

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

it('names the fields of similar records once, and leaves other lists alone', () => {
  const points = [
    { x: 1, y: null, z: undefined },
    { x: 2, y: [{ a: 1 }, { a: 2 }] },
  ];
  const others = [
    [{ a: 1 }, { b: 1 }],
    [{}, {}],
    [[1], [2]],
    [{ a: 1 }, null],
  ];
  const text = JSON.stringify({ points, others }, packRecords);
  expect(text.match(/"x"/g)).toHaveLength(1);
  expect(JSON.parse(text, unpackRecords)).toEqual({ points, others });
});
