import { called, letter, made, number, power } from '../../language/untyped/astBuilders.js';
import type { Kind } from '../../language/untyped/kinds.js';
import { kindIn, namedIn } from '../../language/untyped/nameResolution.js';
import { parts, shape, type Tree } from '../../language/untyped/tree.js';
import { isGradient, type OptimizerText, type SetLine } from './openRun.js';

/** What a line may speak of, by kind. */
interface Words {
  readonly vector: readonly Tree[];
  readonly number: readonly Tree[];
  readonly kindOf: (tree: Tree) => Kind;
  /** What keeps a divisor from being 0. */
  readonly eps: Tree;
}

/** The gradient of a step. */
const GRADIENT: Tree = { ...called('g', letter('x')) };

/** Each line of a text with one change, in the place of the line. */
export function* editedLines({
  lines,
  settings,
}: OptimizerText): Generator<{ readonly at: number; readonly by: SetLine }> {
  const { kinds } = namedIn(lines);
  const kept = new Set(lines.flatMap(({ what }) => (what.mark ? what.name! : [])));
  const kindOf = (tree: Tree): Kind => kindIn(tree, kinds);
  const known: Tree[] = [...kept].map(letter);
  known.push(GRADIENT, ...(kept.has('x') ? [] : [letter('x')]));
  const numbers = [...Object.keys(settings).map(letter)];
  for (const [at, line] of lines.entries()) {
    const words: Words = {
      vector: known.filter((one) => kindOf(one) === 'vector'),
      number: [...numbers, ...known.filter((one) => kindOf(one) === 'number')],
      kindOf,
      eps: 'eps' in settings ? letter('eps') : number(1e-8),
    };
    const set = (value: Tree): { at: number; by: SetLine } => ({ at, by: { ...line, value } });
    for (const value of renamed(line.value, words)) yield set(value);
    for (const value of edits(line.value, words)) yield set(value);
    if (line.what.mark === '+' && line.what.name !== 'x' && kindOf(line.what) === 'vector')
      for (const first of [GRADIENT, power(GRADIENT, 2)])
        yield set(made('if', first, made('=', letter('k'), number(0)), line.value));
    if (line.what.mark !== '0') known.push(line.what);
  }
}

/** One name for another, wherever it stands in a line. */
function* renamed(tree: Tree, { vector, number }: Words): Generator<Tree> {
  const all = parts(tree);
  for (const some of [vector, number])
    for (const one of some) {
      const said = shape(one);
      if (all.filter((part) => shape(part) === said).length < 2) continue;
      for (const other of some) if (other !== one) yield exchanged(tree, said, other);
    }
}

function exchanged(tree: Tree, said: string, other: Tree): Tree {
  if (shape(tree) === said) return other;
  return tree.args.length > 0 ? { ...tree, args: tree.args.map((arg) => exchanged(arg, said, other)) } : tree;
}

/** Everything one edit away from a formula: what people write instead by mistake, or by choice. */
function* edits(tree: Tree, words: Words): Generator<Tree> {
  const { is, args, name = '', mark } = tree;
  const [a, b] = args;
  if (is === 'number') {
    const value = Number(name);
    for (const other of [value + 1, value - 1, 2 * value, value / 2]) if (other >= 0) yield number(other);
    return;
  }
  if (is === 'name' || isGradient(tree)) {
    if (name === 'k') yield made('+', tree, number(1));
    if (/^beta/.test(name)) yield made('-', number(1), tree);
    if (mark !== '0' && name !== 'k')
      for (const other of words[words.kindOf(tree)]) if (shape(other) !== shape(tree)) yield other;
    return;
  }
  if (/^[-+*/^]$/.test(is)) {
    yield a;
    if (is !== '^') yield b;
  }
  if (is === '+') yield* sums(tree);
  if (is === '-') {
    yield made('+', a, b);
    yield made('negative', b);
  }
  if (is === '*') yield made('/', a, b);
  if (is === '/') yield made('*', a, b);
  // Keras and TensorFlow.js guard a division with 1e-7.
  if (is === '/' && b.mark === '+') for (const eps of [words.eps, number(1e-7)]) yield made('/', a, made('+', b, eps));
  if (is === 'negative' || (is === 'call' && args.length === 1)) yield a;
  if (is === 'call' && name === 'sqrt' && a.is === '+') yield made('+', called('sqrt', a.args[0]), a.args[1]);
  if (is === 'if') yield* [a, args[2]];
  if (is === 'length')
    for (const least of [words.eps, number(1e-6)]) yield* [called('max', tree, least), made('+', tree, least)];
  if (is === 'call' && name === 'max' && args.length === 2) yield made('+', a, b);
  for (const [i, arg] of args.entries()) {
    const by = (other: Tree): Tree => ({ ...tree, args: args.with(i, other) });
    if (name === 'max' || name === 'sqrt') yield by(made('+', arg, words.eps));
    if (name === 'max' && words.kindOf(arg) === 'vector') yield by(number(0));
    for (const other of edits(arg, words)) yield by(other);
  }
}

/** sqrt(v) + eps and sqrt(v + eps); sqrt(v/c) + eps and (sqrt(v) + eps)/sqrt(c) */
function* sums({ args: [a, b] }: Tree): Generator<Tree> {
  yield made('-', a, b);
  if (b.name === 'eps') yield called('max', a, b);
  if (a.is !== 'call' || a.name !== 'sqrt') return;
  const [under] = a.args;
  yield called('sqrt', made('+', under, b));
  yield called('sqrt', made('+', under, power(b, 2)));
  if (under.is === '/') yield made('/', made('+', called('sqrt', under.args[0]), b), called('sqrt', under.args[1]));
}
