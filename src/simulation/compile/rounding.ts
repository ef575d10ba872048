import { made, number } from '../../language/syntax/astBuilders.js';
import { BIG, type Tree } from '../../language/syntax/tree.js';
import { atNow, isOverSteps, stepLetterOf } from './aggregates.js';

/**
 * What a value is off by, in units in the last place: each operation passes on what its parts are off by as its derivative says, and
 * rounds its own result.
 */
export function roundingOf(tree: Tree, isVector: (tree: Tree) => boolean): Tree {
  const size = (one: Tree): Tree => (one.is === 'number' || one.is === 'length' ? one : made('length', one));
  const plus = (a: Tree, b: Tree): Tree => (isZero(a) ? b : isZero(b) ? a : made('+', a, b));
  const times = (a: Tree, b: Tree): Tree => (isZero(a) || isZero(b) ? number(0) : made('*', a, b));
  const off = (one: Tree): Tree => {
    const { is, args, name = '', mark } = one;
    const [a, b, c] = args;
    if (isOverSteps(one)) {
      // What was added up is about as large as what comes next.
      const now = atNow(a, stepLetterOf(one));
      return isVector(now) ? off(now) : plus(size(now), off(now));
    }
    if (isVector(one) && isMadeByEntry(one, isVector)) return size(one);
    if (BIG.has(is)) return { ...one, is: is === 'min' ? 'max' : is, args: [off(a)] };
    switch (is) {
      case 'E':
        return { ...one, args: [off(a)] };
      case 'number':
        return number(0);
      case 'name':
        // What a method moves was rounded where it was as large as at the start.
        return isVector(one) && mark !== '*' && mark !== '0' ? plus(size(one), size(START)) : size(one);
      case '+':
      case '-':
        return plus(off(a), off(b));
      case 'negative':
      case 'length':
        return off(a);
      case '*':
      case 'inner':
        return plus(times(off(a), size(b)), times(size(a), off(b)));
      case '/':
        return made('/', plus(off(a), times(size(one), off(b))), size(b));
      case '^':
        return times(times(b, b.name === '2' ? size(a) : size(made('^', a, made('-', b, number(1))))), off(a));
      case 'if':
        return made('if', off(a), b, off(c));
      case 'call':
        if (name === 'abs') return off(a);
        if (name === 'sqrt')
          return made('if', made('/', off(a), times(number(2), one)), made('>', a, number(0)), number(0));
        if (name === 'f') return plus(size(one), times(size({ ...one, is: 'gradient' }), off(a)));
        return size(one);
      default:
        return size(one);
    }
  };
  return off(tree);
}

/** Roots and quotients of vectors, and what a Hessian makes of them. */
function isMadeByEntry({ is, args, name = '' }: Tree, isVector: (tree: Tree) => boolean): boolean {
  if (is === 'call' || is === '^') return !/^(g|d|A|B|C|T|prox|proj|lmo|steepest)$/.test(name);
  const [a, b] = args;
  if (is === '*') return a.is === 'hessian' || a.args[0]?.is === 'hessian' || (isVector(a) && isVector(b));
  return is === '/' && isVector(b);
}

const START: Tree = { is: 'name', name: 'x', mark: '0', args: [], from: 0, to: 0 };
const isZero = ({ is, name }: Tree): boolean => is === 'number' && Number(name) === 0;
