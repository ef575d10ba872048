/** Barzilai-Borwein: the theorem and the experiment of each cell. */

import { type EmptyCell, type MethodRow, on } from 'boundlab';
import { pow, tabulate } from 'boundlab/math';
import { linearRate } from './shared/sweeps.js';

const CURVATURES = tabulate(8, (i) => pow(30, -i / 7));

const cycles: EmptyCell = {
  reason: 'can fail',
  source: 'burdakov2019',
  note: 'Without a line search, the iterates can cycle even on a smooth, strongly convex function. Our example is the ablation in gd/barzilai-borwein-quadratic. We have not read the cited paper.',
};

export default {
  name: 'Barzilai-Borwein',
  group: 'Gradient methods',
  rank: 36,
  rule: {
    equations: ['x_{k+1} = x_k - \\frac{s_k^\\top s_k}{s_k^\\top y_k}\\, \\nabla f(x_k)'],
    explanation:
      'The last step is $s_k = x_k - x_{k-1}$, and $y_k = \\nabla f(x_k) - \\nabla f(x_{k-1})$ is the change of the ' +
      'gradient. The first step size lies between the inverses of the largest and the smallest curvature.',
  },
  cells: {
    'strongly-convex': {
      theorem: 'gd/barzilai-borwein-quadratic',
      claim: 'directions',
      order: 'linear',
      partial: true,
      variant: 'quadratics',
      note: 'quadratics; each component of the gradient has its own constant',
      rate: {
        on: on({ a: CURVATURES, z: CURVATURES.map(() => 1), c: 0 }),
        ...linearRate(50),
        yLabel: 'largest scaled component',
        note: 'The constants of the steeper directions are so large that the curve shows mainly the flattest one.',
      },
    },
  },
  emptyCells: {
    convex: cycles,
    pl: cycles,
    'non-convex': cycles,
    generalization: {
      reason: 'no source read',
      source: 'barzilai1988',
      note: 'We could read no generalization bound for this method. The citation is the paper that introduced it.',
    },
  },
} satisfies MethodRow;
