import { experiment, on, theorem } from 'boundlab';
import { dot } from 'boundlab/math';
import { quadratic } from 'boundlab/scenarios';
import { gridWalk } from '../model-compression/gridWalk.js';
import { objectiveOf } from '../stability/examples.js';

/** Sign descent in Cauchy noise, which stays on a grid: the mean of phi over its first k points. */
const noisy = experiment({
  variant: { median: 0 },
  run(_, { setup, machine, number, variant: { median } }) {
    const { slope } = objectiveOf(machine);
    const meanSign = (g: number): number => (2 / Math.PI) * Math.atan(g / number('s'));
    const move = (g: number) => ({ least: -1, further: 2, chance: (1 - meanSign(g + median)) / 2 });
    const means = gridWalk(setup.objective!.start, number('eta'), number('T'), (x) => {
      const g = slope(x);
      return { quantity: dot(g, g.map(meanSign)), moves: g.map(move) };
    });
    return means.map((progress, j) => ({ k: j + 1, progress }));
  },
});
const parabola = (c: number, T: number) => on(quadratic({ spectrum: [1], start: [1] }), { c, r: 1, T });

export default theorem({
  title: 'Sign descent under Cauchy noise',
  summary:
    'On a smooth function with Cauchy noise, which has no mean, sign descent with $\\eta \\propto 1/\\sqrt{k}$ ' +
    'reduces a stationarity measure at the rate $O(1/\\sqrt{k})$',
  setting:
    'Let $x_{k+1} = x_k - \\eta\\operatorname{sign}(\\nabla f(x_k) + \\xi_k)$, where each entry of $\\xi_k$ is ' +
    'independent Cauchy noise of scale $s$.',
  notes:
    'phi(g) is the sum of 2/pi g_i arctan(g_i/s): about 2 |g|^2/(pi s) for small gradients, and |g|_1 for large ones. With eta of ' +
    'order 1/sqrt(k) it falls like 1/sqrt(k). No batch would help SGD: the mean of many such gradients is as noisy as one.',
  source: 'armacki2025',

  assumes: ['smooth(L)', 'bounded-below'],
  experiment: noisy,
  parameters: { c: '[0.01, 2]', eta: 'c*sqrt(Delta/L)', r: '[0.01, 10]', s: 'r*sqrt(Delta*L)' },
  testRanges: { T: '1..6' },
  // The points that a run can reach are all gone through.
  when: ['d <= 3', 'Delta > 0'],
  symbols: {
    eta: 'step size [X]',
    c: 'the same in units of sqrt(Delta/L)',
    s: 'scale of the noise [F/X]',
    r: 'the same in units of sqrt(Delta L)',
    progress:
      '$\\mathbb{E}[\\frac{1}{k} \\sum_{j < k} \\phi(\\nabla f(x_j))]$ mean of phi(g), the sum of 2/pi g_i arctan(g_i/s) [F/X]',
  },
  claim: 'progress <= Delta/(eta*k) + L*eta*d/2',
  standing: 'conjectured: the bound for this noise',
  proofIdea:
    'Cauchy noise is $s$ times the tangent of a uniform angle. So a partial derivative $g$ has the mean sign ' +
    '$2\\arctan(g/s)/\\pi$, and the mean step gains $\\eta\\phi$. Every step has the squared norm $\\eta^2d$, which ' +
    'bounds what curvature takes back. Add up over the steps.',

  tightness: { 0.95: parabola(0.3, 150) },
  mutants: {
    'Delta/(eta*k)': 'no floor',
    'Delta/(2*eta*k) + L*eta*d/2': { counterexample: parabola(0.1, 30), reason: 'half the start' },
  },
  without: {
    'noise with the median 0': {
      variant: { median: 1 },
      counterexample: parabola(0.3, 150),
      reason: 'with the median 1, the iterates settle where the gradient is -1',
    },
  },
});
