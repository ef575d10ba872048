import { on, theorem } from 'boundlab';
import { stochasticGradientDescent } from 'boundlab/methods';
import { coordinateSigns, gaussian, noNoise, quadratic, spectralQuadratic } from 'boundlab/scenarios';

export default theorem({
  title: 'SGD, strongly convex or PL: O(1/k) rate with diminishing steps',
  summary:
    'Under the PL inequality and bounded variance, SGD with step sizes $\\frac{c}{\\mu(s + k + 1)}$ and $c > 1$ ' +
    'satisfies $\\mathbb{E}[f(x_k) - f^*] \\le \\frac{\\nu}{s + k + 1}$ for an explicit constant $\\nu$',
  notes:
    'This is the bound of the source for unbiased gradients of bounded variance. The source assumes strong ' +
    'convexity, and its proof uses only the PL inequality. The condition on s says that the first step size is at ' +
    'most 1/L.',
  source: 'bottou2018, Theorem 4.7',
  tier: 'core',
  survey: { method: 'sgd', setting: 'pl', order: '1/k' },

  assumes: ['pl(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
  method: stochasticGradientDescent({ eta: 'c/(mu*(s + k + 1))' }),
  parameters: { c: '(1, inf)', s: '[c*L/mu - 1, inf)' },
  symbols: { s: 'offset of the iteration counter in the step size' },
  claim: 'E[gap] <= max(c^2*L*sigma2/(2*mu^2*(c - 1)), (s + 1)*Delta)/(s + k + 1)',
  standing: 'bottou2018, Theorem 4.7',
  proofIdea:
    'By the descent lemma and PL, a step leaves $1 - \\eta\\mu$ of the mean gap and adds $L\\eta^2\\sigma^2/2$. ' +
    'With these steps the bound follows by induction.',

  testRanges: { c: '[1.1, 4]', s: '[c*L/mu - 1, 10*c*L/mu]' },
  proof: {
    assuming: ['mu < L'],
    invariant: '(s + k + 1)*gap <= max(c^2*L*sigma2/(2*mu^2*(c - 1)), (s + 1)*Delta)',
    start: { Delta: 's + 1' },
    step: {
      invariant: '(s + k + 2)*(s + k + 1 - c)/(s + k + 1)^2',
      'descent(x, x+)': 's + k + 2',
      'pl(x)': '(s + k + 2)*c/(2*mu*(s + k + 1))',
      'bounded-variance': '(s + k + 2)*L*c^2/(2*mu^2*(s + k + 1)^2)',
    },
    conclusion: { scale: 's + k + 1' },
  },
  tightness: { 0.88: parabola(9, 2) },
  examples: on(quadratic({ spectrum: [1], start: [1] }), exact(), { c: 3, s: 2, T: 20 }),
  mutants: {
    'max(c^2*L*sigma2/(4*mu^2*(c - 1)), (s + 1)*Delta)/(s + k + 1)': 'half the noise term',
    'max(c^2*L*sigma2/(2*mu^2*(c - 1)), Delta)/(s + k + 1)': 'omits the factor s + 1 of the initial gap',
    'max(c^2*L*sigma2/(2*mu^2*(c - 1)), (s + 1)*Delta)*(s + 1)/(s + k + 1)^2': 'claims the rate O(1/k^2)',
  },
  without: {
    c: {
      counterexample: on(quadratic({ spectrum: [1], start: [1] }), exact(), { c: 0.2, s: 1, T: 100 }),
      claim: '(s + 1)*Delta/(s + k + 1)',
      reason: 'for c = 0.2 the step sizes are too small, and the rate is only k^(-2c)',
    },
    pl: {
      counterexample: on(quadratic({ spectrum: [1, 0.1], start: [0, 1] }), exact(), { c: 1.5, s: 2, T: 100, mu: 0.5 }),
      reason: 'the assumed mu is five times the true one, so the step sizes are too small',
    },
    'the decay': {
      method: stochasticGradientDescent({ eta: '0.1/L' }),
      counterexample: parabola(9, 400),
      reason: 'a constant step size leaves a noise floor',
    },
  },
  demo: {
    on: on(spectralQuadratic({ d: 100, spread: 2, start: 1 }), coordinateSigns({ size: 1 }), { c: 2, s: 4 }),
    sweep: { k: [50, 5e4] },
    runs: 8,
  },
});

function exact() {
  return noNoise({ sigma2: 0 });
}

function parabola(sigma2: number, T: number) {
  return on(quadratic({ spectrum: [1], start: [1] }), gaussian({ sigma2 }), { c: 3, s: 2, T });
}
