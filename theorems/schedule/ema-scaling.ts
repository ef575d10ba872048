import { on, theorem } from 'boundlab';
import { huber } from 'boundlab/scenarios';

/** Descent, and two moving averages of it, of which z has this factor. */
const averages = (factor: string) => [
  'x+ = x - eta*∇f(x)',
  'y0 = x0',
  'y+ = rho*y + (1 - rho)*x+',
  'z0 = x0',
  `z+ = ${factor}*z + (1 - ${factor})*x+ if mod(k + 1, B) = 0 else z`,
];
const straight = (rho: number, T: number) => on(huber({ L: 1, kink: 0.1, start: 10 }), { rho, B: 8, h: 0.0001, T });

export default theorem({
  title: 'EMA scaling rule',
  summary:
    'An average with the decay $\\rho^B$ that is updated every $B$ steps stays within $\\eta G (B - 1)/2$ of an ' +
    'average with the decay $\\rho$ that is updated in every step',
  notes:
    'Both average one run, whose weights move by at most eta G a small step: y averages after every small step, z ' +
    'after each B-th. At those times they are less than half of a large step apart.',
  source: 'busbridge2023',
  assumes: ['lipschitz(G)', 'minimizer'],
  method: averages('rho^B'),
  parameters: { rho: '(0, 1)', B: '2..inf', h: '(0, inf)', eta: 'h*D/G' },
  testRanges: { T: '32', rho: '[0.5, 0.999]', B: '2..16', h: '[0.0001, 1]' },
  when: 'D > 0',
  symbols: {
    rho: '$\\rho$ averaging factor of small steps',
    B: 'small steps that a large batch stands for [1]',
    h: 'longest step in units of D',
  },
  claim: '|z - y| <= eta*G*(B - 1)/2 when mod(k, B) == 0',
  standing: 'conjectured',
  proofIdea:
    'Of the move that was made $j$ steps ago, $y$ still misses the fraction $\\rho^j$, and $z$ the same with $j$ ' +
    'rounded up to a multiple of $B$. Each move is at most $\\eta G$ long. The differences of these fractions add ' +
    'up to $\\rho/(1 - \\rho) - B\\rho^B/(1 - \\rho^B) \\le (B - 1)/2$ at most.',

  tightness: { 0.99: straight(0.999, 8000) },
  mutants: { 'eta*G*(B - 1)/3': 'a third' },
  without: {
    'the power B': {
      method: averages('rho'),
      reason: 'with the unscaled factor rho, the average lags about B times as far behind',
    },
  },
});
