/** Polyak's step size, as a quantity that claims can use. */

import { measure } from '../../simulation/define/defineMeasure.ts';

/**
 * Polyak's step size in the last iteration, with the multiplier c.
 * In a claim: `taken` = `c*(f(x-) - f*)/|∇f(x-)|^2 if k >= 1 else 0`, in units of `X^2/F`.
 */
export const polyakStepTaken = measure({
  title: 'length of the Polyak step taken',
  symbol: 'taken',
  is: 'c*(f(x-) - f*)/|∇f(x-)|^2 if k >= 1 else 0',
  dimension: 'X^2/F',
});
