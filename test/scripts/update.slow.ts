/** Tests `npm run update`. It runs in a copy of the repository, since it writes files. */
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { ROW_RULES, THEOREM_RULES } from '../../scripts/results/admission.js';
import { COLUMNS, withCurrentList } from '../../scripts/results/generatedFiles.js';
import { select } from '../../scripts/results/selection.js';
import { read } from '../docs/pages.js';
import { IS_POSIX } from '../support/platform.js';

it('selects only the rows of a theorem, and the theorems of a row', () => {
  expect(select(['gd/pl-linear'])).toMatchObject({ ids: ['gd/pl-linear'], rows: ['gd'], namedRows: [] });
  expect(select(['gd'])).toMatchObject({ ids: expect.arrayContaining(['gd/pl-linear']), rows: ['gd'], namedIds: [] });
  expect(select(['gd/*']).namedIds).toContain('gd/pl-linear');
});

it('selects no slow work without a name', () => {
  expect(select([])).toMatchObject({ namedIds: [], namedRows: [], hasData: false, hasReference: true });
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

describe.runIf(IS_POSIX)('the theorem of CONTRIBUTING.md', { timeout: 300_000 }, () => {
  const id = 'gd/contracts-squared';
  const [, source] = /```ts contracts-squared.ts\n(.*?)```/s.exec(read('CONTRIBUTING.md'))!;
  const recording = 'test/handbook/recording/verdicts.jsonl';
  const folder = mkdtempSync(join(tmpdir(), 'boundlab-update-'));
  const file = join(folder, `theorems/${id}.ts`);
  const recorded = (): string => readFileSync(join(folder, recording), 'utf8');
  const update = (name: string) => spawnSync('npm', ['run', '-s', 'update', name], { cwd: folder, encoding: 'utf8' });

  beforeAll(() => {
    const listVisible = (path: string): string[] => readdirSync(path).filter((name) => !name.startsWith('.'));
    const filter = (path: string): boolean => !/(^|\/)(node_modules|dist)$/.test(path);
    for (const name of listVisible('.')) cpSync(name, join(folder, name), { recursive: true, filter });
    // The packages are shared, but not the cache with the stamps of the build.
    mkdirSync(join(folder, 'node_modules'));
    for (const name of listVisible('node_modules'))
      symlinkSync(resolve('node_modules', name), join(folder, 'node_modules', name));
    return () => rmSync(folder, { recursive: true });
  });

  it('is an unknown name until it has a file', () => {
    expect(update(id)).toMatchObject({ status: 2, stderr: expect.stringContaining('unknown theorem or row') });
  });

  it('is not recorded with a false bound, and gets advice for each broken rule', () => {
    writeFileSync(file, source.replace('<= (1 - mu/L)^k', '<= (1 - mu/L)^(3*k)').replace(/standing:\n.*\n.*/, ''));
    const { status, stderr } = update(id);
    for (const text of ['Claim 1 has the verdict "violated"', 'a `standing`', 'Add a `proofIdea`'])
      expect(stderr).toContain(text);
    expect(status).toBe(1);
    expect(recorded()).toBe(read(recording));
  });

  it('is admitted as it is written, and leaves the recording with its file', () => {
    writeFileSync(file, source);
    expect(update(id)).toMatchObject({ status: 0 });
    expect(recorded()).toContain(id);
    rmSync(file);
    expect(update(id)).toMatchObject({ status: 0 });
    expect(recorded()).toBe(read(recording));
  });
});
