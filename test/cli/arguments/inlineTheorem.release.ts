/** The costly cases of inlineTheorem.slow.ts. */
import { describe, expect, it } from 'vitest';
import { boundlab } from '../boundlab.ts';

const STEP = 'x+ = x - eta*∇f(x)';

describe('a theorem stated on the command line', () => {
  it('is refuted or inconclusive if no scenario is known to satisfy a condition', async () => {
    const args = ['check', STEP, '--assume', '|∇²f(x)|_F <= M', '--claim', 'gap <= M*D^2', '--json'];
    // The method diverges with a large step size.
    expect(await boundlab(args)).toMatchObject({ status: 1, stdout: expect.stringContaining('free-form/spline') });
    expect(await boundlab([...args, '--where', 'eta <= 1/M'])).toMatchObject({
      status: 3,
      stdout: expect.stringContaining('built-in assumption'),
    });
  });
});
