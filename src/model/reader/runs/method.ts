/** Checks a theorem's method, and the formulas of its parameters. */

import { DefinitionError } from '../../../common/errors.ts';
import { UNDEFINED_SYMBOL_HINT } from '../../../language/check/references.ts';
import type { Scope } from '../../../language/check/scope.ts';
import type { RuleSetting } from '../../../language/check/updateRule.ts';
import { NOW, POINT, reference, variable } from '../../../language/ir/build.ts';
import type { Expr, Reference } from '../../../language/ir/nodes.ts';
import { hasSameShape } from '../../../language/ir/shape.ts';
import { userName } from '../../../language/ir/symbols.ts';
import { allStatements, expressionsOf, references, rewrite } from '../../../language/ir/traverse.ts';
import { latexOf } from '../../../language/print/latex.ts';
import { nameLatex } from '../../../language/print/latexLayout.ts';
import type { RuleNode } from '../../../language/syntax/ast.ts';
import { fail } from '../../../language/syntax/source.ts';
import { parseRule } from '../../../language/syntax/statements.ts';
import {
  type BoundMethod,
  type ConfiguredMethod,
  expectParameters,
  type Method,
  type MethodText,
  parameterFormula,
} from '../../definitions/method.ts';
import { methodOfRule } from '../../simulation/define/defineMethod.ts';
import { sourcesOf } from '../formulas/fieldTexts.ts';
import { checkScalar, familyNames, parsedDefinitions, type TheoremSubject } from '../subjects/subject.ts';
import { namedSystemOf } from '../system/namedSystem.ts';
import type { Run, RunSpec } from './run.ts';

/** Only the theorem's own function can have a number as its point, or name single coordinates. */
export const pointSetting = ({ ownFunction }: RunSpec): Pick<RuleSetting, 'point' | 'numbersCoordinates'> => ({
  point:
    ownFunction?.checked.dimension === 1 && ownFunction.checked.point.type !== POINT
      ? ownFunction.checked.point.type
      : undefined,
  numbersCoordinates: (ownFunction?.checked.largestCoordinate ?? 0) > 0,
});

export function readMethod(spec: RunSpec, method: RunSpec['method']): ConfiguredMethod {
  if (!('statements' in method)) return 'method' in method ? method : { method, with: {} };
  const { notation, parameters, where, constants, functions } = spec;
  const definitions = parsedDefinitions(where, spec.at);
  const definedFunctions = definitions.flatMap(({ key }) => (key.kind === 'call' ? key.callee.name : []));
  const numbers = [
    ...parameters.filter((name) => !(spec.ownFunction && (name === 'x0' || name === 'd'))),
    ...Object.keys(where),
    ...spec.freeSequences,
    ...familyNames(definitions),
    ...constants.filter((name) => name !== 'n').map(userName),
  ];
  const setting = { notation, ...spec.problem, numbers, functions, definedFunctions, ...pointSetting(spec) };
  return { method: methodOfRule(method, setting), with: {} };
}

/** Returns the theorem's method, with the formulas of its parameters. */
export function boundMethod(run: Run, formulas: TheoremSubject): BoundMethod {
  const tuned = bindParameters(run, formulas, run.method);
  if (!run.flow) return tuned;
  // The variables of a flow are functions of continuous time, and have no iteration.
  const timeless = (expr: Expr): Expr =>
    rewrite(expr, (part) =>
      part.op === 'variable' && part.variable.role === 'state' ? reference({ ...part.variable, axes: [] }) : undefined,
    );
  const lines = [...run.flow].map(
    ([name, node]) => `${nameLatex(name)}' = ${latexOf(timeless(run.scope.check(node)), { notation: run.notation })}`,
  );
  const title = (run.spec.method as RuleNode).texts.join(', ');
  return {
    ...tuned,
    method: Object.create(tuned.method, {
      isFlow: { value: true },
      title: { value: title },
      latex: { value: lines.join(';\\; ') },
    }),
  };
}

/** Reads a replacement for the method, with which the theorem's claim is expected to fail. */
export function otherMethod(
  run: Run,
  formulas: TheoremSubject,
  text: MethodText,
  extraParameters: readonly string[],
): BoundMethod {
  if (namedSystemOf(text))
    throw new DefinitionError({
      where: run.spec.at('method'),
      problem: 'a system of indexed equations can replace only another system',
      advice: 'Write the changed method as an update rule.',
    });
  const lines = sourcesOf([text].flat(), run.spec.at('method'));
  const method = readMethod(run.spec, lines.length > 0 ? parseRule(lines) : (text as Method | ConfiguredMethod));
  return bindParameters(run, formulas, method, extraParameters);
}

/** Checks the formulas of a method's parameters, and includes those that `where` defines. */
function bindParameters(
  run: Run,
  formulas: TheoremSubject,
  configured: ConfiguredMethod,
  extraParameters: readonly string[] = [],
): BoundMethod {
  const { method, with: overrides } = configured;
  expectParameters(method, overrides);
  const entries = Object.keys(method.parameters).flatMap((name) => {
    if (name === 'k') return [];
    const expr = checkParameter(run, name, configured, extraParameters);
    const formula = formulas.constantFormula(run.prepare(expr));
    const isDefault =
      overrides[name] === undefined &&
      !references(expr).some((use) => use.variable.role === 'definition') &&
      hasSameShape(formula, parameterFormula({ method, with: {} }, name));
    return isDefault ? [] : [[name, formula] as const];
  });
  return { method, with: Object.fromEntries(entries) };
}

export function checkParameter(
  run: Run,
  name: string,
  configured = run.method,
  extraParameters: readonly string[] = [],
): Expr {
  const { method, with: overrides } = configured;
  const scope = run.scope.with(extraParameters.map((extra) => variable(extra, 'parameter')));
  // The formula of a parameter refers to the theorem's symbols, and never to the method's.
  for (const schedule of run.declarations.schedules) if (isSchedule(run, schedule.name)) scope.hide(schedule.name);
  const text = overrides[name] ?? method.parameters[name][1];
  const undeclared = text === name && method.checked && undeclaredUse(run, method, name, scope);
  if (undeclared) fail(undeclared.span, `the symbol "${name}" is not defined`, UNDEFINED_SYMBOL_HINT);
  // The default formula of a parameter of a library method counts the iterations by k from 0.
  if (overrides[name] === undefined && userName(name) !== 'k') scope.declare('k', { value: NOW });
  return checkScalar({ scope, prepare: (expr) => expr }, { text, where: run.spec.at(`method, parameter ${name}`) });
}

function isSchedule(run: Run, name: string): boolean {
  const binding = run.scope.value(name);
  return binding !== undefined && 'variables' in binding && binding.variables[0].role === 'schedule';
}

function undeclaredUse(run: Run, { checked }: Method, name: string, scope: Scope): Reference | undefined {
  const binding = scope.value(name);
  const [bound] = binding && 'variables' in binding ? binding.variables : [];
  if (binding && (bound?.role !== 'measure' || run.sequences.has(bound))) return undefined;
  return allStatements(checked!.statements)
    .flatMap(expressionsOf)
    .flatMap(references)
    .find((use) => use.variable.name === name);
}
