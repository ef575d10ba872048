/**
 * What a theorem is about: runs of a method, given data, or an experiment in code. Each kind has its own scope, and its
 * own way to split a checked formula into the quantities that are observed and a scalar formula of their names. The
 * engines still receive that scalar formula as text.
 */

import type { CheckedClaim } from '../../language/check/claim.js';
import { type DefinitionSource, Definitions } from '../../language/check/definitions.js';
import { expectScalar } from '../../language/check/operators.js';
import type { Scope } from '../../language/check/scope.js';
import { experimentScope } from '../../language/check/theoremScope.js';
import { NOW, reference } from '../../language/ir/build.js';
import { expand } from '../../language/ir/expand.js';
import type { Expr } from '../../language/ir/nodes.js';
import { scalarOperation } from '../../language/ir/scalarOperations.js';
import { isApply, isScalar, keyOf, squaredNormOf, subexpressions } from '../../language/ir/traverse.js';
import { parseExpression } from '../../language/syntax/parser.js';
import { fail, type Source, spanText } from '../../language/syntax/source.js';
import { called, letter } from '../../language/untyped/astBuilders.js';
import { toTree } from '../../language/untyped/fromIr.js';
import { textOf } from '../../language/untyped/printer.js';
import type { Tree } from '../../language/untyped/tree.js';

/** Names a field of the theorem in an error: 'theorem "Heavy ball", claims.cycle'. */
export type FieldName = (field: string) => string;

/** The formulas of one claim. They may be moved in time together. */
export interface ClaimFormulas {
  /** Moves a part of the claim in time, so that all its values exist after k iterations. */
  moved(expr: Expr): Expr;
  formula(expr: Expr): string;
  /** Returns the condition of the claim, with the conditions under which its values exist. */
  condition(sides: readonly string[]): string | undefined;
}

export interface TheoremSubject {
  readonly scope: Scope;
  /** Expands the definitions that the engines do not evaluate themselves. */
  prepare(expr: Expr): Expr;
  /** Returns a formula in constants, parameters and the counter. */
  constantFormula(expr: Expr): string;
  claimFormulas(claim: CheckedClaim): ClaimFormulas;
  /** Returns the formula of a side for display, with the names of the definitions that `prepare` has expanded. */
  abbreviated?(expr: Expr): string;
}

/** Returns a function that finds the name of a definition from its expanded value, if that consists of scalars. */
export function definitionNamer(
  { variables }: Definitions,
  prepare: (expr: Expr) => Expr,
): (part: Expr) => string | undefined {
  const scalars = variables.filter(({ type, axes }) => type.kind === 'scalar' && axes.every(({ isTime }) => isTime));
  const values = scalars.map(
    (one) =>
      [
        prepare(
          reference(
            one,
            one.axes.map(() => NOW),
          ),
        ),
        one.name,
      ] as const,
  );
  const isAbbreviation = (value: Expr): boolean =>
    value.op !== 'literal' &&
    value.op !== 'variable' &&
    subexpressions(value).every((part) => isScalar(part) && part.op !== 'oracle' && part.op !== 'reduce');
  const names = new Map(values.flatMap(([value, name]) => (isAbbreviation(value) ? [[keyOf(value), name]] : [])));
  return (part) => names.get(keyOf(part));
}

/** Checks a scalar formula. */
export const checkScalar = (subject: Pick<TheoremSubject, 'scope' | 'prepare'>, source: Source): Expr =>
  expectScalar(subject.prepare(subject.scope.check(parseExpression(source))));

export const definitionSources = (where: Readonly<Record<string, string>>, at: FieldName): DefinitionSource[] =>
  Object.entries(where).map(([key, text]) => ({
    key: { text: key, where: at(`where.${key}`) },
    value: { text, where: at(`where.${key}`) },
  }));

/** Tests whether the engines' formulas of scalars can express a node, given its operands. */
export function isScalarOperation(expr: Expr): boolean {
  if (!isScalar(expr) || !expr.args.every(isScalar)) return false;
  if (expr.op === 'apply')
    return scalarOperation(expr.primitive) !== undefined && expr.primitive !== 'iff' && !squaredNormOf(expr);
  if (expr.op === 'variable')
    return expr.args.length === 0 && ['parameter', 'counter', 'count', 'dimension'].includes(expr.variable.role);
  return expr.op === 'literal' || expr.op === 'constant' || expr.op === 'placeholder' || expr.op === 'if';
}

/**
 * Prints a scalar formula.
 *
 * @param nameOf - Returns the name or tree of a subexpression that is observed, and undefined for a scalar operation.
 */
export function scalarFormula(expr: Expr, nameOf: (part: Expr) => string | Tree | undefined): string {
  const override = (part: Expr): Tree | undefined => {
    const name = nameOf(part);
    if (name !== undefined) return typeof name === 'string' ? letter(name) : name;
    return isApply(part, 'abs') ? called('abs', toTree(part.args[0], { override })) : undefined;
  };
  return textOf(toTree(expr, { override }));
}

/** Rejects anything but a scalar operation. */
export const onlyScalars = (part: Expr): undefined =>
  isScalarOperation(part)
    ? undefined
    : fail(
        part.span,
        `"${spanText(part.span)}" cannot be used here`,
        'This formula can only use numbers that are known before the run.',
      );

export function experimentSubject(
  where: Readonly<Record<string, string>>,
  parameters: readonly string[],
  at: FieldName,
): TheoremSubject {
  const scope = experimentScope();
  const definitions = new Definitions(definitionSources(where, at), scope, new Set(parameters));
  definitions.checkAll();
  const formula = (expr: Expr): string => scalarFormula(expr, onlyScalars);
  return {
    scope,
    prepare: (expr) => expand(expr),
    constantFormula: formula,
    abbreviated: (expr) => scalarFormula(expr, definitionNamer(definitions, expand)),
    claimFormulas: ({ when }) => ({ moved: (expr) => expr, formula, condition: () => when && formula(when) }),
  };
}
