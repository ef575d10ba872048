/** The Moore-Penrose inverse. That of ml-matrix may not terminate on a matrix of deficient rank. */
import { product, type Rows, transpose } from '../../src/model/library/computations/vectors.ts';
import { plainDecomposition } from '../../src/numerics/spaces/singularValues.ts';

export function pseudoInverse(A: Rows): number[][] {
  const { U, values, V } = plainDecomposition(A);
  return product(
    V.map((row) => row.map((v, j) => (values[j] > 0 ? v / values[j] : 0))),
    transpose(U),
  );
}
