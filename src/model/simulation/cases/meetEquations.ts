/**
 * Moves a problem instance onto the equations among the hypotheses, which no random instance would meet.
 *
 * For `D = 1` and the Huber function `{ L: 2, kink: 1, start: 3 }`, changing L or the kink leaves D at 3. Changing the
 * start does not, and the secant method finds `start: 1`. The result is an ordinary instance, whose constants its
 * scenario certifies. Rescaling the built problem instead would round its minimizer, and so refute true linear rates.
 */

import { InstanceError } from '../../../common/errors.ts';
import { evaluate, freeSymbols } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { isApply } from '../../../language/ir/traverse.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import { AXES } from '../../problems/assumption.ts';
import { buildSetup } from '../setup/buildSetup.ts';
import { constantsOf } from '../setup/symbolValues.ts';
import type { ComposedInstance } from '../setup/testCase.ts';
import type { TheoremUnderTest } from '../setup/theoremUnderTest.ts';
import { HYPOTHESIS_ROUNDING } from '../tolerances.ts';

/** An instance as a function of the factor on one of its fields or constants. */
export type Ray = (factor: number) => ComposedInstance;

/** A power law needs one step, and a few more remove the rounding error. */
const SECANT_STEPS = 8;

const logRatio = ({ args: [left, right] }: Expr, scope: Record<string, number>): number =>
  Math.log(evaluate(left, scope) / evaluate(right, scope));

/** Returns an instance that meets the equations on the problem's constants in float64, as far as one is found. */
export function meetEquations(underTest: TheoremUnderTest, start: ComposedInstance): ComposedInstance {
  const { conditions, parameters } = underTest.theorem;
  const isOfProblem = (symbol: string): boolean => symbol !== 'T' && !(symbol in parameters);
  const equations = conditions.filter(
    (condition) => isApply(condition, '=') && freeSymbols(condition).every(isOfProblem),
  );
  const residual = (equation: Expr, instance: ComposedInstance): number => {
    try {
      return logRatio(equation, constantsOf(underTest, instance, buildSetup(underTest, instance), floatField) as never);
    } catch (error) {
      if (error instanceof InstanceError) return Number.NaN;
      throw error;
    }
  };
  let instance = start;
  const met: Expr[] = [];
  for (const equation of equations) {
    const initial = residual(equation, instance);
    if (!Number.isFinite(initial)) continue;
    met.push(equation);
    for (const ray of initial === 0 ? [] : [...raysOfFields(instance), ...raysOfSlack(underTest, instance)]) {
      const moved = ray(findRoot((factor) => residual(equation, ray(factor)), initial));
      if (!met.every((other) => residual(other, moved) === 0)) continue;
      instance = moved;
      break;
    }
  }
  return instance;
}

export function raysOfFields(instance: ComposedInstance): Ray[] {
  return AXES.flatMap((axis) => {
    const part = instance[axis];
    const fields = (part?.instance ?? {}) as Record<string, unknown>;
    return Object.keys(fields).map((name) => (factor: number) => ({
      ...instance,
      [axis]: { ...part, instance: { ...fields, [name]: scaled(fields[name], factor) } },
    }));
  });
}

/** A constant may be declared looser than it is: a network with rho = 0.8 also has rho = 0.9. */
function raysOfSlack({ theorem }: TheoremUnderTest, instance: ComposedInstance): Ray[] {
  return theorem.assumptions
    .filter(({ symbols }) => symbols.length > 0)
    .map(({ fact }) => (factor) => ({
      ...instance,
      slack: { ...instance.slack, [fact]: Math.max(1, factor * (instance.slack?.[fact] ?? 1)) },
    }));
}

/** A count must stay an integer, so a product within rounding of one is rounded. */
export function scaled(value: unknown, factor: number): unknown {
  if (Array.isArray(value)) return value.map((entry) => scaled(entry, factor));
  if (typeof value !== 'number') return value;
  const product = value * factor;
  return Math.abs(Math.round(product) / product - 1) <= HYPOTHESIS_ROUNDING ? Math.round(product) : product;
}

/** Runs the secant method on the logarithm of the factor. The residual at the factor 1 is `initial`. */
export function findRoot(residual: (factor: number) => number, initial: number): number {
  // Twice the value may be outside the range of the field.
  let factor = Number.isNaN(residual(2)) ? 0.5 : 2;
  let step = Math.log(factor);
  let previous = initial;
  for (let i = 0; i < SECANT_STEPS; i++) {
    const current = residual(factor);
    step *= current / (previous - current);
    if (current === 0 || !Number.isFinite(step)) break;
    factor *= Math.exp(step);
    previous = current;
  }
  return factor;
}
