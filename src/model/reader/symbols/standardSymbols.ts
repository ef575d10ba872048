/** Gives L, mu, G and beta their usual meaning in a theorem that is given on a command line or in a form. */

import { splitIndexSuffix } from '../../../language/check/references.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { isApply, isScalar, references } from '../../../language/ir/traverse.ts';
import { bareName } from '../../../language/syntax/ast.ts';
import { requirement } from '../../problems/assumption.ts';
import { partsOf } from '../assumptions/implied.ts';
import type { Default } from '../fields/defaults.ts';
import type { AssumptionText, Rules, TheoremSpec } from '../fields/theoremSpec.ts';
import { type SortedTheorem, sortHypotheses } from '../sorting/sort.ts';
import { subjectsOf } from '../system/indices.ts';
import { namedSystemOf } from '../system/namedSystem.ts';
import { systemFeatureOf } from '../system/text.ts';
import { isDefined, undefinedSymbols } from './openSymbols.ts';
import { abbreviates, limitedSymbols, relationsOf, withListedRelations } from './suppliedSymbols.ts';

/** The assumptions that the standard constants belong to. */
const CONSTANTS: Readonly<Record<string, string>> = { L: 'smooth(L)', mu: 'strongly-convex(mu)', G: 'lipschitz(G)' };

/** In a method, these are also the usual names of a momentum or a weight decay, and of a clipping threshold. */
const ALSO_PARAMETERS = ['mu', 'G'];

/** The usual names of momentum parameters. */
const MOMENTUM = ['beta', 'beta1', 'beta2', 'theta'];

const isSystem = (spec: TheoremSpec<Rules>): boolean =>
  (namedSystemOf(spec.method) ?? systemFeatureOf(spec, (field) => field)) !== undefined;

/**
 * Declares the standard symbols that a theorem uses, if it asks for that.
 *
 * @throws {@link FormulaError} if a formula has no meaning.
 */
export function withStandardSymbols({ standardSymbols, ...given }: TheoremSpec<Rules>): {
  declared: TheoremSpec<Rules>;
  defaults: Default[];
  /** The assumptions whose constants were read as the author's own symbols, but may be meant as usual. */
  alternatives?: AssumptionText[];
} {
  if (!standardSymbols || isSystem(given)) return { declared: given, defaults: [] };
  const spec = withStatedParameters(given);
  const sorted = sortHypotheses(spec, (field) => field);
  const { symbols, steps, lacksScale, ofProblem } = undefinedSymbols(sorted);
  const isInUse = (name: string): boolean =>
    isDefined(sorted, name) || ofProblem.includes(name) || isCoefficient(sorted, name);
  const limited = limitedConstants(sorted).filter((name) => !ofProblem.includes(name));
  const own = limited.filter((name) => mayBeOwnSymbol(sorted, name));
  const restricted = limited.filter((name) => !own.includes(name));
  const used =
    spec.method === undefined && !spec.assumes?.length
      ? []
      : [...(lacksScale && !spec.strict ? ['L'] : []), ...symbols];
  const assumptions = Object.keys(CONSTANTS).flatMap((name) =>
    restricted.includes(name) || (used.includes(name) && !isInUse(name)) ? CONSTANTS[name] : [],
  );
  const isTerm = (name: string): boolean => sorted.parsed.variables.has(splitIndexSuffix(name)?.base ?? name);
  const momenta = symbols.filter(
    (name) => spec.method && MOMENTUM.includes(name) && !isTerm(name) && !steps.includes(name) && !isInUse(name),
  );
  const texts = [...assumptions, ...momenta.map((name) => `${name} in [0, 1)`)];
  return {
    declared: {
      // Only a list can restrict the constant of an assumption.
      ...(limited.length > 0 ? withListedRelations(spec, sorted.parsed) : spec),
      ...(assumptions.length > 0 && { assumes: [...(spec.assumes ?? []), ...assumptions] as AssumptionText[] }),
      ...(momenta.length > 0 && {
        parameters: { ...Object.fromEntries(momenta.map((name) => [name, '[0, 1)'])), ...spec.parameters },
      }),
    },
    defaults: texts.map((text) => ({ id: 'standard symbol', text })),
    alternatives: own.map((name) => CONSTANTS[name] as AssumptionText),
  };
}

/**
 * Returns the standard constants that `where` limits, as `L/mu <= 10` does, although no assumption is of their kind.
 */
function limitedConstants(sorted: SortedTheorem): string[] {
  const { spec, parsed, given, conditions } = sorted;
  if (parsed.subject !== 'method' || spec.strict) return [];
  const stated = given.flatMap((other) => (typeof other !== 'string' && other.constants.length > 0 ? other.name : []));
  return limitedSymbols(sorted)
    .filter((name) => Object.hasOwn(CONSTANTS, name) && !conditions.symbols.get(name)?.isInteger)
    .filter((name) => isDefined(sorted, name) && !stated.includes(requirement(CONSTANTS[name]).property));
}

/**
 * Tests whether the method has mu or G only as a coefficient, such as a step size, a momentum or a weight decay. A
 * constant of the problem divides a step, as in `g/(mu*k)`, or stands next to L, as in `2/(L + mu)`.
 */
function isCoefficient({ rule }: SortedTheorem, name: string): boolean {
  const parts = rule && ALSO_PARAMETERS.includes(name) ? partsOf(rule) : [];
  const has = (part: Expr, symbol: string): boolean => references(part).some((use) => use.variable.name === symbol);
  const hasFactor = (part: Expr): boolean =>
    isApply(part, 'multiply', 'power', 'sqrt') ? part.args.some(hasFactor) : part.op === 'variable' && has(part, name);
  const isConstantOfProblem = (part: Expr): boolean =>
    (isApply(part, 'divide', 'divideOrZero') && hasFactor(part.args[1])) ||
    (isScalar(part) && has(part, name) && has(part, 'L'));
  return parts.some((part) => has(part, name)) && !parts.some(isConstantOfProblem);
}

/** Tests for an abbreviation such as `mu = L/100`, and for a parameter of the method or its limit. */
function mayBeOwnSymbol(sorted: SortedTheorem, name: string): boolean {
  const ofMethod = new Set(sorted.rule?.parameters.map((parameter) => parameter.name));
  const compared = relationsOf(sorted)
    .map(subjectsOf)
    .filter((sides) => sides.map(bareName).includes(name))
    .flat();
  const symbols = [name, ...compared.flatMap((side) => sorted.equations.parameterOf(side)?.name ?? [])].filter(
    (symbol) => symbol === name || !Object.hasOwn(CONSTANTS, symbol),
  );
  const isParameter =
    ALSO_PARAMETERS.includes(name) && symbols.some((symbol) => sorted.equations.isNeededBy(ofMethod, symbol));
  return isParameter || relationsOf(sorted).some((relation) => abbreviates(relation, name));
}

/**
 * A method that is given by its name takes a parameter from the hypotheses, even if it has a default such as lambda =
 * 0.
 */
function withStatedParameters(spec: TheoremSpec<Rules>): TheoremSpec<Rules> {
  const { method } = spec;
  if (!method || typeof method === 'string' || !('init' in method)) return spec;
  const sorted = sortHypotheses(spec, (field) => field);
  const stated = Object.entries(method.parameters).filter(
    ([name, [, formula]]) => formula !== name && isDefined(sorted, name),
  );
  if (stated.length === 0) return spec;
  return { ...spec, method: { method, with: Object.fromEntries(stated.map(([name]) => [name, name])) } };
}

/** Returns the symbols that neither a theorem nor a default declares. */
export function undeclaredSymbols(spec: TheoremSpec<Rules>): string[] {
  if (isSystem(spec)) return [];
  const { symbols, steps } = undefinedSymbols(sortHypotheses(withStandardSymbols(spec).declared, (field) => field));
  return symbols.filter((name) => !steps.includes(name) && !Object.hasOwn(CONSTANTS, name));
}
