import { theorem } from 'boundlab';

export default theorem({
  title: 'Distance of two runs of gradient descent on neighboring samples, smooth convex',
  summary:
    'On $N$ convex, $L$-smooth, $G$-Lipschitz losses with $\\eta_k \\le 2/L$, replacing one example moves the iterate of ' +
    'gradient descent by at most $\\frac{2G}{N}\\sum_{j<k} \\eta_j$',
  source: 'hardt2016, for the argument',

  assumes: ['convex', 'smooth(L)'],
  method: [
    'y0 = x0',
    'any u: |u| <= G',
    'any v: |v| <= G',
    'x+ = x - eta_k*((1 - 1/N)*∇f(x) + u/N)',
    'y+ = y - eta_k*((1 - 1/N)*∇f(y) + v/N)',
  ],
  where: ['0 < eta_k <= 2/L', 'G > 0', 'N ∈ ℕ'],
  symbols: { N: 'number of examples', G: 'Lipschitz constant of the last example [F/X]' },
  claim: '|x - y| <= 2*G/N*sum_{j<k} eta_j',
  standing:
    'derived: The step on the common examples is nonexpansive, and the replaced example adds at most 2 G eta/N to the distance.',

  proof: {
    norms: true,
    invariant: '|x - y| <= 2*G/N*sum_{j<k} eta_j',
    step: {
      'nonexpansive-step(x, y, eta_k*(1 - 1/N))': '1',
      'triangle(1, x - y - eta_k*(1 - 1/N)*(∇f(x) - ∇f(y)), -eta_k/N, u_k, eta_k/N, v_k)': '1',
      condition: 'eta_k/N',
    },
  },
  mutants: {
    'G/N*sum_{j<k} eta_j': 'halves the bound on the distance of the two runs',
    '2*G/N^2*sum_{j<k} eta_j': 'claims a distance of order 1/N^2 instead of 1/N',
  },
  testRanges: { T: '1..8', N: '1..20', G: '[0.1, 10]' },

  notes:
    'Here f is the mean loss of the N - 1 common examples. The runs x and y differ in the last example, whose gradients ' +
    'are u and v. The generalization gap is at most G times this distance, which no machine has checked.',
  tier: 'core',
});
