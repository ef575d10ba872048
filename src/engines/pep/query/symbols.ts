/**
 * Chooses and validates the numerical values of the constants and parameters of a performance estimation problem (PEP).
 */

import { InstanceError, UnsupportedError } from '../../../common/errors.ts';
import { didYouMean } from '../../../common/suggestions.ts';
import { dimension, isPure } from '../../../language/ir/dimension.ts';
import { compile, freeSymbols, leavesOf } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { isOfRun } from '../../../language/ir/time.ts';
import type { ParameterRule } from '../../../model/definitions/theorem.ts';
import { bindParameters, brokenDefinition } from '../../../model/simulation/cases/bindParameters.ts';
import { choiceAt, valueAt } from '../../../model/simulation/cases/rangePositions.ts';
import { brokenIteration, hypothesisOf } from '../../../model/simulation/setup/hypotheses.ts';
import { pow } from '../../../numerics/pow.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import type { GramUnits } from '../gram/gramSpace.ts';
import type { ReadClaim } from './readClaim.ts';

/** The values of constants and parameters by symbol. */
export type Symbols = Readonly<Record<string, number>>;

/** The symbols of the initial distance and the initial optimality gap. */
export const STARTS = ['D', 'Delta'] as const;

/** The symbol for the number of components, if the theorem does not name it. */
export const COUNT = 'n';

/**
 * One way to choose the values that the caller does not give: for upper bounds such as L, lower bounds such as mu,
 * counts, initial conditions and parameters.
 */
export interface Draw {
  readonly upper: number;
  readonly lower: number;
  /** The value of a count, such as n. */
  readonly exact: number;
  readonly start: number;
  /**
   * The position of the parameters in their ranges, from 0 to 1. By default a parameter is 1, has its value in a tight
   * test case, or is in the middle.
   */
  readonly within?: number;
  /** The positions of single parameters in their ranges. They take precedence over `within`. */
  readonly positions?: Readonly<Record<string, number>>;
}

/** Upper bounds are 1, lower bounds such as mu and fractions are 0.1, and counts are 2. */
const DEFAULTS: Draw = { upper: 1, lower: 0.1, exact: 2, start: 1 };
/**
 * The defaults, then short steps with good conditioning, and long steps with bad conditioning. In the last two, neither
 * L nor D is 1, so that a wrong power of them shows.
 */
export const DRAWS: readonly Draw[] = [
  DEFAULTS,
  { upper: 2, lower: 0.8, exact: 2, start: 0.5, within: 0.2 },
  { upper: 0.5, lower: 0.01, exact: 3, start: 2, within: 0.9 },
];

/** Between this magnitude and its reciprocal, squares neither overflow nor underflow. */
const LARGEST = 1e150;
const isExtreme = (value: number): boolean => Math.abs(value) > LARGEST || Math.abs(value) < 1 / LARGEST;

/**
 * Adds default values: for the constants of the assumptions, for the initial conditions that the bound uses, and then
 * for the parameters in order.
 *
 * @throws {@link InstanceError} for a symbol that the theorem does not have, or a value outside its hypotheses.
 */
export function completed(parsed: ReadClaim, horizon: number, given: Symbols, draw: Draw = DEFAULTS): Symbols {
  const { where, needs, constants, usedSymbols } = parsed;
  const symbols: Record<string, number> = {};
  const sizes = new Set<string>(STARTS);
  const counts = new Set<string>([COUNT]);
  for (const { symbol, is, dimension: measuredIn, isCount } of constants) {
    if (is === 'upper') sizes.add(symbol);
    if (isCount) counts.add(symbol);
    // A dimensionless bound, such as a relative error, is a fraction.
    symbols[symbol] = given[symbol] ?? draw[is === 'upper' && measuredIn === '1' ? 'lower' : is];
  }
  const uncounted = needs.some(({ property, symbols: own }) => property === 'finite-sum' && !own.length);
  if (uncounted) symbols[COUNT] ??= given[COUNT] ?? draw.exact;
  for (const symbol of STARTS) if (usedSymbols.has(symbol)) symbols[symbol] = given[symbol] ?? draw.start;
  if (symbols.L !== undefined && symbols.mu !== undefined) {
    if (symbols.mu !== 0) symbols.kappa = symbols.L / symbols.mu;
    else if (usedSymbols.has('kappa'))
      throw new InstanceError({
        where,
        problem: 'the theorem uses kappa = L/mu, which is undefined at mu = 0',
        advice: 'Set mu to a positive value.',
      });
  }
  symbols.T = horizon;
  const bound = bindParameters(parsed.parameters, given, symbols);
  for (const [name, rule] of Object.entries(parsed.parameters))
    symbols[name] = bound[name] ?? defaultOf(parsed, name, rule, symbols, draw.positions?.[name] ?? draw.within);
  expectSettable(given, symbols, parsed);
  expectValid(symbols, given, { sizes, counts }, where);
  expectInside(parsed, symbols);
  return symbols;
}

/** Rejects values that are not finite or too extreme, negative sizes, and counts that are not positive integers. */
function expectValid(
  symbols: Symbols,
  given: Symbols,
  { sizes, counts }: Record<'sizes' | 'counts', ReadonlySet<string>>,
  where: string,
): void {
  for (const [symbol, value] of Object.entries(symbols)) {
    const expected =
      (!Number.isFinite(value) && `a finite ${symbol}`) ||
      (symbol in given &&
        value !== 0 &&
        isExtreme(value) &&
        `${symbol} with a magnitude between ${1 / LARGEST} and ${LARGEST}`) ||
      (sizes.has(symbol) && value < 0 && `${symbol} >= 0`) ||
      (counts.has(symbol) && !(Number.isInteger(value) && value >= 1) && `an integer ${symbol} >= 1`);
    if (expected) throw new InstanceError({ where, expected, received: String(value) });
  }
}

function expectSettable(given: Symbols, symbols: Symbols, { where, isOfFamily }: ReadClaim): void {
  const unknown = Object.keys(given).find((symbol) => !(symbol in symbols) || symbol === 'T' || symbol === 'kappa');
  if (unknown !== undefined) {
    const settable = Object.keys(symbols).filter(
      (symbol) => symbol !== 'T' && symbol !== 'kappa' && !isOfFamily(symbol),
    );
    const advice =
      unknown === 'T'
        ? 'The number of steps is the horizon: --steps, or { horizon } in code.'
        : didYouMean(unknown, settable).trim();
    throw new InstanceError({
      where,
      problem: `cannot set "${unknown}"; the symbols that can be set are ${settable.join(', ')}`,
      advice,
    });
  }
}

/** Returns the default value of a parameter. */
function defaultOf(
  parsed: ReadClaim,
  name: string,
  rule: ParameterRule,
  symbols: Symbols,
  within: number | undefined,
): number {
  if (rule.kind === 'formula') return valueIn(rule.formula, symbols);
  // A single worker never disagrees with the mean of the workers.
  const least = parsed.workerCounts.includes(name) && outsideRule(rule, 2, symbols) === undefined ? 2 : undefined;
  const preferred = [least ?? 1, ...parsed.near[name]].find((value) => outsideRule(rule, value, symbols) === undefined);
  if (preferred !== undefined && within === undefined) return preferred;
  const u = within ?? 0.5;
  if (rule.kind === 'choice') return choiceAt(rule.values, u);
  const low = valueIn(rule.low, symbols);
  const high = valueIn(rule.high, symbols);
  if (u === 0 || u === 1) return valueAt({ ...rule, low, high }, u);
  const inside = rule.scale === 'log' && low > 0 ? low * pow(high / low, u) : low + u * (high - low);
  return rule.isInteger ? Math.round(Math.max(least ?? low, inside)) : inside;
}

export function rejectDimension(): never {
  throw new UnsupportedError('it uses the dimension d, but a PEP covers all dimensions');
}

function expectComputable(formula: Expr, symbols: Symbols): void {
  const missing = freeSymbols(formula).find((symbol) => !(symbol in symbols));
  if (missing === 'd') rejectDimension();
  if (missing !== undefined)
    throw new UnsupportedError(`it uses ${missing}, which is not a constant of the function class`);
}

export function valueIn(formula: Expr, symbols: Symbols): number {
  expectComputable(formula, symbols);
  return compile(formula, floatField)(symbols as unknown as Record<string, Scalar>) as unknown as number;
}

function outsideRule(rule: ParameterRule, value: number, symbols: Symbols): string | undefined {
  if (rule.kind === 'formula') return undefined;
  if (rule.kind === 'choice') return rule.values.includes(value) ? undefined : `one of ${rule.values.join(', ')}`;
  const low = valueIn(rule.low, symbols);
  const high = valueIn(rule.high, symbols);
  // A computed end of the range has a rounding error.
  const slack = 4 * Number.EPSILON * Math.abs([high, low, 0].find(Number.isFinite)!);
  const fits =
    (rule.open.low ? value > low : value >= low - slack) &&
    (rule.open.high ? value < high : value <= high + slack) &&
    (!rule.isInteger || Number.isInteger(value));
  return fits ? undefined : `${rule.open.low ? '(' : '['}${low}, ${high}${rule.open.high ? ')' : ']'}`;
}

function expectInside({ where, parameters, hypotheses, isOfFamily }: ReadClaim, symbols: Symbols): void {
  for (const [name, rule] of Object.entries(parameters)) {
    const problem = brokenDefinition(name, rule, symbols[name], (formula) => valueIn(formula, symbols));
    if (problem)
      throw new InstanceError({
        where,
        problem,
        advice: 'Set the symbols on the right side of the definition instead.',
      });
    const expected = outsideRule(hypothesisOf(rule), symbols[name], symbols);
    if (expected)
      throw new InstanceError({ where, problem: `${name} = ${symbols[name]} is outside its range ${expected}` });
  }
  for (const { formula, isOfIterations, describe } of hypotheses) {
    const names = freeSymbols(formula);
    // A PEP leaves open the quantities of the initial point that the bound does not use.
    const isOpen =
      STARTS.some((symbol) => names.includes(symbol) && !(symbol in symbols)) || leavesOf(formula).some(isOfRun);
    if (isOpen) continue;
    expectComputable(formula, { ...symbols, k: 0 });
    if (brokenIteration(formula, symbols, isOfIterations ? symbols.T : 0) === undefined) continue;
    const received = names
      .filter((symbol) => symbol in symbols && !isOfFamily(symbol))
      .map((symbol) => `${symbol} = ${symbols[symbol]}`);
    throw new InstanceError({
      where,
      problem: `the hypothesis ${describe()} does not hold for ${received.join(', ') || 'the default values'}`,
    });
  }
}

/**
 * Returns units in which the first two independent constants are 1. Upper bounds such as L come first, then the initial
 * condition, then the rest. The units only scale the variables, and do not change the worst case.
 */
export function unitsOf(parsed: ReadClaim, symbols: Symbols): GramUnits {
  const equations: { F: number; X: number; is: number }[] = [];
  for (const [text, value] of sized(parsed, symbols)) {
    const { F, X } = dimension(text);
    if (isPure({ F, X }) || !(value > 0)) continue;
    const [first] = equations;
    if (first && first.F * X - first.X * F === 0) continue;
    equations.push({ F, X, is: value });
    if (equations.length === 2) break;
  }
  // If only one constant has a unit, such as L, the unit of length is arbitrary.
  if (equations.length === 1) equations.push(equations[0].F === 0 ? { F: 1, X: 0, is: 1 } : { F: 0, X: 1, is: 1 });
  const [a = { F: 1, X: 0, is: 1 }, b = { F: 0, X: 1, is: 1 }] = equations;
  const determinant = a.F * b.X - a.X * b.F;
  const value = pow(a.is, b.X / determinant) * pow(b.is, -a.X / determinant);
  const length = pow(a.is, -b.F / determinant) * pow(b.is, a.F / determinant);
  return { value, length, gradient: value / length };
}

/**
 * Yields the unit and the value of each symbol, in order of preference. The units of the parameters are rarely needed,
 * and are computed lazily.
 */
function* sized(parsed: ReadClaim, symbols: Symbols): Generator<readonly [dimension: string, value: number]> {
  const from = (is: string): (readonly [string, number])[] =>
    parsed.constants.flatMap((constant) =>
      constant.is === is && constant.dimension ? [[constant.dimension, symbols[constant.symbol]] as const] : [],
    );
  const starts = STARTS.map((symbol, i) => [['X', 'F'][i], symbols[symbol]] as const);
  yield* [...from('upper'), ...starts, ...from('lower')].filter(([, value]) => value !== undefined);
  for (const name of Object.keys(parsed.parameters)) yield [parsed.dimensions()?.[name] ?? '1', symbols[name]];
}
