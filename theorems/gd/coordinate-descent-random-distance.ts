import { on, theorem } from 'boundlab';
import { randomCoordinateDescent } from 'boundlab/methods';
import { coordinateQuadratic } from 'boundlab/scenarios';

/** Curvatures 1/10 and 1 along the coordinates, started on one of them: the other step leaves it where it is. */
const along = (start: number[], h: number, T: number) =>
  on(coordinateQuadratic({ spectrum: [0.1, 1], normal: [1, 0], start }), { h, T });
const flat = along([1, 0], 1, 4);
const steep = along([0, 1], 1.95, 4);

export default theorem({
  title: 'Randomized coordinate descent: tight contraction',
  summary:
    'If a gradient step contracts the squared distance by $r$, a step in one of $n$ random coordinates contracts ' +
    'it by $1 - (1 - r)/n$ in expectation',
  notes: 'A step moves one coordinate as gradient descent would. The contraction is that of the squared distance.',
  source: ['taylor2019', 'wright2015'],

  assumes: ['coordinates(n)', 'strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: randomCoordinateDescent,
  parameters: { h: '(0, 2]', eta: 'h/L', r: 'max((1 - eta*mu)^2, (1 - eta*L)^2)' },
  testRanges: { T: '1..4' },
  symbols: { r: 'contraction of one step on all coordinates' },
  claim: 'E[distSquared] <= (1 - (1 - r)/n)^k*D^2',
  proof: {
    assuming: ['mu < L'],
    cases: [
      {
        when: 'h <= 2*L/(mu + L)',
        invariant: '|x - x*|^2 <= (1 - (1 - r)/n)^k*D^2',
        step: {
          invariant: '1 - (1 - r)/n',
          'interpolation(x, x*)': '2*eta*(1 - eta*mu)/n',
          'interpolation(x*, x)': '2*eta*(1 - eta*mu)/n',
        },
      },
      {
        invariant: '|x - x*|^2 <= (1 - (1 - r)/n)^k*D^2',
        step: {
          invariant: '1 - (1 - r)/n',
          'interpolation(x, x*)': '2*eta*(eta*L - 1)/n',
          'interpolation(x*, x)': '2*eta*(eta*L - 1)/n',
        },
      },
    ],
  },

  attainedAt: [flat, steep],
  mutants: {
    'r^k*D^2': 'the rate of gradient descent: all coordinates at once',
    '(1 - (1 - (1 - eta*mu)^2)/n)^k*D^2': 'long steps forgotten',
    '(1 - 1.1*(1 - r)/n)^k*D^2': 'a rate larger by a tenth',
  },
  without: {
    smooth: {
      counterexample: on(steep, { L: 0.5 }),
      reason: 'with twice the curvature that is assumed the step diverges',
    },
    'strongly-convex': { counterexample: on(flat, { mu: 0.5 }), reason: 'the assumed mu is five times the true one' },
  },
});
