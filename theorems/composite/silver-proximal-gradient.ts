import { on, theorem } from 'boundlab/define';
import { pow } from 'boundlab/math';
import { proximalGradient } from 'boundlab/methods';
import { linearOnHalfLine, wavyBowl } from 'boundlab/scenarios';
import { end, silver } from '../gd/shared/silverSteps.ts';

/** A linear function on which T iterations cover half of the distance to the constraint. */
const worstCaseLinear = (T: number) =>
  on(linearOnHalfLine({ slope: 1 / (2 * (pow(1 + Math.SQRT2, Math.log2(T + 1)) - 1)), L: 1, start: 1 }), { T });

export default theorem({
  title: 'Proximal gradient method with silver step sizes',
  summary: 'After $k = 2^m - 1$ silver steps on a convex composite problem, the gap is $O(L D^2/k^{1.27})$',

  assumes: ['convex', 'smooth(L)', 'composite'],
  method: proximalGradient({ eta: `${silver}/L` }),
  parameters: { T: '1..inf' },
  where: { end, S: '(1 + sqrt(2))^log2(k + 1)' },
  symbols: { S: 'sum of the steps and one, in units of 1/L', end: 'a whole pattern of steps has been made' },
  claims: {
    published: {
      claim: 'gap <= (1 + sqrt(2))/(4*sqrt(2))*L*D^2/k^log2(1 + sqrt(2)) when end',
      provenance: { published: 'bok2024silver, Theorem 1.1' },
      tightness: { ratio: 0.55, on: worstCaseLinear(15) },
      mutants: { 'L*D^2/(4*S - 2)': 'claims the tight bound of gradient descent, which has no proximal term' },
    },
    exact: {
      summary: 'what a straight slope down to a constraint leaves',
      claim: 'gap <= L*D^2/(4*(S - 1)) when end and k <= 31',
      provenance: { conjectured: 'k = 15 and 31; before them it is the exact worst case' },
      tightness: { ratio: 1, on: [1, 3, 7, 15].map(worstCaseLinear) },
    },
  },

  source: 'bok2024silver, Theorem 1.1',

  proofIdea:
    'A pattern is two copies of the shorter one around one long step. The proof glues the two shorter proofs ' +
    'together, and the sum of the steps grows by a factor near $1 + \\sqrt{2}$ where their number doubles.',

  without: {
    convex: {
      counterexample: on(wavyBowl({ weight: 1, start: 3 }), { T: 31 }),
      reason: 'the iterates are trapped near a local minimum that is not global',
    },
    'long steps': {
      method: proximalGradient({ eta: '1/L' }),
      counterexample: worstCaseLinear(15),
      reason: 'the constant step size 1/L gives only the rate O(1/k)',
    },
  },
  testRanges: { T: '1..31' },

  notes:
    'At the ends of whole patterns, k = 2^m - 1. S - 1 is the sum of the steps: with steps 1/L the same form is L D^2/(4 k).',
});
