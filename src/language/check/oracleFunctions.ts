/** The functions that a problem provides without a declaration. */

import type { OracleFunction } from '../ir/nodes.ts';

export const BUILT_IN_FUNCTIONS: readonly OracleFunction[] = [
  { name: 'h', symbol: 'h', role: 'regularizer' },
  { name: 'l', symbol: 'l', role: 'loss' },
  ...['A', 'B', 'T'].map((name) => ({ name, symbol: name, role: 'operator' }) as const),
];

export const objectiveNamed = (name: string): OracleFunction => ({ name, symbol: 'f', role: 'objective' });

export const otherFunction = (name: string): OracleFunction => ({ name, symbol: name, role: 'other' });

/** Returns the function that a name means in an assumption such as `convex@h`. */
export const functionNamed = (name: string): OracleFunction =>
  name === 'f'
    ? objectiveNamed(name)
    : (BUILT_IN_FUNCTIONS.find((builtIn) => builtIn.name === name) ?? otherFunction(name));

export const isBuiltInFunction = (name: string): boolean => BUILT_IN_FUNCTIONS.some((builtIn) => builtIn.name === name);
