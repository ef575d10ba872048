import { latexOfCondition } from '../language/untyped/latex.js';
import { textOf } from '../language/untyped/printer.js';
import { aboutSubject } from '../language/untyped/subject.js';
import { replaced, type Tree } from '../language/untyped/tree.js';
import type { Assumption, Requirement } from './assumption.js';

/** An assumption as a theorem makes it. */
interface StatedAssumption {
  readonly definition: string;
  /** Its condition, if it is one. */
  readonly text?: string;
  readonly latex: string;
}

/** smooth(M)@each in the letters of the theorem: |∇f_i(x) - ∇f_i(y)| <= M*|x - y|. */
export function statedAssumption(
  { definition, latex, holds, constants = [] }: Assumption,
  { symbols, subject }: Requirement,
): StatedAssumption {
  if (!holds) return { definition, latex };
  const own = new Map(constants.map(({ symbol }, i) => [symbol, symbols[i] ?? symbol]));
  const renamed = (part: Tree): Tree | undefined => {
    const name = part.is === 'name' && !part.mark ? own.get(part.name!) : undefined;
    return name === undefined ? undefined : { ...part, name };
  };
  const trees = holds.map(({ tree }) => aboutSubject(replaced(tree, renamed), subject));
  return {
    definition,
    text: trees.map(textOf).join(', '),
    latex: trees.map((tree) => latexOfCondition(tree, new Set(own.values()))).join(',\\; '),
  };
}
