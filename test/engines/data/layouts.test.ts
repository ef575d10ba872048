/** Saves one table in the ways of spreadsheets, pandas, NumPy and R, and expects the same data or a named ambiguity. */
import { describe, expect, it } from 'vitest';
import { CLEAN, join, NAMES, ROWS, read, withColumn } from './savedTable.ts';

const withCommas = ROWS.map((row) => row.map((cell) => cell.replace('.', ',')));
const indexed = (at: (i: number) => unknown) => ROWS.map((row, i) => [String(at(i)), ...row]);

describe('a table as people save it', () => {
  it.each([
    ['decimal commas', join([NAMES, ...withCommas], ';'), '";", decimal commas and line 1 as the header'],
    ['decimal commas without a header', join(withCommas, ';'), '";", decimal commas and no header'],
    ['decimal commas and tabs', join([NAMES, ...withCommas], '\t'), 'tab, decimal commas'],
    ['quoted decimal commas', join([NAMES, ...withCommas.map((row) => row.map((cell) => `"${cell}"`))]), 'commas'],
    ['a hint for Excel', `sep=;\n${join([NAMES, ...ROWS], ';')}`, 'line 2 as the header'],
    ['the numbered header of pandas', join([['0', '1', '2', '3'], ...ROWS]), 'line 1 as the header'],
    ['that header with the index', join([['', '0', '1', '2', '3'], ...indexed((i) => i)]), 'line 1 as the header'],
    ['that header with a named label', join([['', '0', '1', '2', 'y'], ...indexed((i) => i)]), 'line 1'],
    ['an index that repeats', join([['', ...NAMES], ...indexed((i) => i % 6)]), 'line 1'],
    ['an index that was read back', join([['Unnamed: 0', ...NAMES], ...indexed((i) => i % 6)]), 'line 1'],
    ['np.savetxt with a header', `# a b c y\n${join(ROWS, ' ')}`, 'space and line 1 as the header'],
    ['np.savetxt with comments', `# run 7\n# a,b,c,y\n${join(ROWS)}# end\n`, 'line 2 as the header'],
    [
      'write.table of R',
      `"a" "b" "c" "y"\n${join(
        indexed((i) => `"${i + 1}"`),
        ' ',
      )}`,
      'space and line 1',
    ],
    ['a title', `Survey of 2024, cleaned\n\n${CLEAN}`, 'line 3 as the header, below a title that ends in line 1'],
    ['a title with one field less', `Survey, final, cleaned\n${CLEAN}`, 'line 2 as the header'],
    ['a title in a sheet', `Survey,,,\nYear:,2024,,\n,,,\n${CLEAN}`, 'line 4 as the header'],
    ['a title without a header', `Survey,,,\n${join(ROWS)}`, 'no header, below a title'],
    ['a note below', `${CLEAN}\nSource: us,,,\n`, 'line 1'],
    ['empty rows', `${CLEAN.replace('\n', '\n,,,\n')},,,\n \n`, 'line 1'],
    ['a trailing separator', join([NAMES, ...ROWS], ',', ',\n'), 'line 1'],
    ['one in the rows only', `a,b,c,y\n${join(ROWS, ',', ',\n')}`, 'line 1 as the header'],
    ['one in the header only', `a,b,c,y,\n${join(ROWS)}`, 'line 1 as the header'],
    ['an empty first column', join([NAMES, ...ROWS].map((row) => ['', ...row])), 'line 1'],
    ['mixed line ends', CLEAN.replace('\n', '\r\n').replace(/5\n/, '5\r'), 'line 1'],
    ['typeset minus signs', CLEAN.replaceAll('-', '−'), 'line 1'],
    ['decimal commas and spaces', join([NAMES, ...withCommas], ' '), 'space, decimal commas'],
    ['spaces and a tab', ROWS.map(([a, b, c, y]) => `${a}  ${b}  ${c}\t${y}\n`).join(''), 'space and no header'],
    ['an index saved twice', join([['', 'Unnamed: 0', ...NAMES], ...indexed((i) => `${i},${100 - i}`)]), 'line 1'],
    ['times and tabs', join([['t', ...NAMES], ...indexed((i) => `05.01.2020 08:${10 + i}`)], '\t'), 'tab and line 1'],
    ['a row that is commented out', `${CLEAN}# 1,2,3,4\n`, 'line 1'],
    ['bars', join([NAMES, ...ROWS], ' | '), '"|"'],
  ])('has the same numbers with %s', (_, text, layout) => {
    expect(read(text).numbers).toEqual(read(CLEAN).numbers);
    expect(read(text).format).toContain(layout);
  });

  it('has the same numbers as LIBSVM with queries', () => {
    const lines = ROWS.map(([a, b, c, y], i) => `${y} qid:${i >> 2} 1:${a} 2:${b} 3:${c}\n`);
    expect(read(lines.join('')).numbers).toEqual(read(CLEAN).numbers);
  });

  it.each(['', 'NA', '#N/A', '<NA>', 'nan', 'NULL', 'None', '?', '-', '.', '#DIV/0!'])(
    'skips a row with %j',
    (cell) => {
      const text = `${CLEAN}1,${cell},2,3\n`;
      expect(() => read(text)).toThrow(/^d:14: the value in column "b" is missing.*--drop-missing/);
      expect(read(text, { dropMissing: true }).numbers).toEqual(read(CLEAN).numbers);
    },
  );

  it('warns if many rows are skipped, and otherwise notes it', () => {
    const gap = '1,,2,3\n';
    expect(read(CLEAN + gap + gap, { dropMissing: true }).warnings).toEqual([expect.stringContaining('2 of 14')]);
    const few = read(CLEAN + join(ROWS) + gap, { dropMissing: true });
    expect([few.warnings, few.notes.at(-1)]).toEqual([[], expect.stringContaining('1 of 25')]);
  });

  it.each([
    [['none', 'mild', 'severe']],
    [['1st', '2nd', '3rd']],
    [['10-19', '20-29', '30+']],
    [['A11', 'A12', 'A13']],
    [['(0.5, 1.0]', '(1.0, 1.5]', '(1.5, inf]']],
    [['v1.0', 'v1.1', 'v2.0']],
  ])('has the levels %j', (levels) => expect(read(withColumn((i) => levels[i % 3])).matrix.columns).toBe(6));

  it('asks about levels that look alike, and joins only the encodings of one letter', () => {
    const text = withColumn((i) => ['thé', 'the\u0301', 'Thé.'][i % 3]);
    expect(() => read(text)).toThrow(/^d:4: .*"thé" and "Thé.".*--categories 1/);
    expect(read(text, { categories: ['1'] }).matrix.columns).toBe(5);
  });
});

describe('an ambiguous table', () => {
  const WORDS = 'y,n,left\nn,y,right\ny,y,left\nn,n,right\n';

  it('has no header if all its first words repeat', () => {
    expect(read(WORDS, { loss: 'logistic' }).matrix.rows).toBe(4);
    expect(read(`p,q,side\n${WORDS}`, { loss: 'logistic' }).matrix.rows).toBe(4);
  });

  it.each([
    ['years', join([['2019', '2020', '2021', '2022'], ...ROWS]), 12],
    ['three numbered columns', join([['0', '1', '2'], ...ROWS.map((row) => row.slice(1))]), 12],
    ['joined positions', join([['0', '1', '2', '0'], ...ROWS]), 12],
    ['selected positions', join([['3', '1', '2'], ...ROWS.map((row) => row.slice(0, 3))]), 12],
    ['positions above integers', join([['1', '2', '3', '4'], ...ROWS.map((_, i) => [i % 5, i % 3, i % 7, i % 2])]), 12],
    ['numbers and a name', join([['400', '410', '420', 'y'], ...ROWS]), 12],
  ])('needs an option for a first line of %s', (_, text, rows) => {
    expect(() => read(text)).toThrow(/^d:1: this line can be the header or a row.*--header or --no-header/);
    expect(read(text, { header: true }).matrix.rows).toBe(rows);
  });

  it('takes a header for a row on request', () => {
    expect(read(join([['0', '1', '2', '3'], ...ROWS]), { header: false }).matrix.rows).toBe(13);
  });

  it.each([',', '.'] as const)('needs an option if every %j may separate thousands', (mark) => {
    const text = `a;y\n7${mark}000;1\n12${mark}500;2\n`;
    expect(() => read(text)).toThrow(`--decimal "${mark}"`);
    expect(read(text, { decimal: mark }).numbers[0]).toEqual([7, 1, 12.5, 1]);
  });

  it.each(['7#%', '$7#.00', '7,00#', '7# kg', '(7#)', 'USD 7#', '1 00#', '1.234,5#'])(
    'never takes %j for a category unless it is declared',
    (pattern) => {
      for (const levels of [3, 10]) {
        const text = withColumn((i) => pattern.replace('#', String(i % levels)));
        expect(() => read(text)).toThrow(/^d:2: expected a number in column "extra".*--categories 1.*delimiter ","/);
        expect(read(text, { categories: ['extra'] }).matrix.columns).toBe(3 + levels);
      }
    },
  );

  it('says which column a number selects that is a name and a position', () => {
    const { offsets, warnings } = read(join([['0', '1', '2', '3'], ...ROWS]), { label: '1' });
    expect([offsets[0], warnings]).toEqual([-1.25, [expect.stringContaining('at position 2')]]);
  });

  it.each([
    [`a,b,c,y\nm,m,s,kg\n${join(ROWS)}`, /^d:2: this line looks like a second header.*--skip-lines 2/],
    [`,x,x,x,t\n,a,b,c,y\n${join(indexed((i) => i))}`, /^d:2: this line looks like a second header/],
    [`1,2\n${join(ROWS)}`, /^d:1: expected 4 fields/],
    [`${CLEAN}Note\n${join(ROWS)}`, /^d:14: expected 4 fields/],
    [`${CLEAN}1,2,3,high\n`, /^d:14: expected a number as the label.*line 1 as the header/],
  ])('is refused by name %#', (text, message) => expect(() => read(text)).toThrow(message));
});

describe('a line that does not fit', () => {
  const NAMED = ROWS.map((row, i) => ['ab'[i % 2], ...row]);
  const TABLE = join([['kind', ...NAMES], ...NAMED]);
  const summary = (divisor: number) => NAMES.map((_, j) => ROWS.reduce((sum, row) => sum + +row[j], 0) / divisor);

  it.each([
    ['a row with semicolons', `${TABLE}\n${join(NAMED.slice(0, 1), ';')}`, 15, 'has the delimiter ";"'],
    ['such a row above the table', join(NAMED.slice(0, 1), ';') + TABLE, 1, 'has the delimiter ";"'],
    ['a row that was cut off', `${TABLE}b\n`, 14, 'expected 5 fields'],
    ['a header that lacks names', `kind,a,y\n${join(NAMED)}`, 1, 'has 3 fields, but the rows have 5'],
    ['a repeated header', `${TABLE}${join([['kind', ...NAMES]])}`, 14, 'a second header'],
    ['a level like a comment', `${TABLE}# 1,1,2,3,4\n`, 14, 'a comment or a row'],
    ['totals', `${TABLE}Total,${summary(1)}\n`, 14, 'has the sums'],
    ['the total of one column', `${TABLE}Total,,,,${summary(1)[3]}\n`, 14, 'has the sums'],
    ['totals at the top', TABLE.replace('\n', `\nAll,${summary(1)}\n`), 2, 'has the sums'],
    ['rounded means', `${TABLE}Mean,${summary(12).map((mean) => mean.toFixed(3))}\n`, 14, 'has the means'],
  ])('is named, and skipped only on request: %s', (_, text, line, cause) => {
    expect(() => read(text)).toThrow(new RegExp(`^d:${line}: .*${cause}.*--skip-lines ${line}\\b`, 's'));
    expect(read(text, { skipLines: [line] }).numbers).toEqual(read(TABLE).numbers);
  });

  it('is kept on request if it looks like totals', () => {
    const text = `${TABLE}Total,${summary(1)}\n`;
    expect(() => read(text)).toThrow('--keep-totals');
    expect(read(text, { keepTotals: true }).matrix.rows).toBe(13);
  });

  it('is the center of a factorial design, unless its label is the mean too', () => {
    const design = 'A,B,y\n-1,-1,7.1\n1,-1,9.3\n-1,1,11.2\n1,1,13.9\n0,0,';
    expect(read(`${design}10.9`).matrix.rows).toBe(5);
    expect(() => read(`${design}10.4`)).toThrow('has the means');
  });

  it('is a row if it starts like a comment in a declared category', () => {
    const text = TABLE.replaceAll(/^([ab]),/gm, '# $1,');
    expect(() => read(text)).toThrow(/^d:2: this line can be a comment or a row/);
    expect(read(text, { categories: ['1'] }).numbers).toEqual(read(TABLE).numbers);
  });

  it('is a note below an empty line, unless many follow', () => {
    expect(read(`${TABLE}\nSource: our survey of 2024\n`).numbers).toEqual(read(TABLE).numbers);
    expect(() => read(`${TABLE}${join(NAMED)}\n${'a:x:1\n'.repeat(21)}`)).toThrow(/^d:27: expected 5 fields/);
  });

  it('cannot be skipped if it does not exist', () => {
    expect(() => read(TABLE, { skipLines: [14] })).toThrow('the file has no line 14, only 13');
  });
});

describe('a column of an unclear kind', () => {
  it.each(['2:4#', '[0.5#]', 'tensor(0.5#)', '1h #m', '0 days 00:0#:10', '#/16'])(
    'needs an option for %j',
    (pattern) => {
      for (const levels of [3, 12]) {
        const text = withColumn((i) => pattern.replace('#', String(i % levels)));
        expect(() => read(text)).toThrow(/^d:2: column "extra" has text that may stand for a number.*--identifiers 1/);
        expect(read(text, { identifiers: ['1'] }).numbers).toEqual(read(CLEAN).numbers);
      }
    },
  );

  it.each([
    ['', (i: number) => `${i % 5}.${i}`],
    ['', (i: number) => (i < 6 ? 'train' : 'test')],
    ['index', (i: number) => String((37 * i) % 100)],
  ])('needs an option if it may be an index with the name %j', (name, at) => {
    const text = withColumn(at).replace('extra', name);
    expect(() => read(text)).toThrow(/^d:2: column .* (no name|the name of an index).*--identifiers 1/);
    expect(read(text, { identifiers: ['1'] }).numbers).toEqual(read(CLEAN).numbers);
  });

  it('needs an option if it counts from 0 under an ordinary name', () => {
    const text = withColumn(String);
    expect(() => read(text)).toThrow(/^d:2: column "extra" .*--numbers 1.*--identifiers 1/);
    expect(read(text, { numbers: ['extra'] }).matrix.columns).toBe(5);
  });

  it('is the feature if the only other candidate is an index', () => {
    const text = join([['', 'height', 'y'], ...ROWS.map((row, i) => [i + 1, 58 + i, row[0]])]);
    expect(read(text).matrix.columns).toBe(2);
  });

  it('is listed with all others in one error', () => {
    const times = Array.from({ length: 10 }, (_, j) => `t${j}`);
    const rows = ROWS.map((row, i) => [row[0], ...times.map(() => `2:4${i % 3}`), i, row[3]]);
    const text = join([['label', ...times, 'day', 'y'], ...rows]);
    expect(() => read(text)).toThrow(/--label 1.*"t0".*--identifiers 2.*"t7".*columns 10,11,12 /s);
  });

  it('has the level NA only on request', () => {
    const text = withColumn((i) => ['EU', 'NA'][i % 2]);
    expect(() => read(text)).toThrow('If "NA" is a level, add --categories 1');
    expect(read(text, { categories: ['1'] }).numbers).toEqual(read(withColumn((i) => 'ab'[i % 2])).numbers);
    expect(read(text, { categories: ['1'], dropMissing: true }).matrix.rows).toBe(6);
    expect(() => read(text.replaceAll('EU', '4'), { categories: ['1'] })).toThrow('is missing');
  });

  it('needs an option if every point between tabs may separate thousands', () => {
    expect(() => read('a\ty\n7.000\t1\n950\t2\n')).toThrow('--decimal "."');
  });
});

describe('the column of labels', () => {
  const FIRST = CLEAN.replace('a', 'Target');

  it('needs an option if a column other than the last has its name', () => {
    expect(() => read(FIRST)).toThrow(/"Target" or the last column, "y".*--label 1.*--label 4/);
  });

  it.each([
    [CLEAN, {}, 'the last column, "y"'],
    [FIRST, { label: 'Target' }, 'column "Target"'],
    [FIRST, { label: '4' }, 'column "y"'],
    [FIRST, { numbers: ['Target'] }, 'the last column, "y"'],
    [FIRST.replace('y', 'label'), {}, 'the last column, "label"'],
  ])('is named with the format %#', (text, options, column) => {
    expect(read(text, options).format).toContain(`The labels are ${column}.`);
  });
});
