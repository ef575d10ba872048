/** Tests the parts of `npm run update`. recipes.release.ts runs the command. */
import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { ROW_RULES, THEOREM_RULES } from '../../scripts/results/admission.ts';
import { COLUMNS, withCurrentList } from '../../scripts/results/generatedFiles.ts';
import { select } from '../../scripts/results/selection.ts';
import { read } from '../docs/pages.ts';

it('selects only the rows of a theorem, and the theorems of a row', () => {
  expect(select(['gd/pl-linear'])).toMatchObject({ ids: ['gd/pl-linear'], rows: ['gd'], namedRows: [] });
  expect(select(['gd'])).toMatchObject({ ids: expect.arrayContaining(['gd/pl-linear']), rows: ['gd'], namedIds: [] });
  expect(select(['gd/*']).namedIds).toContain('gd/pl-linear');
});

it('selects no slow work without a name', () => {
  expect(select([])).toMatchObject({ namedIds: [], namedRows: [], hasData: false, hasReference: true });
  expect(select([]).hasNetwork).toBe(false);
});

it('selects only the network by its name', () => {
  expect(select(['network'])).toMatchObject({ ids: [], rows: [], hasNetwork: true, hasReference: false });
});

it('names files of rules that exist', () => {
  expect([...THEOREM_RULES, ...ROW_RULES].filter((file) => !existsSync(file))).toEqual([]);
});

it.each(COLUMNS)('restores a line in the list of the column %s', (column) => {
  const text = read(`test/survey/${column}.test.ts`);
  const shortened = text.replace(/(^testResults.*\n).*\n/m, '$1');
  expect(shortened).not.toBe(text);
  expect(withCurrentList(shortened, column)).toBe(text);
});
