/** False theorems about uniform stability and the generalization gap. Their author did not write the rule. */

import { describe } from 'vitest';
import { edited, type Spec } from '../../verdicts.ts';
import { audit } from './audit.ts';

const CONVEX = ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each'];
const BOUND = '2*G^2*eta*k/n';

const SGD = {
  assumes: CONVEX,
  method: 'x+ = x - eta*g(x)',
  where: ['0 < eta <= 2/L'],
  claim: `E[LEFT] <= ${BOUND}`,
  proof: {
    norms: true,
    invariant: '|x - y| <= 2*G*eta*k/n',
    step: {
      'nonexpansive-step@drawn(c_k, x, y, eta) when c_k != 1': '1',
      'triangle(1, x - y, -eta, ∇f_{c_k}(x), eta, v_k) when c_k = 1': '1',
      'lipschitz@drawn(c_k, query(k, 1)) when c_k = 1': 'eta',
      'condition when c_k = 1': 'eta',
    },
    conclusion: { invariant: 'G' },
  },
};

describe.each(['genGap', 'stability'])('a bound on %s', (left) => {
  const original = edited(SGD, { LEFT: left });
  const changed = (edits: Record<string, string>): Spec => edited(original, edits);
  const claiming = (claim: string): Spec => ({ ...original, claim: claim.replaceAll('LEFT', left) });
  const running = (...method: string[]): Spec => ({ ...original, method });
  audit(original, {
    'a quarter of the constant': changed({ '2*G^2': '0.5*G^2', '2*G*': '0.5*G*' }),
    'the order 1/n^2': changed({ 'k/n': 'k/n^2' }),
    'the root of k': changed({ 'eta*k/n': 'eta*sqrt(k)/n' }),
    'no factor G': changed({ '2*G^2': '2*G', '"invariant":"G"': '"invariant":"1"' }),
    'a further factor G': changed({ '2*G^2': '2*G^3', '"invariant":"G"': '"invariant":"G^2"' }),
    'the factor L in place of G': changed({ '2*G^2': '2*G*L', '"invariant":"G"': '"invariant":"L"' }),
    'every run': claiming(`LEFT <= ${BOUND}`),
    'a lower bound': claiming(`E[LEFT] >= ${BOUND}`),
    'an equation': claiming(`E[LEFT] = ${BOUND}`),
    'a probability': claiming(`P[LEFT <= ${BOUND}] >= 0.99`),
    'the root of the left side': claiming(`E[sqrt(|LEFT|)] <= ${BOUND}`),
    'a multiple by n': claiming(`E[n*LEFT] <= ${BOUND}`),
    'the next iteration': claiming(`E[LEFT+] <= ${BOUND}`),
    'the last iteration of the run': claiming('E[LEFT] <= 2*G^2*eta/n when k = T'),
    'the bound of the first step': claiming('E[LEFT] <= 2*G^2*eta/n'),
    'a bound that falls with the gradient': claiming('E[LEFT] <= 2*G*|∇f(x0)|*eta*k/n'),
    'non-convex losses': changed({ '"convex@each",': '' }),
    'losses that are not smooth': { ...changed({ '"smooth(L)@each",': '' }), where: ['L > 0', '0 < eta <= 2/L'] },
    'a method with ten times the step': running('x+ = x - 10*eta*g(x)'),
    'a method that expands': running('x+ = 2*x - eta*g(x)'),
    'a method with momentum': running('x+ = x - eta*g(x) + 0.9*(x - x-)'),
    'a step size that grows': running('x+ = x - (k + 1)*eta*g(x)'),
    'a step size that grows with n': running('x+ = x - n*eta*g(x)'),
  });
});
