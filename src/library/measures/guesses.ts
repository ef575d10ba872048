import { measure } from '../../simulation/measure.js';

/** Of the factor c; 0 before the first. */
export const polyakStepTaken = measure({
  title: 'length of the Polyak step taken',
  symbol: 'taken',
  is: 'c*(f(x-) - f*)/|∇f(x-)|^2 if k >= 1 else 0',
  dimension: 'X^2/F',
});
