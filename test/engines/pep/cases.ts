/** Published worst cases of first-order methods on function classes. */

import {
  gradientDescent,
  proximalGradient,
  proximalPoint,
  steepestDescent,
} from '../../../src/model/library/methods/gradientSteps.ts';
import { inexactSteepestDescent } from '../../../src/model/library/methods/inexact.ts';
import { heavyBall, optimizedGradient } from '../../../src/model/library/methods/momentum.ts';
import { optimizedGradientForNorm } from '../../../src/model/library/methods/optimizedGradientForNorm.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../support/library.ts';
import { stated } from '../../support/stated.ts';

/** A published worst case. It equals the bound of the theorem, unless `exact` is given. */
export interface Case {
  readonly name: string;
  readonly underTest: TheoremUnderTest;
  readonly claim?: number;
  readonly horizons: readonly number[];
  readonly symbols?: Readonly<Record<string, number>>;
  /** The exact worst case, if it differs from the bound. */
  readonly exact?: (N: number) => number;
}

export const handbook = (id: string): TheoremUnderTest => theoremUnderTest(id, library.theorems[id], library);

const smoothConvex = ['convex', 'smooth(L)', 'minimizer'];
export const smoothStronglyConvex = ['strongly-convex(mu)', 'smooth(L)', 'minimizer'];
const rate = 'max(abs(1 - eta*mu), abs(1 - eta*L))';
/** Gradient descent with the step size 1/L. */
const unitStep = { parameters: { h: '1', eta: 'h/L' }, method: gradientDescent };

/** Returns the last theta of the optimized gradient method. */
export function lastTheta(N: number): number {
  let theta = 1;
  for (let k = 1; k <= N; k++) theta = (1 + Math.sqrt(1 + (k < N ? 4 : 8) * theta ** 2)) / 2;
  return theta;
}

const allSteps = stated({
  title: 'gradient descent, any step',
  source: 'conjectured by Taylor, Hendrickx & Glineur 2017; proved by Rotaru, Glineur & Patrinos and by Kim, 2024-2025',
  method: gradientDescent,
  parameters: { h: '(0, 2)', eta: 'h/L' },
  assumes: smoothConvex,
  claim: 'gap <= L*D^2/2 * max(1/(2*k*h + 1), (1 - h)^(2*k))',
});

export const CASES: readonly Case[] = [
  { name: 'gradient descent, h = 1', underTest: handbook('gd/convex-last-iterate-exact'), horizons: [1, 2, 5, 10, 20] },
  {
    name: 'gradient descent, L = 3, D = 0.5, h = 0.4',
    underTest: handbook('gd/convex-last-iterate-exact'),
    symbols: { L: 3, D: 0.5, h: 0.4 },
    horizons: [1, 4],
  },
  ...[0.3, 1.5, 1.8, 1.95].map((h) => ({
    name: `gradient descent, h = ${h}`,
    underTest: allSteps,
    symbols: { h },
    horizons: [1, 5],
  })),
  ...[
    ['gradient norm from the distance', 'gradNorm <= L*D/(k + 1)'],
    ['squared gradient norm from the gap', 'gradSquared <= 2*L*Delta/(2*k + 1)'],
  ].map(([name, claim]) => ({
    name: `gradient descent, ${name}`,
    underTest: stated({
      title: `gradient descent, ${name}`,
      source: 'Taylor, Hendrickx & Glineur 2017; Teboulle & Vaisbourd 2023',
      ...unitStep,
      assumes: smoothConvex,
      claim,
    }),
    horizons: [1, 2, 5, 10],
  })),
  ...[1, 1.7].map((eta) => ({
    name: `gradient descent, strongly convex, distance, eta = ${eta}`,
    underTest: handbook('gd/strongly-convex-distance'),
    symbols: { eta },
    horizons: [1, 2, 5, 10, 20],
  })),
  ...[
    ['gap', `gap <= ${rate}^(2*k) * Delta`],
    ['gradient norm', `gradNorm <= ${rate}^k * gradNorm0`],
  ].map(([name, claim]) => ({
    name: `gradient descent, strongly convex, ${name}`,
    underTest: stated({
      title: `gradient descent, strongly convex, ${name}`,
      source: 'Taylor, Hendrickx & Glineur, Exact worst-case convergence rates of the proximal gradient method, 2018',
      method: gradientDescent,
      parameters: { eta: '(0, 2/L)' },
      assumes: smoothStronglyConvex,
      claim,
    }),
    symbols: { eta: 1.6 },
    horizons: [1, 2, 5],
  })),
  {
    name: 'gradient descent, non-convex, least gradient',
    underTest: handbook('gd/nonconvex-min-gradient'),
    claim: 1,
    horizons: [1, 2, 5, 10],
  },
  {
    name: 'exact line search, strongly convex',
    underTest: stated({
      title: 'exact line search',
      source:
        'de Klerk, Glineur & Taylor, On the worst-case complexity of the gradient method with exact line search, 2017, Theorem 1.2',
      method: steepestDescent,
      assumes: smoothStronglyConvex,
      claim: 'gap <= ((L - mu)/(L + mu))^(2*k) * Delta',
    }),
    horizons: [1, 2, 5, 10, 20],
  },
  {
    name: 'subgradient, best of T points',
    underTest: handbook('composite/subgradient-fixed-step'),
    claim: 2,
    horizons: [1, 2, 5, 10],
  },
  {
    name: 'subgradient, average of T points',
    underTest: handbook('composite/subgradient-fixed-step'),
    claim: 3,
    horizons: [1, 2, 5, 10],
  },
  {
    name: 'subgradient, last iterate, linearly decaying steps',
    underTest: stated({
      title: 'subgradient with linearly decaying steps',
      source: 'Zamani & Glineur, Exact convergence rate of the last iterate in subgradient methods, 2025',
      method: gradientDescent({ eta: 'D*(T - k)/(G*sqrt((T + 1)^3))' }),
      parameters: { G1: 'G' },
      assumes: ['convex', 'lipschitz(G)', 'minimizer'],
      claim: 'gap <= G*D/sqrt(T + 1)',
    }),
    horizons: [1, 2, 5, 10],
  },
  {
    name: 'proximal point',
    underTest: stated({
      title: 'proximal point',
      source:
        'Taylor, Hendrickx & Glineur, Exact worst-case performance of first-order methods for composite convex optimization, 2017, Theorem 4.1',
      method: proximalPoint,
      parameters: { eta: '(0, 10]' },
      assumes: ['convex', 'minimizer', 'proximable'],
      claim: 'gap <= D^2/(4*eta*k)',
    }),
    symbols: { eta: 0.7 },
    horizons: [1, 2, 5, 10],
  },
  {
    name: 'proximal gradient, convex',
    underTest: stated({
      title: 'proximal gradient',
      source: 'Taylor, Hendrickx & Glineur 2017 (numerical); Teboulle & Vaisbourd 2023',
      method: proximalGradient,
      parameters: { eta: '1/L' },
      assumes: ['convex', 'smooth(L)', 'composite'],
      claim: 'gap <= L*D^2/(4*k)',
    }),
    horizons: [1, 2, 5, 10],
  },
  {
    name: 'proximal gradient, strongly convex, distance',
    underTest: stated({
      title: 'proximal gradient, strongly convex',
      source:
        'Taylor, Hendrickx & Glineur, Exact worst-case convergence rates of the proximal gradient method, 2018, Theorem 3.1',
      method: proximalGradient,
      parameters: { eta: '1/L' },
      assumes: ['strongly-convex(mu)', 'smooth(L)', 'composite'],
      claim: `dist <= ${rate}^k * D`,
    }),
    horizons: [1, 2, 5, 10, 20],
  },
  {
    name: 'Nesterov, simplified',
    underTest: handbook('momentum/nesterov-convex-simplified'),
    claim: 0,
    horizons: [1, 2, 5, 10, 20],
  },
  {
    name: 'FISTA, simplified',
    underTest: handbook('composite/fista-simplified'),
    claim: 0,
    horizons: [1, 2, 5, 10, 20],
  },
  {
    name: 'FISTA, simplified, L = 0.5, D = 2',
    underTest: handbook('composite/fista-simplified'),
    claim: 0,
    symbols: { L: 0.5, D: 2 },
    horizons: [10],
  },
  {
    name: 'OGM',
    underTest: stated({
      title: 'optimized gradient method',
      source: 'Kim & Fessler, Optimized first-order methods for smooth convex minimization, 2016, Theorem 2',
      method: optimizedGradient,
      parameters: { eta: '1/L' },
      assumes: smoothConvex,
      claim: 'gap <= L*D^2',
    }),
    exact: (N) => 1 / (2 * lastTheta(N) ** 2),
    horizons: [1, 2, 5, 10, 20],
  },
  {
    name: 'OGM-G',
    underTest: stated({
      title: 'optimized gradient method for the gradient norm',
      source:
        'Kim & Fessler, Optimizing the efficiency of first-order methods for decreasing the gradient of smooth convex functions, 2021, Theorem 6.1',
      method: optimizedGradientForNorm,
      parameters: { eta: '1/L' },
      assumes: smoothConvex,
      claim: 'gradSquared <= 2*L*Delta',
    }),
    exact: (N) => 2 / lastTheta(N) ** 2,
    horizons: [1, 2, 5, 10],
  },
  {
    name: 'heavy ball, momentum k/(k + 2)',
    underTest: stated({
      title: 'heavy ball with increasing momentum',
      source:
        'Ghadimi, Feyzmahdavian & Johansson, Global convergence of the heavy-ball method for convex optimization, 2015, Theorem 2',
      method: heavyBall({ eta: 'a0/(k + 2)', beta: 'k/(k + 2)' }),
      parameters: { a0: '1/L' },
      assumes: smoothConvex,
      claim: 'gap <= D^2/(2*a0*(k + 1))',
    }),
    horizons: [1, 2, 5],
  },
  {
    name: 'gradient descent, silver steps',
    underTest: handbook('gd/silver-stepsizes-convex'),
    claim: 1,
    horizons: [1, 3, 7],
  },
  {
    name: 'exact line search, relative error of the gradient',
    underTest: stated({
      title: 'exact line search along inexact gradients',
      source:
        'de Klerk, Glineur & Taylor, On the worst-case complexity of the gradient method with exact line search for smooth strongly convex functions, 2017, the theorem on noisy directions',
      method: inexactSteepestDescent,
      parameters: { Le: '(1 + eps)*L', me: '(1 - eps)*mu' },
      assumes: [...smoothStronglyConvex, 'relative-error(eps)'],
      claim: 'gap <= ((Le - me)/(Le + me))^(2*k) * Delta',
    }),
    symbols: { eps: 0.3 },
    horizons: [1, 2, 5],
  },
  ...[0.3, 1, 1.2].map((eta) => ({
    name: `gradient descent, relative error of the gradient, eta = ${eta}`,
    underTest: handbook('gd/inexact-relative-error'),
    symbols: { eps: 0.3, eta },
    horizons: [1, 2, 5],
  })),
  ...[1, 1.7].map((h) => ({
    name: `gradient descent, absolute error of the gradient, h = ${h}`,
    underTest: handbook('gd/inexact-absolute-error'),
    symbols: { delta: 0.2, h },
    horizons: [1, 2, 5],
  })),
  ...[2, 3].flatMap((n) =>
    [0.3, 1, 1.5].map((h) => ({
      name: `one step of SGD on ${n} functions, variance at the minimizer, h = ${h}`,
      underTest: handbook('sgd/variance-at-minimizer-one-step-exact'),
      symbols: { n, h, sigma2: 0.7 },
      horizons: [1],
    })),
  ),
  ...[1.2, 2 / 1.1, 5].map((taken) => ({
    name: `doubled Polyak step, of length ${taken}`,
    underTest: handbook('gd/polyak-step-doubled'),
    claim: 1,
    symbols: { taken },
    horizons: [1],
  })),
  {
    name: 'doubled Polyak step, of the worst length',
    underTest: handbook('gd/polyak-step-doubled'),
    claim: 0,
    symbols: { taken: 2 / 1.1 },
    horizons: [1],
  },
  ...[2, 3, 5].map((n) => ({
    name: `SAGA's potential, ${n} functions`,
    underTest: handbook('variance-reduction/saga-potential'),
    symbols: { n },
    horizons: [1],
  })),
  ...[1, 1.9].map((h) => ({
    name: `random coordinate descent, distance, h = ${h}`,
    underTest: handbook('gd/coordinate-descent-random-distance'),
    symbols: { n: 2, h },
    horizons: [1, 2, 3],
  })),
  ...[2, 3].map((n) => ({
    name: `random coordinate descent, gap, ${n} coordinates`,
    underTest: handbook('gd/coordinate-descent-random-nesterov'),
    claim: 0,
    symbols: { n },
    horizons: [1],
  })),
  {
    name: 'online gradient descent, regret with the balanced step',
    underTest: handbook('online/ogd-fixed-step'),
    horizons: [1, 2, 3, 5],
  },
  ...[0.6, 2].map((taken) => ({
    name: `Polyak step, of length ${taken}`,
    underTest: handbook('gd/polyak-step-smooth'),
    claim: 1,
    symbols: { taken },
    horizons: [1],
  })),
];

/** Each case at its largest horizon up to five. */
export const SMALLER = CASES.map((given) => ({
  ...given,
  horizon: given.horizons.filter((N) => N <= 5).at(-1) ?? given.horizons[0],
}));
