/** Inputs that were written after public bug reports. real.ts runs those that need PyTorch. */
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { optimizer, optimizerStatus } from '../../../src/api/optimizer.js';
import { explainOptimizer } from '../../../src/format/optimizer.js';

async function testAsAdam(file: string) {
  const program = `"${process.execPath}" "${fileURLToPath(new URL(`cases/${file}`, import.meta.url))}"`;
  return (await optimizer({ program }, { as: 'adam' })).verdict;
}

describe('optimizer', () => {
  it('accepts a correct Adam in single precision', async () => {
    const verdict = await testAsAdam('adam-float32.mjs');
    expect(verdict).toMatchObject({ verdict: 'same', isFloat32: true, nonDefaultSettings: [] });
    expect(optimizerStatus(verdict)).toBe('passed');
  });

  it('names a bias correction that overwrites the momentum', async () => {
    const verdict = await testAsAdam('adam-in-place.mjs');
    expect(verdict.changes[0]).toEqual({
      paper: 'm+ = beta1*m + (1 - beta1)*g(x)',
      implementation: 'm+ = (beta1*m + (1 - beta1)*g(x))/(1 - beta1^(k + 1))',
      cause: expect.stringContaining('m is overwritten in place'),
    });
    expect(explainOptimizer(verdict)).toMatch(/^FAILED .* is not Adam\n/);
  });
});
