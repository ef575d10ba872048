/** Tests the formulas by which reports print long arrays. */
import { expect, it } from 'vitest';
import { SEGMENT_FIELDS, segmentSequence } from '../../../src/model/problems/segments.ts';
import { stream } from '../../../src/numerics/random.ts';
import { formatFields } from '../../../src/output/format/data.ts';

const vector = <T>(entry: (i: number) => T): T[] => Array.from({ length: 40 }, (_, i) => entry(i + 1));
const matrix = (entry: (i: number, j: number) => number): number[][] => vector((i) => vector((j) => entry(i, j)));

it.each([
  ['a_i = 1 for i = 1; a_i = 0 for i = 2..40', vector((i) => Number(i === 1))],
  ['a_i = -1 and 1 in turn for i = 1..40', vector((i) => (-1) ** i)],
  ['a_i = 4*i^(-0.5) for i = 1..40', vector((i) => 4 / Math.sqrt(i))],
  ['a_i = 0.025 + 0.025*(i - 1) for i = 1..40', vector((i) => i / 40)],
  ['a has size 40×40; a_ij = 1 for i = j = 1..40; a_ij = 0 otherwise', matrix((i, j) => Number(i === j))],
  ['a has size 40×40; a_ij = max(i, j)^(-1) for max(i, j) = 1..40', matrix((i, j) => 1 / Math.max(i, j))],
  ['a = (vector of length 40)', vector(Math.sin)],
  ['a = (40×40 matrix)', matrix((i, j) => Math.sin(i * j))],
])('prints %s', (text, array) => {
  expect(formatFields([['a', array]]).join('; ')).toBe(text);
});

it('prints formulas that reproduce a sequence of segments', () => {
  const random = stream(1, 'segments');
  for (let draw = 0; draw < 200; draw++) {
    const length = 26 + random.index(400);
    const fields = Object.entries(SEGMENT_FIELDS).map(([name, [low, high]]) => [
      name,
      length ** (low + (high - low) * random.uniform()),
    ]);
    const sequence = segmentSequence(Object.fromEntries(fields), length);
    const printed = formatFields([['a', sequence]]).flatMap((line) => {
      const [, formula, from, to = from] = /^a_i = (.*) for i = (\d+)(?:\.\.(\d+))?$/.exec(line) ?? [];
      const entry = new Function('i', 'exp', `return ${formula}`);
      return Array.from({ length: Number(to) - Number(from) + 1 }, (_, i) => entry(Number(from) + i, Math.exp));
    });
    expect(printed).toHaveLength(length);
    // A rate with 6 digits is multiplied up to an exponent of 60.
    expect(Math.max(...sequence.map((entry, i) => Math.abs(printed[i] / entry - 1)))).toBeLessThan(61 * 5e-6);
  }
});
