/** Converts the Jupyter notebooks, with their stored outputs, to pages of the documentation site. */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, posix } from 'node:path';
import { escaped } from '../../src/common/escaped.ts';

const NOTEBOOKS = new URL('../../notebooks/', import.meta.url);
const OUTPUT = new URL('../../docs/notebooks/', import.meta.url);

/** Code or a formula between two equal delimiters, in which `f[i](x)` is no link, or the path of a relative link. */
const LITERAL_OR_LINK = /(?<!\\)(`+|~~~|\$\$?)[\s\S]*?\1|(?<=\]\()(?!\w+:)([^\s#)]+)/g;

type Lines = string | readonly string[];

interface Output {
  readonly text?: Lines;
  /** Alternative representations, by media type. */
  readonly data?: Readonly<Record<string, Lines>>;
}

/** The part of Jupyter's file format that is used here. */
interface Cell {
  readonly cell_type: string;
  readonly metadata: { readonly jupyter?: { readonly source_hidden?: boolean } };
  readonly source: Lines;
  readonly outputs?: readonly Output[];
}

const pageName = (notebook: string): string => `${basename(notebook, '.ipynb')}.md`;
const joinLines = (lines: Lines): string => [lines].flat().join('');
const codeBlock = (language: string, code: Lines): string => `~~~${language}\n${joinLines(code).trimEnd()}\n~~~`;
const image = (type: string, base64: string): string =>
  `<p><img alt="The figure that the code above draws" src="data:${type};base64,${base64.replace(/\s/g, '')}"></p>`;

/**
 * Rewrites the relative links of a notebook for its page. All pages are in the one folder docs/notebooks.
 *
 * @param notebook - The location of the notebook, to which its links are relative.
 */
export function moveLinks(markdown: string, notebook: URL): string {
  return markdown.replace(LITERAL_OR_LINK, (match, delimiter: string | undefined, link: string) => {
    if (delimiter) return match;
    if (link.endsWith('.ipynb')) return pageName(link);
    return posix.relative(OUTPUT.pathname, new URL(link, notebook).pathname);
  });
}

function renderOutput({ text, data = {} }: Output): string {
  const { 'image/svg+xml': svg, 'image/png': png, 'text/html': html } = data;
  if (svg) return image('image/svg+xml', Buffer.from(joinLines(svg)).toString('base64'));
  if (png) return image('image/png', joinLines(png));
  const markdown = data['text/markdown'] ?? data['text/latex'];
  if (markdown) return joinLines(markdown);
  // As one string, the markup is not compiled by Vue, which rejects the style sheets in the tables of pandas.
  if (html) return `<div v-html="${escaped(JSON.stringify(joinLines(html)))}"></div>`;
  const plain = text ?? data['text/plain'];
  return plain ? codeBlock('text', plain) : '';
}

function renderCell({ cell_type, metadata, source, outputs = [] }: Cell, language: string, notebook: URL): string {
  if (cell_type === 'markdown') return moveLinks(joinLines(source), notebook);
  const code = codeBlock(language, source);
  const input = metadata.jupyter?.source_hidden ? `::: details Code\n${code}\n:::` : code;
  return [input, ...outputs.map(renderOutput)].join('\n\n');
}

/** Writes one page for each notebook into docs/notebooks, which git ignores. */
export function writeNotebookPages(): void {
  rmSync(OUTPUT, { recursive: true, force: true });
  mkdirSync(OUTPUT);
  for (const path of readdirSync(NOTEBOOKS, { recursive: true, encoding: 'utf8' })) {
    if (!path.endsWith('.ipynb') || path.includes('.ipynb_checkpoints')) continue;
    const notebook = new URL(path, NOTEBOOKS);
    const { cells, metadata } = JSON.parse(readFileSync(notebook, 'utf8'));
    const parts = cells.map((cell: Cell) => renderCell(cell, metadata.kernelspec.language, notebook));
    const navigation = '---\nprev: { text: Run the survey, link: /how-to/run-the-survey }\nnext: false\n---';
    writeFileSync(new URL(pageName(path), OUTPUT), `${[navigation, ...parts].join('\n\n')}\n`);
  }
}
