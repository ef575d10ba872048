/** Tests which inputs `schedule` accepts: configurations, partial logs, TensorBoard events and DeepSpeed schedulers. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isEventFile, type ScheduleOptions, schedule, scheduleWithRates } from '../../../src/api/schedule.js';

const bytes = (file: string): Buffer => readFileSync(new URL(file, import.meta.url));
const evaluate = (log: string, options?: ScheduleOptions) => schedule({ name: 'log', log }, options);
const evaluateFile = (file: string) => evaluate(bytes(file).toString());

describe('numbers that are not a schedule', () => {
  it('rejects the configuration file of Weights & Biases', () => {
    expect(() => evaluateFile('run-config.yaml')).toThrow('do not look like a learning-rate schedule');
  });

  const noisyLoss = Array.from({ length: 40 }, (_, k) => 3 / (k + 5) + 0.1 * (k % 2));

  it.each([
    ['two sections with a rate', 'seed: 1\nbatch: 64\ngenerator:\n  lr: 0.001\ncritic:\n  lr: 0.0001'],
    ['milestones', '{"lr_decay_epochs": [30, 60, 90]}'],
    ['a sweep', '{"lr": [0.1, 0.01], "batch": 64, "dropout": 0.1}'],
    ['a list of settings', '64\n0.1\n0.001\n5000\n100\n0.1\n6'],
    ['a loss without a name', JSON.stringify(noisyLoss)],
    ['a loss exported from TensorBoard', `Step,Value\n${noisyLoss.map((loss, k) => `${k},${loss}`).join('\n')}`],
  ])('rejects %s, unless the column is selected as the hint says', (_, log) => {
    let hint = '';
    try {
      evaluate(log);
    } catch (error) {
      hint = (error as Error).message;
    }
    expect(hint).toContain('do not look like a learning-rate schedule');
    expect(evaluate(log, { column: /--column "(.*)"/.exec(hint)![1] }).factor).toBeGreaterThan(1);
  });

  it('accepts a cyclic schedule that is named and has steps', () => {
    expect(evaluate('step,lr\n1,0.1\n2,0.2\n3,0.1\n4,0.2\n5,0.1').steps).toBe(5);
  });
});

describe('a log of a part of a run', () => {
  it('gives no advice for a checkpoint on the way of linear decay', () => {
    const result = evaluateFile('checkpoint-400-of-1000.json');
    expect(result).toMatchObject({ steps: 1000, factor: expect.closeTo(1, 3), improvements: [] });
    expect(result.partial).toMatchObject({ last: 400, planned: 1000, unfinished: true });
    expect(result.notes).toContainEqual(expect.stringContaining('checkpoint from the middle of a run'));
  });

  it('takes the planned length of a checkpoint from the option steps', () => {
    const log = 'step,lr\n100,0.9\n200,0.8\n300,0.7';
    expect(evaluate(log, { steps: 300 }).improvements).not.toEqual([]);
    expect(evaluate(log, { steps: 1000 })).toMatchObject({
      steps: 1000,
      factor: expect.closeTo(1, 3),
      improvements: [],
    });
  });

  it('recognizes a checkpoint that counts epochs', () => {
    const log = [1, 2, 3, 4].map((epoch) => `Epoch ${epoch}/10 lr: ${(11 - epoch) / 100}`).join('\n');
    expect(evaluate(log)).toMatchObject({ partial: { last: 4, planned: 10 }, factor: expect.closeTo(1, 2) });
  });

  it('gives no advice for a resumed log', () => {
    const result = evaluate('step,lr\n700,1\n800,1\n900,1\n1000,0');
    expect(result).toMatchObject({ steps: 400, partial: { first: 601, resumed: true }, improvements: [] });
    expect(result.notes).toContainEqual(expect.stringContaining('resumed run'));
  });
});

describe('TensorBoard event files', () => {
  const example = bytes('events.out.tfevents.0.example');

  it('finds linear decay among the scalars, and names the model', () => {
    expect([isEventFile(example), isEventFile(bytes('deepspeed.json'))]).toEqual([true, false]);
    const result = schedule({ name: 'run', events: [example] });
    expect(result).toMatchObject({ column: 'train/learning_rate', steps: 1000, factor: expect.closeTo(1, 3) });
    expect(result.model).toMatch(/convex Lipschitz.*last iterate/);
  });

  // Written by tensorboard.summary.Writer 2.20.0, which stores scalars as tensors: steps 0 to 600, then 500 to 1000.
  it('joins the files of a run that crashed in the middle of a record', () => {
    const [first, second] = [1, 2].map((n) => bytes(`resumed-run/events.out.tfevents.${n}.example`));
    const result = schedule({ name: 'run', events: [first.subarray(0, -9), second] });
    expect(result).toMatchObject({
      column: 'learning_rate',
      steps: 1000,
      factor: expect.closeTo(1, 3),
      partial: undefined,
    });
    expect(schedule({ name: 'run', events: [second] }).partial).toMatchObject({ resumed: true });
  });

  it('rejects a damaged record', () => {
    const damaged = Uint8Array.from(example, (byte, i) => (i === 0x68 ? byte ^ 1 : byte));
    expect(() => schedule({ name: 'run', events: [damaged] })).toThrow('event at byte 68 is damaged');
  });
});

describe('DeepSpeed configurations', () => {
  const config = (type: string, params: object): string => JSON.stringify({ scheduler: { type, params } });

  it('evaluates WarmupDecayLR like linear decay with warmup', () => {
    const { steps, factor } = evaluateFile('deepspeed.json');
    expect(steps).toBe(1000);
    expect(Math.abs(factor - 1.017)).toBeLessThan(1e-3);
  });

  const linear = { warmup_type: 'linear', warmup_num_steps: 2 };
  const auto = { warmup_min_lr: 'auto', warmup_max_lr: 'auto', warmup_num_steps: 'auto', total_num_steps: 'auto' };
  const cycle = { cycle_min_lr: 1, cycle_max_lr: 3, cycle_first_step_size: 2 };

  it.each<[string, object, ScheduleOptions, number[]]>([
    [
      'WarmupLR',
      { warmup_min_lr: 1, warmup_max_lr: 3, warmup_num_steps: 4 },
      { steps: 5 },
      [1, 2, 1 + Math.log2(3), 3, 3],
    ],
    ['WarmupDecayLR', { ...linear, warmup_min_lr: 1, warmup_max_lr: [3, 9], total_num_steps: 4 }, {}, [1, 2, 3, 2]],
    ['WarmupDecayLR', { ...linear, ...auto }, { steps: 4, warmup: 0.5 }, [0, 0.5, 1, 0.5]],
    ['WarmupCosineLR', { ...linear, total_num_steps: 5, cos_min_ratio: 0.2 }, {}, [0, 0.5, 0.8, 0.4, 0.2]],
    ['OneCycle', cycle, {}, [2, 3, 2, 1]],
    ['OneCycle', { ...cycle, decay_lr_rate: 2, decay_step_size: 2 }, { steps: 6 }, [2, 3, 2, 1, 1 / 2, 1 / 3]],
  ])('computes the rates of %s with %j', (type, params, options, expected) => {
    const { rates } = scheduleWithRates({ name: 'config', log: config(type, params) }, options);
    expect([...rates]).toEqual(expected.map((rate) => expect.closeTo(rate, 12)));
  });

  it.each<[string, object, ScheduleOptions, string]>([
    ['LRRangeTest', {}, {}, 'cannot evaluate the scheduler "LRRangeTest"'],
    ['WarmupLR', {}, {}, 'Set it with --steps'],
    ['WarmupDecayLR', auto, { steps: 10 }, 'Give the fraction of the run with --warmup'],
    ['WarmupDecayLR', { total_num_steps: -1 }, {}, 'expected a number >= 0 for total_num_steps'],
    ['WarmupLR', linear, { steps: 9, warmup: 0.1 }, '--warmup applies only if'],
  ])('rejects %s with %j', (type, params, options, message) => {
    expect(() => evaluate(config(type, params), options)).toThrow(message);
  });
});

describe('the first 80% of a linear decay, logged by fairseq', () => {
  const updates = Array.from({ length: 16 }, (_, i) => 500 * (i + 1));
  const log = updates
    .map((k) => `[train_inner][INFO] - {"num_updates": "${k}", "lr": "${(1e4 - k) / 1e7}"}`)
    .join('\n');

  it('takes the planned length from the configuration', () => {
    const result = evaluate(`[train][INFO] - {'optimization': {'max_update': 10000}}\n${log}`);
    expect(result).toMatchObject({ steps: 10000, factor: expect.closeTo(1, 2), lengthGuessed: false });
  });

  it('gets no advice until the length is known', () => {
    expect(evaluate(log)).toMatchObject({ lengthGuessed: true, improvements: [] });
    expect(evaluate(log, { steps: 8000 }).improvements).not.toEqual([]);
  });
});

describe('dropped rates', () => {
  it.each([
    ['CSV', 'step,lr\n1,0.3\n2,nan\n3,0.1', 'not numbers: 1, the first in line 3'],
    ['JSON', '[{"step":1,"lr":0.3},{"step":2,"lr":NaN},{"step":3,"lr":0.1}]', 'not numbers: 1, the first in entry 1'],
    ['text', 'step 1 lr 0.3 loss 2\nstep 2 lr nan loss 2\nstep 3 lr 0.1 loss 1', 'not numbers: 1, the first in line 2'],
    ['a row without a step', 'step,lr\n1,0.3\n,0.2\n3,0.1', 'no step: 1'],
  ])('are reported for %s', (_, log, note) => {
    expect(evaluate(log).notes?.join(' ')).toContain(note);
  });

  it('do not include empty cells', () => {
    expect(evaluate('step,lr,loss\n1,0.3,\n1,,5\n2,0.1,').notes?.join(' ')).not.toContain('dropped');
  });
});
