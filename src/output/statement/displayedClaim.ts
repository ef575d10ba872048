/**
 * Typesets a claim. A measure is a symbol for a quantity observed in a run, such as `gap` for f(x_k) -
 * f*. Each measure is replaced by its formula, and so is a defined symbol that is used only once.
 */

import { ownValue } from '../../common/suggestions.js';
import { valueAt } from '../../language/ir/expand.js';
import { storedTime, unfold, valueKey } from '../../language/ir/formula.js';
import type { Expr, ExprOf } from '../../language/ir/nodes.js';
import { conjuncts, indicesOf, isApply, isScalar, rewrite, timeOf } from '../../language/ir/traverse.js';
import { formulaText } from '../../language/print/formula.js';
import type { LatexPrinter } from '../../language/print/latex.js';
import { PRECEDENCE, relationSign, within } from '../../language/print/latexLayout.js';
import { tidyForDisplay } from '../../language/print/tidy.js';
import type { Claim } from '../../model/definitions/claim.js';
import type { DefiningLine, Theorem } from '../../model/definitions/theorem.js';
import { claimExpression, Typesetter } from '../../model/simulation/claimLatex.js';
import { isRoundingGuard } from './typeset.js';

export interface DisplayedClaim {
  readonly latex: string;
  /** The same in pieces between which lines may break, each with its description. */
  readonly terms: readonly DisplayedTerm[];
  /** The conditions of the claim. */
  readonly when: readonly string[];
  /** The conditions that only exclude values that rounding would spoil. */
  readonly compared: readonly string[];
  /** The symbols that remain, in order of appearance. Those in a definition follow it. */
  readonly names: readonly string[];
  /** Returns the LaTeX that follows a defined symbol, from its sign on, and undefined for other symbols. */
  readonly meaningOf: (name: string) => string | undefined;
}

export interface DisplayedTerm {
  readonly latex: string;
  readonly summary?: string;
}

/** A definition with more characters than this keeps its name in a denominator. */
const MAX_IN_DENOMINATOR = 12;

/** A description with more characters than this has no room below a term. */
const MAX_DESCRIPTION = 32;

export function displayedClaim(theorem: Theorem, claim: Claim): DisplayedClaim {
  const { definitions, symbolInfo, checked } = theorem;
  const left = checked?.abbreviated(claim.left) ?? claim.left;
  const right = checked?.abbreviated(claim.right) ?? claim.right;
  const { counts, retained } = countUses([left, right], theorem);
  const isInserted = (name: string): boolean =>
    isPlain(ownValue(definitions, name)) && counts.get(name) === 1 && !retained.has(name);
  const typesetter = new Typesetter(theorem);
  const inFull = (expr: Expr): Expr =>
    tidyForDisplay(
      typesetter.writtenOut(
        rewrite(unfold(expr), (part) =>
          part.op === 'variable' && part.variable.equations && isInserted(part.variable.name)
            ? inFull(valueAt(part.variable.equations, part.args))
            : undefined,
        ),
      ),
    );
  const latexOf = (expr: Expr): string => typesetter.formula(inFull(expr));
  const comparison = claimExpression({ ...claim, left, right });
  const conditions = claim.when ? conjuncts(claim.when) : [];
  const describe = (summand: Expr): string | undefined => {
    const name = summand.op === 'variable' && isInserted(summand.variable.name) ? summand.variable.name : '';
    const description = ownValue(symbolInfo, name)?.description;
    return description && description.length <= MAX_DESCRIPTION ? description : undefined;
  };
  return {
    latex: latexOf(comparison),
    terms: termsOf(comparison, inFull, typesetter.printer, describe),
    when: conditions.filter((condition) => !isRoundingGuard(condition)).map(latexOf),
    compared: conditions.filter(isRoundingGuard).map(latexOf),
    names: [...counts.keys()].filter((name) => !isInserted(name)),
    meaningOf: (name) => {
      const lines = ownValue(definitions, name);
      const rightSide = ({ value }: DefiningLine): string => `${value.op === 'draw' ? '\\sim' : '='} ${latexOf(value)}`;
      if (!lines || (lines.length === 1 && isName(lines[0].target))) return lines && rightSide(lines[0]);
      const equations = lines.map((line) => `${typesetter.formula(line.target)} ${rightSide(line)}`);
      return `${symbolInfo[name]?.description === name ? '\\colon ' : ''}${equations.join(',\\; ')}`;
    },
  };
}

const isName = (target: Expr): boolean => target.op === 'variable' && indicesOf(target).length === 0;

/** Tests whether one formula can replace a defined name. */
const isPlain = (lines: readonly DefiningLine[] = []): boolean =>
  lines.length === 1 && isName(lines[0].target) && lines[0].value.op !== 'draw';

/**
 * Counts how often the sides of a claim and their definitions use each symbol, and finds the definitions that must keep
 * their name.
 */
function countUses(sides: readonly Expr[], theorem: Theorem): { counts: Map<string, number>; retained: Set<string> } {
  const { definitions, symbolInfo, parameters } = theorem;
  const counts = new Map<string, number>();
  const retained = new Set<string>();
  const isDescribed = (name: string): boolean =>
    [symbolInfo, definitions, parameters].some((all) => Object.hasOwn(all, name));
  const isLong = (name: string): boolean =>
    isPlain(ownValue(definitions, name)) && formulaText(definitions[name][0].value).length > MAX_IN_DENOMINATOR;
  const count = (name: string, isNested: boolean, isDenominator: boolean): void => {
    if (isNested || (isDenominator && isLong(name))) retained.add(name);
    counts.set(name, (counts.get(name) ?? 0) + 1);
    if (counts.get(name) === 1)
      for (const { value } of ownValue(definitions, name) ?? []) visit(value, theorem.kind === 'data', false);
  };
  /**
   * @param isNested - Whether the expression is about vectors or data, where only described symbols need an
   *   explanation.
   */
  const visit = (expr: Expr, isNested: boolean, isDenominator: boolean): void => {
    if (expr.op === 'variable' && expr.variable.expression) visit(expr.variable.expression, true, false);
    const name = symbolOf(expr);
    if (name !== undefined && (!isNested || isDescribed(name))) count(name, isNested, isDenominator);
    const isQuotient = isApply(expr, 'divide', 'divideOrZero');
    for (const [i, arg] of (expr.op === 'variable' ? indicesOf(expr) : expr.args).entries())
      visit(arg, isNested, isDenominator || (isQuotient && i === 1));
  };
  for (const side of sides) visit(side, false, false);
  return { counts, retained };
}

function symbolOf(expr: Expr): string | undefined {
  if (expr.op === 'call' || expr.op === 'derivative') return expr.callee.name;
  if (
    expr.op !== 'variable' ||
    expr.variable.expression ||
    // The initial point of a system has no name of the author's.
    expr.variable.symbol.startsWith('#') ||
    expr.variable.role === 'index' ||
    expr.variable.role === 'argument'
  )
    return undefined;
  return expr.variable.role === 'measure' && storedTime(timeOf(expr)!) ? valueKey(expr) : expr.variable.symbol;
}

interface Summand {
  readonly expr: Expr;
  readonly isSubtracted: boolean;
}

function summandsOf(expr: Expr): Summand[] {
  const [a, b] = expr.args;
  if (isApply(expr, 'negate') && !isApply(a, 'add', 'subtract')) return [{ expr: a, isSubtracted: true }];
  if (!isApply(expr, 'add', 'subtract')) return [{ expr, isSubtracted: false }];
  return [...summandsOf(a), { expr: b, isSubtracted: expr.primitive === 'subtract' }];
}

/** Cuts a comparison before its sign and before the summands of its sides. */
function termsOf(
  comparison: Expr,
  inFull: (expr: Expr) => Expr,
  printer: LatexPrinter,
  describe: (summand: Expr) => string | undefined,
): DisplayedTerm[] {
  const { primitive } = comparison as ExprOf<'apply'>;
  const isSplit = isApply(comparison, '<=', '>=', '=') && comparison.args.every(isScalar);
  const sideTerms = (side: Expr): DisplayedTerm[] => {
    const summands = (isSplit ? summandsOf(side) : [{ expr: side, isSubtracted: false }]).flatMap((outer) => {
      const value = inFull(outer.expr);
      // A sum that is subtracted keeps its parentheses.
      const staysTogether = !isSplit || (outer.isSubtracted && isApply(value, 'add', 'subtract'));
      const parts = staysTogether ? [{ expr: value, isSubtracted: false }] : summandsOf(value);
      const summary = parts.length === 1 ? describe(outer.expr) : undefined;
      return parts.map(({ expr, isSubtracted }) => ({
        expr,
        isSubtracted: isSubtracted !== outer.isSubtracted,
        summary,
      }));
    });
    return summands.map(({ expr, isSubtracted, summary }, i) => {
      const latex = within(
        printer.expression(expr),
        isSubtracted ? PRECEDENCE.product : isSplit ? PRECEDENCE.sum : PRECEDENCE.or,
      );
      const sign = i === 0 ? (isSubtracted ? '-' : '') : `{} ${isSubtracted ? '-' : '+'} `;
      return { latex: sign + latex, ...(summary && { summary }) };
    });
  };
  const [left, [first, ...others]] = comparison.args.map(sideTerms);
  const sign = relationSign(primitive === 'iff' ? '<=>' : primitive === 'tendsTo' ? '->' : primitive);
  return [...left, { ...first, latex: `{} ${sign} ${first.latex}` }, ...others];
}
