/**
 * Makes the HTML export of a notebook work offline.
 *
 * nbconvert loads MathJax from the network, and its sanitizer removes SVG images. So formulas and images are rendered
 * here, replaced by placeholders during the conversion, and restored afterwards.
 */
import katex from 'katex';
import type { Notebook, Output } from './notebookFormat.ts';

/** Matches code, which must stay unchanged, or a formula between dollar signs. */
const CODE_OR_FORMULA = /(```[\s\S]*?```|`[^`]*`)|\$\$([\s\S]+?)\$\$|\$([^$]+?)\$/g;
/** Matches the tags of a folded section. Unlike Jupyter, nbconvert does not read the Markdown between them. */
const FOLD = /<details><summary>.*?<\/summary>|<\/details>/g;
const PLACEHOLDER = /@@fragment(\d+)@@/g;
/** Matches a heading's anchor into which nbconvert copied a placeholder. */
const ANCHOR = /(id|href)="[^"]*@@fragment[^"]*"/g;

/** Returns the notebook with placeholders, and a function that restores them in the HTML from nbconvert. */
export function preparePage(notebook: Notebook): { marked: Notebook; finish: (html: string) => string } {
  const fragments: string[] = [];
  const placeholder = (html: string): string => `@@fragment${fragments.push(html) - 1}@@`;
  const formula = (tex: string, displayMode: boolean): string =>
    placeholder(katex.renderToString(tex, { output: 'mathml', displayMode }));
  const prose = (text: string): string =>
    text.replace(
      CODE_OR_FORMULA,
      (_, code, display, inline) => code ?? formula(display ?? inline, inline === undefined),
    );
  const withFolds = (text: string): string => text.replace(FOLD, (tags) => placeholder(tags));
  const prepareOutput = ({ data, ...output }: Output): Output => {
    const markdown = data?.['text/markdown'];
    if (markdown) return { ...output, data: { 'text/markdown': prose(withFolds([markdown].flat().join(''))) } };
    const svg = data?.['image/svg+xml'];
    if (!svg) return data ? { ...output, data } : output;
    const base64 = Buffer.from([svg].flat().join('')).toString('base64');
    return {
      ...output,
      data: { 'text/html': placeholder(`<img alt="figure" src="data:image/svg+xml;base64,${base64}">`) },
    };
  };
  const cells = notebook.cells.map((cell) =>
    cell.cell_type === 'markdown'
      ? { ...cell, source: prose([cell.source].flat().join('')) }
      : { ...cell, outputs: cell.outputs?.map(prepareOutput) },
  );
  const finish = (html: string): string =>
    html
      .replace(/<script[\s\S]*?<\/script>/g, '')
      // The pages are written to report/notebooks, next to the handbook.
      .replaceAll('../report/handbook.html', '../handbook.html')
      .replace(ANCHOR, (anchor) => anchor.replace(PLACEHOLDER, ''))
      .replace(PLACEHOLDER, (_, position) => fragments[Number(position)]);
  return { marked: { ...notebook, cells }, finish };
}
