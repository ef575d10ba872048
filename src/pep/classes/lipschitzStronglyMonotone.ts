import type { FunctionClass } from './functionClass.js';
import { coercivity, steepness } from './operators.js';

export const lipschitzStronglyMonotone: FunctionClass = {
  title: 'Lipschitz strongly monotone operators',
  needs: ['strongly-monotone', 'lipschitz-operator'],
  operators: true,
  source: 'both definitions, at the points',
  relaxed: 'the conditions of the two classes are necessary, but not sufficient for more than two points',
  of: ([mu], [L]) =>
    mu > L / 2
      ? {
          between: (a, b) => [coercivity(a, b, 0), steepness(a, b, L, mu)],
          beyond: { mu, rest: Math.sqrt(L ** 2 - mu ** 2) },
        }
      : { between: (a, b) => [coercivity(a, b, mu), steepness(a, b, L)] },
};
