/** Tests that the page depends on neither the wording of a stored result nor the spelling of a number. */
import { expect, it } from 'vitest';
import { parseFormula } from '../../src/language/check/formula.ts';
import { isRoundingGuard } from '../../src/output/statement/typesetTheorem.ts';
import { storedResults } from '../../src/web/data/storedSurvey.ts';
import { surveyData } from '../../src/web/data/survey.ts';

it.each([
  ['q >= 1e-12*D', true],
  ['q >= 0.000000000002', true],
  ['q >= 1e-1', false],
  ['q > 0', false],
  ['q > D', false],
])('takes %s for a guard against rounding: %s', (condition, expected) => {
  expect(isRoundingGuard(parseFormula(condition))).toBe(expected);
});

it('finds the figure and the bound of an experiment that was reworded', () => {
  const gd = storedResults.experiments.gd.map((result) => ({ ...result, headline: 'old', claim: 'old' }));
  const { rows } = surveyData({ ...storedResults, experiments: { gd }, rows: ['gd'], summary: '' }, []);
  expect(rows.gd.experiments[0].bound).toMatchObject({ id: gd[0].id, claim: gd[0].claimIndex });
});
