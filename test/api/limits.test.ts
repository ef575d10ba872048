/** Tests that sizes beyond the limits of docs/reference/limits.md are refused before the work. */
import { expect, it } from 'vitest';
import { listTasks } from '../../src/api/tasks.ts';
import { expectWorkers } from '../../src/cli/arguments/defaultWorkers.ts';
import { loadMethod, Problem, run, theorem } from '../../src/index.ts';

const sgd = () => loadMethod('stochasticGradientDescent').at({ eta: 0.1 });
const sampled = { loss: 'squared', ridge: 1, noise: { batch: 1 } } as const;

it("names the size of SAGA's table", () => {
  const rows = Array.from({ length: 1500 }, (_, i) => i);
  const features = { data: rows.map(() => 1), indices: rows, indptr: [...rows, rows.length], columns: 99_999 };
  const on = Problem.fromData(features, rows, sampled);
  expect(() => run(loadMethod('saga').at({ eta: 0.1 }), { on, steps: 5, runs: 1 })).toThrow(
    'its tables of 3,000 vectors of length 100,000 would take about 2.4 GB',
  );
});

it('refuses too many runs and steps', () => {
  const on = Problem.fromData([[1], [2]], [1, 3], sampled);
  expect(() => run(sgd(), { on, steps: 9, runs: 1e9 })).toThrow(/runs of 10 points would take about 15,?000 GB/);
  expect(() => run(sgd(), { on, steps: 1e9, runs: 1 })).toThrow('would take about 30 GB');
});

it('refuses too many seeds and threads', () => {
  const plan = { seed: 1, seeds: 1e9, level: 'quick', theorems: ['a'] } as const;
  expect(() => listTasks(plan)).toThrow('more than the limit');
  expect(() => expectWorkers(100, 8e9)).toThrow('Use at most 11');
  expectWorkers(11, 8e9);
});

it('refuses a long formula before it is split into symbols', () => {
  const claim = `gap <= ${'1 + '.repeat(1e5)}1`;
  expect(() => theorem({ assumes: ['convex'], method: 'x+ = x', claim })).toThrow('more than 100000 characters');
});
