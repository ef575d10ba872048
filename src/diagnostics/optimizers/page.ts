import type { LineChange } from './changes.js';
import type { OptimizerVerdict } from './examine.js';
import { OPTIMIZERS } from './optimizers.js';

const LEGEND = '  (x+ is x after the step, g(x) the gradient, k the number of steps before)';
const COUNTS = ['', 'one change', 'two changes', 'three changes'];

/** What an optimizer turned out to be, for people. */
export function optimizerPage(verdict: OptimizerVerdict): string {
  const { changes, complaints, lines } = verdict;
  const isJudged = verdict.is !== undefined || verdict.verdict === 'unknown';
  return [
    headline(verdict),
    ...(changes.length > 0 ? [explanation(verdict)] : []),
    ...(lines.length > 0 && changes.length === 0 ? [[...lines.map(indented), LEGEND].join('\n')] : []),
    ...(isJudged && complaints.length > 0 ? [['Besides', ...complaints.map(indented)].join('\n')] : []),
  ].join('\n\n');
}

const indented = (line: string): string => `  ${line}`;

function headline(verdict: OptimizerVerdict): string {
  const { optimizer, as, is, title = '', changes, complaints, smallest, steps, isSingle } = verdict;
  const should = as === undefined ? title : OPTIMIZERS[as].title;
  if (verdict.verdict === 'unknown')
    return [
      `${optimizer} is none of the optimizers that boundlab knows, nor one change away from one`,
      `  Say which it should be, and it is told where they part: --as ${Object.keys(OPTIMIZERS).slice(0, 8).join(', ')}, ...`,
    ].join('\n');
  if (is === undefined) return [`${optimizer} can't be judged`, ...complaints.map(indented)].join('\n');
  const settings = [settingsText(verdict), ...ratesText(verdict)].map(indented).join('\n');
  const precision = isSingle ? 'to seven digits: a part of it is in single precision' : 'to rounding';
  const same = `  ${steps} steps are the same, ${precision}`;
  if (verdict.verdict === 'same') return [`${optimizer} is ${title}`, settings, same].join('\n');
  const isOther = as !== undefined && is !== as;
  const run = smallest ? [indented(smallestText(smallest, should))] : [];
  if (isOther)
    return [
      `${optimizer} is not ${should}, but ${title}`,
      ...run,
      settings,
      ...(changes.length > 0 ? [] : [same]),
    ].join('\n');
  const unexplained = changes.length > 0 ? [] : [`  No change at up to three places of its lines explains it`];
  return [`${optimizer} is not ${should}`, ...run, settings, ...unexplained].join('\n');
}

function settingsText({ settings, own, is = '' }: OptimizerVerdict): string {
  const usual = OPTIMIZERS[is].settings;
  return Object.entries(settings)
    .map(([name, value]) => `${name} = ${value}${own.includes(name) ? ` (usually ${usual[name]})` : ''}`)
    .join(', ');
}

function ratesText({ rates }: OptimizerVerdict): string[] {
  if (!rates) return [];
  const most = Math.max(...rates);
  // What is read from steps has their rounding.
  const said = rates.map((rate) => (Math.abs(rate) < 1e-9 * most ? '0' : short(rate)));
  return [
    `rates of ${rates.length} steps: ${said.slice(0, 4).join(', ')}, ..., ${said.at(-1)}; the largest is ${short(most)}`,
  ];
}

const short = (x: number, digits = 4): string => String(Number(x.toPrecision(digits)));

/** Two numbers in as few digits as tell them apart. */
function toldApart(a?: number, b?: number): readonly [string, string] {
  if (a === undefined || b === undefined)
    return [a, b].map((x) => (x === undefined ? 'no number' : short(x))) as [string, string];
  let digits = 3;
  while (digits < 17 && short(a, digits) === short(b, digits)) digits++;
  return [short(a, digits), short(b, digits)];
}

/** What the smallest run shows. */
export function smallestText(
  { start, gradients, seen, expected, ratio = 1 }: NonNullable<OptimizerVerdict['smallest']>,
  should: string,
): string {
  const several = gradients.length > 1;
  const [own, its] = toldApart(seen, expected);
  const step = several ? `step ${gradients.length}` : 'its step';
  const longer = Math.abs(ratio - 1) > 0.01 ? `: ${step} is ${short(ratio, 3)} times as long` : '';
  return `from x = ${start} with gradient${several ? 's' : ''} ${gradients.join(', ')} it comes to ${own}, ${should} to ${its}${longer}`;
}

function explanation({ changes, title }: OptimizerVerdict): string {
  return [
    `It is ${title} with ${COUNTS[changes.length] ?? `${changes.length} changes`}`,
    ...changes.flatMap(changeLines).map(indented),
    LEGEND,
  ].join('\n');
}

/** A line of a paper, what stands there instead, and marks below what is other. */
export const changeLines = (change: LineChange): string[] => [
  `paper  ${change.paper}`,
  `here   ${change.here}`,
  `       ${marked(change)}`,
  ...(change.cause ? [`cause  ${change.cause}`] : []),
];

/** Marks what is other in the second line. */
function marked({ paper, here }: LineChange): string {
  let from = 0;
  while (from < here.length && paper[from] === here[from]) from++;
  let end = 0;
  while (end < Math.min(paper.length, here.length) - from && paper.at(-1 - end) === here.at(-1 - end)) end++;
  return ' '.repeat(from) + '^'.repeat(Math.max(1, here.length - end - from));
}
