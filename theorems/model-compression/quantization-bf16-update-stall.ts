import { on, theorem } from 'boundlab';

/** In bfloat16, a weight (1 + s) 2^e and an update of r/256 of it. */
const at = (s: number, r: number) => on({ p: 8, e: 0, s, r });

export default theorem({
  title: 'Round-to-nearest cancels small updates',
  summary:
    'With $p$ significant bits, a weight $w$ is unchanged by any update below $w/2^{p + 1}$, which is $w/512$ ' +
    'in bfloat16',
  setting: 'Let a weight $w$ have $p$ binary digits, and let $w + u$ be rounded to the nearest such number.',
  notes:
    'bfloat16 has p = 8 binary digits, float16 has 11, float32 has 24. What is lost once is lost each time: steps of 0.001, as Adam makes ' +
    'them, never move a bfloat16 weight above 1/2. Stochastic rounding keeps them in the mean.',
  source: 'zamirai2020',

  parameters: {
    p: '{8, 11, 24}',
    e: '{-12, -1, 0, 5}',
    s: '[0, 1)',
    r: '[-2, 2]',
    w: 'floor((1 + s)*2^(p - 1))*2^(e + 1 - p)',
    u: 'r*w*2^(-p)',
    q: '2^(floor(log2(w + u)) + 1 - p)',
  },
  where: { rounded: 'q*floor((w + u)/q + 1/2)' },
  symbols: {
    p: 'binary digits of the format',
    e: 'exponent of the weight',
    s: 'where it lies between two powers of 2',
    w: 'the weight',
    u: 'the update',
    r: 'the same in units of w/2^p',
    q: 'spacing of the numbers of the format at w + u',
    rounded: '$\\operatorname{round}(w + u)$ the weight after the update',
  },
  claims: {
    lost: {
      claim: 'rounded = w when |u| < w/2^(p + 1)',
      standing: 'conjectured: the two thresholds',
      mutants: { 'when |u| < 1.01*w/2^(p + 1)': { counterexample: at(0.999, 0.504), reason: 'one percent more' } },
    },
    felt: {
      claim: '(rounded - w)^2 >= (w/2^p)^2 when |u| > w/2^p',
      standing: 'conjectured',
      summary: 'and it feels every update that is larger than 1/256 of it',
      mutants: { 'when |u| > 0.99*w/2^p': { counterexample: at(0, 0.995), reason: 'one percent less' } },
    },
  },
  proofIdea:
    'Between $2^e$ and $2^{e+1}$ these numbers are $2^{e+1-p}$ apart, and below $2^e$ half as far. So the neighbors ' +
    'of $w$ are between $w/2^p$ and $2w/2^p$ away. An update is lost if it goes less than half the way to one.',
  examples: [at(0.3, 0.25), at(0.3, 1.5)],
});
