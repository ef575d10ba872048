/** Tests how CSV, LIBSVM and arrays become a model, and how invalid data is reported. */
import { describe, expect, it } from 'vitest';
import { analyze } from '../../../src/api/analyze.ts';
import { type DataInput, type DataOptions, loadData } from '../../../src/api/data.ts';
import { BoundlabError } from '../../../src/common/errors.ts';
import { entriesOf } from './entries.ts';

const EMPTY = { theorems: {}, scenarios: {}, assumptions: {}, works: {} };

function model(input: string | DataInput, options: Partial<DataOptions> = {}) {
  const data = typeof input === 'string' ? { name: 'd', text: input } : input;
  return loadData(data, { loss: 'squared', ...options }, EMPTY).certified.model;
}

describe('reading data', () => {
  it.each([
    ['plain CSV', '1,2,5\n3,4,6', {}],
    ['a header with quotes, CRLF and a byte order mark', '\uFEFF"a, b",c,y\r\n1,"2",5\r\n\r\n3,4,6\r\n', {}],
    ['the header of pandas', '0,1,y\n1,2,5\n3,4,6', {}],
    ['semicolons', 'a;b;y\n1; 2;5\n3;4e0;6', {}],
    ['tabs', '1\t2\t5\n3\t4\t6', {}],
    ['aligned columns', ' 1  2 5\n 3  4 6\n', {}],
    ['labels by name', 'y,a,b\n5,1,2\n6,3,4', { label: 'y' }],
    ['labels by position', '1,5,2\n3,6,4', { label: '2' }],
    ['rows to skip', '1,2,5\n7,NA,1\n7,7,\n3,4,6', { dropMissing: true }],
    ['LIBSVM', '# comment\n5 1:1 2:2 # more\n6 1:3 2:4\n', {}],
    ['LIBSVM with indices from 0', '5 0:1 1:2\n6 0:3 1:4', {}],
  ])('reads %s', (_, text, options) => {
    const { matrix, offsets } = model(text, options);
    expect([matrix.columns, entriesOf(matrix), [...offsets]]).toEqual([3, [1, 2, 1, 3, 4, 1], [5, 6]]);
  });

  it('accepts text as class labels, with or without a header', () => {
    for (const text of ['2,no\n3,yes', 'a,y\n2,no\n3,yes'])
      expect(entriesOf(model(text, { loss: 'logistic' }).matrix)).toEqual([-2, -1, 3, 1]);
  });

  const TABLE = ',name,size,group,y\n7,u,5,b,1\n2,v,3,a,2\n4,w,5,b,4';

  it.each<[Partial<DataOptions>, number[]]>([
    [{}, [5, 1, 1]],
    [{ intercept: false }, [5, 0, 1]],
    [{ numbers: ['1'] }, [7, 5, 1, 1]],
    [{ categories: ['name', 'size'] }, [0, 0, 1, 1, 1]],
    [{ identifiers: ['group'] }, [5, 1]],
  ])('encodes the columns with the options %j', (options, firstRow) => {
    const { matrix } = model(TABLE, options);
    expect(entriesOf(matrix).slice(0, matrix.columns)).toEqual(firstRow);
  });

  it('reports the kind of each column', () => {
    expect(model(TABLE).notes.join(' ')).toMatch(
      /numbers: "size".*"group" \(2 levels, baseline "a"\).*not used: 1, "name"/,
    );
  });

  const withColumn = (cells: readonly (string | number)[]): string =>
    ['a,row.names,y', ...cells.map((cell, i) => `${i % 3},${cell},${i % 2}`)].join('\n');

  it.each([
    ['from 1', [1, 2, 3, 4, 5, 6, 7, 8]],
    ['from 0', [0, 1, 2, 3]],
    ['with a removed row', [1, 2, 3, 4, 5, 7, 8, 9, 10, 11, 12]],
    ['with skipped rows', ['NA', 2, 'NA', 4, 5]],
  ])('leaves out named row numbers %s', (_, cells) => {
    const { matrix, notes } = model(withColumn(cells), { dropMissing: true });
    expect(matrix.columns).toBe(2);
    expect(notes.join(' ')).toContain('not used: "row.names"');
  });

  it.each([
    ['from 1', (i: number) => i + 1, 1],
    ['from 2001', (i: number) => 2001 + i, 1],
    ['shuffled', (i: number) => (5 * i) % 12, 1],
    ['sampled', (i: number) => 7 * i + (i % 3), 1],
    ['customer numbers', (i: number) => 15_000_000 + ((7919 * i * i) % 900_001), 1],
    ['shuffled with gaps', (i: number) => 500 + ((7 * i) % 19), 1],
    ['large, but repeated', (i: number) => 15_000_000 + 7919 * (i % 11), 0],
    ['repeated', (i: number) => i % 11, 0],
    ['scattered', (i: number) => (37 * i) % 100, 0],
    ['a grid', (i: number) => 20 * i, 0],
    ['incomes', (i: number) => 40_157 + ((79_193 * i) % 290_001), 0],
    ['fractions', (i: number) => i / 2, 0],
  ])('recognizes row numbers by their values: %s', (_, at, count) => {
    const cells = Array.from({ length: 12 }, (_, i) => at(i));
    const text = withColumn(cells).replace('row.names', 'v');
    if (count > 0) expect(() => model(text)).toThrow(/^d:2: .*--numbers 2.*--identifiers 2/);
    else expect(model(text).warnings).toHaveLength(count);
    expect(model({ features: cells.map((cell) => [1, cell]), labels: cells }).warnings).toHaveLength(count);
    expect(model(withColumn(cells), { numbers: ['2'] }).warnings).toEqual([]);
  });

  it('warns of text that identifies the rows, unless its kind is given', () => {
    expect(model(withColumn([...'abcd'])).warnings).toEqual([expect.stringContaining('"row.names" has a different')]);
    expect(model(withColumn([...'abcd']), { identifiers: ['2'] }).warnings).toEqual([]);
  });

  it('stores one entry for each row of a category with many levels', () => {
    const rows = Array.from({ length: 10_000 }, (_, i) => `${i % 7},name${i % 2900},${i % 3}`);
    const { matrix } = model(['size,surname,y', ...rows].join('\n'), { ridge: 1 });
    expect([matrix.columns, matrix.entries]).toEqual([2901, 3 * 10_000 - 4]);
    const levels = [...'abcdefgh'];
    const text = ['size,kind,y', ...[...levels, ...levels].map((level, i) => `${i % 3},${level},${i}`)].join('\n');
    const encoded = [...levels, ...levels].flatMap((level, i) => [
      i % 3,
      ...levels.slice(1).map((other) => Number(other === level)),
      1,
    ]);
    expect([model(text).matrix.isSparse, entriesOf(model(text).matrix)]).toEqual([true, encoded]);
  });

  it('keeps increasing integers that are a feature', () => {
    expect(model(withColumn([1, 2, 4, 8]).replace('row.names', 'v')).matrix.columns).toBe(3);
    expect(model(withColumn([1, 2, 3, 4]), { numbers: ['row.names'] }).matrix.columns).toBe(3);
    expect(model('x,y\n1,1\n2,5\n3,2').matrix.columns).toBe(2);
  });

  it('does not guess that text is categorical if nearly all values differ', () => {
    const text = withColumn([...'abcdefghia']);
    expect(() => model(text)).toThrow('9 different texts in 10 rows');
    expect(model(text, { categories: ['row.names'] }).matrix.columns).toBe(10);
  });

  it('suggests standardizing only if the scales differ widely', () => {
    const notes = (text: string) => analyze({ text }, { loss: 'squared', ridge: 1e4 }).notes.join(' ');
    expect(notes('500,1\n-300,2')).toContain('--standardize');
    expect(notes('5,1\n-3,2')).not.toContain('--standardize');
  });

  it('keeps a sparse file sparse', () => {
    const { matrix } = model('1 7:2 90000:1\n-1\n1 3:1', { ridge: 1 });
    expect([matrix.columns, matrix.entries]).toEqual([90_001, 6]);
  });

  it('reports constant columns, and adds no second intercept', () => {
    const text = 'a,one,y\n1,1,5\n3,1,6';
    expect(model(text).hasIntercept).toBe(false);
    expect(model(text).notes.at(-1)).toMatch(/Column "one" is constant.* acts as the intercept/);
    const { matrix, notes } = model(text, { standardize: true });
    expect(entriesOf(matrix)).toEqual([-1, 0, 1, 1, 0, 1]);
    expect(notes.at(-1)).toContain('Standardizing sets a constant column to 0');
  });

  it.each<[string | DataInput, Partial<DataOptions>, string]>([
    ['a,y\n1,2\n\n3\n', {}, 'd:4: expected 2 fields, as in the other rows, got 1'],
    ['"a\nb",y\n1,2\n1.5kg,3', {}, 'd:4: expected a number in column "a\\nb", got "1.5kg"'],
    ['1.5,x,2\n1,2,3', {}, 'd:1: this line can be the header or a row'],
    ['1.5,x,2\n1,2,3', { header: false }, 'd:1: expected a number in column 2, got "x"'],
    ['1,2\n0x1f,3', {}, 'd:2: expected a number in column 1'],
    ['1,2\n1e200,3', {}, 'd:2: expected a number of magnitude at most'],
    ['1,2\n"3,4\n5,6', {}, 'd:2: invalid CSV'],
    ['a,y\r\n1,2\r\n,3', {}, 'd:3: the value in column "a" is missing. Fill in the missing values, or skip'],
    ['1,2\n3,NaN', {}, 'd:2: the value in column 2 is missing'],
    ['1,2\n3,high', {}, 'd:2: expected a number as the label, got "high"'],
    ['1,0\n2,1\n3,2', { loss: 'logistic' }, 'd:3: the logistic loss needs two classes, but the labels include 0, 1, 2'],
    ['1,1\n2,1', { loss: 'logistic' }, 'every label is 1'],
    ['a,w,y\n1,-1,2', { weights: 'w' }, 'd:2: expected a number >= 0 as the weight'],
    ['size,y\n1,2', { label: 'siz' }, 'Did you mean "size"'],
    [TABLE, { numbers: ['group'] }, 'd:2: expected a number in column "group"'],
    [TABLE, { identifiers: ['y'] }, 'column "y" is already read as labels'],
    [TABLE, { numbers: ['3'], categories: ['size'] }, 'already read as numbers'],
    ['', {}, 'the data has no rows'],
    ['1\n2', {}, 'the data has no features'],
    ['0,2\n0,1', { intercept: false }, 'all features are 0'],
    ['\u001f\0', {}, 'this is not text'],
    ['1 1:2\n1 2;3', {}, 'd:2: expected INDEX:VALUE, such as 3:0.5, got "2;3"'],
    ['1 1:2\n1 2:1 2:1', {}, 'd:2: the indices must ascend'],
    ['1 1:2\n\n1 2:nan', {}, 'd:3: expected a number at index 2'],
    ['1 1:2\n1:2', {}, 'd:2: expected a number as the label'],
    ['1 3000000:2', {}, 'd:1: the data has more than 2,000,000 columns, which is the limit'],
    ['1 60000:2\n'.repeat(500), { standardize: true }, 'Centering would make d dense'],
    ['1 1:2', { label: '1' }, '--label: this option is for CSV files'],
    ['1,2', { huberThreshold: 2 }, 'requires --loss huber'],
    ['1,2', { loss: undefined }, 'the loss is missing'],
    [{ features: [[1], [Number.NaN]], labels: [1, 2] }, {}, 'data, row 1: expected a number in column 0, got NaN'],
    [{ features: [[1], [1, 2]], labels: [1, 2] }, {}, 'data, row 1: expected a list of 1 features'],
    [{ features: [[1], [2]], labels: [1] }, {}, 'there are 2 rows, but 1 labels'],
    [{ features: { data: [1], indices: [3], indptr: [0, 1], columns: 3 }, labels: [1] }, {}, 'indices below 3'],
  ])('rejects invalid input %#', (input, options, message) => {
    expect(() => model(input, options)).toThrow(BoundlabError);
    expect(() => model(input, options)).toThrow(message);
  });
});

it('rejects features and labels that underflow, but accepts a tiny entry among larger ones', () => {
  expect(() => model('a,b,y\n1e-200,1,0\n-2e-200,3,1')).toThrow(/column "?a"? are too small/);
  expect(() => model('0 1:1e-200\n1 1:2e-200')).toThrow(/too small/);
  expect(() => model('1,1e-200\n2,0')).toThrow(/labels are too small/);
  expect(model('1e-200,0,1\n2,0,1e-200').matrix.rows).toBe(2);
});
