/**
 * Turns a bound that is a plain function into a claim.
 *
 * The fields `measure: 'gap', bound: ({ L, D, k }) => ...` become the claim `gap <= bound(L, D, k) when k >= 1`, whose
 * right side calls the function. Trial calls show which symbols it reads. Its source text is never read.
 */

import { maxOf } from '../../common/arrays.ts';
import { DefinitionError, formatValue } from '../../common/errors.ts';
import { countWork } from '../../common/work.ts';
import type { Known, MeasureText, SymbolsIn } from '../../language/check/knownNames.ts';
import type { BoundCode } from '../../language/ir/nodes.ts';
import { BOUND_FUNCTION_EXAMPLE } from '../../model/reader/fields/functionAsFormula.ts';
import type { AssumptionText } from '../../model/reader/fields/theoremSpec.ts';
import { findSymbols } from './findSymbols.ts';

/**
 * An upper bound on a measure after `k` >= 1 iterations, or Infinity where nothing is claimed. It receives the
 * constants of the assumptions, the dimension `d`, `D` = |x_0 - x*|, `Delta` = f(x_0) - f*, and `kappa` = L/mu.
 */
export type BoundFunction<Assumed = string, Parameter extends string = never> = (
  symbols: {
    readonly [Name in 'k' | Parameter | SymbolsIn<Assumed>]: number;
  },
) => number;

/** The problems and the quantity that a {@link BoundFunction} is about. */
export interface BoundSetting<
  Assumed = AssumptionText,
  Measured extends string = string,
  Parameter extends string = string,
> {
  /** For example `['convex', 'smooth(L)', 'minimizer']`. */
  readonly assumes: readonly Assumed[];
  /** The left side of the claim, as a symbol or a formula. With noise, it is an expectation. */
  readonly measure: Known<Measured, MeasureText>;
  /** The ranges or values of what the solver and the bound read besides the constants, as in `{ eta: '(0, 1/L]' }`. */
  readonly parameters?: Readonly<Record<Parameter, string>>;
}

type Bound = (symbols: never) => number;

/** The engines look as far as k = 2^40, where a function with a loop over the iterations would not return. */
const LAST_ITERATION = 2 ** 20;

/** No recursion over fewer iterations exhausts the stack, unless it never ends. */
const SHALLOW = 1000;

/** A function may read a symbol only in early or in late iterations. */
const TRIAL_ITERATIONS = [1, 3, SHALLOW];

/** The work of one call. That of a loop in the function is not known. */
const CALL_WORK = 60;

/** The default title of a theorem with a bound function. */
export const UNTITLED = 'Your bound';

/**
 * Replaces the fields `measure` and `bound` of a theorem and of its `claims` by the text of a claim.
 *
 * @throws {@link DefinitionError} if a function comes without its measure.
 */
export function withBoundsAsClaims<Spec extends object>(spec: Spec): Spec {
  const boundCode: Record<string, BoundCode> = {};
  function convert(fields: object, name: string): object {
    const { measure, bound, ...others } = Object(fields);
    if (typeof bound !== 'function' || others.claim !== undefined) return fields;
    if (typeof measure !== 'string')
      throw new DefinitionError({
        where: 'measure',
        problem: 'a function needs the measure that it bounds',
        advice: `Write measure: 'gap', bound: ${BOUND_FUNCTION_EXAMPLE}.`,
      });
    const { symbols } = (boundCode[name] = codeOf(bound, name));
    const iteration = symbols.includes('T') && !symbols.includes('k') ? 'k = T' : 'k >= 1';
    return { ...others, claim: `${measure} <= ${name}(${symbols.join(', ')}) when ${iteration}` };
  }
  const converted = convert(spec, 'bound');
  const claims = Object.entries<object>(Object(spec).claims ?? {}).map(([name, fields], i) => [
    name,
    convert(fields, `bound${i}`),
  ]);
  if (Object.keys(boundCode).length === 0) return spec;
  const named = claims.length > 0 && { claims: Object.fromEntries(claims) };
  return { title: UNTITLED, ...converted, ...named, boundCode } as Spec;
}

function codeOf(bound: Bound, name: string): BoundCode {
  const read = TRIAL_ITERATIONS.flatMap((k) => findSymbols((all) => [bound(all)], { values: { k, T: k } }).names);
  const symbols = read.length > 0 ? [...new Set(read)] : ['k'];
  const counts = [symbols.indexOf('k'), symbols.indexOf('T')].filter((i) => i >= 0);
  let lastIteration = LAST_ITERATION;
  function valueAt(values: readonly number[]): number | undefined {
    if (counts.some((i) => values[i] < 1)) return Infinity;
    const longest = maxOf(counts.map((i) => values[i]));
    if (longest > lastIteration) return undefined;
    countWork(CALL_WORK);
    try {
      return callBound(bound, symbols, values);
    } catch (error) {
      if (!(isStackOverflow(error) && longest > SHALLOW)) throw error;
      lastIteration = longest - 1;
      return undefined;
    }
  }
  return { name, symbols, valueAt, uncompared: new Set() };
}

const isStackOverflow = (error: unknown): boolean =>
  error instanceof RangeError && error.message.includes('call stack');

/** Refuses a symbol that no trial call has read, since the claim does not have it. */
const UNREAD = new Proxy(
  {},
  {
    get(target, name) {
      if (typeof name !== 'string' || name in target || name === 'toJSON') return Reflect.get(target, name);
      throw new DefinitionError({
        where: 'bound',
        problem: `it reads ${name} only for some values`,
        advice: `List all symbols in its parameter, as in ${BOUND_FUNCTION_EXAMPLE}.`,
      });
    },
  },
);

/** @throws {@link DefinitionError} unless the function returns a number. */
function callBound(bound: Bound, symbols: readonly string[], values: readonly number[]): number {
  const named = Object.fromEntries(symbols.map((symbol, i) => [symbol, values[i]]));
  const value: unknown = bound(Object.setPrototypeOf(named, UNREAD) as never);
  if (typeof value === 'number') return value;
  throw new DefinitionError({
    where: 'bound',
    problem: `it returned ${value instanceof Promise ? 'a promise' : formatValue(value)} for ${formatValue(named)}`,
    advice: 'Return a number at once, or Infinity where nothing is claimed.',
  });
}
