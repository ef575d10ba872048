/** Checks the lines of a method. The symbols that they leave open become its parameters. */

import { append } from '../../common/arrays.ts';
import { COUNT, COUNTER, literal, NOW, POINT, reference, TIME, variable } from '../ir/build.ts';
import type { Expr, Notation, Reference, Statement, Type, UpdateRule, Variable } from '../ir/nodes.ts';
import { markRandomVariables } from '../ir/randomness.ts';
import { withoutRows } from '../ir/rewrites.ts';
import { withRunningTotals } from '../ir/runningTotals.ts';
import {
  allStatements,
  constantIndex,
  expressionsOf,
  hasTime,
  isApply,
  isInitial,
  isLiteral,
  isQuery,
  isScalar,
  mapExpressions,
  offsetFrom,
  plus,
  references,
  rewrite,
  shiftOf,
  substitute,
  targetsOf,
  timeOf,
} from '../ir/traverse.ts';
import {
  allNodes,
  bareName,
  childNodes,
  type NameNode,
  type Node,
  type RuleNode,
  type StatementNode,
} from '../syntax/ast.ts';
import { adding, fail, replacing, type Span, spanText } from '../syntax/source.ts';
import { counterOf } from './counter.ts';
import { checkDistribution } from './distributions.ts';
import { ifDetermined, TypeInference } from './inference.ts';
import { markIntegers } from './integers.ts';
import { commonType, describeType, expectScalar, widen } from './operators.ts';
import { isBuiltInFunction, otherFunction } from './oracleFunctions.ts';
import { likeliestPositions, type Weights } from './positions.ts';
import { DEFAULT_NOTATION, problemScope } from './prelude.ts';
import { withRecurrencesAligned } from './recurrences.ts';
import { spellings, splitIndexSuffix } from './references.ts';
import type { Binding, Scope } from './scope.ts';
import { explicitRule, inDependencyOrder, isNoisyGradient, noiseScaleOf } from './shorthands.ts';
import { Start } from './start.ts';
import {
  type Counting,
  flattened,
  offsetOf,
  offsetsUsed,
  operandNodes,
  readTargets,
  scriptsOf,
  symbolsOfStatement,
  type Target,
  targetNodes,
} from './targets.ts';
import { Terms } from './terms.ts';
import { rejectRedeclared, rejectReset, validateRule } from './validateRule.ts';
import { missingWorkerRanges } from './workerRanges.ts';

/** What a theorem tells the checker of its method. */
export interface RuleSetting {
  readonly notation?: Partial<Notation>;
  /** The names of the theorem's numbers. They win over built-in names. */
  readonly numbers?: readonly string[];
  /** The names of the functions that the assumptions introduce. Without this list, any name may be such a function. */
  readonly functions?: readonly string[];
  /** The names of the functions that `where` defines. They hide built-in functions. */
  readonly definedFunctions?: readonly string[];
  readonly point?: Type;
  readonly numbersCoordinates?: boolean;
  /** Whether something is assumed about stochastic gradients. If that is known to be false, g(x) is a subgradient. */
  readonly hasNoise?: boolean;
  readonly isOnline?: boolean;
  /** The variables that are known to be points, and not directions. */
  readonly points?: readonly string[];
}

/** An update rule, with the bindings that let a claim refer to its variables. */
export interface CheckedRule extends UpdateRule {
  readonly hasSuperscripts: boolean;
  readonly bindings: ReadonlyMap<string, Binding>;
  readonly declaredRange: (name: string) => Expr | undefined;
}

/**
 * Checks an update rule.
 *
 * @throws {@link FormulaError} for a line that has no meaning, or more than one.
 * @example
 * checkUpdateRule(parseRule([{ text: 'w_{t+1} = w_t - eta*∇F(w_t)', where: 'method' }])).notation.iterate; // 'w'
 */
export function checkUpdateRule({ statements, span }: RuleNode, setting: RuleSetting = {}): CheckedRule {
  const rule = checkLines(statements, span, setting);
  const ranges = setting.numbers?.includes(COUNT.name) ? missingWorkerRanges(rule, span.source.where) : [];
  return ranges.length > 0 ? checkLines([...ranges, ...statements], span, setting) : rule;
}

function checkLines(nodes: readonly StatementNode[], span: Span, setting: RuleSetting): CheckedRule {
  const counter = setting.notation?.counter ?? counterOf(nodes);
  const explicit = explicitRule(nodes, {
    counter,
    iterate: setting.notation?.iterate,
    objective: setting.notation?.objective,
    numbers: setting.numbers ?? [],
    hasNoise: setting.hasNoise,
    isOnline: setting.isOnline,
    otherFunctions: [setting.notation?.regularizer ?? 'h', ...(setting.functions ?? [])].filter(
      (name) => name !== setting.notation?.objective,
    ),
  });
  const first = setting.notation?.first ?? new Start({ ...setting.notation, method: nodes, counter }).indexOfRule();
  // Whoever writes a sample means a stochastic gradient.
  const rule = new RuleChecker(
    explicit.statements,
    first,
    new Terms(nodes, [], counter),
    { ...setting, notation: { ...setting.notation, counter }, ...(explicit.sampling && { hasNoise: true }) },
    span,
  ).check();
  return nodes.some(noiseScaleOf) ? { ...rule, scalesNoise: true } : rule;
}

/** The engines know these by name, so a variable with such a name gets another symbol. */
const ENGINE_NAMES = new Set(['x', 'k', 'n', 'W', 'f', 'pi']);

/** A line that gives a variable a value. */
interface Update {
  readonly target: Target;
  readonly statement: StatementNode;
}

/** Tests for `m = beta*m + g`. */
function isInPlace({ target: { name, index, offset }, statement }: Update): boolean {
  // The name exp_avg is parsed with a subscript.
  const isOwn = (use: Pick<NameNode, 'name' | 'subscripts'>): boolean =>
    use.name === name && use.subscripts.length === (index ? 1 : 0);
  const hasOwnValue = (node: Node): boolean =>
    (node.kind === 'name' && !node.mark && spellings(node).some(isOwn)) ||
    // The v of `v = argmin_v ...` is bound.
    (!(node.kind === 'reduce' && node.binder.variable.name === name) && childNodes(node).some(hasOwnValue));
  return offset === undefined && statement.kind === 'assign' && hasOwnValue(statement.value);
}

class RuleChecker {
  private readonly nodes: readonly StatementNode[];
  private readonly all: readonly StatementNode[];
  private readonly counting: Counting;
  private readonly inference = new TypeInference();
  private readonly variables = new Map<Target, Variable>();
  private readonly byName = new Map<string, Variable[]>();
  private readonly parameters = new Map<string, Variable>();
  /** States that are written `m = beta*m + ...`. */
  private readonly updatedInPlace = new Set<Variable>();
  /** The vectors of `any u0` that no other line mentions. They are points for the claims to compare with. */
  private readonly constants = new Set<Variable>();
  /** 1 if iteration t computes x_t from x_{t-1}. */
  private readonly lead: number;

  private readonly objective: string;
  private iterate?: Variable;
  /** What the current round has seen so far. */
  private assigned = new Map<Variable, Expr[]>();
  private readonly ranges = new Map<string, Expr>();
  private readonly first: 0 | 1;
  private readonly terms: Terms;
  private readonly setting: RuleSetting;
  private readonly span: Span;

  constructor(nodes: readonly StatementNode[], first: 0 | 1, terms: Terms, setting: RuleSetting, span: Span) {
    this.first = first;
    this.terms = terms;
    this.setting = setting;
    this.span = span;
    const { counter, targets: written } = readTargets(flattened(nodes), setting.notation!.counter!);
    const targets = [...written.values()];
    if (
      setting.numbers?.includes(counter) &&
      (counter === 'k' ||
        targets.some(
          ({ offset, node }) =>
            (offset !== undefined && node.kind !== 'name') || allNodes(node).some((part) => bareName(part) === counter),
        ))
    )
      fail(span, `${counter} counts the iterations, and is also declared as a parameter`, 'Rename the parameter.');
    this.lead = Number(!targets.some(({ offset = 0 }) => offset > 0) && targets.some(({ offset }) => offset === 0));

    this.nodes = inDependencyOrder(withRecurrencesAligned(nodes, counter, this.first), counter);
    this.all = flattened(this.nodes);
    this.counting = readTargets(this.all, counter);
    this.objective = setting.notation?.objective ?? this.inferObjective();
    this.declareVariables();
    const states = this.singleStates();
    const name = setting.notation?.iterate ?? 'x';
    this.iterate =
      states.find((state) => state.name === name) ??
      (setting.notation?.iterate || states.length !== 1 ? undefined : states[0]);
    if (!this.iterate && (setting.notation?.iterate || states.length === 0))
      fail(
        span,
        `no line updates the iterate${setting.notation?.iterate ? ` ${name}` : ''}`,
        this.all.some(
          (statement) =>
            statement.kind === 'assign' && statement.value.kind === 'reduce' && statement.value.operator === 'argmin',
        )
          ? `A minimizer of a sum of losses, as in ERM or follow the leader, is not supported. Write a step from ${name}_k to ${name}_{k+1}.`
          : `The iterate is one vector, with a line ${name}+ = ... or ${name}_{k+1} = ... Copies on workers have the iteration as a further index, as in ${name}_{i,k+1}.`,
      );
  }

  check(): CheckedRule {
    const variables = [...new Set(this.variables.values())];
    if (this.iterate) this.inference.determine(this.iterate, this.point);
    const inGradients = this.all
      .flatMap(operandNodes)
      .flatMap((node) => allNodes(node))
      .flatMap((node) =>
        node.kind === 'derivative' || isNoisyGradient(node) ? node.args.flatMap((arg) => allNodes(arg)) : [],
      );
    const mayBeVector = ({ name }: Variable): boolean =>
      inGradients.some((node) => node.kind === 'name' && node.name === name);
    const checked = this.inference
      .solve(() => this.round(), variables.length, this.span, mayBeVector)
      .map((statement) => mapExpressions(statement, (expr) => this.withInitialConstants(withoutRows(expr))));
    const { statements, totals } = withRunningTotals(checked);
    append(variables, totals);
    const { iterate, isTranslationInvariant } = this.markPositions(mayBeVector);
    for (const variable of variables) variable.symbol = this.symbolOf(variable, iterate);
    markIntegers(statements);
    this.markStatesWithoutStart(statements, iterate);
    const { counter, hasSuperscripts } = this.counting;
    const notation = {
      ...DEFAULT_NOTATION,
      ...this.setting.notation,
      iterate: iterate.name,
      counter,
      objective: this.objective,
      first: this.first,
    };
    const rule = { notation, iterate, variables, parameters: [...this.parameters.values()], statements };
    rejectRedeclared(rule, this.setting.numbers ?? []);
    validateRule(rule);
    markRandomVariables(rule);
    const defaultTime = (of: Variable): Expr | undefined => (this.constants.has(of) ? literal(0) : undefined);
    const bindings = new Map([...this.byName].map(([name, all]) => [name, { variables: all, defaultTime }]));
    return {
      ...rule,
      isTranslationInvariant,
      hasSuperscripts,
      bindings,
      declaredRange: (name) => this.ranges.get(name),
    };
  }

  /**
   * Sets `isPosition` of the variables. If no name tells the iterate, it is the only state that is a position.
   *
   * @param isQueried - Tests whether a variable occurs in the argument of a gradient.
   * @throws {@link FormulaError} if the iterate, or the initial value of a state, is ambiguous.
   */
  private markPositions(isQueried: (of: Variable) => boolean): { iterate: Variable; isTranslationInvariant: boolean } {
    const { points = [], functions = [], notation } = this.setting;
    const { targets, hasSuperscripts } = this.counting;
    const vectors = [...this.variables].filter(([, { type }]) => type.kind === 'vector');
    const names = vectors.map(([, { name }]) => name);
    const known = [...points, ...[...this.constants, this.iterate].flatMap((state) => state?.name ?? [])];
    const chosen = this.all.flatMap((statement) => (statement.kind === 'choose' ? statement.targets : []));
    const open = vectors.filter(
      ([{ node }, { name, role }]) => !known.includes(name) && (role === 'state' || chosen.includes(node)),
    );
    const readings = likeliestPositions({
      statements: this.all,
      known,
      open: [...new Set(open.map(([{ name }]) => name))],
      variableOf: (node) => {
        const isPower = node.kind === 'power' && !(hasSuperscripts && offsetOf(node.exponent)?.offset !== 2);
        const head = isPower ? undefined : scriptsOf(node)?.head;
        const spelled = head ? [...spellings(head).map(({ name }) => name), splitIndexSuffix(head.name)?.base] : [];
        return spelled.find((name) => names.includes(name!));
      },
      isInitial: (target) => targets.get(target)!.start !== undefined,
      functions: [this.objective, ...functions, notation?.regularizer ?? []].flat(),
      map: notation?.map ?? (notation?.operator ? undefined : 'T'),
    });
    const [best] = readings;
    const iterate = this.iterate ?? this.soleIterate(readings, isQueried);
    const hasStart = (state: Variable): boolean =>
      vectors.some(([{ start }, other]) => other === state && start !== undefined);
    for (const [{ name, node, index }, state] of open) {
      const isClear = readings.every((reading) => reading.isPosition(name) === best.isPosition(name));
      if (isClear || state === iterate || state.role !== 'state' || hasStart(state)) continue;
      const initial = `${name}${index ? '_i' : ''}0`;
      fail(
        node.span,
        `it is not clear whether ${name} starts at 0 or at the initial point`,
        'A line of the method can give an initial value.',
        adding('method', `${initial} = 0`),
        adding('method', `${initial} = ${iterate.name}0`),
      );
    }
    for (const variable of this.variables.values())
      variable.isPosition = variable.type.kind === 'vector' && best.isPosition(variable.name);
    return { iterate, isTranslationInvariant: best.mismatches === 0 };
  }

  /**
   * With `g_t = ∇f(x_{t-1})` there is no g_0. Only a point such as the y of `y+ = x - ∇f(x)/L` has a usual start, which
   * is x_0.
   */
  private markStatesWithoutStart(statements: readonly Statement[], iterate: Variable): void {
    const all = allStatements(statements);
    const started = all.filter(isInitial).flatMap(targetsOf);
    const read = all.flatMap(expressionsOf).flatMap(references);
    const isEarlier = (use: Reference): boolean => !hasTime(use.variable) || offsetFrom(timeOf(use)!, COUNTER) !== 1;
    const withStart = new Set([iterate, ...[...started, ...read.filter(isEarlier)].map((use) => use.variable)]);
    for (const state of this.variables.values())
      if (state.role === 'state' && !withStart.has(state) && !this.constants.has(state) && !state.isShifted)
        state.lacksStart = this.lead === 1 || !state.isPosition;
  }

  private soleIterate(readings: readonly Weights[], isQueried: (of: Variable) => boolean): Variable {
    const singles = this.singleStates().filter(({ type }) => type.kind === 'vector');
    const possible = singles.filter(
      ({ name }) => singles.length === 1 || readings.some((reading) => reading.isPosition(name)),
    );
    if (possible.length === 1) return possible[0];
    // In LARS, the norm of w is in the step size, so no state moves along with the problem.
    const queried = possible.length === 0 ? singles.filter(isQueried) : [];
    if (queried.length === 1) return queried[0];
    const names = (possible.length > 0 ? possible : singles).map(({ name }) => name);
    return fail(
      this.span,
      `it is not clear which variable is the iterate${names.length > 0 ? `: ${names.join(' or ')}` : ''}`,
      `Call it x, or add notation: { iterate: '${names[0] ?? 'w'}' }.`,
    );
  }

  /** A method cannot use x*, but its step size can be tuned to the constants D = |x_0 - x*| and Delta = f(x_0) - f*. */
  private withInitialConstants(expr: Expr): Expr {
    const isStart = (part: Expr): boolean =>
      part.op === 'variable' && part.variable === this.iterate && constantIndex(part.args[0]) === 0;
    return rewrite(expr, (part) => {
      const sides =
        part.op === 'norm' && part.norm === 'euclidean' && isApply(part.args[0], 'subtract') ? part.args[0].args : [];
      const isDistance = sides.some(isStart) && sides.some((side) => isQuery(side, 'minimizer'));
      const [a, b] =
        isApply(part, 'subtract') && part.args.every((arg) => isQuery(arg, 'value') && arg.args.length === 1)
          ? part.args
          : [];
      const name = isDistance ? 'D' : a && isStart(a.args[0]) && isQuery(b.args[0], 'minimizer') ? 'Delta' : undefined;
      return name && !this.setting.numbers?.includes(name)
        ? reference(this.parameter(name), [NOW], part.span)
        : undefined;
    });
  }

  private get point(): Type {
    return this.setting.point ?? POINT;
  }

  private singleStates(): Variable[] {
    return [...new Set(this.variables.values())].filter(
      (variable) => variable.role === 'state' && variable.axes.length === 1 && !this.constants.has(variable),
    );
  }

  /** The objective is f if the rule uses it, and otherwise the only unknown function that is differentiated. */
  private inferObjective(): string {
    const nodes = this.all.flatMap(operandNodes).flatMap((node) => allNodes(node));
    if (nodes.some((node) => (node.kind === 'call' || node.kind === 'derivative') && node.callee.name === 'f'))
      return 'f';
    const names = new Set(nodes.flatMap((node) => (node.kind === 'derivative' ? node.callee.name : [])));
    const unknown = [...names].filter(
      (name) => name !== 'g' && !isBuiltInFunction(name) && !this.setting.functions?.includes(name),
    );
    return unknown.length === 1 ? unknown[0] : 'f';
  }

  private symbolOf(of: Variable, iterate: Variable): string {
    if (of.name === iterate.name) return 'x';
    let symbol = of.name;
    while (ENGINE_NAMES.has(symbol) || (symbol !== of.name && (this.byName.has(symbol) || this.parameters.has(symbol))))
      symbol += 'hat';
    return symbol;
  }

  /** Creates one variable for each name on a left side, and one more if the name also occurs with a subscript. */
  private declareVariables(): void {
    const groups = new Map<string, Update[]>();
    for (const statement of this.all)
      for (const target of targetNodes(statement).map((node) => this.counting.targets.get(node)!)) {
        const key = `${target.name}${target.index ? '_i' : ''}`;
        groups.getOrInsert(key, []).push({ target, statement });
      }
    for (const group of groups.values()) {
      const { name, index, node } = group[0].target;
      if (name === this.counting.counter)
        fail(node.span, `${name} counts the iterations, and cannot be assigned`, 'Choose another name.');
      const updates = group.filter(({ target }) => target.start === undefined);
      this.expectNoReset(updates);
      const kind = this.storageOf(updates, group.length > updates.length);
      const declared = variable(name, kind === 'local' ? 'local' : 'state', {
        axes: index ? [{ first: 1, size: reference(COUNT) }, TIME] : [TIME],
        sort: 'component',
        ...(kind === 'shifted' && { isShifted: true }),
        ...(kind === 'state' && !index && { repeats: this.terms.repeatsBefore(name, this.first) }),
      });
      const isUsed = this.all.some((line) => line !== group[0].statement && symbolsOfStatement(line).includes(name));
      if (updates.length === 0 && group[0].statement.kind === 'choose' && !index && !isUsed)
        this.constants.add(declared);
      if (kind === 'in place') this.updatedInPlace.add(declared);
      for (const { target } of group) this.variables.set(target, declared);
      this.byName.set(name, [...(this.byName.get(name) ?? []), declared]);
    }
  }

  /**
   * Pseudocode has `m = 0` before its loop, and `m = beta*m + g` inside. Here both would run in every iteration. So of
   * several lines for one variable, each must have an iteration or update the variable in place. Only an inner loop has
   * a line that starts it.
   */
  private expectNoReset(updates: readonly Update[]): void {
    if (updates.length < 2 || updates.some(({ statement }) => !this.nodes.includes(statement))) return;
    const reset = updates.find((update) => update.target.offset === undefined && !isInPlace(update));
    if (reset) rejectReset(reset.target.node, this.first);
  }

  /** Decides from its updates whether a variable is kept between iterations. */
  private storageOf(updates: readonly Update[], hasInitialValue: boolean) {
    const offsetOf = ({ offset }: Target): number => (offset === undefined ? 0 : offset + this.lead);
    if (updates.length === 0) return 'state';
    const [{ target }] = updates;
    const { name } = target;
    const other = updates.find(
      (update) => offsetOf(update.target) !== offsetOf(target) || ![0, 1].includes(offsetOf(update.target)),
    );
    if (other)
      fail(
        other.target.node.span,
        `an iteration can compute only one value of ${name}: the next one, or one for this iteration alone`,
        `Write ${name}+ = ... in every line, or use a second name.`,
      );
    if (offsetOf(target) === 1) return 'state';
    const operands = this.all.flatMap(operandNodes);
    if (offsetsUsed(name, this.counting.counter, operands).some((offset) => offset < 0)) return 'shifted';
    if (isInPlace(updates[0])) return 'in place';
    if (hasInitialValue)
      fail(
        target.node.span,
        `${name} has an initial value, so it is kept between iterations`,
        replacing(target.node.span, `${name}+`),
      );
    return 'local';
  }

  /** Checks all statements once, with the types that are known so far. */
  private round(): Statement[] {
    this.assigned = new Map();
    this.parameters.clear();
    const initial = this.scope(true);
    const step = this.scope(false);
    for (const node of this.all) this.inference.attempt(() => this.noteRange(node, step));
    const check = (node: StatementNode): Statement[] => {
      const isInitial = targetNodes(node).some((target) => this.counting.targets.get(target)!.start !== undefined);
      if (node.kind !== 'repeat')
        return this.inference.attempt(() => [this.statement(node, isInitial ? initial : step)]) ?? [];
      const count = this.inference.attempt(() => expectScalar(step.check(node.count))) ?? literal(0);
      return [{ kind: 'repeat', count, body: node.body.flatMap(check) }];
    };
    return this.nodes.flatMap(check);
  }

  private scope(isInitial: boolean): Scope {
    const { counter, hasSuperscripts } = this.counting;
    const { notation, functions, numbers = [] } = this.setting;
    const now = plus(isInitial ? literal(0) : NOW, this.first + (isInitial ? 0 : this.lead));
    const context = {
      point: this.point,
      time: { counter, first: this.first, now, hasSuperscripts },
      isZeroSafe: true,
      isNoiseless: this.setting.hasNoise === false,
      isOnline: this.setting.isOnline,
      numbersCoordinates: this.setting.numbersCoordinates,
      implicitValue: (name: string) =>
        name === 'k' && !numbers.includes(name) ? { value: now } : { variables: [this.parameter(name)] },
      isDeclared: (name: string) => numbers.includes(name),
      implicitFunction: functions ? undefined : otherFunction,
      declaredRange: (name: string) => this.ranges.get(name),
    };
    const scope = problemScope(
      { ...DEFAULT_NOTATION, ...notation, counter, objective: this.objective },
      context,
      functions,
    );
    for (const state of this.iterate ? [this.iterate] : this.singleStates())
      scope.declare(`${state.name}*`, scope.value('x*') ?? scope.value(`${notation?.iterate}*`)!);
    for (const name of this.setting.definedFunctions ?? []) {
      const instantiate = (_: unknown, span: Span): never =>
        fail(
          span,
          `a method cannot call ${name}, which is defined in \`where\``,
          'Write its formula in a line of the method.',
        );
      scope.declareFunction(name, { name, indexCount: 0, parameters: ['x'], instantiate });
    }
    // A declared number hides a built-in name, and becomes a parameter when it is used.
    for (const name of numbers) if (name !== counter) scope.hide(name);
    for (const [name, variables] of this.byName) {
      const visible = variables.filter(({ role }) => !isInitial || role === 'state');
      if (visible.length > 0)
        scope.declare(name, {
          variables: visible,
          prepare: this.inference.use,
          defaultTime: (of) => (isInitial ? literal(0) : this.defaultTime(of)),
        });
    }
    return scope;
  }

  private defaultTime(of: Variable): Expr | undefined {
    if (this.updatedInPlace.has(of))
      return plus(NOW, Number(this.assigned.get(of)?.some((value) => !this.initialValues.has(value)) ?? false));
    return of.role === 'local' || of.isShifted ? plus(NOW, shiftOf(of)) : undefined;
  }

  private readonly initialValues = new WeakSet<Expr>();

  /** The same variable in every round, so that sizes stay comparable. */
  private readonly created = new Map<string, Variable>();

  private parameter(name: string): Variable {
    const isHorizon = name === (this.setting.notation?.horizon ?? 'T');
    const found = this.created.getOrInsertComputed(name, () =>
      variable(name, 'schedule', { axes: [TIME], symbol: isHorizon ? 'T' : name }),
    );
    this.parameters.set(name, found);
    return found;
  }

  /** Notes the last value of i in `i = 1..M`, `i ~ 1..M` and `i = mod(k, M) + 1`. It is the size of a family x_i. */
  private noteRange(node: StatementNode, scope: Scope): void {
    const name = 'target' in node ? bareName(node.target) : undefined;
    let last: Node | undefined;
    if (node.kind === 'range') last = node.last;
    else if (node.kind === 'draw' && node.distribution.kind === 'integers') last = node.distribution.last;
    else if (node.kind === 'assign' && node.value.kind === 'binary' && node.value.operator === '+') {
      const { left, right } = node.value;
      if (left.kind === 'call' && left.callee.name === 'mod' && right.kind === 'number' && right.digits === '1')
        last = left.args[1];
    }
    if (name && last) this.ranges.set(name, substitute(expectScalar(scope.check(last)), COUNTER, literal(0)));
  }

  private statement(node: Exclude<StatementNode, { kind: 'repeat' }>, scope: Scope): Statement {
    switch (node.kind) {
      case 'assign':
        return this.assignment(node.target, scope, (inner) => inner.check(node.value));
      case 'draw':
        return this.assignment(node.target, scope, (inner) => checkDistribution(node.distribution, inner, this.point));
      case 'range': {
        const name =
          bareName(node.target) ?? fail(node.target.span, 'an index must be a single symbol', 'Write i = 1..n.');
        if (!node.last)
          return fail(node.span, 'the range of an index needs an end', replacing(node.span, `${name} = 1..n`));
        if (!isLiteral(scope.check(node.first), 1))
          fail(node.first.span, 'the range of an index starts at 1', replacing(node.span, `${name} = 1..n`));
        return {
          kind: 'range',
          index: variable(name, 'index', { isInteger: true }),
          last: expectScalar(scope.check(node.last)),
        };
      }
      case 'choose': {
        const targets = node.targets.map(
          (target) => this.assignment(target, scope, () => widen(literal(0), this.point)).target,
        );
        return { kind: 'choose', targets, condition: node.condition && expectScalar(scope.check(node.condition)) };
      }
      case 'suppose': {
        const condition = scope.check(node.condition);
        if (!isScalar(condition) || !isApply(condition, '<=', '>=', '=', 'and'))
          fail(
            node.span,
            'this line is neither an assignment nor a condition on chosen vectors',
            'Write x+ = x - eta*∇f(x).',
          );
        return { kind: 'suppose', condition };
      }
    }
  }

  private assignment(
    node: Node,
    scope: Scope,
    checkValue: (scope: Scope) => Expr,
  ): Extract<Statement, { kind: 'assign' }> {
    const target = this.counting.targets.get(node)!;
    const assigned = this.variables.get(target)!;
    const indexName = bareName(target.index);
    // A subscript runs over all components, unless a line has drawn or computed it.
    const isRunning =
      indexName !== undefined &&
      !(this.byName.has(indexName) && scope.value(indexName) && 'prepare' in scope.value(indexName)!);
    const each = isRunning ? variable(indexName, 'index', { isInteger: true, sort: 'component' }) : undefined;
    const size = indexName === undefined ? undefined : this.ranges.get(indexName);
    const axes = size && !this.assigned.has(assigned) ? [{ first: 1, size }, TIME] : assigned.axes;
    const inner = each ? scope.with([each]) : scope;
    const earlier = this.assigned.get(assigned) ?? [];
    const value = ifDetermined(() => checkValue(inner));
    const values = value ? [...earlier, value] : earlier;
    this.assigned.set(assigned, [...earlier, value ?? literal(0)]);
    if (target.start !== undefined) this.initialValues.add(this.assigned.get(assigned)!.at(-1)!);
    if (
      value &&
      !isLiteral(value, 0) &&
      (!this.inference.isKnown(assigned) || (isScalar(reference(assigned)) && !isScalar(value)))
    )
      this.inference.determine(assigned, commonType(values, node.span), axes);
    this.inference.use(assigned, node.span);
    this.inference.determine(assigned, assigned.type, axes);
    const result = value ?? checkValue(inner);
    // A number can be the initial value of all entries.
    if (target.start === undefined || !isScalar(result)) this.expectAssignable(assigned, result);
    const indices = target.index ? [expectScalar(inner.check(target.index))] : [];
    const left: Reference = reference(assigned, [...indices, this.timeOf(target, assigned)], node.span);
    return { kind: 'assign', target: left, value: widen(result, assigned.type), each };
  }

  private expectAssignable(assigned: Variable, value: Expr): void {
    const isPointwise = value.type.kind === 'vector' && !value.type.isRow;
    const isWidened =
      isScalar(value) &&
      (isLiteral(value, 0) || !isScalar(reference(assigned)) === false || this.setting.point !== undefined);
    if (isPointwise) commonType([widen(literal(0), this.point), value], value.span);
    else if (!isWidened)
      fail(
        value.span,
        `"${spanText(value.span)}" is ${describeType(value.type)}, but ${assigned.name} ${isScalar(value) ? 'is a vector' : 'can only be a number or a vector'}`,
        value.op === 'variable' && value.variable.role === 'schedule'
          ? `No line defines ${value.variable.name}.`
          : isScalar(value)
            ? 'The gradient is ∇f(x), and the vector of ones is 1_d.'
            : undefined,
      );
  }

  private timeOf({ node, start }: Target, assigned: Variable): Expr {
    if (start === undefined) return plus(NOW, Number(assigned.role === 'state'));
    const expected = this.first - shiftOf(assigned);
    if (start !== expected && (Number.isFinite(start) || assigned.isShifted))
      fail(
        node.span,
        `the initial value of ${assigned.name} has the index ${expected}`,
        replacing(node.span, `${assigned.name}_{${expected}}`),
      );
    return literal(0);
  }
}
