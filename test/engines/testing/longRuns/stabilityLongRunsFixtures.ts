/** Definitions that stabilityLongRuns.slow.ts and stabilityLongRuns.robust.ts share. */
import { hypothesesAndClaims } from '../../../../src/api/theoremAt.ts';
import { theorem } from '../../../../src/index.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import type { Rules, TheoremSpec } from '../../../../src/model/reader/fields/theoremSpec.ts';
import { specOf } from '../../../../src/model/reader/theorem.ts';
import { theorems } from '../../../../theorems/index.ts';

export const smoothOut = theorems['stability/smoothout-convex'];

export interface Change {
  readonly method?: TheoremSpec<Rules>['method'];
  readonly bound?: string;
}

/** Keeps one claim of a theorem, without its examples and mutants. */
export function changeClaim(original: Theorem, name: string, { method, bound }: Change): Theorem {
  const spec = specOf(original)!;
  const { claims, ...setting } = hypothesesAndClaims(spec);
  const { claim } = claims![name] as { claim: string };
  return theorem({
    ...setting,
    method: method ?? spec.method,
    claim: bound ? claim.replace(/<= .*/, `<= ${bound}`) : claim,
  });
}

export const withMomentum = ['u ~ uniform^d', 'x+ = x - eta*g(x + a*(2*u - 1)) + 0.9*(x - x-)'];
