/** The costly cases of reference.slow.ts. */
import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { generatedPage } from '../../docs/.vitepress/generatedPages.ts';
import { emptyFolder } from '../cli/boundlab.ts';
import { isCommitted, listedPages, ROOT } from './pages.ts';

it('generates and lists the pages that Git ignores', { timeout: 300_000 }, () => {
  const folder = emptyFolder();
  // TypeDoc's anchors depend on the locale, so `npm run docs` sets it too.
  const env = { ...process.env, LC_ALL: 'C' };
  execFileSync(process.execPath, ['--conditions=boundlab-source', 'scripts/site/reference.ts', folder], {
    cwd: ROOT,
    env,
  });
  const ignored = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md') && !isCommitted(`docs/reference/${name}`))
    .map((name) => `/reference/${name}`);
  const linked = listedPages().flatMap((path) => generatedPage(path) ?? []);
  expect(linked.sort(), 'docs/index.md must link to the source of each ignored page.').toEqual(ignored.sort());
});
