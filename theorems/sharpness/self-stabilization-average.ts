import { experiment, theorem } from 'boundlab';
import { flow } from 'boundlab/math';

/** The swing X and the excess Y of the sharpness, with the integrals of Y and of X^2. */
const model = experiment({
  instance: { alpha: '[0.2, 2]', beta: '[0.2, 2]', X0: '[0.1, 2]', Y0: '[-1, 1]', t: '[0.1, 10]' },
  variant: { cubic: 1 },
  run({ alpha, beta, X0, Y0, t }, { variant: { cubic } }) {
    const velocity = ([X, Y]: readonly number[]) => [X * Y, alpha - (cubic * beta * X ** 2) / 2, Y, X ** 2];
    const [, excess, sharpness, swing] = flow(velocity, [X0, Y0, 0, 0], [0, t])[1];
    return { excess, meanExcess: sharpness / t, meanSwing: swing / t };
  },
});
/** A small swing around the balance, after a quarter of its period and after half. */
const small = (X0: number, Y0: number, t: number) => model({ alpha: 0.5, beta: 1, X0, Y0, t });
const quarter = small(0.95, 0, Math.PI / 2);

export default theorem({
  title: 'Self-stabilization at the edge of stability',
  summary:
    'In the self-stabilization model, the time average of the sharpness converges to $2/\\eta$ at the rate $O(1/t)$',
  setting:
    'Let a swing $X > 0$ and the excess $Y$ of the sharpness over $2/\\eta$ follow $\\dot X = XY$ and ' +
    '$\\dot Y = \\alpha - \\beta X^2/2$.',
  notes:
    'The source’s model for short steps: X is the swing in the sharpest direction, and Y the sharpness less 2/eta. X grows ' +
    'at the rate X Y, and Y at alpha - beta X^2/2: training sharpens, and the swing flattens by the cubic term of the loss.',
  source: 'damian2023, for the model and its potential',

  experiment: model,
  where: { w: 'beta*X0^2/(2*alpha)', V: 'w - 1 - log(w) + Y0^2/alpha' },
  symbols: {
    t: 'time: steps times step size',
    alpha: '$\\alpha$ pace at which training raises the sharpness',
    beta: '$\\beta$ squared gradient of the sharpness',
    X0: '$X_0$ swing at the start',
    Y0: '$Y_0$ sharpness less 2/eta at the start',
    w: 'squared swing at the start, over that of the balance',
    V: 'potential, which the model conserves',
    excess: '$Y_t$ sharpness less 2/eta at the time t',
    meanExcess: '$\\overline{Y}$ its mean up to then',
    meanSwing: '$S$ mean squared swing up to then',
  },
  claims: {
    sharpness: {
      claim: 'abs(meanExcess) <= (sqrt(2*V) + V/2)/t',
      standing: 'conjectured',
      tightness: { 0.95: small(0.95, 0, Math.PI) },
      mutants: { 'sqrt(V)/t': 'less by the root of 2' },
    },
    bounded: {
      claim: 'abs(excess) <= sqrt(alpha*V)',
      standing: 'conjectured',
      summary: 'and it never strays far from there',
      tightness: { 0.99: quarter },
      mutants: { 'sqrt(alpha*V)*exp(-t/10)': 'a swing that dies down' },
      without: {
        'the cubic term': {
          variant: { cubic: 0 },
          counterexample: small(1, 0, 2),
          reason: 'the sharpness grows forever',
        },
      },
    },
    swing: {
      claim: 'abs(meanSwing - 2*alpha/beta) <= 4*sqrt(alpha*V)/(beta*t)',
      standing: 'conjectured',
      summary: 'the swing balances the sharpening',
      tightness: { 0.95: small(1, 0.05, Math.PI) },
      mutants: { '2*sqrt(alpha*V)/(beta*t)': 'half of it' },
    },
  },
  proofIdea:
    'With $w = \\beta X^2/(2\\alpha)$, the potential $w - 1 - \\log w + Y^2/\\alpha$ has the derivative 0. Neither ' +
    'of its two parts is negative, so $Y^2 \\le \\alpha V$, and $\\log w$ stays between $-V - \\sqrt{2V}$ and ' +
    '$\\sqrt{2V}$. The integral of $Y$ is half the change of $\\log w$, and that of $\\alpha - \\beta X^2/2$ is the ' +
    'change of $Y$.',
});
