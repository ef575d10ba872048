/** The step size that a method has chosen, as a quantity that claims can use. */

import { DefinitionError } from '../../../common/errors.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import { measure } from '../../simulation/define/defineMeasure.ts';

/**
 * The step size s of the last iteration, for methods that expose it; it is 0 at k = 0.
 * In a claim: `step`, in units of `X^2/F`.
 */
export const stepTaken = measure({
  title: 'step size taken',
  symbol: 'step',
  dimension: 'X^2/F',
  latex: '\\eta_{k-1}',
  start({ space, views }) {
    if (typeof views.s !== 'function')
      throw new DefinitionError({
        where: 'claim',
        problem: 'the measure "step" needs a method that stores its step size in a variable s',
        advice: 'Use the name that the method has for its step size.',
      });
    const taken = views.s as () => Scalar;
    return (_x, k) => (k === 0 ? space.scalar.of(0) : taken());
  },
});
