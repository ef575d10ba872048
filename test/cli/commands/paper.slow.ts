/** Tests `check paper.tex` on annotated LaTeX documents. */

import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { StatementResult } from '../../../src/cli/commands/paper.js';
import { exampleFiles, read } from '../../docs/pages.js';
import { oneIn } from '../../support/nightly.js';
import { IS_POSIX } from '../../support/platform.js';
import { boundlab, emptyFolder, jsonLines, writeText } from '../boundlab.js';

const PAPER = exampleFiles('latex').find(({ name }) => name === 'paper.tex')!.text;
const expected: Record<string, object> = JSON.parse(read('test/cli/papers/expected.json'));

async function checkPaper(text: string, ...options: string[]) {
  const folder = emptyFolder();
  writeText(folder, 'paper.tex', text);
  return { folder, ...(await boundlab(['check', 'paper.tex', '--quick', '--quiet', ...options], folder)) };
}

describe('check paper.tex', () => {
  it.each(oneIn(3, Object.keys(expected)))('gives the expected verdicts for %s', async (name) => {
    const ended = await checkPaper(read(`test/cli/papers/${name}`), '--json');
    const verdicts = jsonLines<StatementResult>(ended).map(({ label, verdict }) => [label, verdict]);
    expect(Object.fromEntries(verdicts)).toEqual(expected[name]);
    expect(ended.status).toBe(1);
  });

  it('fails when a revision makes a bound false, and writes a JUnit report', async () => {
    const { status, stdout, folder } = await checkPaper(PAPER.replace('1/L', '2/L'), '--junit', 'bounds.xml');
    expect(stdout).toMatch(/^paper.tex:12: thm:gd: violated/);
    expect(readFileSync(join(folder, 'bounds.xml'), 'utf8')).toContain('<failure message="paper.tex:12: violated"');
    expect(status).toBe(1);
  });

  it('writes a theorem file that can be checked', async () => {
    const { folder } = await checkPaper(PAPER, '--write', 'bounds');
    expect(await boundlab(['check', './bounds/thm-gd.ts', '--quick'], folder)).toMatchObject({ status: 0 });
  });

  it('writes a theorem file to which a proof can be added', { timeout: 120_000 }, async () => {
    const { folder } = await checkPaper(PAPER, '--write', 'bounds');
    expect(await boundlab(['prove', './bounds/thm-gd.ts', '--write'], folder)).toMatchObject({ status: 0 });
    expect(readFileSync(join(folder, 'bounds/thm-gd.ts'), 'utf8')).toContain('proof:');
  });

  it('shows how to annotate a paper that has no annotations', async () => {
    const { status, stdout } = await checkPaper(PAPER.replaceAll(/^% boundlab.*\n/gm, ''));
    expect(stdout).toContain('% boundlab: assume');
    expect(status).toBe(3);
  });

  it.each([
    ['an unknown command', PAPER.replace('2\\eta T', '2\\eta \\horizon'), '\\horizon'],
    ['a missing label', PAPER.replace('\\eqref{eq:gd}', '\\eqref{eq:sgd}'), 'the paper has no label eq:sgd'],
    ['an endless macro', PAPER.replace('\\left\\|', '\\norm{#1#1}'), 'expands without end'],
  ])('reports a statement with %s as unread', async (_, text, message) => {
    const { status, stdout } = await checkPaper(text);
    expect(stdout).toContain('thm:gd: unread');
    expect(stdout).toContain(message);
    expect(status).toBe(2);
  });

  it('follows \\input, and reports the line in that file', async () => {
    const folder = emptyFolder();
    const [preamble, body] = PAPER.split('\\begin{document}\n');
    writeText(folder, 'body.tex', body.replace('\\end{document}', ''));
    writeText(folder, 'paper.tex', `${preamble}\\begin{document}\\input{body}\\end{document}`);
    expect((await boundlab(['check', 'paper.tex', '--quick'], folder)).stdout).toMatch(/^body.tex:7: thm:gd: holds/);
  });

  it.runIf(IS_POSIX)('reads no file outside the folder of the paper', async () => {
    const folder = emptyFolder();
    const other = emptyFolder();
    writeText(other, 'secret.tex', 'secret');
    symlinkSync(join(other, 'secret.tex'), join(folder, 'link.tex'));
    for (const path of ['link', join(other, 'secret'), '../secret']) {
      writeText(folder, 'paper.tex', PAPER.replace('Gradient descent', `\\input{${path}}`));
      const { status, stderr } = await boundlab(['check', 'paper.tex'], folder);
      expect(stderr).toContain("is outside the paper's folder");
      expect(status).toBe(2);
    }
  });
});
