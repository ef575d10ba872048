import { on, theorem } from 'boundlab';

export default theorem({
  title: 'River valley model: progress along the valley',
  summary:
    'In a straight valley of slope $s$, the expected progress of SGD along the valley is $s^2 \\sum_t \\eta_t$ for ' +
    'every schedule',
  setting:
    'Let SGD with any steps run down a straight valley whose floor has the slope $s$, with noise across the valley.',
  notes:
    'SGD with any schedule in a valley whose floor falls along the first axis, with noise across it. Schedules with the same sum ' +
    'differ in V alone: that is all that a cooldown can gain.',
  source: 'wen2024, for the picture',

  parameters: { T: '1..inf', eta: '[0, 1]^T', h: '[0.1, 2]', s: '(0, inf)', sigma: '(0, inf)', a: '[-1, 1]^2' },
  where: {
    'f(u)': 'h*u_2^2/2 - s*u_1',
    z: '~ signs^T',
    w_0: 'a',
    'w_{t+1}': 'w_t - eta_{t+1}*(∇f(w_t) + [0, sigma*z_{t+1}])',
    V_0: 'a_2^2',
    'V_{t+1}': '(1 - eta_{t+1}*h)^2*V_t + eta_{t+1}^2*sigma^2',
  },
  symbols: {
    T: 'number of iterations',
    eta: 'step sizes',
    h: 'curvature across the valley',
    s: 'slope along the valley',
    sigma: 'standard deviation of the noise',
    z: 'random signs of the noise',
    a: 'initial point',
    w: 'the iterates',
    V: 'mean squared distance from the axis of the valley',
  },
  claim: 'E[f(w_T)] = -s*a_1 - s^2*(sum_t eta_t) + h*V_T/2',
  standing: 'conjectured: the exact loss in a straight valley',
  scale: 's + s^2 + h*sigma^2',
  // The first coordinate is deterministic, and no step amplifies the second one.
  samplingBound: '-s*a_1 - s^2*(sum_t eta_t) <= f(w_T) <= -s*a_1 - s^2*(sum_t eta_t) + h*(1 + sigma*(sum_t eta_t))^2/2',
  proofIdea:
    'The two coordinates do not meet. The first gains $\\eta s$ in each step. The second is multiplied by ' +
    '$1 - \\eta h$ and gets independent noise of variance $\\eta^2\\sigma^2$, so its mean square is $V$.',

  testRanges: { T: '1..5', s: '[0.1, 3]', sigma: '[0.1, 3]' },
  examples: cooldown(),
  mutants: {
    '-s*a_1 - s^2*T*eta_1 + h*V_T/2': {
      counterexample: cooldown(),
      reason: 'ignores that decreasing the step size slows the progress along the valley',
    },
    '-s*a_1 - s^2*(sum_t eta_t)': { counterexample: cooldown(), reason: 'omits the loss across the valley' },
  },
  without: {
    'a straight valley': {
      where: { 'f(u)': 'h*(u_2 - sin(u_1))^2/2 - s*u_1' },
      counterexample: cooldown(),
      reason: 'in a curved valley, the motions along and across the valley are coupled',
    },
  },
});

function cooldown() {
  return on({ h: 1, s: 1, sigma: 1, a: [0, 1], eta: [0.5, 0.5, 0.25, 0.1] });
}
