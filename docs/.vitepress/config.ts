/** Configures the documentation site that `npm run docs` builds. */
import { defineConfig } from 'vitepress';
import { literalAsterisks, math, repositoryLinks } from './markdown.ts';
import { sidebar } from './sidebar.ts';

export default defineConfig({
  title: 'boundlab',
  description: 'Test, solve and prove convergence theorems of optimization',
  base: process.env.DOCS_BASE ?? '/',
  // Without an icon, browsers request /favicon.ico.
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  markdown: {
    // Braces in formulas, as in x_{k+1}, are not HTML attributes.
    attrs: { disable: true },
    config: (markdown) => markdown.use(math).use(literalAsterisks).use(repositoryLinks),
  },
  // GitHub would show these settings as a table if they were in the front matter of the pages.
  transformPageData({ relativePath, frontmatter }) {
    if (/^reference\/(api\/|builtins|schemas)/.test(relativePath)) frontmatter.pageClass = 'api';
    if (relativePath.startsWith('reference/api/')) frontmatter.outline = [2, 3];
  },
  themeConfig: {
    search: { provider: 'local' },
    nav: [
      { text: 'Guides', link: '/how-to/validate-a-bound', activeMatch: '/how-to/' },
      { text: 'Reference', link: '/reference/formulas', activeMatch: '/reference/' },
      // The handbook is a separate application, so the link must bypass the router of VitePress.
      { text: 'Handbook', link: '/handbook/', target: '_self' },
    ],
    sidebar,
  },
});
