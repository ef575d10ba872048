import { BIG, parts, replaced, type Tree } from '../../language/syntax/tree.js';

/** mean_{j<k}, min_{j<=k} */
export const isOverSteps = ({ is, index }: Tree): boolean => BIG.has(is) && /^<=?$/.test(index?.[0].is ?? '');

/** j of sum_{j<k} */
export const stepLetterOf = ({ index }: Tree): string => index![0].args[0].name!;

/** What stands below a mean over steps, at the present one: x_j is x, x_{j-1} is x-, x_{j+1} is x+, and j is k. */
export function atNow(tree: Tree, j: string): Tree {
  return replaced(tree, (part) => {
    if (part.is !== 'name') return undefined;
    if (part.name === j && !part.index) return { ...part, name: 'k' };
    const { index = [], ...plain } = part;
    // The index itself has been looked at before.
    const step = index.at(-1);
    const others = index.length > 1 && { index: index.slice(0, -1) };
    if (step?.name === 'k') return { ...plain, ...others };
    const isNext = (step?.is === '+' || step?.is === '-') && step.args[0].name === 'k' && step.args[1].name === '1';
    return isNext ? { ...plain, ...others, mark: step.is as '+' | '-' } : undefined;
  });
}

/** A part that stands below a sum over the steps j, and is not of step j: k, or x without an index. */
export const laterIn = (sum: Tree): Tree | undefined =>
  parts(sum.args[0]).find(
    ({ is, name, mark, index }) =>
      is === 'name' && (name === 'k' || (name === 'x' && !index && !/[0*]/.test(mark ?? ''))),
  );

/** l* in the place of min_u sum_{j<k} l_j(u), what the best fixed decision loses; only the problem knows it. */
export function withBestLoss(tree: Tree): Tree {
  return replaced(tree, ({ is, args: [sum], index, from, to }) => {
    if (is !== 'min' || index?.[0].is !== 'name' || !isOverSteps(sum)) return undefined;
    const [{ is: relation, args: ends }] = sum.index!;
    if (relation !== '<' || ends[1].name !== 'k') return undefined;
    const [loss] = sum.args;
    const isLoss = loss.is === 'call' && loss.name === 'l' && loss.args[0].name === index[0].name;
    if (!isLoss || (sum.is !== 'sum' && sum.is !== 'mean')) return undefined;
    return { is: 'name', name: sum.is === 'sum' ? 'l' : 'lbar', mark: '*', args: [], from, to };
  });
}
