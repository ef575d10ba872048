import { describe, expect, it } from 'vitest';
import { latexOfTree } from '../../src/language/untyped/latex.js';
import { read } from '../../src/language/untyped/parser.js';
import { shape } from '../../src/language/untyped/tree.js';
import { claimLatex, claimNumbers, claimTree, meaningsOf } from '../../src/simulation/claimLatex.js';
import { library } from '../support/library.js';

const { theorems } = library;
// Those about data are printed from the trees that are judged, in LaTeX that does not say which letters have entries.
const ofRuns = Object.entries(theorems).filter(([, { defining }]) => !defining);
const claims = ofRuns.flatMap(([id, theorem]) =>
  theorem.claims.map((claim, index) => ({ id, index, claim, letters: meaningsOf(theorem) })),
);

describe('claimLatex', () => {
  it.each(claims)('says of $id, claim $index, what the engine judges', ({ claim, letters }) => {
    const numbers = claimNumbers(claim, letters);
    expect(shape(read(claimLatex(claim, letters), { numbers }))).toBe(shape(claimTree(claim, letters)));
  });

  it('puts means and probabilities around what they are about', () => {
    const latexOf = (id: string): string => claimLatex(theorems[id].claims[0], meaningsOf(theorems[id]));
    expect(latexOf('sgd/noisy-quadratic-exact')).toMatch(/^\\mathbb\{E\}\\left\[.*\\right\] = /);
    expect(latexOf('sgd/high-probability-azuma')).toMatch(/^\\mathbb\{P\}.* \\ge 1 - \\delta$/);
  });

  it('speaks of x_j inside a least value over steps, and of every step that a sum is over', () => {
    const latexOf = (id: string): string => claimLatex(theorems[id].claims[0], meaningsOf(theorems[id]));
    expect(latexOf('minimax/extragradient-monotone')).toContain('\\min_{j \\le k} \\|A(x_j)\\|^{2}');
    expect(latexOf('admm/lyapunov-residual')).toMatch(/\\|x_k - x_{k-1}\\|/);
  });
});

describe('meaningsOf', () => {
  it('gives no step to a vector of data, whatever its letter', () => {
    const { claims, ...theorem } = theorems['compress/scaled-sign'];
    expect(claimLatex(claims[2], meaningsOf(theorem))).toBe('\\|x - q\\|^{2} \\le \\|x - c s\\|^{2}');
  });

  it('keeps the step of what moves', () => {
    const latexOf = (id: string): string => claimLatex(theorems[id].claims[0], meaningsOf(theorems[id]));
    expect(latexOf('adam/quadratic-two-cycle')).toMatch(/^x_k = -x_\{k-1\}/);
    expect(latexOf('stability/expansivity-convex-smooth')).toMatch(/^\\\|x_k - y_k/);
  });

  it('leaves signs alone that the reader does not know', () => {
    const letters = { q: { words: 'a form', latex: 'w^\\top H w' }, c: { words: 'a factor', latex: '\\Gamma' } };
    const { q, c } = meaningsOf({ letters, measures: [], assumptions: [] });
    expect([q, c].map((one) => latexOfTree(one))).toEqual(['{\\textstyle w^\\top H w}', '\\Gamma']);
  });

  const latex = (id: string, symbol: string): string => latexOfTree(meaningsOf(theorems[id])[symbol]);

  it('says of a measure what its text does', () => {
    expect(latex('online/ogd-anytime', 'regret')).toBe('\\sum_{j < k} \\ell_j(x_j) - \\min_u \\sum_{j < k} \\ell_j(u)');
  });

  it('writes steps before and at the start with their index, and leaves that of a sum alone', () => {
    expect(latex('operators/douglas-rachford', 'movedPrev')).toBe('\\|x_{k-1} - x_{k-2}\\|');
    expect(latex('subgradient/fixed-step', 'bestGap0')).toBe('\\min_{j < 0} (f(x_j) - f^\\star)');
  });
});
