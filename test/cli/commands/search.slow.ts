/** Tests the long adversarial search of `check --budget` and `check --evaluations`. */
import { describe, expect, it } from 'vitest';
import type { Exploration } from '../../../src/engines/testing/search/explore.ts';
import type { Verdict } from '../../../src/engines/testing/verdict/verdict.ts';
import { inReleaseSuite } from '../../support/tiers.ts';
import { BOUND, boundlab, emptyFolder, jsonLines, writeTheorem } from '../boundlab.ts';

describe('boundlab check --budget and --evaluations', () => {
  it('refutes a slightly false bound within the time budget', async () => {
    const folder = emptyFolder();
    const path = writeTheorem(folder, 'close', [[BOUND, 'L*D^2 / (4*k*h + 2.001)']]);
    const { status, stdout } = await boundlab(['check', path, '--budget', '1', '--quiet'], folder);
    expect(status).toBe(1);
    expect(stdout).toMatch(/^VIOLATED {2}close\.ts\n.*\(exceeded by 0\.0\d+%\)/s);
    expect(stdout).toContain('boundlab replay close.counterexample.json');
    expect(await boundlab(['replay', 'close.counterexample.json'], folder)).toMatchObject({ status: 1 });
  });

  it('adds the search of --budget to the verdict of all other stages', async () => {
    const verdict = async (...args: string[]): Promise<Verdict> =>
      jsonLines<Verdict>(await boundlab(['check', 'gd/pl-linear', '--json', '--quiet', ...args]))[0];
    const plain = await verdict();
    const longer = await verdict('--budget', '0.2');
    expect(longer).toMatchObject({ verdict: 'holds', stages: plain.stages });
    expect(longer.search!.trials).toBeGreaterThan(plain.search!.trials);
  });

  it('does not pass a search that has evaluated nothing', async () => {
    const ascent = ['x+ = x + ∇f(x)/L', '--assume', 'convex', '--claim', 'gap <= L*D^2/(4*k+2)'];
    expect([1, 3]).toContain((await boundlab(['check', ...ascent, '--evaluations', '100', '--quiet'])).status);
  });

  it('explains why the search does not apply to an equality', async () => {
    expect(await boundlab(['check', 'sgd/noisy-quadratic-exact', '--evaluations', '500', '--quiet'])).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('the adversarial search does not apply: equalities'),
    });
  });
});

inReleaseSuite(() => {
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
});
