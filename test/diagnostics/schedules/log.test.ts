import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { schedule } from '../../../src/api/schedule.js';
import { scheduleCost } from '../../../src/diagnostics/schedules/cost.js';
import { type LogOptions, learningRatesFromLog, parseScheduleLog } from '../../../src/diagnostics/schedules/log.js';
import { learningRates } from '../../../src/diagnostics/schedules/shapes.js';
import { BY_STEP, rate as logged, STEPS, WITHOUT_STEPS } from './toolLogs.js';

const read = (text: string, options?: LogOptions) => [...learningRatesFromLog(text, 'run.log', options)];
/** The learning rate of linear decay at step k, counted from 1. */
const linear = (k: number, steps: number) => (2e-5 * (steps + 1 - k)) / steps;

describe('ratesOfLog', () => {
  it('reads lists, tables and records', () => {
    expect(read('[0.1, 0.2]')).toEqual([0.1, 0.2]);
    expect(read('0.1\n0.2\n')).toEqual([0.1, 0.2]);
    expect(read('lr\n0.1\n0.2', { column: 'lr' })).toEqual([0.1, 0.2]);
    expect(read('epoch;loss;learning_rate\n1;3;0.1\n2;2;0.2', { steps: 2 })).toEqual([0.1, 0.2]);
    expect(read('{"train/learning_rate": 0.1, "step": 1}\n{"train/learning_rate": 0.2, "step": 2}')).toEqual([
      0.1, 0.2,
    ]);
    expect(read('[{"lr": 0.1}, {"loss": 1}, {"lr": 0.2}]', { column: 'lr' })).toEqual([0.1, 0.2]);
    expect(read('{"lr": [0.1, 0.2]}', { column: 'lr' })).toEqual([0.1, 0.2]);
  });

  // Written by the Trainer of transformers 5.17: a linear model, 500 steps, 25 of them warmup, a line every 10 steps.
  it('gives the log of a real run the same cost as its named schedule', () => {
    const log = readFileSync(join(import.meta.dirname, 'trainer_state.json'), 'utf8');
    const { factor } = scheduleCost(learningRatesFromLog(log, 'trainer_state.json'));
    const named = scheduleCost(learningRates('cosine', 500, { warmup: 0.05 }));
    expect(factor).toBeCloseTo(named.factor, 2);
    expect(factor).toBeGreaterThan(1.03);
  });

  it('recovers the rate of every step from the logs of training tools', () => {
    const [steps, every] = [400, 10];
    const rate = (k: number) => 3e-4 * Math.min(1, (k + 1) / 20) * Math.min(1, (steps - k) / 100);
    const logged = (first: number) => Array.from({ length: steps / every }, (_, i) => first + every * i);
    const first = logged(0).map((k): [number, number] => [k, rate(k)]);
    const last = logged(every - 1).map((k): [number, number] => [k, rate(k)]);
    const table = (heading: string, lines: string[]) => [heading, ...lines].join('\n');
    const logs = {
      lightning: table(
        'epoch,lr-AdamW,step,train_loss',
        last.flatMap(([k, lr]) => [`0,${lr},${k},`, `0,,${k},2.5`]),
      ),
      huggingFace: `{"max_steps": 400, "log_history": [${last
        .map(([k, lr]) => `{"grad_norm": NaN, "learning_rate": ${lr}, "loss": 2.5, "step": ${k + 1}}`)
        .join(', ')}, {"eval_loss": 2.4, "step": 400}]}`,
      tensorBoard: table(
        'Wall time,Step,Value',
        first.map(([k, lr]) => `1700000000.5,${k},${lr}`),
      ),
      tensorBoardJson: JSON.stringify(first.map(([k, lr]) => [1.7e9, k, lr])),
      weightsAndBiases: table(
        '"train/global_step","calm-sea-3 - train/learning_rate","calm-sea-3 - train/learning_rate__MIN"',
        first.map(([k, lr]) => `"${k}","${lr}","${lr}"`),
      ),
      history: table(
        ',_runtime,_step,loss,lr',
        first.map(([k, lr], i) => `${i},3.5,${k},2.5,${lr}`),
      ),
    };
    for (const [tool, text] of Object.entries(logs)) {
      const rates = read(text);
      expect(rates, tool).toHaveLength(steps);
      rates.forEach((one, k) => {
        expect(Math.abs(one - rate(k)), `${tool}, step ${k}`).toBeLessThan(0.11 * 3e-4);
      });
    }
  });

  const truth = scheduleCost(learningRates(logged, STEPS)).factor;

  it.each(Object.entries(BY_STEP))('finds all steps in the log of %s', (_, text) => {
    const rates = learningRatesFromLog(text, 'run.log');
    expect(rates).toHaveLength(STEPS);
    expect(Math.abs(scheduleCost(rates).factor - truth)).toBeLessThan(1e-3);
  });

  it.each(Object.entries(WITHOUT_STEPS))('needs no steps in the log of %s', (_, text) => {
    const { rates, notes } = parseScheduleLog(text, 'run.log');
    expect(Math.abs(scheduleCost(rates).factor - truth)).toBeLessThan(2e-3);
    expect(notes.join()).toContain('does not give the length of the run; assuming 1000');
    expect(learningRatesFromLog(text, 'run.log', { steps: 700 })).toHaveLength(700);
  });

  it.each([
    [1000, 300, '"max_steps": 1000, "global_step": 1000'],
    [1098, 500, '"max_steps": 1098'],
    [1098, 500, '"global_step": 1098'],
  ])('infers a run of %i steps from a log of every %i', (steps, every, says) => {
    const history = Array.from({ length: Math.floor(steps / every) }, (_, i) => {
      const step = every * (i + 1);
      return { step, learning_rate: linear(step, steps) };
    });
    const rates = read(`{${says}, "log_history": ${JSON.stringify(history)}}`);
    expect(rates).toHaveLength(steps);
    expect(scheduleCost(rates).factor).toBeCloseTo(1, 6);
  });

  it('evaluates the available part of a truncated or resumed run', () => {
    const line = (step: number) => `iteration ${step}/1000 | lr ${linear(step, 1000)}`;
    const half = parseScheduleLog([50, 100, 150].map(line).join('\n'), 'run.log');
    expect(half.rates).toHaveLength(150);
    expect(half.notes).toContain('The log ends at 150 of 1000.');
    expect(half.partial).toEqual({ first: 1, last: 150, planned: 1000, resumed: false, unfinished: true });
    const late = parseScheduleLog([900, 950, 1000].map(line).join('\n'), 'run.log');
    expect(late.rates).toHaveLength(150);
    expect(late.notes).toContain('The log begins at 851.');
    expect(late.partial).toEqual({ first: 851, last: 1000, planned: 1000, resumed: true, unfinished: false });
  });

  it('takes the length of the run from an option if the log lacks it', () => {
    const log = 'step,lr\n300,0.7\n600,0.4\n900,0.1';
    expect(parseScheduleLog(log, 'run.log').notes.join()).toContain('assuming that the run ends with the log');
    expect(read(log, { steps: 1000 })).toHaveLength(1000);
    expect(read(log, { steps: 1000 })[999]).toBeCloseTo(0.1 / 101, 12);
    expect(parseScheduleLog(log, 'run.log', { steps: 5000 }).notes).toContain('The log ends at 900 of 5000.');
    // A schedule that has reached 0 is complete, so its log counts something other than steps.
    const finished = parseScheduleLog(log.replace('0.1', '0'), 'run.log', { steps: 5000 });
    expect(finished.notes).toContain('Its 900 steps are spread over 5000.');
  });

  it('names the selected run among several, and selects another by name', () => {
    const log =
      '"Step","calm-sea-3 - train/lr","warm-hill-4 - train/lr","calm-sea-3 - train/lr__MIN"\n0,3,1,3\n1,2,1,2';
    const { rates, column, notes } = parseScheduleLog(log, 'run.csv');
    expect([...rates]).toEqual([3, 2]);
    expect(column).toBe('calm-sea-3 - train/lr');
    expect(notes[1]).toContain('also has "warm-hill-4 - train/lr"; select a column with --column');
    expect(read(log, { column: 'Hill' })).toEqual([1, 1]);
    expect(() => read(log, { column: 'warm-hil-4 - train/lr' })).toThrow('Did you mean "warm-hill-4 - train/lr"');
  });

  it('places a line with a fractional epoch at the end of that epoch', () => {
    const log = [1, 2, 3, 4].map((epoch) => `{'learning_rate': ${linear(250 * epoch, 1000)}, 'epoch': ${epoch}.0}`);
    expect(scheduleCost(read(log.join('\n'))).factor).toBeCloseTo(1, 6);
  });

  it('uses the first parameter group', () => {
    expect(read('[[0.1, 1], [0.2, 2]]')).toEqual([0.1, 0.2]);
  });

  it.each([
    ['lr\n0.1\nfast', 'run.log, line 3: expected a learning rate of at least 0, got "fast".'],
    ['[0.1, -0.2]', 'run.log, entry 1: expected a learning rate of at least 0, got -0.2.'],
    ['[0.1, ', 'run.log: the JSON is incomplete.'],
    ['loss,time\n1,2', 'run.log: the log has no column lr or learning_rate, only "loss", "time".'],
    ['', 'run.log: no learning rates were found.'],
    ['[null]', 'run.log: no learning rates were found.'],
    ['lr\n0\n0', 'run.log: no learning rate is above 0.'],
    ['step,lr\n0,0.1\n900000000,0.2', /more than the limit of 20000000/],
    ['{"max_steps": 12, "log_history": [{"step": 10, "learning_rate": 0.1}]}', /the log has only one/],
    ['Name,State,learning_rate\na,finished,0.1\nb,finished,0.2', /the log has only one/],
    ['\0\0\u0001', /this is a binary file/],
  ])('locates the error in %j', (text, message) => {
    expect(() => read(text)).toThrow(message);
  });
});

describe('misleading files', () => {
  it.each<[string, (k: number) => string, number | undefined]>([
    ['linear decay with five decimals', (k) => (5e-5 * (1 - k / 150)).toFixed(5), 1e-5],
    ['a last rate that is printed as 0', (k) => (2e-4 / 10 ** Math.floor(k / 40)).toFixed(5), 1e-5],
    ['an exact step decay', (k) => (2e-4 / 10 ** Math.floor(k / 40)).toFixed(6), undefined],
    ['a constant rate', () => '0.001', undefined],
  ])('tells whether the rates are rounded for %s', (_, rate, unit) => {
    const log = ['step,lr', ...Array.from({ length: 100 }, (_, k) => `${k},${rate(k)}`)].join('\n');
    const { roundedTo, improvements, notes } = schedule({ name: 'run.csv', log }, { steps: 100 });
    expect(roundedTo).toBe(unit);
    expect(improvements.length === 0).toBe(unit !== undefined);
    expect(notes?.join().includes('rounded')).toBe(unit !== undefined);
  });

  it('reads a few rates without steps only if their column is given', () => {
    const text = '[head]\nlr = 0.3\n[neck]\nlr = 0.2\n[backbone]\nlr = 0.1\n';
    expect(() => read(text)).toThrow('may be settings');
    expect(read(text, { column: 'lr' })).toEqual([0.3, 0.2, 0.1]);
  });
});
