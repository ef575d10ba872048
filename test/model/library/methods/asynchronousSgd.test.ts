import { describe, expect, it } from 'vitest';
import { runMethod } from '../../../../src/model/library/computations/training.ts';
import { roundRobinSgd } from '../../../../src/model/library/methods/local.ts';

/** x^2/2 */
const bowl = (x: readonly number[]): number[] => [...x];

describe('round-robin asynchronous SGD', () => {
  it('applies the gradient at the model that each worker last received', () => {
    expect(runMethod(roundRobinSgd({ eta: 0.5, M: 2 }), bowl, [8], 3).flat()).toEqual([8, 4, 0, -2]);
  });
});
