/** Checks that the default initial value of a state variable, which follows from its name, agrees with its use. */

import type { Unread } from '../../language/syntax/syntaxError.js';
import { BIG, type Line, shape, type Tree } from '../../language/syntax/tree.js';
import { isPlace, keyOf, kindIn, type Named } from './nameResolution.js';

type Assignment = Extract<Line, { is: 'set' }>;

/** All subsets of the state variables are compared, so their number is limited. */
const MAX_STATES = 12;

/** @throws FormulaError for a state variable that needs a line with its initial value */
export function validateInitialValues(
  assignments: readonly Assignment[],
  lines: readonly Line[],
  { kinds }: Named,
  reject: Unread,
): void {
  const targets = lines.flatMap((line) => (line.is === 'any' ? line.names : line.is === 'set' ? line.what : []));
  const initialized = new Set(targets.filter(({ mark }) => mark === '0').map(keyOf));
  const rejectState = (state: Tree, reason: string): never => {
    const initial = `${state.name}${state.index ? '_i' : ''}0`;
    const hint = `${reason} Add a line such as ${initial} = 0 or ${initial} = x0.`;
    return reject(`an initial value of ${state.name}`, state, hint);
  };
  const updates = assignments.filter(({ what }) => what.mark === '+' && what.name !== 'x');
  for (const { what, value } of updates) {
    const key = keyOf(what);
    const isOnlyUpdate = updates.filter((line) => keyOf(line.what) === key).length === 1;
    if (
      !initialized.has(key) &&
      isOnlyUpdate &&
      kinds.get(key) === 'number' &&
      scalarValue(value, new Map([[key, 0]])) === 0
    )
      rejectState(what, 'It would start at 0 and stay there.');
  }

  const states = vectorStates(assignments, kinds).filter(({ name }) => name !== 'x');
  const defaults = states.filter((state) => !initialized.has(keyOf(state)));
  if (defaults.length === 0) return;
  if (states.length > MAX_STATES) rejectState(defaults[0], 'The method has many state variables.');
  for (const points of likeliestPoints(assignments, kinds, states)) {
    const state = defaults.find((one) => points.has(keyOf(one)) !== isPlace(keyOf(one)));
    if (!state) continue;
    const [start, use] = isPlace(keyOf(state)) ? ['x0', 'a point'] : ['0', 'a direction'];
    rejectState(state, `A variable with this name starts at ${start}, but it is not clearly used as ${use}.`);
  }
}

/** Returns the state variable that is used as a point, if there is exactly one. */
export function soleIterate(assignments: readonly Assignment[], { kinds }: Named): Tree | undefined {
  const states = vectorStates(assignments, kinds);
  if (states.length <= 1) return states[0];
  if (states.length > MAX_STATES) return undefined;
  const [points, ...others] = likeliestPoints(assignments, kinds, states);
  return others.length === 0 && points.size === 1 ? states.find((state) => points.has(keyOf(state))) : undefined;
}

function vectorStates(assignments: readonly Assignment[], kinds: Named['kinds']): Tree[] {
  const states = assignments.filter(({ what }) => what.mark === '+' && kinds.get(keyOf(what)) === 'vector');
  return [...new Map(states.map(({ what }) => [keyOf(what), what])).values()];
}

/** Returns the sets of state variables that, taken as points, make the update rule closest to translation equivariant. */
function likeliestPoints(
  assignments: readonly Assignment[],
  kinds: Named['kinds'],
  states: readonly Tree[],
): Set<string>[] {
  const keys = states.map(keyOf);
  const subsets = Array.from(
    { length: 2 ** keys.length },
    (_, bits) => new Set(keys.filter((_, i) => (bits >> i) & 1)),
  );
  const counts = subsets.map((points) => countMismatches(assignments, kinds, points));
  const least = Math.min(...counts);
  return subsets.filter((_, i) => counts[i] === least);
}

/** Oracles that map a point to a direction or a value, and oracles that map a point to a point. */
const AT_POINT = new Set(['f', 'h', 'l', 'g', 'd', 'A', 'B']);
const TO_POINT = new Set(['prox', 'proj', 'T']);

/**
 * Moving the origin by c moves a point by c and a direction by 0: their weights are 1 and 0. Counts the assignments and
 * arguments whose weight is not the expected one.
 */
function countMismatches(
  assignments: readonly Assignment[],
  kinds: Named['kinds'],
  points: ReadonlySet<string>,
): number {
  const weights = new Map([...points, 'x', 'x_i'].map((key) => [key, 1]));
  const scalars = new Map<string, number>();
  let mismatches = 0;
  const isVector = (tree: Tree): boolean => kindIn(tree, kinds) === 'vector';
  const compare = (actual: number, expected: number): void => {
    if (!(Math.abs(actual - expected) < 1e-9)) mismatches++;
  };
  const weightOf = (tree: Tree): number => {
    const { is, name = '', args } = tree;
    const [a, b] = args;
    if (is === 'name') return weights.get(keyOf(tree)) ?? 0;
    if (is === '+' || is === '-') return weightOf(a) + (is === '+' ? 1 : -1) * weightOf(b);
    if (is === 'negative') return -weightOf(a);
    if (is === '*' && !isVector(a)) return weightOf(a) + scalarValue(a, scalars) * weightOf(b);
    if (is === '*' && !isVector(b)) return weightOf(b) + scalarValue(b, scalars) * weightOf(a);
    if (is === '/' && !isVector(b)) return weightOf(b) + weightOf(a) / scalarValue(b, scalars);
    if (is === 'argmin') return Number(isVector(tree));
    if (BIG.has(is)) return weightOf(a);
    if (is === 'if') {
      const weight = weightOf(a);
      compare(weightOf(args[2]), weight);
      return weight;
    }
    const isOracle =
      is === 'gradient' || is === 'hessian' || (is === 'call' && (AT_POINT.has(name) || TO_POINT.has(name)));
    for (const arg of args) compare(weightOf(arg), Number(isOracle && isVector(arg)));
    return Number(is === 'call' && (TO_POINT.has(name) || name === 'lmo'));
  };
  for (const { what, value } of assignments) {
    const [key, weight] = [keyOf(what), weightOf(value)];
    if (kinds.get(key) === 'number') {
      if (!what.mark) scalars.set(key, scalarValue(value, scalars));
    } else if (what.mark === '+') compare(weight, weights.get(key) ?? 0);
    else if (!what.mark) weights.set(key, weight);
  }
  return mismatches;
}

/** Evaluates arithmetic. Any other subexpression gets a generic value in (0.1, 0.9) that depends only on its form. */
function scalarValue(tree: Tree, scalars: ReadonlyMap<string, number>): number {
  const { is, name, mark, index, args } = tree;
  if (is === 'number') return Number(name);
  // The rows of a mixing matrix sum to 1.
  if (is === 'name' && name === 'W' && index) return 1;
  if (is === 'name' && !mark && scalars.has(keyOf(tree))) return scalars.get(keyOf(tree))!;
  const [a, b] = args.map((arg) => scalarValue(arg, scalars));
  if (is === 'negative') return -a;
  if (is === '+') return a + b;
  if (is === '-') return a - b;
  if (is === '*') return a * b;
  if (is === '/') return a / b;
  const hash = [...shape(tree)].reduce((sum, character) => (sum * 7919 + character.charCodeAt(0)) % 1000003, 0);
  return 0.1 + 0.8 * Math.abs(Math.sin(hash));
}
