import { on, theorem } from 'boundlab';
import { quadratic } from 'boundlab/scenarios';

const parabola = on(quadratic({ spectrum: [1], start: [1] }), { beta2: 0.9 });

export default theorem({
  title: 'RMSProp with exact gradients: convergence for a large epsilon',
  summary:
    'On an $L$-smooth function, Adam without momentum and with a constant step size has a mean squared gradient ' +
    'norm of $O(1/k)$ if $\\varepsilon > \\eta L/2$',
  notes:
    'The threshold is sharp: near a minimum the second moment vanishes, and the method is gradient descent with ' +
    'the step size eta/epsilon. For the effect of momentum, see adam/frozen-threshold.',

  assumes: ['smooth(L)', 'bounded-below'],
  method: ['v+ = beta2*v + (1 - beta2)*∇f(x)^2', 'x+ = x - eta*∇f(x)/(sqrt(v+) + eps)'],
  parameters: { beta2: '[0, 1)', s: '(0, inf)', eps: 's*G', h: '(0, 2)', eta: 'h*eps/L' },
  testRanges: { T: '1..40', beta2: '[0, 0.999]', s: '[0.01, 100]' },
  when: 'Delta > 0',
  where: { G: 'sqrt(2*L*Delta)' },
  symbols: {
    G: 'what no gradient of the run exceeds [F/X]',
    eps: '$\\epsilon$ added to the root of the average square [F/X]',
    s: 'the same in units of G',
    eta: 'learning rate [X]',
    h: 'the same in units of epsilon/L',
  },
  claim: 'meanGradSquared <= (G + eps)*Delta/(eta*(1 - eta*L/(2*eps))*k) when k >= 1',
  standing: 'conjectured',
  proofIdea:
    'No coordinate has a step size above $\\eta/\\epsilon$, so each step gains $1 - \\eta L/(2\\epsilon)$ of its ' +
    'first-order decrease. As the loss never rises, no gradient exceeds $G$, and no step size is below ' +
    '$\\eta/(G + \\epsilon)$. Add up the gains.',

  tightness: { 0.98: on(parabola, { s: 100, h: 1, T: 1 }) },
  mutants: {
    'eps*Delta/(eta*(1 - eta*L/(2*eps))*k)': 'the steps of gradient descent, even far from the minimum',
    '(G + eps)*Delta/(eta*k)': 'no term for a small epsilon',
  },
  without: {
    h: {
      counterexample: on(parabola, { s: 1, h: 2.2, T: 4000 }),
      claim: 'meanGradSquared <= 10*L*Delta/k when k >= 1',
      reason: 'with a step size 10% above the limit, the iterates oscillate around the minimizer',
    },
  },
});
