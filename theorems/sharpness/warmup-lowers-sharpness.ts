import { on, theorem } from 'boundlab/define';

const sharpInitialPoint = on({ x0: [1, 0.1], eta: 2.5, T: 100 });

export default theorem({
  title: 'Warmup lowers the sharpness of a product of two weights',
  summary:
    'On $(uv)^2/2$, a step size of up to 3 over the initial sharpness drives the sharpness to at most ' +
    '$2/\\eta$ in the limit',

  method: 'x+ = x - eta*∇f(x)',
  parameters: { x0: '[0.1, 3], [0.001, 3]', eta: '(0, inf)' },
  where: { 'f(x)': '(x_1*x_2)^2/2' },
  when: 'eta*|x0|^2 <= 3',
  claim: 'eta*|x|^2 <= 1 + (|x0|^2/(2*x0_1*x0_2))^(1/k) when k >= 1',

  source: ['gilmer2021, for the phenomenon', 'lewkowycz2020, for the model'],
  provenance: {
    derived:
      'Let S = eta |x|^2 and p = eta x_1 x_2. A step gives S+ = S - p^2 (4 - S) and p+ = -p (S - p^2 - 1). As S <= 3, S+ <= S - p^2. So S does not increase, and if S_k > 1, each of the first k steps multiplies |p| by at least S_k - 1. But |p_k| <= S_k/2 <= S_0/2, so (S_k - 1)^k <= S_0/(2 p_0).',
  },

  proofIdea:
    'With $S = u^2 + v^2$, a step lowers $S$ by $\\eta u^2v^2(4 - \\eta S)$, and multiplies $uv$ by ' +
    '$1 - \\eta S + \\eta^2u^2v^2$. While $\\eta S \\le 3$ that factor is at least $\\eta S_k - 1$ in size, for the ' +
    'sharpness $S_k$ at the end. But $|uv|$ never exceeds $S_0/2$.',

  tightness: { ratio: 0.98, on: on(sharpInitialPoint, { x0: [1, 0.001], eta: 2.01, T: 200 }) },
  mutants: {
    '2': {
      counterexample: sharpInitialPoint,
      reason: 'claims that the sharpness is at most 2/eta after one iteration',
    },
  },
  without: {
    'eta*|x0|^2 <= 3': {
      counterexample: on(sharpInitialPoint, { eta: 4.5, T: 5 }),
      reason: 'starting at the peak learning rate makes the iterates diverge',
    },
  },
  testRanges: { T: '1..200', eta: '[0.1, 20]' },

  notes:
    'One stage of a warmup. The sharpness is u^2 + v^2 here, the largest curvature where the loss is 0. The bound tends ' +
    'to 2/eta, the sooner the more loss there is at the start. So a rate that grows by less than half in each stage, and ' +
    'waits, takes the sharpness down with it. Set at once beyond 4 over the sharpness, it only raises the sharpness.',
  tier: 'core',
});
