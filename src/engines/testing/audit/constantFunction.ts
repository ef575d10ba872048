/** Finds the claims that only a constant function could refute. No scenario is one. */

import { ownValue } from '../../../common/records.ts';
import { leavesOf } from '../../../language/ir/formula.ts';
import { userName } from '../../../language/ir/symbols.ts';
import { isOfRun } from '../../../language/ir/time.ts';
import { closureOfNames } from '../../../model/problems/facts.ts';
import { rules } from '../../../model/simulation/setup/registry.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';

/**
 * A constant function satisfies a growth condition such as PL with every constant, while all others have mu <= L. That
 * matters for a claim about the constants alone: a gap or a gradient would be 0 there.
 */
export function untestedConstantFunction({ theorem, library }: TheoremUnderTest): string | undefined {
  if (!theorem.method || theorem.problem) return undefined;
  const requirements = theorem.assumptions;
  const facts = closureOfNames(
    requirements.map(({ fact }) => fact),
    rules(library),
  );
  if (facts.has('strongly-convex')) return undefined;
  const ofGrowth = requirements.flatMap(({ property, symbols }) => {
    const { axis, constants = [] } = ownValue(library.assumptions, property) ?? {};
    return symbols.filter((_, i) => axis === 'objective' && constants[i]?.is === 'lower');
  });
  const [symbol] = theorem.claims
    .map(({ left, right }) => [left, right].flatMap(leavesOf))
    .filter((uses) => !uses.some(isOfRun))
    .flatMap((uses) => ofGrowth.filter((constant) => uses.some(({ variable }) => variable.symbol === constant)));
  return (
    symbol &&
    `the claim is only about constants, and no test covers a constant function, for which ${userName(symbol)} is arbitrary`
  );
}
