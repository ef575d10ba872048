/** Builds the scope in which the formulas of a theorem are checked. */

import { HORIZON, literal, NOW, NOWHERE, reference, TIME, variable } from '../ir/build.ts';
import type { Expr, Notation, Type, Variable } from '../ir/nodes.ts';
import { plus } from '../ir/traverse.ts';
import { rootScope } from './expression.ts';
import { typeOfSizes } from './operators.ts';
import { DEFAULT_NOTATION, problemScope } from './prelude.ts';
import type { Binding, Context, Scope } from './scope.ts';

const declare = (scope: Scope, variables: readonly Variable[], isSequence = false): Scope => {
  for (const variable of variables) scope.declare(variable.name, { variables: [variable], isSequence });
  return scope.child();
};

/** What the formulas of a theorem about a method can refer to, from the outermost scope to the innermost. */
export interface RunDeclarations {
  readonly notation: Notation;
  readonly context: Context & { readonly point: Type };
  readonly hasSuperscripts: boolean;
  readonly functions: readonly string[];
  /** The quantities of the library, and constants that only a scenario supplies. */
  readonly lookUp: (name: string) => Variable | undefined;
  /** The parameters of the method. */
  readonly schedules: readonly Variable[];
  /** The constants of the assumptions and of the problem. */
  readonly constants: readonly Variable[];
  readonly methodVariables: ReadonlyMap<string, Binding>;
  readonly parameters: readonly Variable[];
}

export function runScope(declarations: RunDeclarations): Scope {
  const { notation, context, hasSuperscripts, functions, lookUp, schedules, constants, methodVariables, parameters } =
    declarations;
  const { counter, horizon, first } = notation;
  const time = { counter, horizon, first, now: plus(NOW, first), hasSuperscripts };
  const fallback = (name: string): Binding | undefined => {
    const found = lookUp(name);
    return found ? { variables: [found] } : name === 'k' ? { value: time.now } : undefined;
  };
  const builtIn = problemScope(notation, { ...context, time, fallback }, functions);
  // Papers write x* also if x is only the point of the gradient, as in `x_k = (y_k + z_k)/2`.
  const usual = methodVariables.get(DEFAULT_NOTATION.iterate);
  if (usual && 'variables' in usual && usual.variables[0].isPosition)
    builtIn.declare(`${DEFAULT_NOTATION.iterate}*`, builtIn.value(`${notation.iterate}*`)!);
  const outer = declare(builtIn, schedules);
  outer.declare(notation.horizon, { variables: [HORIZON] });
  const ofMethod = declare(outer, constants);
  for (const [name, binding] of methodVariables) ofMethod.declare(name, binding);
  return declare(ofMethod.child(), parameters, true);
}

/** A number, vector, matrix or family of matrices that a theorem about data is about. */
export interface DataDeclaration {
  readonly name: string;
  /** Each is the name of an integer parameter, or a numeral. */
  readonly sizes: readonly string[];
  readonly isInteger: boolean;
}

export function dataScope(declarations: readonly DataDeclaration[]): Scope {
  const scalars = new Map(
    declarations.flatMap(({ name, sizes, isInteger }) =>
      sizes.length === 0 ? [[name, variable(name, 'parameter', { isInteger })] as const] : [],
    ),
  );
  const sizeOf = (name: string): Expr => (scalars.has(name) ? reference(scalars.get(name)!) : literal(Number(name)));
  const arrays = declarations
    .filter(({ sizes }) => sizes.length > 0)
    .map(({ name, sizes }) => {
      const all = sizes.map(sizeOf);
      const axes = all.slice(0, -2).map((size) => ({ first: 1, size }));
      return variable(name, 'parameter', { axes, type: typeOfSizes(all.slice(axes.length), NOWHERE) });
    });
  return declare(rootScope(), [...scalars.values(), ...arrays]);
}

/** The scope of a theorem with a computation in code, whose outputs are known only when it runs. */
export function computationScope(): Scope {
  const outputs = new Map<string, Variable>();
  const implicitValue = (name: string): Binding => {
    return { variables: [outputs.getOrInsertComputed(name, () => variable(name, 'parameter'))] };
  };
  const scope = rootScope({ implicitValue });
  scope.hide('I');
  return scope.child();
}

/** Returns the variable for a quantity that is measured after every iteration. */
export const measuredVariable = (name: string): Variable => variable(name, 'measure', { axes: [TIME] });
