/** Tests that iterations which run at once in one loop give the same bits as single iterations. */

import { describe, expect, it } from 'vitest';
import { logistic, square } from '../../../../src/model/problems/functions/links.ts';
import { ridges } from '../../../../src/model/problems/functions/ridges.ts';
import type { Started } from '../../../../src/model/simulation/compile/method.ts';
import { method } from '../../../../src/model/simulation/define/defineMethod.ts';
import { interpretFloat } from '../../../../src/model/simulation/setup/interpret.ts';
import { Arena } from '../../../../src/numerics/arena.ts';
import { seededStreams, stream } from '../../../../src/numerics/random.ts';
import { floatsOf } from '../../../../src/numerics/spaces/float64.ts';

const arena = new Arena(1 << 22, 1 << 20);

function start(steps: string, dim: number, link = square, eta: (k: number) => number = () => 0.05) {
  const random = stream('rows', dim);
  const vector = (): number[] => Array.from({ length: dim }, () => random.normal() / Math.sqrt(dim));
  const components = Array.from({ length: 7 }, () => ridges(link, [vector()], [random.normal()], [random.uniform()]));
  const objective = { dim, start: vector(), components, facts: {} };
  const {
    space,
    oracle,
    vectorFrom: place,
  } = interpretFloat({ problem: objective, noise: { sampling: 'uniform', facts: {} } }, arena);
  const context = { space, oracle, start: place(objective.start), streams: seededStreams('test') };
  const started = method({ title: 'test', steps }).init(context, { eta, k: (k: number) => k } as never) as Started;
  return { ...started, x: place(objective.start) };
}

describe('iterations in one loop', () => {
  it.each([
    'x+ = x - eta*g(x)',
    'm+ = 0.9*m + g(x); x+ = x - eta*m+',
    'x+ = x - eta*g(x) + 0.5*(x - x_{k-1})',
    'u = g(x); v+ = v + u^2; x+ = x - eta*u/sqrt(v+)',
  ])('equal single iterations: %s', (steps) => {
    for (const link of [square, logistic])
      for (const dim of [1, 6, 19]) {
        const single = start(steps, dim, link);
        const atOnce = start(steps, dim, link);
        for (let k = 0; k < 300; k++) single.step(single.x, k);
        atOnce.step(atOnce.x, 0);
        atOnce.skip!(298);
        atOnce.step(atOnce.x, 299);
        expect([...floatsOf(atOnce.x)]).toEqual([...floatsOf(single.x)]);
      }
  });

  it.each(['x+ = x - eta/(k + 1)*g(x)', 'x+ = x - eta*g(x)/|g(x)|', 'x+ = x - eta*(g(x) - g(x0)/2)'])(
    'are not offered if a number or a second gradient changes: %s',
    (steps) => expect(start(steps, 3).skip).toBeUndefined(),
  );

  it('are not offered for a schedule', () => {
    expect(start('x+ = x - eta*g(x)', 3, square, (k) => 1 / (k + 1)).skip).toBeUndefined();
  });
});
