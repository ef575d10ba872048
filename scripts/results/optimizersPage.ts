/** Formats the verdicts on the recorded optimizers as the page real-optimizers.md. */

import { readFileSync } from 'node:fs';
import type { OptimizerRecording, OptimizerVerdict } from '../../src/diagnostics/optimizers/examine.js';
import { namedOptimizer } from '../../src/diagnostics/optimizers/referenceUpdateRules.js';
import { changeLines, smallestText } from '../../src/format/optimizer.js';

const LIBRARIES: Readonly<Record<string, string>> = {
  torch: 'PyTorch',
  optax: 'Optax',
  timm: 'timm',
  tfjs: 'TensorFlow.js',
};

const INTRODUCTION = `This page compares the optimizers of well-known libraries with the published algorithms. \`boundlab optimizer\` treats each one as a black box: it
supplies gradients, and edits the published update rule until it reproduces the updates. A difference is not necessarily a bug: many are
deliberate, and some improve on the paper. You can [test your own optimizer](../how-to/test-an-optimizer.md) in the same way.

Names such as \`tfjs.mjs#adam\` are the exports of \`test/diagnostics/optimizers/tfjs/tfjs.mjs\`, which calls \`tf.train.adam\` and the like.`;

const ADADELTA = `## Adadelta in TensorFlow.js

In version 4.22.0, Adadelta behaves as plain gradient descent. It divides by the average of the squared gradients from before the current step.
Both of its averages start at 0, so the first update equals the gradient. The two averages then stay equal, and their ratio is always 1.

To repeat this without boundlab, run \`npm install @tensorflow/tfjs-core@4.22.0 @tensorflow/tfjs-backend-cpu@4.22.0\`, save this script as
\`adadelta.mjs\`, and run it with Node:

\`\`\`js
${readFileSync(new URL('../../test/diagnostics/optimizers/tfjs/adadelta.mjs', import.meta.url), 'utf8')}\`\`\`

\`\`\`text
adadelta -0.5 -50.5 -46.5 -46.625
sgd -0.5 -50.5 -46.5 -46.625
\`\`\``;

const REPEAT = `## Repeat a run

Each difference comes with a run of one weight and a few gradients. In PyTorch and timm:

\`\`\`python
x = torch.nn.Parameter(torch.zeros(1, dtype=torch.float64))  # or ones
optimizer = torch.optim.NAdam([x], lr=0.002)
for gradient in [1]:
    x.grad = torch.full_like(x, gradient)
    optimizer.step()
print(x.item())
\`\`\`

In Optax:

\`\`\`python
x, optimizer = jnp.zeros(1), optax.adan(0.001, eps_root=0.0)
state = optimizer.init(x)
for gradient in [1, -1]:
    updates, state = optimizer.update(jnp.full(1, gradient), state, x)
    x = x + updates
print(x)
\`\`\``;

/** Returns the Markdown of the page. */
export function optimizersPage(recordings: readonly OptimizerRecording[], all: readonly OptimizerVerdict[]): string {
  const same = all.filter(({ verdict }) => verdict === 'same');
  const changed = all.filter(({ changes }) => changes.length > 0);
  const remaining = all.filter(({ verdict, changes }) => verdict === 'differs' && changes.length === 0);
  const others = remaining.filter((one) => one.identifiedAs !== one.expectedOptimizer);
  const unexplained = remaining.filter((one) => one.identifiedAs === one.expectedOptimizer);
  const counts = [
    ['Matches the paper', same.length],
    [
      'Of these, with other default hyperparameters',
      same.filter(({ nonDefaultSettings }) => nonDefaultSettings.length > 0).length,
    ],
    ['Matches another form of the method', others.length],
    ['Matches the paper after a few changes', changed.length],
    ['Differs in a way that is not explained', unexplained.length],
  ] as const;
  return `${[
    '# Library optimizers compared with their papers',
    INTRODUCTION,
    `${versions(recordings)}: ${all.length} optimizers, each with its default settings unless its expression gives others.`,
    table(
      ['Result', 'Optimizers'],
      counts.map(([result, count]) => [result, String(count)]),
    ),
    '## The paper with changes',
    '`x+` is the next iterate, `g(x)` the gradient, and `k` the number of completed steps.',
    ...groupByChanges(changed).map(section),
    '## Another form of the method',
    table(
      ['Optimizer', 'Named after', 'Matches', 'Example'],
      others.map((one) => [code(one.optimizer), expectedTitle(one), one.title!, example(one)]),
    ),
    '## Not explained',
    table(
      ['Optimizer', 'Compared with', 'Example'],
      unexplained.map((one) => [code(one.optimizer), expectedTitle(one), example(one)]),
    ),
    '## Matches the paper',
    table(
      ['Optimizer', 'Method', 'Notes'],
      same.map((one) => [code(one.optimizer), one.title!, notes(one).join('; ')]),
    ),
    '## Failed robustness checks',
    table(
      ['Optimizer', 'Finding'],
      all.flatMap((one) => one.diagnostics.map((text) => [code(one.optimizer), text])),
    ),
    ADADELTA,
    REPEAT,
  ].join('\n\n')}\n`;
}

const code = (text: string): string => `\`${text}\``;
const expectedTitle = ({ expectedOptimizer }: OptimizerVerdict): string => namedOptimizer(expectedOptimizer!).title;

/** Describes the smallest run that shows the difference. */
function example(verdict: OptimizerVerdict): string {
  const { counterexample, matrix } = verdict;
  if (matrix) return 'No known variant reproduces its updates of matrices.';
  return counterexample
    ? `F${smallestText(counterexample, expectedTitle(verdict)).slice(1)}.`
    : 'Short runs with one weight and integer gradients do not show the difference.';
}

function versions(recordings: readonly OptimizerRecording[]): string {
  const all = new Set(recordings.flatMap(({ library = '' }) => library.split(', ').filter(Boolean)));
  const named = [...all].map((one) => one.replace(/^\w+/, (name) => LIBRARIES[name] ?? name));
  return named.join(', ').replace(/, ([^,]*)$/, ' and $1');
}

const notes = ({ nonDefaultSettings, settings, identifiedAs, matrix }: OptimizerVerdict): string[] => [
  ...(matrix?.features ?? []),
  ...(matrix?.isBfloat16 ? ['compared to the accuracy of bfloat16'] : []),
  ...nonDefaultSettings.map(
    (name) => `${name} = ${settings[name]}, usually ${namedOptimizer(identifiedAs!).settings[name]}`,
  ),
];

/** Optimizers of several libraries may differ from the paper in the same way. */
function groupByChanges(all: readonly OptimizerVerdict[]): OptimizerVerdict[][] {
  const groups = new Map<string, OptimizerVerdict[]>();
  for (const one of all) {
    const key = JSON.stringify([one.identifiedAs, one.changes, example(one)]);
    groups.set(key, [...(groups.get(key) ?? []), one]);
  }
  return [...groups.values()];
}

function section(group: readonly OptimizerVerdict[]): string {
  const [first] = group;
  const { title, source, settings: defaults } = namedOptimizer(first.changedFrom ?? first.identifiedAs!);
  const added = Object.entries(first.settings).flatMap(([name, value]) =>
    name in defaults ? [] : `Here ${name} = ${value}.`,
  );
  const equivalent = first.changedFrom ? [`The result equals ${first.title}.`] : [];
  return [
    `### ${group.map(({ optimizer }) => code(optimizer)).join(', ')}`,
    `Differs from ${title} (${source}) in`,
    `\`\`\`text\n${first.changes.flatMap(changeLines).join('\n')}\n\`\`\``,
    [...added, ...equivalent, example(first)].join(' '),
  ].join('\n\n');
}

/** Formats a Markdown table with aligned columns. */
function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = header.map((_, i) => Math.max(3, ...[header, ...rows].map((cells) => cells[i].length)));
  const line = (cells: readonly string[]): string => `| ${cells.map((one, i) => one.padEnd(widths[i])).join(' | ')} |`;
  return [line(header), line(widths.map((width) => '-'.repeat(width))), ...rows.map(line)].join('\n');
}
