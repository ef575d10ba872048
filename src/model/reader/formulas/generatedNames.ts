/** The names that the reader makes up for a letter with two meanings. */

import type { Rules, TheoremSpec } from '../fields/theoremSpec.ts';

/** Returns the name of the constant η in `η_t = η/√t`. */
export const baseOf = (name: string): string => `${name}Base`;

/** Returns the name of the x_{i,r,j} beside x_r. The variable with the fewest indices has the rank 0. */
export const localOf = (name: string, rank: number): string => name + 'Local'.repeat(rank);

const GENERATED_NAME = /([A-Za-z][A-Za-z\d]*?)(?:Base|(?:Local)+)(?![A-Za-z\d])/g;

/**
 * Returns a function that undoes `baseOf` and `localOf` in a printed text, where the subscripts tell the symbols apart.
 * A name that the author has written is kept.
 */
export function nameRestorer({
  method,
  where,
  assumes,
  parameters,
  claim,
  claims = {},
}: TheoremSpec<Rules>): (text: string) => string {
  const lines = [method].flat().filter((line) => typeof line === 'string');
  const formulas = Object.values(claims).map((named) => named.claim);
  const source = JSON.stringify([lines, where, assumes, parameters, claim, formulas]);
  return (text) => text.replace(GENERATED_NAME, (name, letter) => (source.includes(name) ? name : letter));
}
