import { on, theorem } from 'boundlab';
import { coordinateSigns, gaussian, gaussianDip, huber, noNoise, spectralDented } from 'boundlab/scenarios';

export default theorem({
  title: 'SGD with momentum, smooth non-convex: O(1/√T) rate',
  summary:
    'With bounded gradients and bounded variance, SGD with constant heavy-ball or Nesterov momentum and $\\alpha ' +
    '\\propto 1/\\sqrt{T}$ has a mean squared gradient norm of $O(1/\\sqrt{T})$ in expectation',
  notes:
    'This is the unified momentum method of the source: s = 0 gives the heavy-ball method, s = 1 Nesterov’s ' +
    'method, and s = 1/(1 - beta) plain SGD, whose bound is the smallest. The source states the bound for the ' +
    'smallest expected squared gradient norm, which is at most the mean.',
  source: 'yan2018',
  tier: 'core',
  survey: { method: 'momentum', setting: 'non-convex', order: '1/√T' },

  assumes: ['smooth(L)', 'lipschitz(G)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
  method: ['y+ = x - s*alpha*g(x)', 'x+ = x - alpha*g(x) + beta*(y+ - y)'],
  parameters: {
    beta: '[0, 1)',
    s: '[0, 1/(1 - beta)]',
    c: '(0, inf)',
    alpha: 'min((1 - beta)/(2*L), c/(L*sqrt(T)))',
  },
  where: {
    start: '2*(1 - beta)*Delta/(alpha*k)',
    noise: 'alpha*L*(beta^2*((1 - beta)*s - 1)^2*(G^2 + sigma2) + (1 - beta)^2*sigma2)/(1 - beta)^3',
  },
  symbols: {
    s: 'interpolation between the momentum methods',
    c: 'normalized step size',
    alpha: 'step size [X^2/F]',
    start: 'term of the initial point',
    noise: 'term of the noise and the momentum',
  },
  claim: 'E[meanGradSquared] <= start + noise when k >= 1',
  standing: 'yan2018',
  proofIdea:
    'Follow the point to which momentum would still carry the run: it takes plain steps of SGD. Apply the descent ' +
    'lemma there. Its distance from the iterate is a geometric sum of bounded gradients and noise, which bounds the ' +
    'difference of the two gradients.',

  testRanges: { T: '1..20', beta: '{0, 0.5, 0.9}', c: '[0.01, 10]' },
  proof: {
    invariant:
      '2*(1 - beta)/alpha*(f(x + beta/(1 - beta)*(x - y)) - f*) + L*beta^2/(alpha*(1 - beta)^2)*|x - y|^2 + sum_{j<k} |∇f(x_j)|^2 <= 2*(1 - beta)*Delta/alpha + k*noise',
    step: {
      'descent(x + beta/(1 - beta)*(x - y), x+ + beta/(1 - beta)*(x+ - y+))': '2*(1 - beta)/alpha',
      'smooth(x + beta/(1 - beta)*(x - y), x)': '(1 - beta)/(alpha*L)',
      'lipschitz(x)': 'alpha*L*beta^2*((1 - beta)*s - 1)^2/(1 - beta)^3',
      'bounded-variance': 'alpha*L*(beta^2*((1 - beta)*s - 1)^2 + (1 - beta)^2)/(1 - beta)^3',
    },
    conclusion: { scale: 'k', 'bounded-below(x + beta/(1 - beta)*(x - y))': '2*(1 - beta)/alpha' },
  },
  tightness: {
    0.4: on(huber({ L: 1, kink: 0.1, start: 10 }), noNoise({ sigma2: 0 }), { beta: 0, s: 0, c: 10, T: 180 }),
  },
  examples: [
    on(dip(), { beta: 0, s: 0, c: 1, T: 200 }),
    on(huber({ L: 1, kink: 1, start: 2 }), noNoise({ sigma2: 0 }), { beta: 0.5, s: 0, c: 10, T: 100 }),
  ],
  mutants: {
    'start/4 + noise': 'a quarter of the first term',
    start: {
      counterexample: on(huber({ L: 1, kink: 1, start: 0 }), gaussian({ sigma2: 1 }), { beta: 0, s: 0, c: 10, T: 60 }),
      reason: 'omits the error floor',
    },
  },
  without: {
    smooth: {
      counterexample: on(huber({ L: 1, kink: 10, start: 0.5 }), noNoise({ sigma2: 0 }), {
        beta: 0,
        s: 0,
        c: 10,
        T: 10,
        L: 0.1,
      }),
      reason: 'the curvature is ten times the assumed L',
    },
  },
  demo: {
    on: on(spectralDented({ d: 100, spread: 4, start: 1 }), coordinateSigns({ size: 1 }), { beta: 0.9, s: 0, c: 0.1 }),
    sweep: { T: [300, 3e5] },
    runs: 3,
  },
});

function dip() {
  return on(gaussianDip({ start: 1 }), noNoise({ sigma2: 0 }));
}
