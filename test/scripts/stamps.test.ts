/** Tests that a build step is repeated exactly if its inputs or outputs have changed. */
import { mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { emptyFolder, writeText } from '../cli/boundlab.ts';

const { hashFiles, listFiles, stamp } = await import(new URL('../../scripts/build/stamps.ts', import.meta.url).href);

it.each<[string, boolean, (root: string) => unknown]>([
  ['saving the same text again', true, (root) => writeText(root, 'src/a.ts', 'a')],
  ['editing an input', false, (root) => writeText(root, 'src/a.ts', 'b')],
  ['adding an input', false, (root) => writeText(root, 'src/b.ts', '')],
  ['renaming an input', false, (root) => renameSync(join(root, 'src/a.ts'), join(root, 'src/b.ts'))],
  ['editing an output', false, (root) => writeText(root, 'out.js', 'b')],
  ['deleting an output', false, (root) => rmSync(join(root, 'out.js'))],
])('after %s, a step is current: %s', (_, isCurrent, change) => {
  const root = emptyFolder();
  const step = () => stamp(root, 'step', hashFiles(root, listFiles(root, ['src'])), () => listFiles(root, ['out.js']));
  mkdirSync(join(root, 'src'));
  writeText(root, 'src/a.ts', 'a');
  writeText(root, 'out.js', 'a');
  expect(step().isCurrent()).toBe(false);
  step().save();
  change(root);
  expect(step().isCurrent()).toBe(isCurrent);
});
