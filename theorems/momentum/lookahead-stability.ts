import { on, theorem } from 'boundlab';
import { isotropicQuadratic } from 'boundlab/scenarios';

const at = (m: number, q: number) => on(isotropicQuadratic({ curvature: 1, start: [1] }), { m, w: 0.5, q });

export default theorem({
  title: 'Lookahead: stability threshold',
  summary:
    'On a quadratic with curvature $h$, Lookahead with $m$ inner steps converges if and only if $\\eta h < 1 + ' +
    '(2/w - 1)^{1/m}$ for odd $m$, and $\\eta h < 2$ for even $m$',
  notes: 'With m = 5 and w = 1/2, the threshold is 12 percent above that of gradient descent.',
  source: 'zhang2019lookahead',

  assumes: ['isotropic(h)'],
  method: ['y = x', 'm times: y = y - eta*∇f(y)', 'x+ = w*y + (1 - w)*x'],
  parameters: { m: '1..inf', w: '(0, 1)', q: '(0, inf)', eta: 'q*limit/h' },
  testRanges: { m: '1..8', w: '[0.05, 0.95]', q: '[0.05, 2]' },
  symbols: {
    m: 'inner steps in a round',
    w: 'share of their way that the slow weights go',
    q: 'step size over its limit',
    limit: 'largest stable step times curvature',
  },
  where: { limit: '1 + (2/w - 1)^(1/m) if mod(m, 2) = 1 else 2' },
  claim: 'x -> x* <=> eta*h < limit',
  standing: 'conjectured',
  proofIdea:
    'A round multiplies the error by $1 - w + w(1 - \\eta h)^m$. For an odd $m$ the power is negative beyond the ' +
    'limit of descent, and is first offset by $1 - w$.',

  examples: [at(5, 0.999), at(5, 1.001), at(6, 0.999), at(6, 1.001)],
  mutants: {
    'eta*h < 2': 'the limit of gradient descent, for every m',
    'eta*h < 1 + (2/w - 1)^(1/m)': 'the odd form for even m as well',
  },
});
