import { computation, on, theorem } from 'boundlab/define';
import { addScaled, norm, tabulate } from 'boundlab/math';
import { quadratic } from 'boundlab/scenarios';
import { objectiveOf } from '../stability/shared/examples.ts';

/** Two runs on x'Hx/2 + f(x) with a diagonal H. Their initial points differ along the eigenvalue -gamma of H. */
const twoRuns = computation({
  instance: { others: '[0, 2]^3', shift: '[0.01, 3]' },
  variant: { along: 0 },
  run({ others, shift }, { setup, machine, number, variant: { along } }) {
    const { slope } = objectiveOf(machine);
    const eta = number('eta');
    const linear = (x: readonly number[]) => x.map((xi, i) => (1 + (i ? -others[i % 3] : eta * number('gamma'))) * xi);
    const step = (x: readonly number[]) => addScaled(linear(x), -eta, slope(x));
    let x = setup.problem!.start;
    let y = x.map((xi, i) => (i === along ? xi + shift : xi));
    return tabulate(number('T') + 1, (k) => {
      if (k > 0) [x, y] = [step(x), step(y)];
      return { k, apart: norm(addScaled(x, -1, y)) };
    });
  },
});
/** A function f of curvature L, which cancels as much of the negative curvature as possible. */
const opposingCurvature = on(quadratic({ spectrum: [1, 1], start: [1, 1] }), twoRuns({ others: [1, 1, 1], shift: 1 }), {
  g: 2,
  h: 0.1,
  T: 5,
});

export default theorem({
  title: 'Gradient descent avoids strict saddle points',
  summary:
    'Near a strict saddle point, two runs that differ along a direction of negative curvature separate at a ' +
    'geometric rate, so at most one of them stays near it',

  setting:
    'Let gradient descent run on $x^THx/2 + f(x)$, where no eigenvalue of $H$ is above $2/\\eta$, and the negative ' +
    'ones are at most $-\\gamma \\le -2L$. Let the starts $x_0$ and $y_0$ differ along an eigenvector of a negative ' +
    'eigenvalue.',
  assumes: ['smooth(L)'],
  computation: twoRuns,
  parameters: { g: '[2, 30]', gamma: 'g*L', h: '[0.01, 1]', eta: 'h/gamma' },
  symbols: {
    gamma: '$\\gamma$ magnitude of the negative curvature at the saddle point [F/X^2]',
    g: 'magnitude of the negative curvature in units of L',
    h: 'step size times the magnitude of the negative curvature',
    others: 'other eigenvalues of the Hessian at the saddle point, times the step size',
    apart: '$\\|x_k - y_k\\|$ distance of the two runs [X]',
    shift: '$\\|x_0 - y_0\\|$ distance of the initial points [X]',
  },
  claims: {
    growth: {
      claim: 'apart >= (1 + eta*(gamma - sqrt(2)*L))^k*shift',
      provenance: {
        derived:
          'Let u and v be the norms of the parts of x - y along the negative and the other eigenvalues of H. Suppose that v <= u, as at the start. A step gives u+ >= (1 + eta gamma) u - a and v+ <= v + b, where a^2 + b^2 <= 2 (eta L u)^2 by smoothness. Then a + b <= 2 eta L u <= eta gamma u, so v+ <= u+. And a <= sqrt(2) eta L u gives the factor by which u grows.',
      },
      tightness: { ratio: 0.97, on: opposingCurvature },
      mutants: {
        '(1 + eta*gamma)^k*shift': {
          counterexample: opposingCurvature,
          reason: 'uses the growth factor of the quadratic part alone, without the curvature of f',
        },
      },
      without: {
        'an offset along the negative curvature': {
          variant: { along: 1 },
          counterexample: opposingCurvature,
          reason: 'along a direction of positive curvature, the two runs approach each other',
        },
        g: {
          counterexample: on(opposingCurvature, { g: 0.5 }),
          claim: 'shift',
          reason: 'the curvature of f exceeds gamma, so the point is not a saddle',
        },
      },
    },
    escape: {
      summary: 'the iterations until the runs are a given distance apart grow only logarithmically',
      claim: 'k <= log(apart/shift)/log(1 + eta*(gamma - sqrt(2)*L)) when k >= 1',
      provenance: { derived: 'Take logarithms in the first claim.' },
      mutants: {
        'log(apart/shift)/log(1 + eta*gamma)': {
          counterexample: opposingCurvature,
          reason: 'uses the growth factor of the quadratic part alone, without the curvature of f',
        },
      },
    },
  },

  source: 'lee2016',

  proofIdea:
    'Decompose the difference of the two runs into its component $u$ in the negative eigenspace of $H$, and the ' +
    'orthogonal component $v$. The map $I - \\eta H$ expands $u$ by at least $1 + \\eta\\gamma$, and is nonexpansive ' +
    'on $v$. By smoothness, $f$ adds an error of at most $\\eta L\\|u + v\\|$. By induction $\\|u\\| \\ge \\|v\\|$, ' +
    'so this error is at most $\\sqrt{2}\\,\\eta L\\|u\\|$.',

  testRanges: { T: '1..12' },

  notes:
    'Near a strict saddle point, every twice continuously differentiable loss is its quadratic part plus a function ' +
    'f with a small smoothness constant L. If no eigenvalue of the Hessian exceeds 2/eta, two runs whose initial ' +
    'points differ along a direction of negative curvature separate exponentially. So the initial points whose ' +
    'iterates stay near the saddle point have measure zero; for this the source cites the stable manifold theorem. ' +
    'If the step size is so small that a step is a diffeomorphism, the same holds for the initial points whose ' +
    'iterates arrive there later. This extension is not claimed here.',
  tier: 'core',
});
