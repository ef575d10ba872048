import { method } from '../../simulation/defineMethod.js';

/**
 * Leader SGD: `x_i+ = x_i - eta*(g_i(x_i) + lambda*(x_i - z))`, where z is the first worker with the smallest loss. The iterate
 * is the first worker.
 * Parameters: `eta` (step size), `lambda` (strength of the pull), `p` (number of workers).
 *
 * @see Teng et al. (2019), arXiv:1905.10395.
 */
export const leaderSgd = method({
  title: 'Leader SGD',
  latex: 'x^i_{k+1} = x^i_k - \\eta (g^i_k + \\lambda (x^i_k - z_k)),\\; z_k = \\arg\\min_i f(x^i_k)',
  parameters: { eta: ['schedule', 'eta'], lambda: ['scalar', 'lambda'], p: ['integer', 'p'] },

  variables: { x_i: 'family' },
  init({ space, oracle, start, streams }, { eta: stepSize, lambda: pull, p: count }) {
    const { scalar } = space;
    const [grad, leader] = [space.zeros(), space.zeros()];
    const workers = Array.from({ length: count }, () => space.zeros());
    const ofWorker = workers.map((_, i) => streams.of('worker', i));
    for (const local of workers) space.copy(local, start);
    const step = (x: typeof grad, k: number): void => {
      const values = workers.map(oracle.value);
      const best = values.reduce((least, value, i) => (scalar.compare(value, values[least]) < 0 ? i : least), 0);
      space.copy(leader, workers[best]);
      for (const [i, local] of workers.entries()) {
        oracle.sample(local, grad, ofWorker[i]);
        const eta = stepSize(k);
        const towards = scalar.mul(eta, pull);
        space.mix(local, scalar.sub(scalar.of(1), towards), leader, towards);
        space.subtractScaled(local, eta, grad);
      }
      space.copy(x, workers[0]);
    };
    return { step, views: { x_i: workers } };
  },
});
