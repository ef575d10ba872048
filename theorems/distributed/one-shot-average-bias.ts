import { experiment, theorem } from 'boundlab';
import { addScaled, dot, mean, meanVector, norm, outcomes, type Rows, rows, tabulate } from 'boundlab/math';
import { cubicMinimizer } from './cubic.js';

/**
 * Examples are equally likely losses |x|^2/2 + <a, x>^2/2 + <t, x> + K sum_j max(0, x_j)^3/6, whose mean is least at 0. Over all samples of
 * a machine: the mean squared error of the mean of M independent minimizers.
 */
const averaged = experiment({
  instance: {
    n: '2..3',
    d: '1..2',
    a: '[-2, 2]^(n x d)',
    tilts: '[-2, 2]^(n x d)',
    K: '[0, 2]',
    N: '1..4',
    M: '1..1000',
  },
  run({ a, tilts, K, N, M }) {
    const t = tilts.map((row) => addScaled(row, -1, meanVector(tilts)));
    const curvature = (sample: readonly number[]): Rows =>
      t[0].map((_, j) => t[0].map((_, l) => Number(j === l) + mean(sample.map((i) => a[i][j] * a[i][l]))));
    const all = tabulate(a.length, Number);
    const ends = outcomes(all, N).map((sample) =>
      cubicMinimizer(curvature(sample), meanVector(sample.map((i) => t[i])), K),
    );
    const squared = (vectors: Rows): number => mean(vectors.map((v) => dot(v, v)));
    const bias = norm(meanVector(ends)) ** 2;
    const spread = squared(all.map((i) => addScaled(curvature([i]).flat(), -1, curvature(all).flat())));
    return { mu: 1, G: Math.sqrt(squared(t)), S: Math.sqrt(spread), error: bias + (squared(ends) - bias) / M };
  },
});
/** Two examples that pull apart, one of them steeper or not. */
const two = (steep: number, K: number, M: number) => averaged({ a: [[steep], [0]], tilts: rows('1; -1'), K, N: 2, M });

export default theorem({
  title: 'One-shot averaging of empirical risk minimizers',
  summary:
    'The average of $M$ empirical risk minimizers on $N$ examples each has a mean squared error of ' +
    '$O(\\frac{1}{MN} + \\frac{1}{N^2})$',
  setting:
    'Let $M$ machines each minimize the mean of $N$ independent, $\\mu$-strongly convex losses with $K$-Lipschitz ' +
    'Hessians, and let $\\bar\\theta$ be the mean of their minimizers.',
  notes:
    'Each machine minimizes its own mean loss, and the results are averaged once. The second term bounds the squared ' +
    'bias, which no number of machines removes; up to M of the order N, averaging is as good as pooling the data.',
  source: 'zhang2013, Theorem 1',

  experiment: averaged,
  symbols: {
    N: 'examples of each machine',
    M: 'machines',
    mu: 'strong convexity of each loss [F/X^2]',
    K: 'Lipschitz constant of its Hessian [F/X^3]',
    G: 'root mean square of its gradient at the optimum [F/X]',
    S: 'standard deviation of its Hessian there, in the norm of Frobenius [F/X^2]',
    error: '$\\mathbb{E}[\\|\\bar\\theta - \\theta^\\star\\|^2]$ mean squared error of the average [X^2]',
  },
  claim: 'error <= G^2/(mu^2*M*N) + (S*G/mu^2 + K*G^2/(2*mu^3))^2/N^2',
  standing: 'conjectured: the constants, where every loss is strongly convex',
  proofIdea:
    'By strong convexity a machine is off by at most its gradient at the optimum over $\\mu$, whose mean square is ' +
    '$G^2/N$. The mean of $M$ machines has an $M$-th of that variance. To first order the error has mean 0, so the ' +
    'bias is of second order: the noise of the Hessian times the error, and the change of the Hessian.',

  attainedAt: two(0, 0, 4),
  mutants: {
    'G^2/(mu^2*M*N) + (S*G/mu^2 + K*G^2/(2*mu^3))^2/(M*N^2)': {
      counterexample: two(1, 0, 1000),
      reason: 'a bias that machines average away',
    },
    'G^2/(mu^2*M*N) + (S*G/mu^2)^2/N^2': {
      counterexample: two(0, 2, 1000),
      reason: 'the change of the Hessian omitted',
    },
  },
});
