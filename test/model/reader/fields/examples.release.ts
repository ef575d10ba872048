/** The costly cases of examples.slow.ts. */
import { describe, expect, it } from 'vitest';
import { newFile } from '../../../../src/api/newFile.ts';
import { EXAMPLES } from '../../../../src/model/reader/fields/examples.ts';
import { boundlab, emptyFolder, writeText } from '../../../cli/boundlab.ts';
import { oneIn } from '../../../support/tiers.ts';

const host = { readTemplate: () => '', exists: () => false };

describe.each(oneIn(4, EXAMPLES))('the example $name', ({ name }) => {
  it('holds as the file that `boundlab new` writes', async () => {
    const folder = emptyFolder();
    const { text } = newFile({ kind: 'theorem', name: 'mine', example: name }, host);
    const path = writeText(folder, 'mine.ts', text);
    expect(await boundlab(['check', path, '--quick', '--quiet'], folder)).toMatchObject({ status: 0, stderr: '' });
  });
});
