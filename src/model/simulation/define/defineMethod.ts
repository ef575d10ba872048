/** Defines optimization methods, by an update rule or in code. */

import { lazyRecord } from '../../../common/lazy.ts';
import { withoutUndefined } from '../../../common/records.ts';
import {
  anyString,
  type Check,
  callable,
  checkDefinition,
  either,
  formula,
  listOf,
  recordOf,
  text,
} from '../../../common/validateFields.ts';
import { symbolsOfStatement } from '../../../language/check/targets.ts';
import { checkUpdateRule, type RuleSetting } from '../../../language/check/updateRule.ts';
import { COUNT } from '../../../language/ir/build.ts';
import { keyOf, sizesOf } from '../../../language/ir/traverse.ts';
import { ruleLatex } from '../../../language/print/latex.ts';
import { type RuleNode, structureOf } from '../../../language/syntax/ast.ts';
import { parseRule } from '../../../language/syntax/statements.ts';
import type { ConfiguredMethod, Method, Tunable } from '../../definitions/method.ts';
import type { MethodParameters, ParameterKind } from '../../definitions/methodContext.ts';
import { parseDomain } from '../../definitions/parameterDomains.ts';
import { compileMethod, parametersOf } from '../compile/method.ts';

const KINDS: readonly unknown[] = ['scalar', 'schedule', 'integer'] satisfies ParameterKind[];
const isParameter: Check = (value) => {
  if (!Array.isArray(value) || value.length > 3) return '';
  const [kind, symbol, domain] = value;
  const isInterval = typeof domain === 'string' && parseDomain(domain) !== undefined;
  const isDomainValid = domain === undefined || (kind !== 'schedule' && isInterval);
  return KINDS.includes(kind) && text(symbol) === undefined && isDomainValid ? undefined : '';
};

/** A method that is defined by its update rule, or by a system of indexed equations. */
export interface UpdateRuleMethod {
  readonly title: string;
  /** For example `['x+ = y - eta*∇f(y)', 'y+ = x+ + beta*(x+ - x)']`. */
  readonly steps: string | readonly string[];
  /** The default formulas of its parameters, such as `{ c: '1/(k + 2)' }`. */
  readonly where?: Readonly<Record<string, string>>;
}

const FIELDS: Readonly<Record<keyof Method, Check>> = {
  checked: () => undefined,
  isFlow: () => undefined,
  variables: recordOf(
    (kind) => (['scalar', 'vector', 'family'].includes(kind as string) ? undefined : ''),
    "'scalar', 'vector' or 'family'",
  ),
  rule: () => undefined,
  defaults: () => undefined,
  external: () => undefined,
  title: text,
  latex: anyString,
  parameters: recordOf(
    isParameter,
    "a kind and a formula, such as ['schedule', 'eta'], or a constant with its domain, such as ['scalar', 'b', '(0, 1)'],",
  ),
  init: callable,
};

const RULE_FIELDS: Readonly<Record<keyof UpdateRuleMethod, Check>> = {
  title: text,
  steps: either(text, listOf(text, ''), "a line such as 'x+ = x - eta*∇f(x)', or a list of them"),
  where: recordOf(formula, 'a formula'),
};

/**
 * Defines a method by its update rule, or by a system of indexed equations. Every symbol that the steps do not define
 * is a parameter. The type argument declares their names to the compiler.
 *
 * @returns The method. Call it to set parameters to numbers or formulas.
 * @throws {@link BoundlabError} if a field is unknown or the rule cannot be read.
 * @example
 * const momentum = method({ title: 'Heavy ball', steps: 'x+ = x - eta*∇f(x) + beta*(x - x-)' });
 * momentum({ eta: '1/L', beta: 0.9 });
 */
export function method<Name extends string = string>(definition: UpdateRuleMethod): Tunable<Record<Name, unknown>>;
/** Defines a method in code. */
export function method<const P extends MethodParameters>(definition: Method<P>): Tunable<P>;
export function method(definition: Method | UpdateRuleMethod): Tunable<MethodParameters> {
  if ('steps' in definition) return tunable(fromUpdateRule(definition));
  checkDefinition(definition, FIELDS, ['title', 'latex', 'parameters', 'init'], 'method');
  return tunable(definition);
}

/** @param setting - What the theorem has declared, which decides how lines are read. */
export function methodOfRule(rule: RuleNode, setting: RuleSetting): Method {
  // Many theorems have the same lines, and can share their compiled code.
  const used = new Set([...rule.statements.flatMap(symbolsOfStatement), COUNT.name]);
  const numbers = setting.numbers?.filter((name) => used.has(name) || used.has(name.slice(0, -1)));
  const relevant = { ...setting, numbers: numbers && [...new Set(numbers)].sort() };
  const { definedFunctions = [], numbersCoordinates = false, point, ...others } = relevant;
  const key = JSON.stringify([
    rule.texts,
    rule.statements.map(structureOf),
    [definedFunctions, numbersCoordinates, point && sizesOf(point).map(keyOf)],
    Object.entries(withoutUndefined(others)).sort(),
  ]);
  const cached =
    untitled.get(key) ?? tunable(fromUpdateRule({ title: rule.texts.join(', '), steps: rule.texts }, relevant, rule));
  // Error messages name the theorem, so the method is cached only after its rule has been checked.
  if (cached.checked) untitled.set(key, cached);
  return cached;
}

const untitled = new Map<string, Method>();

/** The lines are checked when something asks for their meaning, because most methods of the library are only listed. */
function fromUpdateRule(definition: UpdateRuleMethod, setting?: RuleSetting, parsed?: RuleNode): Method {
  checkDefinition(definition, RULE_FIELDS, ['title', 'steps'], 'method');
  const { title, steps, where: defaults = {} } = definition;
  const lazy = lazyRecord<Pick<Required<Method>, 'checked' | 'latex' | 'parameters'>>({
    checked: () =>
      checkUpdateRule(parsed ?? parseRule([steps].flat().map((text) => ({ text, where: `method ${title}` }))), setting),
    latex: (): string => ruleLatex(lazy.checked),
    parameters: (): MethodParameters =>
      Object.fromEntries(
        Object.entries(parametersOf(lazy.checked)).map(([name, [kind, symbol]]) => [
          name,
          [kind, defaults[name] ?? symbol],
        ]),
      ),
  });
  const init = compileMethod(() => lazy.checked);
  return Object.defineProperties(
    { title, rule: [steps].flat().join('; '), defaults, init },
    Object.getOwnPropertyDescriptors(lazy),
  ) as unknown as Method;
}

function tunable<const P extends MethodParameters>(definition: Method<P>): Tunable<P> {
  const tuned = (formulas: Readonly<Record<string, string | number>>): ConfiguredMethod => {
    // The names are validated by the theorem that uses the method. Doing so here would check its lines at import.
    return {
      method: tuned as unknown as Method,
      with: Object.fromEntries(Object.entries(formulas).map(([name, formula]) => [name, String(formula)])),
    };
  };
  return Object.defineProperties(tuned, Object.getOwnPropertyDescriptors(definition)) as unknown as Tunable<P>;
}
