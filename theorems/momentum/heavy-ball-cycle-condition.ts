import { on, theorem } from 'boundlab';

export default theorem({
  title: 'Heavy ball: condition for a cycle',
  summary:
    'The method has a cycle through $K$ equally spaced points of a circle on some smooth strongly convex function ' +
    'if and only if a quadratic inequality in $\\eta$ holds',
  setting:
    'Let the heavy ball go round $K$ points of a circle. The left side says that its gradients there are those of a ' +
    'smooth strongly convex function.',
  notes:
    'Through K points of a circle, on some function with mu = 1 and the curvature L. It exists where the gradients that lead from each point to the next meet the interpolation conditions; by the mean over rotations, all values may be taken as equal.',
  source: 'goujaud2023',

  parameters: { K: '2..11', beta: '[0, 0.99]', L: '[1.1, 1000]', eta: '[0.001, 4]' },
  where: {
    x_t: '[cos(2*pi*t/K), sin(2*pi*t/K)]',
    g_t: '(x_t - x_{t+1} + beta*(x_t - x_{t-1}))/eta',
    Q_t: '<g_t, x_0 - x_t> + |x_0 - x_t|^2/2 + |g_0 - g_t - (x_0 - x_t)|^2/(2*(L - 1))',
    c: 'cos(2*pi/K)',
  },
  symbols: {
    K: 'points of the cycle',
    L: 'largest curvature',
    eta: 'step size',
    beta: 'momentum',
    x: 'the cycle',
    g: 'gradients that lead round it',
    Q: 'by how much x_0 and x_t miss the interpolation condition',
    c: 'cosine of the angle between neighbours',
  },
  claim:
    'max_{1<=t<K} Q_t <= 0 <=> eta^2 - 2*(beta - c + (1 - beta*c)/L)*eta + 2*(1 - c)*(1 + beta^2 - 2*beta*c)/L <= 0',
  standing: 'conjectured',
  proofIdea:
    'A cycle fixes the gradient at each of its points. A function with these gradients exists exactly if they meet ' +
    'the interpolation conditions, and on a circle those between neighbors decide.',

  examples: on({ K: 3, beta: 0.4, L: 20, eta: 0.14 }),
  mutants: {
    'eta^2 - 2*(beta - c)*eta + 2*(1 - c)*(1 + beta^2 - 2*beta*c)/L <= 0': 'a term in 1/L forgotten',
    'eta >= 2*(1 + beta)/L': 'only where quadratics diverge',
  },
});
