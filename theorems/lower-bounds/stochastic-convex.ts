import { on, theorem } from 'boundlab/define';
import { tabulate } from 'boundlab/math';

export default theorem({
  title: 'Lower bound, stochastic convex: Ω(1/√T)',
  summary:
    'For every method that sees $T$ stochastic gradients of size $G$, there is a linear function on $[-R, R]$ on which its expected gap is at least $\\frac{G R}{4\\sqrt{T}}$',

  setting:
    'Let any method see $T$ stochastic gradients $\\pm G$ of a linear function on $[-R, R]$, whose slope ' +
    '$\\pm G/(2\\sqrt{T})$ has an unknown sign.',
  parameters: { T: '1..inf', G: '(0, inf)', R: '(0, inf)', a: '[-1, 1]^T', b: '[-1, 1]' },
  where: {
    delta: '1/(2*sqrt(T))',
    'p(s)': '(1 + s*delta)/2',
    'r(s)': 'delta*G*R*sum_{j=0}^{T} binom(T, j)*p(s)^j*p(-s)^(T - j)*(1 + s*(a_j if j > 0 else b))',
  },
  symbols: {
    T: 'number of stochastic gradients',
    G: 'size of a stochastic gradient',
    R: 'radius of the feasible set',
    a: 'mean output of the method after 1, ..., T positive gradients, in units of R',
    b: 'mean output if no gradient is positive, in units of R',
    delta: '$\\delta$ slope of the function, in units of G',
    p: 'probability of a positive gradient if the sign is s',
    r: 'expected optimality gap if the sign is s',
  },
  claim: 'max(r(1), r(-1)) >= G*R/(4*sqrt(T))',

  source: ['nemirovski1983', 'agarwal2012'],
  provenance: {
    derived:
      'The mean of the two risks is at least delta G R (1 - TV), where TV is the total variation distance between the two distributions of the answers. Their Hellinger affinity is (1 - delta^2)^(T/2), so TV <= sqrt(1 - (1 - delta^2)^T) <= delta sqrt(T) = 1/2.',
  },

  proofIdea:
    'The two functions have their minimizers at opposite ends, so a method must find the sign of the slope. That ' +
    'means telling apart two coins whose biases differ by $1/(2\\sqrt{T})$. With $T$ tosses every test errs with ' +
    'probability at least $1/4$.',

  tightness: { ratio: 1, on: majorityVote(1) },
  mutants: {
    'G*R/4': 'claims a lower bound that does not decrease with T',
    'G*R/(3*sqrt(T))': { counterexample: majorityVote(25), reason: 'replaces the constant 1/4 by 1/3' },
  },
  examples: majorityVote(25),
  testRanges: { T: '1..12', G: '[0.1, 10]', R: '[0.1, 10]' },

  notes:
    'So the rate of SGD on convex Lipschitz functions is optimal. The sources prove this rate, also in higher dimensions, ' +
    'with an unspecified constant. The function is s delta G x with an unknown sign s, and a stochastic gradient is G with ' +
    'probability (1 + s delta)/2 and otherwise -G, at every point. The gap is linear in the output, so a method, even a ' +
    'randomized one, is described by its mean output for each number of positive answers.',
  tier: 'core',
});

/** The optimal method takes a majority vote on the signs of the stochastic gradients. */
function majorityVote(T: number) {
  return on({ T, G: 1, R: 1, b: 1, a: tabulate(T, (j) => Math.sign(T - 2 * (j + 1))) });
}
