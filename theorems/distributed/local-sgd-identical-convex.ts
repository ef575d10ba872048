import { on, theorem } from 'boundlab/define';
import { localSgd } from 'boundlab/methods';
import { gaussian, gaussianDip, lopsidedSquare, noNoise, quadratic } from 'boundlab/scenarios';
import { withinRound } from './shared/rounds.ts';

/** Gradient steps are nonexpansive, so only the noise moves the workers apart. */
const SPREAD = {
  invariant: 'mean_i |x_i - x|^2 <= (1 - 1/M)*eta^2*sigma2*mod(k, H)',
  step: withinRound({
    spread: '1',
    'interpolation(query(k, 1), x)': '2*eta',
    'interpolation(x, query(k, 1))': '2*eta',
    'bounded-variance': '(1 - 1/M)*eta^2',
  }),
};

/** One step of the mean of the workers. */
const STEP = {
  'interpolation(query(k, 1), x*)': '2*eta',
  'descent(query(k, 1), x)': '2*eta',
  spread: 'eta*L',
  'bounded-variance': 'eta^2/M',
};

export default theorem({
  title: 'Local SGD, identical data, convex',
  summary:
    'With $M$ workers, $H$ local steps and $\\eta \\le \\frac{1}{4L}$, $\\mathbb{E}[f(\\bar x_T)] - f^* \\le ' +
    '\\frac{2D^2}{\\eta T} + \\frac{2\\eta\\sigma^2}{M} + 4\\eta^2L\\sigma^2(H - 1)$',

  assumes: ['convex', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
  method: localSgd,
  where: ['H ∈ ℕ', 'M ∈ ℕ', '0 < eta <= 1/L', 'drift = L*eta^2*(H - 1)*(1 - 1/M)*sigma2/4'],
  symbols: { M: 'number of workers', H: 'number of local steps per round', drift: 'client drift term [F]' },
  claims: {
    published: {
      claim:
        'E[f(mean_{j=1}^{k} x_j) - f*] <= 2*D^2/(eta*k) + 2*eta*sigma2/M + 4*eta^2*L*sigma2*(H - 1) when k >= 1 and eta <= 1/(4*L)',
      provenance: { published: 'khaled2020, Theorem 2', versionRead: 'AISTATS 2020' },
      proof: {
        each: ['mod(k, H)'],
        state: ['x = mean_i x_i'],
        lemmas: { spread: SPREAD },
        invariant:
          '|x - x*|^2 + 2*eta*(sum_{j=1}^{k} (f(x_j) - f*)) - 2*eta*gap <= D^2 + k*eta^2*sigma2*(1/M + eta*L*(H - 1))',
        start: { 'bounded-below(x)': '2*eta' },
        step: STEP,
        conclusion: { scale: '2*eta*k', 'jensen(mean_{j=1}^{k} x_j)': '2*eta*k', 'descent(x*, x)': '2*eta' },
      },
      mutants: { '2*D^2/(eta*k)': { counterexample: parabola(0, 0.25, 4, 1), reason: 'omits both noise terms' } },
    },
    sharp: {
      summary: 'smaller constants, for step sizes up to 1/L',
      claim: 'E[meanGap] <= D^2/(2*eta*k) + eta*sigma2/(2*M) + drift when k >= 1',
      provenance: {
        derived:
          'Let V be the mean squared distance of the workers from their mean x, and m their mean gradient. Smooth convexity gives mean_i <∇f(x_i), x - x*> >= gap + |m|^2/(2 L) - L V/2, so a step decreases E|x - x*|^2 by at least 2 eta gap - eta L V - eta^2 sigma^2/M. Gradient steps are nonexpansive, so j steps after a round E[V] <= (1 - 1/M) eta^2 sigma^2 j, and j is at most (H - 1)/2 on average.',
      },
      proof: {
        each: ['mod(k, H)'],
        state: ['x = mean_i x_i'],
        lemmas: { spread: SPREAD },
        invariant:
          '|x - x*|^2 + 2*eta*sum_{j<k} (f(x_j) - f*) <= D^2 + k*eta^2*sigma2/M + 2*eta*k*drift - L*eta^3*(1 - 1/M)*sigma2*mod(k, H)*(H - mod(k, H))/2',
        step: STEP,
        conclusion: { scale: '2*eta*k' },
      },
      tightness: [
        { ratio: 1, on: parabola(10, 1, 1, 0.001) },
        { ratio: 0.97, on: parabola(0.001, 1, 60, 1) },
      ],
      mutants: {
        'D^2/(2*eta*k) + eta*sigma2/(2*M)': {
          counterexample: on(lopsidedSquare({ curvature: 1, low: 0.05, start: [0] }), gaussian({ sigma2: 1 }), {
            eta: '0.25/L',
            M: 20,
            H: 20,
            T: 150,
          }),
          reason: 'omits the client drift, which the local steps cause',
        },
        'D^2/(4*eta*k) + eta*sigma2/(2*M) + drift': 'halves the term of the initial distance',
        'D^2/(2*eta*k) + eta*sigma2/(4*M) + drift': 'halves the noise term eta*sigma2/(2*M)',
      },
      without: {
        synchronization: {
          method: ['i = 1..M', 'x_i+ = x_i - eta*g_i(x_i)', 'x+ = mean_i x_i+'],
          counterexample: on(lopsidedSquare({ curvature: 1, low: 0.05, start: [0] }), gaussian({ sigma2: 1 }), {
            eta: '0.25/L',
            M: 20,
            H: 1,
            T: 100,
          }),
          reason: 'noise moves every worker to the flat side, and their mean keeps this bias',
        },
      },
    },
  },

  source: 'khaled2020',

  proofIdea:
    'The average iterate takes SGD steps with the variance $\\sigma^2/M$, up to an error of $L$ times the mean ' +
    'squared distance of the workers from it. Since $\\eta \\le 2/L$, a gradient step on a smooth convex loss is ' +
    'nonexpansive. So only the noise since the last synchronization separates the workers.',

  without: {
    convex: {
      counterexample: on(gaussianDip({ start: 6 }), noNoise({ sigma2: 0 }), { eta: '1/L', H: 1, M: 1, T: 400 }),
      reason: 'far from the minimizer the gradient almost vanishes, so the method stalls',
    },
    eta: {
      counterexample: parabola(10, 1.1, 1, 0.001),
      reason: 'a step size above 1/L makes the bound smaller than the initial gap',
    },
  },
  examples: parabola(10, 0.25, 30, 0.001),
  testRanges: { T: '1..20', H: '1..8', M: '1..4' },

  notes:
    'Local steps add only a term of second order in the step size. So H of order sqrt(T)/M^(3/2) keeps the rate ' +
    'O(1/sqrt(M T)) of mini-batch SGD.',
  tier: 'core',
});

/** Two workers on x^2/2 with Gaussian noise and the step size h/L, which synchronize in every iteration. */
function parabola(start: number, h: number, T: number, sigma2: number) {
  return on(quadratic({ spectrum: [1], start: [start] }), gaussian({ sigma2 }), { eta: `${h}/L`, H: 1, M: 2, T });
}
