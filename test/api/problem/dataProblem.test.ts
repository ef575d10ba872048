/** Tests problems from data files, and the losses of workers with unequal shards. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { buildPart } from '../../../src/engines/reproduce/problem/parts.ts';
import { loadMethod, Problem, run } from '../../../src/index.ts';
import type { Problem as BuiltProblem, Noise } from '../../../src/model/problems/problem.ts';
import { plainKernels } from '../../../src/numerics/kernels.ts';
import { stream } from '../../../src/numerics/random.ts';

describe('Problem.fromData', () => {
  const options = { loss: 'logistic', ridge: 0.5 } as const;
  const libsvm = 'test/engines/data/small.libsvm';

  it.each(['docs/data/breast-cancer.csv', libsvm])('reads %s', (path) => {
    const lines = readFileSync(path, 'utf8').match(/^[-+\d]/gm)!;
    const problem = Problem.fromData(path, { ...options, standardize: true });
    expect(problem).toMatchObject({ title: `logistic loss on ${path}`, constants: { n: lines.length }, warnings: [] });
  });

  it('refuses a missing file, and options that do not apply', () => {
    expect(() => Problem.fromData('none.csv', options)).toThrow('no such file');
    expect(() => Problem.fromData(libsvm, { ...options, label: 'y' })).toThrow('for CSV files');
    expect(() => Problem.fromData(libsvm, { ...options, rigde: 1 } as never)).toThrow('rigde');
  });

  it('repeats a warning in the setting of a result', () => {
    const features = Array.from({ length: 12 }, (_, i) => [i]);
    const on = Problem.fromData(features, features.flat(), { loss: 'squared' });
    const { setting } = run(loadMethod('gradientDescent').at({ eta: 0.01 }), { on, steps: 2 });
    expect(setting.join()).toContain('looks like row numbers');
  });

  it('weights the loss of an unequal shard and not its ridge, also in a mini-batch', () => {
    const workers = { split: [0, 0, 1], noise: { batch: 2 }, intercept: false };
    const { parts } = Problem.fromData([[1], [1], [2]], [1, 1, -1], { ...options, ...workers });
    const objective = buildPart<BuiltProblem>(parts, 'objective')!;
    const sample = buildPart<Noise>(parts, 'noise', objective)!.ofComponent!(plainKernels);
    const x = Float64Array.of(3);
    const out = new Float64Array(1);
    const slopes = [-(4 / 3) / (1 + Math.exp(3)), ((2 / 3) * 2) / (1 + Math.exp(-6))];
    for (const [i, slope] of slopes.entries()) {
      objective.components![i].float64(plainKernels).gradient(x, out);
      expect(out[0]).toBeCloseTo(slope + 1.5, 12);
      sample(i, x, out, stream('batch'));
      expect(out[0]).toBeCloseTo(slope + 1.5, 12);
    }
  });
});
