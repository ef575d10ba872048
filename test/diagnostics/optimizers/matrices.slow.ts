/** Tests the identification of optimizers on matrices, with recordings and with implementations that use ml-matrix. */
import { EigenvalueDecomposition, Matrix, SingularValueDecomposition } from 'ml-matrix';
import { describe, expect, it } from 'vitest';
import { type OptimizerFactory, optimizer, optimizerStatus, testRecording } from '../../../src/api/optimizer.js';
import { explainOptimizer } from '../../../src/format/optimizer.js';
import { recordings } from './recordings.js';

const recorded = (name: string) => recordings.find((one) => one.optimizer === name)!;

/** @param create - Returns a function from the gradient to the update that is subtracted from the weights. */
const onMatrices =
  (create: (rows: number, columns: number) => (G: Matrix) => Matrix): OptimizerFactory =>
  (weights, _, [rows, columns]) => {
    const X = Matrix.from1DArray(rows, columns, weights);
    const update = create(rows, columns);
    return (gradient) => X.sub(update(Matrix.from1DArray(rows, columns, gradient))).to1DArray();
  };

const muonWith = (orthogonalize: (M: Matrix) => Matrix): OptimizerFactory =>
  onMatrices((rows, columns) => {
    const M = Matrix.zeros(rows, columns);
    return (G) => (M.mul(0.9).add(G).norm() === 0 ? G : orthogonalize(M.clone()).mul(0.05));
  });

const newtonSchulz = (a: number) => (M: Matrix) => {
  let Y = M.div(M.norm());
  for (let i = 0; i < 5; i++) {
    const A = Y.mmul(Y.transpose());
    Y = A.mmul(A).mul(2.0315).sub(Matrix.mul(A, 4.775)).mmul(Y).add(Matrix.mul(Y, a));
  }
  return Y;
};

const eigen = (M: Matrix) => new EigenvalueDecomposition(M, { assumeSymmetric: true });

describe('an optimizer on matrices', () => {
  it("is identified as Muon from PyTorch's recording, with its momentum, scaling and decay", () => {
    const verdict = testRecording({ ...recorded('torch.optim.Muon(params, lr=lr)'), as: undefined });
    expect(verdict).toMatchObject({
      identifiedAs: 'muon',
      settings: { beta: 0.95, decay: 0.1 },
      matrix: {
        features: ['Nesterov momentum', '5 Newton-Schulz steps', 'scaling by sqrt(max(1, rows/columns))'],
        isBfloat16: true,
      },
    });
    expect(explainOptimizer(verdict)).toMatch(/^PASSED {2}torch\.optim\.Muon\(params, lr=lr\) is Muon\n/);
  });

  it('fails in bfloat16 if it does not use the given momentum', () => {
    const recording = recorded('torch.optim.Muon(params, lr=lr)');
    expect(testRecording({ ...recording, settings: { ...recording.settings, beta: 0.9 } }).verdict).toBe('differs');
  });

  it('is identified as another optimizer than expected', () => {
    const verdict = testRecording({ ...recorded('torch.optim.Adafactor(params, lr=lr)'), as: 'muon' });
    expect(explainOptimizer(verdict)).toMatch(/^FAILED .* is not Muon, but Adafactor\n/);
  });

  it('has its variant and its hyperparameters inferred', async () => {
    const polar = (M: Matrix): Matrix => {
      const { leftSingularVectors, rightSingularVectors } = new SingularValueDecomposition(M, { autoTranspose: true });
      return leftSingularVectors.mmul(rightSingularVectors.transpose());
    };
    const { verdict } = await optimizer(muonWith(polar));
    expect(verdict).toMatchObject({
      settings: { lr: 0.05, beta: 0.9, decay: 0 },
      matrix: { features: ['plain momentum', 'full orthogonalization', 'no scaling by shape'] },
    });
    expect(optimizerStatus(verdict)).toBe('passed');
  });

  it.each([
    [3.4445, 'same'],
    [3.4455, 'differs'],
  ])('with the Newton-Schulz coefficient %s in float64 gets the verdict "%s"', async (a, expected) => {
    expect((await optimizer(muonWith(newtonSchulz(a)), { as: 'muon' })).verdict.verdict).toBe(expected);
  });

  it('is identified as Shampoo', async () => {
    const root = (M: Matrix): Matrix => {
      const { realEigenvalues, eigenvectorMatrix: Q } = eigen(M);
      return Q.mmul(Matrix.diag(realEigenvalues.map((value) => value ** -0.25))).mmul(Q.transpose());
    };
    const shampoo = onMatrices((rows, columns) => {
      const [L, R] = [rows, columns].map((size) => Matrix.eye(size).mul(1e-4));
      return (G) =>
        root(L.add(G.mmul(G.transpose())))
          .mmul(G)
          .mmul(root(R.add(G.transpose().mmul(G))))
          .mul(0.1);
    });
    expect((await optimizer(shampoo)).verdict).toMatchObject({
      verdict: 'same',
      identifiedAs: 'shampoo',
      nonDefaultSettings: ['lr'],
    });
  });

  it('is identified as SOAP', async () => {
    const soap = onMatrices((rows, columns) => {
      const [L, R] = [rows, columns].map((size) => Matrix.zeros(size, size));
      const [M, V] = [Matrix.zeros(rows, columns), Matrix.zeros(rows, columns)];
      const average = (state: Matrix, value: Matrix): Matrix => state.mul(0.95).add(Matrix.mul(value, 0.05));
      let t = 0;
      return (G) => {
        const correction = 1 - 0.95 ** ++t;
        const P = eigen(average(L, G.mmul(G.transpose()))).eigenvectorMatrix;
        const Q = eigen(average(R, G.transpose().mmul(G))).eigenvectorMatrix;
        const rotate = (A: Matrix): Matrix => P.transpose().mmul(A).mmul(Q);
        const root = Matrix.div(average(V, Matrix.pow(rotate(G), 2)), correction)
          .sqrt()
          .add(1e-8);
        return P.mmul(rotate(average(M, G)).div(correction).div(root))
          .mmul(Q.transpose())
          .mul(0.003);
      };
    });
    expect((await optimizer(soap)).verdict).toMatchObject({
      verdict: 'same',
      identifiedAs: 'soap',
      nonDefaultSettings: [],
    });
  });
});
