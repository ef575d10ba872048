import { on, theorem } from 'boundlab/define';
import { huber, quadratic } from 'boundlab/scenarios';
import { end } from './shared/silverSteps.ts';

const scalarQuadratic = (T: number) => on(quadratic({ spectrum: [1], start: [1] }), { T });
/** A Huber function that is linear along all three steps. */
const worstCaseHuber = on(huber({ L: 1, kink: 1 / (6 + 4 * Math.SQRT2), start: 1 }), { T: 3 });

export default theorem({
  title: 'Long step sizes for the optimality gap',
  summary: 'On a smooth convex function, a schedule of $T = 2^n - 1$ step sizes gives a gap of $O(L D^2/T^{1.27})$',

  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: [
    'm = nu2(T - k)',
    'R = 1',
    'l = 0',
    'T times: R = (R + 4*rho^l + sqrt(R*(R + 8*rho^l)))/2 if l < m else R, l = l + 1',
    'h = 1 + (sqrt(R*(R + 8*rho^m)) - R)/4 if T - k = 2^m else 1 + rho^(m - 1)',
    'x+ = x - h/L*∇f(x)',
    'r0 = 1',
    'r+ = r + 2*h',
  ],
  parameters: { rho: '1 + sqrt(2)' },
  where: { end },
  symbols: {
    rho: 'the silver ratio',
    r: 'one and twice the sum of the steps so far, times L',
    end: 'a whole pattern of steps has been made',
  },
  claim: 'gap <= L*D^2/(2*r) when k == T and end',

  source: ['grimmer2024', 'kim2023, for reversal in other methods'],
  provenance: { published: 'grimmer2024' },

  proofIdea:
    'A pattern is a silver pattern, a long step, and the pattern before, and its proof glues theirs together. The ' +
    'long step makes a quadratic and a linear function equally bad.',

  tightness: { ratio: 1, on: [...[1, 3, 7, 15].map(scalarQuadratic), worstCaseHuber] },
  mutants: {
    'when k == T': { counterexample: scalarQuadratic(4), reason: 'claims the bound also if T + 1 is not a power of 2' },
  },
  testRanges: { T: '1..31' },

  notes:
    'The steps of gd/reversed-schedule from the last to the first: ..., 4.60, sqrt(2), 1 + sqrt(2), 3/2. The worst ' +
    'gap/(L D^2/2) here and the worst |grad f|^2/(2 L Delta) there are the same number, 1/r, of the order T^-1.27. ' +
    'Where T - k is a power of 2, R is the r of the steps that follow.',
});
