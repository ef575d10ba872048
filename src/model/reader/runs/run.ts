/**
 * The names that a theorem about the runs of a method may use.
 *
 * A "schedule" is a parameter of the method, which may depend on k. A "sequence" is a recurrence that the theorem
 * defines under `where`. A "flow" is a method in continuous time, such as x' = -∇f(x).
 */

import type { Definitions } from '../../../language/check/definitions.ts';
import type { Scope } from '../../../language/check/scope.ts';
import type { RunDeclarations } from '../../../language/check/theoremScope.ts';
import type { RuleSetting } from '../../../language/check/updateRule.ts';
import type { Expr, Notation, Variable } from '../../../language/ir/nodes.ts';
import type { SymbolInfo } from '../../../language/ir/symbolTable.ts';
import type { Node, RuleNode } from '../../../language/syntax/ast.ts';
import type { Measure } from '../../definitions/measure.ts';
import type { ConfiguredMethod, Method } from '../../definitions/method.ts';
import type { Requirement } from '../../problems/assumption.ts';
import type { Shape } from '../../problems/oracles/matrixShapes.ts';
import type { DefinitionNodes } from '../fields/theoremSpec.ts';
import type { OwnFunction } from '../subjects/customFunction.ts';
import type { FieldName, Quantities } from '../subjects/subject.ts';
import type { MeasureTable } from './measures.ts';

export interface RunSpec {
  readonly method: Method | ConfiguredMethod | RuleNode;
  readonly notation?: Partial<Notation>;
  readonly parameters: readonly string[];
  readonly where: DefinitionNodes;
  /** The constants of the assumptions. */
  readonly constants: readonly string[];
  /** The functions that the assumptions or `where` introduce. */
  readonly functions: readonly string[];
  /** The entries of `symbols`. One that nothing else declares is a constant of the scenarios. */
  readonly symbols: Readonly<Record<string, SymbolInfo>>;
  readonly measures?: readonly Measure[];
  /**
   * Whether the assumptions make g(x) noisy or the problem online, and the points that a lemma without a method is
   * about.
   */
  readonly problem: Pick<RuleSetting, 'hasNoise' | 'isOnline' | 'points'>;
  /** The sequences that are free symbols. */
  readonly freeSequences: readonly string[];
  readonly constantUnits: Readonly<Record<string, string>>;
  readonly ownFunction?: OwnFunction;
  /** Set if the points are the entries of matrices. */
  readonly shape?: Shape;
  /** Whether the objective is f + h, and whether the problem has an h at all. */
  readonly isComposite: boolean;
  readonly hasRegularizer: boolean;
  readonly at: FieldName;
}

export interface Run {
  readonly spec: RunSpec;
  readonly scope: Scope;
  readonly notation: Notation;
  readonly declarations: RunDeclarations;
  readonly method: ConfiguredMethod;
  readonly iterate: Variable;
  /** The right sides of the lines of a flow. */
  readonly flow?: ReadonlyMap<string, Node>;
  readonly definitions: Definitions;
  readonly sequences: ReadonlyMap<Variable, RuleNode>;
  readonly measures: MeasureTable;
  /** The variables for the quantities that have no name. */
  readonly quantities: Quantities;
  /** The assumptions that a line such as `any d: |d - ∇f(x)| <= eps` states. */
  readonly assumptions: readonly Requirement[];
  /** Expands the definitions in an expression, and brings it to a standard form. */
  readonly prepare: (expr: Expr) => Expr;
  /** Returns the value of a parameter of the method in iteration k. */
  readonly methodParameter: (name: string) => Expr;
}
