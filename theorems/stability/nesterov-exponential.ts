import { computation, on, theorem } from 'boundlab/define';
import { pow, runMethod, sum } from 'boundlab/math';
import { nesterovWithMomentum } from 'boundlab/methods';

const FIRST_RAMP = 10;
const PERIOD = 5;

export const twoRuns = computation({
  instance: { r: '1..8', c: '1000..4000' },
  variant: { hasMomentum: true },
  run({ r, c }, { variant }) {
    const n = c * pow(4, r);
    const method = nesterovWithMomentum({ eta: 1, beta: variant.hasMomentum ? '(k + 1)/(k + 4)' : 0 });
    const ramps: { from: number; width: number }[] = [];
    const slope = (x: number): number =>
      sum(ramps.map(({ from, width }) => Math.min(Math.max(x - from, 0), width))) - 1;
    /** Returns the last iterate and the last point of a gradient, if a share of the examples has the loss x. */
    const train = (share: number, steps: number) => {
      let query = 0;
      const gradient = ([x]: readonly number[]): number[] => {
        query = x;
        return [(1 - share) * slope(x) + share];
      };
      const [last] = runMethod(method, gradient, [0], steps)[steps];
      return { last, query };
    };
    for (let j = 0; j < r; j++) {
      const queries = [0, 1 / n].map((share) => train(share, FIRST_RAMP + PERIOD * j + 1).query);
      ramps.push({ from: Math.min(queries[0], queries[1]), width: Math.abs(queries[0] - queries[1]) });
    }
    const steps = FIRST_RAMP + PERIOD * r;
    const change = Math.abs(train(0, steps).last - train(1 / n, steps).last);
    return { growth: n * change, rise: sum(ramps.map(({ width }) => width)) };
  },
});

export default theorem({
  title: 'Nesterov’s method is exponentially unstable on smooth convex losses',
  summary:
    'There are smooth convex Lipschitz losses on which replacing one of $n$ examples changes a loss by at least $20 \\cdot 2.3^r/n$ after $10 + 5r$ iterations',

  setting:
    'Run Nesterov’s method from 0 with the step size 1 and the momentum $k/(k + 3)$, on $n = c \\cdot 4^r$ copies ' +
    'of a loss $h$, and again with one copy replaced by the loss $x$. The slope of $h$ starts at $-1$. Its curvature ' +
    'is 1 between the points at which the two runs take their gradients in the iterations $10, 15, \\ldots, 5 + 5r$, ' +
    'and 0 elsewhere.',
  computation: twoRuns,
  symbols: {
    r: 'number of intervals with curvature',
    c: 'number of examples, divided by 4^r',
    growth: '$n|x_k - x_k^\\prime|$ n times the change of the loss x after 10 + 5 r iterations',
    rise: '$s$ total rise of the slope of h',
  },
  claims: {
    growth: {
      claim: 'growth >= 20*2.3^r',
      provenance: {
        derived:
          'Let e be the difference of the runs, in units of 2/n. Without curvature, the replaced example adds at most 1 to its velocity in each step, and e_10 = 85/4. A step with the curvature 1 between the runs sets e to at most 1, with the velocity -e. The next four momenta, from 11/14 on, carry that on to more than 2.34 e, and the replaced example adds at most 15. So |e_(k+5)| >= 2.34 |e_k| - 15, whose fixed point is below 11.25, and |e| >= 10*2.34^r. By the claim `lipschitz`, both runs move right by more than the width of an interval, so the intervals are disjoint.',
      },
      mutants: {
        'growth <= 4*(10 + 5*r)^2': {
          counterexample: on(twoRuns({ r: 8, c: 1000 })),
          reason: 'claims the order k^2/n of quadratic losses',
        },
      },
      without: {
        momentum: {
          variant: { hasMomentum: false },
          counterexample: on(twoRuns({ r: 2, c: 1000 })),
          reason: 'for gradient descent, curvature only brings the runs together',
        },
      },
    },
    lipschitz: {
      summary: 'the slope of h stays below -1/2, so h is 1-Lipschitz',
      claim: 'rise <= 1/2',
      provenance: {
        derived:
          'In the same way |e_(k+5)| <= 4 |e_k| + 15, so |e| <= 27*4^j before the interval j. The points of the gradients are at most three times as far apart, and the widths add up to less than 27*4^r*2/n.',
      },
      mutants: { 'rise <= 0': 'claims that h is linear' },
    },
  },

  source: 'attia2021, for the exponential growth',

  proofIdea:
    'A gradient step of size $1/L$ makes the two runs meet if the curvature between them is $L$. Their momenta then ' +
    'differ by their former distance, so they pass each other, and five iterations later they are more than twice ' +
    'as far apart. Both runs move to the right, so each interval of curvature can be placed when it is reached.',

  examples: on(twoRuns({ r: 5, c: 1000 })),

  notes:
    'The example and its constants are ours, and we have read only the abstract of the source. Gradient descent has ' +
    'the bound 2 k/n on these losses. The claim is about uniform stability, which is the usual route to a bound on ' +
    'generalization, and not about the generalization gap itself.',
  tier: 'core',
});
