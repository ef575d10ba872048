/** Tests runs whose inner loops grow with the iteration, or are very long. */
import { expect, it } from 'vitest';
import { abortingAfter, WORK_PER_SECOND } from '../../../src/common/work.ts';
import { type Control, Problem, type RunLength, run } from '../../../src/index.ts';

const on = Problem.fromScenario('convex/huber', { noise: { variance: 0.1 } });
const epochs = (loop: string): string => `y = x; ${loop}: y = y - g(y)/(2*L); x+ = y`;
const DOUBLING = epochs('4*2^k times');

/** Returns the last row, or undefined instead of hanging. */
const runBriefly = (curve: string, length: RunLength, control?: Control) =>
  abortingAfter(WORK_PER_SECOND / 2, () => run(curve, { on, runs: 1, ...length }, control))?.value.rows.at(-1);

it.each([
  [DOUBLING, { steps: 31 }, 29],
  [DOUBLING, {}, 29],
  [DOUBLING, { gradients: 1e12 }, 29],
  [epochs('10^10 times'), { steps: 1 }, 1],
  [epochs('10^10 times'), { gradients: 100 }, 1],
  [epochs('10^5 times: 10^4 times'), { steps: 10 }, 3],
])('rejects %s with %j at once', (curve, length, step) => {
  expect(() => runBriefly(curve, length)).toThrow(new RegExp(`up to step ${step} would have .* more than the limit`));
});

it('rejects a theorem whose epochs double in length', () => {
  const box = Problem.fromScenario('strongly-convex/strongly-convex-on-box', { noise: { variance: 0.1 } });
  const start = () => run('sgd/epoch-gd-step-decay', { on: box, steps: 31 });
  expect(() => abortingAfter(WORK_PER_SECOND / 2, start)).toThrow('sgd/epoch-gd-step-decay: the inner loops');
});

it.each([
  [DOUBLING, 12, { iterations: 2, gradients: 12 }],
  [DOUBLING, 1000, { iterations: 7, gradients: 508 }],
  [DOUBLING, 1020, { iterations: 8, gradients: 1020 }],
  [epochs('min(2^k, 8) times'), 1000, { iterations: 127, gradients: 999 }],
  ['y = x; 50 times: y = y - g(y)/(2*L); 2^k times: y = y - g(y)/(2*L); x+ = y', 1000, { gradients: 961 }],
])('ends %s within %d gradients', (curve, gradients, last) => {
  expect(runBriefly(curve, { gradients })).toMatchObject(last);
});

it('can be interrupted within an iteration', () => {
  let polls = 0;
  const throwIfAborted = (): void => {
    if (++polls > 20) throw new Error('interrupted');
  };
  expect(() => runBriefly(epochs('10^9 times'), { steps: 1 }, { signal: { throwIfAborted } })).toThrow('interrupted');
});
