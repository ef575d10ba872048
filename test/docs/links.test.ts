/**
 * Checks the relative links of the documentation, including the anchors and repository files that VitePress ignores.
 */
import { existsSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { moveLinks } from '../../scripts/site/notebookPages.ts';
import { FOLDER_READMES, isCommitted, listedPages, ROOT, read, SITE_PAGES } from './pages.ts';

const withoutCode = (page: string): string => page.replace(/^```[\s\S]*?^```$|`[^`\n]*`|\$[^$\n]*\$/gm, '');

/** Returns the anchors of a page on GitHub, which numbers repeated headings. */
function anchors(page: string): string[] {
  const headings = page.replace(/^```[\s\S]*?^```$/gm, '').match(/(?<=^#+ ).*/gm) ?? [];
  const slugs = new Set<string>();
  for (const heading of headings) {
    const slug = heading
      .toLowerCase()
      .replace(/[^\p{L}\w -]/gu, '')
      .replaceAll(' ', '-');
    let unique = slug;
    for (let n = 1; slugs.has(unique); n++) unique = `${slug}-${n}`;
    slugs.add(unique);
  }
  return [...slugs, ...(page.match(/(?<=<a id=")[^"]*/g) ?? [])];
}

function isAlive(link: URL): boolean {
  if (!existsSync(link) || !isCommitted(link.href.slice(ROOT.href.length))) return false;
  if (!link.hash) return true;
  return anchors(readFileSync(link, 'utf8')).includes(link.hash.slice(1));
}

const DERIVATIONS = ['derivations', 'line-searches'].map((name) => `theorems/derivations/${name}.md`);
const AT_ROOT = ['README.md', 'CONTRIBUTING.md', 'SECURITY.md', 'CHANGELOG.md'];

it.each([...AT_ROOT, ...FOLDER_READMES, ...DERIVATIONS, ...SITE_PAGES])('has no dead link in %s', (path) => {
  const links = [...withoutCode(read(path)).matchAll(/\]\((?!https?:)([^)\s]+)\)/g)].map(([, link]) => link);
  expect(links.filter((link) => !isAlive(new URL(link, new URL(path, ROOT))))).toEqual([]);
});

it('lists every page once in the table of contents', () => {
  const listed = listedPages()
    .filter((path) => path.endsWith('.md'))
    .map((path) => `docs/${path}`);
  expect(['docs/index.md', ...listed].sort()).toEqual(SITE_PAGES);
});

it.each([
  ['../../docs/how-to/guide.md#section', '../how-to/guide.md#section'],
  ['../../scripts/results/network.ts', '../../scripts/results/network.ts'],
  ['data.csv', '../../notebooks/python/data.csv'],
  ['../other.ipynb#section', 'other.md#section'],
  ['#section', '#section'],
  ['https://example.org/other.ipynb', 'https://example.org/other.ipynb'],
])('keeps the target of the link %s when a notebook becomes a page', (link, onPage) => {
  const notebook = new URL('notebooks/python/example.ipynb', ROOT);
  expect(moveLinks(`See [this](${link}).`, notebook)).toBe(`See [this](${onPage}).`);
});

it.each(['`f[i](x)`', '```\nf[i](x)\n```', '$E[f](x)$', '$$\nE[f](x)\n$$'])(
  'finds no link of a notebook in %j',
  (literal) => {
    const notebook = new URL('notebooks/example.ipynb', ROOT);
    expect(moveLinks(`${literal}\n[\`next\`](other.ipynb)`, notebook)).toBe(`${literal}\n[\`next\`](other.md)`);
  },
);
