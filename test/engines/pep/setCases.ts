import { averageIterateGap, bestGap } from '../../../src/model/library/measures/gaps.ts';
import { frankWolfe, projectedSubgradient } from '../../../src/model/library/methods/gradientSteps.ts';
import { stated } from '../../support/stated.ts';
import type { Case } from './cases.ts';

export const SET_CASES: readonly Case[] = [
  {
    name: 'Frank-Wolfe',
    underTest: stated({
      title: 'Frank-Wolfe',
      source:
        'one step: derived here, f = L/2 x^2 on [0, diam] from its minimizer; ten steps: the example frank_wolfe of PEPit, Goujaud et al. 2024, whose solver MOSEK brackets [0.078289539, 0.078289543]',
      method: frankWolfe({ w: '2/(k + 2)' }),
      assumes: ['convex', 'smooth(L)', 'constrained', 'bounded-set(diam)', 'linearly-minimizable'],
      claim: 'gap <= 2*L*diam^2/(k + 2)',
    }),
    exact: (N) => (N === 1 ? 1 / 2 : 0.078289541),
    horizons: [1, 10],
  },
  ...([bestGap, averageIterateGap] as const).flatMap((measure) =>
    (
      [
        ['D', []],
        ['R', ['feasible-radius(R)']],
        ['diam', ['bounded-set(diam)']],
      ] as const
    ).map(([size, more]) => ({
      name: `projected subgradient, ${measure.title}, start bounded by ${size}`,
      underTest: stated({
        title: 'projected subgradient',
        source: 'Drori & Teboulle 2016, Appendix A; a projection does not help in the worst case',
        method: projectedSubgradient({ eta: `${size}/(G*sqrt(T))` }),
        assumes: ['convex', 'lipschitz(G)', 'constrained', ...more],
        claim: `${measure.symbol} <= G*${size}/sqrt(T)`,
      }),
      horizons: [1, 2, 5],
    })),
  ),
];
