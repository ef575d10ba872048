/** Splits the formulas of a theorem about a method into measures of the run, and scalar formulas of their names. */

import { lazyRecord } from '../../common/lazy.js';
import type { UnitInference } from '../../language/check/unitInference.js';
import { COUNTER, literal, NOW } from '../../language/ir/build.js';
import { showDimension } from '../../language/ir/dimension.js';
import type { Expr, Reference, Variable } from '../../language/ir/nodes.js';
import { isOfRun } from '../../language/ir/time.js';
import {
  constantIndex,
  contains,
  freeVariables,
  isApply,
  isQuery,
  isScalar,
  isVariable,
  mentions,
  offsetFrom,
  references,
  rewrite,
  substitute,
  timeOf,
} from '../../language/ir/traverse.js';
import { fail, spanText } from '../../language/syntax/source.js';
import { toTree } from '../../language/untyped/fromIr.js';
import { latexOfTree } from '../../language/untyped/latex.js';
import { textOf } from '../../language/untyped/printer.js';
import { parts, type Tree } from '../../language/untyped/tree.js';
import { compileQuantity } from '../../simulation/compile/quantity.js';
import { roundingError } from '../../simulation/compile/rounding.js';
import { viewName } from '../../simulation/compile/updateRule.js';
import type { Measure } from '../../simulation/measure.js';
import { ARRIVES } from './asymptotics.js';
import type { OwnFunction } from './customFunction.js';
import { libraryNameOf, usesValueOf } from './libraryQuantities.js';
import { isNonNegative, type KnownSigns } from './signs.js';
import { isScalarOperation, onlyScalars, scalarFormula } from './subject.js';

export interface QuantitySetting {
  readonly iterate: Variable;
  readonly ownFunction?: OwnFunction;
  readonly isComposite: boolean;
  readonly signs: KnownSigns;
  readonly units: () => UnitInference;
  /** Returns the definition of a measure in terms of k, unless code computes it. */
  readonly meaningOf: (measure: Variable) => Expr | undefined;
  /** Returns the formula of a parameter of the method in terms of k. */
  readonly formulaOf: (schedule: Reference) => Expr;
  /** Tests whether a name of the library still has its built-in meaning. */
  readonly isBuiltIn: (name: string) => boolean;
}

/** Removes the suffix of `gapPrev` and `gap0`, the engines' names for a measure one iteration earlier and at the start. */
export const baseSymbol = (symbol: string): string => symbol.replace(/(Prev|0)$/, '');

/** Returns that suffix for an iteration, or undefined if the engines have no name for it. */
function suffixOf(time: Expr): string | undefined {
  const offset = offsetFrom(time, COUNTER);
  return offset === 0 ? '' : offset === -1 ? 'Prev' : (constantIndex(time) ?? 1) <= 0 ? '0' : undefined;
}

export class RunQuantities {
  /** The measures of the quantities that the library does not have, by name. */
  readonly measures = new Map<string, Measure>();

  constructor(private readonly setting: QuantitySetting) {}

  formula = (expr: Expr): string => {
    // Next to the initial values of other variables the initial gap is a measure as well. As the constant Delta, a worst
    // case would fix it separately from them.
    const hasOtherStart = references(expr).some(
      (use) =>
        use.variable.role === 'state' && use.variable !== this.setting.iterate && constantIndex(timeOf(use)!) === 0,
    );
    return scalarFormula(this.withSchedules(expr), (part) => {
      const name = this.nameOf(part);
      return hasOtherStart && typeof name === 'object' && name.name === 'Delta' ? 'gap0' : name;
    });
  };

  /** Returns a formula in which some subexpressions are replaced by the names of their definitions. */
  abbreviated(expr: Expr, definitionOf: (part: Expr) => string | undefined): string {
    return scalarFormula(this.withSchedules(expr), (part) => definitionOf(part) ?? this.nameOf(part));
  }

  /** Returns a formula that does not depend on the run. */
  constantFormula = (expr: Expr): string =>
    scalarFormula(this.withSchedules(expr), (part) => {
      const builtIn = this.libraryName(part);
      if (builtIn && parts(builtIn).some(({ name }) => name === 'D' || name === 'Delta')) return builtIn;
      return this.startQuantity(part) ?? onlyScalars(part);
    });

  /** Replaces the parameters of the method outside of quantities by their formulas. */
  private withSchedules(expr: Expr): Expr {
    if (expr.op === 'variable' && expr.variable.role === 'schedule')
      return substitute(this.setting.formulaOf(expr), COUNTER, timeOf(expr)!);
    return isScalarOperation(expr) ? { ...expr, args: expr.args.map((arg) => this.withSchedules(arg)) } : expr;
  }

  private nameOf(expr: Expr): string | Tree | undefined {
    // An absolute value is measured as a whole, so that the tests of its mean know that it is not negative.
    const isMagnitude =
      isApply(expr, 'abs') && contains(expr, ({ op }) => op === 'oracle') && this.setting.units().dimensionOf(expr);
    if (isScalarOperation(expr) && !isMagnitude) return this.libraryName(expr);
    if (
      isApply(expr, 'tendsTo') &&
      isQuery(expr.args[1], 'minimizer') &&
      references(expr.args[0])[0]?.variable === this.setting.iterate
    )
      return ARRIVES;
    if (expr.op === 'statistic' && expr.statistic === 'variance') return varianceName(expr);
    const suffix =
      expr.op === 'variable' && expr.args.length === 1 && isOfRun(expr) ? suffixOf(timeOf(expr)!) : undefined;
    if (expr.op === 'variable' && suffix !== undefined && expr.variable.role !== 'local') {
      if (expr.variable.role === 'state') this.addMeasure(expr.variable.symbol, { ...expr, args: [NOW] });
      return expr.variable.symbol + suffix;
    }
    const expanded = this.withMeanings(expr);
    return this.startQuantity(expanded) ?? this.libraryName(expanded) ?? this.quantityName(expanded);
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

  private libraryName(expr: Expr): Tree | undefined {
    const isOfProblem = contains(expr, (part) => part.op === 'oracle' || part.op === 'norm');
    const builtIn = isOfProblem && isScalar(expr) ? libraryNameOf(expr) : undefined;
    const name = builtIn && (builtIn.args[0] ?? builtIn).name!;
    if (!name || !this.setting.isBuiltIn(baseSymbol(name))) return undefined;
    if (this.setting.isComposite && usesValueOf(expr, 'objective') && !usesValueOf(expr, 'regularizer'))
      fail(
        expr.span,
        'f* is the minimum of f + h here, but this formula has f alone',
        'Write gap, f(x) + h(x) - f*, or f(x) + h(x) - f(x*) - h(x*).',
      );
    return builtIn;
  }

  /** With the user's own function, a quantity of x0 and the function's parameters is a constant that conditions can use. */
  private startQuantity(expr: Expr): string | undefined {
    const { ownFunction, iterate } = this.setting;
    if (!ownFunction || isScalarOperation(expr) || contains(expr, ({ op }) => op === 'oracle' || op === 'statistic'))
      return undefined;
    const isAtStart = (use: Reference): boolean => use.variable !== iterate || constantIndex(timeOf(use)!) === 0;
    const isKnown = (one: Variable): boolean =>
      one === iterate ||
      one.role === 'dimension' ||
      (one.role === 'parameter' && ownFunction.instanceNames.includes(one.name));
    if (![...freeVariables(expr)].every(isKnown) || !references(expr).every(isAtStart)) return undefined;
    const name = `‹${textOf(toTree(expr))}›`;
    ownFunction.addStartQuantity(name, expr);
    return name;
  }

  /** A quantity of the previous iteration or of the start shares its measure with that of the current iteration. */
  private quantityName(expr: Expr): string {
    const uses = references(expr).filter(isOfRun);
    const suffixes = new Set(uses.map((use) => (use.variable.role === 'local' ? undefined : suffixOf(timeOf(use)!))));
    const [suffix] = suffixes.size === 1 ? suffixes : [];
    const atTime = (time: Expr): Expr =>
      rewrite(expr, (part) =>
        part.op === 'variable' && isOfRun(part) ? { ...part, args: part.args.with(-1, time) } : undefined,
      );
    const usesCounter = mentions(atTime(literal(0)), COUNTER);
    const isShared =
      !usesCounter &&
      (suffix === 'Prev' || (suffix === '0' && uses.some(({ variable }) => variable !== this.setting.iterate)));
    const measured = isShared ? atTime(NOW) : expr;
    const name = `‹${textOf(toTree(measured))}›`;
    this.addMeasure(name, measured);
    return isShared ? name + suffix : name;
  }

  private addMeasure(symbol: string, expr: Expr): void {
    if (this.measures.has(symbol)) return;
    const { ownFunction, signs, iterate } = this.setting;
    const tree = toTree(expr);
    const is = textOf(tree);
    const unit = ownFunction ? { F: 0, X: 0 } : this.setting.units().dimensionOf(expr);
    if (!unit && expr.op !== 'variable')
      fail(
        expr.span,
        `the unit of "${spanText(expr.span)}" cannot be inferred`,
        "Check that its terms have the same unit, and give the units of parameters under `symbols`, as in { c: 'a constant [X^2/F]' }.",
      );
    const fields = {
      title: expr.op === 'variable' ? `${is} of the method` : is,
      symbol,
      dimension: unit && (unit.F !== 0 || unit.X !== 0) ? showDimension(unit) : '1',
      start: compileQuantity(expr),
    };
    const numbers = new Set(
      references(expr).flatMap(({ variable }) => (variable.role === 'parameter' ? variable.symbol : [])),
    );
    const derived = lazyRecord({
      latex: () => latexOfTree(tree, numbers),
      ...(!ownFunction && { rounding: () => compileQuantity(roundingError(expr, iterate)) }),
    });
    this.measures.set(
      symbol,
      Object.assign(
        derived,
        fields,
        ownFunction ? { signed: true } : { is, signed: !isNonNegative(expr, signs) },
      ) as Measure,
    );
  }
}

function varianceName({ args: [of], span }: Expr): string {
  const use = of.op === 'entry' ? of.args[0] : of;
  if (use.op !== 'variable' || use.variable.role !== 'state' || !isVariable(timeOf(use)!, COUNTER))
    fail(span, 'Var[...] takes a variable of the method', 'Write Var[x].');
  return `‹Var[${viewName(use.variable)}]›`;
}
