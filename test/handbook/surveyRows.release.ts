/** The costly cases of surveyRows.slow.ts. */
import { describe, expect } from 'vitest';
import { searchGrid, storedTuning } from '../../src/api/survey/findings.ts';
import { listFindings } from '../../src/api/survey/rows.ts';
import { storedResults } from '../../src/web/data/storedSurvey.ts';
import { itInSuite, selectedRows as rows } from '../support/selection.ts';
import { byTier } from '../support/tiers.ts';

describe('a finding', () => {
  const surviving = rows.filter((row) =>
    storedResults.experiments[row]?.some(({ retuning }) => retuning === 'survives'),
  );

  itInSuite.each(byTier({ gate: surviving, robustness: rows }))('of %s stores the best point', (row) => {
    for (const finding of listFindings(row).filter(({ retune }) => retune))
      expect(searchGrid(finding, 1)).toEqual(storedTuning(finding));
  });
});
