/** Turns the formulas of a method's parameters into the values that its `init` receives. */

import { withoutCounting } from '../../../common/work.ts';
import { compile, freeSymbols } from '../../../language/ir/formula.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { type BoundMethod, type Method, parameterFormula } from '../../definitions/method.ts';
import { expectInDomain } from '../../definitions/parameterDomains.ts';

/**
 * Evaluates the parameters of a method in an arithmetic.
 *
 * @param formulas - The formulas that differ from the defaults.
 * @throws InstanceError if a value is outside the domain of its parameter.
 */
export function methodParameters(
  method: Method,
  formulas: BoundMethod['with'],
  scope: Readonly<Record<string, Scalar>>,
  A: Field,
): Record<string, unknown> {
  const withCounter = { ...scope };
  const scopeAt = (k: number): typeof scope => {
    withCounter.k = A.of(k);
    return withCounter;
  };
  return Object.fromEntries(
    Object.entries(method.parameters).map(([name, [kind, , domain]]) => {
      const formula = parameterFormula({ method, with: formulas }, name);
      const evaluate = compile(formula, A);
      if (domain)
        expectInDomain(
          method,
          name,
          withoutCounting(() => A.toNumber(evaluate(scope))),
        );
      if (kind === 'integer') {
        const rounded = (all: typeof scope): number => Math.round(A.toNumber(evaluate(all)));
        if (!freeSymbols(formula).includes('k')) return [name, rounded(scope)];
        // An integer such as the length of an epoch may depend on the iteration.
        const integers: number[] = [];
        return [name, (k: number) => (integers[k] ??= rounded(scopeAt(k)))];
      }
      if (kind === 'scalar') return [name, evaluate(scope)];
      if (!freeSymbols(formula).includes('k')) {
        const constant = evaluate(scope);
        return [name, () => constant];
      }
      const values: Scalar[] = [];
      return [name, (k: number) => (values[k] ??= evaluate(scopeAt(k)))];
    }),
  );
}
