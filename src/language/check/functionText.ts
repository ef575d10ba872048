import type { Unread } from '../syntax/syntaxError.js';
import { BIG, parts, replaced, type Tree } from '../syntax/tree.js';
import { expectLowerLimit, INNER_PRODUCT, isRaisedToT } from './ambiguity.js';
import { Entries } from './entries.js';
import { exponentOf, runningIn, type Shapes } from './entryShapes.js';

/** A function of x as a text says it: 'log(1 + exp(-x))', 'sum_i lambda_i*x_i^2/2', '|x - c|^2', 'x_1^2*x_2'. */
export interface FunctionText {
  /** Coordinates of x; missing where the text does for any number of them. */
  readonly dim?: number;
  /** Letters that have an entry for each coordinate: lambda of lambda_i, c of |x - c|. */
  readonly lists: ReadonlySet<string>;
  /** Other letters. */
  readonly numbers: ReadonlySet<string>;
  /** The largest coordinate that is named by its number: 2 of x_1*x_2. */
  readonly largestCoordinate: number;
  readonly entries: Entries;
  /** The function, or something else of its letters, as a formula of numbers in x1, x2, lambda1, lambda2, ... */
  inNumbers(tree: Tree, dim: number): Tree;
}

const isCoordinate = (name: string): boolean => /^x\d+$/.test(name);
const isKnown = (name: string): boolean => name === 'x' || isCoordinate(name) || /^(d|pi|Infinity)$/.test(name);

/**
 * @param isLong  whether x may have more coordinates than are named
 * @param vectors  parameters that are declared with an entry for each coordinate
 */
export function functionText(
  tree: Tree,
  refuse: Unread,
  isLong = false,
  vectors: readonly string[] = [],
): FunctionText {
  for (const part of parts(tree)) {
    if (part.is === 'name' && part.mark)
      refuse(
        'a function of x and of parameters',
        part,
        'Give a constant a name of its own, such as c; coordinates are x_1 to x_d.',
      );
    expectLowerLimit(part, refuse);
    if (isRaisedToT(part)) refuse('no ^T in a function', part, `${INNER_PRODUCT} A power is a^(T).`);
  }
  const isOfOne = hasPlain(tree);
  // Of one coordinate x is the first.
  const told = (one: Tree): Tree =>
    isOfOne ? replaced(one, (part) => (isX(part) ? { ...part, name: 'x1' } : undefined)) : one;
  const lists = listsIn(tree, isOfOne, vectors);
  const numbers = numbersIn(tree, new Set()).filter((name) => !lists.has(name));
  const shapes: Shapes = new Map(['x', ...lists].map((name) => [name, ['d']]));
  const entries = new Entries(shapes, refuse);
  const dim = isOfOne ? 1 : (!isLong && largestCoordinate(tree)) || undefined;
  const inNumbers = (one: Tree, d: number): Tree => entries.number(told(one), { d });
  // What is no formula is said at once.
  inNumbers(tree, dim ?? 2);
  return { dim, lists, numbers: new Set(numbers), largestCoordinate: largestCoordinate(tree), entries, inNumbers };
}

const isX = ({ is, name, index }: Tree): boolean => is === 'name' && name === 'x' && !index;

/** Whether x stands somewhere as a number: neither below a length or an inner product, nor with an index. */
function hasPlain(tree: Tree): boolean {
  const { is, args } = tree;
  return isX(tree) || (is !== 'name' && is !== 'length' && is !== 'inner' && args.some(hasPlain));
}

/** 2 of x_1*x_2. */
function largestCoordinate({ is, args, name = '' }: Tree): number {
  const own = is === 'name' && isCoordinate(name) ? Number(name.slice(1)) : 0;
  return Math.max(own, ...args.map(largestCoordinate));
}

/** Symbols that are declared as vectors, have an index, or are added to or paired with a vector. */
function listsIn(whole: Tree, isOfOne: boolean, declared: readonly string[]): Set<string> {
  const names = parts(whole).filter(({ is, name }) => is === 'name' && name !== 'x' && !isCoordinate(name!));
  const lists = new Set(
    names.flatMap(({ name, index }) => (index || (!isOfOne && declared.includes(name!)) ? name! : [])),
  );
  const isList = ({ is, args, name = '', index }: Tree): boolean =>
    is === 'name'
      ? !index && (name === 'x' || lists.has(name))
      : is !== 'length' && is !== 'inner' && args.some(isList);
  const look = (tree: Tree, isVector: boolean): void => {
    const { is, args, name = '' } = tree;
    const [a, b] = args;
    if (is === 'name' && isVector && !isKnown(name)) lists.add(name);
    if (!isOfOne && (is === 'length' || is === 'inner'))
      for (const arg of args) look(arg, is === 'inner' || isList(arg));
    else if (isVector && (is === '*' || is === '/')) {
      const isFirst = isList(a) || (is === '/' && !isList(b));
      look(a, isFirst);
      look(b, !isFirst);
    } else for (const arg of args) look(arg, isVector && /^([+-]|negative)$/.test(is));
  };
  // |b - c| is a norm once another term shows that c is a vector.
  for (let count = -1; count < lists.size; look(whole, false)) count = lists.size;
  return lists;
}

function numbersIn({ is, args, name = '', index, ...tree }: Tree, running: ReadonlySet<string>): string[] {
  const own = BIG.has(is) ? new Set([...running, runningIn({ is, args, index, ...tree }).name!]) : running;
  const isOpen = is === 'name' && !index && !isKnown(name) && !own.has(name);
  // p of |x|_p
  const isExponent = is === 'length' && name !== 'inf' && exponentOf({ ...tree, is, args, name })?.is === 'name';
  return [
    ...(isOpen || (isExponent && !isKnown(name) && !own.has(name)) ? [name] : []),
    ...args.flatMap((arg) => numbersIn(arg, own)),
  ];
}
