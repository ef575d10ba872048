/**
 * Formats the result of testing a user's optimizer as text: which known optimizer it matches, or how it differs.
 *
 * In the verdict, `changes` are the lines of the update rule that differ from the paper's, `diagnostics` are the other
 * checks that failed, and `matrix` is set for an optimizer that works on whole matrices, such as Muon.
 */

import { optimizerStatus } from '../api/optimizer.js';
import { COLUMNS, plural, wrap } from '../common/layout.js';
import type { LineChange } from '../diagnostics/optimizers/changes.js';
import type { OptimizerVerdict } from '../diagnostics/optimizers/examine.js';
import { namedOptimizer } from '../diagnostics/optimizers/referenceUpdateRules.js';

const LEGEND = '  (x+ is the next iterate, g(x) the gradient, and k the number of completed steps)';
const COUNTS = ['', 'one change', 'two changes', 'three changes'];

/** Explains the result of testing an optimizer. The first line is the verdict, and always agrees with the exit status. */
export function explainOptimizer(verdict: OptimizerVerdict): string {
  const { changes, diagnostics, updateRule, passedChecks } = verdict;
  const headline = `${optimizerStatus(verdict).toUpperCase()}  ${verdict.optimizer} ${finding(verdict)}`;
  const defects = diagnostics.flatMap((text) =>
    wrap(text, COLUMNS - 4).map((line, i) => `  ${i === 0 ? '-' : ' '} ${line}`),
  );
  const evidence = details(verdict).flatMap(paragraph);
  // Defects come first if they are the only reason for a failure.
  const opening =
    verdict.verdict === 'same' || verdict.steps === 0
      ? [[headline, ...defects, ...evidence]]
      : [[headline, ...evidence], defects.length > 0 ? ['Other problems', ...defects] : []];
  return [
    opening[0],
    changes.length > 0 ? [explanation(verdict)] : [],
    updateRule.length > 0 && changes.length === 0 ? [...updateRule.map(indented), LEGEND] : [],
    opening[1] ?? [],
    passedChecks.length > 0 ? wrap(`Checks passed: ${passedChecks.join(', ')}`, COLUMNS) : [],
  ]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

const indented = (line: string): string => `  ${line}`;
const paragraph = (text: string): string[] => wrap(text, COLUMNS - 2).map(indented);
const expectedTitle = ({ expectedOptimizer, title = '' }: OptimizerVerdict): string =>
  expectedOptimizer === undefined ? title : namedOptimizer(expectedOptimizer).title;

function finding(verdict: OptimizerVerdict): string {
  const { identifiedAs, expectedOptimizer = identifiedAs, title, diagnostics } = verdict;
  if (verdict.verdict === 'unknown') return 'matches no known optimizer';
  if (identifiedAs === undefined) return 'cannot be tested';
  if (verdict.verdict === 'same')
    return diagnostics.length === 0
      ? `is ${title}`
      : `follows ${title} in simple runs, but fails ${plural(diagnostics.length, 'check')}`;
  return `is not ${expectedTitle(verdict)}${identifiedAs === expectedOptimizer ? '' : `, but ${title}`}`;
}

function details(verdict: OptimizerVerdict): string[] {
  const { identifiedAs, counterexample, updateRule, changes, changedFrom, matrix } = verdict;
  if (verdict.verdict === 'unknown')
    return ['To see where it differs from a given one, use --as with a name such as adam or muon.'];
  if (identifiedAs === undefined) return [];
  const isIdentified = updateRule.length > 0;
  if (matrix && !isIdentified)
    return [
      matrix.error === undefined || matrix.error > 1
        ? 'No known variant comes close to its updates of matrices'
        : `Its updates differ from those of the closest variant by ${percent(matrix.error)}`,
    ];
  return [
    ...(counterexample ? [smallestText(counterexample, expectedTitle(verdict))] : []),
    ...(matrix
      ? [`with ${matrix.features.join(', ')}, ${verdict.settings.decay ? 'decoupled' : 'no'} weight decay`]
      : []),
    settingsText(verdict),
    ...ratesText(verdict),
    ...(isIdentified ? [] : ['No combination of up to three edits of the update rule explains the difference']),
    ...(isIdentified && (changes.length === 0 || changedFrom)
      ? [`${verdict.steps} steps agree ${precisionText(verdict)}`]
      : []),
  ];
}

const percent = (ratio: number): string => `${short(100 * ratio, 2)}%`;

function precisionText({ matrix, isFloat32 }: OptimizerVerdict): string {
  if (matrix?.isBfloat16)
    return `to ${percent(matrix.error!)}; it computes the update in bfloat16, which hides smaller differences`;
  if (isFloat32) return 'up to the rounding error of float32';
  return matrix ? 'to 5 digits or more' : 'up to rounding error';
}

function settingsText({ settings, nonDefaultSettings, identifiedAs = '' }: OptimizerVerdict): string {
  const defaults = namedOptimizer(identifiedAs).settings;
  return Object.entries(settings)
    .map(
      ([name, value]) => `${name} = ${value}${nonDefaultSettings.includes(name) ? ` (usually ${defaults[name]})` : ''}`,
    )
    .join(', ');
}

function ratesText({ rates }: OptimizerVerdict): string[] {
  if (!rates) return [];
  const peak = Math.max(...rates);
  // Rates are inferred from updates, so they carry rounding errors.
  const values = rates.map((rate) => (Math.abs(rate) < 1e-9 * peak ? '0' : short(rate)));
  return [
    `rates of ${rates.length} steps: ${values.slice(0, 4).join(', ')}, ..., ${values.at(-1)}; the largest is ${short(peak)}`,
  ];
}

const short = (x: number, digits = 4): string => String(Number(x.toPrecision(digits)));

/** Formats two numbers with the fewest digits that distinguish them. */
function distinguish(a?: number, b?: number): readonly [string, string] {
  if (a === undefined || b === undefined)
    return [a, b].map((x) => (x === undefined ? 'NaN' : short(x))) as [string, string];
  let digits = 3;
  while (digits < 17 && short(a, digits) === short(b, digits)) digits++;
  return [short(a, digits), short(b, digits)];
}

/** Describes a minimal input on which two optimizers differ. */
export function smallestText(
  { start, gradients, actual, expected, ratio = 1 }: NonNullable<OptimizerVerdict['counterexample']>,
  expectedName: string,
): string {
  const several = gradients.length > 1;
  const [actualText, expectedText] = distinguish(actual, expected);
  const step = several ? `step ${gradients.length}` : 'the step';
  const longer = Math.abs(ratio - 1) > 0.01 ? ` (${step} is ${short(ratio, 3)} times as long)` : '';
  return `from x = ${start} with gradient${several ? 's' : ''} ${gradients.join(', ')}, it gives x = ${actualText}, but ${expectedName} gives x = ${expectedText}${longer}`;
}

function explanation({ changes, title, changedFrom }: OptimizerVerdict): string {
  return [
    `It is ${changedFrom ? `also ${namedOptimizer(changedFrom).title}` : title} with ${COUNTS[changes.length] ?? `${changes.length} changes`}`,
    ...changes.flatMap(changeLines).map(indented),
    LEGEND,
  ].join('\n');
}

/** Prints a line of the paper above the implemented line, and underlines the difference. */
export const changeLines = (change: LineChange): string[] => [
  `paper  ${change.paper}`,
  `here   ${change.implementation}`,
  `       ${underline(change)}`,
  ...(change.cause ? [`cause  ${change.cause}`] : []),
];

/** Underlines the part of the implemented line that differs. */
function underline({ paper, implementation: here }: LineChange): string {
  let from = 0;
  while (from < here.length && paper[from] === here[from]) from++;
  let end = 0;
  while (end < Math.min(paper.length, here.length) - from && paper.at(-1 - end) === here.at(-1 - end)) end++;
  return ' '.repeat(from) + '^'.repeat(Math.max(1, here.length - end - from));
}
