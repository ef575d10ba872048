/** Tests how the standing of a claim is declared and reported. */
import { expect, it } from 'vitest';
import { statement } from '../../../src/api/show.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';

const SPEC = { assumes: ['smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L', claim: 'gap <= Delta' } as const;

it.each([
  [undefined, undefined],
  [{}, undefined],
  [{ published: 'drori2014, Theorem 3.1' }, 'attributed to Drori, Teboulle 2014, Theorem 3.1 (not seen)'],
  [{ derived: 'By the descent lemma.' }, 'derived: By the descent lemma.'],
  [{ conjectured: true }, 'conjectured and only tested'],
  [{ conjectured: 'the constant' }, 'conjectured and only tested: the constant'],
] as const)('reports the standing of the provenance %j', (provenance, text) => {
  expect(statement(theorem({ ...SPEC, provenance })).claims[0].standing?.text).toBe(text);
});

it('says what was seen of the source, and how the claim differs', () => {
  const provenance = { published: 'drori2014', versionRead: 'a quotation', weakerHypotheses: 'no convexity' } as const;
  const extended = theorem({ ...SPEC, provenance });
  expect(statement(extended).claims[0].standing?.text).toMatch(/a quotation.*no convexity/);
});

it('takes "proved by machine" from the stored proof', () => {
  expect(statement('gd/convex-last-iterate-exact').claims.map(({ standing }) => standing?.text)).toEqual([
    expect.stringMatching(/^published in Drori, Teboulle 2014, Theorem 3.1 .*; proved by machine$/),
    'proved by machine',
  ]);
});

it.each<[unknown, string]>([
  ['drori2014', 'expected an object'],
  [{ proved: 'by machine' }, 'unknown field "proved"'],
  [{ published: true }, 'expected a string'],
  [{ derived: '' }, 'expected a string'],
  [{ conjectured: false }, 'expected true or a remark'],
  [{ published: 'drori2014', derived: 'By the descent lemma.' }, 'the claim is published and derived'],
  [{ versionRead: 'arXiv v2' }, '"versionRead" needs the field "published"'],
  [{ conjectured: true, weakerHypotheses: 'no convexity' }, '"weakerHypotheses" needs the field "published"'],
])('rejects the provenance %j, of a theorem and of one of its claims', (value, message) => {
  const { claim, ...hypotheses } = SPEC;
  const provenance = value as never;
  expect(() => theorem({ ...SPEC, provenance })).toThrow(message);
  expect(() => theorem({ ...hypotheses, claims: { descent: { claim, provenance } } })).toThrow(message);
});
