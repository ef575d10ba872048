/** The condition of a claim, as in `when gradSquared > 0`, which rounding may make true. */

import { maxOf } from '../../../common/arrays.ts';
import { conjunction } from '../../../language/ir/build.ts';
import { freeSymbols } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { conjuncts, isApply } from '../../../language/ir/traverse.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import { comparisonKey, comparisonRecords } from '../../../model/simulation/compare/comparisonRecords.ts';
import type { TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { measuredSymbols } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { STRICT_TOLERANCE } from '../../../model/simulation/tolerances.ts';
import { instanceScale } from '../dimensions/instanceScale.ts';

import { type Doubt, EXPLAINED } from './doubt.ts';

const conditionsOf = (claim: Claim): readonly Expr[] => (claim.when ? conjuncts(claim.when) : []);

/** The claim with only some conjuncts of its condition. */
export function withConditions(claim: Claim, keep: (condition: Expr) => boolean): Claim {
  const conditions = conditionsOf(claim).filter(keep);
  return { ...claim, when: conjunction(conditions) };
}

export const isStrict = (condition: Expr): boolean => isApply(condition, '<', '>');

export const dependsOnRun = ({ underTest }: TestRunner, condition: Expr): boolean =>
  freeSymbols(condition).some((symbol) => measuredSymbols(underTest).has(symbol));

/**
 * A comparison may meet the condition of its claim only within rounding, such as `gradSquared > 0` after convergence.
 * There, rounding also decides the comparisons inside the method.
 */
export const barelyTrueCondition: Doubt = {
  about: 'excess in float64',
  examine({ runner, claim, mode }, [{ entry, run }]) {
    const strict = conditionsOf(claim).filter((condition) => isStrict(condition) && dependsOnRun(runner, condition));
    const keys = strict.flatMap((inequality) => {
      const [left, right] = isApply(inequality, '>') ? inequality.args : inequality.args.toReversed();
      const condition: Claim = { ...claim, left, is: '>=', right, scale: undefined, nonNegative: false };
      const records = comparisonRecords(runner, condition, entry, { run, mode });
      const sizes = records.map(({ comparison }) => Math.abs(comparison.left)).filter(Number.isFinite);
      const magnitude = Math.max(instanceScale(runner.underTest, condition, entry.testCase), maxOf(sizes));
      return records
        .filter(({ comparison }) => comparison.left - comparison.right <= STRICT_TOLERANCE * magnitude)
        .map(comparisonKey);
    });
    const barelyTrue = new Set(keys);
    return (record) => (barelyTrue.has(comparisonKey(record)) ? EXPLAINED : undefined);
  },
};
