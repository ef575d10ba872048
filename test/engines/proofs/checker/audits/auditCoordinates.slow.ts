/** False theorems about the sum over coordinates. Their author did not write the rule. */

import { describe } from 'vitest';
import { edited, type Spec } from '../../verdicts.ts';
import { audit } from './audit.ts';

describe('the regret of gradient steps on a box', () => {
  const STEP = 'x+ = proj(x - eta*∇l(x))';
  const START = 'd*Dinf^2/(2*eta)';
  const SQUARES = 'eta/2*sum_i v[i]';
  const BOUND = `${START} + ${SQUARES}`;
  const ACCUMULATE = 'v+ = v + ∇l(x)^2';
  const steps = {
    assumes: ['online-losses', 'box(Dinf)'],
    method: ['v0 = 0', ACCUMULATE, STEP],
    where: ['eta > 0'],
    claim: `regret <= ${BOUND}`,
    proof: {
      feasible: ['x'],
      invariant: 'regret + |x - x*|^2/(2*eta) <= Dinf^2/(2*eta) + eta/2*v',
      start: { 'diameter(x, x*)': '1/(2*eta)' },
      step: { 'convex-losses(x, x*)': '1', 'convex@h(x+, x*)': '1/eta', condition: 'eta/2' },
    },
  };
  const changed = (edits: Record<string, string>): Spec => edited(steps, edits);
  const bounded = (bound: string): Spec => changed({ [BOUND]: bound });
  const accumulating = (...lines: string[]): Spec => changed({ [ACCUMULATE]: lines.join('","') });
  const stepping = (...lines: string[]): Spec => changed({ [STEP]: lines.join('","') });
  const supposing = (hypothesis: string, bound: string): Spec =>
    changed({ 'eta > 0': `eta > 0","${hypothesis}`, [BOUND]: bound });
  const trivial = (bound: string): Spec => ({
    ...bounded(bound),
    proof: { invariant: 'regret <= regret', step: { invariant: '0' } },
  });
  audit(steps, {
    'the regret as a factor of d': trivial('d*regret'),
    'the regret in each term': trivial('sum_i (regret + 0*v[i])'),
    'the regret as a factor of the sum': trivial('regret*sum_i (1 + 0*v[i])'),
    'half of the regret in the bound': bounded(`d*regret/2 + ${START}/2 + ${SQUARES}/2`),
    'the logarithm of d': bounded(`(1 + log(d))*Dinf^2/(2*eta) + ${SQUARES}`),
    'a power of d': bounded(`d^(1/2)*Dinf^2/(2*eta) + ${SQUARES}`),
    'the smaller of d and 2': bounded(`min(d, 2)*Dinf^2/(2*eta) + ${SQUARES}`),
    'a factor that vanishes for d = 2': bounded(`d*(2 - d)*Dinf^2/(2*eta) + ${SQUARES}`),
    'a difference with d': bounded(`(2*d - d*d)*Dinf^2/(2*eta) + ${SQUARES}`),
    'a sum that is divided by d': bounded(`${START} + ${SQUARES}/d`),
    'terms that are divided by d': bounded(`${START} + eta/2*sum_i (v[i]/d)`),
    'a name for 1/d': supposing('w = 1/d', `${START} + w*${SQUARES}`),
    'a factor of at least 1/d': supposing('w >= 1/d', `w*${START} + ${SQUARES}`),
    'the norm of the squares': bounded(`${START} + eta/2*|v|`),
    'the largest square': bounded(`${START} + eta/2*max_i v[i]`),
    'd times the smallest square': bounded(`${START} + eta/2*d*min_i v[i]`),
    'd times the last square': bounded(`${START} + eta/2*d*v[d]`),
    'a product over the coordinates': bounded(`${START} + eta/2*prod_i v[i]`),
    'a sum up to the horizon': bounded(`${START} + eta/2*sum_{i=1}^{k} v[i]`),
    'a sum of one term': bounded(`${START} + eta/2*sum_{i=1}^{1} v[i]`),
    'a sum in a sum': bounded(`${START} + eta/2*sum_i (2*v[i] - sum_j v[j])`),
    'the squares before the last round': bounded(`${START} + eta/2*sum_i v_{k-1}[i]`),
    'the last square alone': accumulating('v+ = ∇l(x)^2'),
    'squares that are forgotten': accumulating('v+ = v/2 + ∇l(x)^2'),
    'squares at the origin': accumulating('v+ = v + ∇l(0*x)^2'),
    'squares after the step': changed({ [`${ACCUMULATE}","${STEP}`]: `${STEP}","v+ = v + ∇l(x+)^2` }),
    'squares that the iterate weights': accumulating('v+ = v + ∇l(x)^2*x'),
    'squares with the iterate added': accumulating('v+ = v + ∇l(x)^2 + x'),
    'squares with the gradient added': accumulating('v+ = v + ∇l(x)^2 + ∇l(x)'),
    'squares that start at the iterate': changed({ 'v0 = 0': 'v0 = x0' }),
    'squares that start below zero': changed({ 'v0 = 0': 'v0 = -x0^2' }),
    'squares in one random round of two': accumulating('c ~ 0..1', 'v+ = v + c*∇l(x)^2'),
    'a step along the square': stepping('x+ = proj(x - eta*∇l(x)^2)'),
    'a step that adds the square': stepping('x+ = proj(x - eta*∇l(x) + v)'),
    'a step along the sign': stepping('x+ = proj(x - eta*sign(∇l(x)))'),
    'a step along the absolute value': stepping('x+ = proj(x - eta*sqrt(∇l(x)^2))'),
    'a normalized step': stepping('x+ = proj(x - eta*∇l(x)/|∇l(x)|)'),
    'a step that the dimension shortens': stepping('x+ = proj(x - eta/d*∇l(x))'),
    'a step that the dimension lengthens': stepping('x+ = proj(x - eta*d*∇l(x))'),
    'a step that the loss scales': stepping('x+ = proj(x - eta*l(x)*∇l(x))'),
    'a step size of at least Dinf/d': supposing('eta >= Dinf/d', `d*Dinf/2 + ${SQUARES}`),
    'a step from a point outside': stepping('y+ = y - eta*∇l(x)', 'x+ = proj(y+ + x0)'),
    'a step from the previous iterate': stepping('x+ = proj(x- - eta*∇l(x))'),
  });
});
