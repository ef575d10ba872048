/** Typesets the formula of a claim, in pieces between which lines may break. */

import type { CheckedClaim } from '../../language/check/claim.ts';
import { symbolic } from '../../language/ir/formula.ts';
import type { Expr, ExprOf } from '../../language/ir/nodes.ts';
import { isApply, isScalar } from '../../language/ir/traverse.ts';
import { claimExpression } from '../../language/print/claim.ts';
import { bracketed, fenced, PRECEDENCE, relationSign, within } from '../../language/print/latexLayout.ts';
import type { Abbreviations } from './abbreviations.ts';
import type { Symbols } from './symbols.ts';

export interface Term {
  readonly latex: string;
  /** The description of the definition that the term stands for, such as 'noise floor'. */
  readonly summary?: string;
}

const ORDERS = { O: 'O', Õ: '\\tilde{O}', Θ: '\\Theta' } as const;

export function claimTerms(claim: CheckedClaim, symbols: Symbols, abbreviations: Abbreviations): Term[] {
  const { sense, left, relation, right, asymptotic } = claim;
  const typeset = (expr: Expr): string => symbols.formula(abbreviations.inFull(expr));
  if (sense.kind === 'worstCase') {
    const best = sense.tuned ? `\\min_{${typeset(symbolic(sense.tuned))}}\\, ` : '';
    return [
      { latex: `${best}\\sup ${fenced('[', typeset(left), ']')}` },
      { latex: `{} ${relationSign(relation)} ${typeset(right)}` },
    ];
  }
  const comparison = claimExpression(claim) as ExprOf<'apply'>;
  if (asymptotic) {
    const order = ORDERS[asymptotic.notation] + bracketed(typeset(right));
    const accuracy = asymptotic.accuracy && typeset(symbolic(asymptotic.accuracy.name));
    const bound = accuracy ? `\\le ${accuracy} \\text{ after } ${order} \\text{ steps}` : `= ${order}`;
    if (sense.kind !== 'probability') return [{ latex: typeset(comparison.args[0]) }, { latex: `{} ${bound}` }];
    const probability = `\\mathbb{P}${fenced('[', `${typeset(left)} ${bound}`, ']')}`;
    return [{ latex: probability }, { latex: `{} \\ge ${typeset(comparison.args[1])}` }];
  }
  const { primitive, args } = comparison;
  const isSplit = isApply(comparison, '<=', '>=', '=') && args.every(isScalar);
  const [before, [first, ...others]] = args.map((side) => sideTerms(side, isSplit, symbols, abbreviations));
  const sign = relationSign(primitive === 'iff' ? '<=>' : primitive === 'tendsTo' ? '->' : primitive);
  return [...before, { ...first, latex: `{} ${sign} ${first.latex}` }, ...others];
}

/** Joins the terms of a claim to one formula. */
export const wholeLatex = (terms: readonly Term[]): string =>
  terms.map(({ latex }) => latex.replace(/^\{\} /, '')).join(' ');

interface Summand {
  readonly expr: Expr;
  readonly isSubtracted: boolean;
}

function summandsOf(expr: Expr): Summand[] {
  const [a, b] = expr.args;
  if (isApply(expr, 'negate')) return [{ expr: a, isSubtracted: true }];
  if (!isApply(expr, 'add', 'subtract')) return [{ expr, isSubtracted: false }];
  return [...summandsOf(a), { expr: b, isSubtracted: expr.primitive === 'subtract' }];
}

/** Cuts a side of a comparison before its summands. */
function sideTerms(side: Expr, isSplit: boolean, symbols: Symbols, { inFull, describe }: Abbreviations): Term[] {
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
    const fragment = symbols.printer.expression(symbols.withFreshIndices(expr));
    const latex = within(fragment, isSubtracted ? PRECEDENCE.product : isSplit ? PRECEDENCE.sum : PRECEDENCE.or);
    const sign = i === 0 ? (isSubtracted ? '-' : '') : `{} ${isSubtracted ? '-' : '+'} `;
    return { latex: sign + latex, ...(summary && { summary }) };
  });
}
