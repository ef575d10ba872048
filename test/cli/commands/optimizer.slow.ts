/** Tests the `optimizer` command with stand-ins for Python and for external programs. */

import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import type { OptimizerResult } from '../../../src/api/optimizer.js';
import { recordings } from '../../diagnostics/optimizers/recordings.js';
import { boundlab, emptyFolder, jsonLines, writeText } from '../boundlab.js';

const fixture = (name: string): string =>
  fileURLToPath(new URL(`../../diagnostics/optimizers/${name}`, import.meta.url));
const plain = (also = ''): string => `"${process.execPath}" "${fixture('plainAdam.mjs')}" ${also}`;

const COSINE = 'torch.optim.lr_scheduler.CosineAnnealingLR(optimizer, T)';

/** Writes a fake Python interpreter that answers as if it had PyTorch. */
function python(folder: string): string {
  const path = join(folder, 'python');
  writeText(folder, 'python', `#!/bin/sh\nexec '${process.execPath}' '${fixture('standIn.mjs')}' "$2"\n`);
  chmodSync(path, 0o755);
  return path;
}

describe('boundlab optimizer', () => {
  it('identifies the optimizer of an expression, with its hyperparameters', async () => {
    const args = ['optimizer', 'torch.optim.AdamW(params, lr=lr)', '--python', python(emptyFolder())];
    const { status, stdout } = await boundlab(args);
    expect(stdout).toMatch(
      /^PASSED {2}torch\.optim\.AdamW\(params, lr=lr\) is AdamW\n {2}lr = 0\.01, .*decay = 0\.01\n/,
    );
    expect(status).toBe(0);
  });

  it('identifies a program that differs from the expected optimizer, and shows a failing input', async () => {
    const { status, stdout } = await boundlab([
      'optimizer',
      '--program',
      plain(),
      '--as',
      'laprop',
      '--set',
      'lr=0.002',
    ]);
    expect(stdout).toContain('is not LaProp, but Adam\n  from x = 0 with gradients 1, 0, it gives x =');
    expect(status).toBe(1);
  });

  it('loads an export of a JavaScript module, and lists the exports if none is named', async () => {
    const folder = emptyFolder();
    const sgd = 'export const sgd = (x, { lr }) => (g) => (x = x.map((xi, i) => xi - lr * g[i]));';
    writeText(folder, 'mine.mjs', sgd);
    const { status, stdout } = await boundlab(['optimizer', 'mine.mjs#sgd'], folder);
    expect(stdout).toMatch(/^PASSED {2}mine\.mjs#sgd is Gradient descent\n.* and \d+ more\s+\(--json/s);
    expect(status).toBe(0);
    expect(await boundlab(['optimizer', 'mine.mjs'], folder)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('Choose an export: mine.mjs#sgd'),
    });
  });

  it('prints the result as JSON', async () => {
    const args = ['optimizer', 'optax.lion(lr)', '--json', '--python', python(emptyFolder())];
    const [lion] = jsonLines<OptimizerResult>(await boundlab(args));
    expect(lion).toMatchObject({
      schema: 'boundlab/optimizer@2',
      status: 'passed',
      verdict: 'same',
      identifiedAs: 'lion',
    });
  });

  it('gives the same verdict for a recording as for the optimizer', async () => {
    const folder = emptyFolder();
    const args = ['optimizer', 'torch.optim.Adam(params, lr=lr)', '--as', 'adamax', '--python', python(folder)];
    const first = await boundlab([...args, '--record', 'adam.jsonl'], folder);
    const again = await boundlab(['optimizer', '--from-recording', 'adam.jsonl', '--junit', 'adam.xml'], folder);
    expect(readFileSync(join(folder, 'adam.xml'), 'utf8')).toMatch(
      /failures="1".*\n.*<failure message=".* is not AdaMax/s,
    );
    const steps = /\d+ steps/;
    expect(again.stdout.replace(steps, '')).toBe(first.stdout.replace(steps, ''));
    expect([first.status, again.status]).toEqual([1, 1]);
  });

  it('lists only theorems whose method the optimizer can be configured to run', async () => {
    const theoremsOn = async (optimizer: string): Promise<readonly string[]> => {
      const folder = emptyFolder();
      writeText(folder, 'one.jsonl', JSON.stringify(recordings.find((one) => one.optimizer === optimizer)));
      return jsonLines<OptimizerResult>(
        await boundlab(['optimizer', '--from-recording', 'one.jsonl', '--json'], folder),
      )[0].theorems;
    };
    expect(await theoremsOn('torch.optim.SGD(params, lr=lr)')).toEqual(
      expect.arrayContaining(['gd/convex-last-iterate-exact', 'schedule/cosine-against-linear']),
    );
    // The first theorem has no bias correction, and the last one uses the momentum k/(k + 3).
    expect(await theoremsOn('torch.optim.Adam(params, lr=lr, amsgrad=True)')).not.toContain('adam/amsgrad-nonconvex');
    const nesterov = await theoremsOn('torch.optim.SGD(params, lr=lr, momentum=beta, nesterov=True)');
    expect(nesterov).toContain('momentum/nesterov-strongly-convex');
    expect(nesterov).not.toContain('momentum/nesterov-convex-simplified');
  });

  it('detects a learning-rate scheduler that is never stepped', async () => {
    const args = ['optimizer', 'torch.optim.AdamW(params, lr=lr)', '--as', 'adamw', '--schedule', COSINE];
    const { status, stdout } = await boundlab([...args, '--python', python(emptyFolder())]);
    expect(stdout).toMatch(/here {3}lr = schedule\(0\)\n.*\n {2}cause {2}the scheduler is never stepped/);
    expect(status).toBe(1);
  });

  it('evaluates a scheduler alone with `schedule`', async () => {
    const { status, stdout } = await boundlab(['schedule', COSINE, '--python', python(emptyFolder())]);
    expect(stdout).toContain(`${COSINE}, 1000 steps\n\n1.030 times the worst case`);
    expect(status).toBe(0);
  });

  it.each([
    [[], /no optimizer was given/],
    [['--schedule', 'a.b(T)'], /boundlab schedule "a\.b\(T\)"/],
    [['a.b(lr)', '--program', './c'], /expression and --program cannot be combined/],
    [['a.b(lr)', '--as', 'adm'], /unknown optimizer "adm"\n {2}hint: Did you mean "adam"/],
    [['--program', plain('dies')], /ended with status 1 before it returned the weights\n {2}hint: It printed/],
    [['--from-recording', 'nothing.jsonl'], /cannot read the recording: no such file/],
    [['a.b(lr)', '--python', './no-python'], /cannot be started/],
  ])('rejects %j', async (args, message) => {
    const { status, stderr } = await boundlab(['optimizer', ...args], emptyFolder());
    expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringMatching(message) });
  });
});
