/** Tests the LaTeX of the claims and symbols of a theorem. */

import katex from 'katex';
import { describe, expect, it } from 'vitest';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { Typesetter } from '../../../../src/model/simulation/text/claimLatex.ts';
import { library } from '../../../support/library.ts';

const { theorems } = library;
const claimLatex = (id: string, index = 0): string => new Typesetter(theorems[id]).claim(theorems[id].claims[index]);
const latexOf = (id: string, text: string): string => new Typesetter(theorems[id]).formula(theorems[id].parse(text));

describe('Typesetter', () => {
  it('gives valid LaTeX for every claim of the handbook', () => {
    for (const [id, { claims }] of Object.entries(theorems))
      for (const index of claims.keys())
        expect(() => katex.renderToString(claimLatex(id, index), { output: 'mathml' }), id).not.toThrow();
  });

  it('puts the expectation and the probability around their arguments', () => {
    expect(claimLatex('sgd/noisy-quadratic-exact')).toMatch(/^\\mathbb\{E\}\\left\[.*\\right\] = /);
    expect(claimLatex('sgd/high-probability-azuma')).toMatch(/^\\mathbb\{P\}.* \\ge 1 - \\delta$/);
  });

  it('writes the iteration of each variable of a method', () => {
    expect(claimLatex('operators/extragradient-monotone')).toContain('\\min_{j \\le k} \\|A(x_j)\\|^{2}');
    expect(claimLatex('operators/admm-lyapunov-residual')).toContain('\\|x_k - x_{k-1}\\|');
    expect(claimLatex('adam/quadratic-two-cycle')).toMatch(/^x_k = -x_\{k-1\}/);
    expect(claimLatex('stability/expansivity')).toMatch(/^\\\|x_k - y_k/);
  });

  it('writes no iteration for data', () => {
    expect(claimLatex('compression/scaled-sign', 2)).toBe('\\|x - q\\|^{2} \\le \\|x - c s\\|^{2}');
  });

  it('writes out a measure, also at the previous iteration', () => {
    expect(latexOf('online/ogd-anytime', 'regret')).toBe(
      '\\sum_{j < k} \\ell_j(x_j) - \\min_{u \\in X} \\sum_{j < k} \\ell_j(u)',
    );
    expect(latexOf('operators/douglas-rachford', 'moved_{k-1}')).toBe('\\|x_{k-1} - x_{k-2}\\|');
  });

  it("uses the author's iterate, counter, objective and first index", () => {
    const own = theorem({
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      method: 'w_{t+1} = w_t - ∇F(w_t)/L',
      notation: { first: 1 },
      claim: 'F(w_t) - F* <= L*|w_1 - w*|^2/(4*t - 2)',
    });
    expect(new Typesetter(own).claim(own.claims[0])).toBe('F(w_t) - F^\\star \\le \\frac{L D^{2}}{4 t - 2}');
  });
});
