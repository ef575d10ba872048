/** Tests that `prove` compares a proof with the random tests, and that its LaTeX states what was proved. */

import { expect, it } from 'vitest';
import { prove } from '../../src/api/prove.ts';
import { BoundlabError } from '../../src/common/errors.ts';
import { gradientDescent } from '../../src/methods.ts';
import { theorem } from '../../src/model/reader/theorem.ts';

const descent = (method: string) => theorem({ assumes: ['smooth(L)'], method, claim: 'f(x_{k+1}) <= f(x_k)' });

it('throws an internal error if the tests refute a proved claim', () => {
  const stated = descent('x+ = x - ∇f(x)/L');
  expect(prove(stated).status).toBe('proved');
  // The prover reads the rule, and the tests run `init`.
  const misread = { ...stated, method: { ...stated.method!, init: descent('x+ = x + ∇f(x)/L').method!.init } };
  expect(() => prove(misread)).toThrow(/the random tests refute/);
  expect(() => prove(misread)).not.toThrow(BoundlabError);
});

it('prints the step size in the proposition', () => {
  const { files } = prove('sgd/bottou-curtis-nocedal-decaying', { latex: true });
  expect(files!.latex).toMatch(/In each iteration \$k\$, set \$\\eta = \\frac\{\\beta\}/);
});

it('keeps a parameter of the method apart from a symbol with the same name', () => {
  const method = gradientDescent({ eta: 'eta/L' });
  const stated = theorem({ assumes: ['smooth(L)'], method, where: ['0 < eta <= 1'], claim: 'f(x_{k+1}) <= f(x_k)' });
  expect(prove(stated, { latex: true }).files!.latex).toContain(String.raw`x_k - \frac{\eta}{L} \nabla f(x_k)}`);
});

it('prints an inequality between norms in the form that its multiplier refers to', () => {
  const squared = theorem({
    assumes: ['smooth(L)', 'minimizer'],
    method: 'x+ = x - ∇f(x)/L',
    claim: '|∇f(x)|^2 <= L^2*|x - x*|^2',
    proof: { conclusion: { 'smooth(x, x*)': '1' } },
  });
  expect(prove(squared, { latex: true }).files!.latex).toContain(String.raw`\|^{2} \le (L \|x_k - x^\star\|)^{2}`);
  const withNorms = prove('stability/gd-convex', { claimIndex: 1, latex: true });
  expect(withNorms.files!.latex).toContain(String.raw`\nabla f(y_k)) \Bigr\| \le \|x_k - y_k\|}`);
});
