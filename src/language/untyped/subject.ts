import { replaced, type Tree } from './tree.js';

const COMPONENT: Tree = { is: 'name', name: 'i', args: [], from: 0, to: 0 };

/**
 * A condition on f as one on each component or on another function, or one on an operator as one on another.
 *
 * @param subject  'each', or a letter; it stays as it is for none, and for 'set'
 */
export function aboutSubject(tree: Tree, subject: string): Tree {
  return replaced(tree, (part) => {
    const { is, name = '', index } = part;
    if (/^[ABT]$/.test(subject) && /^[AT]$/.test(name)) return { ...part, name: subject };
    const isOfF = (is === 'call' || is === 'gradient') && name === 'f' && !index;
    if (!isOfF || /^(|set|[ABT])$/.test(subject)) return undefined;
    return subject === 'each' ? { ...part, index: [COMPONENT] } : { ...part, name: subject };
  });
}
