import { on, theorem } from 'boundlab';
import { rows } from 'boundlab/math';

const alone = on({ z: [[0.2, 0.6, 0.3]], u: [1, 1, 1], p: 20, eta: 0.01, T: 20 });
const uneven = on({ z: rows('1 0; 1 0; 0 1'), u: [1, 1], p: 2, eta: 0.5, T: 7 });

export default theorem({
  title: 'Implicit bias of steepest descent',
  summary:
    'On separable data, normalized steepest descent on the exponential loss approaches the maximum margin in ' +
    'its own norm at the rate $O(\\sqrt{\\log(n)/T})$',
  setting:
    'Let steepest descent in the $p$-norm take $T$ steps of length $\\eta$ from 0, on the mean exponential loss $f$ ' +
    'of $n$ examples of dual norm at most $R$. Let a direction separate them with a margin $\\gamma$ above ' +
    '$\\epsilon = \\eta R^2/2 + \\log(n)/(\\eta T)$.',
  notes:
    'On the exponential loss, in the p-norm: normalized gradient descent is p = 2, and sign descent the limit of ' +
    'large p. With the best eta the margin is missed by R sqrt(2 log(n)/T). Muon does the same in the spectral norm.',
  source: ['fan2025', 'zhang2024adam'],

  parameters: {
    n: '1..inf',
    d: '1..inf',
    z: '(-inf, inf)^(n x d)',
    u: '(-inf, inf)^d',
    p: '[1.2, 20]',
    q: 'p/(p - 1)',
    eta: '(0, inf)',
    T: '1..inf',
  },
  testRanges: { T: '1..40', n: '1..4', d: '1..3', z: '[-0.3, 1]^(n x d)', u: '[0.2, 1]^d', eta: '[0.01, 1]' },
  when: 'gamma > eps',
  where: {
    'f(x)': 'mean_i exp(-<z_i, x>)',
    g_t: '∇f(w_t)',
    s_tj: 'sign(g_tj)*(|g_tj|/|g_t|_q)^(q - 1)',
    w_0: '0_d',
    'w_{t+1}': 'w_t - eta*s_t',
    gamma: 'min_i <z_i, u>/|u|_p',
    R: 'max_i |z_i|_q',
    eps: 'eta*R^2/2 + log(n)/(eta*T)',
  },
  symbols: {
    n: 'examples',
    z: 'inputs times their labels',
    u: 'any direction, such as the best',
    gamma: '$\\gamma$ its margin',
    p: 'exponent of the norm',
    q: 'that of its dual',
    R: 'largest dual norm of an example',
    f: 'exponential loss',
    g: 'its gradients',
    s: 'steepest directions',
    w: 'iterates',
    eta: 'length of a step',
    T: 'steps',
    eps: '$\\epsilon$ by how much the margin may be missed',
  },
  claim: 'min_i <z_i, w_T>/|w_T|_p >= gamma - eps',
  standing: 'conjectured',
  proofIdea:
    'By Hoeffding’s lemma the logarithm of the loss decreases by at least $\\eta\\gamma - \\eta^2R^2/2$ a step. The ' +
    'weights are at most $\\eta T$ long. And no example has a margin below $-\\log f - \\log n$.',

  tightness: { 0.98: alone },
  mutants: {
    gamma: { counterexample: uneven, reason: 'the widest margin after any number of steps' },
    'min_i <z_i, w_T>/|w_T|_1 >= gamma - eps': { counterexample: alone, reason: 'the margin measured in another norm' },
  },
});
