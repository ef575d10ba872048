import { heavyBall } from '../../../../src/model/library/methods/momentum.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** True after one step and after two, where the bound is attained. */
export default theorem({
  title: 'Momentum 0.9 stays below the first loss',
  source: 'notes: false on purpose',
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: heavyBall({ eta: '1/L', beta: '0.9' }),
  parameters: { T: '1..30' },
  claim: 'gap <= gap0',
});
