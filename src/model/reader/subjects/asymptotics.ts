/** The long-run behavior of a method on a quadratic: whether it converges, its rate, and its stationary variance. */

import type { Variable } from '../../../language/ir/nodes.ts';
import type { SymbolInfo } from '../../../language/ir/symbolTable.ts';
import { isApply, references } from '../../../language/ir/traverse.ts';
import type { BoundMethod } from '../../definitions/method.ts';
import { computation } from '../../library/computations/computation.ts';
import { viewName } from '../../simulation/compile/updateRule.ts';

export const RATE = 'rate';

/** A rate this close to 1 may be computed on either side of 1. */
export const UNDECIDED = 1e-6;

/** A rate this close to 1 is that of a threshold which the hypotheses include, as `eta <= 2/L` does. */
export const AT_THRESHOLD = 1e-13;

/** Tests whether a variable stands for `x -> x*`. */
export const isConvergence = ({ expression }: Variable): boolean =>
  expression !== undefined && isApply(expression, 'tendsTo');

/** Returns the y of a variable that stands for `Var[y]`. */
export const varianceOf = ({ expression }: Variable): Variable | undefined =>
  expression?.op === 'statistic' && expression.statistic === 'variance'
    ? references(expression)[0].variable
    : undefined;

/**
 * Returns the description and the unit of the rate, and of each long-run quantity among the variables that the claims
 * use.
 */
export function longRunSymbols(used: readonly Variable[]): Readonly<Record<string, SymbolInfo>> {
  const entries = used.flatMap((variable): [string, SymbolInfo][] => {
    if (isConvergence(variable))
      return [[variable.symbol, { description: 'whether runs tend to the minimizer', unit: '1' }]];
    const description = `variance of ${varianceOf(variable)?.name} in the long run, with noise of variance one in each gradient`;
    return varianceOf(variable) ? [[variable.symbol, { description: description, unit: 'X^4/F^2' }]] : [];
  });
  const rate = { description: 'asymptotic contraction factor of one iteration', latex: 'r', unit: '1' };
  return { [RATE]: rate, ...Object.fromEntries(entries) };
}

/**
 * Returns a computation that computes the long-run quantities that the claims use, from the matrix of one iteration.
 */
export const longRunComputation = ({ method, with: formulas }: BoundMethod, used: readonly Variable[]) =>
  computation({
    run(_, { longRun: analyze, roundingErrors }) {
      const { rate, rounding, isSolved, variance } = analyze(method, formulas);
      const row: Record<string, number> = { [RATE]: rate };
      for (const variable of new Set(used)) {
        if (variable.symbol === RATE) roundingErrors[RATE] = rounding();
        if (isConvergence(variable))
          row[variable.symbol] = Math.abs(rate - 1) < AT_THRESHOLD ? Number.NaN : Number(isSolved());
        if (varianceOf(variable)) row[variable.symbol] = variance(viewName(varianceOf(variable)!));
      }
      return row;
    },
  });
