import { on, theorem } from 'boundlab';

const [equal, apart] = [on({ x0: 1, r: 1, eta: 0.1 }), on({ x0: 1, r: 0.001, eta: 0.01 })];

export default theorem({
  title: 'Overparameterized factorization: imbalance gives a linear rate',
  summary: 'On $(xy)^2/2$ with $y_0 = rx_0$ and small steps, the product decreases like $(1 - \\eta(1 - r)^2x_0^2)^k$',
  notes:
    'Gradient descent on (x y)^2/2, the smallest model of more rank than its target, with eta x_0^2 < 1. Equal factors ' +
    'stay equal: that is a symmetric factorization, and only the bound of order 1/k is left.',
  source: 'xiong2023, for matrix sensing',

  method: ['x+ = x - eta*x*y^2', 'y+ = y - eta*y*x^2', 'y0 = r*x0'],
  parameters: { x0: '[0.1, 3]', r: '[0, 1]', eta: '[0.001, 0.1]' },
  testRanges: { T: '100' },
  symbols: { x: 'the larger factor', y: 'the smaller one', r: 'their ratio at the start' },
  claims: {
    linear: {
      claim: 'x*y <= r*x0^2*(1 - eta*(1 - r)^2*x0^2)^k',
      standing: 'conjectured',
      mutants: {
        'r*x0^2*(1 - eta*x0^2)^k': { counterexample: equal, reason: 'a linear rate for equal factors, too' },
        'r*x0^2*(1 - eta*(1 - r)^2*x0^2)^(2*k)': { counterexample: apart, reason: 'twice the rate' },
      },
    },
    imbalance: {
      claim: 'x*y <= r*x0^2*exp(-eta*(x^2 - y^2)*k)',
      standing: 'conjectured',
      summary: 'the rate is at least the imbalance that is left',
      mutants: { 'r*x0^2*exp(-2*eta*(x^2 - y^2)*k)': { counterexample: apart, reason: 'twice the rate' } },
    },
    sublinear: {
      claim: 'x*y <= r*x0^2/(1 + 2*eta*r*x0^2*k)',
      standing: 'conjectured',
      summary: 'apart or not',
      mutants: { 'r*x0^2/(1 + 3*eta*r*x0^2*k)': { counterexample: equal, reason: 'half as fast again' } },
    },
  },
  proofIdea:
    'A step multiplies $x - y$ by $1 + \\eta xy$, and both factors fall without changing sign. So $x$ stays above ' +
    '$x_0 - y_0$. The product is multiplied by $(1 - \\eta x^2)(1 - \\eta y^2)$, which is at most ' +
    '$1 - \\eta(x_0 - y_0)^2$.',
});
