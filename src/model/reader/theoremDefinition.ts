/** A theorem that is parsed when it is first used. Parsing the whole handbook would take ten seconds at each start. */

import type { Theorem } from '../definitions/theorem.ts';
import type { HandbookSpec, Rules } from './fields/theoremSpec.ts';
import { theorem } from './theorem.ts';

/** The default export of a file of the handbook. Every function that takes a theorem also takes this. @experimental */
export class TheoremDefinition {
  private parsed?: Theorem;
  private readonly spec: HandbookSpec<Rules, unknown>;

  constructor(spec: HandbookSpec<Rules, unknown>) {
    this.spec = spec;
  }

  /** Whether it records claims that are known to be false. This does not parse it. */
  get hasFalseClaims(): boolean {
    return this.spec.falseClaims !== undefined;
  }

  /** Parses the theorem, once. */
  read(): Theorem {
    return (this.parsed ??= theorem(this.spec));
  }
}

/**
 * Defines a theorem with the fields of `theorem` in `boundlab`, but parses it only when it is first used.
 *
 * @experimental
 * @example
 * theorem({ assumes: ['convex', 'smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L', claim: 'gap <= L*D^2/k' });
 */
export function deferTheorem<const P extends Rules = Record<never, never>, V = Record<never, never>>(
  spec: HandbookSpec<P, V>,
): TheoremDefinition {
  return new TheoremDefinition(spec as HandbookSpec<Rules, unknown>);
}

/** Parses a {@link TheoremDefinition}, and returns any other value as it is. */
export const readIfDeferred = <T>(value: T | TheoremDefinition): T | Theorem =>
  value instanceof TheoremDefinition ? value.read() : value;
