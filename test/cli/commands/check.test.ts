/** Tests the `check` command: its text and JSON output, JUnit report and exit statuses. */

import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { emptyFolder, writeTheorem } from '../boundlab.ts';
import { expectOutput, KNOWN_FALSE, TRUE } from './checkFixtures.ts';

const STEP = 'x+ = x - ∇f(x)/L';
const inline = (claim: string): string[] => [STEP, '--assume', 'convex', '--claim', claim];

describe('the output of boundlab check', () => {
  it('reports a claim without a counterexample as HOLDS', async () => {
    const folder = emptyFolder();
    await expectOutput('holds', [writeTheorem(folder, 'my-bound')], 0, folder);
  });

  it('reports a theorem whose claims all have proofs as PROVED', () => expectOutput('proved', [TRUE[0]], 0));

  it('reports a counterexample, with the inferred assumptions', () =>
    expectOutput('violated', inline('f(x) - f* <= L*D^2/(5*k + 2)'), 1));

  it('passes a known false claim that is refuted, and saves no file', async () => {
    const folder = emptyFolder();
    await expectOutput('known-false', [KNOWN_FALSE], 0, folder);
    expect(readdirSync(folder)).toEqual([]);
  });
});
