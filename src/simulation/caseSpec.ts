/** Test cases that a theorem names: its worst cases, counterexamples and examples. */

import { DefinitionError, formatValue } from '../common/errors.js';
import { AXES } from '../problems/assumption.js';
import type { ScenarioInstance } from '../problems/scenario.js';
import type { DeclaredCase } from './theorem.js';

/** Values by symbol: parameters, the horizon T, and constants that override those of the problem. */
export type Values = Readonly<Record<string, number>>;

/** A test case: instances of scenarios or of the theorem's own experiment, and values of symbols. */
export interface CaseSpec {
  readonly scenarios: readonly ScenarioInstance[];
  /** The values of vectors and matrices, such as x0. */
  readonly lists?: Lists;
  readonly own?: unknown;
  readonly values: Values;
}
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
  isRow(value) || (depth < MAX_DEPTH && Array.isArray(value) && value.every((one) => isList(one, depth + 1)));
const areValues = (part: object): boolean =>
  Object.values(part).every((value) => typeof value === 'number' || isList(value));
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
      expected: 'instances of scenarios, such as quadratic({ ... }), and numbers by their symbols',
      received: formatValue(part),
    });
}

/**
 * Builds a test case from instances of scenarios and values of symbols. A later value replaces an earlier one.
 *
 * @param parts - Scenario instances, other test cases, and objects with numbers or arrays by symbol.
 * @throws {@link DefinitionError} if a part is none of these.
 * @example
 * on(quadratic({ spectrum: [1], start: [1] }), gaussian({ sigma2: 1 }), { eta: 0.5, T: 10 });
 */
export function on(...parts: readonly (CaseInput | Readonly<Record<string, number | Lists[string]>>)[]): CaseSpec {
  const scenarios: ScenarioInstance[] = [];
  const values: Record<string, number> = {};
  const lists: Record<string, Lists[string]> = {};
  let own: unknown;
  for (const part of parts) {
    checkPart(part);
    if (isScenarioInstance(part)) scenarios.push(part);
    else if (isCaseSpec(part)) {
      scenarios.push(...part.scenarios);
      Object.assign(values, part.values);
      Object.assign(lists, part.lists);
      own = part.own ?? own;
    } else
      for (const [name, value] of Object.entries(part))
        Object.assign(isList(value) ? lists : values, { [name]: value });
  }
  return { scenarios, values, ...(own !== undefined && { own }), ...(Object.keys(lists).length > 0 && { lists }) };
}

/** Converts a test case for the engines. A value that is not a parameter overrides a constant. */
export function caseOf(input: CaseInput, parameters: readonly string[]): DeclaredCase {
  const { scenarios, own, values } = on(input);
  const pick = (isParameter: boolean): Values =>
    Object.fromEntries(Object.entries(values).filter(([name]) => parameters.includes(name) === isParameter));
  const constants = pick(false);
  return {
    ...Object.fromEntries(scenarios.map((part) => [part.scenario.axis, part])),
    ...(own === undefined ? {} : { own }),
    parameters: pick(true),
    ...(Object.keys(constants).length > 0 ? { overrides: constants } : {}),
  };
}
