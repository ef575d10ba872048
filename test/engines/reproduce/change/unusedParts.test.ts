/**
 * Tests that `reproduce` refuses a part of a problem that no curve uses. `cellSettings.release.ts` covers all cells.
 */

import { expect, it } from 'vitest';
import type { DataProblemOptions } from '../../../../src/api/problem/problem.ts';
import { Problem, reproduce } from '../../../../src/index.ts';

const features = Array.from({ length: 20 }, (_, i) => [1, 2, 3].map((j) => Math.sin(i * j * j + j) / j));
const labels = features.map((_, i) => i % 2);

function rate(curves: string | string[], parts: Partial<DataProblemOptions>, set = {}) {
  const on = Problem.fromData(features, labels, { loss: 'logistic', ridge: 0.01, ...parts });
  return reproduce(curves, { on, set, sweep: { k: [1, 8] }, runs: 2 });
}

it.each<[string | string[], Partial<DataProblemOptions>, string]>([
  ['gd:pl', { l1: 0.01 }, 'no proximal step'],
  ['gd:pl', { noise: { batch: 16 } }, 'no noise'],
  ['variance-reduction:strongly-convex', { noise: { batch: 16 } }, 'chooses its own examples'],
  ['local-sgd:pl', { workers: 4, network: 'ring' }, 'does not gossip'],
  [['gd/pl-linear', 'sgd/pl-constant-step'], { l1: 0.01 }, 'no proximal step'],
  ['gradientDescent', { l1: 0.01 }, "never uses it, so the problem's penalty"],
  ['saga', { noise: { batch: 16 } }, "never uses it, so the problem's batch"],
  ['fedAvg', { workers: 4, network: 'ring' }, "never uses it, so the problem's network"],
])('refuses for %s the options %j', (curves, parts, message) => {
  expect(() => rate(curves, parts)).toThrow(message);
});

it.each<[string | string[], Partial<DataProblemOptions>]>([
  [['gd/pl-linear', 'composite/proximal-gradient-convex'], { l1: 0.01 }],
  ['proximalGradient', { l1: 0.01 }],
  ['decentralizedSgd', { workers: 4, network: 'star', noise: { batch: 2 } }],
])('accepts for %s the options %j', (curves, parts) => {
  expect(rate(curves, parts).rows).not.toEqual([]);
});

it('refuses to set l1 without a proximal step, and does not offer it', () => {
  expect(() => rate('gd:pl', {}, { l1: 0.1 })).toThrow(/no proximal step.*Choose from (?!.*l1)/s);
});

it('sets the same network as the option of a problem', () => {
  const values = (parts: Partial<DataProblemOptions>, set = {}) =>
    rate('d-psgd:pl', parts, set).rows.map(({ value }) => value);
  const star = values({}, { workers: 5, network: 'star' });
  expect(star).toEqual(values({ workers: 5, network: 'star' }));
  expect(star).not.toEqual(values({}, { workers: 5 }));
  expect(() => values({}, { network: 'tree' })).toThrow('ring, path, star');
});
