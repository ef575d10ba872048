/** The classes of operators. Their interpolation conditions are their definitions at each pair of points. */

import { Affine } from '../gram/affine.ts';
import { minus } from '../gram/gramVector.ts';
import type { FunctionClass, InterpolationConditions } from './functionClass.ts';
import { definition, type Inequality } from './inequalities.ts';

/** Imposes inequalities that are symmetric in their two points. */
export const onPairs =
  (...inequalities: readonly Inequality[]): InterpolationConditions['between'] =>
  (a, b) =>
    inequalities.map((inequality) => inequality(a, b));

/** The Lipschitz condition of A in terms of A - mu*I, expanded by hand so that no large terms cancel. */
const lipschitzRemainder =
  (mu: number, L: number): Inequality =>
  (a, b = a) => {
    const dx = minus(a.x, b.x);
    const dg = minus(a.g, b.g);
    return new Affine()
      .plusInner(1, dg, dg)
      .plusInner(-(L - mu) * (L + mu), dx, dx)
      .plusInner(2 * mu, dg, dx);
  };

/** Maps with |Tx - Ty| <= |x - y|. They are represented by the residual I - T, which is 1/2-cocoercive. */
export const nonexpansive: FunctionClass = {
  title: 'nonexpansive maps',
  needs: ['nonexpansive'],
  operators: true,
  source:
    'the extension theorem of Kirszbraun and Valentine; Ryu, Taylor, Bergeling & Giselsson, Operator splitting performance estimation, 2020',
  of: () => ({
    between: onPairs(definition('cocoercive', { beta: 1 / 2 })),
    nonexpansive: { scenario: 'nonexpansive-map-interpolant', image: (x, g) => x - g },
  }),
};

/** Classes of an operator, the smallest first. */
export const OPERATOR_CLASSES: readonly FunctionClass[] = [
  // Operators that are mu-strongly monotone and L-Lipschitz. Imposing both definitions gives a relaxation.
  {
    title: 'Lipschitz strongly monotone operators',
    needs: ['strongly-monotone', 'lipschitz-operator'],
    operators: true,
    source: 'both definitions, at the points',
    relaxed: 'the conditions of the two classes are necessary, but not sufficient for more than two points',
    of: ([mu], [L]) =>
      mu > L / 2
        ? {
            between: onPairs(definition('monotone'), lipschitzRemainder(mu, L)),
            shift: { mu, rest: Math.sqrt(L ** 2 - mu ** 2) },
          }
        : { between: onPairs(definition('strongly-monotone', { mu }), definition('lipschitz-operator', { L })) },
  },
  // Operators that are beta-cocoercive and mu-strongly monotone. Imposing both definitions gives a relaxation.
  {
    title: 'cocoercive strongly monotone operators',
    needs: ['strongly-monotone', 'cocoercive'],
    operators: true,
    source: 'both definitions, at the points',
    relaxed: 'the conditions of the two classes are necessary, but not sufficient for more than two points',
    of: ([mu], [beta]) => ({
      between: onPairs(definition('strongly-monotone', { mu }), definition('cocoercive', { beta })),
    }),
  },
  // Operators with <Ax - Ay, x - y> >= beta |Ax - Ay|^2. Then I - 2 beta A is nonexpansive.
  {
    title: 'cocoercive operators',
    needs: ['cocoercive'],
    operators: true,
    source:
      'the inverse is strongly monotone; Ryu, Taylor, Bergeling & Giselsson, Operator splitting performance estimation, 2020',
    of: ([beta]) => ({
      between: onPairs(definition('cocoercive', { beta })),
      nonexpansive: { scenario: 'cocoercive-interpolant', constant: beta, image: (x, g) => x - 2 * beta * g },
    }),
  },
  // Operators with <Ax - Ay, x - y> >= mu |x - y|^2, which may be set-valued.
  {
    title: 'strongly monotone operators',
    needs: ['strongly-monotone'],
    operators: true,
    source: 'A - mu I is monotone; Ryu, Taylor, Bergeling & Giselsson, Operator splitting performance estimation, 2020',
    of: ([mu]) => ({ setValued: true, between: onPairs(definition('strongly-monotone', { mu })) }),
  },
  // Monotone L-Lipschitz operators. Imposing both definitions gives a relaxation.
  {
    title: 'Lipschitz monotone operators',
    needs: ['monotone', 'lipschitz-operator'],
    operators: true,
    source: 'both definitions, at the points',
    relaxed: 'the conditions of the two classes are necessary, but not sufficient for more than two points',
    of: (_monotone, [L]) => ({ between: onPairs(definition('monotone'), definition('lipschitz-operator', { L })) }),
  },
  // Maximal monotone operators, which may be set-valued.
  {
    title: 'monotone operators',
    needs: ['monotone'],
    operators: true,
    source:
      'Zorn: a monotone set is part of a maximal monotone one; Ryu, Taylor, Bergeling & Giselsson, Operator splitting performance estimation, 2020',
    of: () => ({ setValued: true, between: onPairs(definition('monotone')) }),
  },
  // L-Lipschitz operators. Then A/L is nonexpansive.
  {
    title: 'Lipschitz operators',
    needs: ['lipschitz-operator'],
    operators: true,
    source:
      'the extension theorem of Kirszbraun and Valentine; Ryu, Taylor, Bergeling & Giselsson, Operator splitting performance estimation, 2020',
    of: ([L]) => ({
      between: onPairs(definition('lipschitz-operator', { L })),
      nonexpansive: { scenario: 'lipschitz-interpolant', constant: L, image: (_x, g) => g / L },
    }),
  },
  nonexpansive,
];
