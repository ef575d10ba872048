import katex from 'katex';
import { expect, it } from 'vitest';
import { library } from '../../../src/api/handbook.ts';
import { theorem } from '../../../src/index.ts';
import { statementMarkdown, theoremMarkdown } from '../../../src/output/statement/markdown.ts';
import { inReleaseSuite } from '../../support/tiers.ts';

it('states the hypotheses on parameters that the method does not use', () => {
  const stated = theorem({
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: 'x+ = x - ∇f(x)/L',
    parameters: { c: '[2, 3]', s: '[1, 2]' },
    where: ['c >= 2*s'],
    claim: 'gap <= c*L*D^2/(k + 1)',
  });
  const markdown = statementMarkdown({ theorem: stated, library });
  for (const hypothesis of ['c \\in [2,\\, 3]', 's \\in [1,\\, 2]', '2 s \\le c'])
    expect(markdown.split(hypothesis), hypothesis).toHaveLength(2);
});

it('states an asymptotic claim with its assumptions and its method', () => {
  const stated = theorem({
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: 'x+ = x - ∇f(x)/L',
    claim: 'gap = O(1/k)',
  });
  expect(statementMarkdown({ theorem: stated, library })).toMatch(
    /be convex.*x_\{k\+1\} = .*= O\\left\( \\frac\{1\}\{k\}/s,
  );
});

it('does not repeat the name of a sequence before its equations', () => {
  const markdown = statementMarkdown({ theorem: library.theorems['networks/init-he-forward-variance'], library });
  expect(markdown).toContain('- $h_1 = ');
  expect(markdown).toContain('- $W_{\\ell} \\sim ');
});

inReleaseSuite(() => {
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
});
