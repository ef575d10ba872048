/** Writes the sum of squares that remains in each obligation of a proof as LaTeX, in the symbols of the theorem. */

import { literal, NOW, reference } from '../../language/ir/build.js';
import type { Expr } from '../../language/ir/nodes.js';
import { plus } from '../../language/ir/traverse.js';
import { latexOf } from '../../language/print/latex.js';
import type { Proof, ProofCase } from '../../model/definitions/proof.js';
import { attempt } from './attempt.js';
import { casesOf, discharge, type Goal, goalsOf } from './checker/check.js';
import { type Fraction, isZero, negate, ONE } from './checker/field.js';
import { COMPONENT, type Obligation, type Setting, STEP_SIZE } from './checker/obligation.js';
import { type Basis, single, type Vector } from './checker/space.js';
import type { ProofStatement } from './checker/statement.js';
import { HINTS } from './hints.js';
import type { CoordinateNames } from './notation.js';
import { namedObligation } from './search/forms.js';

/** Returns the lines that show the remainder of a goal of a case, or undefined if they cannot be written. */
export type Remainders = (part: ProofCase, label: string) => string[] | undefined;

class SquarePrinter {
  /** The vectors that have a formula. */
  private readonly named: { readonly latex: string; readonly vector: Vector }[] = [];
  /** The basis vectors without one, such as noise. They are called u_1, u_2, ... */
  readonly others: Basis[] = [];

  constructor(
    private readonly obligation: Obligation,
    private readonly names: CoordinateNames,
  ) {
    const { variables, iterate, notation } = obligation.setting.statement.rule;
    const { stage } = obligation;
    const now = 'k' in stage ? literal(stage.k) : NOW;
    const shifts = 'k' in stage ? [0, -1, -2].filter((shift) => stage.k + shift >= 0) : [0, -1, 1, -2];
    const uses = [iterate, ...variables]
      .filter(({ type, axes }) => type.kind === 'vector' && axes.length === 1)
      .flatMap((variable) => shifts.map((shift) => reference(variable, [plus(now, shift)])));
    if (obligation.problem.hasSolution) this.name(obligation.parse(`${notation.iterate}*`));
    for (const use of [...uses, reference(iterate, [literal(0)])]) this.name(use);
  }

  private latex(expr: Expr): string {
    return latexOf(expr, { notation: this.obligation.setting.statement.rule.notation });
  }

  private name(expr: Expr): void {
    const { obligation } = this;
    const vector = attempt(() => obligation.withCoins(() => obligation.runs[0].vector(expr, obligation.environment())));
    if (vector && obligation.runs.length === 1) this.named.push({ latex: this.latex(expr), vector });
  }

  private formulaOf(vector: Vector): string | undefined {
    const { space } = this.obligation;
    const differences = this.named.flatMap((a) =>
      this.named.map((b) => ({ latex: `${a.latex} - ${b.latex}`, vector: space.subtract(a.vector, b.vector) })),
    );
    return [...this.named, ...differences].find((candidate) => space.equals(candidate.vector, vector))?.latex;
  }

  private basis(basis: Basis): string {
    const formula = this.formulaOf(single(basis));
    if (formula) return formula.includes(' - ') ? `(${formula})` : formula;
    const point = basis.operands.length === 1 ? this.formulaOf(basis.operands[0]) : undefined;
    if (point && basis.name === 'gradient of f')
      return `\\nabla ${this.obligation.setting.statement.rule.notation.objective}(${point})`;
    if (!this.others.includes(basis)) this.others.push(basis);
    return `u_{${this.others.indexOf(basis) + 1}}`;
  }

  /** Returns a term of a sum, with its sign. */
  term(weight: Fraction, of: string): string {
    const { region } = this.obligation;
    const isNegative = region.sign(negate(weight)) !== undefined;
    const size = isNegative ? negate(weight) : weight;
    const expr = this.obligation.parse(this.names.text(size), [COMPONENT, STEP_SIZE]);
    const isSum = expr.op === 'apply' && (expr.primitive === 'add' || expr.primitive === 'subtract');
    const factor = isSum ? `\\left(${this.latex(expr)}\\right)` : this.latex(expr);
    return `${isNegative ? '-' : '+'} ${of && region.equals(size, ONE) ? '' : factor}${of && ` ${of}`}`;
  }

  square(vector: Vector): string {
    return `\\left\\| ${sumOf([...vector].map(([basis, weight]) => this.term(weight, this.basis(basis))))} \\right\\|^2`;
  }
}

const sumOf = (terms: readonly string[]): string => terms.join(' ').replaceAll('  ', ' ').replace(/^\+ /, '');

function remainderLines(setting: Setting, goal: Goal): string[] | undefined {
  const named = namedObligation(setting, goal.stage);
  if (!named) return ['This case does not occur.'];
  const { squares, constant } = discharge(named.obligation, goal, HINTS);
  const printer = new SquarePrinter(named.obligation, named.names);
  const terms = [
    ...squares.filter(({ block }) => !block).map(({ weight, vector }) => printer.term(weight, printer.square(vector))),
    ...(isZero(constant) ? [] : [printer.term(constant, '')]),
  ];
  if (terms.length === 0) return goal.multipliers.squares?.length ? undefined : ['Nothing remains.'];
  const others = printer.others.map(({ name }, i) => `$u_{${i + 1}}$ (${name.replace(/[ \d-]+$/, '')})`);
  return [
    `What remains${goal.multipliers.squares?.length ? ', apart from the squares that the certificate lists,' : ''} is nonnegative:`,
    `\\[${sumOf(terms)}\\]`,
    ...(others.length > 0 ? [`It has the further vectors ${others.join(', ')}.`] : []),
  ];
}

/** A case that is checked for several values of a parameter has no single remainder. */
export function remaindersOf(statement: ProofStatement, proof: Proof): Remainders {
  const { cases } = casesOf(statement, proof);
  return (part, label) => {
    const [only, other] = cases.filter((proofCase) => proofCase.part === part);
    const goal = only && !other ? goalsOf(statement, part).find((goal) => goal.label === label) : undefined;
    return goal && attempt(() => remainderLines(only.setting, goal));
  };
}
