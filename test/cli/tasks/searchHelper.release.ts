/** Tests the second thread that shares the search of one theorem. */

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { emptyFolder, start } from '../boundlab.ts';

/** The method is code, so the claim is not proved and gets the long search. It runs `inThread` in the second thread. */
const source = (inThread: string): string => `import { writeFileSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import { method, theorem } from 'boundlab';

console.error('loaded');
let isFirst = true;
const descent = method({
  title: 'Gradient descent',
  latex: 'x',
  parameters: { eta: ['scalar', 'eta'] },
  init({ space, oracle }, { eta }) {
    if (!isMainThread && isFirst) ${inThread};
    isFirst = false;
    const g = space.zeros();
    return (x) => {
      oracle.gradient(x, g);
      space.subtractScaled(x, eta, g);
    };
  },
});
export default theorem({
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: descent,
  parameters: { eta: '1/L', T: '1..8' },
  claim: 'gap <= L*D^2/(2*k + 2)',
});
`;

async function checkWith(workers: string, inThread: string) {
  const folder = emptyFolder();
  writeFileSync(join(folder, 'mine.ts'), source(`{ writeFileSync('helped', ''); ${inThread} }`));
  const { stdout, ...ended } = await start(['check', './mine.ts', '--json', '--quiet', '--workers', workers], folder)
    .ended;
  const output = { ...ended, stdout: stdout.replace(/"seconds":[^,]+/, '') };
  return { output, wasHelped: existsSync(join(folder, 'helped')) };
}

describe('a second thread', { timeout: 300_000 }, () => {
  it('does not change the output, whether it works or fails', async () => {
    const alone = await checkWith('1', '');
    expect(alone).toMatchObject({ output: { status: 0, stderr: 'loaded\n' }, wasHelped: false });
    const helped = { output: alone.output, wasHelped: true };
    expect(await checkWith('4', '')).toEqual(helped);
    expect(await checkWith('2', "throw new Error('only in the thread');")).toEqual(helped);
  });
});
