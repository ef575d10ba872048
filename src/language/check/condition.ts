/** Checks an assumption that is written as a condition. It holds for all values of the variables that it leaves free. */

import { COUNTER, NOW, POINT, reference, variable } from '../ir/build.js';
import type { Expr, Variable } from '../ir/nodes.js';
import { withoutRows } from '../ir/rewrites.js';
import { freeVariables } from '../ir/traverse.js';
import { parseClaim } from '../syntax/parser.js';
import { fail, type Source, wholeSpan } from '../syntax/source.js';
import { expectScalar } from './operators.js';
import { DEFAULT_NOTATION, otherFunction, problemScope } from './prelude.js';

/** A round, a component, a point, a direction, or a positive number. */
export type QuantifiedKind = 'round' | 'index' | 'point' | 'direction' | 'number';

export interface CheckedCondition {
  readonly holds: Expr;
  readonly when?: Expr;
  /** The free variables, in the order of their kinds. */
  readonly quantified: readonly { readonly kind: QuantifiedKind; readonly variable: Variable }[];
  /** The initial point x0. */
  readonly start: Variable;
}

/** The free variables that an assumption can use. */
const QUANTIFIED: readonly (readonly [QuantifiedKind, names: string])[] = [
  ['index', 'i'],
  ['point', 'xyz'],
  ['direction', 'uv'],
  ['number', 'cst'],
];

/**
 * @param constants - The constants of the assumption, such as L.
 * @throws {@link FormulaError} if the text has no meaning.
 */
export function checkCondition(source: Source, constants: readonly string[]): CheckedCondition {
  const time = { counter: 'k', first: 0, now: NOW };
  const scope = problemScope(DEFAULT_NOTATION, {
    point: POINT,
    time,
    isZeroSafe: true,
    implicitFunction: otherFunction,
  });
  const candidates = QUANTIFIED.flatMap(([kind, names]) =>
    [...names].map((name) => ({
      kind,
      variable: variable(
        name,
        kind === 'index' ? 'index' : 'argument',
        kind === 'index' ? { isInteger: true, sort: 'component' } : kind === 'number' ? {} : { type: POINT },
      ),
    })),
  );
  const start = variable('x0', 'argument', { type: POINT });
  scope.declare('x0', { value: reference(start) });
  for (const one of [
    ...candidates.map((candidate) => candidate.variable),
    ...constants.map((name) => variable(name, 'parameter')),
  ])
    scope.declare(one.name, { variables: [one] });
  const claim = parseClaim(source);
  const holds = withoutRows(scope.check(claim.statement ?? fail(wholeSpan(source), 'this is not a condition')));
  const when = claim.when && withoutRows(expectScalar(scope.check(claim.when)));
  const free = new Set([holds, when ?? holds].flatMap((expr) => [...freeVariables(expr)]));
  const quantified = [{ kind: 'round', variable: COUNTER } as const, ...candidates].filter((one) =>
    free.has(one.variable),
  );
  return { holds, when, quantified, start };
}
