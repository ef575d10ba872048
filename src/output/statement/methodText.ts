/** Typesets the method of a theorem and the choice of its parameters, for the sentence before a claim. */

import { ownValue } from '../../common/suggestions.js';
import { freeSymbols, soleSymbol, symbolic } from '../../language/ir/formula.js';
import type { Expr, Statement, UpdateRule } from '../../language/ir/nodes.js';
import {
  allStatements,
  expressionsOf,
  isApply,
  isInitial,
  isLiteral,
  mapExpressions,
  references,
  targetsOf,
} from '../../language/ir/traverse.js';
import type { LatexPrinter } from '../../language/print/latex.js';
import type { BoundMethod } from '../../model/definitions/method.js';
import { parameterFormula } from '../../model/definitions/method.js';
import type { Theorem } from '../../model/definitions/theorem.js';
import { Typesetter } from '../../model/simulation/claimLatex.js';
import { isOfFamily } from '../../model/simulation/hypotheses.js';
import { parameterLatex } from './typeset.js';

export interface StatedMethod {
  /** The LaTeX of one iteration, line by line. */
  readonly lines: readonly string[];
  /**
   * The values and ranges of the parameters. `name` is set for a parameter of the theorem, so that the page can link it
   * to a counterexample outside its range.
   */
  readonly parameters: readonly { readonly latex: string; readonly name?: string }[];
}

/** The separators between the lines in the hand-written LaTeX of a method in code. */
const SEPARATORS = /;\\; |,\\;\s*|,\\quad\s*/;

/**
 * Returns the lines of a method and its parameters, each formula before the parameters that it uses.
 *
 * @param claimed - The claim. Variables that neither it nor the method needs are left out.
 */
export function methodTextOf(configured: BoundMethod, theorem: Theorem, claimed: Expr): StatedMethod {
  const { method } = configured;
  const { parameters, symbolInfo } = theorem;
  const typesetter = new Typesetter(theorem);
  const settings = Object.keys(method.parameters).map((name) => ({
    // A method in code names its parameters by words, and its LaTeX uses their default symbols.
    symbol: method.checked ? name : soleSymbol(parameterFormula({ method, with: {} }, name)),
    formula: parameterFormula(configured, name),
  }));
  const needed = new Set(settings.flatMap(({ formula }) => freeSymbols(formula)));
  for (const name of needed) {
    const rule = ownValue(parameters, name);
    if (rule?.kind === 'formula') for (const inner of freeSymbols(rule.formula)) needed.add(inner);
  }
  const withOwnSymbols = (line: string): string =>
    Object.entries(symbolInfo).reduce(
      (text, [name, { latex }]) => (latex ? text.replaceAll(`\\mathrm{${name}}`, () => latex) : text),
      line,
    );
  return {
    lines:
      method.checked && !method.isFlow
        ? ruleLines(method.checked, typesetter.writtenOut(claimed), typesetter.printer)
        : method.latex.split(SEPARATORS).map(withOwnSymbols),
    parameters: [
      ...settings.flatMap(({ symbol, formula }) =>
        symbol === undefined ||
        symbol === formula.standsFor?.variable.name ||
        symbol === soleSymbol(formula) ||
        Object.hasOwn(parameters, symbol) ||
        symbol === 'k'
          ? []
          : { latex: `${typesetter.formula(symbolic(symbol))} = ${typesetter.formula(formula)}` },
      ),
      ...[...needed]
        .filter((name) => Object.hasOwn(parameters, name) && !isOfFamily(theorem, name))
        .map((name) => ({
          latex: parameterLatex(typesetter.symbol(name), parameters[name], typesetter.formula),
          name,
        })),
    ],
  };
}

/** Leaves out the variables that only other claims use, and puts the ranges of indices last. */
function ruleLines({ statements, iterate }: UpdateRule, claimed: Expr, printer: LatexPrinter): string[] {
  const isUnused = (statement: Statement): boolean => {
    if (statement.kind !== 'assign' || isInitial(statement)) return false;
    const { variable } = statement.target;
    const others = allStatements(statements).filter((other) => other !== statement);
    const uses = [...others.flatMap((other) => [...targetsOf(other), ...expressionsOf(other)]), claimed];
    const isMentioned = (expr: Expr): boolean => references(expr).some((use) => use.variable.name === variable.name);
    return variable.role === 'state' && variable !== iterate && !uses.some(isMentioned);
  };
  const lines = statements.filter((statement) => statement.kind !== 'range' && !isUnused(statement));
  return [
    ...lines.map((line) => printer.statement(withPlainZero(line), '\\gets')),
    ...statements.filter(({ kind }) => kind === 'range').map((range) => `\\text{for } ${printer.statement(range)}`),
  ];
}

/** A method may write the zero vector as 0*x. */
const withPlainZero = (statement: Statement): Statement =>
  mapExpressions(statement, (value) =>
    isApply(value, 'multiply') && isLiteral(value.args[0], 0) ? value.args[0] : value,
  );
