import { on, theorem } from 'boundlab';

export default theorem({
  title: 'Two-cycle beyond the edge of stability',
  summary: 'On $(x^2 - y)^2/4$, gradient descent has an attracting two-cycle exactly for $1 < \\eta y < \\sqrt{5} - 1$',
  setting:
    'Let gradient descent on $(x^2 - y)^2/4$ have a step $\\eta > 1/y$. It can go to and fro between two points $p$ ' +
    'and $q$, and that cycle attracts if the derivative of two steps there is below 1 in size.',
  notes:
    'The sharpness at the minima is 2 y, and the largest stable rate 1/y. Beyond it there is a ' +
    'cycle of two points p and q around a minimum, with p q = 1/eta and p^2 + q^2 = y + 1/eta.',
  source: 'chen2022',

  parameters: { y: '(0, inf)', a: '(1, 2]', eta: 'a/y' },
  testRanges: { y: '[0.1, 10]' },
  where: {
    'f(x)': '(x^2 - y)^2/4',
    'G(x)': 'x - eta*∇f(x)',
    p: '(sqrt(y + 3/eta) + sqrt(y - 1/eta))/2',
    q: '(sqrt(y + 3/eta) - sqrt(y - 1/eta))/2',
  },
  symbols: {
    y: 'target',
    eta: 'step size',
    a: 'the same over the largest stable one',
    p: 'the point above the minimum',
    q: 'that below it',
    f: 'loss',
    G: 'a step of gradient descent',
  },
  claims: {
    attracts: {
      claim: 'abs(∇G(p)*∇G(q)) < 1 <=> eta*y < sqrt(5) - 1',
      standing: 'conjectured: the closed form',
      mutants: { 'eta*y < 1.24': 'a little farther' },
    },
    down: {
      claim: 'G(p) = q',
      standing: 'conjectured',
      summary: 'a step leads from p to q',
      mutants: { '2*sqrt(y) - p': 'the mirror image' },
    },
    up: { claim: 'G(q) = p', standing: 'conjectured', summary: 'and back', mutants: { 'sqrt(y)': 'into the minimum' } },
  },
  proofIdea:
    'Add and subtract the equations of the two steps: that gives $pq = 1/\\eta$ and $p^2 + q^2 = y + 1/\\eta$. So ' +
    'the derivative of two steps is $9 - 2(1 + \\eta y)^2$. It is 1 at the edge of stability, and $-1$ at ' +
    '$\\eta y = \\sqrt{5} - 1$.',
  examples: [1.1, 1.235, 1.237].map((a) => on({ y: 2, a })),
});
