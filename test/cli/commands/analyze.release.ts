/** The costly cases of analyze.slow.ts. */
import { describe, expect, it } from 'vitest';
import type { AnalysisResult } from '../../../src/api/analyze.ts';
import type { Reproduction } from '../../../src/engines/reproduce/result/reproduction.ts';
import { expectWithinGuarantees, json } from './analyzeFixtures.ts';

describe('boundlab analyze', () => {
  it('uses only theorems without a minimizer for separable classes', async () => {
    const result = await json<AnalysisResult>('analyze test/engines/data/wine.csv --loss logistic --standardize --all');
    expect(result).toMatchObject({ minimizer: { status: 'none' }, quantity: 'gradSquared' });
    expect(result.notes.at(-1)).toContain('linearly separable, so there is no minimizer');
    expect(result.methods.map(({ theorem }) => theorem).sort()).toEqual([
      'gd/nonconvex-min-gradient',
      'sgd/nonconvex-fixed-step',
    ]);
    expect(result.theorems).toContain('gd/descent-lemma');
    for (const id of ['gd/convex-last-iterate-exact', 'distributed/minibatch-sgd-nonconvex'])
      expect(result.theorems).not.toContain(id);
    expectWithinGuarantees(result);
  });

  it.each(['squared', 'huber --huber-threshold 300'])(
    'keeps the runs within their bounds for --loss %s',
    async (loss) => {
      const result = await json<AnalysisResult>(
        `analyze test/engines/data/penguins.csv --standardize --target 100 --loss ${loss}`,
      );
      expect(result.methods).toHaveLength(4);
      expectWithinGuarantees(result);
    },
  );
});

describe('boundlab reproduce --data', () => {
  it('samples the rows of the file', async () => {
    const line = 'reproduce sgd/nonconvex-fixed-step --data test/engines/data/small.libsvm --loss logistic';
    const { noise, constants } = await json<Reproduction>(line);
    expect(noise).toMatch(/^mini-batches of 1, variance/);
    expect(constants.L).toBeCloseTo(1.15556, 5);
  });
});
