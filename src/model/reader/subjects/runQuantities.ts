/**
 * Splits the formulas of a theorem about a method into measures, and scalar formulas of those.
 *
 * A measure is a number that is computed from the run after each iteration. For example, in `|x - y|^2 + 2*(f(x) - f*)`
 * the second term uses the library's measure `gap`, and `|x - y|^2` gets a new measure. Delta is the initial gap f(x0)
 * - f*, and a "schedule" is a parameter of the method, which may depend on k.
 */

import { lazyRecord } from '../../../common/lazy.ts';
import type { UnitInference } from '../../../language/check/unitInference.ts';
import { apply, COUNTER, literal, NOW, reference } from '../../../language/ir/build.ts';
import { showDimension } from '../../../language/ir/dimension.ts';
import { leavesOf, mapLeaves, soleSymbol, storedTime } from '../../../language/ir/formula.ts';
import type { Expr, Notation, Reference, Variable } from '../../../language/ir/nodes.ts';
import { isRandom } from '../../../language/ir/randomness.ts';
import { isScalarOperation } from '../../../language/ir/scalarOperations.ts';
import { isNonNegative, type KnownSigns } from '../../../language/ir/signs.ts';
import { isReserved } from '../../../language/ir/symbols.ts';
import { isOfRun } from '../../../language/ir/time.ts';
import {
  constantIndex,
  contains,
  freeVariables,
  isApply,
  isLiteral,
  isQuery,
  isScalar,
  isVariable,
  mentions,
  plus,
  references,
  rewrite,
  substitute,
  timeOf,
} from '../../../language/ir/traverse.ts';
import { formulaText } from '../../../language/print/formula.ts';
import { latexOf } from '../../../language/print/latex.ts';
import { fail } from '../../../language/syntax/source.ts';
import type { Measure } from '../../definitions/measure.ts';
import { compileQuantity } from '../../simulation/compile/quantity.ts';
import { roundingError } from '../../simulation/compile/rounding.ts';
import { sumOrProduct } from './coefficients.ts';
import type { OwnFunction } from './customFunction.ts';
import { libraryFormulaOf, usesValueOf } from './libraryQuantities.ts';
import { onlyScalars, type Quantities, scalarFormula } from './subject.ts';

export interface QuantitySetting {
  readonly iterate: Variable;
  readonly notation: Notation;
  readonly ownFunction?: OwnFunction;
  readonly isComposite: boolean;
  readonly signs: KnownSigns;
  readonly units: () => UnitInference;
  /** Returns the definition of a measure in terms of k, unless code computes it. */
  readonly meaningOf: (measure: Variable) => Expr | undefined;
  /** Returns the formula of a parameter of the method in terms of k. */
  readonly formulaOf: (schedule: Reference) => Expr;
  /** Returns the formula of a term of a recurrence in `where`, and undefined for any other variable. */
  readonly termOf: (use: Reference) => Expr | undefined;
  /** Returns the theorem's variable for a symbol of the library, unless the symbol has another meaning there. */
  readonly builtIn: (symbol: string) => Variable | undefined;
}

/** All runs of a test case share their stored initial values, so a random one needs a measure of its own. */
function storedTimeOf(use: Reference): ReturnType<typeof storedTime> {
  const time = storedTime(timeOf(use)!);
  return time === 'initial' && isRandom(use) ? undefined : time;
}

export class RunQuantities {
  /** The measures of the quantities that the library does not have, by their symbol. */
  readonly measures = new Map<string, Measure>();
  private readonly setting: QuantitySetting;
  private readonly quantities: Quantities;

  constructor(setting: QuantitySetting, quantities: Quantities) {
    this.setting = setting;
    this.quantities = quantities;
  }

  formula = (expr: Expr): Expr => {
    // If a formula also uses the initial value of another variable, Delta is replaced by the measure `gap` at iteration
    // 0. A worst-case computation would otherwise fix the constant Delta separately from that value.
    const hasOtherStart = references(expr).some(
      (use) =>
        use.variable.role === 'state' && use.variable !== this.setting.iterate && constantIndex(timeOf(use)!) === 0,
    );
    return scalarFormula(this.withSchedules(expr), (part) => {
      const observed = this.observe(part);
      const gap = hasOtherStart && observed && soleSymbol(observed) === 'Delta' && this.setting.builtIn('gap');
      return gap ? reference(gap, [literal(0)]) : observed;
    });
  };

  /** Returns a formula in which some subexpressions are replaced by the definitions that they came from. */
  abbreviated(expr: Expr, definitionOf: (part: Expr) => Expr | undefined): Expr {
    return scalarFormula(this.withSchedules(expr), (part) => definitionOf(part) ?? this.observe(part));
  }

  /** Returns a formula that does not depend on the run. */
  constantFormula = (expr: Expr): Expr =>
    scalarFormula(this.withSchedules(expr), (part) => {
      const builtIn = this.libraryQuantity(part);
      if (builtIn && !leavesOf(builtIn).some(isOfRun)) return builtIn;
      return this.startQuantity(part) ?? this.constantSum(part) ?? this.coefficient(part) ?? onlyScalars(part);
    });

  private coefficient(expr: Expr): Expr | undefined {
    if (expr.op === 'variable') return this.setting.termOf(expr);
    const isSumOrProduct = expr.op === 'reduce' && (expr.by === 'sum' || expr.by === 'prod') && isScalar(expr);
    return isSumOrProduct ? sumOrProduct(expr, this.constantFormula) : undefined;
  }

  /** Returns a sum whose terms are all equal, such as that of a constant step size, as a product. */
  private constantSum(expr: Expr): Expr | undefined {
    if (expr.op !== 'reduce' || expr.by !== 'sum' || !isScalar(expr)) return undefined;
    const [first, last, term] = expr.args.map((arg) => this.withSchedules(arg));
    if (mentions(term, expr.index)) return undefined;
    const count = apply('max', [literal(0), plus(isLiteral(first, 0) ? last : apply('subtract', [last, first]), 1)]);
    return this.constantFormula(apply('multiply', [count, term]));
  }

  /** Writes D for |x_0 - x*| and Delta for the initial gap, and keeps everything else. */
  withConstants = (expr: Expr): Expr =>
    scalarFormula(expr, (part) => {
      const builtIn = this.libraryQuantity(part);
      if (builtIn && !leavesOf(builtIn).some(isOfRun)) return builtIn;
      return isScalarOperation(part) ? undefined : part;
    });

  /** Replaces the parameters of the method outside of quantities by their formulas. */
  private withSchedules(expr: Expr): Expr {
    if (expr.op === 'variable' && expr.variable.role === 'schedule')
      return substitute(this.setting.formulaOf(expr), COUNTER, timeOf(expr)!);
    return isScalarOperation(expr) ? { ...expr, args: expr.args.map((arg) => this.withSchedules(arg)) } : expr;
  }

  /** Returns the measure or constant that replaces an expression, or undefined for a scalar operation that stays. */
  private observe(expr: Expr): Expr | undefined {
    // An absolute value is measured as a whole, so that the tests of its mean know that it is not negative.
    const isMagnitude =
      isApply(expr, 'abs') && contains(expr, ({ op }) => op === 'oracle') && this.setting.units().dimensionOf(expr);
    if (isScalarOperation(expr) && !isMagnitude) return this.libraryQuantity(expr);
    if (this.isOfLongRun(expr)) return reference(this.quantities.variableFor(expr, this.setting.notation));
    const isStored =
      expr.op === 'variable' && expr.args.length === 1 && isOfRun(expr) && expr.variable.role !== 'local';
    const isMistakable = isStored && expr.variable.role === 'state' && isReserved(expr.variable.symbol);
    if (isStored && !isMistakable && storedTimeOf(expr)) {
      if (expr.variable.role === 'state') this.addMeasure(expr.variable.symbol, { ...expr, args: [NOW] });
      return expr;
    }
    const expanded = this.withMeanings(expr);
    return this.startQuantity(expanded) ?? this.libraryQuantity(expanded) ?? this.measuredQuantity(expanded);
  }

  /** Tests whether an expression is `x -> x*` or `Var[x]`. */
  private isOfLongRun(expr: Expr): boolean {
    const [of, limit] = expr.args;
    if (isApply(expr, 'tendsTo'))
      return isQuery(limit, 'minimizer') && references(of)[0]?.variable === this.setting.iterate;
    if (expr.op !== 'statistic' || expr.statistic !== 'variance') return false;
    const use = of.op === 'entry' ? of.args[0] : of;
    if (use.op !== 'variable' || use.variable.role !== 'state' || !isVariable(timeOf(use)!, COUNTER))
      fail(expr.span, 'Var[...] takes a variable of the method', 'Write Var[x].');
    return true;
  }

  /** Replaces measures by their definitions. */
  private withMeanings(expr: Expr): Expr {
    return rewrite(expr, (part) => {
      if (part.op !== 'variable' || part.variable.role !== 'measure') return undefined;
      const meaning =
        this.setting.meaningOf(part.variable) ??
        fail(
          part.span,
          `${part.variable.name} is available only for the current iteration, the previous one and the start, and not inside another quantity`,
        );
      return { ...substitute(meaning, COUNTER, timeOf(part)!), span: part.span };
    });
  }

  private libraryQuantity(expr: Expr): Expr | undefined {
    const isOfProblem = contains(expr, (part) => part.op === 'oracle' || part.op === 'norm');
    const formula = isOfProblem && isScalar(expr) ? libraryFormulaOf(expr) : undefined;
    const builtIn = formula && this.setting.builtIn(leavesOf(formula)[0].variable.symbol);
    if (!builtIn) return undefined;
    if (this.setting.isComposite && usesValueOf(expr, 'objective') && !usesValueOf(expr, 'regularizer'))
      fail(
        expr.span,
        'f* is the minimum of f + h here, but this formula has f alone',
        'Write gap, f(x) + h(x) - f*, or f(x) + h(x) - f(x*) - h(x*).',
      );
    return mapLeaves(formula, (use) => ({ ...use, variable: builtIn, span: expr.span }));
  }

  /**
   * With the user's own function, a quantity of x0 and the function's parameters is a constant that conditions can use.
   */
  private startQuantity(expr: Expr): Expr | undefined {
    const { ownFunction, iterate } = this.setting;
    if (!ownFunction || isScalarOperation(expr) || contains(expr, ({ op }) => op === 'oracle' || op === 'statistic'))
      return undefined;
    const isAtStart = (use: Reference): boolean => use.variable !== iterate || constantIndex(timeOf(use)!) === 0;
    const isKnown = (variable: Variable): boolean =>
      variable === iterate ||
      variable.role === 'dimension' ||
      (variable.role === 'parameter' && ownFunction.instanceNames.includes(variable.name));
    if (![...freeVariables(expr)].every(isKnown) || !references(expr).every(isAtStart)) return undefined;
    const quantity = this.quantities.variableFor(expr, this.setting.notation);
    ownFunction.addStartQuantity(quantity.symbol, expr);
    return reference(quantity);
  }

  /** A quantity of the previous iteration or of the start shares its measure with that of the current iteration. */
  private measuredQuantity(expr: Expr): Expr {
    const uses = references(expr).filter(isOfRun);
    const times = new Set(uses.map((use) => (use.variable.role === 'local' ? undefined : storedTimeOf(use))));
    const [time] = times.size === 1 ? times : [];
    const atTime = (iteration: Expr): Expr =>
      rewrite(expr, (part) =>
        part.op === 'variable' && isOfRun(part) ? { ...part, args: part.args.with(-1, iteration) } : undefined,
      );
    const usesCounter = mentions(atTime(literal(0)), COUNTER);
    const isShared =
      !usesCounter &&
      (time === 'previous' || (time === 'initial' && uses.some(({ variable }) => variable !== this.setting.iterate)));
    const measured = isShared ? atTime(NOW) : expr;
    const quantity = this.quantities.variableFor(measured, this.setting.notation, true);
    this.addMeasure(quantity.symbol, measured);
    return reference(quantity, [isShared ? (time === 'previous' ? plus(NOW, -1) : literal(0)) : NOW]);
  }

  private addMeasure(symbol: string, expr: Expr): void {
    if (this.measures.has(symbol)) return;
    const { ownFunction, signs, iterate, notation } = this.setting;
    // A quantity whose terms have different units counts as a pure number. The test that rescales f and x then reports
    // the mismatch.
    const unit = ownFunction ? { F: 0, X: 0 } : this.setting.units().dimensionOf(expr);
    const fields = {
      title:
        expr.op === 'variable' && expr.variable.symbol === symbol
          ? `${expr.variable.name} of the method`
          : formulaText(expr, notation),
      symbol,
      dimension: unit && (unit.F !== 0 || unit.X !== 0) ? showDimension(unit) : '1',
      start: compileQuantity(expr),
    };
    const derived = lazyRecord({
      latex: () => latexOf(expr, { notation }),
      ...(!ownFunction && { startWithRounding: () => compileQuantity(expr, roundingError(expr, iterate)) }),
    });
    this.measures.set(
      symbol,
      Object.assign(
        derived,
        fields,
        ownFunction ? { signed: true } : { expression: expr, signed: !isNonNegative(expr, signs) },
      ) as Measure,
    );
  }
}
