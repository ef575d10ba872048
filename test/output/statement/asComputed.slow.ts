/** A display says what the engines compute, and has the definition of every term that is not in all textbooks. */

import { describe, expect, it } from 'vitest';
import { allClaims } from '../../../src/model/definitions/theorem.ts';
import { PHRASES } from '../../../src/output/statement/assumptionPhrases.ts';
import { typesetTheorem } from '../../../src/output/statement/typesetTheorem.ts';
import { library } from '../../support/library.ts';
import { typesetTexts } from './statements.ts';

const claimOf = (id: string, index: number) => allClaims(library.theorems[id])[index];
const display = (id: string, index = 0): string => typesetTexts(library.theorems[id], claimOf(id, index)).join('\n');
const ruleOf = (id: string) => typesetTheorem({ theorem: library.theorems[id], library }, claimOf(id, 0)).rule;

it('has a phrase or a statement for each assumption in code', () => {
  const bare = Object.entries(library.assumptions).filter(
    ([name, { holds, statement }]) => !holds && !statement && !Object.hasOwn(PHRASES, name),
  );
  expect(bare.map(([name]) => name)).toEqual([]);
});

it.each([
  ['the range of a constant', 'sgd/clipped-sgd-heavy-tail', 0, 'p \\le 2'],
  ['the definition in place of a name', 'gd/kl-inequality', 0, 'f(x_0) - f^\\star'],
  ['the set on which a gradient is bounded', 'sgd/epoch-gd-step-decay', 0, '^2$ on $X$'],
  ['the start of a particular function', 'adam/reddi-online-counterexample', 0, '$x_0 = {R}$'],
  ['an exact gradient', 'sharpness/lpf-sgd-valley', 0, '\\eta \\nabla f(x_k + s u_k)'],
  ['an exact gradient in pseudocode', 'distributed/delayed-gd-stability-threshold', 0, '$g = \\nabla f$'],
  ['a new sample in each round', 'distributed/scaffold-nonconvex', 0, 'new in each round of a loop'],
  ['independent compressors', 'compression/diana', 0, 'independent in each iteration, and for each subscript'],
  ['the sign of a constant', 'gd/quasar-convex', 0, '$\\gamma > 0$'],
  ['the minimizer of a population', 'stability/async-sgd-convex', 0, 'The minimizer, the initial distance'],
  ['the members that keep their values', 'variance-reduction/sag', 0, 'keep their values'],
  ['a partial derivative as a vector', 'gd/coordinate-descent-random-nesterov', 0, 'zeros elsewhere'],
  ['the order of eigenvalues', 'decentralized/gossip-matcha', 0, 'largest eigenvalue'],
  ['the dimension of a start', 'networks/weight-normalization-gradient', 0, 'x_0 \\in \\mathbb{R}^{d}'],
  ['the horizon of a supremum', 'schedule/last-iterate-comparison', 1, 'for $k = T$'],
  ['the variables that converge', 'decentralized/gradient-tracking', 0, 'all variables of the method converge'],
  ['the value before the start', 'regularization/gd-least-squares-min-norm', 1, 'x_{-1} = x_0'],
  ['the set in a proximal step', 'sgd/weakly-convex-moreau', 0, 'indicator of $X$'],
])('shows %s', (_, id, index, text) => {
  expect(display(id, index)).toContain(text);
});

it('does not print the label of an ablation as a hypothesis', () => {
  expect(library.theorems['stability/gd-nonsmooth-convex'].ablations.map(({ drops }) => drops)).toContain('kinks');
  expect(display('stability/gd-nonsmooth-convex')).not.toContain('kinks');
});

describe('a built-in method', () => {
  it('loses the terms and the variables that a value of 0 switches off', () => {
    expect(ruleOf('gd/normalized-gradient')).toEqual([
      'x_{k+1} = x_k - \\frac{\\eta \\nabla f(x_k)}{\\|\\nabla f(x_k)\\|}',
    ]);
    expect(display('gd/normalized-gradient')).not.toMatch(/\\beta|\\lambda/);
  });

  it('loses a correction that has become 1, and keeps the other one', () => {
    expect(display('adam/regret-as-printed')).not.toContain('c_{1,k}');
    expect(display('adam/regret-as-printed')).toContain('c_{2,k} = 1 - \\beta_2^{k+1}');
  });

  it('keeps its iterate if the start is 1', () => {
    expect(ruleOf('gd/barzilai-borwein-cycle')).toContain('x_{k+1} = x_k - s_{k+1} d_k');
  });
});
