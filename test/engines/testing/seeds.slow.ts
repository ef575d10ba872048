import { describe, expect, it } from 'vitest';
import { check } from '../../../src/engines/check/check.ts';
import { library } from '../../support/library.ts';

/** The id in the handbook of each case below that runs under another id. */
const CURRENT_IDS: Readonly<Record<string, string>> = {
  'lottery/subset-sum-approximation': 'model-compression/lottery-ticket-subset-sum',
  'stability/expansivity-strongly-convex': 'stability/expansivity',
  'adaptive/generalized-smoothness-clipped-gd': 'gd/l0l1-clipping-nonconvex',
  'cg/energy-norm': 'momentum/conjugate-gradient-energy-norm',
  'landscape/sam-stochastic-nonconvex': 'sharpness/sam-stochastic-nonconvex',
  'landscape/smooth-bad-minimum': 'landscape/tanh-spurious-local-minimum',
  'local/nonconvex-identical': 'distributed/local-sgd-identical-nonconvex',
};

describe('a true theorem with a seed that once gave a wrong verdict', () => {
  it.each([
    ['its condition is rarely met, and where it was nothing moved', 'sgd/convex-any-schedule-weighted', 20261319],
    ['its condition is met by sampled test cases only', 'lottery/subset-sum-approximation', 20263015],
    ['points far from 0 that are close together', 'stability/expansivity-strongly-convex', 20261317],
    ['the root of a square that underflows', 'adaptive/generalized-smoothness-clipped-gd', 20270022],
    ['an error as short as rounding, whose image was lost', 'cg/energy-norm', 20410143],
    ['a mean of a thousandth of its bound', 'landscape/sam-stochastic-nonconvex', 20410083],
    ['a corner of a polytope that is all but flat', 'composite/proximal-gradient-convex', 20266002],
    ['a loss that rounding puts below its least, with a slope of 0', 'sgd/stochastic-polyak-strongly-convex', 88103],
    ['a mean on the right that rare noise leaves alike in the first runs', 'online/online-to-batch', 13449529],
    ['a line search whose decrease is rounding', 'gd/armijo-backtracking', 13449538],
    ['a condition that only rounding meets', 'gd/l0l1-hard-clipping', 23549018],
    ['a wrong variant whose condition no first test case meets', 'landscape/smooth-bad-minimum', 23549011],
    ['a mean far below its bound, of infinite variance', 'local/nonconvex-identical', 13449536],
    ['a line search that has arrived, on a problem known in float64 only', 'gd/armijo-backtracking', 21951531],
    ['a square that underflows in a long run', 'adaptive/momo-projection', 20270110],
    ['a NaN after convergence, on a problem known in float64 only', 'landscape/one-relu-unit', 20270110],
  ])('%s', (_, id, seed) => {
    // Random streams depend on the id, so a seed reaches its hard case only under this id.
    const theorem = library.theorems[CURRENT_IDS[id] ?? id];
    const { verdict, expected, stages } = check(id, theorem, library, { seed, skip: ['proof'] });
    expect(verdict).toBe(expected);
    expect(Object.values(stages).filter((stage) => !['holds', 'not-applicable'].includes(stage))).toEqual([]);
  });
});
