import { gradientDescent } from '../../../src/model/library/methods/gradientSteps.ts';
import { greedyFirstOrder } from '../../../src/model/library/methods/greedyFirstOrder.ts';
import { chebyshevIteration, heavyBall } from '../../../src/model/library/methods/momentum.ts';
import { stated } from '../../support/stated.ts';
import { type Case, lastTheta } from './cases.ts';

const quadratics = ['quadratic', 'strongly-convex(mu)', 'smooth(L)', 'minimizer'];
const q = { parameters: { q: '(sqrt(kappa) - 1) / (sqrt(kappa) + 1)' } };
const classical = 'classical: the largest value on [mu, L] of the polynomial that the method makes';

export const QUADRATIC_CASES: readonly Case[] = [
  {
    name: 'gradient descent on quadratics, distance',
    underTest: stated({
      title: 'gradient descent on quadratics',
      source: classical,
      method: gradientDescent,
      parameters: { eta: '(0, 2/L)' },
      assumes: quadratics,
      claim: 'dist <= max(abs(1 - eta*mu), abs(1 - eta*L))^k * D',
    }),
    symbols: { eta: 1.7 },
    horizons: [1, 2, 5],
  },
  {
    name: 'gradient descent on convex quadratics, gap',
    underTest: stated({
      title: 'gradient descent on convex quadratics',
      source: `${classical}, lambda (1 - lambda/L)^(2N) / 2, less than the 1/(4N + 2) of convex functions`,
      method: gradientDescent,
      parameters: { eta: '1/L' },
      assumes: ['quadratic', 'convex', 'smooth(L)', 'minimizer'],
      claim: 'gap <= L*D^2/(2*(2*k + 1)) * (2*k/(2*k + 1))^(2*k)',
    }),
    horizons: [1, 2, 5],
  },
  {
    name: 'heavy ball on quadratics, distance',
    underTest: stated({
      title: 'heavy ball on quadratics',
      source:
        'Polyak, Some methods of speeding up the convergence of iteration methods, 1964; double root at lambda = L',
      method: heavyBall({ eta: '4/(sqrt(L) + sqrt(mu))^2', beta: 'q^2' }),
      ...q,
      assumes: quadratics,
      claim: 'dist <= (1 + (1 + q)*k) * q^k * D',
    }),
    horizons: [1, 2, 3, 4, 5],
  },
  {
    name: 'Chebyshev iteration on quadratics, distance',
    underTest: stated({
      title: 'Chebyshev iteration on quadratics',
      source: 'Golub & Varga, 1961: 1/T_N((kappa + 1)/(kappa - 1))',
      method: chebyshevIteration,
      ...q,
      assumes: quadratics,
      claim: 'dist <= 2*q^k / (1 + q^(2*k)) * D',
    }),
    horizons: [1, 2, 3, 4, 5],
  },
  {
    name: 'conjugate gradient on quadratics, gap',
    underTest: stated({
      title: 'conjugate gradient as greedy first-order method',
      source:
        'Hestenes & Stiefel 1952, Daniel 1967, attained: Greenbaum 1979; the square of the bound in the energy norm',
      method: greedyFirstOrder,
      ...q,
      assumes: quadratics,
      claim: 'gap <= (2*q^k / (1 + q^(2*k)))^2 * Delta',
    }),
    horizons: [1, 2, 3, 4, 5, 7],
  },
  {
    name: 'greedy first-order method, smooth convex, gap',
    underTest: stated({
      title: 'greedy first-order method',
      source:
        'Drori & Taylor, Efficient first-order methods for convex minimization: a constructive approach, 2020: as OGM',
      method: greedyFirstOrder,
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      claim: 'gap <= L*D^2',
    }),
    exact: (N) => 1 / (2 * lastTheta(N) ** 2),
    horizons: [1, 2, 3, 5, 10],
  },
];
