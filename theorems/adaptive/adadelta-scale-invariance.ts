import { on, theorem } from 'boundlab';
import { quadratic } from 'boundlab/scenarios';

const adadelta = (beside: string) => [
  'v+ = rho*v + (1 - rho)*∇f(x)^2',
  'x+ = x - sqrt(m + a^2)*∇f(x)/sqrt(v+ + b^2)',
  'm+ = rho*m + (1 - rho)*(x+ - x)^2',
  's+ = rho*s + (1 - rho)*(c*∇f(y))^2',
  `y+ = y - sqrt(p + a^2)*c*∇f(y)/sqrt(s+ + ${beside})`,
  'p+ = rho*p + (1 - rho)*(y+ - y)^2',
];

export default theorem({
  title: 'Adadelta: invariance to the scale of the objective',
  summary:
    'Adadelta has the same iterates on $f$ and on $c f$ if the epsilon of its squared gradients is multiplied by ' +
    '$c^2$',
  notes:
    'x is the run on f, y that on c times f. The source adds one epsilon in two places; here they are a^2, beside the ' +
    'squared steps, and b^2, beside the squared gradients. Where gradients are far above b, the scale of f does not ' +
    'matter. That of x does: a sets the length of the first steps.',
  source: 'zeiler2012',
  assumes: ['smooth(L)', 'minimizer'],
  method: adadelta('(c*b)^2'),
  parameters: { c: '(0, inf)', rho: '(0, 1)', q: '(0, inf)', a: 'q*D', b: 'q*L*D' },
  testRanges: { T: '1..12', c: '[0.001, 1000]', rho: '[0.5, 0.99]', q: '[0.001, 0.1]' },
  when: 'D > 0',
  symbols: {
    c: 'factor of the loss',
    rho: '$\\rho$ memory of both averages',
    a: 'root of the epsilon beside the steps [X]',
    b: 'root of that beside the gradients [F/X]',
    q: 'both in units of the start',
  },
  claim: '|x - y| = 0',
  standing: 'conjectured',
  scale: 'D',
  proofIdea:
    'The gradient is divided by the square root of its own mean square plus epsilon, so a factor of both cancels. ' +
    'What multiplies it is made of earlier steps, which by induction are the same.',
  examples: on(quadratic({ spectrum: [1], start: [1] }), { c: 0.001, rho: 0.9, q: 0.01, T: 5 }),
  mutants: { '|y - x0| = c*|x - x0|': 'steps that grow with the loss' },
  without: {
    'an epsilon that is scaled': {
      method: adadelta('b^2'),
      reason: 'a fixed epsilon shortens the steps when the loss is scaled down',
    },
  },
});
