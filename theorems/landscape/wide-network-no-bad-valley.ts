import { on, theorem } from 'boundlab/define';
import { rows } from 'boundlab/math';

export default theorem({
  title: 'Wide networks: a path to zero loss in the output layer',
  summary:
    'If the hidden features of the $n$ examples are linearly independent, a straight path in the output ' +
    'weights decreases the squared loss monotonically to 0',

  setting:
    'Let the hidden layer of a two-layer network give linearly independent features of the examples, and let the ' +
    'output weights go straight to the nearest ones that fit all of them. The loss is half the squared error.',
  where: [
    'n, d ∈ ℕ',
    'X ∈ ℝ^(n x d)',
    'y ∈ ℝ^n',
    'm ∈ ℕ',
    'W ∈ ℝ^(m x d)',
    'a ∈ ℝ^m',
    '0 <= s <= 1',
    "H = tanh(X*W')",
    'L(b) = |H*b - y|^2/2',
    'v = pinv(H)*(y - H*a)',
    "lambdaMin(H*H') > 0.0001",
  ],
  symbols: {
    X: 'inputs',
    y: 'labels',
    W: 'input weights',
    H: 'hidden features',
    a: 'any output weights',
    L: 'loss as a function of the output weights',
    v: 'direction to the nearest interpolating weights',
    s: 'position on the path',
  },
  claim: 'L(a + s*v) = (1 - s)^2*L(a)',
  scale: 'L(a) + |y|^2',

  source: 'venturi2019',
  provenance: {
    derived: 'H has full row rank, so H v = y - H a, and the residual along the path is 1 - s times the initial one.',
  },

  proofIdea:
    'The features of the examples are linearly independent, so some output weights fit all labels. On the segment ' +
    'to these weights, the residuals decrease linearly.',

  mutants: {
    '(1 - s)*L(a)': 'claims a linear decrease along the path',
    '(1 - s)^3*L(a)': 'claims a cubic decrease along the path',
    'L(a)': 'claims that the loss is constant along the path',
  },
  without: {
    'nonlinear units': {
      where: { H: "X*W'" },
      counterexample: threeExamples(),
      reason: 'linear features of two inputs have rank 2, and cannot fit three examples',
    },
    'a unit for each example': {
      where: { H: "tanh(X*W_1)*1_m'" },
      counterexample: threeExamples(),
      reason: 'copies of one unit give features of rank 1',
    },
    'different inputs': {
      where: { H: "1_n*tanh(W*X_1)'" },
      counterexample: threeExamples(),
      reason: 'no network fits different labels on the same input',
    },
  },
  examples: threeExamples(),
  testRanges: {
    n: '1..4',
    d: '1..4',
    m: '1..7',
    X: '[-2, 2]^(n x d)',
    y: '[-2, 2]^n',
    W: '[-2, 2]^(m x d)',
    a: '[-2, 2]^m',
  },

  notes:
    'Random tanh features of width at least n are independent if no input is 0 and no two are equal or ' +
    'opposite. The source also treats degenerate features, by first moving the hidden weights at constant ' +
    'loss.',
  tier: 'core',
});

/** Three examples in the plane and three hidden units, halfway along the path. */
function threeExamples() {
  return on({ X: rows('1 0; 0 1; 1 1'), y: [1, 1, 0], W: rows('2 0; 0 2; 1 1'), a: [1, 0, -1], s: 0.5 });
}
