import { on, theorem } from 'boundlab';
import { bilinearPlayers } from 'boundlab/scenarios';

const game = (gamma: number, delta: number, c: number) =>
  on(bilinearPlayers({ coupling: 1, start: [{ u: 1, v: 1 }] }), { gamma, delta, c });

export default theorem({
  title: 'Alternating descent-ascent with extrapolation',
  summary:
    'On a bilinear game with coupling $b$ and $\\gamma + \\delta > 2$, the method converges if and only if $(\\eta ' +
    'b)^2 < \\frac{4}{(2\\gamma - 1)(2\\delta - 1)}$',
  notes:
    'Without extrapolation they circle forever. At gamma = 1, delta = 1.5 and c = 1.33 each round leaves 0.34 of the distance.',
  // z^3 - (2 - g d c^2) z^2 + (1 + c^2 (g + d - 2 g d)) z + c^2 (g - 1) (d - 1) has to be negative at z = -1.
  source: 'lee2024',

  assumes: ['players(b)', 'zero'],
  method: ['w = x - eta*A(y)', 'x+ = w - eta*B(x + gamma*(w - x))', 'y+ = x + delta*(x+ - x)', 'y0 = x0'],
  parameters: { gamma: '[1, 3]', delta: '[1.01, 3]', c: '(0, inf)', eta: 'c/b' },
  testRanges: { c: '[0.05, 2.5]' },
  symbols: {
    b: 'coupling of the players [F/X^2]',
    c: 'step size times coupling',
    gamma: 'how far the second player extrapolates the first; 1 is not at all',
    delta: 'the same the other way round',
  },
  when: 'gamma + delta > 2',
  claim: 'rate < 1 <=> c^2 < 4/((2*gamma - 1)*(2*delta - 1))',
  standing: 'conjectured',
  proofIdea:
    'The error follows a cubic recursion. Its polynomial has to be negative at $z = -1$, which gives the limit.',

  examples: [game(1.5, 1.5, 0.99), game(1.5, 1.5, 1.01), game(1, 1.5, 1.33), game(1, 3, 0.88), game(1, 3, 0.9)],
  mutants: { 'c < 2': 'the limit without extrapolation', 'c^2 < 4/(gamma*delta)^2': 'each factor counted once' },
  without: {
    gamma: {
      counterexample: game(0.6, 1.5, 1),
      reason: 'for gamma < 1 the update interpolates, and the stability region differs',
    },
  },
});
