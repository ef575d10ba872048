/** Follows the recipes of CONTRIBUTING.md in a copy of the repository. */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { read } from '../docs/pages.ts';
import { IS_POSIX } from '../support/platform.ts';
import { RepositoryCopy } from './repositoryCopy.ts';

const GUIDE = read('CONTRIBUTING.md');

/** The code blocks of the guide. Each is a new file, or an entry for a list in an existing file. */
const EDITS = [
  ...GUIDE.matchAll(/(?:Save\sthis\sas|Add\sthis\sentry\sto\s`(\w+)`\sin)\s`(\S+)`:\n\n```[^\n]*\n(.*?)^```/gms),
].map(([, list, path, code]) => ({ list, path, code }));

it('finds the file of each code block', () => {
  expect(EDITS).toHaveLength(GUIDE.match(/^```(?!sh)\w/gm)!.length);
});

describe.runIf(IS_POSIX)('the recipes', { timeout: 900_000 }, () => {
  const copy = new RepositoryCopy();
  const id = 'gd/contracts-squared';
  const file = `theorems/${id}.ts`;
  const recording = 'test/handbook/recording/verdicts.jsonl';
  const updateTheorem = `npm run update -- ${id}`;

  it('reject the name of a theorem without a file', () => {
    expect(copy.run(updateTheorem)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('unknown theorem or row'),
    });
  });

  it('record no false bound, and give advice for each broken rule', () => {
    const { code } = EDITS.find(({ path }) => path === file)!;
    copy.write(
      file,
      code.replace('<= (1 - mu/L)^k', '<= (1 - mu/L)^(3*k)').replace(/provenance: \{\n.*\n.*\n.*\n.*/, ''),
    );
    const { status, stderr } = copy.run(updateTheorem);
    for (const text of ['Claim 1 has the verdict "violated"', 'a `provenance`', 'Add a `proofIdea`'])
      expect(stderr).toContain(text);
    expect(status).toBe(1);
    expect(copy.read(recording)).toBe(read(recording));
  });

  // They share one update, which takes most of the time.
  it('are admitted as they are written', () => {
    for (const { list, path, code } of EDITS)
      copy.write(
        path,
        list ? copy.read(path).replace(new RegExp(`${list}(:| =) \\[\n`), (start) => start + code) : code,
      );
    copy.expectSuccess(`${updateTheorem} gd double-step reference`);
    for (const name of [id, 'gd/double-step']) expect(copy.read(recording)).toContain(name);
    for (const [headline] of GUIDE.matchAll(/(?<=headline: ').*(?=')/g))
      expect(copy.read('scenarios/survey/results/experiments.json')).toContain(headline);
    expect(copy.read('README.md')).toMatch(/Double\s+step/);
    for (const name of ['twoScales', 'restricted-secant', 'doubleStep'])
      expect(copy.read('docs/reference/builtins.md')).toContain(name);
  });

  it('pass the type check, the audit of the scenario and the comparison with the pseudocode', () => {
    copy.expectSuccess('npm run -s types');
    const output = copy.expectSuccess('npm run test:all -- survey/scenarios survey/methods --reporter verbose');
    for (const name of ['two-scales', 'Double gradient step']) expect(output).toContain(name);
  });

  it('refute a false bound under the new assumption', () => {
    const assumptions = '--assume "restricted-secant(mu)" "smooth(L)" minimizer';
    const { stdout } = copy.run(
      `npm run -s check -- "x+ = x - ∇f(x)/L" ${assumptions} --claim "dist <= D/2^k" --quick`,
    );
    expect(stdout).toMatch(/^VIOLATED/);
  });

  it('write none of the pages that Git ignores', () => {
    expect(['api', 'schemas.md'].filter((name) => existsSync(join(copy.folder, 'docs/reference', name)))).toEqual([]);
  });

  it('change only the lines of the new row in survey.md', () => {
    const page = 'docs/reference/survey.md';
    const ownLines = /^<tr><td>Double step<.*\n|^\*\*Double step\*\*\n\n(\d.*\n)+\n/gm;
    expect(copy.read(page).match(ownLines)).toHaveLength(2);
    expect(copy.read(page).replace(ownLines, '')).toBe(read(page));
  });

  it('remove a theorem from the recording with its file', () => {
    rmSync(join(copy.folder, file));
    copy.expectSuccess(updateTheorem);
    for (const path of [recording, 'test/handbook/recording/values.jsonl']) expect(copy.read(path)).not.toContain(id);
  });
});
