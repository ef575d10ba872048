/**
 * The result of `ask`, and the functions that turn a fitted formula into its fields.
 *
 * `ask` fills in the `?` of a claim such as `f(x_k) - f* <= ?`. It computes worst cases at sample points by performance
 * estimation (PEP), with constants such as L and D normalized to 1, and fits a formula to them. The formula may use
 * features, which are derived quantities with a symbol of their own (`features.ts`).
 */

import { maxOf, minOf } from '../../common/arrays.ts';
import { freeSymbols, mapLeaves, operation, symbolic, valueKey, withValue } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { isApply } from '../../language/ir/traverse.ts';
import { formulaText } from '../../language/print/formula.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import type { Proof } from '../../model/definitions/proof.ts';
import { variableFor } from '../../model/simulation/text/describe.ts';
import type { Symbols } from '../pep/query/symbols.ts';
import { STARTS } from '../pep/query/symbols.ts';
import type { BestSchedule } from './bestSchedule.ts';
import type { Feature } from './features.ts';
import { type Question, unitOfUnknown } from './query.ts';
import { lengthOf, tidied, withoutCanceled } from './regression/tidy.ts';
import { upperEnvelope } from './regression/upperEnvelope.ts';
import type { SampleSpace } from './samplePoints.ts';
import { samplesOf } from './samplingPlan.ts';
import { filled } from './unknown.ts';
import type { Observation } from './values.ts';

/** The schema of an answer as JSON. Fields may be added, but never renamed or removed. */
export const ANSWER_SCHEMA = 'boundlab/answer@2';

/**
 * The strength of the evidence for a formula.
 *
 * - `fits`: it equals the worst case at all sample points, including held-out ones.
 * - `certified`: at one horizon, an exact certificate bounds the worst case by it, and a run attains it.
 * - `proved`: it holds for every k on the stated region.
 * - `none`: no simple formula was found.
 */
export type AnswerStatus = 'fits' | 'certified' | 'proved' | 'none';

/** The sample point at which a formula was checked from above and from below. */
export interface AnswerCheck {
  readonly k: number;
  readonly at: Symbols;
  /** Whether a certificate in exact arithmetic shows that the worst case is at most the formula. */
  readonly bounded: boolean;
  /** The dimension of a function on which a run attains the formula, and the command that repeats that run. */
  readonly attained?: { readonly dimension: number; readonly replay?: string };
}

/** How the bound that a theorem states compares with the worst cases at the sample points. */
export interface PublishedBound {
  readonly bound: string;
  /** The largest bound/worst. */
  readonly slack: number;
  /** `holds` refers to the sample points only. `violated` needs a run that violates the bound. */
  readonly verdict: 'holds' | 'violated' | 'inconclusive';
  /** `violated` for a known false claim. */
  readonly expected: Claim['expected'];
  /** Whether the bound equals the value of the PEP at every sample point. */
  readonly tight: boolean;
  readonly counterexample?: {
    readonly k: number;
    readonly at: Symbols;
    readonly measured: number;
    readonly bound: number;
    /** The command that repeats the run. */
    readonly replay?: string;
  };
}

/** The answer to one `?` of a theorem, or to the question whether its bound is tight. */
export interface Answer {
  readonly schema: typeof ANSWER_SCHEMA;
  readonly id: string;
  readonly claim: number;
  readonly status: AnswerStatus;
  /** The claim with the inferred formula filled in, and with its condition. */
  readonly result?: string;
  /** That condition: the one of the question, and `k >= 1` unless the bound also holds before the first step. */
  readonly when?: string;
  /** The right side of that claim. `formula` is the part that replaces the `?`. */
  readonly bound?: string;
  readonly formula?: string;
  /** The formula of each unknown parameter. */
  readonly formulas?: Readonly<Record<string, string>>;
  /** If `?` is a constant for all k: the smallest sufficient value as a function of k, which is what was fitted. */
  readonly eachStep?: string;
  /** The descriptions of the symbols that the formula introduces. */
  readonly symbols?: Readonly<Record<string, string>>;
  /** For those symbols that are sums over j < k: the general term. */
  readonly sums?: Readonly<Record<string, string>>;
  /** The ranges to which the formula is restricted, such as `{ h: [1, 1], k: [1, 20] }`. */
  readonly where?: Readonly<Record<string, readonly [number, number]>>;
  /**
   * The counts, such as the number of workers, that were fixed at 1 or 0. The formula is then about a simpler method.
   */
  readonly simpler?: readonly string[];
  /** The number of worst cases that the formula matches. `tests` counts the held-out ones among them. */
  readonly points?: number;
  readonly tests?: number;
  /** The smallest and largest sampled value of each symbol, in the normalization L = D = 1. */
  readonly sampledRanges: Readonly<Record<string, readonly [number, number]>>;
  /** The comparison with the theorem's bound, if the claim has no `?`. */
  readonly published?: PublishedBound;
  readonly values: readonly Observation[];
  /** Why the PEP is only an upper bound on the worst case, if it is. The formula is then an upper bound too. */
  readonly relaxationReason?: string;
  /** The result of the exact check at one sample point. */
  readonly checked?: AnswerCheck;
  /** The proof and the region on which it is valid, or the reason why none was found. */
  readonly proof?: Proof;
  readonly region?: readonly string[];
  readonly unproved?: string;
  /**
   * If there is no formula: the values at the default parameters, and a simple upper bound with its largest ratio to
   * them.
   */
  readonly numbers?: readonly Observation[];
  readonly above?: { readonly formula: string; readonly slack: number };
  /** For a schedule or several parameters: the best choice for each horizon, in the normalization L = D = 1. */
  readonly schedules?: readonly BestSchedule[];
  /** Why there is no formula. */
  readonly why?: string;
}

/** Returns the default values of all symbols, with L = D = 1. */
export function defaultPoint(space: SampleSpace): Symbols {
  return { ...space.fixed, ...space.usual, ...Object.fromEntries(space.units.names.map((name) => [name, 1])) };
}

/** Returns the fields that every answer has. */
export function commonFields(
  { underTest, claim }: Question,
  { variables, fixed }: SampleSpace,
  values: readonly Observation[],
): Pick<Answer, 'schema' | 'id' | 'claim' | 'sampledRanges' | 'values' | 'relaxationReason'> {
  const samples = samplesOf(variables, values);
  return {
    schema: ANSWER_SCHEMA,
    id: underTest.id,
    claim,
    sampledRanges: Object.fromEntries(
      values.length === 0
        ? []
        : [
            ...samples.variables.map((name, i) => [name, rangeOf(samples.points.map((point) => point[i]))]),
            ...Object.entries(fixed).map(([name, value]) => [name, [value, value]]),
          ],
    ),
    values,
    relaxationReason: values.find(({ relaxationReason }) => relaxationReason)?.relaxationReason,
  };
}

const rangeOf = (values: readonly number[]): [number, number] => [minOf(values), maxOf(values)];

/** Prints a formula in the symbols of a question's theorem. */
export const printed = (formula: Expr, { underTest }: Pick<Question, 'underTest'>): string =>
  formulaText(
    // The theorem may use the name D or Delta for something else.
    mapLeaves(formula, (use) =>
      STARTS.some((start) => start === valueKey(use)) ? variableFor(underTest.theorem, valueKey(use)) : undefined,
    ),
    underTest.theorem.notation,
  );

/** Returns the fields of an answer that state a formula and the claim that it makes. */
export function formulaFields(
  formula: Expr,
  question: Question,
): Pick<Answer, 'formula' | 'formulas' | 'bound' | 'result'> {
  const { underTest, claim, right, parameter } = question;
  const text = (expr: Expr): string => printed(expr, question);
  if (parameter !== undefined) {
    const best = text(withHorizon(formula));
    return { formula: best, formulas: { [parameter]: best }, result: `${text(symbolic(parameter))} = ${best}` };
  }
  const { left, is, quantifier } = underTest.theorem.claims[claim];
  const bound = text(right.op === 'placeholder' ? formula : tidied(filled(right, formula)));
  const measured = quantifier.kind === 'in-expectation' ? `E[${text(left)}]` : text(left);
  return { formula: text(formula), bound, result: `${measured} ${is} ${bound}` };
}

/** Divides each symbol of a formula that was fitted at L = D = 1 by its unit, which makes the formula a pure number. */
export function overUnits(tree: Expr, space: SampleSpace, features: readonly Feature[]): Expr {
  const units = new Map([
    ...space.variables.map((name) => [name, space.unitOf(name)] as const),
    ...features.map(({ name, unit }) => [name, unit] as const),
  ]);
  return mapLeaves(tree, (use) => {
    const of = units.get(use.variable.symbol);
    const unit = of && space.units.of(of);
    return unit && unit.op !== 'literal' ? operation('divide', use, unit) : undefined;
  });
}

/** Restores the units of a formula that was fitted at L = D = 1. */
export function withUnits(tree: Expr, question: Question, space: SampleSpace, features: readonly Feature[]): Expr {
  const scaled = overUnits(tree, space, features);
  const unit = unitOfUnknown(question, space.units);
  if (!unit) return tidied(scaled);
  const product = flattenedProduct(tidied(operation('multiply', scaled, unit)));
  if (!isApply(scaled, 'add')) return product;
  // The unit may cancel in one term, as D^2 does in a noise floor. The product would then be undefined at D = 0.
  const starts = freeSymbols(unit).filter((name) => STARTS.some((start) => start === name));
  const terms = scaled.args.map((part) => starts.reduce(withoutCanceled, tidied(operation('multiply', part, unit))));
  const cancels = terms.some((term) => starts.some((name) => !freeSymbols(term).includes(name)));
  const termwise = operation('add', ...terms);
  return cancels || lengthOf(termwise) < lengthOf(product) ? termwise : product;
}

/** Rewrites 4/(k + 2)^2*L^2 as 4*L^2/(k + 2)^2, and removes the parentheses around the last factors. */
function flattenedProduct(product: Expr): Expr {
  if (!isApply(product, 'multiply')) return product;
  const [first, last] = product.args;
  if (isApply(first, 'divide') && first.args[0].op === 'literal')
    return operation('divide', tidied(operation('multiply', first.args[0], last)), first.args[1]);
  return isApply(last, 'multiply')
    ? operation('multiply', operation('multiply', first, last.args[0]), last.args[1])
    : product;
}

/** Replaces k by T, because a constant that is best for k iterations is tuned to the horizon. */
export const withHorizon = (tree: Expr): Expr => withValue(tree, 'k', symbolic('T'));

/** Returns the tightest simple upper bound on values that differ only in k. */
export function upperBoundOf(numbers: readonly Observation[], question: Question, space: SampleSpace): Answer['above'] {
  const found = question.parameter === undefined && numbers.length > 1 ? upperEnvelope(numbers) : undefined;
  return found && { formula: printed(withUnits(found.tree, question, space, []), question), slack: found.slack };
}
