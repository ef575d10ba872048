/** Refuses a LaTeX document as an input, since its prose decides what its theorems mean. */

import { DefinitionError } from './errors.ts';

const EXAMPLE = [
  "import { theorem } from 'boundlab';",
  "export default theorem({ assumes: ['smooth(L)'], method: 'x_{k+1} = x_k - grad f(x_k)/L',",
  "claim: 'f(x_{k+1}) <= f(x_k)' });",
].join(' ');

/** @throws {@link DefinitionError} if the argument names a .tex file. The hint is a complete theorem file. */
export function rejectTexFile(argument: string): void {
  if (!/\.tex(#|$)/i.test(argument)) return;
  throw new DefinitionError({
    where: argument,
    problem: 'boundlab reads formulas in LaTeX, but not .tex files',
    advice: `State the theorem, or a step of its proof, in a .ts file such as: ${EXAMPLE}`,
    reference: 'docs/how-to/check-a-paper.md#a-theorem-in-formulas',
  });
}
