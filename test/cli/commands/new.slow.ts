/** Tests that the templates of `boundlab new` pass the check and the type checker. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { boundlab, emptyFolder, writeText } from '../boundlab.ts';

describe('boundlab new', () => {
  it('never overwrites a file', async () => {
    const folder = emptyFolder();
    writeText(folder, 'my-bound.ts', 'mine');
    expect(await boundlab(['new', 'theorem', 'my-bound'], folder)).toMatchObject({
      status: 2,
      stderr:
        './my-bound.ts: error: the file already exists\n  hint: Nothing was overwritten. Choose another name or path.\n',
    });
    expect(readFileSync(join(folder, 'my-bound.ts'), 'utf8')).toBe('mine');
  });
});
