/** The costly cases of session.slow.ts. */
import { describe, expect, it } from 'vitest';
import { session } from './opened.ts';

describe('a point that cannot be run', () => {
  const replyAt = (theorem: string, controlValues: Record<string, number>) =>
    session.answer({ number: 1, theorem, seed: 1, runs: 20, claim: 0, isBrief: true, controlValues });

  it('gives up a computation that would take minutes', () => {
    expect(replyAt('model-compression/quantization-low-precision-gd-floor', { 'objective d': 8 })).toMatchObject({
      message: expect.stringContaining('too long'),
    });
  });
});
