import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { asked, checked, HOLDS, NOISY, TIGHT } from './theorems.ts';

const descent = (also = ''): string =>
  `"${process.execPath}" "${fileURLToPath(new URL('plainDescent.mjs', import.meta.url))}" ${also}`;

describe('a theorem on a program', () => {
  it.each(['double', 'single'])(
    'tolerates rounding in %s precision, but not an error of a thousandth',
    async (also) => {
      expect(await checked(descent(also), TIGHT)).toMatchObject({ ...HOLDS, mutants: [{ status: 'killed' }] });
    },
  );

  it('is violated by longer steps', async () => {
    expect(await checked(descent('hasty'), TIGHT)).toMatchObject({ verdict: 'violated' });
  });

  it('may use stochastic gradients', async () => {
    expect(await checked(descent(), NOISY)).toMatchObject(HOLDS);
  });

  it('has no proof', async () => {
    expect((await asked(['prove'], descent(), TIGHT)).stdout).toMatch(
      /^NOT PROVED .*the method is a program, and not an update rule/s,
    );
  });

  it.each([
    [descent('drifts'), /different weights for the same gradients/],
    [descent('short'), /it prints only 3 digits/],
    ['torch.optim.SGD(params, lr=0.1)', /does not use the hyperparameter "lr"/],
    ['./no-such-program', /status 127/],
  ])('is refused for %s', async (code, sentence) => {
    expect(await asked(['run'], code, TIGHT)).toMatchObject({ status: 2, stderr: expect.stringMatching(sentence) });
  });
});
