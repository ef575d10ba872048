import { on, theorem } from 'boundlab';

const place = on({ h: 1, sigma: 1, B: 4, eta: 0.1, x0: 1 });

export default theorem({
  title: 'Batch size and learning rate for normalized SGD',
  summary:
    'In a noise-dominated model of Adam, one step with batch size $2B$ and learning rate $\\eta/\\sqrt{2}$ matches ' +
    'two steps with $B$ and $\\eta/2$ to first order',
  setting:
    'Let SGD that is divided by the noise of its batch run on a quadratic: two steps at half the rate, or one with ' +
    'both batches at the rate $\\eta/\\sqrt2$.',
  notes:
    'Where noise rules, the source takes Adam for SGD divided by the noise of its batch, sigma/sqrt(B). On the parabola h x^2/2, ' +
    'x makes two steps at the rate eta/2 with batches of B, y one at eta/sqrt(2) with both together. As a tends to 0 they agree.',
  source: 'meterez2025',

  parameters: { h: '(0, inf)', sigma: '(0, inf)', B: '1..inf', eta: '(0, inf)', x0: '(-inf, inf)' },
  testRanges: { h: '[0.1, 1]', sigma: '[1, 10]', B: '1..16', eta: '[0.01, 0.5]', x0: '[-2, 2]' },
  where: {
    z: '~ signs^2',
    'g_i(w)': 'h*w + sigma/sqrt(B)*z_i',
    x1: 'x0 - eta/2*sqrt(B)/sigma*g_1(x0)',
    x2: 'x1 - eta/2*sqrt(B)/sigma*g_2(x1)',
    y: 'x0 - eta/sqrt(2)*sqrt(2*B)/sigma*(g_1(x0) + g_2(x0))/2',
    a: 'eta*h*sqrt(B)/sigma',
  },
  symbols: {
    h: 'curvature',
    sigma: 'noise of one example',
    B: 'batch size',
    eta: 'rate before the change',
    x0: '$x_0$ start',
    z: 'noise of the two batches, of variance one',
    x1: '$x_1$ after one step at half the rate',
    x2: '$x_2$ after two',
    y: 'after one step with twice the batch',
    a: 'share of the way to the minimum that a step made before the change',
  },
  claims: {
    means: {
      claim: 'E[x2 - y] = (a/2)^2*x0',
      standing: 'conjectured',
      summary: 'the means agree to first order',
      scale: 'eta',
      mutants: { '0': { counterexample: place, reason: 'no difference' } },
      without: {
        'the factor 1/sqrt(2)': {
          where: { y: 'x0 - eta*sqrt(2*B)/sigma*(g_1(x0) + g_2(x0))/2' },
          counterexample: place,
          reason: 'doubling the batch size at the same learning rate, as for SGD, moves sqrt(2) times as far',
        },
      },
    },
    rate: {
      claim: 'E[(x2 - (1 - a/2)^2*x0)^2] = eta^2/4*(1 + (1 - a/2)^2)',
      standing: 'conjectured',
      summary: 'the variance with half the rate',
      mutants: { 'eta^2/2': { counterexample: place, reason: 'noise of the first step that does not fade' } },
    },
    batch: {
      claim: 'E[(y - (1 - a)*x0)^2] = eta^2/2',
      standing: 'conjectured',
      summary: 'that with twice the batch is nearly the same',
      mutants: {
        'eta^2/4': { counterexample: place, reason: 'a larger batch said to shrink the noise of a normalized step' },
      },
    },
  },
  proofIdea:
    'Dividing by the noise multiplies the step by $\\sqrt{B}$, so twice the batch at the rate $\\eta/\\sqrt2$ is a ' +
    'step of SGD twice as long as those at $\\eta/2$. Two short steps leave $(1 - a/2)^2$ of the mean, the long one ' +
    '$1 - a$. Both add the same noise, but the second short step shrinks that of the first.',
  examples: place,
});
