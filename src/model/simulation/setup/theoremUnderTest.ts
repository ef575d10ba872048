/** A theorem together with the library on whose scenarios it is tested, and the formulas that it contains. */

import { append } from '../../../common/arrays.ts';
import { freeSymbols, keysOfMeasure } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import type { Claim } from '../../definitions/claim.ts';
import type { ParameterRule, Theorem } from '../../definitions/theorem.ts';
import { type Library, libraryFor } from './registry.ts';

/** A theorem under test, with its id and its library. */
export interface TheoremUnderTest {
  readonly id: string;
  /** Is mixed into every seed. All theorems of the user share it, so that renaming one does not change its tests. */
  readonly seedName: string;
  readonly theorem: Theorem;
  readonly library: Library;
  /** The symbols that occur in the theorem's formulas. */
  readonly mentioned: ReadonlySet<string>;
  /** Counts the test cases that were discarded because a conditional expectation could not be enumerated. */
  readonly skipped: { count: number };
}

export function theoremUnderTest(id: string, theorem: Theorem, library: Library): TheoremUnderTest {
  const { conditions, methodArguments } = theorem;
  const formulas: Expr[] = [
    ...conditions,
    ...Object.values(methodArguments),
    ...Object.values(theorem.parameters).flatMap(parameterFormulas),
    ...theorem.claims.flatMap(claimFormulas),
  ];
  // A method that uses a constant of the initial point has it as a parameter without a formula.
  const methodConstants = ['D', 'Delta'].filter((name) => theorem.method?.parameters[name] && !methodArguments[name]);
  return {
    id,
    seedName: library.userTheorems?.includes(id) ? 'my-bound' : id,
    theorem,
    library: libraryFor(theorem, library),
    mentioned: new Set([...formulas.flatMap((formula) => freeSymbols(formula)), ...methodConstants]),
    skipped: { count: 0 },
  };
}

/** The symbols whose values come from a run: the measures at this iteration, at the previous one and at the start. */
export function measuredSymbols({ theorem: { measures } }: TheoremUnderTest): ReadonlySet<string> {
  return symbolsByMeasures.getOrInsertComputed(
    measures,
    () => new Set(measures.flatMap(({ symbol }) => keysOfMeasure(symbol))),
  );
}

const symbolsByMeasures = new WeakMap<Theorem['measures'], ReadonlySet<string>>();

function parameterFormulas(rule: ParameterRule): Expr[] {
  if (rule.kind === 'formula') return [rule.formula];
  return rule.kind === 'range' ? [rule.low, rule.high] : [];
}

/** Lists all formulas of a claim, including its declared moments and its failure probability. */
export function claimFormulas({ left, right, when, scale, quantifier }: Claim): Expr[] {
  const formulas = [left, right, when, scale];
  if (quantifier.kind === 'in-expectation') {
    const { range = [], secondMoment, variance, least } = quantifier;
    append(formulas, [...range, secondMoment, variance, least?.term]);
  } else if ('delta' in quantifier) formulas.push(quantifier.delta);
  return formulas.filter((formula) => formula !== undefined);
}
