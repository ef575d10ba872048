import { describe, expect, it } from 'vitest';
import { differentiating } from '../../../src/numerics/spaces/differentiating.ts';
import { floatField } from '../../../src/numerics/spaces/float64.ts';
import type { Scalar } from '../../../src/numerics/spaces/space.ts';

const { field: A, jacobian } = differentiating(floatField);
const at = [2, 3].map(floatField.of);

describe('jacobian', () => {
  it('keeps the rows apart if outputs share a term, repeat, or are an input or a constant', () => {
    const f = ([x, y]: readonly Scalar[]): Scalar[] => {
      const product = A.mul(x, y);
      return [product, A.mul(product, x), y, A.of(7), product];
    };
    expect(jacobian(f, at).map(String)).toEqual(['3,2', '12,4', '0,1', '0,0', '3,2']);
  });

  it('evaluates the function once', () => {
    let calls = 0;
    jacobian((x) => {
      calls++;
      return x;
    }, at);
    expect(calls).toBe(1);
  });

  it('gives the Hessian of x^2*y if it is nested', () => {
    const { field: B, gradient } = differentiating(A);
    const hessian = jacobian((point) => gradient(([x, y]) => B.mul(B.mul(x, x), y), point), at);
    expect(hessian.map(String)).toEqual(['6,4', '4,0']);
  });

  it('treats an outer variable as a constant of an inner derivative', () => {
    // Siskind and Pearlmutter (2005): d/dx (x * d/dy (x + y)) is 1, and 2 if the levels are confused.
    const { field: B, gradient } = differentiating(A);
    expect(jacobian(([x]) => [A.mul(x, gradient(([y]) => B.add(x, y), [x])[0])], [at[0]])).toEqual([[1]]);
  });
});
