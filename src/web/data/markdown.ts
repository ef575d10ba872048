/** Renders the Markdown cells of notebooks as HTML, with formulas in MathML. */

import { Marked, type Token, type TokenizerAndRendererExtension } from 'marked';
import { escaped } from '../../common/escaped.js';
import { mathml } from '../../common/mathml.js';

/** Recognizes `$...$` and `$$...$$`, as Jupyter does. */
const math: TokenizerAndRendererExtension = {
  name: 'math',
  level: 'inline',
  start: (source) => source.indexOf('$'),
  tokenizer(source) {
    const [raw, delimiter, latex] = /^(\$\$?)([^$]+)\1/.exec(source) ?? [];
    return raw === undefined ? undefined : { type: 'math', raw, latex, display: delimiter === '$$' };
  },
  renderer: ({ latex, display }) => mathml(latex, { display }),
};

/**
 * Converts Markdown to HTML. Raw HTML in the text is escaped.
 *
 * @param linkOf - Returns the address that a span of code, such as the id of a theorem, should link to.
 */
export function markdown(text: string, linkOf: (code: string) => string | undefined = () => undefined): string {
  // Links must not be nested, so code that is already the text of a link gets none of its own.
  const linkTexts = new Set<Token>();
  const converter = new Marked({
    extensions: [math],
    walkTokens(token) {
      if (token.type === 'link') for (const child of token.tokens ?? []) linkTexts.add(child);
    },
    renderer: {
      html: (token) => escaped(token.text),
      code: (token) => `<pre class="wrap">${escaped(token.text)}</pre>\n`,
      codespan(token) {
        const html = `<code>${escaped(token.text)}</code>`;
        const link = linkTexts.has(token) ? undefined : linkOf(token.text);
        return link ? `<a href="${escaped(link)}">${html}</a>` : html;
      },
    },
  });
  return converter.parse(text, { async: false }).trim();
}
