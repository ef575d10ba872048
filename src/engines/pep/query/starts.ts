/**
 * The initial conditions of a performance estimation problem (PEP): bounds D on the initial distance and Delta on the
 * initial gap. A `GramVector` is a symbolic point, and an `Affine` form is an affine function of the PEP's variables.
 */

import type { Scalar } from '../../../numerics/spaces/space.ts';
import type { Condition } from '../classes/functionClass.ts';
import { type Functions, summandsOf, termValue } from '../functions/functions.ts';
import { Affine, type GramScalar, Root } from '../gram/affine.ts';
import type { GramVector } from '../gram/gramVector.ts';
import { STARTS, type Symbols } from './symbols.ts';

/** Returns the optimality gap at a point, including the term h. */
function gapAt(functions: Functions, x: GramVector): Affine {
  const gap = new Affine();
  for (const summand of summandsOf(functions)) gap.plus(summand.weight, termValue(summand, x));
  return functions.h ? gap.plus(1, functions.h.valueAt(x)) : gap;
}

/** Returns |x_0 - x*|^2 <= D^2 and f(x_0) - f* <= Delta, as far as the bound uses D and Delta. */
export function startConditions(
  usedSymbols: ReadonlySet<string>,
  symbols: Symbols,
  functions: Functions,
  start: GramVector,
): Condition[] {
  const conditions: Condition[] = [];
  const [distance, gap] = STARTS;
  if (usedSymbols.has(distance)) {
    const form = new Affine(-(symbols.D ** 2)).plusInner(1, start.slice(1), start.slice(1));
    conditions.push({ form, is: '<=', name: 'start' });
  }
  if (usedSymbols.has(gap)) {
    const form = new Affine(-symbols.Delta);
    form.plus(1, gapAt(functions, start));
    conditions.push({ form, is: '<=', name: 'start' });
  }
  return conditions;
}

/** Returns D and Delta as variables of the PEP. */
export function startOf(functions: Functions, start: GramVector): Readonly<Record<string, Scalar>> {
  return startScalars(new Affine().plusInner(1, start.slice(1), start.slice(1)), gapAt(functions, start));
}

export function startScalars(squaredDistance: Affine, gap: Affine): Readonly<Record<string, Scalar>> {
  const [distance, height] = STARTS;
  const scalars: Record<string, GramScalar> = { [distance]: new Root(squaredDistance), [height]: gap };
  return scalars as unknown as Record<string, Scalar>;
}
