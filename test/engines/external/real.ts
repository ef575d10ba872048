/** Tests the optimizers of PyTorch and Optax as the method of a theorem. */

import { describe, expect, it } from 'vitest';
import { asked, checked, HOLDS, NOISY, TIGHT } from './theorems.ts';

const expectRefusal = async (code: string): Promise<void> =>
  expect(await asked(['check', '--quick'], code, TIGHT)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('Write it as a solver'),
  });

describe('a theorem on PyTorch', () => {
  it.each([
    ['torch.optim.SGD(params, lr=lr)', TIGHT],
    ['torch.optim.SGD(params, lr=lr)', NOISY],
    ['type("NoClosure", (torch.optim.SGD,), {"step": lambda self: torch.optim.SGD.step(self)})(params, lr)', TIGHT],
  ])('holds for %s', async (code, fields) => expect(await checked(code, fields)).toMatchObject(HOLDS));

  it('follows a schedule that the constructor scales', async () => {
    const descent = `assumes: ['convex', 'smooth(L)'], claim: 'f(x+) <= f(x)'`;
    const verdict = await checked('torch.optim.SGD(params, lr=lr/4)', descent, '(4 + 2/(k + 1))/L');
    expect(verdict).toMatchObject({ verdict: 'holds' });
  });

  it('is violated by momentum', async () => {
    expect(await checked('torch.optim.SGD(params, lr=lr, momentum=0.9)', TIGHT)).toMatchObject({ verdict: 'violated' });
  });

  it('refuses an optimizer that reads the loss', () => expectRefusal('torch.optim.LBFGS(params, lr=lr)'));
});

describe('a theorem on Optax', () => {
  it('holds for its SGD', async () => expect(await checked('optax.sgd(lr)', TIGHT)).toMatchObject(HOLDS));

  it('refuses an optimizer that reads the loss', () => expectRefusal('optax.polyak_sgd(max_learning_rate=lr)'));
});
