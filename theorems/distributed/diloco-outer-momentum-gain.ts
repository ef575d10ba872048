import { on, theorem } from 'boundlab';
import { isotropicQuadratic } from 'boundlab/scenarios';

const usual = (s: number) => on(isotropicQuadratic({ curvature: 1, start: [1] }), { s, eta: 0.7, mu: 0.9 });

export default theorem({
  title: 'DiLoCo on a quadratic: when outer momentum helps',
  summary:
    'If the inner steps remove the fraction $s$ of the error, outer Nesterov momentum $\\mu$ beats plain ' +
    'averaging exactly if $\\mu(1 - \\eta s) < (1 - s)^2$',
  notes:
    'The outer step size and momentum are at least 1/2. With the usual values 0.7 and 0.9, momentum helps ' +
    'exactly in the directions with s below 7.7%.',
  source: 'douillard2023',

  assumes: ['isotropic(h)'],
  method: ['v+ = mu*v + s/h*∇f(x)', 'x+ = x - eta*(s/h*∇f(x) + mu*v+)'],
  parameters: { s: '(0, 1)', eta: '[0.5, 1]', mu: '[0.5, 0.95]' },
  testRanges: { s: '[0.001, 1)' },
  symbols: {
    s: 'fraction of the error that the inner steps of a round remove',
    eta: 'outer learning rate [1]',
    mu: '$\\mu$ outer momentum',
    a: 'mean of the two roots of the recursion',
    b: 'their product',
  },
  where: { a: '(1 + mu)*(1 - eta*s)/2', b: 'mu*(1 - eta*s)' },
  claims: {
    helps: {
      claim: 'rate < 1 - s <=> mu*(1 - eta*s) < (1 - s)^2',
      standing: 'conjectured',
      mutants: { 's < 0.2': 'up to a fifth, for every momentum', 'rate <= 1 - s + 0.01': 'a gain in every direction' },
    },
    factor: {
      claim: 'rate = max(sqrt(b), a + sqrt(max(0, a^2 - b)))',
      standing: 'conjectured',
      summary: 'the contraction factor of a round',
      scale: '1',
      // A double root moves by the root of a rounding.
      tolerance: 1e-7,
      mutants: { 'sqrt(b)': 'roots that are always complex' },
    },
  },
  proofIdea:
    'The error follows a recursion of two steps, whose roots have the product $\\mu(1 - \\eta s)$. Where they are ' +
    'complex, that is the squared size of each. Where they are real, both are below $1 - s$, as ' +
    '$\\eta + \\mu \\ge 1$.',
  examples: [usual(0.001), usual(0.0773), usual(0.0775), usual(0.5)],
});
