import { made, number } from '../../language/syntax/astBuilders.js';
import { BIG, parts, shape, type Tree } from '../../language/syntax/tree.js';

/** A term of what is minimized over u, with its factor: c*f(u), <c*g, u>, or c*|u - x|^2. */
export interface TermOfSum {
  readonly is: 'function' | 'slope' | 'square';
  /** f(u), g, or x. */
  readonly of: Tree;
  readonly by: Tree;
  /** What the index of l_j(u) runs over: j <= k. */
  readonly over?: Tree;
}

/** What argmin_u (...) adds up, without what does not depend on u; nothing where it is more than such terms. */
export function termsToMinimize({ args: [sum], index: [u] = [] }: Tree): readonly TermOfSum[] | undefined {
  return u && termsIn(sum, u, number(1));
}

const isSame = (a: Tree, b: Tree): boolean => shape(a) === shape(b);
const speaksOf = (tree: Tree, u: Tree): boolean => parts(tree).some((part) => isSame(part, u));

function termsIn(tree: Tree, u: Tree, by: Tree): readonly TermOfSum[] | undefined {
  const { is, args, index } = tree;
  const [a, b] = args;
  if (!speaksOf(tree, u)) return [];
  switch (is) {
    case '+':
    case '-': {
      const [left, right] = [termsIn(a, u, by), termsIn(b, u, is === '+' ? by : made('negative', by))];
      return left && right && [...left, ...right];
    }
    case 'negative':
      return termsIn(a, u, made('negative', by));
    case '*':
      return speaksOf(a, u) ? termsIn(a, u, made('*', by, b)) : termsIn(b, u, made('*', by, a));
    case '/':
      return speaksOf(b, u) ? undefined : termsIn(a, u, made('/', by, b));
    case 'call':
      return args.length === 1 && isSame(a, u) ? [{ is: 'function', of: tree, by }] : undefined;
    case 'inner': {
      const [slope, at] = speaksOf(a, u) ? [b, a] : [a, b];
      return !speaksOf(slope, u) && isMoved(at, u) ? [{ is: 'slope', of: slope, by }] : undefined;
    }
    case '^': {
      const [difference] = a.is === 'length' && b.name === '2' ? a.args : [];
      const [from, to] = difference?.is === '-' ? difference.args : [];
      const center = from && isSame(from, u) ? to : to && isSame(to, u) ? from : undefined;
      return center && !speaksOf(center, u) ? [{ is: 'square', of: center, by }] : undefined;
    }
    default: {
      const terms = BIG.has(is) && is === 'sum' && index ? termsIn(a, u, by) : undefined;
      return terms?.length === 1 && terms[0].is === 'function' ? [{ ...terms[0], over: index![0] }] : undefined;
    }
  }
}

/** u, u - x, and u + x */
const isMoved = (tree: Tree, u: Tree): boolean =>
  isSame(tree, u) || (/^[-+]$/.test(tree.is) && isSame(tree.args[0], u) && !speaksOf(tree.args[1], u));
