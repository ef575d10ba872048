import { on, theorem } from 'boundlab/define';
import { pow } from 'boundlab/math';
import { orderedAsynchronousSgd } from 'boundlab/methods';
import { absoluteValues, gaussianDip, noNoise, rademacher } from 'boundlab/scenarios';
import { anyOf } from './shared/orders.ts';

export default theorem({
  title: 'Asynchronous SGD with arbitrary delays, convex',
  summary:
    'On convex $G$-Lipschitz losses, $M$ asynchronous workers with $\\eta = \\frac{D}{G\\sqrt{MT}}$ reach an ' +
    'expected mean gap of $O(GD\\sqrt{M/T})$, in any order of arrival that repeats',

  assumes: ['convex', 'lipschitz(G)', 'minimizer', 'unbiased', 'bounded-second-moment(G)'],
  method: orderedAsynchronousSgd({ m: anyOf('M') }),
  parameters: { M: '1..inf', o: '[0, 1)' },
  where: ['eta > 0'],
  when: 'D > 0',
  symbols: {
    M: 'number of workers',
    o: 'number whose first digits in base M are the order of arrival, which then repeats. Other orders are not covered',
    G: 'bound on the root mean square of a stochastic gradient [F/X]',
  },
  claim: 'E[meanGap] <= D^2/(2*eta*k) + eta*G^2*(2*M - 1 + (M - 1)^2/k)/2 when k >= 1',

  source: 'mishchenko2022asgd',
  provenance: {
    derived:
      'Let y_k be x_k after also applying the M - 1 pending gradients at earlier models. Then y_{k+1} = y_k - eta g(x_k), E|y_k - x_k| <= (M - 1) eta G, and E|y_0 - x*|^2 <= D^2 + ((M - 1) eta G)^2 by convexity. Each iteration therefore decreases E|y - x*|^2 by at least 2 eta E[gap] - (2 M - 1)(eta G)^2. Sum over the iterations.',
  },

  proofIdea:
    'Define a virtual iterate $y$ to which every gradient is applied as soon as its computation starts, so that $y$ ' +
    'takes plain SGD steps. The iterate $x$ lacks at most one gradient of each other worker, whatever its delay. ' +
    'Hence $\\mathbb{E}\\|y - x\\| \\le (M - 1)\\eta G$. Insert this into the expansion of $\\|y^+ - x^*\\|^2$, and ' +
    'sum over the iterations.',

  tightness: { ratio: 0.9, on: absoluteValue(1, 0.1, 10) },
  mutants: {
    'D^2/(2*eta*k) + eta*G^2/2': {
      counterexample: on(absoluteValue(0.5, 2, 18), roundRobin()),
      reason: 'claims the bound of a single worker for any number of workers',
    },
    'D^2/(4*eta*k) + eta*G^2*(2*M - 1 + (M - 1)^2/k)/2': 'half of the first term',
  },
  without: {
    convex: {
      counterexample: on(absoluteValue(1, 0.03, 2000), gaussianDip({ start: 6 })),
      reason: 'far from the minimizer the gradient almost vanishes, so the method stalls',
    },
    'bounded-second-moment': {
      counterexample: on(absoluteValue(0.5, 0.4, 4), rademacher({ B: 5 }), { G: 1.5 }),
      reason: 'the noise is five times the gradient, so the second moment exceeds G^2',
    },
  },
  testRanges: { T: '1..18', M: '1..6', eta: '[0.02*D/G, 5*D/G]' },

  notes:
    'In each iteration some worker m returns a stochastic gradient at the model z_m that it last received. ' +
    'The order is arbitrary but independent of the noise. The claim holds for every constant step size; for ' +
    'the one in the summary and T >= M it is at most 2 G D sqrt(M/T). The derivation covers every order, but ' +
    'the tested ones repeat when the digits of o run out.',
  tier: 'core',
});

function absoluteValue(start: number, c: number, T: number) {
  return on(absoluteValues({ weights: [1], center: [0], start: [start] }), noNoise({ sigma2: 0 }), {
    M: 1,
    o: 0,
    eta: `${c}*D/G`,
    T,
  });
}

/** Six workers in round-robin order: 0.012345012345... in base 6. */
function roundRobin() {
  return { M: 6, o: 1865 / (pow(6, 6) - 1) };
}
