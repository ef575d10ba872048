/** Formats the result of `analyze` as text. */

import type { AnalysisResult, MethodComparison } from '../../api/analyze.ts';
import {
  COLUMNS,
  formatCount,
  formatNumber,
  formatRows,
  formatValues,
  joinSections,
  type LabeledRow,
  plural,
  wrap,
} from '../../common/layout.ts';
import { bold, columns } from './table.ts';

export function analysisText(result: AnalysisResult): string {
  const { name, rows, features, intercept, standardized, sparse, loss, ridge, notes, warnings, theorems } = result;
  const kind = standardized ? 'standardized feature' : sparse ? 'sparse feature' : 'feature';
  const size = `${plural(rows, 'row')}, ${plural(features, kind)}${intercept ? ' and an intercept' : ''}`;
  return joinSections([
    [
      `${bold(name)}: ${size}`,
      `  mean ${loss} loss, ${ridge > 0 ? `ridge ${formatNumber(ridge)}` : 'no ridge'}, start x0 = 0`,
    ],
    warnings.flatMap((warning) => wrap(`Warning: ${warning}`, COLUMNS)),
    [bold('Certified constants'), ...formatRows(constantRows(result), 2)],
    methodLines(result),
    [...curvatureNote(result), ...notes.filter((note) => !warnings.includes(note))].flatMap((note) =>
      wrap(note, COLUMNS),
    ),
    theorems
      ? [
          bold(`${plural(theorems.length, 'theorem')} whose assumptions are certified`),
          ...theorems.map((id) => `  ${id}`),
        ]
      : [],
  ]);
}

/** Rounds to six digits in the direction that keeps a bound valid. */
function formatBound(value: number, direction: 'up' | 'down'): string {
  const nearest = Number(value.toPrecision(6));
  if (direction === 'up' ? nearest >= value : nearest <= value) return formatNumber(nearest);
  const unit = 10 ** (Math.floor(Math.log10(value)) - 5);
  return formatNumber(direction === 'up' ? nearest + unit : nearest - unit);
}

function constantRows({ constants, minimizer }: AnalysisResult): LabeledRow[] {
  const { L, mu, rowL, variance, varianceAtMinimizer, D, Delta } = constants;
  const up = ({ value }: { value: number }): string => formatBound(value, 'up');
  const noise = [
    variance ? `variance <= ${up(variance)} everywhere` : 'no bound on the variance that holds everywhere',
    ...(varianceAtMinimizer ? [`<= ${up(varianceAtMinimizer)} at x*`] : []),
  ];
  const minimum =
    minimizer.status === 'certified'
      ? `f* = ${formatNumber(minimizer.minimum)} (computed to within ${formatNumber(minimizer.error, 1)})`
      : { none: 'not attained: the classes are separable', unknown: 'not certified; f >= 0' }[minimizer.status];
  return [
    ['smoothness', `L = ${up(L)} (one row: ${up(rowL)})`],
    ['strong convexity', `mu = ${formatBound(mu.value, 'down')}${mu.value > 0 ? '' : ' (convex)'}`],
    ['one sampled row', noise.join(', ')],
    ['minimum', minimum],
    ['start', `f(x0) - f* <= ${up(Delta)}${D ? `, D = |x0 - x*| <= ${up(D)}` : ''}`],
  ];
}

function methodLines({ methods, quantity, target }: AnalysisResult): string[] {
  if (methods.length === 0) return [];
  const count = (k: number): string => (k < 1e10 ? formatCount(k) : formatBound(k, 'up'));
  const observed = ({ observed, iterationsRun }: MethodComparison): string =>
    observed !== null ? count(observed) : iterationsRun > 0 ? `> ${count(iterationsRun)}` : 'not run';
  const table = columns(
    ['method', 'step size', 'guaranteed', 'observed', 'theorem'],
    methods.map((analyzed) => [
      analyzed.method,
      formatBound(analyzed.stepSize, 'down'),
      count(analyzed.guaranteed),
      observed(analyzed),
      analyzed.theorem,
    ]),
    ['left', 'right', 'right', 'right', 'left'],
  );
  const details = methods.map(({ method, passes, parameters, stochastic, measure }): LabeledRow => {
    const cost = `${count(Math.ceil(passes))} passes over the data${stochastic ? ', one row per iteration' : ''}`;
    return [
      method,
      [cost, `${stochastic ? 'expected ' : ''}${measure}`, formatValues(parameters)].filter(Boolean).join('; '),
    ];
  });
  return [
    bold(`Iterations until ${quantity === 'gap' ? 'f(x) - f*' : '|∇f(x)|^2'} <= ${formatNumber(target)}`),
    ...table.split('\n').map((line) => `  ${line}`),
    '',
    bold('Cost, measure and parameters of each guarantee'),
    ...formatRows(details, 2),
  ];
}

function curvatureNote({ minimizer, constants }: AnalysisResult): string[] {
  if (minimizer.status !== 'certified' || minimizer.curvature <= 0) return [];
  const ratio = constants.L.value / minimizer.curvature;
  if (ratio < 2) return [];
  return [
    `Near the minimizer the largest curvature is about ${formatNumber(minimizer.curvature, 3)}, ${formatNumber(ratio, 2)} times ` +
      'below L. That is one reason why the guarantees are pessimistic.',
  ];
}
