/** What the sorting of the hypotheses hands to an evaluator, and what it gets back. */

import type { ExplicitRule } from '../../../language/check/shorthands.ts';
import type { UpdateRule } from '../../../language/ir/nodes.ts';
import type { Node } from '../../../language/syntax/ast.ts';
import type { Constants, Property } from '../assumptions/assumptions.ts';
import type { extractAssumptions } from '../assumptions/writtenOut.ts';
import type { Relation } from '../formulas/relations.ts';
import type { Lines } from '../methodLines/trees.ts';
import type { SystemSpec } from '../system/check.ts';
import type { Conditions } from './conditions.ts';
import type { Equations } from './equations.ts';
import type { ParsedTheorem } from './parse.ts';

/** The hypotheses, before the type checker has seen the method. */
export interface SortedHypotheses {
  readonly parsed: ParsedTheorem;
  readonly given: readonly (Property | string)[];
  readonly constants: Constants;
  readonly equations: Equations;
  readonly conditions: Conditions;
  readonly extracted: ReturnType<typeof extractAssumptions>;
  /** The relations that are neither assumptions nor equations of a system. */
  readonly relations: readonly Relation[];
  /** The symbols that have a value without these relations. */
  readonly known: readonly string[];
}

/** What an evaluator has learned from the lines of the method. */
export interface CheckedMethod {
  readonly lines: Lines;
  readonly rule?: UpdateRule;
  readonly system?: SystemSpec;
  readonly assumptions: readonly (Property | string)[];
  readonly explicit: ExplicitRule;
  readonly declared: readonly string[];
  /** The claims, and the hypotheses that are no lines of the method. */
  readonly stated: readonly Node[];
  problemWith(assumptions: readonly (Property | string)[]): { hasNoise: boolean; isOnline: boolean };
}
