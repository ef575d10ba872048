/** Tests the optimizers of PyTorch and Optax as the method of a theorem. */

import { describe, expect, it } from 'vitest';
import { checked, HOLDS, NOISY, TIGHT } from './theorems.ts';

describe('a theorem on real code', () => {
  it.each([
    ['torch.optim.SGD(params, lr=lr)', TIGHT],
    ['torch.optim.SGD(params, lr=lr)', NOISY],
    ['type("NoClosure", (torch.optim.SGD,), {"step": lambda self: torch.optim.SGD.step(self)})(params, lr)', TIGHT],
    ['optax.sgd(lr)', TIGHT],
  ])('holds for %s', async (code, fields) => expect(await checked(code, fields)).toMatchObject(HOLDS));

  it('follows a schedule that the constructor scales', async () => {
    const descent = `assumes: ['convex', 'smooth(L)'], claim: 'f(x+) <= f(x)'`;
    const verdict = await checked('torch.optim.SGD(params, lr=lr/4)', descent, '(4 + 2/(k + 1))/L');
    expect(verdict).toMatchObject({ verdict: 'holds' });
  });

  it('is violated by momentum', async () => {
    expect(await checked('torch.optim.SGD(params, lr=lr, momentum=0.9)', TIGHT)).toMatchObject({ verdict: 'violated' });
  });
});
