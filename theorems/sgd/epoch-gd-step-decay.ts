import { on, theorem } from 'boundlab/define';
import { epochSgd } from 'boundlab/methods';
import { noNoise, stronglyConvexOnBox } from 'boundlab/scenarios';

const noiseless = noNoise({ sigma2: 0 });
const largeBox = on(stronglyConvexOnBox({ mu: 0.1, radius: 10, kink: 1.54, asymmetry: -0.14, start: [-1] }), noiseless);

export default theorem({
  title: 'Epoch-GD: step decay for strongly convex functions',
  summary:
    'If each epoch halves the step size and doubles the length, the expected gap after $k$ epochs is at most ' +
    '$\\frac{2G^2}{\\mu 2^k}$, which is $O(1/T)$ in the number of steps',

  assumes: ['strongly-convex(mu)', 'constrained', 'unbiased', 'bounded-second-moment(G)'],
  method: epochSgd({ eta: '1/(mu*2^k)', m: '4*2^k' }),
  claim: 'E[gap] <= 2*G^2/(mu*2^k) when k >= 1',

  source: 'hazan2014',
  provenance: { published: 'hazan2014, Lemma 8', versionRead: 'JMLR 15' },

  proofIdea:
    'An epoch leaves a gap of at most $D^2/(2\\eta T) + \\eta G^2/2$. By strong convexity $D^2$ is at most $2/\\mu$ ' +
    'times the gap before. With half the step for twice as long, both terms halve.',

  tightness: { ratio: 0.08, on: on(largeBox, { T: 4 }) },
  mutants: {
    'G^2/(8*mu*2^k)': 'a sixteenth of the bound',
    '2*G^2/(mu*4^k)': 'claims that each epoch divides the gap by 4 instead of 2',
  },
  without: {
    'strongly-convex': {
      counterexample: on(largeBox, { T: 6, mu: 10 }),
      reason: 'the assumed mu is 100 times the true one',
    },
  },
  testRanges: { T: '1..4' },

  notes: 'After k epochs there were 4 (2^k - 1) steps.',
  tier: 'core',
});
