/**
 * Softmax regression: f(W) = (1/n) sum_i weights_i CE(W a_i, y_i) + ridge/2 |W|_F^2, with one row of W for each class.
 *
 * As a function of the logits, the cross-entropy is convex, its Hessian diag(p) - p p' is at most I/2, and its gradient
 * p - e_y is no longer than sqrt(2). The constants of a linear model depend on its loss only through such limits, so
 * they are certified in the same way.
 */

import { formatValue, InstanceError } from '../../common/errors.ts';
import { countWork } from '../../common/work.ts';
import type { Problem } from '../../model/problems/problem.ts';
import type { DataSet, Objective } from '../../model/problems/problemData.ts';
import { kernelWork } from '../../numerics/arena.ts';
import { plainKernels } from '../../numerics/kernels.ts';
import { type Dataset, expectWithinLimit, isUsable, notANumber } from './dataset.ts';
import { roundUp } from './eigenvalues.ts';
import { buildModel, type LinearModel, type ModelOptions } from './model.ts';
import { MAX_CLASSES } from './modelMatrix.ts';
import { MeanLoss } from './objective.ts';

export interface SoftmaxModel {
  /** It has the matrix, the weights and the ridge, and a loss with the limits of the cross-entropy. */
  readonly linear: LinearModel;
  readonly classes: number;
  /** The class of each row. The classes are the labels in their sorted order. */
  readonly classOf: Float64Array;
}

/** @throws {@link InstanceError} if the labels are no classes, or as {@link buildModel} does. */
export function buildSoftmax(dataset: Dataset, options: ModelOptions): SoftmaxModel {
  const { name, labels, locate } = dataset;
  for (const [i, label] of labels.entries())
    if (typeof label !== 'string' && !isUsable(label)) throw notANumber(locate(i), 'or a string as the label', label);
  const sorted = [...new Set(labels)].sort((a, b) => (a < b ? -1 : 1));
  const unlabeled = { ...dataset, labels: labels.map(() => 0) };
  const model = buildModel(unlabeled, { ...options, loss: 'huber', huberThreshold: roundUp(Math.SQRT2) });
  if (sorted.length < 2 || sorted.length > labels.length / 2)
    throw new InstanceError({
      where: name,
      problem:
        sorted.length < 2
          ? `the softmax loss needs several classes, but every label is ${formatValue(sorted[0])}`
          : `${labels.length} rows have ${sorted.length} different labels, so these are no classes`,
      advice: 'Select the column of classes with --label.',
    });
  if (sorted.length > MAX_CLASSES)
    throw new InstanceError({
      where: name,
      problem: `there are ${sorted.length} classes, and the limit is ${MAX_CLASSES}`,
      advice: 'Merge the rare ones.',
    });
  const entries = sorted.length * model.matrix.columns;
  expectWithinLimit(name, 'columns', entries, 'The softmax loss has one weight for each class and each column.');
  const numbers = new Map(sorted.map((label, i) => [label, i]));
  return {
    linear: { ...model, loss: { ...model.loss, maxCurvature: 1 / 2 } },
    classes: sorted.length,
    classOf: Float64Array.from(labels, (label) => numbers.get(label)!),
  };
}

/** Computes `factor` times the sum of the losses of some rows, plus a ridge term. The gradient is written to `out`. */
function evaluate(
  { linear: { matrix, weights }, classOf }: SoftmaxModel,
  { batch, factor, ridge }: { readonly batch?: readonly number[]; readonly factor: number; readonly ridge: number },
  x: Float64Array,
  out?: Float64Array,
): number {
  const sum = matrix.sumCrossEntropies({ weights, labels: classOf }, x, out && { out, factor, ridge }, batch);
  return factor * sum + (ridge / 2) * plainKernels.dot(x, x);
}

/** Returns the problem, started at 0. `facts` are those of the model `linear`. */
export function softmaxProblem(model: SoftmaxModel, facts: Problem['facts']): Problem {
  const { classes, linear } = model;
  const { matrix, weights, ridge } = linear;
  const dim = classes * matrix.columns;
  const sizeOf = (rows: number) => ({ entries: (classes * matrix.entries * rows) / matrix.rows, rows: classes * rows });
  const objectiveOf = (terms: Parameters<typeof evaluate>[1]): Objective => ({
    dim,
    float64: () => new MeanLoss((x, out) => evaluate(model, terms, x, out), sizeOf(terms.batch?.length ?? matrix.rows)),
  });
  const dataSet: DataSet = {
    lossOn: (batch) => objectiveOf({ batch, factor: 1 / batch.reduce((sum, i) => sum + weights[i], 0), ridge: 0 }),
    batchGradient(batch, factor, x, out) {
      countWork(2 * kernelWork(sizeOf(batch.length).entries));
      evaluate(model, { batch, factor: factor / batch.length, ridge: factor * ridge }, x, out);
    },
  };
  return {
    dim,
    start: new Array<number>(dim).fill(0),
    matrices: [[classes, matrix.columns]],
    showsShapes: true,
    minimum: 0,
    objective: objectiveOf({ factor: 1 / matrix.rows, ridge }),
    components: Array.from({ length: matrix.rows }, (_, i) => objectiveOf({ batch: [i], factor: 1, ridge })),
    dataSet,
    facts,
  };
}
