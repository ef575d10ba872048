/** Repeats the full run of the survey, whose results the page and the manual show. */
import { expect, it } from 'vitest';
import { joinResults } from '../../src/api/survey/survey.ts';
import { WORK_PER_SECOND } from '../../src/common/work.ts';
import { reduceResults, storedResults } from '../../src/web/data/storedSurvey.ts';
import { ADVICE, MAX_SECONDS, runSurvey, TIMEOUT } from './surveyFixtures.ts';

// Other tests read the stored results, instead of repeating a rate or an experiment.
it('reproduces all stored results with --full', { timeout: TIMEOUT }, () => {
  const { results } = runSurvey('--full');
  expect(reduceResults(joinResults(results)), ADVICE).toEqual(storedResults);
  for (const { id, work } of results) expect(work / WORK_PER_SECOND, id).toBeLessThan(MAX_SECONDS.taskOfFullRun);
});
