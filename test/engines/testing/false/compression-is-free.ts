import { theorem } from 'boundlab';
import { compressedGradientDescent } from 'boundlab/methods';

/** Compression adds noise in proportion to the gradients of the workers. */
export default theorem({
  title: 'Compressed gradients at full step length',
  source: 'notes: false on purpose',
  assumes: ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each', 'minimizer', 'unbiased-compressor(omega)'],
  method: compressedGradientDescent,
  parameters: { eta: '1/L' },
  claim: 'E[distSquared] <= (1 - eta*mu)^k*D^2',
});
