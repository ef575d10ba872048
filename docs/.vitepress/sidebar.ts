/** Derives the sidebar from docs/index.md, so that the site and the repository have the same table of contents. */
import { readFileSync } from 'node:fs';
import type { DefaultTheme } from 'vitepress';
import { generatedPage } from './generatedPages.ts';

/** Returns the pages that a text lists, followed by a group for each heading of the given level, such as `##`. */
function parseContents(markdown: string, level: string): DefaultTheme.SidebarItem[] {
  const [introduction, ...sections] = markdown.split(`\n${level} `);
  const pages = [...introduction.matchAll(/^- \[(.*?)\]\((.*?)\)/gm)];
  return [
    ...pages.map(([, text, path]) => ({ text, link: generatedPage(path) ?? `/${path}` })),
    ...sections.map((section) => ({
      text: section.split('\n')[0],
      collapsed: false,
      items: parseContents(section, `${level}#`),
    })),
  ];
}

export const sidebar = parseContents(readFileSync(new URL('../index.md', import.meta.url), 'utf8'), '##');
