/** Prints the text of a theorem's parts, and prepares their formulas for typesetting. */

import { FormulaError } from '../../../common/errors.ts';
import { ownValue } from '../../../common/records.ts';
import { apply, COUNTER, oracle, POINT, reference, SCALAR } from '../../../language/ir/build.ts';
import { expand } from '../../../language/ir/expand.ts';
import { unfold } from '../../../language/ir/formula.ts';
import type { Expr, Reference, Variable } from '../../../language/ir/nodes.ts';
import { withoutRegularizer, withoutRows, withRandomIterates } from '../../../language/ir/rewrites.ts';
import {
  contains,
  hasTime,
  indicesOf,
  isQuery,
  mentions,
  rewrite,
  substitute,
  timeOf,
} from '../../../language/ir/traverse.ts';
import { TextPrinter } from '../../../language/print/text.ts';
import type { CheckedTheorem } from '../claims/checkClaims.ts';
import type { Run } from '../runs/run.ts';
import { inStandardForm } from '../subjects/libraryQuantities.ts';

/** Ends the name of a variable or parameter of a library method, if the theorem has another symbol of that name. */
export const OF_METHOD = 'Method';

export class PartsPrinter {
  readonly text: TextPrinter;
  /** The definitions that only the tests need: those of constants with formulas, and of arbitrary sequences. */
  readonly hidden: readonly string[];
  readonly context: CheckedTheorem;

  constructor(context: CheckedTheorem) {
    this.context = context;
    const { run, spec, notation } = context;
    this.text = new TextPrinter(notation, this.changes, spec.points !== undefined, this.nameOf);
    this.hidden = [...(spec.ofConstants ?? []), ...(run?.spec.freeSequences ?? [])];
  }

  print = (expr: Expr): string => this.text.expression(expr);

  /** Tests whether a parameter of the method changes between iterations. */
  changes = (name: string): boolean => {
    const { run } = this.context;
    return (
      run !== undefined &&
      name !== 'k' &&
      Object.hasOwn(run.method.method.parameters, name) &&
      mentions(run.methodParameter(name), COUNTER)
    );
  };

  nameOf = ({ name, role }: Pick<Variable, 'name' | 'role'>): string => {
    if (!this.context.run || 'statements' in this.context.run.spec.method) return name;
    const { spec, method, definitions } = this.context.run;
    const formula = ownValue(method.with, name) ?? ownValue(method.method.parameters, name)?.[1] ?? name;
    const isAssigned = role === 'schedule' && formula !== name;
    if (!method.method.checked) return isAssigned && spec.parameters.includes(name) ? name + OF_METHOD : name;
    const isOfMethod = role === 'state' || role === 'local' || isAssigned;
    const usedNames = [...spec.parameters, ...spec.constants, ...Object.keys(spec.where), ...definitions.names];
    return isOfMethod && usedNames.includes(name) ? name + OF_METHOD : name;
  };

  /** Expands only functions, and the definitions that hide an expectation or a random draw. */
  withNames = (expr: Expr): Expr => {
    const { run, system } = this.context;
    if (!run) return system ? system.withMeans(expr) : expr;
    const isKept = ({ equations = [] }: Variable): boolean =>
      !equations.some(({ value }) => contains(expand(value), ({ op }) => op === 'statistic' || op === 'draw'));
    const standard = inStandardForm(withRandomIterates(withoutRows(expand(expr, isKept))), run.spec.isComposite);
    return withWholeMinimum(run, standard);
  };

  /**
   * Returns a formula as a paper has it. Measures such as `gap` are written out, variables have the names of the text,
   * and only what changes between iterations has an iteration.
   */
  forPaper = (formula: Expr): Expr => {
    const { run, spec } = this.context;
    if (!run) return unfold(formula);
    const isTimeless = ({ role, name }: Variable): boolean =>
      role === 'schedule' ? !this.changes(name) : spec.points !== undefined || run.flow !== undefined;
    return rewrite(writtenOut(run, formula), (part) => {
      if (part.op !== 'variable') return undefined;
      const name = this.nameOf(part.variable);
      if (hasTime(part.variable) && isTimeless(part.variable))
        return reference({ ...part.variable, name, axes: part.variable.axes.slice(0, -1) }, indicesOf(part));
      return name === part.variable.name ? undefined : { ...part, variable: { ...part.variable, name } };
    });
  };
}

function writtenOut(run: Run, formula: Expr): Expr {
  const named = rewrite(unfold(formula), (part) =>
    part.standsFor ? reference(part.standsFor.variable, part.standsFor.indices) : undefined,
  );
  return rewrite(named, (part) => {
    const meaning = part.op === 'variable' && part.variable.role === 'measure' && meaningOf(run, part.variable);
    return meaning ? writtenOut(run, substitute(meaning, COUNTER, timeOf(part as Reference)!)) : undefined;
  });
}

function meaningOf(run: Run, measure: Variable): Expr | undefined {
  try {
    const meaning = run.measures.meaningOf(run.measures.variables.get(measure.name) ?? measure);
    return meaning && (run.spec.isComposite ? withWholeMinimum(run, meaning) : withoutRegularizer(meaning));
  } catch (error) {
    // A method in code need not declare the variables that its measures read.
    if (error instanceof FormulaError) return undefined;
    throw error;
  }
}

/** Writes out the minimum of f + h, because f* would look like the minimum of f alone. */
function withWholeMinimum({ spec, notation }: Run, formula: Expr): Expr {
  if (!spec.isComposite) return formula;
  const regularizer = { name: notation.regularizer ?? 'h', symbol: 'h', role: 'regularizer' } as const;
  return rewrite(formula, (expr) => {
    if (!isQuery(expr, 'minimum') || expr.of?.role !== 'objective' || expr.indexCount > 0) return undefined;
    const minimizer = oracle('minimizer', [], { type: POINT, span: expr.span });
    return apply(
      'add',
      [expr.of, regularizer].map((of) => oracle('value', [minimizer], { of, type: SCALAR, span: expr.span })),
    );
  });
}
