/** The costly cases of markdown.slow.ts. */
import katex from 'katex';
import { expect, it } from 'vitest';
import { library } from '../../../src/api/handbook.ts';
import { theoremMarkdown } from '../../../src/output/statement/markdown.ts';

const FORMULA = /\$\$(.+?)\$\$|\$([^$]+)\$/gs;

it('typesets every theorem of the handbook, with the rule of its method', () => {
  const formulas = new Set<string>();
  for (const [id, stated] of Object.entries(library.theorems)) {
    const markdown = theoremMarkdown({ theorem: stated, library });
    for (const [, displayed, inline] of markdown.matchAll(FORMULA)) formulas.add(displayed ?? inline);
    expect(markdown.replace(FORMULA, ''), id).not.toContain('$');
    if (stated.method && stated.kind !== 'lemma') expect(markdown, id).toContain('\n\n$$\\begin{gathered}');
  }
  for (const latex of formulas) katex.renderToString(latex, { strict: false, output: 'mathml' });
});
