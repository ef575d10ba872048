/** Tests how the field `tightness` becomes mutants. */
import { expect, it } from 'vitest';
import { on } from '../../../../src/model/definitions/caseSpec.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

const SETTING = { parameters: { a: '[0, 1]' } };
const claim = 'a^2 <= a';
const attained = { ratio: 1, on: on({ a: 1 }) };
const half = { ratio: 0.5, on: [on({ a: 0.6 }), on({ a: 0.7 })] };

it('scales the bound by each ratio on each of its test cases, and by 0.999 if it is attained', () => {
  const { mutants, tight } = theorem({ ...SETTING, claim, tightness: [attained, half] });
  expect(mutants).toMatchObject([
    { claim: 0, factor: 0.999, why: 'the bound is attained on a test case' },
    { claim: 0, factor: 0.5, why: 'measured/bound is at least 0.5 on a test case' },
    { claim: 0, factor: 0.5 },
  ]);
  expect(tight).toEqual(mutants.map((mutant) => mutant.on));
});

it('lets a ratio at the top level concern any of several claims', () => {
  const { mutants } = theorem({ ...SETTING, claims: { square: { claim } }, tightness: [attained, half] });
  expect(mutants).toMatchObject([0.999, 0.5, 0.5].map((factor) => ({ factor, anyClaim: true })));
});

it.each<[object, string]>([
  [{ ...attained, ratio: 0 }, 'expected a number in (0, 1]'],
  [{ ...attained, ratio: 1.1 }, 'expected a number in (0, 1]'],
  [{ on: attained.on }, 'the field "ratio" is missing'],
  [{ ratio: 1 }, 'the field "on" is missing'],
  [{ 0.9: attained.on }, 'The fields are ratio, on.'],
])('rejects an invalid tightness (%#)', (tightness, message) => {
  expect(() => theorem({ ...SETTING, claim, tightness: tightness as never })).toThrow(message);
});
