import { experiment, on, theorem } from 'boundlab';
import { addScaled, meanVector, norm, tabulate } from 'boundlab/math';
import { linearLosses } from 'boundlab/scenarios';
import { examplesOf } from './examples.js';
import { minimizer } from './minimizer.js';

/** w and w' minimize (1/n) sum_i l(w, z_i) + mu/2 |w|^2, on two samples that differ in z_1. */
const neighbours = experiment({
  instance: { n: '1..8', sample: '0..4^n', by: '0..4', mu: '[0.01, 10]' },
  variant: { penalty: 1 },
  run({ sample, by, mu: told }, { machine, number, variant: { penalty } }) {
    const { count, loss, slope } = examplesOf(machine);
    const mu = penalty * told;
    const best = (examples: readonly number[]): number[] =>
      minimizer(
        (w) => addScaled(meanVector(examples.map((z) => slope(z % count, w))), mu, w),
        number('d'),
        (2 * number('G')) / mu,
      );
    const [one, two] = [best(sample), best(sample.with(0, by))];
    return {
      n: sample.length,
      moved: norm(addScaled(one, -1, two)),
      change: Math.max(...tabulate(count, (z) => Math.abs(loss(z, one) - loss(z, two)))),
    };
  },
});

/** All n examples +w, one of them replaced by -w. */
const flip = (n: number) =>
  on(
    linearLosses({ examples: [[1], [-1]], L: 1, start: [0] }),
    neighbours({ sample: tabulate(n, () => 0), by: 1, mu: 0.5 }),
  );

export default theorem({
  title: 'Regularized risk minimization: stability',
  summary: 'On convex losses with decay mu, one of n examples moves the solution by at most 2 G/(mu n)',
  source: ['bousquet2002', 'shalev2010'],
  assumes: ['finite-sum', 'convex@each', 'lipschitz(G)@each'],
  experiment: neighbours,

  // Those in which the minimizer is found soon enough.
  when: 'd <= 3',
  symbols: {
    n: 'number of examples',
    mu: '$\\mu$ strength of the penalty (mu/2) |w|^2 [F/X^2]',

    moved: "$\\|w - w'\\|$ distance of the best weights for two samples that differ in one example [X]",
    change: "$\\max_z |\\ell(w, z) - \\ell(w', z)|$ largest change of the loss on a test example [F]",
  },
  claims: {
    weights: {
      claim: 'moved <= 2*G/(mu*n)',
      attainedAt: [flip(1), flip(8)],
      mutants: { 'G/(mu*n)': 'the constant for an example left out', '2*G/(mu*(n + 1))': 'one example more' },
    },
    loss: {
      claim: 'change <= 2*G^2/(mu*n)',
      summary: 'so it is uniformly stable',
      attainedAt: flip(4),
      mutants: { '2*G^2/(mu*n^2)': 'one more factor 1/n' },
    },
  },
  without: { 'the penalty': { variant: { penalty: 0.001 }, counterexample: flip(8), reason: 'a thousandth of it' } },
});
