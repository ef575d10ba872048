import { on, theorem } from 'boundlab';
import { rows } from 'boundlab/math';

/** A slope of 1/4, seen as -1/4 four times in five, and else as 9/4: clipped at 1 these cancel. */
const stalled = on({ y: rows('-0.25; 2.25'), w: [0.8, 0.2], tau: 1 });

export default theorem({
  title: 'Clipped SGD: bias under skewed noise',
  summary:
    'The mean clipped gradient is a descent direction wherever $\\|\\nabla f\\| > \\frac{\\sigma^2}{4\\tau}$, but ' +
    'it can vanish at that gradient norm',
  setting:
    'Let a stochastic gradient with the mean $g$ and the variance $\\sigma^2$ be clipped at norm $\\tau$, and let ' +
    '$c$ be the mean of the result. SGD stalls where $c = 0$.',
  notes:
    'The noise may have any distribution. Rare spikes of one sign attain the limit if sigma <= 2 tau; then only a ' +
    'larger threshold helps, and not a smaller step size.',
  source: 'koloskova2023, for the order',

  parameters: { n: '1..inf', d: '1..inf', y: '(-inf, inf)^(n x d)', w: '(0, inf)^n', tau: '(0, inf)' },
  testRanges: { n: '1..6', d: '1..3', y: '[-5, 5]^(n x d)', w: '[0.01, 1]^n', tau: '[0.1, 10]' },
  when: ['|g| > 0.001', 'min_i |y_i| > 0'],
  where: {
    p: 'w/|w|_1',
    g: 'sum_i p_i*y_i',
    sigma2: 'sum_i p_i*|y_i - g|^2',
    c: 'sum_i p_i*y_i*min(1, tau/|y_i|)',
  },
  symbols: {
    y: 'values of the stochastic gradient',
    p: 'their chances',
    w: 'their odds',
    g: 'its mean, the gradient',
    sigma2: '$\\sigma^2$ its variance [1]',
    tau: '$\\tau$ length at which it is clipped',
    c: 'mean of the clipped gradient',
  },
  claim: '|g| <= sigma2/(4*tau) + (1/|g| + 1/tau)*<c, g>',
  standing: 'conjectured: the exact constant',
  falseClaims: { '<c, g> >= 0': 'folklore: clipped SGD converges to a stationary point' },
  proofIdea:
    'Along $g$, clipping takes at most $\\|y + g\\|^2/(4(\\tau + \\|g\\|))$ from a sample $y$: that quadratic ' +
    'touches the loss by clipping from above. Its mean is $(\\sigma^2 + 4\\|g\\|^2)/(4(\\tau + \\|g\\|))$. ' +
    'Rearrange.',

  attainedAt: stalled,
  examples: on(stalled, { tau: 0.5 }),
  mutants: { 'sigma2/(8*tau) + (1/|g| + 1/tau)*<c, g>': 'half the bias' },
});
