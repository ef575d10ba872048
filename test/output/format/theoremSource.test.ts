/** Tests that answers and proofs are inserted into the right string of a theorem file. */
import { expect, it } from 'vitest';
import type { AskResult } from '../../../src/api/ask.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { insertAnswer, insertProof } from '../../../src/output/format/theoremSource.ts';

const answer = { result: 'gap <= L*D^2 when k >= 1', bound: 'L*D^2' } as AskResult;

it.each([
  ['a comment', "// Was 'gap <= ?' before.\n", ''],
  ['a title', '', "title: 'Is gap <= 1?', "],
  ['a conditional expression', "const a = true; const b = ['x', 1 <= 2 ? a : 0, 'y'];\n", ''],
])('ignores a question mark in %s', (_, before, field) => {
  const file = (claim: string): string => `${before}export default theorem({ ${field}claim: '${claim} when k >= 1' });`;
  expect(insertAnswer('a.ts', file('gap <= ?'), answer)).toBe(file('gap <= L*D^2'));
});

it('adds a proof after the claim, and not after its copy in a comment', () => {
  const [claim] = theorem({ parameters: { a: '[0, 1]' }, claim: 'a^2 <= a' }).claims;
  const comment = "/* claim: 'a^2 <= a' */";
  expect(insertProof('a.ts', `${comment} theorem({ claim: 'a^2 <= a' });`, claim, [])).toBe(
    `${comment} theorem({ claim: 'a^2 <= a',\n  proof: [], });`,
  );
});

it('adds a proof between the source of the claim and its evidence', () => {
  const [claim] = theorem({ parameters: { a: '[0, 1]' }, claim: 'a^2 <= a' }).claims;
  const file = (proof: string): string =>
    `theorem({ claims: { a: { claim: 'a^2 <= a', provenance: { derived: 'a <= 1' },${proof} mutants } }, source });`;
  expect(insertProof('a.ts', file(''), claim, [])).toBe(file('\n  proof: [],'));
});

it('rejects a file with a syntax error', () => {
  expect(() => insertAnswer('a.ts', "theorem({ claim: 'gap <= ?'", answer)).toThrow(/cannot parse the file/);
});

it('replaces an invariant by the proof that completes it', () => {
  const [claim] = theorem({ where: ['0 <= a <= 1'], claim: 'a^2 <= a' }).claims;
  const file = (proof: string) => `theorem({ claim: 'a^2 <= a', proof: ${proof}, title: 'A' });`;
  expect(insertProof('a.ts', file("{ invariant: 'a' + ' <= 1' }"), claim, [{ from: 1 }])).toBe(file('{ from: 1 }'));
});
