import { on, theorem } from 'boundlab';
import { tabulate } from 'boundlab/math';
import { path, sameCurvature } from 'boundlab/scenarios';

const line = on(
  sameCurvature({ curvature: 1, start: [0], centers: tabulate(9, (i) => [i - 4]) }),
  path({ nodes: 9, laziness: 0 }),
);

export default theorem({
  title: 'CHOCO-Gossip: erratum on the step size',
  summary:
    'With the step size as printed in the source, CHOCO-Gossip contracts by exactly $1 - \\gamma(1 - ' +
    '\\lambda_2)$, which is slower than the stated rate',
  notes:
    'The printed step size has the square of the spectral gap in its numerator, where the proof needs the gap ' +
    'itself. Even without compression, as here, the rate then has the cube of the gap. A path of nine nodes ' +
    'is a counterexample.',
  source: 'koloskova2019',

  assumes: ['finite-sum(n)', 'isotropic(h)@each', 'doubly-stochastic', 'mixing(rho)'],
  // On slower networks the rate is within 1e-13 of 1, where doubles do not tell it from the mean, which stays.
  when: ['n >= 2', 'rho < 0.9999'],
  method: ['x_i0 = x0 - ∇f_i(x0)/h', 'x_i+ = x_i + gamma*sum_j W_ij*(x_j - x_i)', 'x+ = mean_i x_i+'],
  parameters: { gamma: 's^2/(8*s + s^2 + 4*beta^2 + 2*s*beta^2)' },
  where: { s: '1 - rho', beta: '1 - lambdaMin' },
  symbols: {
    gamma: '$\\gamma$ published step size of the gossip [1]',
    s: 'spectral gap of the network',
    beta: '$\\beta$ largest eigenvalue of I - W',
    lambda2: '$\\lambda_2$ second largest eigenvalue of the mixing matrix',
    lambdaMin: '$\\lambda_n$ its smallest',
  },
  claim: 'rate = 1 - gamma*(1 - lambda2)',
  standing:
    'derived: Without compression an iteration multiplies by I - gamma (I - W). Its eigenvalues 1 - gamma (1 - lambda_i) are positive, so lambda_2 gives the rate.',
  falseClaims: {
    'rate^2 <= 1 - s^2/82': {
      source: 'koloskova2019, Theorem 2',
      erratum: {
        version: 'The ICML 2019 paper, arXiv:1902.00340. We did not record the revision.',
        setting:
          'The mixing matrix W has the spectral gap s, and `beta` is the largest eigenvalue of I − W. Without ' +
          'compression, the step size of CHOCO-Gossip is `gamma = s^2/(8*s + s^2 + 4*beta^2 + 2*s*beta^2)`. In the ' +
          'long run, an iteration multiplies the distance to consensus by `rate`.',
        counterexample:
          'Take a path of nine nodes with the weight 1/3 on each edge. Then s = (2/3)(1 − cos 20°) = 0.0402, β = ' +
          '1.293 and γ = 0.000226. The squared rate is (1 − γs)² = 1 − 0.0000182, and the bound is 1 − 0.0000197.',
        correction:
          'The numerator of the step size should have s in place of s². For the printed step size, our corrected ' +
          'rate uses the second largest eigenvalue of W:',
        consequence:
          'The stated rate survives with the step size of the proof, and passes our tests as ' +
          '`decentralized/choco-gossip`.',
      },
    },
  },
  proofIdea:
    'With whole messages a round multiplies the disagreement by $I - \\gamma(I - W)$, and so removes only ' +
    '$\\gamma(1 - \\lambda_2)$ of its slowest part. The published step has the square of the spectral gap, so the ' +
    'rate has its cube.',

  examples: line,
  mutants: { '1 - gamma': 'a network that agrees at once' },
});
