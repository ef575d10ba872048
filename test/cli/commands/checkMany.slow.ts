import { describe, expect, it } from 'vitest';
import type { Verdict } from '../../../src/engines/testing/verdict/verdict.ts';
import { byTier, inReleaseSuite } from '../../support/tiers.ts';
import { BOUND, boundlab, emptyFolder, jsonLines, writeTheorem } from '../boundlab.ts';
import { expectOutput, KNOWN_FALSE, TRUE, withoutTimings } from './checkFixtures.ts';

const MANY = [...TRUE, KNOWN_FALSE, 'gd/pl-linear'];

describe('the output of boundlab check', () => {
  it('summarizes many theorems', () => expectOutput('summary', MANY, 0));

  it('prints one row per theorem with --verbose', () => expectOutput('verbose', [...MANY, '--verbose'], 0));

  it('prints only the unexpected results of many theorems in full', async () => {
    const folder = emptyFolder();
    const path = writeTheorem(folder, 'too-small', [[BOUND, 'L*D^2 / (4*k*h + 2.1)']]);
    await expectOutput('summary-failed', [...MANY, path], 1, folder);
  });
});

inReleaseSuite(() => {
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
});
