/** Renders a Jupyter notebook with its saved outputs as HTML. */

import { escaped } from '../../common/escaped.js';
import type { RenderedNotebook } from './data.js';
import { markdown } from './markdown.js';

/** The part of Jupyter's file format that is used here. */
export interface Notebook {
  readonly cells: readonly Cell[];
}

interface Cell {
  readonly cell_type: string;
  /** A cell whose source is hidden is folded in Jupyter, too. */
  readonly metadata: { readonly jupyter?: { readonly source_hidden?: boolean } };
  readonly source: Lines;
  readonly outputs?: readonly { readonly text?: Lines; readonly data?: Readonly<Record<string, Lines>> }[];
}

type Lines = string | readonly string[];
const joined = (lines: Lines): string => [lines].flat().join('');

/** Matches references to the report in a notebook. They become local links. */
const PAGE = /(?:\.\.\/)*report\/handbook\.html(?=#)|( on the page)? that `npm run report` writes/g;

/** Renders a notebook. Cells that are hidden in Jupyter are folded. */
export function renderNotebook(name: string, { cells }: Notebook, ids: readonly string[]): RenderedNotebook {
  const linkOf = (code: string): string | undefined => (ids.includes(code) ? `#/theorem/${code}` : undefined);
  const text = cells.map(({ source }) => joined(source)).join('\n');
  const html = cells.map((cell) =>
    cell.cell_type === 'markdown' ? markdown(joined(cell.source).replace(PAGE, ''), linkOf) : codeHtml(cell),
  );
  return {
    name,
    title: /^# (.*)$/m.exec(text)?.[1] ?? name,
    theorems: ids.filter((id) => new RegExp(`['"\`]${id}['"\`]`).test(text)),
    html: html.join('\n'),
  };
}

const percentEncoded = (character: string): string => `%${character.charCodeAt(0).toString(16).padStart(2, '0')}`;

function codeHtml({ source, metadata, outputs = [] }: Cell): string {
  const code = `<pre>${escaped(joined(source))}</pre>`;
  const results = outputs.map(({ text, data = {} }) => {
    const [table, svg, png] = ['text/html', 'image/svg+xml', 'image/png'].map(
      (type) => data[type] && joined(data[type]),
    );
    if (table) return `<div class="scroll">${table}</div>`;
    // Escaping only the characters that a URL or the attribute would misread compresses better.
    if (svg) return `<img alt="" src='data:image/svg+xml,${svg.replace(/[%#'&\n\r\t]/g, percentEncoded)}'>`;
    if (png) return `<img alt="" src="data:image/png;base64,${png.trim()}">`;
    return text ? `<pre class="wrap">${escaped(joined(text))}</pre>` : '';
  });
  const folded = metadata.jupyter?.source_hidden ? `<details><summary>Code</summary>${code}</details>` : code;
  return [folded, ...results].join('\n');
}
