/** Infers the units of the variables and parameters of a method. */

import { ownValue } from '../../../common/records.ts';
import type { CheckedClaim } from '../../../language/check/claim.ts';
import { UnitInference } from '../../../language/check/unitInference.ts';
import { apply, reference, variable } from '../../../language/ir/build.ts';
import { type Dimension, dimension, showDimension, standardDimensions } from '../../../language/ir/dimension.ts';
import { symbolic } from '../../../language/ir/formula.ts';
import type { Expr, Reference, Statement, Variable } from '../../../language/ir/nodes.ts';
import { userName } from '../../../language/ir/symbols.ts';
import type { Theorem } from '../../definitions/theorem.ts';
import type { Run } from './run.ts';

/** Returns the units that follow from the lines of the method and from the formulas of its parameters. */
export function unitsOfMethod(run: Run, withFamilies: (expr: Expr) => Expr): UnitInference {
  const { checked, parameters } = run.method.method;
  const units = new UnitInference(
    (of) => unitOf(run, of),
    (of) => standardUnitOf(of),
  );
  units.learn(run.flow ? eulerStep(run) : (checked?.statements ?? []));
  for (const parameter of checked?.parameters ?? [])
    if (Object.hasOwn(parameters, parameter.name))
      units.equate(reference(parameter), withFamilies(run.methodParameter(parameter.name)));
  return units;
}

/**
 * Returns the units of the parameters that follow from their use, in this order: the method, the claims, the
 * hypotheses.
 */
export function unitsOfParameters(
  units: UnitInference,
  claims: readonly Pick<CheckedClaim, 'left' | 'right'>[],
  rules: Theorem['parameters'],
  conditions: readonly Expr[],
): Record<string, string> {
  const byName = (name: string): Expr => symbolic(name);
  const { entries } = Object;
  for (const [name, rule] of entries(rules)) if (rule.kind === 'formula') units.equate(byName(name), rule.formula);
  for (const { left, right } of claims) units.equate(left, right);
  for (const [name, { hypothesis, ...tested }] of entries(rules)) {
    const rule = hypothesis ?? tested;
    if (rule.kind === 'range') for (const end of [rule.high, rule.low]) units.equate(byName(name), end);
  }
  for (const condition of conditions) units.dimensionOf(condition);
  return Object.fromEntries(
    Object.keys(rules).flatMap((name) => {
      const unit = units.dimensionOf(byName(name));
      return unit ? [[name, showDimension(unit)]] : [];
    }),
  );
}

/** Returns one step of Euler's method for the flow, from which the units of its variables follow. */
function eulerStep(run: Run): Statement[] {
  const duration = reference(variable('dt', 'argument'));
  return [...run.flow!].map(([name, rate]) => {
    const target = run.scope.check({ kind: 'name', name, subscripts: [], span: rate.span }) as Reference;
    return { kind: 'assign', target, value: apply('multiply', [duration, run.scope.check(rate)]) };
  });
}

function unitOf(run: Run, of: Variable): Dimension | undefined {
  const isOfMethod = of.role === 'state' || of.role === 'local';
  if (isOfMethod && of.symbol === 'x') return { F: 0, X: 1 };
  const isFree =
    isOfMethod ||
    of.role === 'index' ||
    of.role === 'argument' ||
    of.role === 'schedule' ||
    run.spec.parameters.includes(userName(of.name));
  const unit =
    run.spec.symbols[isOfMethod ? of.name : of.symbol]?.unit ??
    (of.role === 'measure' ? run.measures.named(of.name)?.dimension : undefined) ??
    (isOfMethod ? undefined : ownValue(run.spec.constantUnits, of.symbol)) ??
    (isFree ? undefined : ownValue(standardDimensions, of.symbol));
  return typeof unit === 'string' ? dimension(unit) : undefined;
}

/** The unit of a parameter that its use leaves open. */
function standardUnitOf({ role, name }: Variable): Dimension | undefined {
  return role === 'parameter' || role === 'schedule' ? dimension(ownValue(standardDimensions, name) ?? '1') : undefined;
}
