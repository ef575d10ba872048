/** Formats the result of testing an optimizer as text. */

import type { LineChange } from '../../diagnostics/optimizers/changes.js';
import type { OptimizerVerdict } from '../../diagnostics/optimizers/examine.js';
import { OPTIMIZERS } from '../../diagnostics/optimizers/optimizers.js';

const LEGEND = '  (x+ is the next iterate, g(x) the gradient, and k the number of completed steps)';
const COUNTS = ['', 'one change', 'two changes', 'three changes'];

/** Explains the result of testing an optimizer: the verdict first, then the evidence. */
export function explainOptimizer(verdict: OptimizerVerdict): string {
  const { changes, diagnostics, updateRule } = verdict;
  const wasCompared = verdict.identifiedAs !== undefined || verdict.verdict === 'unknown';
  return [
    headline(verdict),
    ...(changes.length > 0 ? [explanation(verdict)] : []),
    ...(updateRule.length > 0 && changes.length === 0 ? [[...updateRule.map(indented), LEGEND].join('\n')] : []),
    ...(wasCompared && diagnostics.length > 0 ? [['Other problems', ...diagnostics.map(indented)].join('\n')] : []),
  ].join('\n\n');
}

const indented = (line: string): string => `  ${line}`;

function headline(verdict: OptimizerVerdict): string {
  const { optimizer, expectedOptimizer, identifiedAs, title = '', changes, diagnostics, counterexample } = verdict;
  const expected = expectedOptimizer === undefined ? title : OPTIMIZERS[expectedOptimizer].title;
  if (verdict.verdict === 'unknown')
    return [
      `${optimizer} matches no known optimizer, even with one change to its update rule`,
      `  To see where it differs from a given one, use --as ${Object.keys(OPTIMIZERS).slice(0, 8).join(', ')}, ...`,
    ].join('\n');
  if (identifiedAs === undefined) return [`${optimizer} cannot be tested`, ...diagnostics.map(indented)].join('\n');
  const settings = [settingsText(verdict), ...ratesText(verdict)].map(indented).join('\n');
  const precision = verdict.isFloat32 ? 'to 7 digits; part of the computation uses float32' : 'up to rounding error';
  const agreement = `  ${verdict.steps} steps agree ${precision}`;
  if (verdict.verdict === 'same') return [`${optimizer} is ${title}`, settings, agreement].join('\n');
  const run = counterexample ? [indented(smallestText(counterexample, expected))] : [];
  if (expectedOptimizer !== undefined && identifiedAs !== expectedOptimizer)
    return [
      `${optimizer} is not ${expected}, but ${title}`,
      ...run,
      settings,
      ...(changes.length > 0 ? [] : [agreement]),
    ].join('\n');
  const unexplained =
    changes.length > 0 ? [] : ['  No combination of up to three edits of the update rule explains the difference'];
  return [`${optimizer} is not ${expected}`, ...run, settings, ...unexplained].join('\n');
}

function settingsText({ settings, own, identifiedAs = '' }: OptimizerVerdict): string {
  const usual = OPTIMIZERS[identifiedAs].settings;
  return Object.entries(settings)
    .map(([name, value]) => `${name} = ${value}${own.includes(name) ? ` (usually ${usual[name]})` : ''}`)
    .join(', ');
}

function ratesText({ rates }: OptimizerVerdict): string[] {
  if (!rates) return [];
  const most = Math.max(...rates);
  // Rates are inferred from updates, so they carry rounding errors.
  const values = rates.map((rate) => (Math.abs(rate) < 1e-9 * most ? '0' : short(rate)));
  return [
    `rates of ${rates.length} steps: ${values.slice(0, 4).join(', ')}, ..., ${values.at(-1)}; the largest is ${short(most)}`,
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
  should: string,
): string {
  const several = gradients.length > 1;
  const [own, its] = distinguish(actual, expected);
  const step = several ? `step ${gradients.length}` : 'the step';
  const longer = Math.abs(ratio - 1) > 0.01 ? ` (${step} is ${short(ratio, 3)} times as long)` : '';
  return `from x = ${start} with gradient${several ? 's' : ''} ${gradients.join(', ')}, it gives x = ${own}, but ${should} gives x = ${its}${longer}`;
}

function explanation({ changes, title }: OptimizerVerdict): string {
  return [
    `It is ${title} with ${COUNTS[changes.length] ?? `${changes.length} changes`}`,
    ...changes.flatMap(changeLines).map(indented),
    LEGEND,
  ].join('\n');
}

/** Prints a line of the paper above the implemented line, and underlines the difference. */
export const changeLines = (change: LineChange): string[] => [
  `paper  ${change.paper}`,
  `here   ${change.implementation}`,
  `       ${marked(change)}`,
  ...(change.cause ? [`cause  ${change.cause}`] : []),
];

/** Underlines the part of the implemented line that differs. */
function marked({ paper, implementation: here }: LineChange): string {
  let from = 0;
  while (from < here.length && paper[from] === here[from]) from++;
  let end = 0;
  while (end < Math.min(paper.length, here.length) - from && paper.at(-1 - end) === here.at(-1 - end)) end++;
  return ' '.repeat(from) + '^'.repeat(Math.max(1, here.length - end - from));
}
