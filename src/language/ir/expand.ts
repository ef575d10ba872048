/** Substitutes definitions and function bodies for their uses. */

import { apply, conditional, conjunction, literal } from './build.ts';
import type { Equation, Expr, Variable } from './nodes.ts';
import { constantIndex, isVariable, plus, rewrite } from './traverse.ts';

/** Replaces several variables at once. */
const substituteAll = (expr: Expr, values: ReadonlyMap<Variable, Expr>): Expr =>
  rewrite(expr, (part) =>
    part.op === 'variable' && values.has(part.variable) && isVariable(part, part.variable)
      ? values.get(part.variable)
      : undefined,
  );

/**
 * Returns an expression without definitions and calls of the user's functions. The definitions must not be recursive.
 *
 * @param isKept - Selects definitions that stay.
 */
export function expand(expr: Expr, isKept: (defined: Variable) => boolean = () => false): Expr {
  return rewrite(expr, (part) => {
    if (part.op === 'call') {
      const { indices, parameters, body } = part.callee;
      const values = new Map([...indices, ...parameters].map((variable, i) => [variable, part.args[i]]));
      return { ...substituteAll(expand(body, isKept), values), span: part.span };
    }
    if (part.op !== 'variable' || !part.variable.equations || isKept(part.variable)) return undefined;
    return { ...valueAt(part.variable.equations, part.args, (value) => expand(value, isKept)), span: part.span };
  });
}

/** Returns the value of the first equation that matches some indices, as a conditional if they are not constants. */
export function valueAt(
  [equation, ...others]: readonly Equation[],
  indices: readonly Expr[],
  prepare = (value: Expr): Expr => value,
): Expr {
  const values = new Map<Variable, Expr>();
  const tests: Expr[] = [];
  for (const [axis, pattern] of equation.pattern.entries()) {
    const index = constantIndex(indices[axis]);
    if (typeof pattern !== 'number') values.set(pattern.index, plus(indices[axis], -pattern.offset));
    else if (index === undefined) tests.push(apply('=', [indices[axis], literal(pattern)]));
    else if (index !== pattern) return valueAt(others, indices, prepare);
  }
  const value = substituteAll(prepare(equation.value), values);
  const test = conjunction(tests);
  return test ? conditional(test, value, valueAt(others, indices, prepare)) : value;
}
