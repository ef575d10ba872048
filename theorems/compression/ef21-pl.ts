import { on, theorem } from 'boundlab/define';
import { zeroStartEf21 } from 'boundlab/methods';
import { identity } from 'boundlab/scenarios';
import { singleWorker } from './shared/workers.ts';

const uncompressed = on(singleWorker([1]), identity({}), { h: 1, T: 3 });

export default theorem({
  title: 'EF21 under the PL condition',
  summary:
    'Under the PL condition, the gap of EF21 plus a multiple of its estimation error decreases like $(1 - \\eta\\mu)^k$',

  assumes: ['finite-sum(n)', 'smooth(L)', 'mean-squared-smooth(Lt)', 'pl(mu)', 'minimizer', 'contraction(delta)'],
  method: zeroStartEf21,
  parameters: { h: '(0, 1]', eta: 'h*min(1/(L + Lt*sqrt(2)*r/(1 - r)), (1 - r)/(2*mu))' },
  where: { r: 'sqrt(1 - delta)', weight: 'eta/(1 - r)', start: 'Delta + weight*estimateError0' },
  when: 'mu <= L',
  symbols: {
    Lt: '$\\tilde{L}$ smoothness constant of the components in mean square',
    weight: '$w$ weight of the error of the estimates [X^2/F]',
    start: 'the potential at the start [F]',
  },
  claim: 'E[gap + weight*estimateError] <= (1 - eta*mu)^k*start',

  source: 'richtarik2021',
  provenance: { published: 'richtarik2021' },

  proofIdea:
    'The descent lemma gains the squared gradient and a multiple of the squared step, and loses the error of the ' +
    'estimates. Compression contracts that error, and a step adds to it a multiple of the squared step. By the PL ' +
    'inequality, the gap plus a multiple of the error contracts.',
  proof: {
    assuming: ['mu < L'],
    invariant: 'gap + weight*estimateError <= (1 - eta*mu)^k*start',
    step: {
      invariant: '1 - eta*mu',
      'descent(x, x+)': '1',
      'pl(x)': 'eta/2',
      contraction: 'weight',
      'mean-squared-smooth(x+, x)': 'eta*(r/(1 - r))^2',
      'square(x+ - x)': '1/(2*eta) - L/2 - eta*(Lt*r/(1 - r))^2',
      'square(v_i - ∇f_i(x))': 'eta*(1 - h)/2 + h*mu*weight*((1 - r)/(2*mu) - eta/h)',
    },
  },

  tightness: { ratio: 1, on: uncompressed },
  mutants: {
    '(1 - eta*mu)^k*Delta': 'omits the initial error of the gradient estimates',
    '(1 - 2*eta*mu)^k*start': 'replaces eta mu by 2 eta mu in the contraction factor',
    '(1 - eta*mu)^(k + 1)*start': 'claims the bound of iteration k + 1',
  },
  without: {
    eta: {
      parameters: { eta: 'h/L' },
      reason: 'with the step size of gradient descent, the stale gradient estimates overshoot',
    },
    pl: {
      counterexample: on(singleWorker([0.1]), identity({}), { h: 1, mu: 1, L: 1, T: 10 }),
      reason: 'the assumed mu is ten times the true one',
    },
  },
  testRanges: { T: '1..30' },

  notes:
    'Worker i sends compressed corrections of an estimate v_i of its gradient. The error of the estimates is mean_i ' +
    '|v_i - ∇f_i(x)|^2; they start at zero.',
});
