import { on, theorem } from 'boundlab';

const at = on({ n: 4, N: 2 });
const given = 'Var[r] <= N*(9 + 2*log(n))/(4*n^2)';

export default theorem({
  title: 'Singular values of a product of Gaussian layers',
  summary:
    'For $N$ Gaussian linear layers of variance $1/n$, the expected mean logarithm of the singular values is ' +
    'at most $-N/2$, at any width',
  setting:
    'Let $\\sigma_i$ be the singular values of a product of $N$ square layers with independent normal weights of ' +
    'mean 0 and variance $1/n$.',
  notes:
    'The layers are linear, with weights of variance 1/n. A given vector keeps its mean squared length, as a few ' +
    'singular values grow; but volume shrinks, and width is no cure. In wide networks both bounds meet, at the ' +
    'geometric mean exp(-1/2) = 0.61 a layer.',
  source: 'saxe2014, for the phenomenon',

  parameters: { n: '1..4', N: '1..3' },
  where: { W_l: '~ normal^(n x n)', J_0: 'I_n', 'J_{l+1}': 'W_l*J_l/sqrt(n)', r: '-mean_{i<=n} log(sigma_i(J_N))' },
  symbols: {
    n: 'units in a layer',
    N: 'layers',
    W: 'their weights',
    J: 'Jacobian',
    r: 'minus the mean logarithm of its singular values',
  },
  claims: {
    fades: {
      claim: 'E[r] >= N/2',
      standing: 'conjectured',
      samplingBound: given,
      tightness: { 0.75: at },
      mutants: { N: { counterexample: at, reason: 'the pace of the squares' } },
      without: {
        'independent weights': {
          where: { 'J_{l+1}': "W_l*(W_l'*W_l)^(-1/2)*J_l" },
          counterexample: at,
          reason: 'orthogonal layers keep all singular values at 1',
        },
      },
    },
    wide: {
      claim: 'E[r] <= N/2*(1 + (1 + log(n))/(2*n))',
      standing: 'conjectured',
      summary: 'and in wide networks they decay hardly more',
      samplingBound: given,
      tightness: { 0.85: at },
      mutants: { 'N/2': { counterexample: at, reason: 'the limit, at any width' } },
    },
  },
  proofIdea:
    'The logarithms of the singular values add up to that of the determinant, and determinants of layers multiply. ' +
    'By Gram-Schmidt, the squared determinant of a layer is a product of chi-square variables with ' +
    '$i = 1, \\dots, n$ degrees of freedom, over $n^n$. Their mean logarithms are below $\\log i - 1/i$, by at most ' +
    '$1/(3i^2)$. Add these up by Stirling’s formula.',
});
