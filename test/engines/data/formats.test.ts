/** Tests how the bytes of a data file are unpacked and decoded, and how other formats are named. */
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { CLEAN, read, withColumn } from './savedTable.ts';

const latin = (text: string) => Buffer.from(text, 'latin1');

describe('the encoding', () => {
  const TEXT = withColumn((i) => ['größe', 'grüße'][i % 2]);

  it.each([
    Buffer.from(TEXT),
    Buffer.from(`\uFEFF${TEXT}`),
    Buffer.from(`\uFEFF${TEXT}`, 'utf16le'),
    Buffer.from(`\uFEFF${TEXT}`, 'utf16le').swap16(),
  ])('is UTF-8, or what a byte order mark says %#', (bytes) => {
    expect(read(bytes).notes).toEqual(read(TEXT).notes);
  });

  it.each([
    ['windows-1252', ['é', 'è'], ['\xe9', '\xe8']],
    ['gbk', ['男', '女'], ['\xc4\xd0', '\xc5\xae']],
    ['latin-1', ['é', 'è'], ['\xe9', '\xe8']],
    ['cp936', ['男', '女'], ['\xc4\xd0', '\xc5\xae']],
    ['ibm866', ['нов', 'нова'], ['\xad\xae\xa2', '\xad\xae\xa2\xa0']],
  ])('must be named for levels in %s', (encoding, levels, encoded) => {
    const bytes = latin(withColumn((i) => encoded[i % 2]));
    expect(() => read(bytes)).toThrow(/^d:2: .*column "extra".*--encoding/);
    expect(read(bytes, { encoding }).numbers).toEqual(read(withColumn((i) => levels[i % 2])).numbers);
  });

  it('must be named for labels, and for a column in an option', () => {
    expect(() => read(latin('a,y\n1,\xe9\n2,\xe8\n5,no\n'), { loss: 'logistic' })).toThrow(/^d:2: .*--encoding/);
    expect(() => read(latin(CLEAN.replace('y', 'größe')), { label: 'größe' })).toThrow(/no column.*--encoding/);
  });

  it('does not matter in a header, or in a column that is left out', () => {
    expect(read(latin(CLEAN.replace('y', 'größe'))).numbers).toEqual(read(CLEAN).numbers);
    expect(read(latin(TEXT), { identifiers: ['1'] }).numbers).toEqual(read(CLEAN).numbers);
  });

  it.each([
    [Buffer.from(CLEAN), 'klingon', '"klingon" is unknown'],
    [Buffer.from(`\uFEFF${CLEAN}`), 'gbk', 'byte order mark of utf-8'],
    [CLEAN, 'gbk', 'for the bytes of a file'],
  ])('is refused if it cannot take effect %#', (content, encoding, message) => {
    expect(() => read(content, { encoding })).toThrow(message);
  });
});

describe('the format', () => {
  it('may be gzip', () => {
    expect(read(gzipSync(CLEAN)).numbers).toEqual(read(CLEAN).numbers);
    expect(() => read(gzipSync(CLEAN).subarray(0, 30))).toThrow('the gzip file is damaged');
  });

  it.each([
    [latin('BZh91AY&SY\0'), /bzip2.*bunzip2/],
    [latin('\xfd7zXZ\0'), /xz.*unxz/],
    [latin('\x93NUMPY\x01\0'), /\.npy.*numpy\.load/],
    [latin(`PK\x03\x04${'\0'.repeat(26)}arr_0.npy`), /\.npz.*numpy\.load/],
    [latin(`PK\x03\x04${'\0'.repeat(26)}[Content_Types].xml`), /workbook.*CSV/],
    [latin(`PK\x03\x04${'\0'.repeat(26)}a.csv`), /zip archive.*unzip/],
    [latin('MATLAB 5.0 MAT-file\0'), /MATLAB.*writematrix/],
    [latin('PAR1\x15\0'), /Parquet.*read_parquet/],
    [gzipSync('X\n\0\0\0\x03'), /file of R.*write\.csv/],
    [Buffer.from(CLEAN, 'utf16le'), /not text.*--encoding utf-16le/],
    ['% iris\n@RELATION iris\n@ATTRIBUTE a REAL\n@DATA\n1,2\n', /an ARFF file.*@data/],
    ['version https://git-lfs.github.com/spec/v1\noid sha256:01\nsize 7\n', /Git LFS.*git lfs pull/],
    ['[{"a": 1}]', /JSON.*read_json/],
    ['yes 1:0.5 2:1.5\nno 1:2 3:1\n', /^d:1: .*numeric label.*LIBSVM/],
    ['1,1:0.5,2:1.5\n0,1:2,3:1\n', /^d:1: .*spaces.*LIBSVM/],
  ])('is named with the way out %#', (content, message) => expect(() => read(content)).toThrow(message));

  it('is CSV if a delimiter is given', () => {
    const text = '1\t8:00\n2\t9:30\n5\t8:00\n';
    expect(() => read(text, { label: '1' })).toThrow(/LIBSVM.*--delimiter/);
    expect([...read(text, { label: '1', categories: ['2'], delimiter: '\t' }).offsets]).toEqual([1, 2, 5]);
  });
});
