import { theorem } from 'boundlab';
import { stochasticHeavyBall } from 'boundlab/methods';

/** Momentum makes the effective step 1/(1 - beta) times as long, and the noise floor with it. */
export default theorem({
  title: 'Momentum averages noise',
  source: 'notes: false on purpose',
  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
  method: stochasticHeavyBall,
  parameters: { h: '(0, 1]', beta: '[0, 0.9]', eta: 'h/L' },
  claim: 'E[distSquared] <= D^2/(1 - beta) + (1 - beta)*eta*sigma2/mu',
});
