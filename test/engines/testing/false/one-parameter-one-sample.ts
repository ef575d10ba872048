import { computation, theorem } from 'boundlab';
import { mean, tabulate } from 'boundlab/math';

/** A mean fitted to n signs, and its loss on new ones. */
const fitted = computation({
  instance: { n: '2..6' },
  run({ n }, { random }) {
    const signs = tabulate(n, () => random.sign());
    const guess = mean(signs);
    return { seen: mean(signs.map((y) => (y - guess) ** 2)), unseen: 1 + guess ** 2 };
  },
});
export default theorem({
  title: 'What one parameter costs',
  source: 'notes: false on purpose',
  computation: fitted,
  symbols: { seen: 'loss in training', unseen: 'loss on new samples', n: 'samples' },
  claim: 'E[unseen - seen] <= 1/n',
});
