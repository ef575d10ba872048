import { called, letter, made, number } from '../../language/untyped/astBuilders.js';
import { textOf } from '../../language/untyped/printer.js';
import { replaced, shape, type Tree } from '../../language/untyped/tree.js';
import { editedLines } from './edits.js';
import { treated } from './gradientTransforms.js';
import type { OptimizerText, SetLine } from './openRun.js';
import { stateBugs } from './stateBugs.js';

/** Values that settings often have, or are mistaken for. */
const USUAL = [0, 0.5, 0.9, 0.95, 0.98, 0.99, 0.995, 0.999, 0.9999, 1, 0.1, 0.01, 0.001, 1e-4, 1e-5, 1e-6, 1e-7, 1e-8];
const TINY = [1e-10, 1e-12, 1e-15, 1e-16];
const DECAYS = [0.01, 1e-4, 0.1, 0.001];

const gradient = called('g', letter('x'));

/** Every text one change away: another setting, beginning or line, and what is done to gradients or weights beside. */
export function* neighbours(text: OptimizerText): Generator<OptimizerText> {
  const { lines, settings } = text;
  for (const [name, now] of Object.entries(settings))
    for (const value of new Set([...USUAL, ...TINY, 2 * now, now / 2, 10 * now, now / 10]))
      if (value !== now) yield { ...text, settings: { ...settings, [name]: value } };
  yield* stateBugs(text);
  yield* treated(text);
  if (!text.gradient) for (const other of gradients(settings)) yield { ...text, gradient: other };
  yield* decayed(text);
  yield* begun(text);
  for (const { at, by } of editedLines(text)) yield { ...text, lines: lines.with(at, by) };
}

/** The decay of an optimizer added to the gradient, and steps uphill. */
const gradients = (settings: OptimizerText['settings']): Tree[] => [
  ...('decay' in settings ? [made('+', gradient, made('*', letter('decay'), letter('x')))] : []),
  made('negative', gradient),
];

/** Weights that shrink beside the step, or before it. */
function* decayed(text: OptimizerText): Generator<OptimizerText> {
  const { lines, settings } = text;
  const at = lines.findIndex(({ what }) => what.name === 'x');
  const line = lines[at];
  const by = (value: Tree): OptimizerText => ({ ...text, lines: lines.with(at, { ...line, value }) });
  const x = letter('x');
  if (!('decay' in settings))
    for (const decay of DECAYS) {
      const share = 'lr' in settings ? made('*', letter('lr'), number(decay)) : number(decay);
      yield by(made('-', line.value, made('*', share, x)));
    }
  // The second part of a sum sees the weights as the first has left them.
  const [first, second] = line.value.args;
  if (line.value.is !== '-') return;
  const seeing = replaced(second, (part) => (shape(part) === shape(x) ? first : undefined));
  if (seeing !== second) yield by(made('-', first, seeing));
}

/** Other beginnings of what is kept from step to step. */
function* begun(text: OptimizerText): Generator<OptimizerText> {
  const { lines, settings } = text;
  const names = new Set(lines.flatMap(({ what }) => (what.mark === '+' && what.name !== 'x' ? what.name! : [])));
  for (const { what } of lines) if (what.mark === '0') names.delete(what.name!);
  for (const value of [number(0.1), number(1), number(1e-6), ...('eps' in settings ? [letter('eps')] : [])]) {
    const first = [...names].map((name): SetLine => ({ is: 'set', what: { ...letter(name), mark: '0' }, value }));
    for (const one of first) yield { ...text, lines: [one, ...lines] };
    if (first.length > 1) yield { ...text, lines: [...first, ...lines] };
  }
}

/**
 * Texts with the same change at two places: who counts from 0 where the paper counts from 1 does so everywhere.
 *
 * @param all  texts one change away
 */
export function* twice(text: OptimizerText, all: readonly OptimizerText[]): Generator<OptimizerText> {
  const byKind = new Map<string, OptimizerText[]>();
  for (const one of all) {
    const at = one.lines.length === text.lines.length ? one.lines.findIndex((line, i) => line !== text.lines[i]) : -1;
    if (at < 0) continue;
    const kind = kindOf(text.lines[at].value, one.lines[at].value);
    const others = byKind.get(kind) ?? [];
    for (const other of others) {
      const values = text.lines.map(({ value }, i) => joined(value, one.lines[i].value, other.lines[i].value));
      if (values.every((value) => value !== undefined))
        yield { ...text, lines: text.lines.map((line, i) => ({ ...line, value: values[i]! })) };
    }
    byKind.set(kind, [...others, one]);
  }
}

/** A tree with the changes of two others, if they are at different places. */
function joined(tree: Tree, one: Tree, other: Tree): Tree | undefined {
  if (one === tree) return other;
  if (other === tree) return one;
  const isInside = (changed: Tree): boolean =>
    changed.is === tree.is && changed.name === tree.name && changed.args.length === tree.args.length;
  if (!isInside(one) || !isInside(other) || tree.args.length === 0) return undefined;
  const args = tree.args.map((arg, i) => joined(arg, one.args[i], other.args[i]));
  return args.every((arg) => arg !== undefined) ? { ...tree, args: args as Tree[] } : undefined;
}

function kindOf(before: Tree, after: Tree): string {
  const side = before.args.indexOf(after);
  if (side >= 0) return `${before.is} ${side}`;
  const isSame = before.is === after.is && before.name === after.name && before.args.length === after.args.length;
  const changed = isSame ? before.args.findIndex((arg, i) => arg !== after.args[i]) : -1;
  return changed < 0 ? `${textOf(before)} > ${textOf(after)}` : kindOf(before.args[changed], after.args[changed]);
}
