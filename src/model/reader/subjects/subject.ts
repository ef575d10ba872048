/**
 * The subject of a theorem is what it is about: runs of a method, given data, or a computation in code.
 *
 * The engines (testing, performance estimation and proofs) read only scalar formulas. So each kind of subject replaces
 * the other parts of a formula, such as |x - x*|, by variables whose values are observed in a test. Each kind also has
 * its own scope of names.
 *
 * The `axes` of a variable are its indices. The time axis is the iteration, and `NOW` is the counter k.
 * `keyOf` returns the same text for equal expressions.
 */

import type { CheckedClaim } from '../../../language/check/claim.ts';
import { Definitions, type ParsedDefinition } from '../../../language/check/definitions.ts';
import { expectScalar } from '../../../language/check/operators.ts';
import type { Scope } from '../../../language/check/scope.ts';
import { computationScope } from '../../../language/check/theoremScope.ts';
import { apply, literal, NOW, reference, TIME, variable } from '../../../language/ir/build.ts';
import { expand } from '../../../language/ir/expand.ts';
import { notScalar, symbolic } from '../../../language/ir/formula.ts';
import type { Equation, Expr, Notation, Variable } from '../../../language/ir/nodes.ts';
import { isScalarOperation } from '../../../language/ir/scalarOperations.ts';
import { hasTime, isScalar, keyOf, plus, subexpressions } from '../../../language/ir/traverse.ts';
import { formulaText } from '../../../language/print/formula.ts';
import { bareName } from '../../../language/syntax/ast.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import type { Source } from '../../../language/syntax/source.ts';
import type { DefiningLine, Theorem } from '../../definitions/theorem.ts';
import type { DefinitionNodes } from '../fields/theoremSpec.ts';

/** Names a field of the theorem in an error: 'theorem "Heavy ball", claims.cycle'. */
export type FieldName = (field: string) => string;

/** Converts the formulas of one claim. Their iteration indices may be shifted, all by the same amount. */
export interface ClaimFormulas {
  /** Shifts the iteration indices in a part of the claim, so that it needs no value from after iteration k. */
  reindex(expr: Expr): Expr;
  /** The size of that shift, if there is one. */
  readonly lead?: number;
  formula(expr: Expr): Expr;
  /** Returns the condition of the claim, with the conditions under which its values exist. */
  condition(sides: readonly Expr[]): Expr | undefined;
}

/** The names that a theorem's formulas may use, and the conversion of those formulas for the engines. */
export interface TheoremSubject {
  readonly scope: Scope;
  readonly definitions: Definitions;
  /** Expands the definitions that the engines do not evaluate themselves. */
  prepare(expr: Expr): Expr;
  /** Returns a formula in constants, parameters and the counter. */
  constantFormula(expr: Expr): Expr;
  /** Returns a formula that may also use quantities that are observed. */
  formula(expr: Expr): Expr;
  claimFormulas(claim: CheckedClaim): ClaimFormulas;
  /** Tests for a hypothesis that only a run can decide. It becomes a condition of the claims. */
  readonly selectsRuns?: (condition: Expr) => boolean;
  /** Returns the formula of a side for display, with the names of the definitions that `prepare` has expanded. */
  abbreviated?(expr: Expr): Expr;
}

/** Returns a function that finds a definition from its expanded value, if that consists of scalars. */
export function definitionFinder(
  { variables }: Definitions,
  prepare: (expr: Expr) => Expr,
): (part: Expr) => Expr | undefined {
  const expansions = variables
    .filter(({ type, axes }) => type.kind === 'scalar' && axes.every(({ isTime }) => isTime))
    .map((variable) => reference(variable, hasTime(variable) ? [NOW] : []))
    .map((symbol) => ({ symbol, value: prepare(symbol) }));
  const isAbbreviation = (value: Expr): boolean =>
    value.op !== 'literal' &&
    value.op !== 'variable' &&
    subexpressions(value).every((part) => isScalar(part) && part.op !== 'oracle' && part.op !== 'reduce');
  const symbolsByValue = new Map<string, Expr>();
  for (const { symbol, value } of expansions) if (isAbbreviation(value)) symbolsByValue.set(keyOf(value), symbol);
  return (part) => symbolsByValue.get(keyOf(part));
}

/** Checks a scalar formula. */
export const checkScalar = (
  subject: Pick<TheoremSubject, 'scope' | 'prepare'>,
  source: Source,
  parse = parseExpression,
): Expr => expectScalar(subject.prepare(subject.scope.check(parse(source))));

/** Parses the left side of each definition in a theorem's `where`. */
export const parsedDefinitions = (where: DefinitionNodes, at: FieldName): ParsedDefinition[] =>
  Object.entries(where).map(([key, value]) => ({
    key: parseExpression({ text: key, where: at(`where.${key}`) }),
    value,
  }));

/** Returns the a of each definition such as `a_k = 1/k`. */
export const familyNames = (definitions: readonly ParsedDefinition[]): string[] =>
  definitions.flatMap(({ key }) => (key.kind === 'name' && key.subscripts.some(bareName) ? key.name : []));

/** Returns the equations of each definition, for the report. */
export function definingLines({ names, variables, functions }: Definitions): Theorem['definitions'] {
  const byName = new Map<string, readonly DefiningLine[]>();
  for (const defined of variables) {
    const lines = defined.equations!.map((equation) => definingLine(defined, equation));
    byName.set(defined.name, lines);
  }
  for (const callee of functions.values()) {
    const args = [...callee.indices, ...callee.parameters].map((variable) => reference(variable));
    const target: Expr = { op: 'call', callee, args, type: callee.body.type, span: callee.body.span };
    byName.set(callee.name, [{ target, value: callee.body }]);
  }
  return Object.fromEntries(names.flatMap((name) => (byName.has(name) ? [[name, byName.get(name)!]] : [])));
}

/**
 * Rebuilds the left side of an equation from its subscripts: `a_0`, `a_{k+1}`, or `p_{i<=n}` if a size was declared.
 */
function definingLine(defined: Variable, { pattern, value }: Equation): DefiningLine {
  const indices = pattern.map((subscript, axis) => {
    if (typeof subscript === 'number') return literal(subscript);
    const { size, isDeclared } = defined.axes[axis];
    return size && isDeclared
      ? apply('<=', [reference(subscript.index), size])
      : plus(reference(subscript.index), subscript.offset);
  });
  return { target: reference(defined, indices), value };
}

/**
 * Turns an expression into a scalar formula.
 *
 * @param observe - Returns the variable that replaces an observed subexpression, and undefined for a scalar operation.
 */
export function scalarFormula(expr: Expr, observe: (part: Expr) => Expr | undefined): Expr {
  const observed = observe(expr);
  if (observed) return { ...observed, span: expr.span };
  return expr.args.length === 0 ? expr : { ...expr, args: expr.args.map((arg) => scalarFormula(arg, observe)) };
}

/** Rejects anything but a scalar operation. */
export const onlyScalars = (part: Expr): undefined => (isScalarOperation(part) ? undefined : notScalar(part));

/** The variables that stand for quantities without a name. Equal expressions share a variable. */
export class Quantities {
  private readonly byKey = new Map<string, Variable>();
  private readonly prefix: `#${string}`;

  /** @param prefix - Starts the symbols of the variables. No name of a user starts with `#`. */
  constructor(prefix: `#${string}`) {
    this.prefix = prefix;
  }

  /** @param isOfRun - Whether the quantity is measured after every iteration. */
  variableFor(expression: Expr, notation: Notation | undefined, isOfRun = false): Variable {
    const key = keyOf(expression);
    return this.byKey.getOrInsertComputed(key, () => {
      const details = { symbol: `${this.prefix}${this.byKey.size + 1}`, expression, axes: isOfRun ? [TIME] : [] };
      return variable(formulaText(expression, notation), isOfRun ? 'measure' : 'parameter', details);
    });
  }
}

export function computationSubject(
  where: DefinitionNodes,
  parameters: readonly string[],
  constants: readonly string[],
  at: FieldName,
): TheoremSubject {
  const scope = computationScope().with(constants.map((symbol) => symbolic(symbol).variable));
  const definitions = new Definitions(parsedDefinitions(where, at), scope, new Set(parameters));
  definitions.checkAll();
  const formula = (expr: Expr): Expr => scalarFormula(expr, onlyScalars);
  return {
    scope,
    definitions,
    formula,
    prepare: (expr) => expand(expr),
    constantFormula: formula,
    abbreviated: (expr) => scalarFormula(expr, definitionFinder(definitions, expand)),
    claimFormulas: ({ when }) => ({ reindex: (expr) => expr, formula, condition: () => when && formula(when) }),
  };
}
