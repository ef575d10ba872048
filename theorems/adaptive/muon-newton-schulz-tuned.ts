import { on, theorem } from 'boundlab';

export default theorem({
  title: 'Muon’s Newton-Schulz coefficients: no convergence',
  summary:
    'With the coefficients of Muon, singular values in $[0.00151, 1]$ lie in $[0.68, 1.21]$ from the fifth ' +
    'iteration on, but do not converge to 1',
  notes:
    'The coefficients multiply small singular values by 3.4 in each iteration. In exchange, 1 is not a fixed ' +
    'point, and the values approach the cycle 0.682, 1.134, 0.753, 1.047.',
  source: 'jordan2024',

  method: 'x+ = 3.4445*x - 4.775*x^3 + 2.0315*x^5',
  parameters: { x0: '(0, 1]' },
  testRanges: { T: '40' },
  symbols: { x: 'a singular value over the norm of the matrix' },
  falseClaims: {
    'abs(1 - x) <= 0.05 when k >= 20 and x0 >= 0.01': 'folklore: more steps come nearer to the polar factor',
  },
  claims: {
    above: {
      claim: 'x <= 1.202368607 when k >= 1',
      standing: 'conjectured',
      attainedAt: on({ x0: 0.554529 }),
      mutants: { '1.19': 'one percent less' },
    },
    below: {
      claim: 'x >= 0.681831462 when k >= 5 and x0 >= 0.00151',
      standing: 'conjectured',
      attainedAt: on({ x0: 0.00151 }),
      mutants: {
        'when k >= 5 and x0 >= 0.001': 'also for smaller values',
        '0.69': 'one percent more',
        '0.7 when k == 5 and x0 >= 0.01': 'the round number that the coefficients aim at',
      },
    },
  },
  proofIdea:
    'The polynomial maps 1 to 0.70, and the fixed points near it repel. It only keeps values within an interval ' +
    'around 1.',
  examples: [0.001, 0.01, 0.3, 1].map((x0) => on({ x0 })),
});
