/** Tests the conversion of the notebooks' Markdown to HTML. */

import { describe, expect, it } from 'vitest';
import { markdown } from '../../../src/web/data/markdown.js';

describe('markdown', () => {
  it.each([
    ['# A *title*', '<h1>A <em>title</em></h1>'],
    ['- one\n- `two`', '<ul><li>one</li><li><code>two</code></li></ul>'],
    ['a < b, [there](#/known)', '<p>a &lt; b, <a href="#/known">there</a></p>'],
    ['```sh\na\n\nb\n```', '<pre class="wrap">a\n\nb</pre>'],
    ['| a |\n| --- |\n| b |', '<table><thead><tr><th>a</th></tr></thead><tbody><tr><td>b</td></tr></tbody></table>'],
  ])('writes %j as HTML', (text, html) => expect(markdown(text).replace(/(?<=>)\n/g, '')).toBe(html));

  it('links code to its theorem, unless it is already in a link', () => {
    expect(markdown('`a` [`b`](x)', (code) => `#${code}`)).toBe(
      '<p><a href="#a"><code>a</code></a> <a href="x"><code>b</code></a></p>',
    );
  });

  it('does not read formulas as Markdown, and escapes HTML', () => {
    const html = markdown('$a*b_1$ and $c*d_2$ <script>');
    expect(html.match(/<math/g)).toHaveLength(2);
    expect(html).not.toMatch(/<em>|<script>/);
  });
});
