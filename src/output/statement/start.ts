/** Decides what a statement says about its initial point. The tests move a start that it leaves free. */

import { START } from '../../language/check/condition.ts';
import { NOW } from '../../language/ir/build.ts';
import { numeralValue } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { contains, isQuery, isVariable, timeOf } from '../../language/ir/traverse.ts';
import { formulasOf, type Part } from '../../model/definitions/parts.ts';
import { restrictsStart } from '../../model/problems/assumption.ts';
import { SET_ASSUMPTIONS } from '../../model/reader/assumptions/implied.ts';
import type { Library } from '../../model/simulation/setup/registry.ts';

export interface Start {
  /** It is `given` by a range or a line of the method, `restricted` by a hypothesis, or else `free`. */
  readonly kind: 'given' | 'restricted' | 'free';
  /** Whether the problem has a feasible set, in which the start lies. */
  readonly isFeasible: boolean;
}

const isInitialPoint = (use: Expr): boolean =>
  isVariable(use, START) ||
  (use.op === 'variable' &&
    use.variable.symbol === 'x' &&
    use.args.length === 1 &&
    numeralValue(timeOf(use) ?? NOW) === 0);

export function startOf(parts: readonly Part[], { assumptions }: Library): Start {
  const has = (part: Part, test: (expr: Expr) => boolean): boolean =>
    formulasOf(part).some((formula) => contains(formula, test));
  const gives = (part: Part): boolean =>
    part.kind === 'range'
      ? isInitialPoint(part.symbol)
      : part.kind === 'step' && part.statement.kind === 'assign' && isInitialPoint(part.statement.target);
  const restricts = (part: Part): boolean =>
    part.kind === 'property'
      ? part.name in assumptions && restrictsStart(assumptions[part.name])
      : (part.kind === 'inequality' || part.kind === 'condition') && has(part, isInitialPoint);
  const hasSet = (part: Part): boolean =>
    (part.kind === 'property' && (SET_ASSUMPTIONS.includes(part.name) || part.target === 'set')) ||
    has(part, (expr) => isQuery(expr, 'project', 'linearMinimizer'));
  const kind = parts.some(gives) ? 'given' : parts.some(restricts) ? 'restricted' : 'free';
  return { kind, isFeasible: parts.some(hasSet) };
}
