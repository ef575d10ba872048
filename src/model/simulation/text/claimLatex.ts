/** Typesets the claims and symbols of a theorem in the user's notation, with the measures written out. */

import { FormulaError } from '../../../common/errors.ts';
import { ownValue } from '../../../common/records.ts';
import { COUNTER } from '../../../language/ir/build.ts';
import { unfold } from '../../../language/ir/formula.ts';
import type { Expr, Reference, Variable } from '../../../language/ir/nodes.ts';
import { withoutRegularizer } from '../../../language/ir/rewrites.ts';
import { rewrite, substitute, timeOf } from '../../../language/ir/traverse.ts';
import { claimExpression } from '../../../language/print/claim.ts';
import { LatexPrinter } from '../../../language/print/latex.ts';
import { nameLatex, relationSign, standardLatex } from '../../../language/print/latexLayout.ts';
import { type Claim, checkedForm } from '../../definitions/claim.ts';
import type { Theorem } from '../../definitions/theorem.ts';
import { hasFact } from '../../problems/assumption.ts';
import { variableFor } from './describe.ts';

export class Typesetter {
  readonly printer: LatexPrinter;
  private readonly theorem: Theorem;

  constructor(theorem: Theorem) {
    this.theorem = theorem;
    this.printer = new LatexPrinter({ notation: theorem.notation, spelling: (of) => declaredLatex(theorem, of) });
  }

  formula = (formula: Expr): string => this.printer.expression(this.writtenOut(formula)).text;

  /** Typesets a claim without its condition. */
  claim = (claim: Claim): string =>
    this.formula(claimExpression({ ...checkedForm(claim), left: this.writtenOut(claim.left) }));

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
}

/** Returns the LaTeX of a variable if the theorem, its measure or the standard symbols declare one. */
export function declaredLatex(
  { symbolInfo, measures, kind }: Theorem,
  { symbol, name, role }: Variable,
): string | undefined {
  const measure =
    role === 'measure' || role === 'parameter' ? measures.find((measure) => measure.symbol === symbol) : undefined;
  const described = ownValue(symbolInfo, symbol);
  // Data can have any name, so only the author's description gives it a standard meaning.
  const isPlainData = kind === 'data' && described?.description === name;
  return described?.latex ?? measure?.latex ?? (isPlainData ? undefined : standardLatex(name));
}
