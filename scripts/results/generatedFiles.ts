/** Writes the committed files that follow from the sources without an experiment. */
import { readFileSync, writeFileSync } from 'node:fs';
import { listPositions, rowOf, surveyRows } from '../../src/api/survey/rows.ts';
import { SETTINGS } from '../../src/model/definitions/surveyPosition.ts';
import { errataSections } from '../site/errataPage.ts';
import { writeCommittedPages } from '../site/referencePages.ts';
import { runNode, VITEST } from './steps.ts';

export const COLUMNS = [...Object.keys(SETTINGS), 'networks'];

const quote = (text: string): string => (text.includes("'") ? JSON.stringify(text) : `'${text}'`);

/** Replaces the list of results in the text of a column's test file. */
export function withCurrentList(text: string, column: string): string {
  const list = /(?<=^testResults\(.*\[\n)(?: .*\n)*/m;
  if (!list.test(text)) throw new Error(`test/survey/${column}.test.ts has no line "testResults('${column}', ["`);
  const lines = listPositions()
    .filter((position) => column === ('setting' in position ? position.setting : 'networks'))
    .map((position) => [surveyRows[rowOf(position)].name, 'order' in position ? position.order : [], position.id])
    .map((fields) => `  [${fields.flat().map(quote).join(', ')}],\n`);
  return text.replace(list, () => lines.join(''));
}

export function writeTestLists(): void {
  for (const column of COLUMNS) {
    const file = `test/survey/${column}.test.ts`;
    writeFileSync(file, withCurrentList(readFileSync(file, 'utf8'), column));
  }
}

export function writeErrata(): void {
  writeFileSync('docs/reference/errata.md', `${errataSections().join('\n\n')}\n`);
}

export function writeReference(): void {
  runNode(['scripts/build/notices.ts']);
  writeCommittedPages('docs/reference');
  runNode([VITEST, 'run', 'test/api/apiReport.slow.ts', 'test/survey/constants.slow.ts', '--update'], {
    BOUNDLAB_TARGETS: 'program',
  });
}
