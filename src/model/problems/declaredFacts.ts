/**
 * Computes the facts of an instance from the declaration of its scenario. For `['pl(mu)', 'smooth(1)', 'minimizer']`
 * and `constants: { mu: 0.1 }`, they are `{ pl: [0.1], smooth: [1], minimizer: [] }`.
 */

import { DefinitionError, formatValue } from '../../common/errors.ts';
import { userName } from '../../language/ir/symbols.ts';
import type { Requirement } from './assumption.ts';
import type { Facts } from './facts.ts';
import type { Noise, Problem } from './problem.ts';

/** The values of the symbols in `satisfies`, such as `{ mu: 0.1, L: 1 }`. */
export type Constants = Readonly<Record<string, number>>;

/** A component of a problem as a scenario builds it. */
export type Declared<Part> = Omit<Part, 'facts'> & {
  /** A value for each symbol in `satisfies`. */
  readonly constants?: Constants;
};

/** The problem that `build` returns in a `scenario`. */
export interface ScenarioProblem extends Declared<Problem> {}

/** The stochastic gradients that `build` returns in a `noise`. @experimental */
export interface ScenarioNoise extends Declared<Noise> {}

/** A scenario may extend an instance of another one. Only the facts that come along in this way are accepted. */
const computed = new WeakSet<Facts>();

/** Adds the facts to a component. If its constants are computed on demand, then so are the facts. */
export function withFacts<Part>(built: Declared<Part>, declared: readonly Requirement[], where: string) {
  const { facts } = Object(built);
  if (facts && !computed.has(facts))
    throw new DefinitionError({
      where,
      problem: 'unknown field "facts"',
      advice: "Name the constants in satisfies, as in ['smooth(L)'], and return constants: { L: 1 }.",
    });
  type Result = Part & { readonly constants: Constants };
  const compute = (): Facts => computeFacts(declared, built?.constants ?? {}, where);
  if (!Object.getOwnPropertyDescriptor(Object(built), 'constants')?.get)
    return { constants: {}, ...built, facts: compute() } as unknown as Result;
  let cached: Facts | undefined;
  const lazy = { get: () => (cached ??= compute()), enumerable: true };
  return Object.defineProperties({}, { ...Object.getOwnPropertyDescriptors(built), facts: lazy }) as Result;
}

function computeFacts(declared: readonly Requirement[], constants: Constants, where: string): Facts {
  const facts: Record<string, number[]> = {};
  for (const { fact, symbols, text } of declared)
    facts[fact] = symbols.map(userName).map((symbol) => {
      const value: unknown = /^-?\.?\d/.test(symbol) ? Number(symbol) : constants[symbol];
      if (typeof value === 'number') return value;
      throw new DefinitionError({
        where,
        problem: `the constant ${symbol} of ${text} ${value === undefined ? 'has no value' : `is ${formatValue(value)}`}`,
        advice: `Return a number for it, as in constants: { ${symbol}: 1 }.`,
      });
    });
  for (const symbol in constants)
    if (!declared.some(({ symbols }) => symbols.some((name) => userName(name) === symbol)))
      throw new DefinitionError({
        where,
        problem: `no assumption has the constant ${symbol}`,
        advice: 'Add its assumption to satisfies, or move it to extraConstants.',
      });
  computed.add(facts);
  return facts;
}
