/**
 * Finds dead links in the built site. VitePress checks neither anchors, nor its navigation, nor the pages of the
 * handbook.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const ORIGIN = 'https://site.invalid';

const attributeValues = (html: string, names: string): string[] =>
  [...html.matchAll(new RegExp(`<[a-z][^<>]*? (?:${names})="([^"]*)"`, 'g'))].map(([, value]) => value);

/**
 * Returns each link to a missing file or anchor as `page: link`. Links to other sites are not followed.
 *
 * @param base - The path at which the folder is served, with a slash at both ends.
 */
export function findDeadLinks(folder: string, base: string): string[] {
  const pages = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.html'))
    .map((path) => ({ path: path.replaceAll('\\', '/'), html: readFileSync(join(folder, path), 'utf8') }));
  const anchors = new Map(pages.map(({ path, html }) => [path, new Set(attributeValues(html, 'id'))]));

  function isDead({ origin, pathname, hash }: URL): boolean {
    if (origin !== ORIGIN) return false;
    const path = decodeURIComponent(pathname.replace(/\/$/, '/index.html')).slice(base.length);
    if (!pathname.startsWith(base) || !existsSync(join(folder, path))) return true;
    // In the handbook, `#/...` is a route of the script rather than an anchor.
    return hash !== '' && !hash.startsWith('#/') && !anchors.get(path)?.has(decodeURIComponent(hash.slice(1)));
  }

  return pages.flatMap(({ path, html }) =>
    [...new Set(attributeValues(html, 'href|src'))]
      .filter((link) => isDead(new URL(link, `${ORIGIN}${base}${path}`)))
      .map((link) => `${path}: ${link}`),
  );
}
