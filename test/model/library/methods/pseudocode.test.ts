/**
 * Compares SVRG, SAGA, conjugate gradients, Barzilai-Borwein and natural gradient with plain code for their
 * definitions.
 */
import { describe, expect, it } from 'vitest';
import { tiltedQuadratics } from '../../../../scenarios/finite-sum/tilted-quadratics.ts';
import { quadratic } from '../../../../scenarios/strongly-convex/quadratic.ts';
import { auditedExperiment } from '../../../../src/api/experiments/declaredExperiments.ts';
import { runSweep } from '../../../../src/engines/reproduce/record/sweep.ts';
import * as math from '../../../../src/math.ts';
import { type CaseInput, on } from '../../../../src/model/definitions/caseSpec.ts';
import { barzilaiBorwein } from '../../../../src/model/library/methods/gradientSteps.ts';
import { conjugateGradient } from '../../../../src/model/library/methods/momentum.ts';
import { saga, svrg } from '../../../../src/model/library/methods/varianceReduction.ts';
import { pseudoInverse } from '../../../support/pseudoInverse.ts';
import { number, run } from './run.ts';

const { addScaled, apply, applyTransposed, dot, mean, norm, product, rows, transpose } = math;

const close = (values: readonly number[]) => values.map((value) => expect.closeTo(value, 9));

/** Returns the left side of a claim at k = 1 to 4, for a theorem that defines its own iterates. */
function leftSides(theorem: string, claim: string, input: CaseInput): number[] {
  const axes = { xScale: 'linear', xLabel: 'iterations', yLabel: 'left side' } as const;
  const experiment = auditedExperiment({ theorem, claim, on: input, sweep: { k: [1, 4] }, ...axes });
  return runSweep(experiment, { seed: 1, runs: 1, report() {} }).samples.map(([{ value }]) => value);
}

describe('on a sum of three parabolas', () => {
  const curvatures = [1, 2, 7];
  const eta = 0.01;
  const problem = tiltedQuadratics.build({
    curvatures: curvatures.map((curvature) => [curvature]),
    linearTerms: rows('0; 0; 0'),
    minimizer: [0],
    start: [1],
  });
  const gradients = (x: number): number[] => curvatures.map((curvature) => curvature * x);
  const isClose = (a: number, b: number): boolean => Math.abs(a / b - 1) < 1e-12;

  it('SAGA corrects a gradient by its table, and then replaces that entry', () => {
    const iterates = run(problem, saga, { eta: number(eta) }, 40).flat();
    const table = gradients(iterates[0]);
    const drawn = new Set<number>();
    for (const [k, x] of iterates.slice(0, -1).entries()) {
      const candidates = gradients(x).map((gradient, i) => x - eta * (gradient - table[i] + mean(table)));
      const i = candidates.findIndex((candidate) => isClose(candidate, iterates[k + 1]));
      table[i] = gradients(x)[i];
      drawn.add(i);
    }
    expect(drawn).toEqual(new Set([0, 1, 2]));
  });

  it('SVRG ends an epoch at any of its first m inner iterates', () => {
    const snapshots = run(problem, svrg, { eta: number(eta), m: 4 }, 40).flat();
    const lengths = snapshots.slice(0, -1).map((w, epoch) => {
      const stored = gradients(w);
      const successors = (x: number) =>
        gradients(x).map((gradient, i) => x - eta * (gradient - stored[i] + mean(stored)));
      const reachable = [[w]];
      for (let t = 0; t < 3; t++) reachable.push(reachable[t].flatMap(successors));
      return reachable.findIndex((points) => points.some((x) => isClose(x, snapshots[epoch + 1])));
    });
    expect(new Set(lengths)).toEqual(new Set([0, 1, 2, 3]));
  });
});

describe('on a quadratic', () => {
  const spectrum = [0.1, 0.2, 0.45, 0.7, 1];
  const start = [1, 2, 0.5, 1.5, 1];
  const problem = quadratic.build({ spectrum, start });
  const gradient = (x: readonly number[]): number[] => x.map((entry, i) => spectrum[i] * entry);

  it('the conjugate gradient method minimizes along conjugate directions', () => {
    let x = start;
    let direction = gradient(x);
    for (const iterate of run(problem, conjugateGradient, {}, 4)) {
      expect(iterate).toEqual(close(x));
      const image = gradient(direction);
      x = addScaled(x, -dot(gradient(x), direction) / dot(direction, image), direction);
      direction = addScaled(gradient(x), -dot(gradient(x), image) / dot(direction, image), direction);
    }
  });

  it('Barzilai-Borwein takes the step size of the previous exact line search, in the library and in its theorem', () => {
    const iterates = [start];
    let eta = 1;
    for (let k = 0; k < 4; k++) {
      const g = gradient(iterates[k]);
      iterates.push(addScaled(iterates[k], -eta, g));
      eta = dot(g, g) / dot(g, gradient(g));
    }
    expect(run(problem, barzilaiBorwein, { eta: number(1) }, 4)).toEqual(iterates.map(close));
    const norms = leftSides('gd/barzilai-borwein-quadratic', 'rate', on({ a: spectrum, z: start, c: 0 }));
    expect(norms).toEqual(close(iterates.slice(1).map(gradient).map(norm)));
  });
});

describe('natural gradient descent', () => {
  it('multiplies the gradient by the pseudoinverse of the Fisher matrix', () => {
    const model = { A: rows('1 0 0 0; 0 0.5 0 0'), B: rows('1 1 0 0; 0 1 1 0'), y: [0.6, 0.8], C: 0.25, eta: 0.3 };
    const { A, B, y, C, eta } = model;
    const c = (C * 0.5 ** 2) / (9 * Math.sqrt(8));
    const residual = (w: number[]) => y.map((label, i) => dot(A[i], w) + (c * dot(B[i], w) ** 2) / 2 - label);
    let w = [0, 0, 0, 0];
    for (const loss of leftSides('second-order/natural-gradient-overparametrized', 'general', on(model))) {
      const jacobian = A.map((row, i) => addScaled(row, c * dot(B[i], w), B[i]));
      const fisher = product(transpose(jacobian), jacobian);
      w = addScaled(w, -eta, apply(pseudoInverse(fisher), applyTransposed(jacobian, residual(w))));
      expect(loss).toBeCloseTo(norm(residual(w)) ** 2, 9);
    }
  });

  it('solves with a fixed curvature matrix on a quadratic', () => {
    const input = { P: rows('1 0; 0 2'), Q: rows('1.5 0; 0 2'), S: rows('0 0; 0 0'), z: [1, 2], a: 0.5 };
    const hessian = rows('1.1 0; 0 4.1');
    const curvature = rows('2.35 0; 0 4.1');
    let w = input.z;
    for (const loss of leftSides('second-order/natural-gradient-quadratic', 'upper', on(input))) {
      w = addScaled(w, -input.a, math.solve(curvature, apply(hessian, w)));
      expect(loss).toBeCloseTo(dot(w, apply(hessian, w)) / 2, 9);
    }
  });
});
