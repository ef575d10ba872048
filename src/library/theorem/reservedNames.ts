/** Finds user-defined names that the prover or the abbreviation of claims would mistake for a built-in quantity. */

import { read } from '../../language/untyped/parser.js';
import { shape } from '../../language/untyped/tree.js';
import { requirement } from '../../problems/assumption.js';
import type { Measure } from '../../simulation/measure.js';
import type { Theorem } from '../../simulation/theorem.js';
import * as library from '../measures/index.generated.js';

const BUILT_IN = new Map<string, Measure>(Object.values(library).map((measure) => [measure.symbol, measure]));

/** The quantities that the prover and the Lean writer recognize by their name. */
const QUANTITIES = [
  'gap meanGap bestGap avgGap regret avgRegret tk normSquared',
  'dist distSquared anchorSquared moved movedSquared residual',
  'gradNorm gradSquared meanGradSquared leastGradSquared valueSquared leastValueSquared',
].flatMap((names) => names.split(' '));

/** gap0 and gapPrev belong to gap. */
const withSuffixes = (symbol: string): string[] => [symbol, `${symbol}0`, `${symbol}Prev`];

const RESERVED = new Set(['D', 'Delta', 'k', ...QUANTITIES.flatMap(withSuffixes)]);

/** Tests whether a name has a fixed meaning in every theorem about a method on a class of functions. */
export const isReserved = (name: string): boolean => RESERVED.has(name);

/** Returns the first measure that has a reserved name but is neither the built-in measure nor the same formula. */
export function findShadowingMeasure(measures: readonly Measure[]): Measure | undefined {
  return measures.find((measure) => {
    const builtIn = BUILT_IN.get(measure.symbol);
    if (!builtIn) return isReserved(measure.symbol);
    return measure !== builtIn && !(measure.is && builtIn.is && shape(read(measure.is)) === shape(read(builtIn.is)));
  });
}

/** Returns a name that has two meanings in a theorem: as a quantity of the run, and as a constant or another quantity. */
export function findAmbiguousName({ measures, parameters, assumptions, claims, observe }: Theorem): string | undefined {
  const symbols = measures.map(({ symbol }) => symbol);
  const quantities = [...symbols, ...(observe ? ['apart'] : [])].flatMap(withSuffixes);
  const assumed = [...assumptions, ...claims.flatMap(({ assumes }) => assumes)];
  const constants = ['T', ...Object.keys(parameters), ...assumed.flatMap((text) => requirement(text).symbols)];
  return (
    findShadowingMeasure(measures)?.symbol ??
    constants.find((name) => isReserved(name) || quantities.includes(name)) ??
    quantities.find((name, i) => quantities.indexOf(name) < i)
  );
}
