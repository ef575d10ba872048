/** The sequence t_k of Nesterov's accelerated method, as a quantity that claims can use. */

import { scalarFunctionOf } from '../../definitions/methodContext.ts';
import { measure } from '../../simulation/define/defineMeasure.ts';

/**
 * The weight of accelerated methods: `t_0 = 0` and `t_{k+1} = (1 + sqrt(1 + 4*t_k^2))/2`. It is at least `(k + 1)/2`
 * for k >= 1. In a claim: `tk`.
 */
export const accelerationWeight = measure({
  title: 'acceleration weight',
  symbol: 'tk',
  dimension: '1',
  latex: '\\lambda_k',
  start({ space }) {
    const next = scalarFunctionOf(space.scalar, '(1 + sqrt(1 + 4*t^2)) / 2', 't');
    let t = space.scalar.of(0);
    return {
      each(_x, k) {
        if (k > 0) t = next(t);
      },
      read: () => t,
    };
  },
});
