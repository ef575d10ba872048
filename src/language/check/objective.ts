/** Checks an objective that a theorem defines by a formula, and infers its dimension. */

import { maxOf } from '../../common/arrays.ts';
import { FormulaError } from '../../common/errors.ts';
import { DIMENSION, literal, POINT, reference, SCALAR, variable } from '../ir/build.ts';
import { expand } from '../ir/expand.ts';
import type { Expr, Type, Variable } from '../ir/nodes.ts';
import {
  constantIndex,
  isScalar,
  isVariable,
  mentions,
  references,
  subexpressions,
  substitute,
} from '../ir/traverse.ts';
import { allNodes, type Node } from '../syntax/ast.ts';
import { parseExpression } from '../syntax/parser.ts';
import { fail, spanText } from '../syntax/source.ts';
import { expectDifferentiable } from './calls.ts';
import { Definitions, type ParsedDefinition } from './definitions.ts';
import { rootScope } from './expression.ts';
import { commonType, entry, expectScalar, widen } from './operators.ts';

/** The entries of `where` that describe the objective. */
export const FUNCTION_FIELDS = ['f(x)', 'f*', 'x*'] as const;

export interface ObjectiveSyntax {
  /** It is missing for a method that uses no function, such as `x+ = (3*x - x^3)/2`. */
  readonly value?: Node;
  readonly minimizer?: Node;
  readonly minimum?: Node;
  /** The coordinates of the initial point, if they are formulas. */
  readonly start?: readonly Node[];
  readonly definitions: readonly ParsedDefinition[];
  readonly parameters: readonly { readonly name: string; readonly isVector: boolean }[];
  /** Whether the theorem declares a dimension d other than 1. */
  readonly hasDimension: boolean;
}

export interface CheckedFunction {
  /** It is missing if the formula makes sense in any dimension. */
  readonly dimension?: number;
  /** The largest coordinate that the formula names: 2 for x_1*x_2. */
  readonly largestCoordinate: number;
  /** The argument x, which is a vector also in one dimension. */
  readonly point: Variable;
  /** The parameters that the formula uses, the scalars first. */
  readonly parameters: readonly Variable[];
  readonly value: Expr;
  readonly gradient: Expr;
  readonly minimizer?: Expr;
  readonly minimum?: Expr;
  /** It is missing unless the initial point depends on the parameters. */
  readonly start?: readonly Expr[];
}

const ONE_DIMENSIONAL: Type = { kind: 'vector', size: literal(1) };

/** @throws {@link FormulaError} if a formula has no meaning. */
export function checkObjective(syntax: ObjectiveSyntax): CheckedFunction {
  const node = syntax.value ?? parseExpression({ text: '0*x', where: 'f(x)' });
  // The argument is a number if the formula is not a scalar for a vector, as log(1 + exp(-x)) is not.
  let ofVector: Expr | FormulaError;
  try {
    const checker = new ObjectiveChecker(syntax, POINT);
    ofVector = checker.check(node);
    if (isScalar(ofVector)) return checker.complete(ofVector);
  } catch (error) {
    if (!(error instanceof FormulaError)) throw error;
    ofVector = error;
  }
  if (syntax.hasDimension && ofVector instanceof FormulaError) throw ofVector;
  if (syntax.hasDimension)
    fail(
      (ofVector as Expr).span,
      'x is a number in this function, but the theorem declares a dimension d',
      'Write x_i in a sum, |x| or <c, x>, or leave out d.',
    );
  let rejection = ofVector instanceof FormulaError ? ofVector : undefined;
  // A matrix or a vector of numerals fixes the dimension.
  const sizes = rejection ? listLengths(node, syntax) : [];
  for (const type of [...sizes.map((size): Type => ({ kind: 'vector', size: literal(size) })), SCALAR])
    try {
      const checker = new ObjectiveChecker(syntax, type);
      return checker.complete(expectScalar(checker.check(node)));
    } catch (error) {
      if (!(error instanceof FormulaError)) throw error;
      rejection ??= error;
    }
  throw rejection;
}

/** Returns the lengths above 1 of the lists in a function and in the definitions. */
function listLengths(value: Node, { definitions }: ObjectiveSyntax): number[] {
  const formulas = definitions.flatMap(({ value }) => (value.kind === 'formula' ? value.node : []));
  const lists = [value, ...formulas].flatMap((formula) => allNodes(formula)).filter((part) => part.kind === 'list');
  return [...new Set(lists.map(({ items }) => items.length))].filter((length) => length > 1);
}

class ObjectiveChecker {
  private readonly scope = rootScope();
  private readonly x: Variable;
  private readonly definitions: Definitions;
  private readonly syntax: ObjectiveSyntax;

  constructor(syntax: ObjectiveSyntax, type: Type) {
    this.syntax = syntax;
    this.x = variable('x', 'argument', { type });
    const parameters = syntax.parameters.map(({ name, isVector }) =>
      variable(name, 'parameter', { type: isVector ? type : SCALAR }),
    );
    // Many authors call the dimension n. A parameter with this name wins.
    this.scope.declare('n', { variables: [DIMENSION] });
    for (const variable of [DIMENSION, ...parameters, this.x])
      this.scope.declare(variable.name, { variables: [variable] });
    this.definitions = new Definitions(syntax.definitions, this.scope, new Set());
  }

  check(node: Node): Expr {
    return expand(this.definitions.checkWith(() => this.scope.check(node)));
  }

  complete(body: Expr): CheckedFunction {
    const { x, syntax } = this;
    const coordinates = subexpressions(body).flatMap((part) =>
      part.op === 'entry' && isVariable(part.args[0], x) ? (constantIndex(part.args[1]) ?? []) : [],
    );
    const largestCoordinate = Math.max(0, maxOf(coordinates));
    const fixed = x.type.kind === 'vector' ? constantIndex(x.type.size) : 1;
    const dimension = fixed ?? ((!syntax.hasDimension && largestCoordinate) || undefined);
    const point = variable('x', 'argument', { type: x.type === SCALAR ? ONE_DIMENSIONAL : POINT });
    const argument = x.type === SCALAR ? entry(reference(point), literal(1)) : reference(point);
    const value = substitute(body, x, argument);
    expectDifferentiable(value, (part) => mentions(part, point), value.span);
    const used = [...new Set(references(value).map((use) => use.variable))].filter(({ role }) => role === 'parameter');
    const constant = (node: Node): Expr => {
      const expr = this.check(node);
      const other = references(expr).find(
        (use) => use.variable === x || (use.variable.role === 'parameter' && !used.includes(use.variable)),
      );
      return other
        ? fail(
            other.span,
            `"${spanText(other.span)}" is not a parameter of f(x)`,
            'Write a number, or a parameter that f(x) uses.',
          )
        : expr;
    };
    const minimizer = syntax.minimizer && constant(syntax.minimizer);
    const start = syntax.start?.map((node) => expectScalar(constant(node)));
    const callee = { name: 'f', indices: [], parameters: [point], body: value };
    return {
      dimension,
      largestCoordinate,
      point,
      parameters: [
        ...used.filter(({ type }) => type.kind === 'scalar'),
        ...used.filter(({ type }) => type.kind !== 'scalar'),
      ],
      value,
      gradient: {
        op: 'derivative',
        callee,
        position: 0,
        order: 1,
        args: [reference(point)],
        type: point.type,
        span: value.span,
      },
      minimizer:
        minimizer &&
        (minimizer.op === 'list'
          ? minimizer
          : widen(minimizer, commonType([reference(point), minimizer], minimizer.span))),
      minimum: syntax.minimum && expectScalar(constant(syntax.minimum)),
      start: start?.some((coordinate) => references(coordinate).length > 0) ? start : undefined,
    };
  }
}
