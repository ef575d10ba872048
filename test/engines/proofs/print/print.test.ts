/**
 * Tests that a printed proof states its hypotheses, and that its steps add up when they are read back from the LaTeX.
 */

import { describe, expect, it } from 'vitest';
import { printProof, proofLatex } from '../../../../src/engines/proofs/print/latex.ts';
import { checkClaim } from '../../../../src/engines/proofs/prove.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { library } from '../../../support/library.ts';
import { residualSizes } from './printedSteps.ts';

function printed(id: string, index = 0) {
  const stated = library.theorems[id];
  const claim = stated.claims[index];
  const checked = checkClaim(stated, claim);
  return printProof(stated, claim, claim.proof!, checked.status === 'proved' ? checked.region : []);
}

describe('a printed proof', () => {
  it.each([
    'gd/convex-last-iterate-exact',
    'gd/pl-linear',
    'momentum/triple-momentum',
    'momentum/heavy-ball-strongly-convex',
  ])('has steps that add up: %s', (id) => {
    const stated = library.theorems[id];
    expect(residualSizes(stated, stated.claims[0].proof!, printed(id).proof)).toEqual([0, 0, 0]);
  });

  it('says which parameters change with the iteration', () => {
    const { proposition } = printed('sgd/bottou-curtis-nocedal-decaying');
    expect(proposition).toContain(String.raw`In each iteration $k$, set $\eta = \frac{\beta}{\gamma + k + 1}$.`);
  });

  it.each([
    ['momentum/nesterov-convex', 0],
    ['distributed/local-sgd-pl', 0],
    ['variance-reduction/saga-convex', 0],
    ['stability/sgd-convex-uniform', 0],
    ['sharpness/entropy-sgd', 0],
  ])('is as reviewed: %s', async (id, index) => {
    await expect(`${proofLatex(printed(id, index))}\n`).toMatchFileSnapshot(`printed/${id.split('/')[1]}.tex`);
  });
});

it('defines the side of a box, and omits an equation with identical sides', () => {
  const text = proofLatex(printed('adaptive/sc-adagrad'));
  expect(text).toContain('sides of length at most } D_\\infty');
  expect(text).not.toMatch(/proofline\{(.+) = \1\}$/m);
});

it('writes the interpolation inequality of a non-convex function without double signs and cancelling points', () => {
  const method = 'x+ = x - ∇f(x)/L';
  const claim = 'f(x - ∇f(x)/L) <= f(x) - |∇f(x)|^2/(2*L)';
  const proof = [{ conclusion: { 'interpolation(x - ∇f(x)/L, x)': '1' } }];
  const defined = theorem({ assumes: ['smooth(L)'], method, claim, proof });
  const lines = printProof(defined, defined.claims[0], proof, []);
  expect(proofLatex(lines)).toContain('{4 L}');
  expect(proofLatex(lines)).not.toMatch(/- -|\(-L\)|\{-L\}|x_k - \\Bigl\( x_k/);
  expect(residualSizes(defined, proof, lines.proof)).toEqual([0]);
});
