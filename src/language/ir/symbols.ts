/**
 * Keeps the user's names apart from the symbols that the engines know. A parameter may be called D or gap: its symbol
 * in the tables of values then has a prime, and its name stays as it is.
 */

import type { Variable } from './nodes.ts';

/** The measures that the engines recognize by their symbol. */
const MEASURES = [
  'gap meanGap bestGap avgGap regret avgRegret tk normSquared',
  'dist distSquared anchorSquared moved movedSquared residual',
  'gradNorm gradSquared meanGradSquared leastGradSquared valueSquared leastValueSquared',
].flatMap((names) => names.split(' '));

const RESERVED = new Set(['D', 'Delta', 'k', ...MEASURES]);

/** No name of a user contains this character. */
const PRIME = '′';

/** Tests whether a symbol has a fixed meaning in every theorem about a method on a class of functions. */
export const isReserved = (symbol: string): boolean => RESERVED.has(symbol);

/** Returns a symbol for a name whose plain spelling the engines use for something else. */
export const primed = (name: string): string => name + PRIME;

/** Returns the symbol of a constant, parameter or sequence that the user declares. */
export const symbolFor = (name: string): string => (isReserved(name) ? primed(name) : name);

/** Undoes `symbolFor`. */
export const userName = (symbol: string): string => (symbol.endsWith(PRIME) ? symbol.slice(0, -1) : symbol);

/** Returns the key of a parameter among those of its method, where k is the counter. */
export const parameterKey = ({ name, role }: Variable): string =>
  role === 'schedule' && name === 'k' ? symbolFor(name) : name;
