import { on, theorem } from 'boundlab';
import { rows } from 'boundlab/math';
import { steepestByCurvature } from 'boundlab/methods';
import { distanceToMatrix } from 'boundlab/scenarios';

/** All entries equally far from their targets: one step arrives. */
const even = on(distanceToMatrix({ norm: 'entries', target: rows('1 -1; 1 1') }), { T: 1 });
const uneven = on(distanceToMatrix({ norm: 'entries', target: rows('3 0.1; 0.1 0.1') }), { T: 1 });

export default theorem({
  title: 'Steepest descent in a general norm',
  summary:
    'If $f$ is $C$-smooth in a norm, each step decreases it by at least $\\|\\nabla f\\|_*^2/(2C)$, which gives ' +
    'the rates of gradient descent in that norm',
  notes:
    'A step minimizes <∇f(x), s> + C/2 |s|^2 over s, in a norm in which f is C-smooth; gradients are measured in its ' +
    'dual. For the largest entry the step is |∇f|_1 sign(∇f)/C; for the spectral norm it has the direction of Muon ' +
    'without momentum, and the dual is the sum of the singular values.',
  source: 'bernstein2024',

  assumes: ['curvature(C)', 'minimizer'],
  method: steepestByCurvature,
  testRanges: { T: '1..30' },
  claims: {
    step: {
      claim: 'gap + dualNorm_{k-1}^2/(2*C) <= gap_{k-1} when k >= 1',
      standing: 'conjectured',
      summary: 'what a step gains at least',
      mutants: {
        'gap + dualNorm_{k-1}^2/C <= gap_{k-1}': 'twice as much',
        'gap + 1.02*dualNorm_{k-1}^2/(2*C) <= gap_{k-1}': 'two percent more',
      },
    },
    gradient: {
      claim: 'meanDualNorm^2 <= 2*C*Delta/k when k >= 1',
      standing: 'conjectured',
      attainedAt: even,
      mutants: {
        'C*Delta/k': 'half the constant',
        '2*C*Delta/k^2': { counterexample: on(uneven, { T: 5 }), reason: 'a rate 1/k' },
      },
    },
    convex: {
      claim: 'gap <= 2*C*R^2/(k + 4)',
      standing: 'conjectured',
      assumes: ['convex', 'sublevel-radius(R)'],
      summary: 'convex: the last gap, too',
      mutants: { 'C*R^2/(8*(k + 4))': 'a sixteenth of the bound' },
    },
  },
  proofIdea:
    'The descent lemma holds in any norm. The step minimizes its right side, and gains the squared dual norm of the ' +
    'gradient over $2C$.',
  without: {
    curvature: {
      counterexample: on(even, { C: 1 }),
      reason: 'uses the Euclidean smoothness constant, which is too small for this norm',
    },
  },
});
