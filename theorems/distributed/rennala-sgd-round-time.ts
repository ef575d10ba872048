import { on, theorem } from 'boundlab';

export default theorem({
  title: 'Rennala SGD: time of a round',
  summary:
    'Workers with sorted gradient times $\\tau_i$ collect $B$ gradients in a time between $S/2$ and $S$, where ' +
    '$S = \\min_m (B + m)/\\sum_{i \\le m} \\tau_i^{-1}$',
  setting:
    'Let worker $i$ need the time $t_i$ for a gradient, and let all work on one model until $B$ gradients are ' +
    'there.',
  notes:
    'All workers compute gradients at the same point, so worker i has sent floor(s/t_i) of them by the time ' +
    's. The source has 2 S, because its workers first finish their stale computation.',
  source: 'tyurin2023, for the upper bound',

  parameters: { n: '1..inf', t: '(0, inf)^n', B: '1..inf', c: '(0, 1]' },
  testRanges: { n: '1..6', t: '[0.1, 10]^n', B: '1..20' },
  where: { tau: 'sort(t)', S: 'min_{m=1}^{n} (B + m)/(sum_{i=1}^{m} 1/tau_i)' },
  symbols: {
    n: 'number of workers',
    t: 'time that each needs for a gradient',
    tau: '$\\tau$ the same, fastest first',
    B: 'gradients in a batch',
    S: 'the time of a round',
    c: 'any fraction of it',
  },
  claims: {
    above: {
      claim: 'sum_i floor(S/t_i) >= B',
      standing: 'conjectured',
      summary: 'by the time S the batch is full',
      tightness: { 0.95: on({ t: [1], B: 20, c: 1 }) },
      without: {
        'time for rounding down': {
          where: { S: 'B/sum_i 1/t_i' },
          counterexample: on({ t: [1, 1], B: 3, c: 1 }),
          reason: 'dividing B by the total speed counts unfinished gradients',
        },
      },
      mutants: {
        'sum_i floor(S/t_i) >= B + 2': { counterexample: on({ t: [1], B: 3, c: 1 }), reason: 'two gradients to spare' },
      },
    },
    below: {
      claim: 'sum_i floor(c*S/t_i) <= B - 1 when c < 1/2',
      standing: 'conjectured',
      summary: 'and before S/2 it is not',
      mutants: {
        'when c <= 1/2': { counterexample: on({ t: [1], B: 1, c: 0.5 }), reason: 'a single gradient is there at S/2' },
      },
    },
  },
  proofIdea:
    'After the time $s$ the $m$ fastest have sent $\\sum_i \\lfloor s/t_i\\rfloor > s\\sum_i 1/t_i - m$ gradients. ' +
    'Set that to $B$, and take the best $m$.',
});
