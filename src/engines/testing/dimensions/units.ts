/** Dimensional analysis of the formulas of a theorem. */

import { missingFactors, UnitError, unitsOf } from '../../../language/check/units.ts';
import { dimension, sameDimension, showDimension, standardDimensions } from '../../../language/ir/dimension.ts';
import { freeSymbols, numeralValue } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { formulaText } from '../../../language/print/formula.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { ParameterRule } from '../../../model/definitions/theorem.ts';
import { requirementsOf } from '../../../model/simulation/setup/registry.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';

/** The unit of a constant depends on an exponent, as in L*|x - y|^nu. */
export class VaryingUnitError extends UnitError {}

/**
 * Returns the unit of every symbol of a theorem. Units that the theorem declares override the standard ones.
 *
 * @throws {@link VaryingUnitError} if a constant has no fixed unit.
 */
export function symbolDimensions({ theorem, library, id }: TheoremUnderTest): Record<string, string> {
  const symbols: Record<string, string> = { ...standardDimensions };
  for (const { requirement, assumption } of requirementsOf(library, theorem, `theorem ${id}`, 'all'))
    requirement.symbols.forEach((symbol, i) => {
      // A map T takes points to points, so its Lipschitz constant has no unit.
      const unit = requirement.target === 'T' ? '1' : assumption.constants![i].dimension;
      if (!unit)
        throw new VaryingUnitError({ where: `theorem ${id}`, problem: `the unit of ${symbol} depends on an exponent` });
      symbols[symbol] = unit;
    });
  Object.assign(symbols, theorem.symbols);
  for (const [name, rule] of Object.entries(theorem.parameters)) {
    if (name in theorem.symbols) continue;
    if (rule.kind === 'formula') symbols[name] = dimensionText(rule.formula, symbols);
    // An integer has no unit, whatever its symbol usually means. Other parameters have the unit of their range.
    else if (!(name in standardDimensions) || isCount(rule))
      symbols[name] = rule.kind === 'range' ? dimensionText(rule.high, symbols) : '1';
  }
  for (const { symbol, dimension: text } of theorem.measures) symbols[symbol] ??= text;
  return symbols;
}

const isCount = (rule: ParameterRule): boolean => rule.kind === 'range' && rule.isInteger === true;

function dimensionText(formula: Expr, symbols: Record<string, string>): string {
  const found = unitsOf(formula, symbols);
  if (found === 'zero') return '1';
  return `F^${found.F}*X^${found.X}`;
}

/**
 * Checks that both sides of every claim have one unit, and that conditions and ranges compare like with like.
 *
 * @throws {@link UnitError} for the first mismatch.
 */
export function checkDimensions(underTest: TheoremUnderTest): void {
  const { theorem, id } = underTest;
  const symbols = symbolDimensions(underTest);
  for (const claim of theorem.claims) checkClaim(claim, symbols, `theorem ${id}`);
  for (const condition of theorem.conditions) unitsOf(condition, symbols);
  for (const [name, { hypothesis, ...tested }] of Object.entries(theorem.parameters)) {
    // A parameter may have a narrow range for testing and a wider one that the theorem claims (`hypothesis`). Only the
    // claimed range must have the right unit.
    const rule = hypothesis ?? tested;
    const ends =
      rule.kind === 'range' ? [rule.low, rule.high].filter((end) => Math.abs(numeralValue(end)) !== Infinity) : [];
    for (const end of ends) expectDimension(end, name, symbols, `theorem ${id}, range of ${name}`);
  }
}

/** Whether a hypothesis such as `1-smooth` or `D <= 1` gives a number for a constant that has a unit. */
export function hasNumericConstant(underTest: TheoremUnderTest): boolean {
  const symbols = symbolDimensions(underTest);
  const { constantFormulas, conditions, parameters } = underTest.theorem;
  const isNormalization = (condition: Expr): boolean =>
    freeSymbols(condition).length === 1 && !(freeSymbols(condition)[0] in parameters);
  try {
    for (const condition of [...(constantFormulas?.conditions ?? []), ...conditions.filter(isNormalization)])
      unitsOf(condition, symbols);
    return false;
  } catch (error) {
    if (error instanceof UnitError) return true;
    throw error;
  }
}

function checkClaim(claim: Claim, symbols: Record<string, string>, where: string): void {
  const { left, right, when, scale } = claim;
  if (when) unitsOf(when, symbols);
  const a = unitsOf(left, symbols);
  const b = unitsOf(right, symbols);
  const unit = scale ? unitsOf(scale, symbols) : a;
  for (const other of [b, unit])
    if (a !== 'zero' && other !== 'zero' && !sameDimension(a, other)) {
      const [factor] = missingFactors(a, other, symbols);
      throw new UnitError({
        where,
        problem: `the two sides of the claim have different units: ${showDimension(a)} for "${formulaText(left, claim.notation)}", but ${showDimension(other)} for "${formulaText(other === b ? right : scale!, claim.notation)}" (F is a function value, X a distance)`,
        advice: factor
          ? `The right side may be missing a factor ${factor}.`
          : 'Check for a missing or repeated constant, and take logarithms only of ratios without units.',
      });
    }
}

function expectDimension(formula: Expr, name: string, symbols: Record<string, string>, where: string): void {
  const found = unitsOf(formula, symbols);
  const expected = dimension(symbols[name]);
  if (found === 'zero' || sameDimension(found, expected)) return;
  const unit = sameDimension(found, dimension('1')) ? '1' : showDimension(found);
  throw new UnitError({
    where,
    problem: `the endpoint "${formulaText(formula)}" has the unit ${showDimension(found)}, but ${name} has the unit ${showDimension(expected)}`,
    advice: `Express it in constants of the theorem, such as L or D, or give ${name} another unit: symbols: { ${name}: 'description [${unit}]' }.`,
  });
}
