/**
 * The classes of objective functions, with their interpolation conditions.
 *
 * These are inequalities between the points x_i, gradients g_i and values f_i of a run. For all i and j:
 *
 *     convex           f_i >= f_j + <g_j, x_i - x_j>                          curvatureAbove(0)
 *     smooth convex    f_i >= f_j + <g_j, x_i - x_j> + |g_i - g_j|^2/(2*L)    curvatureBetween(0, L)
 *
 * `curvature.ts` shows the inequality for any mu. `each` adds a condition at single points, such as |g_i| <= G.
 */

import { Affine } from '../gram/affine.ts';
import { coordinateSmoothConvex, coordinateSmoothStronglyConvex } from './coordinateSmooth.ts';
import { curvatureAbove, curvatureBetween } from './curvature.ts';
import type { FunctionClass, InterpolationConditions } from './functionClass.ts';
import { explicitBoundedIndicator, explicitIndicator } from './indicator.ts';
import { definition } from './inequalities.ts';
import { quadraticBetween } from './quadraticBetween.ts';

const gradientsAtMost = (G: number): Pick<InterpolationConditions, 'each'> => ({
  each: (a) => [{ form: definition('lipschitz', { G })(a), is: '<=', label: 'Lipschitz' }],
});

/** Convex functions whose subgradients have norm at most G. */
export const convexLipschitz: FunctionClass = {
  title: 'convex Lipschitz functions',
  needs: ['convex', 'lipschitz'],
  source:
    'the supremum of the tangents; Taylor, Hendrickx & Glineur, Exact worst-case performance of first-order methods for composite convex optimization, 2017',
  of: (_convex, [G]) => ({ ...curvatureAbove(0), ...gradientsAtMost(G) }),
};

/** Closed convex functions, which need not be differentiable. */
export const convex: FunctionClass = {
  title: 'convex functions',
  needs: ['convex'],
  source: 'the supremum of the tangents',
  of: () => curvatureAbove(0),
};

/** Classes of an objective, the smallest first. */
export const FUNCTION_CLASSES: readonly FunctionClass[] = [
  // Quadratics whose Hessian has its eigenvalues in [mu, L].
  {
    title: 'strongly convex quadratics',
    needs: ['quadratic', 'strongly-convex', 'smooth'],
    source:
      'Bousselmi, Hendrickx & Glineur, Interpolation conditions for linear operators and applications to performance estimation problems, 2024',
    of: (_quadratic, [mu], [L]) => quadraticBetween(mu, L),
  },
  // Quadratics whose Hessian has its eigenvalues in [0, L].
  {
    title: 'convex quadratics',
    needs: ['quadratic', 'convex', 'smooth'],
    source:
      'Bousselmi, Hendrickx & Glineur, Interpolation conditions for linear operators and applications to performance estimation problems, 2024',
    of: (_quadratic, _convex, [L]) => quadraticBetween(0, L),
  },
  // mu-strongly convex functions with an L-Lipschitz gradient.
  {
    title: 'smooth strongly convex functions',
    needs: ['strongly-convex', 'smooth'],
    source:
      'Taylor, Hendrickx & Glineur, Smooth strongly convex interpolation and exact worst-case performance of first-order methods, 2017, Theorem 4',
    of: ([mu], [L]) => curvatureBetween(mu, L),
  },
  // Convex functions with an L-Lipschitz gradient.
  {
    title: 'smooth convex functions',
    needs: ['convex', 'smooth'],
    source:
      'Taylor, Hendrickx & Glineur, Smooth strongly convex interpolation and exact worst-case performance of first-order methods, 2017',
    of: (_convex, [L]) => curvatureBetween(0, L),
  },
  // The same, with gradients of norm at most G.
  {
    title: 'smooth convex Lipschitz functions',
    needs: ['convex', 'smooth', 'lipschitz'],
    source:
      'Taylor, Hendrickx & Glineur, Exact worst-case performance of first-order methods for composite convex optimization, 2017',
    of: (_convex, [L], [G]) => ({ ...curvatureBetween(0, L), ...gradientsAtMost(G) }),
  },
  coordinateSmoothStronglyConvex,
  coordinateSmoothConvex,
  // L-smooth functions with |∇f(x)|^2 >= 2 mu (f(x) - f*). Imposing this at the points gives a relaxation.
  {
    title: 'smooth Polyak-Lojasiewicz functions',
    needs: ['pl', 'smooth'],
    source: 'the definition, at the points',
    relaxed: 'the Polyak-Lojasiewicz inequality is imposed at the points only: necessary, not known to suffice',
    of: ([mu], [L]) => ({
      ...curvatureBetween(-L, L),
      curvature: undefined,
      each: (a) => [{ form: definition('pl', { mu })(a), is: '<=', label: 'PL' }],
    }),
  },
  // Smooth functions whose curvature is at least -rho; with rho = L all smooth functions, convex or not.
  {
    title: 'smooth functions, convex or not',
    needs: ['weakly-convex', 'smooth'],
    source:
      'Rotaru, Glineur & Patrinos, Tight convergence rates of the gradient method on smooth hypoconvex functions, 2022',
    of: ([rho], [L]) => curvatureBetween(-Math.min(rho, L), L),
  },
  explicitBoundedIndicator,
  explicitIndicator,
  // Convex functions with f(x) - f* <= L/2 |x - x*|^2.
  // Each point a also satisfies f* >= f_a + <g_a, x* - x_a> + |g_a|^2/(2 L).
  {
    title: 'convex functions with a quadratic upper bound',
    needs: ['convex', 'f(x) - f* <= L/2*|x - x*|^2'],
    source:
      'Goujaud, Taylor & Dieuleveut, Optimal first-order methods for convex functions with a quadratic upper bound, 2022, Theorem 2.6',
    of: (_convex, [L]) => ({
      ...curvatureAbove(0),
      each: (a) => [
        {
          form: new Affine()
            .plus(1, a.f)
            .plusInner(-1, a.g, a.x)
            .plusInner(1 / (2 * L), a.g, a.g),
          is: '<=',
          label: 'quadratic upper bound',
        },
      ],
      hasNoInterpolant: true,
    }),
  },
  convexLipschitz,
  // mu-strongly convex functions, which need not be differentiable.
  {
    title: 'strongly convex functions',
    needs: ['strongly-convex'],
    source: 'the supremum of the quadratics of curvature mu that touch at the points',
    of: ([mu]) => curvatureAbove(mu),
  },
  convex,
  // Functions for which f + rho/2 |x|^2 is convex.
  {
    title: 'weakly convex functions',
    needs: ['weakly-convex'],
    source: 'the supremum of the concave quadratics that touch at the points',
    relaxed: 'the weakly convex interpolant may fall below f* between the points',
    of: ([rho]) => curvatureAbove(-rho),
  },
];
