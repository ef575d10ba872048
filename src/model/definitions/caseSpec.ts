/** Test cases that a theorem names: its worst cases, counterexamples and examples. */

import { append } from '../../common/arrays.ts';
import { DefinitionError, formatValue } from '../../common/errors.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { AXES } from '../problems/assumption.ts';
import type { ScenarioInstance } from '../problems/scenario.ts';
import type { DeclaredCase } from './theorem.ts';

/** Values by symbol: parameters, the horizon T, and constants that override those of the problem. */
export type Values = Readonly<Record<string, number>>;

/** A test case: instances of scenarios or of the theorem's own computation, and values of symbols. */
export interface CaseSpec {
  readonly scenarios: readonly ScenarioInstance[];
  /** The values of vectors and matrices, such as x0. */
  readonly lists?: Lists;
  readonly data?: unknown;
  readonly values: Values;
  /** The parameters that depend on the problem's constants, such as { eta: '1/L' }. */
  readonly formulas?: Readonly<Record<string, string>>;
}
/** An instance of a scenario, or a result of `on`. */
export type CaseInput = ScenarioInstance | CaseSpec;
type Lists = Readonly<Record<string, Table>>;
type Table = readonly number[] | readonly Table[];

const isScenarioInstance = (part: object): part is ScenarioInstance => 'scenario' in part;
export const isCaseSpec = (part: object): part is CaseSpec => 'scenarios' in part;

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
const isRow = (value: unknown): value is readonly number[] =>
  Array.isArray(value) && value.every((entry) => typeof entry === 'number');
/** The largest number of dimensions of an array. */
const MAX_DEPTH = 4;
const isList = (value: unknown, depth = 1): value is Table =>
  isRow(value) || (depth < MAX_DEPTH && Array.isArray(value) && value.every((entry) => isList(entry, depth + 1)));
const areValues = (part: object): boolean =>
  Object.values(part).every((value) => typeof value === 'number' || typeof value === 'string' || isList(value));
const hasScenario = (part: unknown): boolean =>
  isObject(part) && isScenarioInstance(part) && (AXES as readonly unknown[]).includes(part.scenario?.axis);

/** Validates an argument at run time, since a theorem file may be plain JavaScript. */
function checkPart(part: unknown): void {
  const isValid =
    hasScenario(part) ||
    (isObject(part) &&
      !isScenarioInstance(part) &&
      (isCaseSpec(part)
        ? Array.isArray(part.scenarios) &&
          part.scenarios.every(hasScenario) &&
          isObject(part.values) &&
          areValues(part.values)
        : areValues(part)));
  if (!isValid)
    throw new DefinitionError({
      where: 'on(...)',
      expected: 'instances of scenarios, such as quadratic({ ... }), and numbers or formulas by their symbols',
      received: formatValue(part),
    });
}

/**
 * Builds a test case from instances of scenarios and values of symbols. A later value replaces an earlier one.
 *
 * @param parts - Scenario instances, other test cases, and objects with numbers or arrays by symbol. A parameter
 *   may also be a formula of constants and earlier parameters, such as '1/L'.
 * @throws {@link DefinitionError} if a part is none of these.
 * @example
 * on(quadratic({ spectrum: [1], start: [1] }), gaussian({ sigma2: 1 }), { eta: 0.5, T: 10 });
 */
export function on(
  ...parts: readonly (CaseInput | Readonly<Record<string, number | string | Lists[string]>>)[]
): CaseSpec {
  const scenarios: ScenarioInstance[] = [];
  const scalars: Record<string, number | string> = {};
  const lists: Record<string, Lists[string]> = {};
  let own: unknown;
  for (const part of parts) {
    checkPart(part);
    if (isScenarioInstance(part)) scenarios.push(part);
    else if (isCaseSpec(part)) {
      append(scenarios, part.scenarios);
      Object.assign(scalars, part.values, part.formulas);
      Object.assign(lists, part.lists);
      own = part.data ?? own;
    } else
      for (const [name, value] of Object.entries(part))
        Object.assign(isList(value) ? lists : scalars, { [name]: value });
  }
  const values: Record<string, number> = {};
  const formulas: Record<string, string> = {};
  for (const [name, value] of Object.entries(scalars))
    if (typeof value === 'number') values[name] = value;
    else formulas[name] = value;
  return {
    scenarios,
    values,
    ...(Object.keys(formulas).length > 0 && { formulas }),
    ...(own !== undefined && { data: own }),
    ...(Object.keys(lists).length > 0 && { lists }),
  };
}

/** Converts a test case for the engines. A value that is not a parameter overrides a constant. */
export function caseOf(
  input: CaseInput,
  parameters: readonly string[],
  parse: (formula: string) => Expr,
): DeclaredCase {
  const { scenarios, data, values, formulas } = on(input);
  const other = Object.keys(formulas ?? {}).find((name) => name === 'T' || !parameters.includes(name));
  if (other !== undefined)
    throw new DefinitionError({
      where: 'on(...)',
      expected: `a number for ${other}`,
      received: formatValue(formulas![other]),
      advice: 'Only a parameter other than the horizon can be a formula.',
    });
  const pick = (isParameter: boolean): Values =>
    Object.fromEntries(Object.entries(values).filter(([name]) => parameters.includes(name) === isParameter));
  const constants = pick(false);
  return {
    ...Object.fromEntries(scenarios.map((part) => [part.scenario.axis, part])),
    ...(data === undefined ? {} : { data }),
    parameters: pick(true),
    ...(formulas && {
      formulas: Object.fromEntries(Object.entries(formulas).map(([name, text]) => [name, parse(text)])),
    }),
    ...(Object.keys(constants).length > 0 ? { overrides: constants } : {}),
  };
}
