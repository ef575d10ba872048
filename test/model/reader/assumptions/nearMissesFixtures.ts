/** Definitions that nearMisses.slow.ts and nearMisses.release.ts share. */
import { BoundlabError } from '../../../../src/common/errors.ts';
import { assumptions } from '../../../../src/model/library/assumptions.ts';
import { isCondition } from '../../../../src/model/problems/assumption.ts';
import { namedAssumption } from '../../../../src/model/reader/assumptions/namedAssumptions.ts';

export const REPLACEMENTS: Readonly<Record<string, readonly string[]>> = {
  x: ['x0', 'x*', 'y'],
  y: ['x0', 'x*', 'x'],
  x0: ['x*', 'x', 'y'],
  'x*': ['x0', 'x', 'y'],
  'f*': ['0', 'f(x0)'],
  '<=': ['>=', '=', '<'],
  '>=': ['<=', '=', '>'],
  '=': ['<=', '>='],
  '+': ['-'],
  '-': ['+'],
  '*': ['/'],
  '/': ['*'],
  0: ['1'],
  1: ['2'],
  2: ['1', '3'],
  f: ['f_i', 'h'],
  f_i: ['f'],
  mean_i: ['sum_i', 'max_i'],
};

/** Replaces each token on its own, and all occurrences of a token together. */
export function mutantsOf(text: string): string[] {
  const tokens: string[] = text.match(/[xf]\*|\w+|[<>]=|./g) ?? [];
  const mutants = tokens.flatMap((token, position) =>
    (REPLACEMENTS[token] ?? []).flatMap((replacement) => [
      tokens.with(position, replacement),
      // A bound point with another name is no change.
      ...(replacement === 'y' && token === 'x' ? [] : [tokens.map((other) => (other === token ? replacement : other))]),
    ]),
  );
  return [...new Set(mutants.map((mutant) => mutant.join('')))];
}

export function recognize(text: string): string | undefined {
  try {
    const name = namedAssumption(text);
    return isCondition(name) ? undefined : name;
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

export const definitions = Object.values(assumptions)
  .flatMap(({ holds = [] }) => holds.map((condition) => condition.holds.span.source.text))
  .filter(recognize);
