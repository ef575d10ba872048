import { on, theorem } from 'boundlab';

export default theorem({
  title: 'Finite-time consensus with one peer per round',
  summary: 'For any $n$, a sequence of $2\\lfloor\\log_2 n\\rfloor + 1$ weighted matchings computes the exact average',
  setting:
    'Let $n$ nodes talk to partners $1, 2, \\dots, 2^m, \\dots, 2, 1$ positions away, within blocks of twice that ' +
    'size. In full blocks they take plain means. In a last block of $N < 2s$ nodes they rest while $s$ grows, and ' +
    'from $s = 2^m$ on move the fraction $s/N$ of the way to each other.',
  notes:
    'Three nodes need three rounds, with the weights 1/2, 2/3 and 1/2. Unweighted pairwise averages cannot do ' +
    'it, because all denominators are then powers of two.',
  source: 'takezawa2023, the simple base-2 graph, with its rounds in another order',

  parameters: { n: '2..inf', z: '(-inf, inf)^n' },
  testRanges: { n: '2..40', z: '[-3, 3]^n' },
  where: {
    m: 'floor(log2(n))',
    s_t: '2^(m - |m - t|)',
    j_ti: 'i + s_t if mod(i - 1, 2*s_t) < s_t else i - s_t',
    N_ti: 'min(2*s_t, n - 2*s_t*floor((i - 1)/(2*s_t)))',
    w_ti: 's_t/N_ti if t >= m or N_ti = 2*s_t else 0',
    'x_{0,i}': 'z_i',
    'x_{t+1,i<=n}': 'x_{t,i} + w_ti*(x_{t,j_ti} - x_{t,i}) if j_ti <= n else x_{t,i}',
  },
  symbols: {
    n: 'number of nodes',
    z: 'what they begin with',
    m: 'rounds of doubling',
    s: 'distance of partners: 1, 2, ..., 2^m, ..., 2, 1',
    j: 'partner of node i',
    N: 'nodes in their block of 2 s',
    w: 'weight of the partner',
    x: 'what the nodes hold',
  },
  claim: 'x_{2*m+1} = (mean_i z_i)*1_n',
  standing: 'conjectured',
  scale: '1',
  proofIdea:
    'The first $m$ rounds make groups agree whose sizes are the binary digits of $n$, along the edges of cubes. ' +
    'Then, largest first, a group meets the nodes after it, with a weight that leaves it exactly its proportional ' +
    'part of their common sum. So the later nodes have the right mean, too, and each of their groups still agrees. ' +
    'The remaining rounds make the group agree again.',

  examples: on({ z: [0, 0, 1] }),
  mutants: { 'x_{2*m} = (mean_i z_i)*1_n': 'one round fewer' },
  without: {
    'these weights': {
      where: { w_ti: '1/2' },
      reason: 'the weight 1/2 in every exchange does not give the exact average for every n',
    },
  },
});
