import { on, theorem } from 'boundlab/define';

export default theorem({
  title: 'Linear residual networks have no bad critical points near the identity',
  summary:
    'If all $N$ branches have a spectral norm of at most $\\tau < 1$, the gradient norm in each layer is at least ' +
    '$2(1 - \\tau)^{N - 1}\\lambda_{\\min}(\\Sigma)$ times the error of the end-to-end matrix',

  setting:
    'Let the network $(I + C)(I + B)(I + A)$ fit the linear map $R$ with the squared loss, on inputs with the ' +
    'covariance $\\Sigma$.',
  where: [
    'd ∈ ℕ',
    'A, B, C, R, S ∈ ℝ^(d x d)',
    "Sigma = S*S'",
    'Z(U, V, W) = (I_d + W)*(I_d + V)*(I_d + U) - R',
    'F(U, V, W) = |Z(U, V, W)*S|_F^2',
    'tau = max(|A|_2, |B|_2, |C|_2)',
    'least = min(|∇_U F(A, B, C)|_F, |∇_V F(A, B, C)|_F, |∇_W F(A, B, C)|_F)',
  ],
  symbols: {
    R: 'target matrix',
    Sigma: '$\\Sigma$ covariance of the inputs',
    Z: 'error of the end-to-end matrix',
    F: 'excess risk',
    tau: '$\\tau$ largest spectral norm of a branch',
    least: 'smallest gradient norm of a layer',
  },
  claim: 'least >= 2*(1 - tau)^2*lambdaMin(Sigma)*|Z(A, B, C)|_F when tau < 1',

  source: 'hardt2017, Theorem 2.2',
  provenance: { published: 'hardt2017, proof of Theorem 2.2', versionRead: 'the submission to ICLR 2017' },

  proofIdea:
    'The gradient in a layer is $2Z\\Sigma$ for the error $Z$, multiplied on both sides by the other layers. Each ' +
    'of them has singular values of at least $1 - \\tau$.',

  tightness: { ratio: 1, on: scalarLayers(-0.5) },
  mutants: {
    '2*(1 - tau)*lambdaMin(Sigma)*|Z(A, B, C)|_F': {
      counterexample: scalarLayers(-0.5),
      reason: 'replaces (1 - tau)^2 by 1 - tau, the factor for two layers',
    },
    'least >= 2*lambdaMin(Sigma)*|Z(A, B, C)|_F/100': {
      counterexample: scalarLayers(-0.99),
      reason: 'claims a constant that does not depend on tau, although the plain network has a saddle at 0',
    },
  },
  testRanges: {
    d: '1..3',
    A: '[-0.5, 0.5]^(d x d)',
    B: '[-0.5, 0.5]^(d x d)',
    C: '[-0.5, 0.5]^(d x d)',
    R: '[-2, 2]^(d x d)',
    S: '[-2, 2]^(d x d)',
  },

  notes:
    'The source has any depth N, and this file has N = 3. The error vanishes at a critical point, so it is a global ' +
    'minimizer.',
  tier: 'core',
});

function scalarLayers(a: number) {
  return on({ A: [[a]], B: [[a]], C: [[a]], R: [[1]], S: [[1]] });
}
