import { barzilaiBorwein } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

/** False: the method can cycle on a piecewise quadratic function of one variable. */
export default theorem({
  title: 'Barzilai-Borwein steps converge at the rate of gradient descent',
  source: 'notes: false on purpose',
  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: barzilaiBorwein({ eta: '1/L' }),
  parameters: { T: '1..60' },
  claim: 'gap <= L/mu*(1 - mu/L)^k*L*D^2',
});
