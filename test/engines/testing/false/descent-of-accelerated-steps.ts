import { nesterov } from '../../../../src/model/library/methods/momentum.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** Accelerated methods do not descend: near the minimum they overshoot. */
export default theorem({
  title: 'Nesterov accelerated gradient: every step descends',
  source: 'notes: false on purpose',
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: nesterov,
  parameters: { eta: '1/L' },
  claim: 'gap <= gap_{k-1} when k >= 1',
});
