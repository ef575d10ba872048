import { on, theorem } from 'boundlab';

/** Two units that differ a little, where tanh is a straight line. */
const small = on({ r: [[1]], e: [-1], U: [[0.001], [0]], v: [0.001, 0], eta: 0.01 });
const equal = on(small, { U: [[0.001], [0.001]], v: [0.001, 0.001] });

export default theorem({
  title: 'Symmetry breaking requires random initialization',
  summary:
    'Under SGD, the distance between two hidden units is at most a multiple of their initial distance, so ' +
    'equal units stay equal',
  setting:
    'Let SGD take $T$ steps on one hidden layer of tanh units, with inputs of norm at most 1 and any loss whose ' +
    'derivative in the prediction is at most 1 in size.',
  notes: 'So a layer of equal units can express no more than one: this is why weights start at random.',
  source: 'folklore',

  parameters: {
    T: '1..inf',
    d: '1..inf',
    r: '(-inf, inf)^(T x d)',
    e: '[-1, 1]^T',
    eta: '(0, inf)',
    m: '2..inf',
    U: '(-inf, inf)^(m x d)',
    v: '(-inf, inf)^m',
  },
  testRanges: {
    T: '1..10',
    d: '1..3',
    r: '[-1, 1]^(T x d)',
    eta: '[0.01, 0.3]',
    m: '2..3',
    U: '[-1, 1]^(m x d)',
    v: '[-1, 1]^m',
  },
  where: {
    'f_t(A, b)': '<b, tanh(A*r_t/max(1, |r_t|))>',
    W_0: 'U',
    a_0: 'v',
    'W_{t+1}': 'W_t - eta*e_{t+1}*∇_A f_{t+1}(W_t, a_t)',
    'a_{t+1}': 'a_t - eta*e_{t+1}*∇_b f_{t+1}(W_t, a_t)',
    D_t: '|W_{t,1} - W_{t,2}| + |a_{t,1} - a_{t,2}|',
  },
  symbols: {
    T: 'steps',
    eta: 'step size',
    r: 'inputs, which are clipped to length 1',
    f: 'answer of the network in step t',
    e: 'slopes of the loss in the answer',
    W: 'input weights',
    U: 'their start',
    a: 'output weights',
    v: 'their start',
    D: 'distance of the first two units',
  },
  claim: 'D_T <= exp((1 + |v_1|)*eta*T + (eta*T)^2/2)*D_0',
  standing: 'conjectured: the bound',
  scale: '1e-3',
  proofIdea:
    'Both units see the same inputs and the same derivatives of the loss, so their gradients are one function of ' +
    'their own weights. As tanh and its derivative are 1-Lipschitz, a step multiplies their distance by at most ' +
    '$1 + \\eta(1 + |a|)$. And $|a|$ grows by at most $\\eta$ in a step.',

  attainedAt: small,
  examples: equal,
  mutants: { D_0: { counterexample: small, reason: 'units that differ said not to part either' } },
  without: {
    'the same update for both units': {
      where: { 'f_t(A, b)': 'b_1*tanh(<A_1, r_t>)' },
      counterexample: equal,
      reason: 'dropping one of two equal units breaks the symmetry',
    },
  },
});
