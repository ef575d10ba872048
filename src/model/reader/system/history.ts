/** Lists the states of a system on which its conditional expectations are conditional. */

import { maxOf } from '../../../common/arrays.ts';
import {
  COUNT,
  literal,
  NOW,
  NOWHERE,
  oracleIndices,
  reference,
  sampledComponent,
  variable,
} from '../../../language/ir/build.ts';
import type { Expr, Reference, Variable } from '../../../language/ir/nodes.ts';
import { isRandom } from '../../../language/ir/randomness.ts';
import { isVariable, plus, subexpressions } from '../../../language/ir/traverse.ts';
import { fail } from '../../../language/syntax/source.ts';
import { type History, INNER_STEP } from '../../simulation/dense/stepper.ts';
import type { SystemSpec } from './check.ts';
import { firstIterationOf, reachedBy } from './dependencies.ts';
import { countCopies } from './iterate.ts';

export interface SystemHistory extends History {
  /** The random states that E_k is conditional on, and those that E_{k,j} adds. They are printed in "Read as". */
  readonly named: { readonly outer: readonly Reference[]; readonly inner: readonly Reference[] };
}

/** Returns the axis of an inner loop: one other than the time that has an initial value. */
const innerAxisOf = ({ axes, equations }: Variable, timeAxis: number): number =>
  axes.findIndex((_, axis) => axis !== timeAxis && equations!.some(({ pattern }) => typeof pattern[axis] === 'number'));

/**
 * The past at iteration k is what the lines of the method have computed when the iterate x_k is complete.
 *
 * @param parts - All nodes of all equations.
 * @param innerMean - A conditional expectation given an inner step, if there is one.
 */
export function findHistory(
  spec: SystemSpec,
  timeAxes: ReadonlyMap<Variable, number>,
  parts: readonly Expr[],
  innerMean?: Expr,
): SystemHistory {
  const { step } = spec;
  const ofMethod = [...timeAxes].filter(([{ name }]) => spec.variables.includes(name));
  const outer = ofMethod.flatMap(([defined, axis]) => {
    if (innerAxisOf(defined, axis) >= 0) return [];
    const time = plus(NOW, offsetAlong(defined, axis) - step);
    return allMembers(defined, new Map([[axis, time]]), parts) ?? [];
  });
  const loops = innerMean ? ofMethod.filter(([defined, axis]) => innerAxisOf(defined, axis) >= 0) : [];
  const innerOffset = ([defined, axis]: (typeof loops)[number]): number =>
    offsetAlong(defined, innerAxisOf(defined, axis));
  const innerStep = maxOf(loops.map(innerOffset));
  const inner = loops.map((loop) => {
    const [defined, axis] = loop;
    const indices = new Map([
      [axis, NOW],
      [innerAxisOf(defined, axis), plus(reference(INNER_STEP), innerOffset(loop) - innerStep)],
    ]);
    return (
      allMembers(defined, indices, parts) ??
      fail(
        innerMean!.span,
        `this is conditional on all copies of ${defined.name}, but their number is not known`,
        'Give their index a range, as in i = 1, ..., n.',
      )
    );
  });
  const isState = ({ member }: Family): boolean =>
    isRandom(member) && reachedBy(member).some((part) => part !== member && isVariable(part, member.variable));
  return {
    ofIteration: outer.map(({ sum, member }) => ({ expr: sum, from: firstIterationOf([member], spec.start) })),
    ofInnerStep: inner.map(({ sum }) => sum),
    named: { outer: outer.filter(isState).map(({ member }) => member), inner: inner.map(({ member }) => member) },
  };
}

function offsetAlong({ equations }: Variable, axis: number): number {
  const bound = equations!.at(-1)!.pattern[axis];
  return typeof bound === 'number' ? 0 : bound.offset;
}

/** A member with free indices, and an expression that evaluates it for all of their values. */
interface Family {
  readonly member: Reference;
  readonly sum: Expr;
}

/** @param given - The indices by their axes. Returns undefined if another axis has no known range. */
function allMembers(defined: Variable, given: ReadonlyMap<number, Expr>, parts: readonly Expr[]): Family | undefined {
  const { pattern } = defined.equations!.at(-1)!;
  const ranges: { index: Variable; count?: Expr }[] = [];
  const indices = pattern.map((bound, axis) => {
    if (given.has(axis) || typeof bound === 'number') return given.get(axis) ?? literal(bound as number);
    const index = variable(bound.index.name, 'index', { isInteger: true });
    ranges.push({ index, count: countCopies(defined, axis, parts) ?? countComponents(defined, bound.index) });
    return reference(index);
  });
  if (ranges.some(({ count }) => !count)) return undefined;
  const member = reference(defined, indices);
  const sum = ranges.reduce<Expr>(
    (term, { index, count }) => ({
      op: 'reduce',
      by: 'sum',
      index,
      args: [literal(1), count!, term],
      type: term.type,
      span: NOWHERE,
    }),
    member,
  );
  return { member, sum };
}

/** There is one copy for each component, if the equation of copy i uses f_i. */
function countComponents({ equations }: Variable, index: Variable): Expr | undefined {
  const components = subexpressions(equations!.at(-1)!.value).flatMap((part) => {
    if (part.op !== 'oracle') return [];
    return part.query === 'sample' ? (sampledComponent(part) ?? []) : oracleIndices(part);
  });
  return components.some((component) => isVariable(component, index)) ? reference(COUNT) : undefined;
}
