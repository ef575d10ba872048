import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import type { OptimizerResult } from '../../../src/api/optimizer.js';
import { askOptimizer } from '../../../src/diagnostics/optimizers/ask.js';
import { examineRecording, type OptimizerVerdict } from '../../../src/diagnostics/optimizers/examine.js';
import { boundlab, emptyFolder, jsonLines, MAIN, writeText } from '../../cli/boundlab.js';
import { recordings } from './recordings.js';
import { checked, HOLDS, NOISY, TIGHT } from './theorems.js';

const HERE = fileURLToPath(new URL('.', import.meta.url));
const page = (path: string): string => readFileSync(join(HERE, '../../..', path), 'utf8');

async function asked(args: readonly string[], folder = HERE): Promise<OptimizerResult> {
  const ended = await boundlab(['optimizer', ...args, '--json'], folder);
  expect(ended.stderr).toBe('');
  return jsonLines<OptimizerResult>(ended)[0];
}

const changed = ({ changes }: OptimizerVerdict): string[] => changes.map(({ implementation }) => implementation);

describe('a real optimizer', () => {
  it.each([
    'torch.optim.SGD(params, lr=lr, momentum=beta, dampening=beta)',
    'torch.optim.SGD(params, lr=lr, momentum=beta, nesterov=True)',
    'torch.optim.Adam(params, lr=lr)',
    'torch.optim.NAdam(params, lr=lr)',
    'torch.optim.RMSprop(params, lr=lr)',
    'torch.optim.Adafactor(params, lr=lr)',
    'optax.contrib.prodigy(lr)',
    'optax.adamw(lr)',
    'optax.amsgrad(lr)',
    'optax.rmsprop(lr)',
    'optax.adan(lr, eps_root=0.)',
    'timm.optim.Lion(params, lr=lr)',
    'timm.optim.Adan(params, lr=lr)',
    'timm.optim.RMSpropTF(params, lr=lr)',
  ])('%s answers as it was recorded', async (optimizer) => {
    const old = recordings.find((one) => one.optimizer === optimizer)!;
    const { verdict, recording } = await askOptimizer(optimizer, { as: old.as, settings: old.settings, seconds: 120 });
    const said = ({ verdict, identifiedAs, settings, changes, diagnostics }: OptimizerVerdict) => ({
      verdict,
      identifiedAs,
      settings,
      changes,
      diagnostics,
    });
    expect(said(verdict)).toEqual(said(examineRecording(old)));
    // Another processor may fuse products and sums.
    expect(recording.weights.flat(2)).toEqual(
      old.weights.flat(2).map((x) => (x === null ? Number.NaN : expect.closeTo(x, 12))),
    );
  });

  it.each([
    ['Adadelta(params, lr=lr)', 'adadelta', /^\w+\+ = .*g\(x\)\^2$/],
    ['Adagrad(params, lr=lr)', 'adagrad', /sqrt\(v\+ \+ eps\)$/],
    ['Lion(params, lr, (beta1, beta2), foreach=False)', 'lion', /^beta2 = 0\.9$/],
  ])('locates a planted bug in %s', async (name, as, line) => {
    const verdict = await asked([`planted.${name}`, '--as', as]);
    expect(verdict).toMatchObject({
      verdict: 'differs',
      identifiedAs: as,
      changes: [{ implementation: expect.stringMatching(line) }],
    });
  });

  it('identifies the AdamW of the guide', async () => {
    const [, expression] = /boundlab optimizer "(.*)"/.exec(page('docs/how-to/test-an-optimizer.md'))!;
    expect((await boundlab(['optimizer', expression])).stdout).toContain(
      `${expression} is AdamW\n  lr = 0.01, beta1 = 0.9, beta2 = 0.999, eps = 1e-8, decay = 0.01\n`,
    );
  });

  it('is tested by pytest as the guide says', () => {
    const folder = emptyFolder();
    const [, name, text] = /^```python (test_optimizer\.py)\n([^`]*)```/m.exec(
      page('docs/how-to/test-an-optimizer.md'),
    )!;
    writeText(folder, name, text);
    writeText(folder, 'boundlab', `#!/bin/sh\nexec '${process.execPath}' '${MAIN}' "$@"\n`);
    chmodSync(join(folder, 'boundlab'), 0o755);
    const env = { ...process.env, PATH: `${folder}:${process.env.PATH}` };
    const python = process.env.BOUNDLAB_PYTHON || 'python3';
    expect(spawnSync(python, ['-m', 'pytest', name], { cwd: folder, env, encoding: 'utf8' })).toMatchObject({
      status: 0,
    });
  });
});

describe('a case from a public bug report', () => {
  it.each([
    ['Adam', 0, /^PASSED .* is Adam\n/],
    ['FirstRate', 1, /^FAILED .*\n.*parameter group's own lr/],
    ['SharedCount', 1, /^FAILED .*\n.*tensor without a gradient/],
  ])('groups.%s exits with status %i', async (name, status, text) => {
    const result = await boundlab(['optimizer', `groups.${name}(params, lr)`, '--as', 'adam'], join(HERE, 'cases'));
    expect(result).toMatchObject({ status, stdout: expect.stringMatching(text) });
  });

  it.each([
    ['', 'Nesterov momentum', 'sqrt(max(1, rows/columns))', { beta: 0.95, decay: 0.1 }],
    [
      ', momentum=0.9, nesterov=False, weight_decay=0.01, adjust_lr_fn="match_rms_adamw"',
      'plain momentum',
      '0.2*sqrt(max(rows, columns))',
      { beta: 0.9, decay: 0.01 },
    ],
  ])('torch.optim.Muon(params, lr=lr%s) is Muon', async (options, momentum, scaling, settings) => {
    expect(await asked([`torch.optim.Muon(params, lr=lr${options})`])).toMatchObject({
      status: 'passed',
      identifiedAs: 'muon',
      settings,
      matrix: { features: [momentum, '5 Newton-Schulz steps', `scaling by ${scaling}`] },
    });
  });
});

describe('TensorFlow.js', () => {
  it.each(recordings.filter(({ library }) => library?.startsWith('tfjs')))(
    '$optimizer behaves as recorded',
    async (old) => {
      const { verdict, identifiedAs, changes } = examineRecording(old);
      const live = await asked([join(HERE, 'tfjs', old.optimizer), '--as', old.as!]);
      expect(live).toMatchObject({ verdict, identifiedAs, changes: JSON.parse(JSON.stringify(changes)) });
    },
  );

  it('prints the same weights for Adadelta and SGD, as the documentation says', () => {
    const { stdout } = spawnSync(process.execPath, ['adadelta.mjs'], { cwd: join(HERE, 'tfjs'), encoding: 'utf8' });
    expect(stdout).toMatch(/^adadelta (.+)\nsgd \1\n$/);
    expect(page('docs/reference/real-optimizers.md')).toContain(stdout);
  });
});

describe('a real training step', () => {
  it.each([
    ['scheduled(params, lr, T)', 'cosine', []],
    ['scheduled(params, lr, T, before=1, after=0)', 'cosine', ['lr = schedule(k + 1)']],
    [
      'scheduled(params, lr, T, loops.warm, after=2, limit=0.5)',
      'warm',
      ['g(x)*min(1, limit/(|g(x)| + 0.000001))', 'lr = schedule(2*k)'],
    ],
  ])('compares %s with its schedule', async (loop, schedule, changes) => {
    const verdict = await asked([`loops.${loop}`, '--schedule', `loops.${schedule}(optimizer, T)`]);
    expect([verdict.identifiedAs, ...changed(verdict)]).toEqual(['adamw', ...changes]);
    expect(verdict.diagnostics).toEqual([]);
  });

  it.each([
    ['mixed(params, lr)', 'adamw', []],
    ['mixed(params, lr, told=False)', 'adamw', ['65536*g(x)']],
    ['mixed(params, lr, limit=1.0, unscaled=False)', 'adamw', ['g(x)*min(1, limit/(|65536*g(x)| + 0.000001))']],
    ['narrow(params, lr, weights=torch.float32)', 'adamw', []],
    ['narrow(params, lr, gradients=torch.bfloat16)', 'adamw', ['bfloat16(g(x))']],
    ['accumulated(params, lr, 8, limit=2.0)', 'heavy-ball', ['batches*g(x)*min(1, limit/(|batches*g(x)| + 0.000001))']],
  ])('describes what %s does', async (loop, is, changes) => {
    const verdict = await asked([`loops.${loop}`]);
    expect([verdict.identifiedAs, ...changed(verdict)]).toEqual([is, ...changes]);
  });

  it('reports weights in half precision', async () => {
    const { diagnostics } = await asked(['loops.narrow(params, lr, weights=torch.bfloat16)']);
    expect(diagnostics).toEqual([expect.stringContaining('kept in bfloat16')]);
  });

  it('behaves as the guide says', async () => {
    const folder = emptyFolder();
    const [, loop, args, said] =
      /^```python\n(import torch[^`]*)```\n\n```text\n\$ boundlab optimizer (.*)\n([^`]*)```/m.exec(
        page('docs/how-to/test-an-optimizer.md'),
      )!;
    writeText(folder, 'mine.py', loop);
    const { stdout } = await boundlab(
      ['optimizer', ...args.match(/"[^"]*"|\S+/g)!.map((word) => word.replaceAll('"', ''))],
      folder,
    );
    expect(stdout).toContain(said);
  });
});

describe('a real scheduler', () => {
  it.each(['torch.optim.lr_scheduler.CosineAnnealingLR(optimizer, T)', 'optax.cosine_decay_schedule(1, T)'])(
    '%s costs what half a cosine does',
    async (scheduler) =>
      expect((await boundlab(['schedule', scheduler])).stdout).toContain('1.030 times the worst case'),
  );
});

describe('a theorem on real code', () => {
  it.each([
    ['torch.optim.SGD(params, lr=lr)', TIGHT],
    ['torch.optim.SGD(params, lr=lr)', NOISY],
    ['optax.sgd(lr)', TIGHT],
  ])('holds for %s', async (code, fields) => expect(await checked(code, fields)).toMatchObject(HOLDS));

  it('is violated by momentum', async () => {
    expect(await checked('torch.optim.SGD(params, lr=lr, momentum=0.9)', TIGHT)).toMatchObject({ verdict: 'violated' });
  });
});
