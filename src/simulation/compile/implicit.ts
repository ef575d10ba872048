import { number } from '../../language/syntax/astBuilders.js';
import { parts, shape, type Tree } from '../../language/syntax/tree.js';

/**
 * What an equation says of the name on its left, which stands on the right as well: x+ = x - eta*∇h(x+) is a proximal step.
 * Others are left as they are.
 */
export function solved(what: Tree, value: Tree): Tree {
  if (value.is === 'argmin') return minimized(value) ?? value;
  if (what.mark !== '+' || !parts(value).some((part) => isSame(part, what))) return value;
  const [rest, implicit] = split(value, what);
  if (!rest || !implicit) return value;
  const [gradient, length] = factorsOf(implicit, what);
  return gradient ? proximal(functionOf(gradient), length, rest) : value;
}

const isSame = (a: Tree, b: Tree): boolean => shape(a) === shape(b);
const speaksOf = (tree: Tree, what: Tree): boolean => parts(tree).some((part) => isSame(part, what));

/** a - c*∇h(x+) + b is a + b, and c*∇h(x+). */
function split(tree: Tree, what: Tree): [rest?: Tree, implicit?: Tree] {
  const { is, args } = tree;
  const [a, b] = args;
  if (is === '-' && !speaksOf(a, what) && !isSum(b)) return [a, b];
  if ((is !== '+' && is !== '-') || speaksOf(b, what)) return [];
  const [rest, implicit] = split(a, what);
  return rest ? [{ ...tree, args: [rest, b] }, implicit] : [];
}

const isSum = ({ is }: Tree): boolean => is === '+' || is === '-';

/** c and ∇h(x+) of c*∇h(x+) */
function factorsOf(tree: Tree, what: Tree): [gradient?: Tree, length?: Tree] {
  const isImplicit = ({ is, name = '', args }: Tree): boolean =>
    (is === 'gradient' || (is === 'call' && /^[AB]$/.test(name))) && args.length === 1 && isSame(args[0], what);
  if (isImplicit(tree)) return [tree];
  const [a, b] = tree.args;
  if (tree.is !== '*') return [];
  if (isImplicit(b) && !speaksOf(a, what)) return [b, a];
  return isImplicit(a) && !speaksOf(b, what) ? [a, b] : [];
}

/** The function that a gradient is of. */
const functionOf = ({ name, index, from, to }: Tree): Tree => ({
  is: 'name',
  name,
  args: [],
  from,
  to,
  ...(index && { index }),
});

function proximal(of: Tree, length: Tree | undefined, at: Tree): Tree {
  const { from, to } = at;
  const step: Tree = length ? { is: '*', args: [length, of], from, to } : of;
  return { is: 'call', name: 'prox', args: [step, at], from, to };
}

/** argmin_u (<g, u> + c*h(u) + |u - x|^2/(2*s)) is prox(c*s*h, x - s*g). */
function minimized({ args: [sum], index }: Tree): Tree | undefined {
  const [u] = index ?? [];
  const all = summands(sum);
  const square = u && all.find((one) => squareIn(one, u));
  if (!square) return undefined;
  const { at, length } = squareIn(square, u)!;
  const { from, to } = sum;
  const node = (is: Tree['is'], ...args: Tree[]): Tree => ({ is, args, from, to });
  let end = at;
  let pulled: Tree | undefined;
  for (const one of all) {
    if (one === square) continue;
    const [value, by] = one.is === '*' ? [one.args[1], one.args[0]] : [one];
    const step = by ? node('*', by, length) : length;
    const slope = value.is === 'inner' && value.args.find((arg) => !speaksOf(arg, u));
    if (slope && value.args.some((arg) => isSame(arg, u))) end = node('-', end, node('*', step, slope));
    else if (value.is === 'call' && isSame(value.args[0], u) && !pulled) pulled = node('*', step, functionOf(value));
    else return undefined;
  }
  return pulled ? { ...node('call', pulled, end), name: 'prox' } : end;
}

const summands = (tree: Tree): readonly Tree[] => (tree.is === '+' ? tree.args.flatMap(summands) : [tree]);

/** x and s of |u - x|^2/(2*s), and of |u - x|^2/2. */
function squareIn(tree: Tree, u: Tree): { at: Tree; length: Tree } | undefined {
  if (tree.is !== '/') return undefined;
  const [square, below] = tree.args;
  const [difference] =
    square.is === '^' && square.args[1].name === '2' && square.args[0].is === 'length' ? square.args[0].args : [];
  if (difference?.is !== '-') return undefined;
  const [a, b] = difference.args;
  const at = isSame(a, u) ? b : isSame(b, u) ? a : undefined;
  const isTwice = below.is === '*' && below.args[0].name === '2';
  const length = below.name === '2' ? number(1) : isTwice ? below.args[1] : undefined;
  return at && length && { at, length };
}
