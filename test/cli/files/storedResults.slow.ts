/** Tests that `--out` reuses a result only if all its inputs are known. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { oneIn } from '../../support/tiers.ts';
import { boundlab, CHEAP_THEOREM, emptyFolder, start, writeText } from '../boundlab.ts';

it.each<readonly [string, boolean]>(
  oneIn(4, [
    ["import 'boundlab/methods'; export const c = Math.sqrt(2);", true],
    ["export { default as data } from './data.json';", true],
    ["export const c = (process) => process.env + 'import(fetch)';", true],
    ["import 'boundlab/external';", false],
    ["export { readFileSync } from 'fs';", false],
    ["import { Problem } from 'boundlab'; export const c = () => Problem.fromData('a.csv', {});", false],
    ...[
      'process.env.C',
      'globalThis[name]',
      'fetch(name)',
      'import(name)',
      'require(name)',
      'eval(name)',
      'new Function(name)',
      'import.meta.url',
      'Date.now()',
      'Math.random()',
    ].map((input) => [`export const c = (name) => ${input};`, false] as const),
  ]),
)('decides for `%s` whether to reuse the verdict: %s', async (code, isReused) => {
  const folder = emptyFolder();
  writeText(folder, 'data.json', '[1]');
  const args = ['check', writeText(folder, 'mine.ts', `${code}\n${CHEAP_THEOREM}`), '--quick', '--out', 'results'];
  await boundlab(args, folder);
  const { status, stderr } = await boundlab(args, folder);
  expect(status, stderr).toBe(0);
  expect(stderr.includes('already')).toBe(isReused);
});

const READS_METHOD = `import { readFileSync } from 'node:fs';
import { theorem } from 'boundlab';
export default theorem({ assumes: ['convex', 'smooth(L)'], method: readFileSync('rule.txt', 'utf8'), claim: CLAIM });`;

/** Runs a command on gradient descent, and then on another rule with the same folder of results. */
async function rerun(command: string, claim: string, changedRule: string) {
  const folder = emptyFolder();
  const file = writeText(folder, 'mine.ts', READS_METHOD.replace('CLAIM', JSON.stringify(claim)));
  const run = (rule: string) => {
    writeText(folder, 'rule.txt', rule);
    return start([...command.split(' '), file, '--out', 'results'], folder).ended;
  };
  expect((await run('x+ = x - ∇f(x)/L')).status).toBe(0);
  return run(changedRule);
}

it.each(
  oneIn(3, [
    ['check --quick', 1],
    ['check --evaluations 1000', 1],
    ['prove --shard 1/1', 3],
  ]),
)('%s notices that a data file has changed', async (command, status) => {
  expect(await rerun(command, 'f(x_{k+1}) <= f(x_k)', 'x+ = x + ∇f(x)/L')).toMatchObject({ status });
});

it('ask does not resume after a data file has changed', async () => {
  const { status, stderr } = await rerun('ask --no-proof', 'gap <= ?', 'x+ = x - ∇f(x)/(2*L)');
  expect(stderr).not.toContain('Resuming');
  expect(status).toBe(0);
});

it('repeats a proof search if its time limit changes', async () => {
  const folder = emptyFolder();
  const sourceAfter = async (seconds: string): Promise<string> => {
    await boundlab(['prove', 'gd/pl-linear', '--shard', '1/1', '--time-limit', seconds, '--out', 'results'], folder);
    const [name] = readdirSync(join(folder, 'results')).filter((file) => file.endsWith('.json'));
    return JSON.parse(readFileSync(join(folder, 'results', name), 'utf8')).source;
  };
  expect(await sourceAfter('10')).not.toBe(await sourceAfter('20'));
});
