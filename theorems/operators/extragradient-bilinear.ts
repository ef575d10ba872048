import { on, theorem } from 'boundlab';
import { extragradient, forwardStep } from 'boundlab/methods';
import { bilinearGame } from 'boundlab/scenarios';

const game = (c: number, T: number) => on(bilinearGame({ coupling: 1, start: [{ u: 1, v: 0 }] }), { c, T });

export default theorem({
  title: 'Extragradient method on a bilinear game',
  summary: 'With coupling $b$ and $c = \\eta b$, each step multiplies the distance by $\\sqrt{1 - c^2 + c^4}$',
  notes: 'The method converges for eta < 1/b. The best step size is 1/(sqrt(2) b), with the factor sqrt(3)/2.',
  source: ['korpelevich1976', 'mokhtari2020'],

  assumes: ['skew(b)@A', 'zero'],
  method: extragradient,
  parameters: { c: '(0, 1.5]', eta: 'c/b' },
  symbols: { b: 'coupling of the players [F/X^2]', c: 'step size times coupling' },
  claim: 'dist = (1 - c^2 + c^4)^(k/2) * D',
  proof: {
    invariant: '|x - x*|^2 = (1 - c^2 + c^4)^k*D^2',
    step: {
      invariant: '1 - c^2 + c^4',
      'skew@A(x*, w)': '-2*eta',
      'skew2@A(x, w)': 'eta^2',
      'skew2@A(x*, x)': '-eta^2*(1 - c^2)',
    },
  },

  mutants: {
    '(1 - c^2)^(k/2) * D when c < 1': 'what the first order of small steps says',
    'dist <= D': { counterexample: game(1.2, 10), reason: 'steps as long as one likes' },
    '(1 - c)^k * D when c < 1': 'a contraction as in minimization',
  },
  examples: [game(0.5, 10), game(1 / Math.SQRT2, 20)],
  without: { 'the extrapolation step': { method: forwardStep, reason: 'plain descent-ascent diverges' } },
});
