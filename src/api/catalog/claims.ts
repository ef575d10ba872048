/**
 * Derives searchable text from the claims of a theorem: the form of their bounds, and keywords such as 'linear rate'.
 */

import { compile, freeSymbols } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { float64 } from '../../numerics/arithmetic.ts';
import { boundTerms, contractionFactor, limitBehavior } from './boundTerms.ts';
import { canonicalSymbol, type SymbolValues } from './formula.ts';

type Bound = (at: SymbolValues) => number;

/** Returns the search terms of a theorem's bounds, both as stated and with the largest step size substituted. */
export function boundsText(theorem: Theorem): string {
  return [...new Set(boundsOf(theorem).flatMap(boundTerms))].join(' ');
}

/** Returns keywords for the kinds of claims that a theorem makes. */
export function kindsText(theorem: Theorem): string {
  const { claims, method } = theorem;
  const bounds = method ? boundsOf(theorem) : [];
  const limitBehaviors = bounds.map(limitBehavior);
  const equivalences = claims.filter(({ is }) => is === '<=>');
  const has = (kind: string): boolean => claims.some(({ quantifier }) => quantifier.kind === kind);
  return Object.entries({
    converges: limitBehaviors.some(Boolean),
    'linear rate': bounds.some((bound) => contractionFactor(bound) !== undefined),
    'noise floor': limitBehaviors.includes('to a floor'),
    'lower bound': method !== undefined && claims.some(({ is }) => is === '>='),
    stable: equivalences.length > 0,
    'longest step': equivalences.some(({ left, right }) =>
      [left, right].some((side) => freeSymbols(side).includes('eta')),
    ),
    'high probability': has('with-probability'),
    'almost surely': has('almost-surely'),
    'false claim, counterexample': claims.some(({ expected }) => expected === 'violated'),
  })
    .flatMap(([kind, applies]) => (applies ? [kind] : []))
    .join(', ');
}

function boundsOf({ claims, parameters }: Theorem): Bound[] {
  return claims
    .filter(({ is, expected }) => (is === '<=' || is === '=') && expected === 'holds')
    .flatMap(({ right }: Claim) => [
      (at: SymbolValues) => boundValue(right, (name) => symbolValue(name, at)),
      (at: SymbolValues) => boundValue(right, withLargestStep(parameters, at)),
    ]);
}

/** The value of a symbol that only this theorem uses. It is arbitrary, since no query contains such a symbol. */
const DEFAULT_VALUE = 0.7;

function symbolValue(name: string, at: SymbolValues): number {
  return at[canonicalSymbol(name) ?? ''] ?? DEFAULT_VALUE;
}

function boundValue(formula: Expr, numberOf: (name: string) => number): number {
  return compile(formula, float64)(Object.fromEntries(freeSymbols(formula).map((name) => [name, numberOf(name)])));
}

/**
 * Returns the values of the symbols after substituting the theorem's parameters. The step size is the upper end of its
 * range, or the middle if that end is open.
 */
function withLargestStep(parameters: Theorem['parameters'], at: SymbolValues): (name: string) => number {
  return function numberOf(name): number {
    const rule = parameters[name];
    if (rule?.kind === 'formula') return boundValue(rule.formula, numberOf);
    if (rule?.kind !== 'range' || !['eta', 'h'].includes(name)) return symbolValue(name, at);
    const low = boundValue(rule.low, numberOf);
    const high = boundValue(rule.high, numberOf);
    return rule.open.high ? (low + high) / 2 : high;
  };
}
