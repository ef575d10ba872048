import { on, theorem } from 'boundlab';
import { stochasticGradientDescent } from 'boundlab/methods';
import { absoluteDeviations, constantBias, gaussianDip, noNoise, rademacher } from 'boundlab/scenarios';

export default theorem({
  title: 'SGD, convex Lipschitz: O(1/√T) rate of the average',
  summary:
    'If $\\mathbb{E}\\|g\\|^2 \\le G^2$, SGD with $\\eta = \\frac{D}{G\\sqrt{T}}$ satisfies ' +
    '$\\mathbb{E}[f(\\bar{x}_T) - f^*] \\le \\frac{D G}{\\sqrt{T}}$',
  source: 'nemirovski2009, Section 2.2',
  tier: 'core',
  survey: { method: 'sgd', setting: 'convex', order: '1/√T' },

  assumes: ['convex', 'lipschitz', 'minimizer', 'unbiased', 'bounded-second-moment(G)'],
  method: stochasticGradientDescent,
  parameters: { c: '(0, inf)', eta: 'c*D/(G*sqrt(T))' },
  when: 'D > 0',
  claims: {
    average: {
      claim: 'E[avgGap] <= D^2/(2*eta*k) + eta*G^2/2 when k >= 1',
      summary: 'the gap at the average of the first k iterates',
      standing: 'nemirovski2009, Section 2.2',
      proof: {
        invariant: '|x - x*|^2 + 2*eta*sum_{j<k} (f(x_j) - f*) <= D^2 + k*eta^2*G^2',
        step: { 'convex(x, x*)': '2*eta', 'bounded-second-moment': 'eta^2' },
        conclusion: { scale: '2*eta*k', 'jensen(mean_{j<k} x_j)': '2*eta*k' },
      },
      attainedAt: [descent(5), descent(20)],
      mutants: { 'D^2/(4*eta*k) + eta*G^2/4': 'half the bound', 'D^2/(2*eta*k)': 'omits the error floor' },
    },
    gaps: {
      claim: 'E[meanGap] <= D^2/(2*eta*k) + eta*G^2/2 when k >= 1',
      standing: 'nemirovski2009, Section 2.2',
      proof: {
        invariant: '|x - x*|^2 + 2*eta*sum_{j<k} (f(x_j) - f*) <= D^2 + k*eta^2*G^2',
        step: { 'convex(x, x*)': '2*eta', 'bounded-second-moment': 'eta^2' },
        conclusion: { scale: '2*eta*k' },
      },
      tightness: { 0.9: on(slope(), rademacher({ B: 1 }), { c: 1.1, T: 5 }) },
      mutants: { 'D^2/(2*eta*k) + eta*G^2/8': 'a quarter of the floor' },
    },
    tuned: {
      claim: 'E[avgGap] <= D*G/sqrt(k)*(c + 1/c)/2 when k == T',
      summary: 'a step size that is off by a factor of 2 increases the bound by 25%',
      standing: 'nemirovski2009, Section 2.2',
      proof: {
        invariant: '|x - x*|^2 + 2*eta*sum_{j<k} (f(x_j) - f*) <= D^2 + k*eta^2*G^2',
        step: { 'convex(x, x*)': '2*eta', 'bounded-second-moment': 'eta^2' },
        conclusion: { scale: '2*eta*k', 'jensen(mean_{j<k} x_j)': '2*eta*k', D: '1' },
      },
      mutants: {
        'D*G/sqrt(k)': 'omits the penalty for a mistuned step size',
        'D*G/k*(c + 1/c)/2': 'claims the rate O(1/k)',
      },
    },
  },

  testRanges: { T: '1..20', c: '[0.1, 40]' },
  without: {
    convex: {
      counterexample: on(gaussianDip({ start: 6 }), noNoise({ sigma2: 0 }), { c: 1, T: 100 }),
      reason: 'far from the minimizer the gradient almost vanishes, so the method stalls',
    },
    unbiased: {
      counterexample: on(slope(), constantBias({ bias: 2 }), { c: 5, T: 30 }),
      reason: 'the bias exceeds the gradient norm, so the iterates drift away from the minimizer',
    },
  },
});

/** f(x) = |x| from 1. */
function slope() {
  return absoluteDeviations({ rows: [[1]], minimizer: [0], start: [1] });
}

/** T - 1 equal steps down to the minimum. */
function descent(T: number) {
  return on(slope(), noNoise({ sigma2: 0 }), { c: Math.sqrt(T) / (T - 1), T });
}
