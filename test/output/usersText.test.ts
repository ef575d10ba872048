/** Tests that a user's text stays text in an image and in a spreadsheet. */
import { expect, it } from 'vitest';
import { csvText } from '../../src/output/format/csv.ts';
import { text } from '../../src/output/plots/svgText.ts';

it('writes no formula into a CSV file, and keeps negative numbers', () => {
  expect(csvText([['=1+1', '@a\nb', -1, 'a, b', null]])).toBe(`"'=1+1","'@a\nb",-1,"a, b",\n`);
});

it('writes only characters that XML admits', () => {
  expect(text('a ]]> b\u001b\ud800', 0, 0, 12)).toContain('>a ]]&gt; b\uFFFD\uFFFD</text>');
});
