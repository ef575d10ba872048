/** The costly cases of seeds.slow.ts. */
import { describe, expect, it } from 'vitest';
import { check } from '../../../src/engines/check/check.ts';
import { library } from '../../support/library.ts';

describe('a true theorem with a seed that once gave a wrong verdict', () => {
  it('a NaN after convergence, in a long run of the adversarial search', () => {
    const id = 'landscape/one-relu-unit';
    const { stages } = check(id, library.theorems[id], library, { seed: 27010813, level: 'full' });
    expect(stages.search).toBe('holds');
  });
});
