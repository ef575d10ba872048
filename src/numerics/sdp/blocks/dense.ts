/** Dense kernels of the solver for many small blocks. Matrices are square and stored by rows. */

/** Returns a*b. */
export function product(a: Float64Array, b: Float64Array, n: number): Float64Array {
  const c = new Float64Array(n * n);
  for (let i = 0; i < n; i++)
    for (let k = 0; k < n; k++) {
      const weight = a[i * n + k];
      if (weight !== 0) for (let j = 0; j < n; j++) c[i * n + j] += weight * b[k * n + j];
    }
  return c;
}

/**
 * Overwrites the lower triangle of a symmetric matrix with its Cholesky factor.
 *
 * A pivot below `tolerance` times its diagonal entry is replaced by infinity, which removes its row from every solve.
 *
 * @returns The rows with such a pivot.
 */
export function cholesky(a: Float64Array, n: number, tolerance = 0): number[] {
  const skipped: number[] = [];
  for (let i = 0; i < n; i++) {
    const row = i * n;
    let first = 0;
    while (first < i && a[row + first] === 0) first++;
    let j = first;
    // Four rows at a time share the loads of row i.
    for (; j + 3 < i; j += 4) {
      const p = j * n;
      const q = j * n + n;
      const r = j * n + 2 * n;
      const s = j * n + 3 * n;
      let s0 = a[row + j];
      let s1 = a[row + j + 1];
      let s2 = a[row + j + 2];
      let s3 = a[row + j + 3];
      for (let k = first; k < j; k++) {
        const x = a[row + k];
        s0 -= x * a[p + k];
        s1 -= x * a[q + k];
        s2 -= x * a[r + k];
        s3 -= x * a[s + k];
      }
      a[row + j] = s0 /= a[p + j];
      a[row + j + 1] = s1 = (s1 - s0 * a[q + j]) / a[q + j + 1];
      a[row + j + 2] = s2 = (s2 - s0 * a[r + j] - s1 * a[r + j + 1]) / a[r + j + 2];
      a[row + j + 3] = (s3 - s0 * a[s + j] - s1 * a[s + j + 1] - s2 * a[s + j + 2]) / a[s + j + 3];
    }
    for (; j <= i; j++) {
      let sum = a[row + j];
      for (let k = first; k < j; k++) sum -= a[row + k] * a[j * n + k];
      if (j < i) a[row + j] = sum / a[j * n + j];
      else if (sum > tolerance * a[row + i] && sum > 0) a[row + i] = Math.sqrt(sum);
      else a[row + skipped[skipped.push(i) - 1]] = Infinity;
    }
  }
  return skipped;
}

/** Overwrites b with the solution of L*L'*x = b. */
export function solveFactored(factor: Float64Array, n: number, b: Float64Array): Float64Array {
  for (let i = 0; i < n; i++) {
    let sum = b[i];
    for (let k = 0; k < i; k++) sum -= factor[i * n + k] * b[k];
    b[i] = sum / factor[i * n + i];
  }
  for (let i = n - 1; i >= 0; i--) {
    const x = (b[i] /= factor[i * n + i]);
    for (let k = 0; k < i; k++) b[k] -= factor[i * n + k] * x;
  }
  return b;
}

/** Returns the inverse of a positive definite matrix. */
export function inverse(a: Float64Array, n: number): Float64Array {
  const factor = a.slice();
  const result = new Float64Array(n * n);
  cholesky(factor, n);
  for (let i = 0; i < n; i++) {
    result[i * n + i] = 1;
    solveFactored(factor, n, result.subarray(i * n, i * n + n));
  }
  return result;
}

export function dot(a: Float64Array, b: Float64Array): number {
  let sum = 0;
  for (let i = 0; i < a.length; i++) sum += a[i] * b[i];
  return sum;
}

/** Returns a + weight*b. */
export function plus(a: Float64Array, b: Float64Array, weight = 1): Float64Array {
  const sum = new Float64Array(a.length);
  for (let i = 0; i < a.length; i++) sum[i] = a[i] + weight * b[i];
  return sum;
}
