import { computation, theorem } from 'boundlab';
import { tabulate } from 'boundlab/math';

/** The best of m classifiers on n samples; all have an error of one half. */
const chosen = computation({
  instance: { n: '{10, 40}', m: '{1, 5, 50}' },
  run: ({ n, m }, { random }) => ({
    seen: Math.min(...tabulate(m, () => tabulate(n, () => Number(random.uniform() < 0.5)).reduce((a, b) => a + b) / n)),
  }),
});
export default theorem({
  title: 'The best of several classifiers',
  source: 'notes: false on purpose',
  computation: chosen,
  parameters: { delta: '{0.5, 0.1}' },
  symbols: { seen: 'training error of the best', n: 'samples', m: 'classifiers' },
  claim: 'P[1/2 - seen <= sqrt(log(1/delta)/(2*n))] >= 1 - delta',
});
