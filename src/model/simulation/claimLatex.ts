/** Typesets the claims and symbols of a theorem in the user's notation, with the measures written out. */

import { FormulaError } from '../../common/errors.js';
import { ownValue } from '../../common/suggestions.js';
import { parseFormula } from '../../language/check/formula.js';
import { apply, COUNTER, literal, SCALAR } from '../../language/ir/build.js';
import { operation, symbolic, unfold } from '../../language/ir/formula.js';
import type { Expr, Reference, Variable } from '../../language/ir/nodes.js';
import { withoutRegularizer } from '../../language/ir/rewrites.js';
import { isApply, isLiteral, rewrite, substitute, timeOf } from '../../language/ir/traverse.js';
import { LatexPrinter } from '../../language/print/latex.js';
import { nameLatex, relationSign, standardLatex } from '../../language/print/latexLayout.js';
import type { Claim } from '../definitions/claim.js';
import type { Theorem } from '../definitions/theorem.js';
import { hasFact } from '../problems/assumption.js';
import { variableFor } from './describe.js';

/** Returns a claim without its condition as one expression, with its expectation, probability or limit. */
export function claimExpression(claim: Claim): Expr {
  const { left, is, right, quantifier } = claim;
  const compare = (a: Expr, b: Expr): Expr => apply(is === '<=>' ? 'iff' : is, [a, b], SCALAR);
  const statistic = (name: 'expectation' | 'probability', of: Expr): Expr => ({
    op: 'statistic',
    statistic: name,
    args: [of],
    type: SCALAR,
    span: of.span,
  });
  const isLikely = (event: Expr, failure: Expr): Expr =>
    operation('>=', statistic('probability', event), operation('subtract', 1, failure));
  switch (quantifier.kind) {
    case 'every-run':
      return compare(...(equalVectors(claim) ?? [left, right]));
    case 'in-expectation':
      return compare(
        statistic('expectation', left),
        quantifier.isOfBothSides ? statistic('expectation', right) : right,
      );
    case 'with-probability': {
      const event = compare(left, right);
      const index = symbolic(quantifier.over ?? 'k').variable;
      const always: Expr = {
        ...event,
        op: 'reduce',
        by: 'all',
        index,
        args: [literal(0), parseFormula('Infinity'), event],
      };
      return isLikely(quantifier.simultaneous ? always : event, quantifier.delta);
    }
    case 'almost-surely':
      return isLikely(compare(left, right), quantifier.delta);
    case 'limit':
      return operation('tendsTo', quantifier.isOfMean ? statistic('expectation', left) : left, right);
  }
}

/** Returns the sides of an equality of vectors or matrices, which is tested as `|a - b| = 0`. */
export function equalVectors({ left, is, right, quantifier }: Claim): [Expr, Expr] | undefined {
  const distance = unfold(left);
  if (is !== '=' || !isLiteral(right, 0) || quantifier.kind !== 'every-run' || distance.op !== 'norm') return undefined;
  const [difference] = distance.args;
  return isApply(difference, 'subtract') ? [difference.args[0], difference.args[1]] : [difference, right];
}

export class Typesetter {
  readonly printer: LatexPrinter;

  constructor(private readonly theorem: Theorem) {
    this.printer = new LatexPrinter({ notation: theorem.notation, spelling: (of) => this.spelling(of) });
  }

  formula = (formula: Expr): string => this.printer.expression(this.writtenOut(formula)).text;

  /** Typesets a claim without its condition. */
  claim = (claim: Claim): string => this.formula(claimExpression(claim));

  /** Typesets the relation of a claim and its right side. */
  bound = ({ is, right }: Pick<Claim, 'is' | 'right'>): string => `${relationSign(is)} ${this.formula(right)}`;

  /** Typesets the value with a given key. */
  symbol = (key: string): string =>
    key === COUNTER.symbol
      ? nameLatex(this.theorem.notation?.counter ?? key)
      : this.formula(variableFor(this.theorem, key));

  /** Replaces the measures in an expression by their definitions. */
  writtenOut(expr: Expr): Expr {
    return rewrite(unfold(expr), (part) => {
      const meaning = part.op === 'variable' && part.variable.role === 'measure' && this.meaningOf(part.variable);
      return meaning ? substitute(meaning, COUNTER, timeOf(part as Reference)!) : undefined;
    });
  }

  private meaningOf(measure: Variable): Expr | undefined {
    const { checked, assumptions } = this.theorem;
    try {
      const meaning = checked?.meaningOf(measure);
      return meaning && !hasFact(assumptions, 'composite') ? withoutRegularizer(meaning) : meaning;
    } catch (error) {
      // A method in code need not declare the variables that its measures read.
      if (error instanceof FormulaError) return undefined;
      throw error;
    }
  }

  private spelling({ symbol, name, role }: Variable): string | undefined {
    const { symbolInfo: letters, measures, kind } = this.theorem;
    const measure =
      role === 'measure' || role === 'parameter' ? measures.find((measure) => measure.symbol === symbol) : undefined;
    const described = ownValue(letters, symbol);
    // Data can have any name, so only the author's description gives it a standard meaning.
    const isPlainData = kind === 'data' && described?.description === name;
    return described?.latex ?? measure?.latex ?? (isPlainData ? undefined : standardLatex(name));
  }
}
