import { on, theorem } from 'boundlab';
import { tabulate } from 'boundlab/math';

export default theorem({
  title: 'Private prefix sums by the square-root factorization',
  summary:
    'With correlated noise, the standard deviation of each of $T$ private running sums is at most $\\frac{\\log ' +
    'T}{\\pi} + 1.07$ times that of a single private term',
  setting:
    'Let the running sums of $g$ be published as $C(Cg + \\xi)$, where $C$ is lower triangular with the ' +
    'coefficients of $(1 - z)^{-1/2}$ along its diagonals, and the noise $\\xi$ makes $Cg$ private.',
  notes:
    'Publish C (C g + noise), where each example counts in one term of g. The noise must hide the longest column of C, and reaches a ' +
    'sum through a row: the left side is the largest deviation of a sum, over that of one private term. For a thousand sums it is 3.3. ' +
    'The constant is (gamma + log 16)/pi with Euler’s gamma, rounded up.',
  source: ['fichtenberger2022', 'folklore: the sum is Landau’s constant, whose asymptotics are classical'],

  parameters: { T: '1..inf', g: '(-inf, inf)^T' },
  testRanges: { T: '1..40', g: '[-1, 1]^T' },
  where: {
    a_0: '1',
    a_i: '(1 - 1/(2*i))*a_{i-1}',
    'C_{i<=T,j<=T}': 'a_{i-j} if j <= i else 0',
    'A_{i<=T,j<=T}': '1 if j <= i else 0',
  },
  symbols: {
    T: 'number of sums',
    g: 'their terms',
    A: 'matrix that makes running sums',
    C: 'its square root',
    a: 'coefficients of the series of 1/sqrt(1 - z)',
  },
  claims: {
    noise: {
      claim: '(max_{i<=T} |C_i|)*max_{j<=T} sqrt(sum_{i<=T} C_ij^2) <= log(T)/pi + 1.0663',
      standing: 'conjectured',
      attainedAt: on({ g: tabulate(40, () => 1) }),
      mutants: { 'log(T)/pi + 1': 'a little less' },
      without: {
        'the square-root factorization': {
          where: { a_i: '1' },
          reason: 'with the prefix-sum matrix as the factor, the product of the norms is T',
        },
      },
    },
    sums: {
      claim: 'C*(C*g) = A*g',
      standing: 'conjectured',
      scale: '|g|',
      summary: 'without noise the sums are right',
      mutants: { 'C*g = A*g': 'the matrix applied once' },
    },
  },
  proofIdea:
    'One term moves $Cg$ by at most the longest column of $C$, and a sum gets the noise through one row. Their ' +
    'product is the sum of the squared coefficients. The $j$-th square is about $1/(\\pi j)$.',
});
