import { on, theorem } from 'boundlab';

const rare = (d: number, q: number, eta: number, T: number) => on({ d, q, eta, T });

export default theorem({
  title: 'Class imbalance: gradient descent and sign descent',
  summary:
    'In a softmax model with orthogonal inputs, the loss of a class of frequency $q$ is $\\Theta(\\frac{1}{\\eta q ' +
    'k})$ under gradient descent, and decays exponentially for every $q$ under sign descent',
  notes:
    'A linear softmax model of d classes, each with an input of its own, orthogonal to the others. Then each class has logits of ' +
    'its own and is learned alone: here the first, whose share in the data is q. f/q is its loss. y follows sign descent.',
  source: 'kunstner2024, the simple imbalanced setting',

  where: { 'f(x)': 'q*(log(sum_i exp(x_i)) - x_1)' },
  method: ['x+ = x - eta*∇f(x)', 'y0 = x0', 'y+ = y - eta*sign(∇f(y))'],
  parameters: { d: '2..inf', q: '(0, 1]', eta: '[0.01, 0.5]', x0: '0' },
  testRanges: { T: '1..20', d: '2..6', q: '[0.001, 1]' },
  symbols: {
    d: 'number of classes',
    q: 'share of the class in the data',
    x: 'its logits under gradient descent',
    y: 'its logits under sign descent',
  },
  claims: {
    slow: {
      claim: 'f(x)/q >= log(1 + (d - 1)/(1 + d*eta*q*k))',
      standing: 'conjectured',
      summary: 'gradient descent: the loss falls like 1/(q k), no faster',
      tightness: { 0.97: rare(2, 1, 0.5, 1000) },
      mutants: { 'log(1 + (d - 1)/(1 + eta*q*k))': 'the upper bound' },
    },
    sure: {
      claim: 'f(x)/q <= log(1 + (d - 1)/(1 + eta*q*k))',
      standing: 'conjectured',
      summary: 'and no slower',
      mutants: { 'log(1 + (d - 1)/(1 + eta*k))': 'a time that does not depend on the share' },
    },
    sign: {
      claim: 'f(y)/q = log(1 + (d - 1)*exp(-2*eta*k))',
      standing: 'conjectured',
      summary: 'sign descent: it falls exponentially, whatever q is',
      scale: '1',
      mutants: { 'log(1 + (d - 1)*exp(-2*eta*q*k))': 'a pace in proportion to the share' },
    },
  },
  proofIdea:
    'Let $z$ be the exponential of the margin, so that the loss of the class is $\\log(1 + (d - 1)/z)$. A step adds ' +
    '$\\eta qd/(z + d - 1)$ to the margin. So it adds at most $\\eta qd$ to $z$, which gives the lower bound, and ' +
    'at least that to $z + (d - 1)\\log z$.',
});
