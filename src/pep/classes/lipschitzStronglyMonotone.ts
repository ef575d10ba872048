/** Operators that are mu-strongly monotone and L-Lipschitz. Imposing both definitions gives a relaxation. */

import { Affine } from '../gram/affine.js';
import { minus } from '../gram/gramVector.js';
import type { FunctionClass } from './functionClass.js';
import { definition, type Inequality } from './inequalities.js';
import { onPairs } from './operators.js';

/** The Lipschitz condition of A in terms of A - mu*I, expanded by hand so that no large terms cancel. */
const lipschitzRemainder =
  (mu: number, L: number): Inequality =>
  (a, b = a) => {
    const [dx, dg] = [minus(a.x, b.x), minus(a.g, b.g)];
    return new Affine()
      .plusInner(1, dg, dg)
      .plusInner(-(L - mu) * (L + mu), dx, dx)
      .plusInner(2 * mu, dg, dx);
  };

export const lipschitzStronglyMonotone: FunctionClass = {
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
};
