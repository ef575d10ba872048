/** Checks a user's theorem along with its rate, since a false bound can have the right slope on one problem. */

import type { Control } from '../../common/control.ts';
import type { Reproduction } from '../../engines/reproduce/result/reproduction.ts';
import { solverOf } from '../../engines/solvers/solverMethod.ts';
import { withReplayCommand } from '../../engines/testing/confirm/counterexample.ts';
import type { Counterexample } from '../../engines/testing/verdict/verdict.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import type { LoadedTheorem } from '../../model/simulation/setup/registry.ts';
import { checkRate } from '../check.ts';
import { originalOf } from '../theoremAt.ts';

/** Evidence against a theorem, which replaces the status of a measured rate. */
export type Objection = Pick<Reproduction, 'status' | 'reason' | 'counterexample'>;

/**
 * Runs the quick check and the search over scales on a theorem that is not in the handbook. A variant of a method is
 * judged by the displayed claim.
 */
export function findObjection(
  loaded: LoadedTheorem,
  { claimIndex, seed }: Reproduction,
  control?: Control,
): Objection | undefined {
  if (!loaded.isUserTheorem) return undefined;
  const displayed = originalOf(loaded.theorem) && loaded.theorem.claims[claimIndex];
  const theorem = displayed ? { ...loaded.theorem, claims: [displayed] } : loaded.theorem;
  const { claims, counterexample, order } = checkRate({ ...loaded, theorem }, seed, control);
  const violated = claims.find(({ expected, verdict }) => expected === 'holds' && verdict === 'violated');
  if (violated)
    return {
      status: 'violated',
      reason: `the quick check refutes ${violated.statement} on another problem`,
      counterexample:
        displayed && counterexample
          ? withReplayCommand({ ...counterexample, claim: claimIndex }, loaded.displayName)
          : counterexample,
    };
  if (order?.status === 'grows')
    return { status: 'inconclusive', reason: 'in the quick check, the constant of the O(...) claim keeps growing' };
  const growing = claims.find(({ growth, verdict }) => growth && verdict === 'inconclusive');
  return growing && { status: 'inconclusive', reason: `on other problems, ${growing.reason}` };
}

/** Names the two common mistakes in a solver that has run: a missing `yield`, and a NaN. */
export function explainSolverFault({ method }: Theorem, counterexample?: Counterexample): string | undefined {
  const form = solverOf(method)?.form;
  if (form?.isEmpty) return 'the solver returns no iterates (is a yield missing?), so it stays at x_0';
  const hasNaN = form && counterexample?.measured === 'NaN';
  return hasNaN ? 'some iterates of the solver are NaN, infinite or infeasible' : undefined;
}
