/** Tests that a .tex file is refused, and that the example in the hint is read. */
import { expect, it } from 'vitest';
import { check, loadTheorem } from '../../../src/index.ts';
import { boundlab, emptyFolder, ONE_ERROR, writeText } from '../boundlab.ts';

const PROBLEM = 'boundlab reads formulas in LaTeX, but not .tex files';

it.each([
  'check paper.tex',
  'check gd/pl-linear PAPER.TEX',
  'check paper.tex --claim gap<=1',
  'prove paper.tex#main',
  'list paper.tex',
  'cluster submit check paper.tex --shards 2',
])('refuses %s', async (command) => {
  const ended = await boundlab(command.split(' '), emptyFolder());
  expect(ended).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining(PROBLEM) });
  expect(ended.stderr).toMatch(ONE_ERROR);
});

it('refuses a .tex file in the API', () => {
  // @ts-expect-error The compiler refuses it too.
  expect(() => check('paper.tex')).toThrow(PROBLEM);
  // @ts-expect-error
  expect(() => loadTheorem('paper.tex')).toThrow(PROBLEM);
});

it('reads the theorem file in the hint', async () => {
  const folder = emptyFolder();
  const { stderr } = await boundlab(['check', 'paper.tex'], folder);
  const [example] = /import .*/.exec(stderr)!;
  const { status, stdout } = await boundlab(['show', writeText(folder, 'step.ts', example), '--json'], folder);
  expect(status).toBe(0);
  expect(JSON.parse(stdout).reading).toEqual([
    'x_{k + 1} = x_k - ∇f(x_k)/L, for k = 0, 1, ... [by default: k >= 0]',
    'assuming smooth(L)',
    'f(x_{k + 1}) <= f(x_k)',
  ]);
});
