import { on, theorem } from 'boundlab';
import { tabulate } from 'boundlab/math';

/** Every unit is where it is steepest. */
const centred = (N: number) => on({ x: [0.5], W: tabulate(N, () => [[4]]), b: tabulate(N, () => [-2]) });

export default theorem({
  title: 'Vanishing gradients of sigmoid networks',
  summary: 'The Jacobian of a sigmoid network has a norm of at most $\\prod_l \\|W_l\\|/4$',
  setting:
    'Let $J_N$ be the Jacobian of a network with $N$ sigmoid layers of any weights $W_l$, from its input to its ' +
    'output.',
  source: 'bengio1994',
  survey: { topic: 'vanishing-gradients', after: 'bengio1994' },

  parameters: { N: '1..inf', d: '1..inf', x: '(-inf, inf)^d', W: '(-inf, inf)^(N x d x d)', b: '(-inf, inf)^(N x d)' },
  testRanges: { N: '1..6', d: '1..3', x: '[-2, 2]^d', W: '[-4, 4]^(N x d x d)', b: '[-2, 2]^(N x d)' },
  where: {
    h_0: 'x',
    'h_{l+1}': '1/(1 + exp(-W_{l+1}*h_l - b_{l+1}))',
    J_0: 'I_d',
    'J_{l+1}': 'diag(h_{l+1}*(1 - h_{l+1}))*W_{l+1}*J_l',
  },
  symbols: {
    N: 'layers',
    x: 'input',
    W: 'weights',
    b: 'biases',
    h: 'signal',
    J: 'its Jacobian in x',
  },
  claim: '|J_N|_2 <= prod_{l<=N} (|W_l|_2/4)',
  standing:
    'derived: The Jacobian is a product of the matrices W_l and of diagonal matrices of slopes of the sigmoid, which are at most 1/4. The spectral norm is submultiplicative.',
  proofIdea:
    'By the chain rule the Jacobian is a product of the layers and of diagonal matrices of activation derivatives. ' +
    'The derivative of a sigmoid is $s(1 - s) \\le 1/4$.',

  attainedAt: [centred(1), centred(6)],
  mutants: { '(prod_{l<=N} |W_l|_2)/4^(N + 1)': 'one layer too many', '4^(-N)': 'weights said not to help' },
  without: {
    'sigmoid units': {
      where: { 'h_{l+1}': 'tanh(W_{l+1}*h_l + b_{l+1})', 'J_{l+1}': 'diag(1 - h_{l+1}^2)*W_{l+1}*J_l' },
      counterexample: centred(1),
      reason: 'tanh, whose slope reaches 1',
    },
  },
});
