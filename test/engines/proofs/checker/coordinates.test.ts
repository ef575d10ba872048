/** Tests the sum over coordinates, on theorems that a careless version of that rule would accept. */

import { edited, expectVerdicts, type Spec } from '../verdicts.ts';

const NOT_DIAGONAL = 'treat each coordinate by itself';
const NOT_A_SUM = 'must be a sum over the coordinates';
const ONLY_REGRET = 'only an upper bound on the regret';
const NO_SQUARES = 'not seen to be a sum of squares';
const NEGATIVE_NUMBER = 'a number remains that is not seen to be nonnegative';

const START = 'd*delta*Dinf^2/(2*alpha)';
const LOGARITHMS = 'sum_i log(1 + v[i]/delta)';
const STEP = 'x - alpha*∇l(x)/(v+ + delta)';
const adaGrad: Spec = {
  assumes: ['online-losses', 'box(Dinf)', 'strongly-convex-losses(mu)', 'coordinate-lipschitz-losses(Ginf)'],
  method: ['v+ = v + ∇l(x)^2', `x+ = proj(${STEP})`],
  where: ['delta > 0', 'alpha >= Ginf^2/mu'],
  claim: `regret <= ${START} + alpha/2*${LOGARITHMS}`,
  proof: {
    feasible: ['x'],
    state: ['v >= 0'],
    invariant: 'regret + (v + delta)/(2*alpha)*|x - x*|^2 <= delta*Dinf^2/(2*alpha) + alpha/2*log(1 + v/delta)',
    start: { 'diameter(x, x*)': 'delta/(2*alpha)' },
    step: {
      'strongly-convex-losses(x, x*)': '1',
      'convex@h(x+, x*)': '(v_{k+1} + delta)/alpha',
      condition: 'alpha/(2*(v_{k+1} + delta))',
      'logarithm(1 + v_{k+1}/delta, 1 + v/delta)': 'alpha/2',
    },
  },
};
const changed = (edits: Record<string, string>): Spec => edited(adaGrad, edits);
const withSum = (sum: string): Spec => changed({ [LOGARITHMS]: sum });

expectVerdicts([
  ['SC-AdaGrad', 'proved', adaGrad],
  ['without the factor d', NOT_A_SUM, changed({ 'd*delta': 'delta' })],
  ['with the root of d', NOT_A_SUM, changed({ 'd*delta': 'sqrt(d)*delta' })],
  ['with d in a divisor too', NOT_A_SUM, changed({ [START]: `${START}/d` })],
  ['with half of d', NEGATIVE_NUMBER, changed({ 'd*delta': 'd/2*delta' })],
  ['with a parameter d', 'rename it', changed({ Ginf: 'd' })],
  ['with a mean over the coordinates', NOT_A_SUM, withSum('mean_i log(1 + v[i]/delta)')],
  ['with a maximum over the coordinates', NOT_A_SUM, withSum('max_i log(1 + v[i]/delta)')],
  ['with all coordinates but the first', NOT_A_SUM, withSum('sum_{i=2}^{d} log(1 + v[i]/delta)')],
  ['with all coordinates but the last', NOT_A_SUM, withSum('sum_{i=1}^{d - 1} log(1 + v[i]/delta)')],
  ['with the first entry in each term', NOT_A_SUM, withSum('sum_{i=1}^{d} log(1 + v[1]/delta)')],
  ['with weighted coordinates', NOT_A_SUM, withSum('sum_i log(1 + v[i]/delta)/i')],
  ['with the logarithm of the sum', NOT_A_SUM, withSum('log(1 + sum_i v[i]/delta)')],
  ['with a factor from the run', NOT_A_SUM, withSum(`|x|*${LOGARITHMS}`)],
  ['with the first value of v', NEGATIVE_NUMBER, withSum('sum_i log(1 + v_0[i]/delta)')],
  ['for a multiple of the regret', ONLY_REGRET, changed({ '"regret <=': '"2*regret <=' })],
  ['as a lower bound', ONLY_REGRET, changed({ '"regret <=': '"regret >=' })],
  ['with a smaller alpha', NO_SQUARES, changed({ 'Ginf^2/mu': 'Ginf^2/(2*mu)' })],
  [
    'without a bound on the gradients',
    NO_SQUARES,
    changed({ ',"coordinate-lipschitz-losses(Ginf)"': '', 'Ginf^2': '1' }),
  ],
  ['with a Euclidean bound on the gradients', 'on a box', changed({ 'coordinate-lipschitz': 'lipschitz' })],
  [
    'with that bound at other points',
    'not available',
    changed({ '"condition"': '"coordinate-lipschitz-losses(x*)":"1","condition"' }),
  ],
  ['on a ball', 'is not seen to hold', changed({ 'box(': 'bounded-set(' })],
  ['without the projection', NOT_DIAGONAL, changed({ [`proj(${STEP})`]: STEP })],
  ['with the squared norm of the gradient', NOT_DIAGONAL, changed({ '∇l(x)^2': '∇l(x)^2 + |∇l(x)|^2' })],
  ['with the square of an old gradient', NOT_DIAGONAL, changed({ '∇l(x)^2': '∇l(x-)^2' })],
  ['with the fourth power', NOT_A_SUM, changed({ '∇l(x)^2': '∇l(x)^4' })],
  ['with an initial value from all coordinates', NOT_DIAGONAL, changed({ '"v+ =': '"v0 = |x0|^2*x0^2","v+ =' })],
]);
