/**
 * Compares the range that a class requires of its constants with the hypotheses of a theorem.
 *
 * A proof uses that range: the mu of `strongly-convex(mu)` is positive. The same inequality, written as a formula, also
 * has a meaning for mu <= 0. So each limit of the range falls into one of four cases:
 *
 *     hypotheses on mu              case          consequence
 *     0 < mu <= L                   implied       none
 *     mu <= L, or none              open          "Read as" lists mu > 0 after "by default"
 *     0 <= mu                       closed        the same: a proof leaves out the end of the range
 *     -L <= mu, or mu = a - b       exceeded      the class is too small: no proof uses it, and the tests cannot pass
 *
 * A sign is open by the rule for every other number, which is in `defaultSigns.ts`. The name of a class includes the
 * range, so with a name the open case needs no default.
 */

import { ownValue } from '../../../common/records.ts';
import { apply, literal } from '../../../language/ir/build.ts';
import {
  asInequality,
  directLimit,
  type Inequality,
  isUseOf,
  type Limit,
  usesSymbol,
} from '../../../language/ir/inequalities.ts';
import {
  constantValue,
  type Interval,
  type Intervals,
  intervalOf,
  NON_NEGATIVE,
  REALS,
  signOf,
} from '../../../language/ir/intervals.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { narrowIntervals, solveInequality } from '../../../language/ir/solveInequality.ts';
import type { Recognition } from '../../../language/ir/statement.ts';
import { symbolFor } from '../../../language/ir/symbols.ts';
import { conjuncts, isApply, isSame, references, rewrite } from '../../../language/ir/traverse.ts';
import { assumptions } from '../../library/assumptions.ts';
import {
  boundsSize,
  conditionAssumption,
  isCondition,
  rangeOfConstant,
  requirement,
} from '../../problems/assumption.ts';
import { isOnlySquared, positiveByDefault } from './defaultSigns.ts';

/** An assumption of a theorem, before the ranges of its constants are known. */
export interface StatedAssumption extends Recognition {
  /** Whether the author wrote a formula, and not the name of a class. */
  readonly isFormula: boolean;
  /** The author's formula for each constant. It is missing if that is the constant's own symbol. */
  readonly constants?: readonly Expr[];
}

export interface RangeSetting {
  /** The hypotheses on numbers, in the symbols of the constants. */
  readonly conditions: readonly Expr[];
  /** The symbols that these hypotheses introduce. */
  readonly free: readonly string[];
  /** The constants of all assumptions. */
  readonly constants: readonly string[];
  /** The ranges of the parameters and the constants. */
  readonly intervals: Intervals;
}

/** Returns an assumption as the engines may use it, and the limits of its constants that are defaults. */
export function withRanges(
  stated: StatedAssumption,
  setting: RangeSetting,
): { recognition: Recognition; defaults: Expr[] } {
  const { isFormula, constants: formulas, ...recognition } = stated;
  const { property, symbols } = requirement(recognition.tested);
  const assumption = isCondition(property) ? conditionAssumption(property) : ownValue(assumptions, property);
  const constants = (assumption?.constants ?? []).slice(0, symbols.length);
  const limits = constants.flatMap(({ symbol, is, isCount }, i) => {
    if (isCount || (!isFormula && (setting.conditions.length === 0 || boundsSize(assumption)))) return [];
    const written = new WrittenRange(symbols[i], isFormula ? setting : withoutSquares(setting, symbols[i]));
    const formula = formulas?.[i];
    return conjuncts(rangeOfConstant(assumption!, symbol)).map((required) => {
      const limit = directLimit(required, symbolFor(symbol))!;
      // `E[|g(x) - ∇f(x)|^2] <= s` needs no default s >= 0.
      const evident =
        boundsSize(assumption) && !written.mayBeNegative ? NON_NEGATIVE : formula && intervalOf(formula, new Map());
      const isEvident = evident !== undefined && isWithin(evident, limit);
      return {
        status: isEvident ? 'implied' : written.compare(limit, is === 'exact'),
        isSigned: written.mayBeNegative,
        holds: rewrite(required, (part) => (isUseOf(part, symbolFor(symbol)) ? formula : undefined)),
      };
    });
  });
  const exceeded = limits.filter(({ status }) => status === 'exceeded');
  const isSigned = recognition.isSigned || exceeded.some((limit) => limit.isSigned);
  if (isSigned || exceeded.length > 0)
    return {
      recognition: { ...recognition, isSigned, impliesClassOn: 'nothing', isClassTooSmall: true },
      defaults: [],
    };
  const defaults = limits.filter(({ status }) => status === 'closed' || (status === 'open' && isFormula));
  return { recognition, defaults: defaults.map(({ holds }) => holds) };
}

/** Next to the name of a class, `mu^2 <= c` is an upper limit, and does not allow a negative mu. */
const withoutSquares = (setting: RangeSetting, symbol: string): RangeSetting => ({
  ...setting,
  conditions: setting.conditions.filter(
    (condition) => !usesSymbol(condition, symbol) || !isOnlySquared(condition, symbol),
  ),
});

const isSign = ({ side, value }: Limit): boolean => side === 'lower' && constantValue(value) === 0;

function isWithin([low, high]: Interval, { side, value, isStrict }: Limit): boolean {
  const end = constantValue(value)!;
  const slack = side === 'lower' ? low - end : end - high;
  return isStrict ? slack > 0 : slack >= 0;
}

/** What the hypotheses say about one constant, if its class is ignored. */
class WrittenRange {
  /** It is false if they only limit it from above, use it as a divisor, or do not mention it. */
  readonly mayBeNegative: boolean;
  private readonly symbol: string;
  private readonly inequalities: readonly Inequality[];
  private readonly intervals: Intervals;

  constructor(symbol: string, { conditions, free, constants, intervals }: RangeSetting) {
    // In bounded-variance(sigma^2), the author's sigma is the root of the constant, and has its sign.
    const withoutRoots = (condition: Expr): Expr =>
      rewrite(condition, (part) => (isApply(part, 'sqrt') && isUseOf(part.args[0], symbol) ? part.args[0] : undefined));
    const all = conditions.flatMap(conjuncts).map(withoutRoots).flatMap(bothDirections);
    this.symbol = symbol;
    this.inequalities = all.flatMap((condition) => asInequality(condition) ?? []);
    this.intervals = narrowIntervals(this.inequalities, [symbol, ...free], new Map(intervals).set(symbol, REALS));
    const ofRange = all.filter((condition) => this.isAboutRange(condition, constants));
    const isOpen = positiveByDefault([symbol], free, ofRange, intervals).length > 0;
    this.mayBeNegative = !isOpen && !this.implies({ side: 'lower', value: literal(0), isStrict: false });
  }

  /**
   * Tests for `mu >= a - b`, `mu^2 <= L^2` and `eta > -2*mu`. A limit of a step size, such as
   * `eta <= 1 - sqrt(1 - mu)`, presumes the range and does not state it.
   */
  private isAboutRange(condition: Expr, constants: readonly string[]): boolean {
    const { symbol, intervals } = this;
    const inequality = asInequality(condition);
    const limits = (inequality && solveInequality(inequality, symbol, intervals)) ?? [];
    return (
      directLimit(condition, symbol) !== undefined ||
      references(condition).every((use) => constants.includes(use.variable.symbol)) ||
      limits.some(({ value }) => signOf(value, intervals) < 0)
    );
  }

  /** @param isExact - Whether the constant is an exponent. A bound may be loosened past its range, as in delta <= 2. */
  compare(required: Limit, isExact: boolean): 'implied' | 'closed' | 'open' | 'exceeded' {
    if (this.implies(required)) return 'implied';
    const isAtEnd = ({ side, value }: Limit): boolean =>
      side === required.side && constantValue(value) === constantValue(required.value);
    if (this.implies({ ...required, isStrict: false }))
      return this.limitsOf(this.symbol).some(isAtEnd) ? 'closed' : 'open';
    const isLimited = isExact && this.intervals.get(this.symbol)!.some(Number.isFinite);
    return this.mayBeNegative || (isLimited && !isSign(required)) ? 'exceeded' : 'open';
  }

  private limitsOf(symbol: string): Limit[] {
    return this.inequalities.flatMap((inequality) => solveInequality(inequality, symbol, this.intervals) ?? []);
  }

  /** Tests whether the hypotheses imply a limit such as "> 0". */
  private implies(required: Limit, symbol = this.symbol, visited: readonly string[] = []): boolean {
    return this.limitsOf(symbol).some(({ side, value, isStrict }) => {
      if (side !== required.side) return false;
      const needed = { ...required, isStrict: required.isStrict && !isStrict };
      if (isWithin(intervalOf(value, this.intervals), needed) || this.isOrderedDifference(value, needed)) return true;
      // Intervals have no open ends, so the chain 0 < mu <= L is followed link by link.
      const next = value.op === 'variable' ? value.variable.symbol : symbol;
      return ![symbol, ...visited].includes(next) && this.implies(needed, next, [symbol, ...visited]);
    });
  }

  /** Tests whether a hypothesis b < a gives the difference a - b the required sign. */
  private isOrderedDifference(value: Expr, required: Limit): boolean {
    if (!isApply(value, 'subtract') || required.side !== 'lower' || constantValue(required.value) !== 0) return false;
    return this.inequalities.some(
      ({ lesser, greater, isStrict }) =>
        isSame(greater, value.args[0]) && isSame(lesser, value.args[1]) && (isStrict || !required.isStrict),
    );
  }
}

/** An equation such as `mu = lambda - rho` limits its symbols from both sides. */
const bothDirections = (condition: Expr): Expr[] =>
  isApply(condition, '=')
    ? [condition.args, condition.args.toReversed()].map((args) => apply('<=', args))
    : [condition];
