/** The costly cases of search.slow.ts. */
import { describe, expect, it } from 'vitest';
import type { Exploration } from '../../../src/engines/testing/search/explore.ts';
import { boundlab, jsonLines } from '../boundlab.ts';

describe('boundlab check --budget and --evaluations', () => {
  it('finds the same largest ratio with any number of workers', async () => {
    const [serial, parallel] = await Promise.all(
      ['1', '2'].map((n) =>
        boundlab(['check', 'gd/pl-linear', '--evaluations', '900', '--workers', n, '--json', '--quiet']),
      ),
    );
    expect(serial).toEqual(parallel);
    expect(serial.status).toBe(0);
    const [{ best, verdict }] = jsonLines<Exploration>(serial);
    expect(verdict).toBe('holds');
    expect(best?.ratio).toBeGreaterThan(0.5);
    expect(best?.ratio).toBeLessThanOrEqual(1 + 1e-9);
  });

  it('finds the same largest ratio in shards as in a single run', async () => {
    const [unsharded, ...shards] = await Promise.all(
      [[], ['--shard', '1/2'], ['--shard', '2/2']].map(async (shardFlags) => {
        const ended = await boundlab([
          'check',
          'gd/pl-linear',
          '--evaluations',
          '900',
          ...shardFlags,
          '--json',
          '--quiet',
        ]);
        return jsonLines<Exploration>(ended)[0];
      }),
    );
    expect(Math.max(...shards.map(({ best }) => best?.ratio ?? 0))).toBe(unsharded.best?.ratio);
    expect(shards.reduce((sum, { evaluations }) => sum + evaluations, 0)).toBe(unsharded.evaluations);
  });
});
