/** Markdown plugins of the documentation site: mathematics, and links to files of the repository. */
import { dirname, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import katex from 'katex';
import type { MarkdownRenderer } from 'vitepress';
import { generatedPage } from './generatedPages.ts';

const DOCS = fileURLToPath(new URL('..', import.meta.url));
const FORMULA = /^(\$\$?)([^\s$](?:[^$]*[^\s$])?)\1/;

/** Typesets `$inline$` and `$$displayed$$` formulas with KaTeX. Invalid LaTeX fails the build. */
export function math(markdown: MarkdownRenderer): void {
  markdown.inline.ruler.after('escape', 'math', (state, silent) => {
    const match = state.src[state.pos] === '$' && FORMULA.exec(state.src.slice(state.pos, state.posMax));
    if (!match) return false;
    if (!silent) Object.assign(state.push('math', '', 0), { markup: match[1], content: match[2] });
    state.pos += match[0].length;
    return true;
  });
  markdown.renderer.rules.math = (tokens, index) => {
    const { content, markup } = tokens[index];
    const html = katex.renderToString(content, { displayMode: markup === '$$', strict: false });
    // As one string, the markup is not compiled by Vue, which is slow for thousands of formulas.
    return `<span v-html="${markdown.utils.escapeHtml(JSON.stringify(html))}"></span>`;
  };
}

/** Keeps single asterisks, which are products or x* in these pages. Emphasis is written with underscores, except in notebooks. */
export function literalAsterisks(markdown: MarkdownRenderer): void {
  for (const rule of ['em_open', 'em_close'])
    markdown.renderer.rules[rule] = (tokens, index, options, env, renderer) =>
      tokens[index].markup === '*' && !env.relativePath?.startsWith('notebooks/')
        ? '*'
        : renderer.renderToken(tokens, index, options);
}

/** Points links to the sources of generated pages at those pages. Other links that leave docs/ become text, because the site lacks their targets. */
export function repositoryLinks(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push('repository-links', ({ tokens, env }) => {
    // The survey's tables are HTML.
    for (const block of tokens.filter(({ type }) => type === 'html_block'))
      block.content = block.content.replace(
        /<a href="[./]*(theorems\/[^"]*)">(.*?)<\/a>/g,
        '<span title="$1 in the repository">$2</span>',
      );
    for (const { children } of tokens)
      children?.forEach((token, index) => {
        const href = token.type === 'link_open' ? token.attrGet('href') : null;
        if (!href?.startsWith('../')) return;
        const target = resolve(dirname(env.path), href);
        if (target.startsWith(DOCS)) return;
        const page = generatedPage(relative(DOCS, target).replaceAll('\\', '/'));
        if (page) {
          token.attrSet('href', page);
          return;
        }
        const close = children.slice(index).find(({ type }) => type === 'link_close')!;
        const title = `${relative(resolve(DOCS, '..'), target)} in the repository`;
        Object.assign(token, { type: 'span_open', tag: 'span', attrs: [['title', title]] });
        Object.assign(close, { type: 'span_close', tag: 'span' });
      });
  });
}
