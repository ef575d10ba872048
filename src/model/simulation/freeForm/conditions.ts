/** The inequalities of a theorem's assumptions, on a problem of one variable. */

import { UnsupportedError } from '../../../common/errors.ts';
import type { Assumption, Requirement } from '../../problems/assumption.ts';
import { compileOnLine, type LineCondition } from '../../problems/conditions/onLine.ts';
import { withTarget } from '../../problems/conditions/targets.ts';

export interface Need {
  readonly requirement: Requirement;
  readonly assumption: Assumption;
}

const compiled = new WeakMap<Assumption, Map<string, readonly LineCondition[] | undefined>>();

/** Returns the inequalities of an assumption, or undefined if they do not define it on a problem of one variable. */
export function conditionsOnLine({ requirement: { target }, assumption }: Need): readonly LineCondition[] | undefined {
  const byTarget = compiled.getOrInsertComputed(
    assumption,
    () => new Map<string, readonly LineCondition[] | undefined>(),
  );
  if (byTarget.has(target)) return byTarget.get(target);
  const names = (assumption.constants ?? []).map(({ symbol }) => symbol);
  try {
    const isKnown = ['', 'set', 'each'].includes(target) && ['objective', 'noise'].includes(assumption.axis);
    const { holds } = assumption;
    byTarget.set(
      target,
      isKnown ? holds?.map((condition) => compileOnLine(withTarget(condition, target), names)) : undefined,
    );
  } catch (error) {
    if (!(error instanceof UnsupportedError)) throw error;
    byTarget.set(target, undefined);
  }
  return byTarget.get(target);
}

/** The bounds on the length of a stochastic gradient, which like `@set` are about the feasible set only. */
const ON_SET = ['bounded-second-moment', 'surely-bounded-gradient', 'bounded-moment'];

export const isOnSet = ({ requirement }: Need): boolean =>
  requirement.target === 'set' || ON_SET.includes(requirement.property);
