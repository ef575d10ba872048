import {
  addScaled,
  apply,
  dot,
  eigenvalues,
  norm,
  plusRows,
  pow,
  type RealVector,
  type Rows,
  transpose,
} from 'boundlab/math';

/** The parameters of the loss <x, A x>/2 + <t, x> + c cos(<b, x> + p), where A is `half` plus its transpose. */
export const wavy = {
  half: '[-1, 1]^(d x d)',
  t: '[-3, 3]^d',
  c: '[0, 2]',
  b: '[-2, 2]^d',
  p: '[0, 6.3]',
} as const;

interface Wavy {
  readonly half: Rows;
  readonly t: RealVector;
  readonly c: number;
  readonly b: RealVector;
  readonly p: number;
}

/**
 * Returns the loss, its gradient, its Hessian-vector product, and the Lipschitz constants L of the gradient and M of
 * the Hessian.
 */
export function wavyLoss({ half, t, c, b, p }: Wavy) {
  const A = plusRows(half, 1, transpose(half));
  return {
    value: (x: RealVector): number => dot(x, apply(A, x)) / 2 + dot(t, x) + c * Math.cos(dot(b, x) + p),
    gradient: (x: RealVector): number[] => addScaled(addScaled(apply(A, x), 1, t), -c * Math.sin(dot(b, x) + p), b),
    curved: (x: RealVector, v: RealVector): number[] =>
      addScaled(apply(A, v), -c * Math.cos(dot(b, x) + p) * dot(b, v), b),
    L: Math.max(...eigenvalues(A).map(Math.abs)) + c * norm(b) ** 2,
    M: c * pow(norm(b), 3),
  };
}
