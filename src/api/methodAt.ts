/** The public `method`, and the methods that `run` and `reproduce` take without a theorem. */

import { BoundlabError, DefinitionError, FormulaError, formatValue, InstanceError } from '../common/errors.js';
import { didYouMean, ownValue } from '../common/suggestions.js';
import type { ConfiguredMethod, Method, MethodText, Tunable } from '../model/definitions/method.js';
import type { MethodParameters } from '../model/definitions/methodContext.js';
import type { Theorem } from '../model/definitions/theorem.js';
import { BUILTIN_METHODS } from '../model/reader/json.js';
import { namedSystemOf } from '../model/reader/system/namedSystem.js';
import { theorem as defineTheorem } from '../model/reader/theorem.js';
import type { AssumptionText } from '../model/reader/theoremSpec.js';
import { method as defineMethod, type UpdateRuleMethod } from '../model/simulation/defineMethod.js';
import type { GivenValues } from '../model/simulation/givenValues.js';
import { evaluateText, freeSymbols } from './formulas.js';
import { expectFormulas, type ParameterValues } from './theoremAt.js';
import { USUAL_VALUES } from './usualValues.js';

/** A method with values for some of its parameters, as `method(...).at` returns it. */
export interface MethodAt {
  readonly method: Method | string | readonly string[];
  readonly values: ParameterValues;
  /**
   * Sets parameters by their names in the method.
   *
   * @param values - A formula may use the counter, the horizon `T`, the other values, and the constants `L`, `Lmax`, `mu`,
   *   `G`, `sigma2`, `n`, `d`, `D` and `Delta` of the problem. A list gives one curve for each entry.
   */
  at(values: ParameterValues): MethodAt;
}

/**
 * Selects a method for `run` and `reproduce`, which need no theorem. Common built-in methods have usual values for
 * their parameters.
 *
 * @param text - The name of a built-in method, an update rule or its lines, or a method in code.
 * @throws {@link DefinitionError} if no built-in method has this name.
 * @example
 * method('svrg').at({ eta: '0.25/Lmax', m: 'n' });
 * method('x+ = x - eta*g(x)').at({ eta: [0.1, '1/sqrt(k + 1)'] });
 */
export function method(text: string | readonly string[] | ConfiguredMethod): MethodAt;
/**
 * Defines a method by its update rule, or by a system of indexed equations. Every symbol that the steps do not define is
 * a parameter.
 *
 * @returns The method. Call it to set parameters to numbers or formulas.
 * @throws {@link BoundlabError} if a field is unknown or the rule cannot be read.
 * @example
 * const momentum = method({ title: 'Heavy ball', steps: 'x+ = x - eta*∇f(x) + beta*(x - x-)' });
 * momentum({ eta: '1/L', beta: 0.9 });
 */
export function method(definition: UpdateRuleMethod): Tunable<MethodParameters>;
/** Defines a method in code. */
export function method<const P extends MethodParameters>(definition: Method<P>): Tunable<P>;
export function method(given: MethodText | UpdateRuleMethod): MethodAt | Tunable<MethodParameters> {
  const isDefinition = typeof given !== 'string' && !Array.isArray(given) && !('method' in Object(given));
  return isDefinition ? defineMethod(given as Method) : methodAt(given as MethodText, {});
}

/** An update rule has an equation, so a text without one can only be a name. */
export const isUpdateRule = (text: string): boolean => text.includes('=');

/** @throws {@link DefinitionError} if a name is unknown, or a value is neither a number nor a formula. */
export function methodAt(text: MethodText, given: ParameterValues): MethodAt {
  expectFormulas(given);
  const { method: resolved, with: settings = {} } =
    typeof text === 'object' && 'method' in text ? text : { method: text };
  const selected = typeof resolved === 'string' && !isUpdateRule(resolved) ? builtinNamed(resolved) : resolved;
  const numbers = Object.entries(settings as ConfiguredMethod['with']).map(([name, formula]) => [
    name,
    Number.isFinite(Number(formula)) ? Number(formula) : formula,
  ]);
  const values = { ...Object.fromEntries(numbers), ...given };
  return { method: selected, values, at: (more) => methodAt(selected, { ...values, ...more }) };
}

function builtinNamed(name: string): Method {
  const builtin = ownValue(BUILTIN_METHODS, name);
  if (builtin) return builtin;
  throw new DefinitionError({
    where: 'method',
    problem: `no built-in method is called ${formatValue(name)}`,
    advice: `${suggestMethod(name)}builtins('methods') lists them all.`,
  });
}

/** Suggests the built-in methods whose names are similar, or have these initials. */
export function suggestMethod(name: string): string {
  const names = Object.keys(BUILTIN_METHODS);
  const initials = (words: string): string => words[0] + words.replace(/[^A-Z]/g, '').toLowerCase();
  const spelled = names.filter((other) => [other.toLowerCase(), initials(other)].includes(name.toLowerCase()));
  return spelled.length > 0 ? `Did you mean ${spelled.map(formatValue).join(' or ')}? ` : didYouMean(name, names);
}

const isCode = (selected: MethodAt['method']): selected is Method => 'init' in Object(selected);

export const titleOf = ({ method: selected }: MethodAt): string =>
  isCode(selected) ? selected.title : [selected].flat().join('; ');

/** The constants of a problem that a formula may use, besides those that every theorem has. */
const CONSTANTS = ['L', 'Lmax', 'mu', 'G', 'sigma2'];

/** A theorem without claims whose method has formulas for its parameters. */
export interface MethodAlone {
  readonly theorem: Theorem;
  /** The usual values that the method gets, after the given ones. */
  readonly values: GivenValues;
  /** The constants that the values use. */
  readonly constants: Readonly<Record<string, number>>;
}

/**
 * Binds a method to the constants of a problem.
 *
 * @throws {@link BoundlabError} if a parameter has no value, or a value has no parameter.
 */
export function bindToProblem(
  original: MethodAt['method'],
  given: GivenValues,
  ofProblem: Readonly<Record<string, number>>,
): MethodAlone {
  const title = titleOf({ method: original } as MethodAt);
  const system = namedSystemOf(original);
  const selected = system?.lines ?? original;
  // The L of a sum does not bound that of its components.
  const Lmax = 'n' in ofProblem ? undefined : ofProblem.L;
  const available: Record<string, number | undefined> = { Lmax, ...ofProblem };
  const name = Object.keys(USUAL_VALUES).find((key) => BUILTIN_METHODS[key] === original);
  const usual = Object.entries({ ...system?.formulas, ...(name && USUAL_VALUES[name]) }).filter(
    ([key]) => !(key in given),
  );
  const values = { ...given, ...Object.fromEntries(usual) };
  const defaults = isCode(selected)
    ? Object.entries(selected.parameters).flatMap(([key, [, formula]]) => (key in values ? [] : formula))
    : [];
  const used = new Set([...Object.values(values), ...defaults].flatMap((formula) => freeSymbols(String(formula))));
  const constants: Record<string, number> = {};
  for (const symbol of CONSTANTS.filter((constant) => used.has(constant) && !(constant in values)))
    constants[symbol] = available[symbol] ?? rejectMissingConstant(title, symbol, values);
  const isParameter = (key: string): boolean => isCode(selected) && key in selected.parameters;
  const entries = Object.entries(values).map(([key, value]) => [key, String(value)] as const);
  const settings = Object.fromEntries(entries.filter(([key]) => isParameter(key)));
  const defined = entries.filter(([key]) => !isParameter(key) || used.has(key));
  const where = Object.fromEntries([
    ...Object.entries(constants).map(([key, value]) => [key, String(value)]),
    ...defined,
  ]);
  const text = isCode(selected) ? { method: selected, with: settings } : selected;
  const ofSum: AssumptionText[] = 'n' in ofProblem && !('n' in values) ? ['finite-sum(n)'] : [];
  const read = (some: Definitions): Theorem => readMethod(title, text, some, ofSum);
  const theorem = read(where);
  const parameters = Object.keys(theorem.method!.parameters).filter((own) => own !== 'k');
  const isNeeded = (key: string): boolean =>
    used.has(key) || (theorem.system ? isNeededBySystem(read, where, key) : parameters.includes(key));
  const unused = Object.keys(given).find((key) => !isNeeded(key));
  if (unused !== undefined)
    throw new DefinitionError({
      where: `method ${title}`,
      problem: `the method has no parameter "${unused}"`,
      advice: parameters.length > 0 ? `Its parameters are: ${parameters.join(', ')}.` : 'Remove it.',
    });
  return { theorem, values, constants };
}

function rejectMissingConstant(title: string, symbol: string, values: GivenValues): never {
  const [name = symbol] = Object.keys(values).filter((key) => freeSymbols(String(values[key])).includes(symbol));
  throw new InstanceError({
    where: `method ${title}`,
    problem: `${name in values ? `${name} = ${values[name]}, but ` : ''}the problem has no constant ${symbol}`,
    advice: `Give a number with method(...).at({ ${name}: 0.1 }).`,
  });
}

type Definitions = Readonly<Record<string, string>>;

/** A system has no list of parameters. Without a value that it needs, it has a free parameter or cannot be read. */
function isNeededBySystem(read: (where: Definitions) => Theorem, where: Definitions, key: string): boolean {
  const { [key]: _value, ...others } = where;
  const count = (values: Definitions): number => Object.keys(read(values).parameters).length;
  try {
    return count(others) > count(where);
  } catch (error) {
    if (error instanceof BoundlabError) return true;
    throw error;
  }
}

/**
 * The reader takes g(x) for a stochastic gradient and W for a mixing matrix only under these assumptions, and refuses a
 * system that does not use them. So the first list that fits is taken.
 */
const ORACLE_ASSUMPTIONS: readonly AssumptionText[][] = [
  ['unbiased'],
  [],
  ['unbiased', 'doubly-stochastic'],
  ['doubly-stochastic'],
];

/** The reader also needs a claim. It is then dropped. */
function readMethod(title: string, text: MethodText, where: Definitions, ofSum: readonly AssumptionText[]): Theorem {
  let plainError: BoundlabError | undefined;
  for (const ofOracles of ORACLE_ASSUMPTIONS)
    try {
      const assumes = [...ofSum, ...ofOracles];
      const read = defineTheorem({ title, assumes, method: text, where, claim: 'gap >= 0', standardSymbols: true });
      // Here the method has no stochastic gradient, and the reader has taken a drawn component for one.
      if (ofOracles.includes('unbiased') && read.assumptions.includes('uniform-sampling')) continue;
      const assumptions = read.assumptions.filter((assumption) => assumption !== 'unbiased');
      return { ...read, assumptions, claims: [], measures: [] };
    } catch (error) {
      if (!(error instanceof BoundlabError)) throw error;
      if (ofOracles.length === 0) plainError = error;
    }
  if (!(plainError instanceof FormulaError)) throw plainError;
  const { problem, source, span } = plainError;
  const advice = problem.startsWith('the symbol') ? 'Give it a value with method(...).at({ ... }).' : plainError.advice;
  throw new FormulaError({ where: `method ${title}`, problem, source, span, advice });
}

/** Returns the numbers of the values. A formula with the counter has none. */
export function evaluateValues({ values, constants }: MethodAlone, scope: Readonly<Record<string, number>>) {
  const numbers: Record<string, number> = {};
  const ofProblem = Object.entries({ ...scope, ...constants }).filter(([name]) => !(name in values));
  // Each pass evaluates at least one more formula, since they have no cycle.
  for (const _ of Object.keys(values))
    for (const [name, value] of Object.entries(values)) {
      const available = { ...Object.fromEntries(ofProblem), ...numbers };
      if (freeSymbols(String(value)).every((symbol) => symbol in available))
        numbers[name] = evaluateText(String(value), available);
    }
  return numbers;
}
