import { theorem } from 'boundlab';
import { randomCoordinateDescent } from 'boundlab/methods';

/** The bound needs convexity, which is not assumed. */
export default theorem({
  title: 'Coordinate descent, convexity forgotten',
  source: 'notes: false on purpose',
  assumes: ['coordinate-smooth(L, n)', 'minimizer'],
  method: randomCoordinateDescent,
  parameters: { T: '1..6', eta: '1/L' },
  claim: 'E[gap] <= n/(n + k)*(L*D^2/2 + Delta)',
});
