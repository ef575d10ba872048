/** Evaluates the lower bounds of the handbook, for the table of best known guarantees. */

import { literal } from '../../language/ir/build.js';
import { freeSymbols, soleSymbol } from '../../language/ir/formula.js';
import { anyFirstOrder } from '../../library/methods/anyFirstOrder.js';
import { greedyFirstOrder } from '../../library/methods/greedyFirstOrder.js';
import { requirement } from '../../problems/assumption.js';
import { minimizeBound } from '../../simulation/tuneBound.js';
import { impliedFacts, numberOf, type UnitValues } from './compared.js';
import type { ReportInput } from './input.js';

/** A lower bound on the gap for all first-order methods. */
export interface LowerBound {
  readonly id: string;
  readonly claim: number;
  /**
   * The properties, such as 'convex', of the functions on which the lower bound holds. It applies to every function
   * class that requires no other properties.
   */
  readonly facts: ReadonlySet<string>;
  /** Returns the lower bound after k iterations in the best dimension, or 0 if it does not apply. */
  after(k: number, units: UnitValues): number;
}

/** The methods that stand for every first-order method. */
const FOR_ALL: readonly unknown[] = [anyFirstOrder, greedyFirstOrder];
/**
 * The dimensions that are compared. Lower bounds need d > k, and the constructions use d = k + 1, d = 2k + 1 or d >> k.
 */
const dimensionsFor = (k: number): number[] => [k + 1, 2 * k + 1, 1000 * (k + 1)];

/** Returns the lower bounds that passed their check and can be evaluated with normalized constants. */
export function lowerBounds({ ids, library, verdicts }: ReportInput, example: UnitValues): LowerBound[] {
  return ids.flatMap((id) => {
    const theorem = library.theorems[id];
    if (!FOR_ALL.includes(theorem.method)) return [];
    const defined = new Set([...Object.keys(example), ...Object.keys(theorem.parameters), 'k', 'd']);
    return theorem.claims.flatMap(({ left, is, right, when = literal(1), expected, assumes }, claim): LowerBound[] => {
      const holds = expected === 'holds' && (verdicts.get(id)?.claims[claim]?.verdict ?? 'holds') === 'holds';
      const isNumber = [right, when].flatMap((formula) => freeSymbols(formula)).every((name) => defined.has(name));
      if (soleSymbol(left) !== 'gap' || is !== '>=' || !holds || !isNumber) return [];
      const [bound, ...conditions] = [right, when, ...theorem.where].map(numberOf);
      const after = (k: number, units: UnitValues): number => {
        const reciprocal = (scope: UnitValues): number =>
          conditions.every((holds) => holds(scope)) ? 1 / bound(scope) : Number.NaN;
        const largest = dimensionsFor(k).map((d) =>
          minimizeBound(theorem.parameters, { ...units, k, T: k, d }, reciprocal),
        );
        return Math.max(...largest.map((tuned) => (tuned ? bound(tuned.scope) : 0)));
      };
      const needs = [...theorem.assumptions, ...assumes].map((text) => requirement(text).fact);
      return [{ id, claim, facts: impliedFacts(library, needs, example), after }];
    });
  });
}
