/** The tests of a user's theorem do not depend on its name. */
import { expect, it } from 'vitest';
import type { Verdict } from '../../../src/engines/testing/verdict/verdict.ts';
import { check, theorem } from '../../../src/index.ts';
import { boundlab, emptyFolder, jsonLines, writeText } from '../../cli/boundlab.ts';

const SPEC = {
  assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
  method: 'x+ = x - g(x)/(2*L)',
  claim: 'E[meanGradSquared] <= 8*L*Delta/k + sigma2 when k >= 1',
} as const;

it('runs the same search under another title and another file name', async () => {
  const folder = emptyFolder();
  const text = `import { theorem } from 'boundlab';\nexport default theorem(${JSON.stringify({ ...SPEC, title: 'A' })});`;
  const ended = await boundlab(['check', writeText(folder, 'b.ts', text), '--quick', '--json'], folder);
  const [{ search }] = jsonLines<Verdict>(ended);
  expect(search?.trials).toBeGreaterThan(0);
  expect(check(theorem({ ...SPEC, title: 'C' }), { quick: true }).search).toEqual(search);
});
