import { on, theorem } from 'boundlab';
import { pair, sameCurvature } from 'boundlab/scenarios';

const two = (c: number) =>
  on(sameCurvature({ curvature: 1, start: [0], centers: [[-1], [1]] }), pair({ weight: 0.3 }), { s: 0.5, c, T: 8 });

export default theorem({
  title: 'Dual decomposition over a network: linear rate',
  summary:
    'With the best step size, dual ascent has the rate $\\frac{K - 1}{K + 1}$, where $K$ is the product of the ' +
    'condition numbers of the objective and of the network',
  notes:
    'The objective is f + mu/2 |x - x0|^2, a form that every smooth strongly convex function has. Node i has a ' +
    'dual variable v_i, which grows with its disagreement with its neighbors.',
  source: ['boyd2011, Section 2.2 (the method)', 'scaman2017, for the dual'],
  assumes: ['finite-sum(n)', 'convex@each', 'smooth(L)@each', 'doubly-stochastic', 'mixing(rho)'],
  when: ['n >= 2', 'lambda2 < 1'],
  method: ['x_i+ = prox(f_i/mu, x0 - v_i/mu)', 'v_i+ = v_i + alpha*(x_i+ - sum_j W_ij*x_j+)', 'x+ = mean_i x_i+'],
  parameters: { s: '(0, inf)', mu: 's*L', c: '(0, 2)', alpha: 'c*mu/(1 - lambdaMin)' },
  testRanges: { T: '1..30', s: '[0.01, 10]' },
  where: {
    R: 'sqrt(mean_i |∇f_i(x0)|^2)/mu',
    chi: '(1 - lambdaMin)/(1 - lambda2)',
    K: 'chi*(L + mu)/mu',
    q: 'max(1 - c/K, c - 1)',
  },
  symbols: {
    s: 'strong convexity in units of L',
    alpha: '$\\alpha$ step of the prices [F/X^2]',
    c: 'the same in units of half the longest one',
    lambda2: '$\\lambda_2$ second eigenvalue of the network',
    lambdaMin: '$\\lambda_n$ its smallest',
    chi: '$\\chi$ condition number of the network',
    K: 'chi times that of the losses',
    R: 'how far the first round takes the nodes, at most [X]',
    q: 'what a round leaves of the disagreement',
  },
  claims: {
    agree: {
      claim: 'sqrt(mean_i |x_i - x|^2) <= sqrt(chi)*q^(k - 1)*R when k >= 1',
      standing: 'conjectured: the bound',
      tightness: { 0.9: on(two(0.5), { s: 10 }) },
      mutants: {
        'sqrt(chi)*abs(1 - c/chi)^(k - 1)*R': { counterexample: two(0.5), reason: 'the curvature L forgotten' },
        'sqrt(chi)*(1 - c/K)^(k - 1)*R': { counterexample: on(two(1.99), { s: 10 }), reason: 'long steps at no price' },
      },
    },
    optimal: {
      claim: '|∇f(x)/mu + x - x0| <= L/mu*sqrt(chi)*q^(k - 1)*R when k >= 1',
      standing: 'conjectured',
      summary: 'the left side bounds the distance to the optimum',
      mutants: { 'R/1000': 'there at once' },
    },
  },
  proofIdea:
    'The prices take gradient steps on the dual problem, whose curvature lies between $(1 - \\lambda_2)/(L + \\mu)$ ' +
    'and $(1 - \\lambda_n)/\\mu$. So its gradient shrinks by $q$ in each round. That gradient is the disagreement, ' +
    'in the norm of $I - W$, which is off the plain one by $\\sqrt{\\chi}$ at most. After the first round it is at ' +
    'most $R$.',
});
