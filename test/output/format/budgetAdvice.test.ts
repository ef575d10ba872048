/** Tests that the advice on a spent budget names only what can be changed. */
import { expect, it } from 'vitest';
import { check } from '../../../src/engines/check/check.ts';
import { explainVerdict } from '../../../src/index.ts';
import { library } from '../../support/library.ts';
import { stated } from '../../support/stated.ts';

it('advises dropping --quick only if it was given, and a higher level only if there is one', () => {
  const verdict = check('lemma', stated({ where: ['x ∈ [0, 1]'], claim: 'x^2 <= x' }).theorem, library, {
    skip: ['search'],
  });
  const adviceFor = (level: string, quick?: true): string | undefined =>
    explainVerdict({ ...verdict, level, quick, cutShort: ['warnings'] }).match(/cut short: warnings(.*)/)?.[1];
  expect(adviceFor('default')).toBe('; there is more at a higher --level');
  expect(adviceFor('default', true)).toBe('; there is more at a higher --level, or without --quick');
  expect(adviceFor('deep')).toBe('');
});
