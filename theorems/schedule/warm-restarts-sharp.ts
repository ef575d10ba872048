import { on, theorem } from 'boundlab';
import { gradientDescent } from 'boundlab/methods';
import { absoluteValues } from 'boundlab/scenarios';

/** Cycles of P steps of linear decay, whose peak is this share of the one before. */
const cycles = (share: string) =>
  gradientDescent({ eta: `${share}^floor(k/P)*D/(G*sqrt(P + 1))*(1 - (mod(k, P) + 1)/(P + 1))` });
const kink = (weights: number[], c: number) =>
  on(absoluteValues({ weights, center: weights.map(() => 0), start: weights.map(() => 1) }), { c, T: 96 });

export default theorem({
  title: 'Warm restarts on sharp functions: linear rate',
  summary:
    'On a convex $G$-Lipschitz function with sharpness $s$, each cycle of $P$ linearly decaying steps contracts ' +
    'the bound on the distance by $\\frac{G}{s\\sqrt{P + 1}}$',
  notes:
    'A cycle has P steps, and its peak is q times the one before. With P + 1 = 4 G^2/s^2 each cycle halves the bound ' +
    'on the distance; one long decay guarantees 1/sqrt(k) only.',
  source: 'loshchilov2017',

  assumes: ['convex', 'lipschitz(G)', 'minimizer', 'sharp(s)'],
  method: cycles('q'),
  parameters: { c: '[1, inf)', P: 'ceil(c*G^2/s^2)', q: 'G/(s*sqrt(P + 1))' },
  testRanges: { T: '40..120', c: '[1.5, 6]' },
  when: 'D > 0',
  symbols: {
    P: 'steps in a cycle',
    c: 'the same in units of G^2/s^2',
    s: 'sharpness [F/X]',
    q: 'what a cycle leaves of the distance',
  },
  claim: 'dist <= q^(k/P)*D when mod(k, P) == 0',
  standing: 'conjectured',
  proofIdea:
    'From a distance of at most $R$, a cycle of linear decay leaves a gap of at most $GR/\\sqrt{P + 1}$. Sharpness ' +
    'turns that gap into a distance again, $qR$. The next peak is made for that distance.',

  examples: [kink([1], 4), kink([1, 0.7], 3)],
  mutants: { 'q^(2*k/P)*D': 'twice the rate' },
  without: {
    'a decreasing peak step size': {
      method: cycles('1'),
      reason: 'with the same peak in every cycle, as published, the distance stops decreasing',
    },
    sharp: {
      counterexample: on(kink([1, 0.1], 4), { s: 1 }),
      reason: 'the assumed sharpness is ten times the true one',
    },
  },
});
