/** Tests how work is divided into shards, and how the results of shards are merged. */
import { describe, expect, it } from 'vitest';
import { expectComplete, mergeResults, planShards, shardCommand } from '../../src/api/cluster.ts';
import { type SeedProblem, summarizeSeeds } from '../../src/api/seeds.ts';
import { listTasks, selectShard } from '../../src/api/tasks.ts';

const defaults = { level: 'default', seed: 1 } as const;
const plan = { ...defaults, seeds: 3, theorems: ['a/x', 'a/y'] };

describe('shardCommand', () => {
  it('passes on only the options that differ from their defaults', () => {
    expect(shardCommand(['check', 'a/x'], { ...defaults, evaluations: 900 })).toEqual({
      work: 'search',
      command: ['check', 'a/x', '--evaluations', '900'],
    });
  });

  it('passes --full on to the shards of a survey', () => {
    expect(shardCommand(['survey'], { ...defaults, full: true }).command).toEqual(['survey', '--full']);
  });

  it('rejects an option of another command', () => {
    expect(() => shardCommand(['check'], { ...defaults, claimIndex: 0 })).toThrow('--claim-index');
  });
});

describe('planShards', () => {
  const tasks = listTasks(plan);

  it('creates no empty shard', () => {
    expect(planShards(tasks, 50)).toEqual({ count: 6, pending: [1, 2, 3, 4, 5, 6] });
  });

  it.each([1, 2, 3, 4])('resubmits only shard %i if only its tasks are unfinished', (index) => {
    expect(planShards(tasks, 4, selectShard(tasks, { index, count: 4 })).pending).toEqual([index]);
  });
});

it('names the results that are missing after a merge', () => {
  const merged = mergeResults(
    plan,
    listTasks(plan).map((task) => [task, undefined] as const),
  );
  expect(() => expectComplete(plan, merged)).toThrow(/a\/x seed 1, a\/y seed 1, a\/x seed 2/);
});

it('shortens the name of a missing result that comes from a damaged file', () => {
  const damaged = { ...plan, theorems: ['('.repeat(10_000)] };
  const merged = mergeResults(damaged, [[listTasks(damaged)[0], undefined]]);
  expect(() => expectComplete(damaged, merged)).toThrow(/Missing: \({500}\.{3}/);
});

it.each<[SeedProblem['kind'][], string]>([
  [[], 'as expected'],
  [['inconclusive'], 'inconclusive'],
  [['inconclusive', 'mutant survived'], 'wrong'],
  [['not as expected', 'not checked'], 'error'],
])('summarizes the problems %j of several seeds as "%s"', (kinds, status) => {
  const problems = kinds.map((kind, seed) => ({ kind, id: 'a/x', seed, detail: '' }));
  expect(summarizeSeeds({ first: 0, count: 2, isRandom: false }, 2, problems).status).toBe(status);
});
