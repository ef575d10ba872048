import { under } from '../../common/suggestions.js';
import { isPlace } from '../../language/untyped/nameResolution.js';
import type { Line, Tree } from '../../language/untyped/tree.js';
import { float64 } from '../../numerics/arithmetic.js';
import type { MatrixShape } from '../../numerics/spaces/blocks.js';
import { applyEntry } from '../../simulation/compile/entries.js';
import { FORMATS, roundedTo } from './floatPrecision.js';

/** A run whose gradients are decided beforehand, whatever the weights are. */
export interface OpenRun {
  readonly start: readonly number[];
  readonly gradients: readonly (readonly number[])[];
  /** The shape of the weights, which are listed row by row. Default: a vector. */
  readonly shape?: MatrixShape;
}

/** The weights after each step. */
export type RunWeights = readonly (readonly number[])[];

/** What a line sets: m+ = ..., d = ..., r0 = ... */
export type SetLine = Extract<Line, { is: 'set' }> & {
  /** For an edited line, the programming error that the edit describes. */
  readonly cause?: string;
};

/** An optimizer as lines of mathematics, with numbers for their letters. */
export interface OptimizerText {
  readonly lines: readonly SetLine[];
  readonly settings: Readonly<Record<string, number>>;
  /** What stands in the place of the gradient. */
  readonly gradient?: Tree;
  /** What lr is in each of so many first steps of a text, where it changes. */
  readonly rates?: (text: OptimizerText, steps: number) => readonly number[];
}

type Value = number | readonly number[];
/** What is known in a step, by mark and name. */
type Known = Readonly<Record<'' | '+' | '-' | '0', Record<string, Value>>>;

export const isGradient = ({ is, name }: Tree): boolean => is === 'gradient' || (is === 'call' && name === 'g');

/**
 * The weights after each step of an open run.
 *
 * The engine compiles a method in a millisecond and runs it fast. Here tens of thousands of texts are tried, of which most part
 * from the program in their first step, so they are read as they run.
 *
 * @param until  ends the run early where it is true of the weights after step k
 * @param led    weights from which steps go on, whatever those before have come to
 */
export function openRun(
  text: OptimizerText,
  { start, gradients }: OpenRun,
  until?: (x: readonly number[], k: number) => boolean,
  led?: RunWeights,
): RunWeights {
  const { lines, settings, gradient } = text;
  const rates = text.rates?.(text, gradients.length);
  const now: Record<string, Value> = { ...settings, x: start };
  const known: Known = { '': now, '+': {}, '-': {}, '0': { x: start } };
  const first = lines.filter(({ what }) => what.mark === '0');
  const steps = first.length === 0 ? lines : lines.filter(({ what }) => what.mark !== '0');
  const kept = steps.flatMap(({ what }) => (what.mark === '+' ? what.name! : []));
  for (const name of kept) now[name] ??= isPlace(name) ? start : 0;
  for (const { what, value } of first) now[what.name!] = evaluated(value, known);
  for (const name of kept) known['-'][name] = now[name];
  const seen: (readonly number[])[] = [];
  for (let k = 0; k < gradients.length; k++) {
    now.k = k;
    if (rates) now.lr = rates[k];
    now[GRADIENT] = gradients[k];
    if (gradient) {
      now[TOTAL] = byEntry(operation('+'), gradients[k], now[TOTAL] ?? 0);
      now[GRADIENT] = evaluated(gradient, known);
    }
    for (const { what, value } of steps) known[(what.mark ?? '') as ''][what.name!] = evaluated(value, known);
    for (const name of kept) {
      known['-'][name] = now[name];
      now[name] = known['+'][name];
    }
    const x = now.x as readonly number[];
    seen.push(x);
    if (until?.(x, k)) break;
    if (led) now.x = led[k];
  }
  return seen;
}

/** Under what the gradient of the step is known. */
const GRADIENT = '∇';
/** And all gradients so far, as a sum over steps says it. */
const TOTAL = 'Σ';

function evaluated(tree: Tree, known: Known): Value {
  const { is, args, name = '', mark = '' } = tree;
  const [a, b, c] = args;
  switch (is) {
    case 'number':
      return Number(name);
    case 'name':
      return known[(mark === 'k' ? '' : mark) as ''][name];
    case 'if':
      return evaluated(evaluated(b, known) ? a : c, known);
    case 'length':
      return Math.hypot(...[evaluated(a, known)].flat());
    case 'inner':
      return [byEntry(operation('*'), evaluated(a, known), evaluated(b, known))].flat().reduce((x, y) => x + y);
    case 'sum':
      return known[''][TOTAL];
    case 'gradient':
      return known[''][GRADIENT];
    case 'call':
      if (name === 'g') return known[''][GRADIENT];
      return args.length === 1
        ? byEntry(operation(name), evaluated(a, known), 0)
        : args.map((arg) => evaluated(arg, known)).reduce((x, y) => byEntry(operation(name), x, y));
    default:
      return byEntry(operation(is), evaluated(a, known), b ? evaluated(b, known) : 0);
  }
}

type Operation = (a: number, b: number) => number;
const operations = new Map<string, Operation>();

/** An operation of the language on numbers. */
function operation(name: string): Operation {
  let known = operations.get(name);
  if (known) return known;
  const format = under(FORMATS, name);
  known = format ? (a) => roundedTo(format, a) : (a, b) => applyEntry(name, float64, a, b);
  operations.set(name, known);
  return known;
}

/** An operation on numbers, entry by entry where one of them is a vector, or both are. */
function byEntry(apply: Operation, a: Value, b: Value): Value {
  if (typeof a === 'object')
    return typeof b === 'object' ? a.map((ai, i) => apply(ai, b[i])) : a.map((ai) => apply(ai, b));
  return typeof b === 'object' ? b.map((bi) => apply(a, bi)) : apply(a, b);
}
