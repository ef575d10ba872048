import { on, theorem } from 'boundlab';
import { rows } from 'boundlab/math';

export default theorem({
  title: 'Gradient accumulation with unequal batches',
  summary:
    'The mean of batch means differs from the mean over all tokens by at most $c s$, where $c$ is the coefficient ' +
    'of variation of the batch sizes and $s$ the standard deviation of the batch gradients',
  setting: 'Let micro-batches have different numbers of tokens, and let their mean gradients be averaged.',
  notes:
    'If each micro-batch is divided by its own number of tokens, short ones count too much, and the step can point the ' +
    'wrong way. The error is the covariance of sizes and gradients, over the mean size. Divide by the number of all tokens.',

  parameters: { M: '2..inf', d: '1..inf', t: '1..100^M', g: '(-inf, inf)^(M x d)' },
  testRanges: { M: '2..6', d: '1..3', g: '[-1, 1]^(M x d)' },
  where: {
    P: 'sum_m t_m*g_m/sum_m t_m',
    A: 'mean_m g_m',
    c: 'sqrt(mean_m (t_m/mean_l t_l - 1)^2)',
    s: 'sqrt(mean_m |g_m - A|^2)',
  },
  symbols: {
    t: '$t$ tokens in each micro-batch',
    g: 'its mean gradient',
    P: '$P$ mean gradient of all tokens',
    A: '$A$ mean of the means of the micro-batches',
    c: 'standard deviation of their sizes, over the mean size',
    s: 'standard deviation of their gradients',
  },
  claim: '|P - A| <= c*s',
  standing: 'conjectured',
  scale: '1',
  proofIdea:
    'The gradient of the batch weighs each micro-batch by its tokens, the mean of the means weighs all alike. The ' +
    'two differ by the covariance of sizes and gradients, over the mean size. A covariance is at most the product ' +
    'of the standard deviations.',

  attainedAt: on({ t: [1, 99], g: rows('1; -0.1') }),
  mutants: {
    '|P - A| = 0': 'accumulation said to equal the large batch',
    'c^2*s': 'an error of second order',
    '<P, A> >= 0': 'at least the same direction',
  },
});
