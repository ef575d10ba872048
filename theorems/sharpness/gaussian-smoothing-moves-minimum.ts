import { experiment, theorem } from 'boundlab';
import { normalCdf } from 'boundlab/math';

/** Where the bottom of a valley with slopes -1 and `steep` lies after a blur, found by halving an interval. */
const valley = experiment({
  instance: { steep: '[1.1, 100]', s: '[0.1, 10]' },
  run({ steep, s }) {
    let [near, far] = [0, 10 * s];
    for (let i = 0; i < 60; i++) {
      const middle = (near + far) / 2;
      const steepShare = normalCdf(-middle / s);
      if (steep * steepShare > 1 - steepShare) near = middle;
      else far = middle;
    }
    return { moved: near };
  },
});

export default theorem({
  title: 'Gaussian smoothing of an asymmetric valley',
  summary:
    'Gaussian smoothing of width $s$ moves the minimizer of $\\max(-x, rx)$ toward the flat side by ' +
    '$\\Theta(s\\sqrt{\\log r})$ for large $r$',
  setting: 'Let a valley with the slopes $-1$ and $r$ be averaged over normal noise.',
  notes: 'The loss is max(-x, r x), and the blur is Gaussian noise. For large r, A is about log(r/4).',

  experiment: valley,
  symbols: {
    steep: '$r$ slope of the steep side over that of the flat one',
    s: 'width of the blur',
    A: 'how lopsided the valley is',
    moved: '$d$ way of the minimum',
  },
  where: { A: 'log((1 + steep)^2/(4*steep))' },
  claims: {
    far: {
      claim: 'moved >= s*sqrt(pi/2*A)',
      standing: 'conjectured',
      attainedAt: valley({ steep: 1.1, s: 1 }),
      mutants: { 's*log(steep)': 'as if tails were exponential' },
    },
    near: {
      claim: 'moved <= s*sqrt(2*A)',
      standing: 'conjectured',
      summary: 'and at most 13 percent more',
      tightness: { 0.9: valley({ steep: 100, s: 1 }) },
      mutants: { 's*sqrt(pi/2*A)': 'the lower bound' },
    },
  },
  proofIdea:
    'The smoothed slope is a mean of the two slopes, weighted by the probabilities of landing on either side. It ' +
    'vanishes where the steep side has the probability $1/(1 + r)$. Two normal random variables fall into a square ' +
    'more often than into the disc inside it, and less often than into the disc of the same area: that gives both ' +
    'bounds.',
});
