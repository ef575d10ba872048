import { on, theorem } from 'boundlab';
import { distanceToMatrix } from 'boundlab/scenarios';

/** From 0 towards 3, in a ball that ends before it. */
const line = (c: number, a: number, T: number) => on(distanceToMatrix({ norm: 'entries', target: [[3]] }), { c, a, T });

export default theorem({
  title: 'Normalized steps with weight decay are Frank-Wolfe steps',
  summary:
    'With weight decay $\\lambda$, normalized steepest descent stays in the ball of radius $1/\\lambda$, and ' +
    '$\\lambda$ times its mean Frank-Wolfe gap is at most $\\frac{\\Delta}{\\eta k} + 2\\eta C$',
  notes:
    'The ball is that of the norm of the steps, and contains the initial point. W is lambda times the Frank-Wolfe ' +
    'gap, and is 0 exactly at the stationary points of the constrained problem.',
  source: ['chen2024', 'pethick2025', 'jaggi2013'],

  assumes: ['norm-smooth(C)', 'bounded-below'],
  method: 'x+ = (1 - eta*lambda)*x + eta*steepest(∇f(x))',
  parameters: { c: '(0, inf)', lambda: 'sqrt(C/Delta)/c', a: '(0, 1]', eta: 'a/lambda' },
  testRanges: { T: '1..40', c: '[0.1, 10]' },
  when: 'Delta > 0',
  where: { W: '|∇f(x)|_* + lambda*<∇f(x), x>' },
  symbols: {
    lambda: '$\\lambda$ weight decay [1/X]',
    c: 'radius of the ball, in units that suit the function',
    eta: 'length of a step in its norm [X]',
    a: 'the same times the decay',
    W: 'lambda times the Frank-Wolfe gap [F/X]',
  },
  claims: {
    rate: {
      claim: 'mean_{j<k} W_j <= Delta/(eta*k) + 2*eta*C when k >= 1 and lambda*|x0| <= 1',
      standing: 'conjectured: the constants',
      mutants: {
        'Delta/(eta*k)': 'no floor for a fixed step',
        'meanDualNorm <= Delta/(eta*k) + 2*eta*C': {
          counterexample: line(0.3, 0.1, 200),
          reason: 'stationary points of the loss itself',
        },
      },
    },
    inside: {
      claim: '-lambda*<∇f(x), x> <= |∇f(x)|_* when lambda*|x0| <= 1',
      standing: 'conjectured',
      summary: 'W is never negative, as the weights stay in the ball',
      attainedAt: line(0.3, 1, 3),
    },
  },
  proofIdea:
    'The step is $(1 - \\eta\\lambda)x + \\eta\\lambda s$, where $s$ is the point of the ball at which the tangent ' +
    'plane is lowest. So the weights stay in the ball, and move by $2\\eta$ at most. A step then gains $\\eta W$, ' +
    'less $2C\\eta^2$; add up over the steps.',
});
