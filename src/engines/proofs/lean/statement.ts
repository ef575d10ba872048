/**
 * Writes the statement of a theorem in Lean: its variables and hypotheses (binders), and its conclusion.
 *
 * The statement does not depend on the proof, except that a proof may exclude degenerate constants such as mu = L. A
 * fact is the name of an assumption, such as 'smooth', or 'smooth@each' for every component of a finite sum. A
 * condition is an inequality that an assumption states or implies.
 */

import { maxOf, minOf } from '../../../common/arrays.ts';
import { UnsupportedError } from '../../../common/errors.ts';
import { quantifiedIn } from '../../../language/check/condition.ts';
import { apply, COUNTER, HORIZON, literal, NOW, reference } from '../../../language/ir/build.ts';
import type { Expr, ExprOf } from '../../../language/ir/nodes.ts';
import { isDraw } from '../../../language/ir/randomness.ts';
import { isOfRun } from '../../../language/ir/time.ts';
import * as IR from '../../../language/ir/traverse.ts';
import { type Condition, mentionsStart, symbolNamed } from '../checker/assumptions.ts';
import { type Equation, isChoice } from './model.ts';
import type { Printer } from './printer.ts';
import { at, count, type Scope, withTerm } from './scope.ts';
import { applied, atom, decline, forAll } from './script.ts';

/** The implied conditions that only restate a definition. They become hypotheses without a derivation. */
const DEFINITIONS = ['diameter', 'radius', 'convex-losses', 'coordinate-descent'];

/** The assumptions that the declarations of the problem already state, or that are stated in another form. */
const DECLARED_ELSEWHERE = ['bounded-below', 'bounded-set', 'feasible-radius', 'falling'];

/** The assumptions whose textbook form mentions x_0. */
const ABOUT_INITIAL_POINT = ['sublevel-smooth', 'quadratic-growth', 'nearest-minimizer'];

/** Returns the name of the function that an assumption is about, from the part of its name after the `@`. */
export const functionOf = (target: string): string => (target === '' || target === 'set' ? 'f' : target);

/** Returns the Lean name of the iteration counter k. */
export const counterOf = ({ model }: Printer): string => model.name(COUNTER, model.statement.rule.notation.counter);

/** The expectation over the draws of all iterations before that of the claim. */
export const expectationOf = (printer: Printer): string =>
  `(${printer.problem.outcomes.chance}.several ${counterOf(printer)})`;

/** Prints the claim. */
export function claimText(printer: Printer, scope: Scope): string {
  const { claim, inExpectation } = printer.model.statement;
  if (!inExpectation) return printer.text(claim, scope);
  const sides = claim.args.map((side) => {
    const text = printer.text(side, scope);
    return IR.contains(side, (part) => part.op === 'variable' && isVarying(printer, part))
      ? `${expectationOf(printer)}.mean (fun ω => ${text})`
      : text;
  });
  const { primitive } = claim as ExprOf<'apply'>;
  const relation = { '<=': '≤', '>=': '≥' }[primitive as string] ?? '=';
  return sides.join(` ${relation} `);
}

/** Tests whether a reference is printed as a function of the draws. */
export const isVarying = (printer: Printer, use: ExprOf<'variable'>): boolean =>
  isOfRun(use) &&
  printer.isRandom(use.variable) &&
  !(use.variable === printer.model.statement.rule.iterate && IR.isLiteral(IR.timeOf(use)!, 0));

/**
 * Returns the function that f stands for in a condition, and whether the condition holds for each component or worker.
 */
function subjectOf({ problem }: Printer, { target }: Condition, call: Expr | undefined) {
  if (call?.op !== 'oracle' || !problem.isOfWorker(call.query)) return { target, hasIndex: target === 'each' };
  return { target: call.query === 'sample' ? 'each' : target, hasIndex: true };
}

/** Prints a condition for all values of its free variables. */
function conditionText(printer: Printer, condition: Condition): string {
  const { model, problem } = printer;
  const { holds, when, isOnSet } = condition;
  const call = IR.subexpressions(holds).find(isDraw);
  const isMean = IR.contains(holds, ({ op }) => op === 'statistic');
  if (isMean && !model.statement.inExpectation) decline('the claim is not about expectations');
  const { target, hasIndex } = subjectOf(printer, condition, call);
  const names: string[] = [];
  if (hasIndex) names.push(model.boundName('i'));
  if (call && !isMean) names.push('ξ');
  const premises: string[] = [];
  let scope: Scope = { target, component: model.boundName('i'), worker: model.boundName('i'), outcome: call && 'ξ' };
  for (const { kind, variable } of quantifiedIn(condition)) {
    const name = kind === 'round' ? counterOf(printer) : model.boundName(variable.name);
    scope = kind === 'round' ? { ...scope, ...at(count(name)) } : withTerm(scope, variable, name);
    if (kind === 'number') names.push(`(${name} : R)`);
    else if (kind === 'point' || kind === 'direction') names.push(`(${name} : E)`);
    else names.push(name);
    if (kind === 'number') premises.push(`0 ≤ ${name}`);
    else if (isOnSet && kind === 'point') premises.push(`${problem.set} ${name}`);
  }
  if (when) for (const conjunct of IR.conjuncts(when)) premises.push(printer.text(conjunct, scope));
  return forAll(names, [...premises, printer.text(holds, scope)].join(' → '));
}

/** Returns the hypotheses that state an assumption in its textbook form, or undefined if it has no special form. */
function textbookForm(printer: Printer, fact: string): readonly (readonly [fact: string, text: string])[] | undefined {
  const { model, problem } = printer;
  const { assumptions, inExpectation } = model.statement;
  const [property, target = ''] = fact.split('@');
  const x = model.boundName('y');
  const z = model.boundName('z');
  const i = model.boundName('i');
  const name = functionOf(target);
  const index = target === 'each' ? [i] : [];
  // These are functions because printing a symbol declares it in the statement.
  const f = (): string => atom(applied(problem.value(name), ...index));
  const gradient = (): string => atom(applied(problem.gradient(name), ...index));
  const constant = (): string => printer.text(assumptions.constantsOf(fact)![0]);
  const hypothesis = (text: string) => [[fact, forAll(index, text)] as const];
  const unbiased = (query: 'sample' | 'compress', mean: () => string): string | undefined => {
    const call = model.sites.find(({ expr }) => IR.isQuery(expr, query))?.expr as ExprOf<'oracle'> | undefined;
    const oracle = call && `(fun ξ => ${problem.randomOracle(call, 'ξ', i)} ${x})`;
    const names = problem.isOfWorker(query) ? [i, x] : [x];
    return call && forAll(names, `Unbiased ${problem.chanceOf(call)} ${oracle} ${mean()}`);
  };
  const quadratic = (curvature: string, offset: string, constantTerm: string): [string, string][] => [
    ['quadratic_value', `∀ ${x}, ${f()} ${x} = ${constantTerm}${curvature} / 2 * sq ${offset}`],
    ['quadratic_gradient', `∀ ${x}, ${gradient()} ${x} = (${curvature}) * ${offset}`],
  ];
  switch (target === 'set' ? '' : property) {
    case 'convex':
      return name === 'h' ? [] : hypothesis(`Convex ${f()}`);
    case 'strongly-convex':
      return hypothesis(`StronglyConvex ${constant()} ${f()}`);
    case 'smooth':
      return hypothesis(`Lipschitz ${constant()} ${gradient()}`);
    case 'sublevel-smooth':
      return hypothesis(`LipschitzBelow ${constant()} (${applied(f(), problem.start)}) ${f()} ${gradient()}`);
    case 'quadratic-growth': {
      const growth = `${f()} ${z} = ${problem.minimum} ∧ ${constant()} / 2 * sq (${x} - ${z}) ≤ ${f()} ${x} - ${problem.minimum}`;
      return hypothesis(`∀ ${x}, ${f()} ${x} ≤ ${applied(f(), problem.start)} → ∃ ${z}, ${growth}`);
    }
    case 'nearest-minimizer': {
      const distance = (to: string): string => `sq (${problem.start} - ${to})`;
      const nearest = `∀ ${z}, ${f()} ${z} = ${problem.minimum} → ${distance(problem.center)} ≤ ${distance(z)}`;
      return [...hypothesis(nearest), ['complete', 'Complete E']];
    }
    case 'interpolation':
      return hypothesis(`∀ ${i}, ${problem.gradient('each')} ${i} ${problem.center} = 0`);
    case 'falling':
      return target || problem.has('minimizer') ? [] : quadratic(`-${constant()}`, x, '');
    case 'isotropic':
      if (target || !problem.has('minimizer')) return [];
      return quadratic(constant(), `(${x} - ${problem.center})`, `${problem.minimum} + `);
    case 'unbiased':
    case 'unbiased-compressor': {
      const isSample = property === 'unbiased';
      if (!inExpectation || (isSample && problem.isUniformSampling)) return [];
      const exact = (): string => (problem.isOfWorker('sample') ? applied(problem.gradient('each'), i) : gradient());
      const text = isSample ? unbiased('sample', () => `(${exact()} ${x})`) : unbiased('compress', () => x);
      return text ? [[isSample ? fact : 'compressor_mean', text]] : [];
    }
    default:
      return undefined;
  }
}

/** Prints an equation of the method for all its arguments. */
export function equationText(printer: Printer, equation: Equation): string | undefined {
  const { model, problem } = printer;
  const { kind, variable, value, line } = equation;
  const r = model.boundName('r');
  const i = model.boundName('i');
  const s = model.boundName('s');
  const { target, args, scope } = printer.instance(equation, count(counterOf(printer)), count(r), i);
  if (value) return forAll(args, `${target} = ${printer.text(value, scope)}`);
  if (!printer.isRandom(variable) || isChoice(equation)) {
    if (line?.kind === 'choose' && line.condition && kind !== 'start')
      return forAll(args, printer.text(line.condition, scope));
    if (line?.kind !== 'assign' || line.value.op !== 'minimize') return undefined;
    const { variable: size, args: objective } = line.value;
    const objectiveAt = (step: string): string => printer.text(objective[0], withTerm(scope, size, step));
    return forAll([...args, `(${s} : R)`], `${objectiveAt(target)} ≤ ${objectiveAt(s)}`);
  }
  if (kind !== 'start') decline(`${variable.name} is chosen in a random run`);
  const size = model.sizeOf(variable);
  const binder = (name: string): string => `{${name} : ${size ? `${applied('Fin', printer.natural(size))} → ` : ''}E}`;
  const isIterate = variable === model.statement.rule.iterate;
  const first = isIterate ? problem.start : model.declare(`start ${variable.id}`, `${variable.name}_0`, binder);
  return forAll(args, `${target} = ${applied(first, ...args.slice(1))}`);
}

/** Returns the name of the hypothesis that a choice does not depend on later draws. */
export const causalityName = ({ model, problem }: Printer, { variable }: Equation): string =>
  model.hypothesis(`causal_${problem.sequence(variable)}`);

/** Prints that the vector chosen in iteration k depends only on the draws up to iteration k. */
function causalityText(printer: Printer, { variable }: Equation): string {
  const k = counterOf(printer);
  const j = printer.model.boundName('j');
  const v = printer.problem.sequence(variable);
  return `∀ ω ω' ${k}, (∀ ${j}, ${j} ≤ ${k} → ω ${j} = ω' ${j}) → ${v} ω ${k} = ${v} ω' ${k}`;
}

/**
 * Returns the binders and the conclusion of the theorem. The order of the steps is that of the binders, because
 * printing a formula declares its symbols.
 *
 * @param assuming - The hypotheses with which the proof excludes degenerate constants.
 */
export function writeStatement(printer: Printer, assuming: readonly Expr[]): string[] {
  const { model } = printer;
  const { assumptions, hypotheses, usesHorizon, isConditional, rule } = model.statement;
  if (isConditional) decline('the claim is about a conditional expectation');
  const k = counterOf(printer);
  const scope = at(count(k));
  const stateConditions = conditionWriter(printer, scope);
  const conditions = [...assumptions.domain, ...assuming, ...hypotheses];

  stateConditions(conditions.filter((condition) => isAboutParameters(printer, condition)));
  stateChoices(printer);
  // The variables of the update rule are named first, so that a clash of names does not rename them.
  for (const variable of rule.variables) model.variableName(variable);
  stateAssumptions(printer);
  const claim = claimText(printer, scope);
  declareRemainingSymbols(printer, conditions, scope);
  stateMethod(printer);
  stateConditions(conditions.filter((condition) => !IR.mentions(condition, COUNTER)));

  model.binders.push(`(${k} : Nat)`);
  stateConditions(conditions);
  if (usesHorizon) stateConditions([apply('<=', [NOW, reference(HORIZON)])]);
  model.isClosed = true;
  return [...model.binders, `: ${claim}`];
}

/** Returns a function that states conditions as numbered hypotheses, and skips those that it has stated before. */
function conditionWriter(printer: Printer, scope: Scope): (conditions: readonly Expr[]) => void {
  const statedTexts = new Set<string>();
  const assumeOnce = (condition: Expr): void => {
    const text = printer.text(condition, scope);
    if (statedTexts.has(text)) return;
    statedTexts.add(text);
    assume(printer, `range${statedTexts.size}`, text);
  };
  return (conditions) => {
    for (const condition of conditions) skipIfUnsupported(() => assumeOnce(condition));
  };
}

/** Tests whether a condition mentions only constants, parameters and the horizon. */
function isAboutParameters({ model }: Printer, condition: Expr): boolean {
  const symbols = IR.references(condition).map(({ variable }) => variable.symbol);
  return symbols.every((symbol) => model.statement.symbols.has(symbol) || symbol === HORIZON.symbol);
}

/** States the values of each parameter that is chosen from a list, unless they are consecutive natural numbers. */
function stateChoices(printer: Printer): void {
  const { model } = printer;
  for (const [symbol, values] of model.statement.choices) {
    const isInterval = model.naturals.has(symbol) && maxOf(values) - minOf(values) < values.length;
    const cases = values.map((value) => printer.text(apply('=', [symbolNamed(symbol), literal(value)])));
    if (!isInterval) assume(printer, `${symbol}_values`, cases.join(' ∨ '));
  }
}

/** Declares the symbols of the conditions that are stated only after the method. */
function declareRemainingSymbols(printer: Printer, conditions: readonly Expr[], scope: Scope): void {
  for (const condition of conditions)
    if (!isAboutParameters(printer, condition)) skipIfUnsupported(() => printer.text(condition, scope));
}

/** States the equations of the method, and that its choices do not depend on later draws. */
function stateMethod(printer: Printer): void {
  const { model } = printer;
  for (const equation of model.equations) {
    const text = equationText(printer, equation);
    if (text) model.binders.push(`(${printer.equationName(equation)} : ${text})`);
    if (isChoice(equation) && printer.isRandom(equation.variable))
      model.binders.push(`(${causalityName(printer, equation)} : ${causalityText(printer, equation)})`);
  }
}

const assume = ({ model, problem }: Printer, fact: string, text: string): unknown =>
  model.declare(`assumed ${fact}`, `${fact}_is_assumed`, () => problem.assume(fact, text));

/** Skips a hypothesis that cannot be translated. Without it, the theorem is only stronger. */
const skipIfUnsupported = (action: () => unknown): void => {
  try {
    action();
  } catch (error) {
    if (!(error instanceof UnsupportedError)) throw error;
  }
};

/** Declares the functions of the problem, and the hypotheses on them. */
function stateAssumptions(printer: Printer): void {
  const { model, problem } = printer;
  const { assumptions } = model.statement;
  const facts = new Set([...assumptions.declared, ...(problem.has('unbiased') ? ['unbiased'] : [])]);
  // In a claim about all points, x_0 stands for an arbitrary point, so a hypothesis on the initial point must not
  // restrict it.
  const { isAboutAllPoints } = model.statement;
  for (const fact of facts)
    if (!(isAboutAllPoints && ABOUT_INITIAL_POINT.includes(fact.split('@')[0])))
      for (const [name, text] of textbookForm(printer, fact) ?? []) assume(printer, name, text);
  for (const [key, condition] of assumptions.conditions) {
    const [need] = condition.needs;
    const [name, target] = key.split('@');
    const isDefining = name.replace(/\d+$/, '') === need.split('@')[0] || name.startsWith('assumption');
    const hasTextbookForm = ['convex', 'strongly-convex', 'smooth'].includes(name) && target !== 'set';
    const isStated = isDefining
      ? facts.has(need) && !hasTextbookForm && !DECLARED_ELSEWHERE.includes(name)
      : DEFINITIONS.includes(name);
    if (isStated && !(isAboutAllPoints && mentionsStart(condition)))
      skipIfUnsupported(() => assume(printer, key, conditionText(printer, condition)));
  }
  // Accessing a part of the problem declares it, together with its defining hypothesis.
  if (problem.has('convex') && model.isDeclared('value f')) problem.gradient('f');
  if (problem.has('convex@each')) problem.gradient('each');
  if (assumptions.hasSolution) problem.center;
  if (problem.has('bounded-below')) problem.minimum;
}
