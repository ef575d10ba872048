import { on, theorem } from 'boundlab';
import { rows } from 'boundlab/math';

const one = on({
  N: 2,
  q: 3,
  x: rows('1; -0.5'),
  y: [1, 0],
  a: [0.8],
  eta: 0.1,
  lambda: 0.5,
  eps: 0.1,
  beta1: 0.9,
  beta2: 0.99,
});

export default theorem({
  title: 'muP: scaling of weight decay in AdamW',
  summary:
    'Under AdamW, a copy with $p$ times the fan-in follows the original if it has the learning rate $\\eta/p$ ' +
    'and the weight decay $p\\lambda$',
  setting:
    'Let each of $q$ copies of a unit have each input $p$ times, with the weights divided by $p$. Let AdamW train ' +
    'both on the same examples, the copy with the rate $\\eta/p$, the decay $p\\lambda$, and $\\epsilon/q$.',
  notes:
    'One unit is shown, and one of its q copies, which gets a q-th of the gradient and of epsilon. By ' +
    'networks/mup-neuron-duplication that is so for all units of a network at once. The rate falls like one over the width, ' +
    'as in muP, and eta lambda stays. Adam’s bias corrections, the same in both, are left out. Of wide networks ' +
    'that are drawn afresh nothing is claimed.',
  source: ['wang2024', 'ma2026'],

  parameters: {
    n: '1..inf',
    N: '1..inf',
    q: '1..inf',
    k: '1..inf',
    x: '(-inf, inf)^(k x n)',
    y: '(-inf, inf)^k',
    a: '(-inf, inf)^n',
    eta: '(0, inf)',
    lambda: '[0, 1]',
    eps: '(0, inf)',
    beta1: '[0, 1)',
    beta2: '(0, 1)',
  },
  testRanges: {
    n: '1..3',
    N: '1..6',
    q: '1..6',
    k: '1..6',
    x: '[-1, 1]^(k x n)',
    y: '[-1, 1]^k',
    a: '[-1, 1]^n',
    eta: '[0.01, 0.2]',
    eps: '[0.001, 0.1]',
    beta1: '[0, 0.95]',
    beta2: '[0.5, 0.999]',
  },
  when: 'mod(N, n) == 0',
  where: {
    p: 'N/n',
    'P_{i<=N,j<=n}': '1 if mod(i - j, n) = 0 else 0',
    g_t: '(tanh(<w_{t-1}, x_t>) - y_t)*x_t',
    h_t: '(tanh(<v_{t-1}, P*x_t>) - y_t)*P*x_t/q',
    w_0: 'a',
    w_t: '(1 - eta*lambda)*w_{t-1} - eta*(sum_{s<=t} (1 - beta1)*beta1^(t - s)*g_s)/(sqrt(sum_{s<=t} (1 - beta2)*beta2^(t - s)*g_s^2) + eps)',
    v_0: 'P*a/p',
    v_t: '(1 - eta*lambda)*v_{t-1} - eta/p*(sum_{s<=t} (1 - beta1)*beta1^(t - s)*h_s)/(sqrt(sum_{s<=t} (1 - beta2)*beta2^(t - s)*h_s^2) + eps/q)',
  },
  symbols: {
    n: 'inputs of the unit',
    N: 'those of a copy',
    P: 'repeats the inputs',
    p: 'how often',
    q: 'copies of the unit',
    x: 'examples',
    y: 'labels',
    w: 'weights of the unit',
    a: 'their start',
    g: 'their gradient, of the logistic loss',
    v: 'weights of a copy',
    h: 'their gradient',
    eta: 'learning rate',
    lambda: '$\\lambda$ weight decay',
    eps: '$\\epsilon$ added to the root',
  },
  claim: 'v_k = P*w_k/p',
  standing: 'conjectured',
  scale: 'eta',
  proofIdea:
    'The copy computes the same, and each of its gradients is a $q$-th of the network’s. With $\\epsilon$ scaled ' +
    'alike, Adam’s update is therefore the same in both. The rate makes the step a $p$-th, as the weights are, and ' +
    'decay takes the same fraction $\\eta\\lambda$ of them.',

  examples: one,
  mutants: { 'P*w_k/sqrt(p)': 'the size of fresh random weights' },
  without: {
    'the scaling of the weight decay': {
      where: {
        v_t: '(1 - eta*lambda/p)*v_{t-1} - eta/p*(sum_{s<=t} (1 - beta1)*beta1^(t - s)*h_s)/(sqrt(sum_{s<=t} (1 - beta2)*beta2^(t - s)*h_s^2) + eps/q)',
      },
      counterexample: one,
      reason: 'scaling the learning rate but not lambda weakens the decay by the factor p',
    },
    'the scaling of epsilon': {
      where: { h_t: '(tanh(<v_{t-1}, P*x_t>) - y_t)*P*x_t/q^2' },
      counterexample: one,
      reason: 'a fixed epsilon grows relative to the gradients of a wider network',
    },
  },
});
