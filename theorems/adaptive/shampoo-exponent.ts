import { on, theorem } from 'boundlab';
import { rows } from 'boundlab/math';

/** Two gradients with one entry each, on the diagonal. */
const apart = (small: number) => on({ G: [rows('1 0; 0 0'), rows(`0 0; 0 ${small}`)], S: rows('1 0; 0 0'), s: 0 });

export default theorem({
  title: 'Shampoo as a Kronecker approximation of AdaGrad',
  summary:
    'The product $L \\otimes R/\\operatorname{tr}(L)$ approximates the matrix of full-matrix AdaGrad within a ' +
    'factor $\\sqrt{m n}$ of the error of the best Kronecker product',
  setting:
    'Let $H$ be the sum of $\\operatorname{vec}(G)\\operatorname{vec}(G)^T$ over gradient matrices $G$ with $m$ ' +
    'rows and $n$ columns, and let $A \\otimes B$ be any Kronecker product.',
  notes:
    'No Kronecker product is nearer to H than L ⊗ R/tr(L) by more than the factor sqrt(m n). For their roots ' +
    'that is false. This suggests the powers -1/2 for AdaGrad’s H^(-1/2), where Shampoo was published with -1/4.',
  source: 'morwani2024, for L and R as one step of power iteration',

  parameters: { k: '1..4', m: '2..3', n: '2..3', G: '[-2, 2]^(k x m x n)', S: '[-1, 1]^(m x m)', s: '0..20' },
  when: "|sum_t G_t'*S*G_t|_F > 0",
  where: {
    L: "sum_t G_t*G_t'",
    R: "sum_t G_t'*G_t",
    'H_{i,j}': "sum_t G_{t,i}*G_{t,j}'",
    'e(U, V)': 'sqrt(sum_{i<=m} sum_{j<=m} |H_{i,j} - U_ij*V|_F^2)',
    A_0: 'S',
    B_l: "(sum_t G_t'*A_l*G_t)/|A_l|_F^2",
    'A_{l+1}': "(sum_t G_t*B_l*G_t')/|B_l|_F^2",
  },
  symbols: {
    G: 'gradients',
    L: 'Shampoo’s left matrix',
    R: 'its right one',
    H: 'matrix of full AdaGrad, in blocks',
    e: 'distance of U ⊗ V from it',
    S: 'any left factor',
    B: 'the best right factor for A',
    A: 'the best left one for B: from almost any S, turns lead to the nearest product',
    s: 'any number of such turns',
  },
  claim: 'e(L/tr(L), R) <= sqrt(m*n)*e(A_s, B_s)',
  standing: 'conjectured: the bound',
  scale: 'tr(L)',
  proofIdea:
    'Rearranged, $H$ is the map $X \\mapsto \\sum GXG^T$, Kronecker products are the maps of rank 1, and the ' +
    'nearest one has positive semidefinite factors. Shampoo’s $L \\otimes R/\\operatorname{tr} L$ is the one that ' +
    'agrees with it on the identity, from both sides. So its error is that of the nearest one between two oblique ' +
    'projections. These have norms of at most $\\sqrt{m}$ and $\\sqrt{n}$, as the trace of a positive semidefinite ' +
    'matrix is at least its Frobenius norm.',

  attainedAt: apart(0.01),
  mutants: { 'e(A_s, B_s)': { counterexample: apart(0.5), reason: 'the nearest product itself' } },
  without: {
    'L and R themselves': {
      where: { L: "(sum_t G_t*G_t')^(1/2)", R: "(sum_t G_t'*G_t)^(1/2)" },
      counterexample: apart(0.1),
      reason: 'the square roots of L and R, as in the published method, approximate worse',
    },
  },
});
