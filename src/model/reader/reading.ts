/** Prints a theorem as it was understood: the lines after "Read as". parseReading.ts reads them back. */

import { append } from '../../common/arrays.js';
import { ownValue } from '../../common/suggestions.js';
import { type CheckedClaim, checkClaim } from '../../language/check/claim.js';
import { DEFAULT_NOTATION } from '../../language/check/prelude.js';
import { apply, COUNTER, DIMENSION, HORIZON, oracle, POINT, SCALAR } from '../../language/ir/build.js';
import { expand } from '../../language/ir/expand.js';
import { directLimit, usesSymbol } from '../../language/ir/inequalities.js';
import type { Expr, UpdateRule, Variable } from '../../language/ir/nodes.js';
import { withoutRows, withRandomIterates } from '../../language/ir/rewrites.js';
import type { Hypothesis } from '../../language/ir/statement.js';
import { userName } from '../../language/ir/symbols.js';
import { standardSymbol } from '../../language/ir/symbolTable.js';
import {
  constantIndex,
  contains,
  isQuery,
  isVariable,
  mapExpressions,
  mentions,
  rewrite,
  subexpressions,
} from '../../language/ir/traverse.js';
import { PHRASES } from '../../language/print/phrases.js';
import { TextPrinter } from '../../language/print/text.js';
import type { RuleNode } from '../../language/syntax/ast.js';
import { tokenize } from '../../language/syntax/tokenStream.js';
import { splitList } from '../definitions/parameterRules.js';
import type { DefiningLine } from '../definitions/theorem.js';
import { INNER_STEP } from '../simulation/dense/stepper.js';
import type { CheckedTheorem } from './checkClaims.js';
import { SIGNED } from './complete/qualifiers.js';
import { type Default, isOfMethod } from './defaults.js';
import { impliedStarts } from './initialValues.js';
import { inStandardForm } from './libraryQuantities.js';
import { ANY_HORIZON } from './parseReading.js';
import { checkParameter } from './runs/method.js';
import type { Run } from './runs/run.js';
import { definingLines } from './subject.js';
import { systemTexts } from './system/reading.js';

/** Returns the defaults that a theorem relies on. */
export function appliedDefaults(context: CheckedTheorem): Default[] {
  const { spec, run, numbers, notation } = context;
  const all = [...spec.defaults, ...numbers.defaults];
  // The initial values of a method of the library are part of its definition.
  if (run && !run.flow && 'statements' in run.spec.method)
    append(
      all,
      impliedStarts(
        run.method.method.checked!,
        claimsOf(context),
        new TextPrinter(notation),
        run.spec.method.statements,
      ),
    );
  if (spec.isFirstGuessed && run) all.push({ id: 'first index', text: `${notation.counter} >= ${notation.first}` });
  if (hasOpenHorizon(context) && !spec.isHorizonLimited) all.push({ id: 'horizon', text: `${notation.horizon} >= 1` });
  return all;
}

const claimsOf = ({ claims }: CheckedTheorem): CheckedClaim[] => claims.map(({ checked }) => checked);

/** Tests whether a claim uses the horizon, and no range or lower limit above 1 is given for it. */
function hasOpenHorizon({ run, system, numbers, claims }: CheckedTheorem): boolean {
  if (!(run || system) || numbers.declared.T !== undefined) return false;
  const formulas = claims.flatMap(({ checked: { left, right, when } }) => [left, right, when ?? []].flat());
  const isLowerLimit = ({ holds }: Hypothesis): boolean => {
    const limit = directLimit(holds, HORIZON.symbol);
    return limit?.side === 'lower' && (constantIndex(limit.value) ?? 0) >= 1;
  };
  return formulas.some((formula) => mentions(formula, HORIZON)) && !numbers.statement.hypotheses.some(isLowerLimit);
}

export function printReading(context: CheckedTheorem, defaults: readonly Default[]): string[] {
  const { run, system, spec, notation } = context;
  const changes = (name: string): boolean =>
    run !== undefined &&
    name !== 'k' &&
    Object.hasOwn(run.method.method.parameters, name) &&
    mentions(run.methodParameter(name), COUNTER);
  const printer = new TextPrinter(notation, changes, spec.points !== undefined, run && ((of) => nameIn(run, of)));
  const hidden = [...(spec.ofConstants ?? []), ...(run?.spec.freeSequences ?? [])];
  const withNamesKept = (expr: Expr): Expr => (run ? withNames(run, expr) : system!.withMeans(expr));
  const claims = context.claims.map(({ tree, checked }): CheckedClaim => {
    if (!run && !system) return checked;
    const named = { ...checkClaim(tree, context.subject.scope, withNamesKept), when: checked.when };
    // The names of definitions hide the iteration of a condition.
    return isConditional(checked) ? { ...named, sense: checked.sense } : named;
  });
  const equations = system && systemTexts(system, printer, hidden);
  const method = run ? methodText(run, claimsOf(context), printer) : equations?.method;
  const listed = (start: string, items: readonly string[], separator: string): string[] =>
    items.length > 0 ? [start + items.join(separator)] : [];
  const marked = (line: string, some: readonly Default[]): string =>
    some.length > 0 ? `${line}${PHRASES.defaults}${some.map(({ text }) => text).join(', ')}]` : line;
  return [
    ...(method ? [marked(method, defaults.filter(isOfMethod))] : []),
    ...listed(PHRASES.hypotheses, hypothesisTexts(context, printer), ', ').map((line) =>
      marked(
        line,
        defaults.filter((applied) => !isOfMethod(applied)),
      ),
    ),
    ...listed(
      PHRASES.definitions,
      [
        ...(run ? parameterTexts(run, printer, hidden, changes) : []),
        ...(equations?.definitions ?? definitionTexts(context, claims, printer, hidden)),
      ],
      '; ',
    ),
    ...listed(PHRASES.notation, roleTexts(context), ', '),
    ...context.claims.map(({ name, spec: { assumes = [] } }, i) =>
      [printer.claim(claims[i]), ...listed(PHRASES.ofClaim, name === undefined ? [] : assumes, ', ')].join(''),
    ),
    ...listed(PHRASES.explanation, [...restrictedTexts(context), ...conditionTexts(context, printer)], '; '),
  ];
}

const isConditional = ({ sense }: CheckedClaim): boolean => sense.kind === 'expectation' && sense.given !== undefined;

/**
 * Says what a symbol of the problem means if a hypothesis restricts it, since `D <= 1` may have been meant to declare
 * it.
 */
function restrictedTexts({ run, numbers: { statement } }: CheckedTheorem): string[] {
  const isRestricted = (symbol: string): boolean =>
    !statement.symbols.has(symbol) &&
    statement.hypotheses.some(({ original, restricts }) => !restricts && usesSymbol(original, symbol));
  const symbols = ['D', 'Delta', 'kappa'].filter(
    (symbol) => run && !run.spec.constants.includes(symbol) && !(symbol in run.spec.where),
  );
  const limitsDimension = statement.hypotheses.some(({ original }) =>
    original.args.some((side) => isVariable(side, DIMENSION)),
  );
  return [...symbols.filter(isRestricted), ...(limitsDimension ? ['d'] : [])].map(
    (symbol) => `${symbol} is the ${standardSymbol(symbol, {})!.description}`,
  );
}

/** Says what the conditional expectations are conditional on. */
function conditionTexts({ run, system, claims, notation }: CheckedTheorem, printer: TextPrinter): string[] {
  const { counter, iterate } = notation;
  const meaning = (subscript: string, states: readonly string[]): string =>
    `E_${subscript} is conditional on the draws up to ${states.join(', ') || `iteration ${counter}`}`;
  if (run && claims.some(({ checked }) => isConditional(checked))) return [meaning(counter, [`${iterate}_${counter}`])];
  const { outer, inner } = system?.history?.named ?? {};
  if (!outer || !inner) return [];
  const print = (states: readonly Expr[]): string[] => states.map((state) => printer.expression(state));
  return [
    meaning(counter, print(outer)),
    ...(inner.length > 0 ? [meaning(`{${counter}, ${INNER_STEP.name}}`, print(inner))] : []),
  ];
}

/** A method of the library may have a variable or a parameter with the name of another symbol of the theorem. */
function nameIn({ spec, method, definitions }: Run, { name, role }: Pick<Variable, 'name' | 'role'>): string {
  if ('statements' in spec.method) return name;
  const formula = ownValue(method.with, name) ?? ownValue(method.method.parameters, name)?.[1] ?? name;
  const isAssigned = role === 'schedule' && formula !== name;
  if (!method.method.checked) return isAssigned && spec.parameters.includes(name) ? `${name}Method` : name;
  const isOfMethod = role === 'state' || role === 'local' || isAssigned;
  const usedNames = [...spec.parameters, ...spec.constants, ...Object.keys(spec.where), ...definitions.names];
  return isOfMethod && usedNames.includes(name) ? `${name}Method` : name;
}

/** If nothing is assumed about noise, the g(x) of a method of the library is the gradient. */
function withoutNoise(rule: UpdateRule): UpdateRule {
  const of = { name: rule.notation.objective, symbol: 'f', role: 'objective' } as const;
  const exact = (part: Expr): Expr | undefined =>
    isQuery(part, 'sample') && part.args.length === 1 ? { ...part, query: 'gradient', of } : undefined;
  return { ...rule, statements: rule.statements.map((line) => mapExpressions(line, (expr) => rewrite(expr, exact))) };
}

function methodText(run: Run, claims: readonly CheckedClaim[], printer: TextPrinter): string {
  const { spec, flow, method } = run;
  const { counter, first } = run.notation;
  if (spec.problem.points) return PHRASES.lemma + spec.problem.points.join(', ');
  if (flow) return (spec.method as RuleNode).texts.join('; ') + PHRASES.flow;
  const { checked, title } = method.method;
  const lines = checked
    ? [
        ...impliedStarts(checked, claims, printer).map(({ text }) => text),
        ...printer.rule(spec.problem.hasNoise ? checked : withoutNoise(checked)),
      ]
    : [`${PHRASES.code}${JSON.stringify(title)}`];
  return `${lines.join('; ')}, for ${counter} = ${first}, ${first + 1}, ...`;
}

/** @param hidden - The parameters whose formulas are left out. */
function parameterTexts(
  run: Run,
  printer: TextPrinter,
  hidden: readonly string[],
  changes: (name: string) => boolean,
): string[] {
  const { counter } = run.notation;
  return Object.keys(run.method.method.parameters).flatMap((name) => {
    if (name === 'k' || hidden.includes(name)) return [];
    const value = expand(checkParameter(run, name), (definition) => hidden.includes(definition.name));
    const text = printer.expression(withNames(run, value));
    return text === userName(name)
      ? []
      : `${nameIn(run, { name, role: 'schedule' })}${changes(name) ? `_${counter}` : ''} = ${text}`;
  });
}

function hypothesisTexts(context: CheckedTheorem, printer: TextPrinter): string[] {
  const { spec, numbers, rules, notation } = context;
  const isAnyHorizon = (context.run ?? context.system) !== undefined && numbers.declared.T === ANY_HORIZON;
  const ranges = Object.entries(numbers.declared)
    .filter(([name]) => !(name === 'T' && (spec.points || isAnyHorizon)))
    .map(
      ([name, range]) =>
        `${name === 'T' ? notation.horizon : name} ${rules[name]?.kind === 'formula' ? '=' : 'in'} ${
          name === 'x0'
            ? splitList(range)
                .map((entry) => entry.trim())
                .join(',')
            : range
        }`,
    );
  const ofHorizon = hasOpenHorizon(context) || isAnyHorizon ? [`${notation.horizon} >= 1`] : [];
  const signed = numbers.statement.recognitions?.filter(({ isSigned }) => isSigned).map(({ stated }) => stated);
  const assumptions = (spec.stated ?? []).map((text) => (signed?.includes(text) ? text + SIGNED : text));
  const { where, when } = numbers.describe(printer);
  return [...assumptions, ...ranges, ...where, ...ofHorizon, ...when.map((text) => PHRASES.condition + text)];
}

/** Returns the roles of symbols that do not follow from the other lines. */
function roleTexts({ spec, notation, numbers }: CheckedTheorem): string[] {
  const hasOwnHorizon = notation.horizon !== DEFAULT_NOTATION.horizon && numbers.declared.T !== undefined;
  const roles = { ...spec.declaredNotation, ...(hasOwnHorizon && { horizon: notation.horizon }) };
  return Object.entries(roles).flatMap(([role, name]) =>
    role === 'first' || role === 'counter' ? [] : `${role} ${name}`,
  );
}

function definitionTexts(
  context: CheckedTheorem,
  claims: readonly CheckedClaim[],
  printer: TextPrinter,
  hidden: readonly string[],
): string[] {
  const { run, ownFunction, subject, numbers, functions, definition } = context;
  const equation = ({ target, value }: DefiningLine): string =>
    `${printer.expression(target)} ${value.op === 'draw' ? '~' : '='} ${printer.expression(value)}`;
  const all = definingLines(subject.definitions);
  if (!run) return Object.values(all).flat().map(equation);
  const isShown = (name: string): boolean =>
    !hidden.includes(name) &&
    !(
      Object.hasOwn(run.method.method.parameters, name) &&
      !run.declarations.schedules.some((schedule) => schedule.name === name)
    );
  const asGiven = Object.entries(definition.where ?? {}).flatMap(([key, { kind, text }]) => {
    if (kind === 'recurrence') return `${key}: ${text.replaceAll(';', ',')}`;
    return Object.hasOwn(functions, key.split('(')[0]) ? `${key} = ${text}` : [];
  });
  const lines = [...(ownFunction?.describe() ?? []), ...asGiven];
  const namesIn = (formula: Expr): string[] =>
    subexpressions(formula).flatMap((part) => {
      if (part.op === 'call' || part.op === 'derivative') return part.callee.name;
      return part.op === 'variable' && part.variable.equations ? part.variable.name : [];
    });
  const texts = [...Object.values(numbers.declared).map(String), ...lines];
  const used = new Set([
    // A line such as `n = 200` is shown even if nothing uses it.
    ...(definition.unusedDefinitions ?? []).filter((name) => ownValue(all, name)?.[0].target.args.length === 0),
    ...claims.flatMap(({ left, right }) => [left, right]).flatMap(namesIn),
    ...numbers.statement.hypotheses.flatMap(({ original }) => namesIn(original)),
    ...texts.flatMap((text) => tokenize({ text, where: 'where' })).map((token) => token.text),
  ]);
  for (const name of used)
    for (const { target, value } of isShown(name) ? (ownValue(all, name) ?? []) : []) {
      const body = withNames(run, value);
      for (const other of namesIn(body)) used.add(other);
      lines.push(equation({ target, value: body }));
    }
  return lines;
}

/** Expands only functions, and the definitions that hide an expectation or a random draw. */
function withNames(run: Run, expr: Expr): Expr {
  const { isComposite } = run.spec;
  const isKept = ({ equations = [] }: Variable): boolean =>
    !equations.some(({ value }) => contains(expand(value), ({ op }) => op === 'statistic' || op === 'draw'));
  const standard = inStandardForm(withRandomIterates(withoutRows(expand(expr, isKept))), isComposite);
  return isComposite ? rewrite(standard, (part) => compositeMinimum(run, part)) : standard;
}

/** Writes out the minimum of f + h, because f* would look like the minimum of f alone. */
function compositeMinimum(run: Run, expr: Expr): Expr | undefined {
  if (!isQuery(expr, 'minimum') || expr.of?.role !== 'objective' || expr.indexCount > 0) return undefined;
  const regularizer = { name: run.notation.regularizer ?? 'h', symbol: 'h', role: 'regularizer' } as const;
  const minimizer = oracle('minimizer', [], { type: POINT, span: expr.span });
  return apply(
    'add',
    [expr.of, regularizer].map((of) => oracle('value', [minimizer], { of, type: SCALAR, span: expr.span })),
  );
}
