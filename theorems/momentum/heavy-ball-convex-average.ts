import { on, theorem } from 'boundlab';
import { heavyBall } from 'boundlab/methods';
import { gaussianDip, huber, quadratic } from 'boundlab/scenarios';

const bowl = quadratic({ spectrum: [1], start: [1] });

const t = 'beta/(1 - beta)';

/**
 * |x + t (x - y) - (h/L) g|^2 moves like the iterate of plain descent.
 *
 * @param m     min(1, 2 - h)
 * @param more  weight of what long steps need besides
 */
const proof = (m: string, more?: string) => ({
  potential: {
    x: '1',
    'x, y - x': `-2*${t}`,
    'y - x': `(${t})^2`,
    'x, g': '-2*h/L',
    'g, y - x': `2*${t}*h/L`,
    g: 'h^2/L^2',
    gap: `2*h/L*(${t} + ${m})`,
  },
  scale: `2*h/L*${m}`,
  step: { 'x*, x+': '2*h/L', 'x, x+': `2*h/L*${t}`, ...(more && { 'x+, x*': more }) },
  start: { 'x*, x': `2*h/L*(1 + ${t})`, ...(more && { 'x, x*': more }) },
  end: { 'x, x*': `2*h/L*(${t} + ${m})` },
});

export default theorem({
  title: 'Heavy ball, convex: average',
  summary: 'On smooth convex losses, the average of the heavy ball’s points has the rate 1/k',
  notes: 'For steps below 2 (1 - beta)/L. k counts the points x_0, ..., x_{k-1} of the mean.',
  source: 'ghadimi2015, Theorem 1',

  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: heavyBall,
  parameters: { beta: '[0, 1)', h: '(0, 2)', eta: 'h*(1 - beta)/L' },
  where: { W: 'L*D^2/2 * (beta/(1 - beta) + 1/h)/min(1, 2 - h)' },
  symbols: { h: 'step in units of (1 - beta)/L', W: 'what the start and the momentum weigh' },
  claim: 'avgGap <= W/k when k >= 1',
  proof: [
    { region: { h: '(0, 1]' }, ...proof('1') },
    { region: { h: '[1, 2)' }, ...proof('(2 - h)', '2*h/L*(h - 1)') },
  ],

  // Without momentum, on a slope that k points cover half of.
  attainedAt: [2, 10, 40].map((T) => on(huber({ L: 1, kink: 1 / T, start: 1 }), { beta: 0, h: 1, T })),
  mutants: {
    'W/(k + 1)': 'one point more than there is',
    'W/k^2': 'an accelerated rate',
    'W*min(1, 2 - h)/k': {
      counterexample: on(bowl, { beta: 0, h: 1.9, T: 1 }),
      reason: 'the form of short steps for long ones',
    },
  },
  without: {
    convex: {
      counterexample: on(gaussianDip({ start: 6 }), { beta: 0.5, h: 0.5, T: 100 }),
      reason: 'far away there is no slope',
    },
    smooth: {
      counterexample: on(bowl, { beta: 0, h: 1.9, T: 9, L: 0.5 }),
      reason: 'twice the curvature that is claimed',
    },
  },
});
