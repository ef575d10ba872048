/** Tests the `reproduce` command: its reports, figures and exit statuses. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Reproduction } from '../../../src/engines/reproduce/result/reproduction.ts';
import { exampleFiles } from '../../docs/pages.ts';
import { oneIn } from '../../support/tiers.ts';
import { boundlab, emptyFolder, jsonLines, writeText } from '../boundlab.ts';

const NESTEROV = 'momentum/nesterov-convex';
const { text: example } = exampleFiles('ts').find(({ name }) => name === 'my-rate.ts')!;

it('prints the verdict and the evidence', async () => {
  const { status, stdout } = await boundlab(['reproduce', 'momentum:convex']);
  expect(status).toBe(0);
  await expect(stdout).toMatchFileSnapshot('snapshots/reproduce.txt');
});

it('prints one table for patterns', async () => {
  const { status, stdout, stderr } = await boundlab([
    'reproduce',
    'momentum/nesterov-*convex',
    'gd/pl-linear',
    'online/ogd-anytime',
  ]);
  expect(status).toBe(3);
  expect(stderr).toMatch(/^\[1\/\d\] momentum\//);
  await expect(stdout).toMatchFileSnapshot('snapshots/reproduce-table.txt');
});

it('merges the results of shards into the output of a single run', async () => {
  const folder = emptyFolder();
  const shard = (part: string) =>
    boundlab(['reproduce', 'gd/pl-linear', NESTEROV, '--shard', part, '--out', 'results', '--json'], folder);
  const first = await shard('1/2');
  expect(jsonLines(first)).toMatchObject([{ experiment: 'gd:pl' }]);
  expect(await boundlab(['cluster', 'merge', 'results'], folder)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining(`Missing: ${NESTEROV} experiment 0.`),
  });
  const second = await shard('2/2');
  expect(await boundlab(['cluster', 'merge', 'results', '--json'], folder)).toMatchObject({
    status: 0,
    stdout: first.stdout + second.stdout,
  });
  // A repeated shard reads its result, so it reports no progress.
  expect(await shard('1/2')).toEqual({ ...first, stderr: '' });
});

it.each(['svg', 'html'])('writes a figure as %s', async (extension) => {
  const folder = emptyFolder();
  const flags = ['--json', '--quiet', '--plot', `rate.${extension}`];
  const ended = await boundlab(['reproduce', NESTEROV, ...flags], folder);
  const [{ points }] = jsonLines<Reproduction>(ended);
  const figure = readFileSync(join(folder, `rate.${extension}`), 'utf8');
  for (const text of ['measured (slope −1.95)', 'bound (slope −1.99)', 'without momentum (slope −1.00)'])
    expect(figure.includes(text), text).toBe(true);
  for (const text of ['Result: same', 'Noise: none', 'stopped at k']) expect(figure.includes(text), text).toBe(false);
  if (extension === 'html') return;
  // One more circle is in the legend.
  expect(figure.match(/<circle/g)).toHaveLength(points.length + 1);
  expect(figure).not.toMatch(/<script|NaN|undefined/);
});

it.each(
  oneIn(3, [
    ['', '', 0, 'SAME RATE'],
    ['4*k*h + 2', '400*k*h + 2', 1, 'BOUND EXCEEDED'],
    ['1e4]', '100]', 3, 'INCONCLUSIVE'],
    ['x - eta*', 'x + eta*', 1, 'BOUND EXCEEDED'],
  ]),
)('runs the example of the guide with "%s" replaced by "%s"', async (before, after, status, headline) => {
  const folder = emptyFolder();
  const path = writeText(folder, 'my-rate.ts', example.replace(before, after));
  const ended = await boundlab(['reproduce', path, '--plot', 'rate.svg'], folder);
  expect(ended).toMatchObject({ status, stdout: expect.stringMatching(new RegExp(`^${headline}  my-rate`)) });
  expect(readFileSync(join(folder, 'rate.svg'), 'utf8')).not.toMatch(/NaN|Infinity/);
});

it.each([
  [['gd/descent-lemma'], 'no claim bounds a run'],
  [[NESTEROV, '--experiment', 'gd:pl'], 'Choose from momentum:convex.'],
  [['gd:concave'], 'Choose from gd:strongly-convex,'],
  [[NESTEROV, '--plot', 'rate.png'], '.svg or .html'],
  [[NESTEROV, '--model', 'mlp'], 'a model needs a data set'],
  [[NESTEROV, '--data', 'mnist'], 'unknown data set "mnist"'],
  [[NESTEROV, '--data', 'fashion-mnist', '--out', 'results'], 'cannot be used with'],
  [['--data', 'fashion-mnist'], 'no theorem was given'],
])('rejects %j', async (args, message) => {
  const ended = await boundlab(['reproduce', ...args], emptyFolder());
  expect(ended).toMatchObject({ status: 2, stderr: expect.stringContaining(message) });
});

it('refutes a false statement that has the right slope on the measured problem', async () => {
  const statement = ['x+ = x - ∇f(x)/L', '--assume', 'L-smooth', '--claim', 'f(x) - f* <= L*D^2/(2*k)'];
  const { status, stdout } = await boundlab(['reproduce', ...statement]);
  expect(status).toBe(1);
  expect(stdout).toMatch(/^VIOLATED.*Counterexample at k/s);
});
