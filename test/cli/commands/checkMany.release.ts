/** The costly cases of checkMany.slow.ts. */
import { describe, expect, it } from 'vitest';
import type { Verdict } from '../../../src/engines/testing/verdict/verdict.ts';
import { byTier } from '../../support/tiers.ts';
import { boundlab, jsonLines } from '../boundlab.ts';
import { withoutTimings } from './checkFixtures.ts';

describe('boundlab check', () => {
  it('prints one JSON line per verdict, identical for any number of workers', async () => {
    const ids = [
      ...byTier({ gate: ['gd/pl-linear'], robustness: ['gd/convex-*', 'model-compression/quantization-*'] }),
      'sgd/high-probability-azuma',
      'generalization/massart-finite-class',
    ];
    const [serial, parallel] = await Promise.all(
      ['1', '2'].map((n) => boundlab(['check', ...ids, '--json', '--workers', n])),
    );
    expect(withoutTimings(serial.stdout)).toBe(withoutTimings(parallel.stdout));
    const verdicts = jsonLines<Verdict>(serial);
    expect(verdicts.length).toBeGreaterThan(byTier({ gate: 2, robustness: 6 }));
    for (const verdict of verdicts) {
      expect(verdict).toMatchObject({ schema: 'boundlab/verdict@2', verdict: verdict.expected, seed: 1 });
      expect(verdict.seconds).toBeGreaterThan(0);
    }
  });
});
