/**
 * Opens a file of each stored format as version 1.1.0 wrote it. The files in `stored` must never be written again.
 */

import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { taskFileName } from '../../src/api/tasks.ts';
import { readShards } from '../../src/cli/files/results.ts';
import { writingTo } from '../../src/cli/terminal/streams.ts';
import { boundlab, emptyFolder, jsonLines, writeText } from './boundlab.ts';

const SILENT = { write: () => {} };

function storedFiles(): string {
  const folder = emptyFolder();
  cpSync(new URL('stored', import.meta.url), folder, { recursive: true });
  return folder;
}

const read = (folder: string, path: string) => JSON.parse(readFileSync(join(folder, path), 'utf8'));

it('replays a counterexample', async () => {
  const folder = storedFiles();
  const { schema, recorded } = read(folder, 'counterexample.json');
  const { status, stdout } = await boundlab(['replay', 'counterexample.json'], folder);
  expect([schema, status]).toEqual(['boundlab/counterexample@1', 1]);
  expect(stdout).toContain(recorded.statement);
  const replayed = (await boundlab(['replay', 'counterexample.json', '--json'], folder)).stdout;
  for (const side of [recorded.measured, recorded.bound]) expect(replayed).toContain(side.slice(0, 40));
});

it.each([
  ['certificate.json', 'boundlab/certificate@1'],
  ['proof.json', 'boundlab/proof@2'],
])('verifies %s', async (file, schema) => {
  const folder = storedFiles();
  const ended = await boundlab(['verify', file, '--json'], folder);
  expect(read(folder, file).schema).toBe(schema);
  expect([ended.status, jsonLines(ended)]).toMatchObject([0, [{ status: 'verified', passed: true }]]);
});

// Version 1.2.0 wrote these. It did not recognize the PL inequality in their theorem, and cites it by its position.
it.each([
  ['verify', 'proof.json', 'VERIFIED'],
  ['verify', 'certificate.json', 'VERIFIED'],
  ['prove', '--quiet', 'taken from the theorem file'],
])('accepts a formula that has got a name since: %s %s', async (command, argument, text) => {
  const folder = join(storedFiles(), 'unnamed');
  const written = readFileSync(join(folder, 'theorem.txt'), 'utf8');
  const theorem = command === 'prove' ? written : written.replace(/ {2}proof: .*\n {2}\},\n/s, '');
  const { status, stdout } = await boundlab([command, argument, writeText(folder, 'unnamed.ts', theorem)], folder);
  expect(stdout).toContain(text);
  expect(status).toBe(0);
});

it.each([
  ['check', 'verdict@2', 'VIOLATED'],
  ['prove', 'prove@3', '2 claims: 2 proved'],
  ['reproduce', 'reproduce@4', 'gd/pl-linear'],
  ['survey', 'surveyed@2', '6 results of an earlier run'],
  ['search', 'search@1', '50 evaluations'],
])('reads every field of the results of %s, and says that another version wrote them', async (name, schema, text) => {
  const folder = storedFiles();
  const { plan, results } = readShards([join(folder, name)]);
  expect({ schema: 'boundlab/results@1', ...plan }).toEqual(read(folder, `${name}/.boundlab`));
  const found = writingTo({ stdout: SILENT, stderr: SILENT }, () => [...results()]).filter(([, result]) => result);
  expect(found).toHaveLength(readdirSync(join(folder, name)).length - 1);
  for (const [task, result] of found) {
    const { source: _, sum: __, ...stored } = read(folder, `${name}/${taskFileName(task)}.json`);
    expect(result).toEqual({ ...stored, schema: `boundlab/${schema}` });
  }
  const { stdout, stderr } = await boundlab(['cluster', 'merge', name], folder);
  expect(stdout).toContain(text);
  expect(stderr).toContain(`boundlab 1.1.0 or earlier wrote the results in ${name}`);
  expect(stderr).not.toContain('internal error');
});
