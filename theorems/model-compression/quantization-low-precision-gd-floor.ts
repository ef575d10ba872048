import { computation, on, theorem } from 'boundlab/define';
import { absoluteValues } from 'boundlab/scenarios';
import { objectiveOf } from '../stability/shared/examples.ts';
import { gridWalk } from './shared/gridWalk.ts';

/** Gradient descent whose weights are rounded to a grid after each step: the mean gap of its first k points. */
const rounded = computation({
  variant: { nearest: false },
  run(_, { setup, machine, number, variant: { nearest } }) {
    const { loss, slope } = objectiveOf(machine);
    const { start, minimizer } = setup.problem!;
    const least = loss(minimizer!);
    const q = number('q');
    const eta = number('eta');
    const move = (g: number) => {
      const cells = (-eta * g) / q;
      const below = nearest ? Math.round(cells) : Math.floor(cells);
      return { least: below, further: 1, chance: nearest ? 0 : cells - below };
    };
    const gaps = gridWalk(start, q, number('T'), (x) => ({ quantity: loss(x) - least, moves: slope(x).map(move) }));
    return gaps.map((excess, j) => ({ k: j + 1, excess }));
  },
});

export default theorem({
  title: 'Low-precision gradient descent with stochastic rounding',
  summary:
    'On convex Lipschitz losses, stochastic rounding to a grid of spacing $q$ adds $\\sqrt{d}\\,qG/2$ to the ' +
    'bound of the subgradient method, for every step size',

  setting:
    'Let gradient descent start on a grid of spacing $q$, and round each weight up or down after each step, at ' +
    'random and without bias.',
  assumes: ['convex', 'lipschitz(G)', 'minimizer'],
  computation: rounded,
  where: ['0.01*D <= q <= 2*D', '0.01*D/G <= eta <= 2*D/G'],
  // The computation enumerates all reachable grid points, so the dimension must be small.
  when: ['d <= 3', 'D > 0'],
  symbols: {
    q: 'spacing of the grid [X]',
    excess: '$\\mathbb{E}[\\frac{1}{k} \\sum_{j < k} f(x_j)] - f^\\star$ mean gap of the first k points [F]',
  },
  claim: 'excess <= D^2/(2*eta*k) + eta*G^2/2 + sqrt(d)*q*G/2',

  source: 'li2017',
  provenance: {
    derived:
      'From a grid point, unbiased rounding of a step s adds a variance of at most q |s_i| in coordinate i, so at most q eta sqrt(d) G in total. Add this term to the usual recursion of the squared distance, and divide by 2 eta.',
  },

  proofIdea:
    'Stochastic rounding does not change the expected step. From a grid point it adds a variance of at most $q$ ' +
    'times the length of the step in each coordinate, and so at most $q\\eta\\sqrt{d}\\,G$ in total. This variance ' +
    'enters the recursion for $\\mathbb{E}\\|x - x^*\\|^2$, in which the gap has the factor $2\\eta$, so the step ' +
    'size cancels.',

  tightness: { ratio: 0.98, on: offGrid() },
  mutants: {
    'D^2/(2*eta*k) + eta*G^2/2': { counterexample: offGrid(), reason: 'omits the rounding term sqrt(d)*q*G/2' },
    'D^2/(2*eta*k) + eta*G^2/2 + sqrt(d)*q*G/4': {
      counterexample: offGrid(),
      reason: 'halves the rounding term sqrt(d)*q*G/2',
    },
  },
  without: {
    'stochastic rounding': {
      variant: { nearest: true },
      counterexample: absoluteValue(0.3, 0.1, 20),
      reason: 'rounding to the nearest grid point cancels every step below q/2',
    },
  },
  testRanges: { T: '1..6' },

  notes:
    'The steps are x+ = Q(x - eta ∇f(x)), where Q rounds each weight up or down to the grid, at random and without ' +
    'bias. With rounding to nearest, the method stalls at any point where all coordinates of the step are below q/2, ' +
    'however far it is from the minimizer.',
  tier: 'core',
});

/** The function |x| from 1, with the grid spacing s*D and the step size c*D/G. */
function absoluteValue(s: number, c: number, T: number) {
  return on(absoluteValues({ weights: [1], center: [0], start: [1] }), { q: `${s}*D`, eta: `${c}*D/G`, T });
}

/** The minimizer lies midway between two grid points. */
function offGrid() {
  return absoluteValue(2, 0.02, 5000);
}
