import { on, theorem } from 'boundlab';
import { gaussian, quadratic } from 'boundlab/scenarios';

const parabola = (start: number, q: number) =>
  on(quadratic({ spectrum: [1], start: [start] }), gaussian({ sigma2: 1 }), { c: 8, q, T: 8 });

export default theorem({
  title: 'Increasing the batch size instead of decaying the step size',
  summary:
    'On a convex quadratic, multiplying the batch size by $c$ and dividing the step size by $c$ give the same ' +
    'expected gap after equally many examples, up to terms of order $\\gamma L$',
  notes:
    'x takes the step gamma/c with each example, y the step gamma with each batch of c: after k examples their losses agree up ' +
    'to terms of the order q = gamma L. For the source’s model of Adam the rule is another: schedule/batch-ramp-normalized-sgd.',
  source: 'meterez2025',
  assumes: ['diagonal-quadratic', 'convex', 'smooth(L)', 'minimizer', 'unbiased', 'additive-noise(sigma2)'],
  method: ['j = 1..c', 'x+ = x - gamma/c*g(x)', 'y+ = y - gamma*mean_j g_j(y) if mod(k + 1, c) = 0 else y'],
  parameters: { c: '2..inf', q: '(0, 1]', gamma: 'q/L' },
  testRanges: { T: '1..48', c: '2..8' },
  symbols: {
    c: 'factor by which the rate falls, or the batch grows',
    gamma: '$\\gamma$ step size before that [X^2/F]',
    q: 'share of the way that a step of y makes in the steepest direction',
  },
  claims: {
    batch: {
      claim: 'E[f(y) - f*] <= E[f(x) - f*]/(1 - q) when q < 1 and mod(k, c) == 0',
      standing: 'conjectured',
      summary: 'the larger batch is hardly worse',
      tightness: { 0.99: parabola(0, 0.01) },
      mutants: { 'E[f(x) - f*]': { counterexample: parabola(0, 0.5), reason: 'no difference' } },
    },
    rate: {
      claim: 'E[f(x) - f*] <= E[f(y) - f*] + q*Delta/exp(1) when mod(k, c) == 0',
      standing: 'conjectured',
      summary: 'nor is the lower rate',
      mutants: {
        'E[f(y) - f*] + q*Delta/10': { counterexample: parabola(10, 0.5), reason: 'a quarter of the difference' },
      },
    },
  },
  proofIdea:
    'Along each curvature, $c$ short steps leave $(1 - q/c)^c$ of the mean, one long step $1 - q$. Their squares, ' +
    'after any number of steps, differ by $q/e$ at most. Both add the same noise, of which the short steps keep ' +
    'between $1 - q$ times as much and as much.',
});
