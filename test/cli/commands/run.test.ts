/** Tests the `run` command: its table, its choice of the problem, and diverging runs. */

import { describe, expect, it } from 'vitest';
import type { SimulationTable } from '../../../src/api/experiments/simulateTestCase.ts';
import { boundlab, jsonLines } from '../boundlab.ts';

const GD = 'gd/convex-last-iterate-exact';

async function table(...args: string[]): Promise<SimulationTable> {
  const ended = await boundlab(['run', ...args, '--json']);
  expect(ended.stderr).toBe('');
  return jsonLines<SimulationTable>(ended)[0];
}

describe('boundlab run', () => {
  it('prints k, the measures, and both sides of the claim', async () => {
    const { status, stdout } = await boundlab(['run', GD, '--scenario', 'convex/huber', '--steps', '5']);
    expect(status).toBe(0);
    expect(stdout).toMatch(/^gd\/convex-last-iterate-exact: .*\non convex\/huber: \{.*\nwith L = .*T = 5/);
    expect(stdout).toMatch(/\nk +gap +left 0 +right 0 +ratio 0 +left 1 /);
    expect(stdout.trimEnd().split('\n').at(-1)).toMatch(/^5 /);
  });

  it('accepts an instance for the scenario that --scenario names', async () => {
    const given = ['--scenario', 'convex/huber', '--instance', '{"L":1,"kink":0.5,"start":1}'];
    const { rows, instance } = await table(GD, ...given, '--set', 'h=0.5', 'T=1');
    expect(instance).toEqual({ objective: { scenario: 'convex/huber', instance: { L: 1, kink: 0.5, start: 1 } } });
    expect(rows).toMatchObject([
      { at: { k: 0 }, measured: { gap: 0.375 }, claims: [{ left: 0.375, right: 0.5 }, null] },
      {
        at: { k: 1 },
        measured: { gap: 0.25 },
        claims: [
          { left: 0.25, right: 0.25, ratio: 1 },
          { left: 0.25, right: 1 },
        ],
      },
    ]);
  });

  it('accepts --workers and --quiet without effect', async () => {
    const given = ['run', GD, '--steps', '2'];
    expect(await boundlab([...given, '--workers', '2', '--quiet'])).toEqual(await boundlab(given));
  });

  it('reports the exact expectation in addition to the sample mean', async () => {
    const { runs, claims, rows } = await table('sgd/strongly-convex-additive-noise', '--runs', '50', '--tight');
    expect(runs).toBe(50);
    expect(claims[0].testMethod).toBe('exact expectation by moments');
    expect(rows.at(-1)?.claims[0]?.ratio).toBeCloseTo(1, 12);
    expect(rows.at(-1)?.measured.distSquared).not.toBe(rows.at(-1)?.claims[0]?.left);
  });

  it('writes the values of a diverging run as strings in JSON', async () => {
    const { outside, rows } = await table(
      GD,
      '--set',
      'h=200',
      '--steps',
      '300',
      '--ignore-assumptions',
      '--scenario',
      'strongly-convex/quadratic',
    );
    expect(outside).toBe('h = 200, not in (0, 1]');
    expect(['Infinity', 'NaN']).toContain(rows.at(-1)?.measured.gap);
  });

  it('rejects a scenario that violates the assumptions', async () => {
    const { status, stderr } = await boundlab(['run', GD, '--scenario', 'non-convex/gaussian-dip']);
    expect(status).toBe(2);
    expect(stderr).toMatch(
      /^scenario: error: non-convex\/gaussian-dip does not satisfy the assumptions of .*\n {2}hint: Use one of .*, or add --ignore-assumptions/,
    );
  });
});
