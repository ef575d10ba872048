/** The theorems of the survey as named property tests. */
import fc from 'fast-check';
import { surveyRows } from '../../src/api/surveyRows.js';
import { listSurvey, type SurveyTheorem } from '../../src/api/surveyTheorems.js';
import { SETTINGS } from '../../src/definitions/surveyPosition.js';
import { property } from '../../src/fastCheck.js';

const nameOf = (cell: SurveyTheorem): string =>
  'method' in cell ? `${surveyRows[cell.method].name}, ${SETTINGS[cell.setting]}` : surveyRows[cell.topic].name;

/** Lists the theorems of some rows, each once, with a name such as 'SGD, convex'. Default: all rows. */
export const surveyTheorems = (rows?: readonly string[]): [name: string, id: string][] =>
  listSurvey(rows)
    .filter((cell, i, all) => all.findIndex(({ id }) => id === cell.id) === i)
    .map((cell) => [nameOf(cell), cell.id]);

/** Tests a theorem's claims on problems and parameters that fast-check draws. */
export function assertProperty(id: string, numRuns: number): void {
  fc.assert(property(id), { numRuns });
}
