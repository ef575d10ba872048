import { on, theorem } from 'boundlab/define';
import { randomGossipSgd } from 'boundlab/methods';
import { matchings, noNoise, rademacher, shiftedQuadratics, tiltedCopies } from 'boundlab/scenarios';
import { nonconvexProof, plProof } from '../shared/proofs.ts';

const state = ['x = mean_i x_i'];
const lemmas = {
  consensus: {
    invariant: 'mean_i |x_i - x|^2 <= 4*eta^2*(sigma2/p + 4*zeta2/p^2)',
    step: {
      consensus: '1 - p/4',
      mixing: '1',
      'smooth@each(x_i, x)': '4*eta^2/p',
      'dissimilarity(x)': '4*eta^2/p',
      'bounded-variance': 'eta^2',
    },
  },
};
const DESCENT = {
  'descent(x, x+)': '1',
  'smooth@each(x_i, x)': 'eta/2',
  consensus: 'eta*L^2/2',
  'bounded-variance': 'L*eta^2/(2*n)',
};

export default theorem({
  title: 'Decentralized SGD with random mixing, as in MATCHA: non-convex, convex, PL',
  summary:
    'If each round removes the fraction $p$ of the squared consensus error in expectation, and ' +
    '$\\eta \\le \\frac{p}{4L}$, the expected mean squared gradient is at most $\\frac{2\\Delta}{\\eta k} + ' +
    '\\frac{\\eta L\\sigma^2}{n} + 4\\eta^2L^2(\\frac{\\sigma^2}{p} + \\frac{4\\zeta^2}{p^2})$',

  assumes: [
    'finite-sum(n)',
    'smooth(L)@each',
    'dissimilarity(zeta2)',
    'bounded-below',
    'unbiased',
    'bounded-variance(sigma2)',
    'expected-mixing(p)',
  ],
  method: randomGossipSgd,
  where: ['p > 0', '0 < eta <= p/(4*L)', 'B = eta*L*sigma2/n + 4*(eta*L)^2*(sigma2/p + 4*zeta2/p^2)'],
  symbols: {
    p: 'expected fraction of the squared consensus error that is removed in one round',
    B: 'error floor of the squared gradient norm',
    zeta2: '$\\zeta^2$ heterogeneity: variance of the local gradients [F^2/X^2]',
  },
  claims: {
    nonconvex: {
      claim: 'E[meanGradSquared] <= 2*Delta/(eta*k) + B when k >= 1',
      provenance: { derived: 'theorems/derivations/derivations.md#random-matchings' },
      proof: { state, lemmas, ...nonconvexProof('B', DESCENT) },
      mutants: {
        '2*Delta/(eta*k) + eta*L*sigma2/n': {
          counterexample: heterogeneous(),
          reason: 'omits the network term of order eta^2',
        },
        'Delta/(eta*k) + B': { counterexample: noiseless(), reason: 'halves the term of the initial gap' },
      },
    },
    convex: {
      summary: 'the mean gap on convex losses',
      assumes: ['convex@each', 'minimizer'],
      claim: 'E[meanGap] <= D^2/(2*eta*k) + B/(2*L) when k >= 1',
      provenance: { derived: 'theorems/derivations/derivations.md#random-matchings' },
      proof: {
        state,
        lemmas,
        invariant: '|x - x*|^2 + 2*eta*sum_{j<k} (f(x_j) - f*) <= D^2 + k*eta*B/L',
        step: {
          'interpolation@each(x_i, x*)': '2*eta',
          'descent@each(x_i, x)': '2*eta',
          consensus: 'eta*L',
          'bounded-variance': 'eta^2/n',
        },
        conclusion: { scale: '2*eta*k' },
      },
      mutants: { 'D^2/(2*eta*k)': { counterexample: noisy(), reason: 'omits the error floor B/(2*L)' } },
    },
    pl: {
      summary: 'a linear rate to a floor under the PL inequality, and hence under strong convexity',
      assumes: ['pl(mu)'],
      claim: 'E[gap] <= (1 - eta*mu)^k*Delta + B/(2*mu)',
      provenance: { derived: 'theorems/derivations/derivations.md#random-matchings' },
      proof: { state, lemmas, ...plProof('B', DESCENT) },
      mutants: { '(1 - eta*mu)^k*Delta': { counterexample: noisy(), reason: 'omits the error floor B/(2*mu)' } },
    },
  },

  source: ['wang2019matcha, for the method', 'koloskova2020, Theorem 2, for the orders'],

  proofIdea:
    'Each round preserves the average iterate, and contracts the expected squared consensus error by $1 - p$. Since ' +
    '$\\eta \\le p/(4L)$, that error stays below $4\\eta^2(\\sigma^2/p + 4\\zeta^2/p^2)$. The average iterate takes ' +
    'mini-batch SGD steps whose bias is at most $L$ times the consensus error. Apply the descent lemma.',

  examples: noiseless(),
  testRanges: { T: '1..6' },

  notes:
    'The bounds are ours, and are proved for every network with the contraction p. One lemma is only tested: that the ' +
    'random matchings of MATCHA have p = 2 alpha (1 - alpha)(1 - rho)/m, for the link factor alpha, the communication ' +
    'budget 1/m and the mixing rate rho of the graph. Their probabilities come from a numerical optimizer, which no ' +
    'proof covers. decentralized/matcha states the bounds with this p.',
  tier: 'core',
});

/** Two nodes whose link is always active. */
function twoNodes() {
  return matchings({ graph: 'complete', nodes: 2, self: 0.5, alpha: 0.5, m: 1 });
}

/** Both nodes have the loss x^2/2. */
function parabolas(start: number) {
  return on(shiftedQuadratics({ spectrum: [1], shifts: [[0]], start: [start] }), twoNodes(), { eta: 0.12 });
}

/** Exact gradients, which isolate the term of the initial point. */
function noiseless() {
  return on(parabolas(3), noNoise({ sigma2: 0 }), { T: 30 });
}

/** A start at the minimizer, which isolates the noise floor. */
function noisy() {
  return on(parabolas(0), rademacher({ B: 1 }), { T: 4 });
}

/** Cosine losses on which the local gradients cancel once the nodes have moved apart. */
function heterogeneous() {
  const linearTerms = [[Math.PI / 2], [-Math.PI / 2]];
  const losses = tiltedCopies({ shape: 'waves', curvature: 0.1, start: [Math.PI / 2], linearTerms });
  return on(losses, twoNodes(), noNoise({ sigma2: 0 }), { eta: 1, T: 200 });
}
