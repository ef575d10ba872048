import { on, theorem } from 'boundlab';
import { cubicNewton } from 'boundlab/methods';
import { cosineWaves, cubicBowl } from 'boundlab/scenarios';

export default theorem({
  title: 'Cubic regularization of Newton’s method, non-convex',
  summary:
    'With a Lipschitz Hessian, $k$ iterations find a point with gradient norm $O(k^{-2/3})$ and smallest ' +
    'Hessian eigenvalue at least $-O(k^{-1/3})$',
  source: 'nesterov2006, Theorem 1',
  survey: { method: 'newton', setting: 'non-convex', order: '1/k^(2/3)', note: 'cubic regularization' },

  assumes: ['hessian-lipschitz(M)', 'regularizable', 'minimizer'],
  method: cubicNewton,
  claims: {
    rate: {
      claim: 'min_{j<=k} |∇f(x_j)| <= M*(12*Delta/(M*k))^(2/3) when k >= 1',
      standing: 'conjectured: the constants',
      mutants: { 'M*(Delta/(20*M*k))^(2/3)': '1/20 in place of 12' },
    },
    short: {
      claim: 'min_{j<k} |x_{j+1} - x_j| <= (12*Delta/(M*k))^(1/3) when k >= 1',
      summary: 'one of the steps is short',
      standing: 'conjectured',
      tightness: { 0.38: top() },
    },
    stationary: {
      claim: 'max(sqrt(gradNorm/M), -2*lowest/(3*M)) <= moved when k >= 1',
      summary: 'a short step ends at an approximate second-order stationary point',
      standing: 'conjectured',
      attainedAt: bowl(),
      mutants: {
        '-lowest <= 0': {
          counterexample: on(cosineWaves({ weights: [1, 0.1], start: [3.14, 3.14] }), { T: 1 }),
          reason: 'claims that the Hessian is positive semidefinite after every step',
        },
      },
    },
  },

  testRanges: { T: '1..10' },
  without: {
    'hessian-lipschitz': {
      counterexample: on(bowl(), { M: 0.5 }),
      reason: 'the Lipschitz constant of the Hessian is twice the assumed M',
    },
  },
});

/** A function of one variable whose curvature decreases toward the minimizer at the largest admissible rate M. */
function bowl() {
  return on(cubicBowl({ curvatures: [0.5], M: 1, start: [2] }), { T: 4 });
}

/** From near a maximum, the step is decided by the cubic term alone. */
function top() {
  return on(cosineWaves({ weights: [1], start: [3.14] }), { T: 1 });
}
