import { on, theorem } from 'boundlab';

export default theorem({
  title: 'Early stopping versus ridge regression',
  summary:
    'On least squares, early stopping has at most 1.69 times the risk of ridge regression with the ' +
    'corresponding penalty',
  setting:
    'Let gradient flow on least squares start at 0 and stop at the time $t$, and let ridge regression have the ' +
    'penalty $1/t$. The labels are linear in the inputs, with uncorrelated noise of one variance.',
  source: 'ali2019, Theorem 1',
  survey: { topic: 'early-stopping' },

  parameters: {
    n: '1..inf',
    d: '1..inf',
    X: '(-inf, inf)^(n x d)',
    b: '(-inf, inf)^d',
    s: '[0, inf)',
    t: '(0, inf)',
    lambda: '1/t',
  },
  testRanges: { n: '1..4', d: '1..4', X: '[-3, 3]^(n x d)', b: '[-2, 2]^d', s: '[0, 2]', t: '[0.01, 100]' },
  where: {
    F: "pinv(X)*(I - expm(-t*X*X'/n))",
    G: "(X'*X + n*lambda*I)^-1*X'",
    'R(A)': '|A*X*b - b|^2 + s^2*|A|_F^2',
    'S(A)': '|X*(A*X*b - b)|^2 + s^2*|X*A|_F^2',
  },
  symbols: {
    X: 'inputs',
    b: 'true weights',
    s: 'standard deviation of the noise in a label',
    t: 'time at which the flow stops',
    lambda: '$\\lambda$ penalty',
    F: 'linear map from the labels to the weights of early-stopped gradient flow',
    G: 'linear map from the labels to the weights of ridge regression',
    R: 'estimation risk: squared bias plus variance',
    S: 'in-sample prediction risk',
  },
  claims: {
    weights: {
      claim: 'R(F) <= 1.6862*R(G)',
      summary: 'the estimation risk, for any true weights',
      standing: 'ali2019, Theorem 1',
      attainedAt: worst(),
      mutants: {
        '1.6858*R(G)': 'just below the maximum 1.68591 of the ratio',
        '1.2986*R(G)': 'the square root of the constant',
        'R(G)': 'claims that early stopping is never worse than ridge regression',
      },
    },
    predictions: {
      claim: 'S(F) <= 1.6862*S(G)',
      summary: 'the prediction risk on the training inputs',
      standing: 'ali2019, Theorem 1',
      attainedAt: worst(),
    },
    bias: {
      claim: '|F*X*b - b| <= |G*X*b - b|',
      summary: 'the bias alone is never larger',
      standing: 'conjectured',
      scale: '|b|',
      mutants: { '|F*X*b - b| >= |G*X*b - b|': 'reverses the inequality' },
    },
  },
  proofIdea:
    'Along each singular direction both risks are a squared bias plus a variance. As $e^{-u} \\le 1/(1 + u)$, the ' +
    'flow has less bias. As $1 - e^{-u} \\le 1.2985\\,u/(1 + u)$, its variance is at most $1.2985^2$ times that of ' +
    'ridge.',

  without: {
    lambda: [
      {
        parameters: { lambda: '2/t' },
        counterexample: worst(),
        reason: 'the penalty 2/t lowers the variance of ridge regression, so the ratio exceeds the constant',
      },
      {
        parameters: { lambda: '1/t^2' },
        counterexample: on(worst(), { t: 0.1 }),
        reason: 'for small t, the penalty 1/t^2 gives ridge regression a much smaller variance',
      },
    ],
  },
});

/** No signal, one eigenvalue 1, and the t that maximizes (1 - exp(-t)) (1 + t)/t. */
function worst() {
  return on({ X: [[1]], b: [0], s: 1, t: 1.7932821 });
}
