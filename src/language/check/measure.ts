/** Checks the text of a measure that is defined on its own, and so learns the method's variables only when it runs. */

import { COUNT, NOW, POINT, reference, SCALAR, TIME, variable } from '../ir/build.ts';
import type { Expr, Variable } from '../ir/nodes.ts';
import { withoutRows } from '../ir/rewrites.ts';
import { standardSymbols } from '../ir/symbolTable.ts';
import { availableAfter } from '../ir/time.ts';
import type { Node } from '../syntax/ast.ts';
import { allNodes, bareName } from '../syntax/ast.ts';
import { fail } from '../syntax/source.ts';
import { expectScalar } from './operators.ts';
import { otherFunction } from './oracleFunctions.ts';
import { DEFAULT_NOTATION, problemScope } from './prelude.ts';
import type { Binding } from './scope.ts';

/** Describes a variable of a method. A family has one vector for each component. */
export type VariableKind = 'scalar' | 'vector' | 'family';

/**
 * Returns the bindings of the iterate x and of other variables of a method.
 *
 * @param kinds - The variables by the names of their views: 'v', 'x_i', or 'd-' for a value of the last iteration.
 */
export function viewBindings(
  kinds: Readonly<Record<string, VariableKind>>,
): Map<string, Binding & { variables: Variable[] }> {
  const bindings = new Map([
    ['x', { variables: [variable('x', 'state', { axes: [TIME], type: POINT, isPosition: true })] }],
  ]);
  for (const [view, kind] of Object.entries(kinds)) {
    const isLocal = view.endsWith('-');
    const name = view.slice(0, view.length - Number(isLocal) - (kind === 'family' ? '_i'.length : 0));
    const axes = kind === 'family' ? [{ first: 1, size: reference(COUNT) }, TIME] : [TIME];
    const type = kind === 'scalar' ? SCALAR : POINT;
    // Code may also draw the initial values of its variables.
    const declared = variable(name, isLocal ? 'local' : 'state', { axes, type, randomFrom: view === 'x' ? 1 : 0 });
    bindings.set(name, { variables: [...(bindings.get(name)?.variables ?? []), declared] });
  }
  return bindings;
}

/** Every other symbol is a constant of the theorem or a parameter of the method. */
export function checkMeasure(
  node: Node,
  kinds: Readonly<Record<string, VariableKind>>,
): { expr: Expr; iterate: Variable } {
  const parameters = new Map<string, Variable>();
  const implicitValue = (name: string): Binding => {
    return { variables: [parameters.getOrInsertComputed(name, () => variable(name, 'parameter'))] };
  };
  const time = { counter: 'k', first: 0, now: NOW };
  const scope = problemScope(DEFAULT_NOTATION, {
    point: POINT,
    time,
    isZeroSafe: true,
    implicitValue,
    implicitFunction: otherFunction,
  });
  const bindings = viewBindings(kinds);
  for (const [name, binding] of bindings) scope.declare(name, binding);
  const expr = withoutRows(expectScalar(scope.check(node)));
  const { offset, horizonOffset, unbounded } = availableAfter(expr);
  if (offset > 0 || horizonOffset > -Infinity || unbounded)
    fail(
      node.span,
      'a measure can only use values that exist after k iterations',
      'Write y- for a value that the last iteration has computed.',
    );
  return { expr, iterate: bindings.get('x')!.variables[0] };
}

/** Tests whether a name is a vector by convention. This matters only for a text that belongs to no method. */
export const isPointName = (name: string): boolean => /^[xyzuvw]([0-9]|bar|hat|tilde)?$/.test(name);

/**
 * Checks a measure without a method. A variable is taken for a vector if its name is that of a point, if it stands
 * alone between bars, or if it has an iteration or a component. It is a family if it has the subscript of a sum without
 * limits.
 */
export function checkMeasureAlone(node: Node): { expr: Expr; iterate: Variable } {
  const all = allNodes(node);
  const binders = all.flatMap((part) => (part.kind === 'reduce' ? part.binder : []));
  const components = binders.flatMap(({ variable, upper }) => (upper ? [] : variable.name));
  const kinds = all.flatMap((part): [string, VariableKind][] => {
    if (part.kind !== 'name' || part.mark === '*' || binders.some(({ variable }) => variable.name === part.name))
      return [];
    if (part.subscripts.some((index) => components.includes(bareName(index) ?? '')))
      return [[`${part.name}_i`, 'family']];
    const name = part.name.replace(/0$/, '');
    const isInBars = all.some((other) => other.kind === 'bars' && other.operand === part);
    if (isPointName(name) || (isInBars && !part.mark && !Object.hasOwn(standardSymbols, name)))
      return name === 'x' ? [] : [[name, 'vector']];
    return part.mark === '-' || part.subscripts.length > 0 ? [[`${name}-`, 'vector']] : [];
  });
  return checkMeasure(node, Object.fromEntries(kinds));
}
