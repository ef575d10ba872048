/** Chooses the one quantity that all curves of a figure show, and finds each theorem's claims about it. */

import { DefinitionError, formatValue } from '../../../common/errors.ts';
import { inWords } from '../../../common/layout.ts';
import type { Known, MeasureText } from '../../../language/check/knownNames.ts';
import { soleSymbol } from '../../../language/ir/formula.ts';
import { formulaText } from '../../../language/print/formula.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Measure } from '../../../model/definitions/measure.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { LIBRARY_MEASURES, recognizeMeasure } from '../../../model/reader/subjects/libraryQuantities.ts';
import { measure } from '../../../model/simulation/define/defineMeasure.ts';
import { floatField, floatsOf } from '../../../numerics/spaces/float64.ts';
import type { Curve } from '../curves/curve.ts';
import { isUpperBound } from '../experiment/experiment.ts';
import { rateClaims } from './plan.ts';

/** A measure that any method has, or the left side of a claim if all curves belong to its theorem. */
export type SharedMeasure = { readonly name: string; readonly title: string } & (
  | { readonly measure: Measure; readonly claim?: undefined }
  | { readonly claim: Claim; readonly measure?: undefined }
);

/** Computes a measure from a copy of the iterate, whose length is the dimension of the problem. */
export type MeasureFunction = (x: Float64Array) => number;

/** The name of a measure, a formula, a function, or an object with one function whose key labels the axis. */
export type MeasureChoice<Measured extends string = string> =
  Known<Measured, MeasureText | 'loss'> | MeasureFunction | Readonly<Record<string, MeasureFunction>>;

/** Lists the upper bounds that a theorem asserts, with its rates first. `only` excludes all other claims. */
export function upperBounds(theorem: Theorem, only?: Claim): Claim[] {
  const asserted = theorem.claims.filter((claim) => claim.expected === 'holds' && isUpperBound(claim));
  return [...new Set([...rateClaims(theorem), ...asserted])].filter((claim) => !only || claim === only);
}

const ownMeasure = ({ measures }: Theorem, { left }: Claim): Measure | undefined =>
  measures.find(({ symbol }) => symbol === soleSymbol(left));

export const leftSideTitle = (theorem: Theorem, claim: Claim): string =>
  ownMeasure(theorem, claim)?.title ?? formulaText(claim.left, claim.notation);

/** Finds the built-in measure on the left side of a claim. A theorem may use its symbol for another quantity. */
function builtinMeasure(theorem: Theorem, claim: Claim): Measure | undefined {
  const own = ownMeasure(theorem, claim);
  const builtin = own && LIBRARY_MEASURES.get(own.symbol);
  return builtin?.title === own?.title ? builtin : own?.sameAs;
}

export const isAbout = (shared: SharedMeasure, theorem: Theorem, claim: Claim): boolean =>
  shared.claim ? claim === shared.claim : builtinMeasure(theorem, claim) === shared.measure;

const GAP = LIBRARY_MEASURES.get('gap')!;

/**
 * Returns the exponent p for which an L-smooth function has gap <= L/2 * bound^p, if the measure is the gap and the
 * claim bounds the distance or its square. The square of an expected distance bounds nothing.
 */
export function distanceExponent(shared: SharedMeasure, theorem: Theorem, claim: Claim): number | undefined {
  const symbol = shared.measure === GAP ? builtinMeasure(theorem, claim)?.symbol : undefined;
  if (symbol === 'distSquared') return 1;
  return symbol === 'dist' && claim.quantifier.kind !== 'in-expectation' ? 2 : undefined;
}

const fromBuiltin = (builtin: Measure): SharedMeasure => ({
  name: builtin.symbol,
  title: builtin.title,
  measure: builtin,
});

/** The measure of a problem whose optimum is unknown. */
const LOSS = measure({ title: 'loss', symbol: 'loss', is: 'f(x) + h(x)', dimension: 'F' });

/** Shows the left side of one claim. */
export function fromClaim(theorem: Theorem, claim: Claim): SharedMeasure {
  return { name: formulaText(claim.left, claim.notation), title: leftSideTitle(theorem, claim), claim };
}

/**
 * Chooses the measure of a figure.
 *
 * @param choice - Default: the left side for which the most theorems have a bound, and without any the gap or the loss.
 */
export function chooseMeasure(curves: readonly Curve[], hasMinimizer: boolean, choice?: MeasureChoice): SharedMeasure {
  if (typeof choice === 'string') return parseMeasure(choice);
  if (typeof choice === 'function') return fromFunction(inWords(choice.name) || 'measure', choice);
  if (choice) return fromFunction(...Object.entries(choice)[0]);
  const theorems = curves.flatMap(({ loaded, claim }) =>
    loaded ? { theorem: loaded.theorem, bounds: upperBounds(loaded.theorem, claim) } : [],
  );
  const isAlone = curves.every(
    ({ loaded, claim }) => loaded?.theorem.claims === theorems[0]?.theorem.claims && claim === curves[0].claim,
  );
  const candidates = theorems.flatMap(({ theorem, bounds }) =>
    bounds.flatMap((claim): SharedMeasure[] => {
      const builtin = builtinMeasure(theorem, claim);
      if (builtin) return [fromBuiltin(builtin)];
      return isAlone ? [fromClaim(theorem, claim)] : [];
    }),
  );
  const coverage = (shared: SharedMeasure): number =>
    theorems.filter(({ theorem, bounds }) =>
      bounds.some((claim) => isAbout(shared, theorem, claim) || distanceExponent(shared, theorem, claim)),
    ).length;
  const fallback = fromBuiltin(hasMinimizer ? GAP : LOSS);
  return [...candidates, fallback].reduce((best, other) => (coverage(other) > coverage(best) ? other : best));
}

function fromFunction(title: string, compute: MeasureFunction): SharedMeasure {
  const evaluate = (x: Float64Array): number => {
    // An accuracy would be finite even after an overflow, and would hide it.
    if (!x.every(Number.isFinite)) return Number.NaN;
    const value: unknown = compute(x.slice());
    if (typeof value === 'number') return value;
    throw new DefinitionError({
      where: 'measure',
      expected: 'the function to return one number',
      received: formatValue(value),
    });
  };
  const start: Measure['start'] = () => (x) => floatField.of(evaluate(floatsOf(x)));
  return { name: title, title, measure: { title, symbol: '@function', dimension: '1', latex: '', start } };
}

function parseMeasure(text: string): SharedMeasure {
  if (text === LOSS.symbol) return fromBuiltin(LOSS);
  const builtin = recognizeMeasure(text);
  if (builtin) return fromBuiltin(builtin);
  return { name: text, title: text, measure: measure({ title: text, symbol: 'shown', is: text, dimension: '1' }) };
}
