import { changeLines, smallestText } from '../src/api/format/optimizer.js';
import type { OptimizerRecording, OptimizerVerdict } from '../src/diagnostics/optimizers/examine.js';
import { OPTIMIZERS } from '../src/diagnostics/optimizers/optimizers.js';

const LIBRARIES: Readonly<Record<string, string>> = { torch: 'PyTorch', optax: 'Optax', timm: 'timm' };

const INTRODUCTION = `This page compares the optimizers of well-known libraries with the published algorithms. \`boundlab optimizer\` treats each one as a black box: it
supplies gradients, and edits the published update rule until it reproduces the updates. A difference is not necessarily a bug: many are
deliberate, and some improve on the paper. You can [test your own optimizer](how-to/test-an-optimizer.md) in the same way.`;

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
    moves, state = optimizer.update(jnp.full(1, gradient), state, x)
    x = x + moves
print(x)
\`\`\``;

/** What recorded optimizers do beside their papers, as a page. */
export function optimizersPage(recordings: readonly OptimizerRecording[], all: readonly OptimizerVerdict[]): string {
  const is = (wanted: (verdict: OptimizerVerdict) => boolean): OptimizerVerdict[] => all.filter(wanted);
  const same = is(({ verdict }) => verdict === 'same');
  const others = is(
    ({ verdict, changes, identifiedAs: is, expectedOptimizer: as }) =>
      verdict === 'differs' && changes.length === 0 && is !== as,
  );
  const changed = is(({ changes }) => changes.length > 0);
  const open = is(
    ({ verdict, changes, identifiedAs: is, expectedOptimizer: as }) =>
      verdict === 'differs' && changes.length === 0 && is === as,
  );
  const ownSettings = same.filter(({ own }) => own.length > 0);
  const rows = [
    ['the steps of the paper', same.length],
    ['of these with settings of their own', ownSettings.length],
    ['the steps of another form of the method', others.length],
    ['the paper with a few changes, which are named', changed.length],
    ['other steps, which no few changes explain', open.length],
  ] as const;
  return `${[
    '# Library optimizers compared with their papers',
    INTRODUCTION,
    `${versions(recordings)}: ${all.length} optimizers, each with its default settings unless its expression gives others.`,
    table(
      ['what they make', ''],
      rows.map(([what, count]) => [what, String(count)]),
    ),
    '## The paper with changes',
    '`x+` is x after the step, `g(x)` the gradient, `k` the number of steps before.',
    ...alike(changed).map(section),
    '## Another form of the method',
    table(
      ['optimizer', 'named after', 'makes the steps of', 'seen'],
      others.map((one) => [
        code(one.optimizer),
        titleOf(one.expectedOptimizer!),
        one.title!,
        seen(one, titleOf(one.expectedOptimizer!)),
      ]),
    ),
    '## Not explained',
    table(
      ['optimizer', 'held against', 'seen'],
      open.map((one) => [
        code(one.optimizer),
        titleOf(one.expectedOptimizer!),
        seen(one, titleOf(one.expectedOptimizer!)),
      ]),
    ),
    '## The steps of the paper',
    table(
      ['optimizer', 'is', 'besides'],
      same.map((one) => [code(one.optimizer), one.title!, [...ownText(one), ...one.diagnostics].join('; ')]),
    ),
    REPEAT,
  ].join('\n\n')}\n`;
}

const code = (text: string): string => `\`${text}\``;
const titleOf = (id: string): string => OPTIMIZERS[id].title;
/** What its smallest run shows, as a sentence. */
const seen = ({ counterexample: smallest }: OptimizerVerdict, title: string): string =>
  smallest ? `F${smallestText(smallest, title).slice(1)}.` : 'Runs of four steps are the same.';

function versions(recordings: readonly OptimizerRecording[]): string {
  const all = new Set(recordings.flatMap(({ library = '' }) => library.split(', ').filter(Boolean)));
  const named = [...all].map((one) => one.replace(/^\w+/, (name) => LIBRARIES[name] ?? name));
  return named.join(', ').replace(/, ([^,]*)$/, ' and $1');
}

const ownText = ({ own, settings, identifiedAs: is }: OptimizerVerdict): string[] =>
  own.map((name) => `${name} = ${settings[name]}, usually ${OPTIMIZERS[is!].settings[name]}`);

/** Optimizers of several libraries may differ in the same way. */
function alike(all: readonly OptimizerVerdict[]): OptimizerVerdict[][] {
  const groups = new Map<string, OptimizerVerdict[]>();
  for (const one of all) {
    const key = JSON.stringify([one.identifiedAs, one.changes]);
    groups.set(key, [...(groups.get(key) ?? []), one]);
  }
  return [...groups.values()];
}

function section(group: readonly OptimizerVerdict[]): string {
  const [{ title, source, changes }] = group;
  return [
    `### ${group.map(({ optimizer }) => code(optimizer)).join(', ')}`,
    `Differs from ${title} (${source}) in`,
    `\`\`\`text\n${changes.flatMap(changeLines).join('\n')}\n\`\`\``,
    [...added(group[0]), seen(group[0], title!)].join(' '),
  ].join('\n\n');
}

/** What numbers are that no paper has. */
const added = ({ settings, identifiedAs: is }: OptimizerVerdict): string[] =>
  Object.entries(settings)
    .filter(([name]) => !(name in OPTIMIZERS[is!].settings))
    .map(([name, value]) => `Here ${name} = ${value}.`);

/** Cells of a column are as wide as the widest. */
function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = header.map((_, i) => Math.max(3, ...[header, ...rows].map((cells) => cells[i].length)));
  const line = (cells: readonly string[]): string => `| ${cells.map((one, i) => one.padEnd(widths[i])).join(' | ')} |`;
  return [line(header), line(widths.map((width) => '-'.repeat(width))), ...rows.map(line)].join('\n');
}
