/**
 * Recognizes the library's named quantities (its "measures") where a theorem writes them out, such as `gap` in `f(x) -
 * f*`. Performance estimation and the proofs know these quantities by name.
 */

import { parseFormula } from '../../../language/check/formula.ts';
import { checkMeasureAlone } from '../../../language/check/measure.ts';
import { measuredVariable } from '../../../language/check/theoremScope.ts';
import { apply, COUNTER, literal, NOW, oracle, reference, SCALAR, variable } from '../../../language/ir/build.ts';
import { soleSymbol } from '../../../language/ir/formula.ts';
import type { Expr, ExprOf } from '../../../language/ir/nodes.ts';
import { withoutRegularizer } from '../../../language/ir/rewrites.ts';
import { shapeOf } from '../../../language/ir/shape.ts';
import {
  contains,
  isApply,
  isLiteral,
  isQuery,
  isVariable,
  plus,
  rewrite,
  substitute,
} from '../../../language/ir/traverse.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import type { Measure } from '../../definitions/measure.ts';
import * as library from '../../library/measures/index.generated.ts';

export const LIBRARY_MEASURES: ReadonlyMap<string, Measure> = new Map(
  Object.values(library).map((measure) => [measure.symbol, measure]),
);

/** The measures of generalization. They read only the iterate, so a system can have them too. */
export const TRAINING_MEASURES = [...LIBRARY_MEASURES.values()].filter(({ training }) => training);

/**
 * The recurrences of the measures that are computed in code but are just sequences of numbers, in the syntax of a
 * theorem's `where`.
 */
export const RECURRENCES: ReadonlyMap<Measure | undefined, string> = new Map([
  [library.accelerationWeight, 'tk0 = 0, tk+ = (1 + sqrt(1 + 4*tk^2))/2'],
]);

/** Hints for measures whose name in code is not their symbol. */
export const MEASURE_HINTS: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries({ ...library, testGap: library.generalizationGap }).flatMap(([name, { symbol }]) =>
    symbol === name ? [] : [[name, `In a formula this measure is called ${symbol}.`]],
  ),
);

/** The constants of the initial point, and other ways to write measures. */
const ALTERNATIVES = {
  'f(x0) - f*': 'Delta',
  '|x0 - x*|': 'D',
  '|x0 - x*|^2': 'D^2',
  'f(1/k*sum_{j<k} x_j) - f*': 'avgGap',
  'mean_{j<k} f(x_j) - f*': 'meanGap',
  '1/k*sum_{j<k} f(x_j) - f*': 'meanGap',
  'min_{j<k} f(x_j) - f*': 'bestGap',
  'lambdaMin(∇²f(x))': 'lowest',
};

let table: ReadonlyMap<string, Expr> | undefined;

/**
 * Maps the shape (`shapeOf`) of each written-out quantity to its name, for the current, the previous and the initial
 * iterate.
 */
function buildTable(): ReadonlyMap<string, Expr> {
  const check = (text: string): Expr => checkMeasureAlone(parseExpression({ text, where: 'measure' })).expr;
  const measures = [...LIBRARY_MEASURES.values()].flatMap(({ is, symbol }) => {
    const definition = is === undefined ? undefined : check(is);
    // A measure that is just a variable or its norm, such as |e|, is skipped: another method may use that letter for
    // something else.
    if (
      !definition ||
      (definition.op === 'norm' || isApply(definition, 'abs') ? definition.args[0] : definition).op === 'variable'
    )
      return [];
    const measure = measuredVariable(symbol);
    return [withoutRegularizer(definition), definition].flatMap((expr) =>
      [NOW, plus(NOW, -1), literal(0)].map(
        (time) => [shapeOf(substitute(expr, COUNTER, time)), reference(measure, [time])] as const,
      ),
    );
  });
  const others = Object.entries(ALTERNATIVES).map(([text, name]) => {
    const formula = LIBRARY_MEASURES.has(name) ? reference(measuredVariable(name), [NOW]) : parseFormula(name);
    return [shapeOf(check(text)), formula] as const;
  });
  return new Map([...measures, ...others]);
}

/** Returns `gap` for `f(x) - f*`, and `D^2` for `|x0 - x*|^2`. */
export const libraryFormulaOf = (expr: Expr): Expr | undefined => (table ??= buildTable()).get(shapeOf(expr));

const isValueOf = (expr: Expr, role: string): expr is ExprOf<'oracle'> =>
  isQuery(expr, 'value') && expr.of!.role === role && expr.indexCount === 0;

export const usesValueOf = (expr: Expr, role: 'objective' | 'regularizer'): boolean =>
  contains(expr, (part) => isValueOf(part, role));

const isAtMinimizer = (expr: Expr, role: string): boolean =>
  isValueOf(expr, role) && isQuery(expr.args[0], 'minimizer');

/** Returns f* for `min_u f(u)`, or for `min_u (f(u) + h(u))` if the objective is composite. */
function minimumOfObjective(
  { variable: unknown, gives, args: [value], span }: ExprOf<'minimize'>,
  isComposite: boolean,
): Expr | undefined {
  const [first, second] = isApply(value, 'add') ? value.args : [value];
  const isOf = (term: Expr, role: string): boolean => isValueOf(term, role) && isVariable(term.args[0], unknown);
  const isMinimum =
    gives === 'value' && isOf(first, 'objective') && (second ? isOf(second, 'regularizer') : !isComposite);
  return isMinimum ? oracle('minimum', [], { of: (first as ExprOf<'oracle'>).of, type: SCALAR, span }) : undefined;
}

/** In a sum of losses x* is the best decision in hindsight: `sum_j l_j(x*)` is `min_u sum_j l_j(u)`. */
function bestLossIn(sum: Expr): Expr | undefined {
  if (sum.op !== 'reduce' || (sum.by !== 'sum' && sum.by !== 'mean')) return undefined;
  const [first, last, term] = sum.args;
  const isBest = (loss: Expr): boolean =>
    isQuery(loss, 'value') && loss.of!.role === 'loss' && isQuery(loss.args[0], 'minimizer');
  const over = (summand: Expr): Expr => ({ ...sum, args: [first, last, summand] });
  if (isApply(term, 'subtract') && isBest(term.args[1]))
    return apply('subtract', [over(term.args[0]), bestLossIn(over(term.args[1]))!], SCALAR, sum.span);
  if (!isBest(term)) return undefined;
  const decision = variable('u', 'argument', { type: term.args[0].type, isPosition: true });
  const objective = over({ ...term, args: term.args.with(0, reference(decision)) });
  return { op: 'minimize', variable: decision, gives: 'value', args: [objective], type: SCALAR, span: sum.span };
}

/**
 * Rewrites `f(x*)` as `f*`, and `|x* - x|` as `|x - x*|`.
 *
 * @param isComposite - Whether the objective is f + h. Then `f*` is `f(x*) + h(x*)`.
 */
export function inStandardForm(expr: Expr, isComposite: boolean): Expr {
  const minimumFor = (values: readonly Expr[]): Expr | undefined => {
    const value = values.find((value) => isAtMinimizer(value, 'objective')) as ExprOf<'oracle'> | undefined;
    const isComplete = value && (!isComposite || values.some((value) => isAtMinimizer(value, 'regularizer')));
    return isComplete ? oracle('minimum', [], { of: value.of, type: SCALAR, span: value.span }) : undefined;
  };
  return rewrite(expr, (part) => {
    const [a, b] = part.args;
    if (part.op === 'norm' && isApply(a, 'subtract') && isQuery(a.args[0], 'minimizer'))
      return { ...part, args: part.args.with(0, { ...a, args: a.args.toReversed() }) };
    // The σ of `bounded-variance(σ^2)` is the root of a constant.
    if (isApply(part, 'power') && isLiteral(b, 2) && isApply(a, 'sqrt') && isOfConstants(a)) return a.args[0];
    const optimum = part.op === 'minimize' ? minimumOfObjective(part, isComposite) : bestLossIn(part);
    if (optimum) return optimum;
    if (!isComposite) return minimumFor([part]);
    if (!isApply(part, 'add', 'subtract')) return undefined;
    const ofChain = isApply(a, part.primitive) ? minimumFor([a.args[1], b]) : undefined;
    return (
      (part.primitive === 'add' && minimumFor(part.args)) ||
      (ofChain && apply(part.primitive, [a.args[0], ofChain], SCALAR, part.span))
    );
  });
}

/** Tests for a product or quotient of symbols that are known before the run. */
const isOfConstants = (expr: Expr): boolean =>
  expr.op === 'variable'
    ? expr.variable.role === 'parameter'
    : expr.op === 'literal' || (isApply(expr, 'sqrt', 'multiply', 'divide') && expr.args.every(isOfConstants));

/** Returns the library's measure that a text names or writes out. */
export function recognizeMeasure(text: string): Measure | undefined {
  if (LIBRARY_MEASURES.has(text)) return LIBRARY_MEASURES.get(text);
  const formula = libraryFormulaOf(checkMeasureAlone(parseExpression({ text, where: 'measure' })).expr);
  return formula && LIBRARY_MEASURES.get(soleSymbol(formula) ?? '');
}
