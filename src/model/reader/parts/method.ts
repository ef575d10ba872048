/** Lists the parts of a theorem's method: its initial values, its lines, and the settings of its parameters. */

import type { CheckedClaim } from '../../../language/check/claim.ts';
import { COUNT, literal, NOW, reference, TIME, variable } from '../../../language/ir/build.ts';
import { expand } from '../../../language/ir/expand.ts';
import { soleSymbol } from '../../../language/ir/formula.ts';
import type { Expr, Reference, Statement, UpdateRule, Variable } from '../../../language/ir/nodes.ts';
import { userName } from '../../../language/ir/symbols.ts';
import { allStatements, indicesOf, isQuery, mapExpressions, rewrite } from '../../../language/ir/traverse.ts';
import { nameLatex } from '../../../language/print/latexLayout.ts';
import { PHRASES } from '../../../language/print/phrases.ts';
import type { RuleNode } from '../../../language/syntax/ast.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import { type Method, parameterFormula } from '../../definitions/method.ts';
import type { IndexRange, Part, PartOf } from '../../definitions/parts.ts';
import { impliedStarts } from '../hypotheses/initialValues.ts';
import { checkParameter } from '../runs/method.ts';
import type { Run } from '../runs/run.ts';
import type { PartsPrinter } from './partsPrinter.ts';

/** @param claims - They may use values from before the start. */
export function methodParts(run: Run, claims: readonly CheckedClaim[], printer: PartsPrinter): Part[] {
  const { spec, flow, method, scope } = run;
  const { counter, first } = run.notation;
  const { points, hasNoise } = spec.problem;
  if (points) return [{ kind: 'points', text: PHRASES.lemma + points.join(', '), names: points }];
  if (flow) {
    const equations = [...flow].map(([name, node]) => ({
      target: scope.check(parseExpression({ text: name, where: spec.at('method') })),
      value: scope.check(node),
    }));
    return [{ kind: 'flow', text: (spec.method as RuleNode).texts.join('; ') + PHRASES.flow, equations }];
  }
  const loop: Part = { kind: 'counter', text: `for ${counter} = ${first}, ${first + 1}, ...`, first };
  const { checked } = method.method;
  if (!checked) return [codePart(method.method), loop];
  const rule = hasNoise ? checked : withoutNoise(checked);
  const texts = printer.text.rule(rule);
  const stated = rule.statements.flatMap((line) => (line.kind === 'range' ? line.index.name : []));
  const step = (statement: Statement, text: string): Part => {
    const ranges = impliedRanges(statement).filter(({ index }) => !stated.includes(printer.print(index)));
    return { kind: 'step', text, statement, ranges };
  };
  return [
    ...impliedStarts(checked, claims, printer.text).map(({ statement, text }) => step(statement, text)),
    ...rule.statements.map((statement, i) => step(statement, texts[i])),
    loop,
  ];
}

/** An update rule need not say that the i of x_{i,k} runs over the components. */
const impliedRanges = (statement: Statement): IndexRange[] =>
  allStatements([statement]).flatMap((line) => {
    const [index] = line.kind === 'assign' ? indicesOf(line.target) : [];
    if (line.kind !== 'assign' || index?.op !== 'variable' || index.variable.role !== 'index') return [];
    return { index, first: literal(1), last: line.target.variable.axes[0].size ?? reference(COUNT) };
  });

/** A solver has no pseudocode. */
export function codePart(method: Method): PartOf<'code'> {
  const { title, latex, external } = method;
  const names = Object.keys(external ? {} : method.parameters).filter((name) => name !== 'k' && name !== 'T');
  const parameters = names.map((name) => {
    const use = parameterUse(method, name);
    return { key: name, written: nameLatex(use.variable.name), use };
  });
  return {
    kind: 'code',
    text: `${PHRASES.code}${JSON.stringify(title)}`,
    method,
    title,
    latex: external ? undefined : latex,
    parameters,
  };
}

/** A method in code may name a parameter by a word. Its pseudocode then has the default symbol, if that is free. */
function parameterUse(method: Method, name: string): Reference {
  const symbol = method.checked ? undefined : soleSymbol(parameterFormula({ method, with: {} }, name));
  const isFree =
    symbol !== undefined && method.parameters[name][0] !== 'schedule' && !Object.hasOwn(method.parameters, symbol);
  return reference(variable(isFree ? symbol : name, 'schedule', { axes: [TIME] }), [NOW]);
}

/** If nothing is assumed about noise, the g(x) of a method of the library is the gradient. */
function withoutNoise(rule: UpdateRule): UpdateRule {
  const of = { name: rule.notation.objective, symbol: 'f', role: 'objective' } as const;
  const exact = (part: Expr): Expr | undefined =>
    isQuery(part, 'sample') && part.args.length === 1 ? { ...part, query: 'gradient', of } : undefined;
  return { ...rule, statements: rule.statements.map((line) => mapExpressions(line, (expr) => rewrite(expr, exact))) };
}

/** Lists the parameters of the method that are not simply the theorem's symbols of the same name. */
export function settingParts(run: Run, printer: PartsPrinter): Part[] {
  const { method } = run.method;
  return Object.keys(method.parameters).flatMap((name): Part[] => {
    if (name === 'k' || printer.hidden.includes(name)) return [];
    const formula = checkParameter(run, name);
    // A recurrence is a part of its own.
    if (formula.op === 'variable' && formula.variable.name === name && run.sequences.has(formula.variable)) return [];
    const isHidden = (definition: Variable): boolean => printer.hidden.includes(definition.name);
    const text = printer.print(printer.withNames(expand(formula, isHidden)));
    if (text === userName(name)) return [];
    // The text has the values of all definitions, and the formula only that of the parameter's own name.
    const value = printer.withNames(expand(formula, (definition) => definition.name !== name || isHidden(definition)));
    const target = parameterUse(method, name);
    const written =
      printer.nameOf({ name, role: 'schedule' }) + (printer.changes(name) ? `_${run.notation.counter}` : '');
    return [{ kind: 'setting', text: `${written} = ${text}`, target, value }];
  });
}
