import { on, theorem } from 'boundlab';
import { rows } from 'boundlab/math';

export default theorem({
  title: 'Muon with RMS matching: dependence on the width',
  summary:
    'If the update of Muon is scaled to the RMS of AdamW, it changes the outputs of a square layer of width $n$ in ' +
    'proportion to $\\sqrt{n}$',
  setting:
    'Let $U$ be $\\sqrt{\\max(m, n)}$ times the polar factor of the gradient of a layer with $n$ inputs and $m$ ' +
    'outputs. Let $x$ be an input of the batch, whose inputs are linearly independent, and so are the derivatives ' +
    'of the loss in their outputs.',
  notes:
    'So the rate has to fall like 1/sqrt(width) to keep that change; with the factor sqrt(m/n) in the place of ' +
    'sqrt(max(m, n)) it can stay. The source, whose step is 0.2 U, asks only that entries move as under AdamW. For ' +
    'batches larger than the layer, and with momentum, the right side is an upper bound.',
  source: 'liu2025',

  parameters: { b: '1..3', m: '3..inf', n: '3..inf', X: '(-inf, inf)^(b x n)', S: '(-inf, inf)^(b x m)' },
  testRanges: { m: '3..8', n: '3..8', X: '[-1, 1]^(b x n)', S: '[-1, 1]^(b x m)' },
  when: ['sigmaMin(X) > 0.1', 'sigmaMin(S) > 0.1'],
  where: { G: "S'*X", U: "sqrt(max(m, n))*G*(G'*G)^(-1/2)", x: 'X_1' },
  symbols: {
    m: 'outputs of the layer',
    n: 'its inputs',
    X: 'inputs of a batch',
    x: 'one of them',
    S: 'slopes of the loss in their outputs',
    G: 'the gradient',
    U: 'the step, over the rate',
  },
  claim: '|U*x|/sqrt(m) = sqrt(n*max(m, n)/m)*(|x|/sqrt(n))',
  standing: 'conjectured',
  proofIdea:
    'The gradient is the sum of the products of output derivatives and inputs, so its rows span the inputs of the ' +
    'batch. On that span its polar factor keeps lengths. A length is $\\sqrt{n}$ times the root mean square of $n$ ' +
    'inputs, and $\\sqrt{m}$ times that of $m$ outputs.',

  examples: on({ X: rows('1 0.5 -1 0.2; 0.3 1 0.4 -1'), S: rows('1 0 -0.5 1; 0.2 1 1 0') }),
  mutants: { '|x|/sqrt(n)': 'the same at every width', 'n*(|x|/sqrt(n))': 'growth with the width itself, as for Adam' },
  without: {
    'the factor of the width': {
      where: { U: "G*(G'*G)^(-1/2)" },
      reason: 'the unscaled polar factor is smaller by sqrt(max(m, n))',
    },
  },
});
