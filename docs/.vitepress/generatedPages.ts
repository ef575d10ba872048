/** Maps files of the repository to the pages that are generated from them, so that a link to the file also works on the site. */
import { basename } from 'node:path';

/** Returns the address of the generated page, if there is one, for a path relative to docs/. */
export function generatedPage(path: string): string | undefined {
  if (path.endsWith('.ipynb')) return `/notebooks/${basename(path, '.ipynb')}.md`;
  if (path === '../src/cli/outputs.ts') return '/reference/schemas.md';
  if (/^\.\.\/src\/[\w-]+\.ts$/.test(path)) return `/reference/api/${basename(path, '.ts')}.md`;
  return undefined;
}
