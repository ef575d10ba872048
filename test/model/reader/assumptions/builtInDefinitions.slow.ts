/**
 * Tests that a theorem recognizes each built-in assumption from its own definition, in any spelling and arrangement.
 */

import { describe, expect, it } from 'vitest';
import { assumptions } from '../../../../src/model/library/assumptions.ts';
import { signature } from '../../../../src/model/problems/assumption.ts';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';
import { SPELLINGS } from '../../../support/spellings.ts';

/** Each method has the oracles of the definitions that match its pattern. */
const SETTINGS = [
  [/B\(/, 'x+ = x - A(x) - B(x)'],
  [/A\b/, 'x+ = x - A(x)'],
  [/T\(/, 'x+ = T(x)'],
  [/C\(/, 'x+ = x - C(∇f(x))'],
  [/g\(/, 'x+ = x - g(x)'],
  [/\bd\(/, 'x+ = x - d(x)'],
  [/\bl\(/, 'x_{k+1} = proj(x_k - ∇l_k(x_k))'],
  [/proj/, 'x+ = proj(x - ∇f(x))'],
  [/./, 'x+ = x - ∇f(x)'],
] as const;

/** Its conditions alone would allow noise that depends on the point. */
const FURTHER_CONDITIONS = { 'additive-noise': ['g(x) - ∇f(x) = g(y) - ∇f(y)'] };

/** Moves everything to the other side, and doubles it. */
function rearranged(text: string): string {
  const [comparison, when] = text.split(' when ');
  const [left, sign, right, more] = comparison.split(/ (<=|>=|=) /);
  if (more) return text;
  const reversed = { '<=': '>=', '>=': '<=', '=': '=' }[sign];
  const moved =
    sign === '=' ? `${right === '0' ? 0 : `2*(${right})`} = 2*(${left})` : `2*(${right}) - 2*(${left}) ${reversed} 0`;
  return when ? `${moved} when ${when}` : moved;
}

const defined = Object.entries(assumptions).flatMap(([name, { holds }]) => (holds ? name : []));

describe.each(defined)('%s', (name) => {
  const conditions = assumptions[name]
    .holds!.map(({ text }) => text)
    .filter((text) => text.includes('x') || text.includes('v'));
  const texts = [...conditions, ...(FURTHER_CONDITIONS[name] ?? [])];
  const [, method] = SETTINGS.find(([pattern]) => pattern.test(texts.join()))!;
  const claim = method.includes('g(') ? 'E[|x_{k+1} - x_k|] >= 0' : '|x_{k+1} - x_k| >= 0';
  const classesOf = (assumes: readonly string[]): string[] =>
    theoremFromJson({ assumes, method, claim }).assumptions.map(({ text }) => text.split('@')[0]);
  const expected = signature(name, assumptions[name]);

  it.each(Object.entries(SPELLINGS))('is recognized in %s', (_, respell) => {
    expect(classesOf(texts.map(respell))).toContain(expected);
  });

  it('is recognized with its sides exchanged and doubled', () => {
    expect(classesOf(texts.map(rearranged).toReversed())).toContain(expected);
  });
});
