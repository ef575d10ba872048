/** Turns the bundled data sets into design matrices for regression and classification. */

import wages from '../cps-wages.json' with { type: 'json' };
import digits from '../digits.json' with { type: 'json' };
import iris from '../iris.json' with { type: 'json' };
import penguins from '../penguins.json' with { type: 'json' };

interface Table {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly number[])[];
}

/** The target column, and the feature columns in the order in which models add them. */
interface Variables {
  readonly target: string;
  readonly features: readonly string[];
}

/** A data set with its variables for regression, and for classification with the labels 0 and 1. */
interface Dataset {
  readonly table: Table;
  readonly regression: Variables;
  readonly classification: Variables;
}

/** Appends the logarithm of a column. */
function withLogarithm({ columns, rows }: Table, column: string): Table {
  const at = columns.indexOf(column);
  return { columns: [...columns, `log ${column}`], rows: rows.map((row) => [...row, Math.log(row[at])]) };
}

/** The blocks of a digit's image, in descending order of the variance of their gray level. */
const blocks = ['3,2', '2,3', '2,2', '3,3', '4,2', '1,3', '4,3', '2,4', '1,2'].map((position) => `block ${position}`);
const work = ['married', 'south', 'management', 'professional', 'manufacturing', 'construction'];

const sources: Readonly<Record<string, () => Dataset>> = {
  iris: () => ({
    table: iris,
    regression: {
      target: 'petal width',
      features: ['sepal length', 'sepal width', 'versicolor', 'virginica', 'petal length'],
    },
    classification: {
      target: 'virginica',
      features: ['sepal length', 'sepal width', 'petal length', 'petal width'],
    },
  }),
  penguins: () => ({
    table: penguins,
    regression: {
      target: 'body mass',
      features: ['flipper length', 'bill depth', 'bill length', 'male', 'gentoo', 'chinstrap'],
    },
    classification: {
      target: 'male',
      features: ['flipper length', 'bill length', 'gentoo', 'chinstrap', 'bill depth', 'body mass'],
    },
  }),
  wages: () => ({
    table: withLogarithm(wages, 'wage'),
    regression: { target: 'log wage', features: ['education', 'experience', 'female', 'union', ...work] },
    classification: { target: 'union', features: ['log wage', 'experience', 'education', 'female', ...work] },
  }),
  digits: () => ({
    table: digits,
    regression: { target: 'eight', features: blocks },
    classification: { target: 'eight', features: blocks },
  }),
};

/** The names of the small built-in data sets. */
export const DATASETS = ['iris', 'penguins', 'wages', 'digits'] as const;
export type DatasetName = (typeof DATASETS)[number];
export type Task = 'regression' | 'classification';

/** Returns the largest number of columns of a design matrix, including the intercept. */
export function columnsOf(name: DatasetName, task: Task): number {
  return 1 + sources[name]()[task].features.length;
}

/** A design matrix, with the intercept in its first column, and the targets. */
export interface Design {
  readonly rows: readonly (readonly number[])[];
  readonly targets: readonly number[];
}

const designs = new Map<string, Design>();

/**
 * Returns the design of the entire data set. Features and regression targets are standardized, and labels are -1 or 1.
 */
function fullDesign(name: DatasetName, task: Task): Design {
  const key = `${name} ${task}`;
  return designs.getOrInsertComputed(key, () => {
    const { table, [task]: variables } = sources[name]();
    const column = (title: string): number[] => table.rows.map((row) => row[table.columns.indexOf(title)]);
    const features = variables.features.map((title) => standardized(column(title)));
    const target = column(variables.target);
    return {
      rows: interleave(table.rows.map((_, i) => [1, ...features.map((feature) => feature[i])])),
      targets: interleave(task === 'classification' ? target.map((label) => 2 * label - 1) : standardized(target)),
    };
  });
}

/**
 * Returns the first `samples` rows and `columns` columns of a built-in data set, with the targets of a task.
 * @experimental
 */
export function loadDataset(name: DatasetName, task: Task, samples: number, columns: number): Design {
  const { rows, targets } = fullDesign(name, task);
  return { rows: rows.slice(0, samples).map((row) => row.slice(0, columns)), targets: targets.slice(0, samples) };
}

function standardized(column: readonly number[]): number[] {
  const mean = column.reduce((sum, value) => sum + value, 0) / column.length;
  const deviation = Math.sqrt(column.reduce((sum, value) => sum + (value - mean) ** 2, 0) / column.length);
  return column.map((value) => (value - mean) / deviation);
}

/** The files are sorted by class. A stride of about 0.618 n mixes the classes evenly and deterministically. */
function interleave<T>(rows: readonly T[]): T[] {
  const n = rows.length;
  let stride = Math.round(0.618 * n);
  while (greatestCommonDivisor(stride, n) > 1) stride++;
  return rows.map((_, i) => rows[(i * stride) % n]);
}

function greatestCommonDivisor(a: number, b: number): number {
  return b === 0 ? a : greatestCommonDivisor(b, a % b);
}
