import { on, theorem } from 'boundlab';
import { absoluteValues, huber, resistingMax } from 'boundlab/scenarios';

/** Every step leads across the kink, to where the gap is e. */
const kink = on(absoluteValues({ weights: [1], center: [0], start: [1] }), { c: 1, T: 2000 });

export default theorem({
  title: 'Polyak step size with an underestimated minimum',
  summary:
    'On a convex $G$-Lipschitz function with $f^*$ underestimated by $e$, the best gap is at most $\\sqrt{e^2 + ' +
    'G^2 D^2/k}$',
  notes: 'The last iterate need not converge: see gd/polyak-step-chaos.',
  source: ['polyak1969', 'orabona2025, for the last point'],

  assumes: ['convex', 'lipschitz(G)', 'minimizer'],
  method: 'x+ = x - (f(x) - f* + e)/|∇f(x)|^2*∇f(x) if |∇f(x)| > 0 else x',
  parameters: { c: '(0, inf)', e: 'c*G*D' },
  testRanges: { T: '1..30', c: '[0.001, 3]' },
  when: 'D > 0',
  symbols: { e: 'by how much the least loss is guessed too low [F]', c: 'the same in units of G D' },
  claim: 'bestGap <= sqrt(e^2 + G^2*D^2/k) when k >= 1',
  standing: 'conjectured: the constant',
  proofIdea:
    'Expand the squared distance to the minimizer. By convexity a step from the gap $\\delta$ lowers it by at least ' +
    '$(\\delta^2 - e^2)/\\|\\nabla f\\|^2$. While all gaps are above $e$, these gains add up to $D^2$ at most.',

  attainedAt: [kink, on(resistingMax({ n: 16, G: 1, s: 1 }), { c: 0.001, T: 16 })],
  mutants: {
    'G*D/sqrt(k)': 'the bound with the right guess',
    'gap <= 10*sqrt(e^2 + G^2*D^2/k) when k >= 1': {
      counterexample: on(huber({ L: 1, kink: 1, start: 1 }), { c: 0.49, T: 5 }),
      reason: 'the last point said to stay near the minimum, as the best one does',
    },
  },
});
