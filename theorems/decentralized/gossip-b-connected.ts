import { on, theorem } from 'boundlab';
import { tabulate } from 'boundlab/math';

/** A path, whose even and odd links are the two permutations, with its slowest vector. */
const path = (n: number, share: number) =>
  on({
    z: tabulate(n, (i) => Math.cos((Math.PI * (i + 0.5)) / n)),
    B: 1,
    u: tabulate(6, (row) => tabulate(n, (i) => ((i + row) % 2 ? i : i + 2))),
    s: tabulate(6, () => share),
  });

export default theorem({
  title: 'Gossip on time-varying graphs: linear consensus',
  summary:
    'If the union of $B$ consecutive graphs is connected and all nonzero weights are at least $a$, these ' +
    'rounds contract the consensus error by $1 - 4a(1 - a)(1 - \\cos(\\pi/n))$',
  setting:
    'Let $n$ nodes mix their values by doubly stochastic matrices, which may change from round to round. Let each ' +
    'node keep a fraction of its own value, no positive weight be below $a \\le 1/2$, and the links of a window of ' +
    '$B$ rounds together connect all nodes.',
  notes:
    'The doubly stochastic matrices W_t are written as mixtures of permutations, and the rank condition ' +
    'states connectivity. For large n and small a the contraction is about 1 - 2 pi^2 a/n^2, which is sharp ' +
    'on a path. The source has 1 - a/(2 n^2).',
  source: 'nedic2009averaging',

  parameters: { n: '2..inf', z: '(-inf, inf)^n', B: '1..3', u: '0..8^(6 x n)', s: '[0.02, 0.48]^6' },
  testRanges: { n: '2..7', z: '[-3, 3]^n' },
  when: 'rank(sum_{t=1}^{B} (I - W_t)) = n - 1',
  where: {
    r_li: 'sum_{j=1}^{n} (1 if u_lj < u_li or u_lj = u_li and j <= i else 0)',
    'R_{l,i<=n,j<=n}': '1 if j = r_li else 0',
    W_t: 'I + sum_{l=2*t-1}^{2*t} s_l*(R_l - I)',
    a: 'min(1/2, min_{t=1}^{B} min_{i=1}^{n} min_{j=1}^{n} (W_{t,i,j} if W_{t,i,j} > 0 else 1))',
    x_0: 'z',
    'x_{t+1}': 'W_{t+1}*x_t',
    'V(x)': 'sum_{i=1}^{n} (x_i - mean_{j=1}^{n} x_j)^2',
  },
  symbols: {
    n: 'number of nodes',
    z: 'what they hold as a window begins',
    B: 'its rounds',
    u: 'any numbers',
    r: 'their ranks',
    R: 'so any permutations',
    s: 'their shares',
    W: 'doubly stochastic matrix of a round',
    a: 'least weight that is not 0',
    x: 'what the nodes hold',
    V: 'disagreement',
  },
  claim: 'V(x_B) <= (1 - 4*a*(1 - a)*(1 - cos(pi/n)))*V(x_0)',
  standing: 'conjectured: the sharp constant',
  scale: '|z|^2',
  proofIdea:
    'A round $W$ lowers the sum of squares by $\\sum_{i<j} A_{ij}(x_i - x_j)^2$, for $A = W^TW$. Sort the values at ' +
    'the start of a window: each gap between them stays open until a link first bridges it. Then a node on either ' +
    'side mixes both sides, which gains at least $2a(1 - a)$ times the squared gap. The squared gaps add up to at ' +
    'least $2(1 - \\cos(\\pi/n))$ times $V$, as on a path.',

  attainedAt: path(2, 0.2),
  tightness: { 0.99: path(4, 0.02) },
  mutants: {
    '(1 - 4*a*(1 - cos(pi/n)))*V(x_0) when a <= 1/4': 'the factor of small weights, for all',
    '(1 - 4*a*(1 - a)*(1 - cos(2*pi/n)))*V(x_0) when n >= 4': 'the rate of a ring',
  },
  without: {
    'weight for a node’s own value': {
      where: { W_t: 'R_{2*t-1}' },
      counterexample: path(2, 0.2),
      reason: 'two nodes that swap their values',
    },
  },
});
