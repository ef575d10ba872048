/** Checks the entries of `where`: named expressions, families such as `x_{t+1}`, functions, and random variables. */

import { minOf } from '../../common/arrays.ts';
import { COUNTER, literal, NOWHERE, reference, TIME, variable } from '../ir/build.ts';
import type { Axis, DefinedFunction, Equation, Expr, Type, Variable } from '../ir/nodes.ts';
import { impliedSizes, usesOf } from '../ir/ranges.ts';
import { isLiteral, isSameType, mentions, plus, substitute } from '../ir/traverse.ts';
import {
  allNodes,
  bareName,
  type DefinitionNode,
  type DistributionNode,
  formulaOfDefinition,
  type NameNode,
  type Node,
} from '../syntax/ast.ts';
import { fail, type Span } from '../syntax/source.ts';
import { checkDistribution } from './distributions.ts';
import { abandon, TypeInference } from './inference.ts';
import { commonType, widen } from './operators.ts';
import { dependsOnIteration, isSize, spellings } from './references.ts';
import type { Context, FunctionTemplate, Scope } from './scope.ts';
import { offsetOf } from './targets.ts';

/** One entry of `where`. */
export interface ParsedDefinition {
  readonly key: Node;
  readonly value: DefinitionNode;
}

/** A subscript on the left side: the 0 of `x_0`, or the `t + 1` of `x_{t+1}`, or the `i <= n` of `p_{i<=n}`. */
type Pattern = number | { readonly name: string; readonly offset: number; readonly size?: Node };

interface Entry {
  readonly name: string;
  readonly span: Span;
  readonly patterns: readonly Pattern[];
  readonly parameters?: readonly string[];
  readonly value: Node | { readonly distribution: DistributionNode };
}

const isRule = ({ patterns }: Entry): boolean => patterns.every((pattern) => typeof pattern !== 'number');

/**
 * The definitions of one theorem. They are declared at once, may refer to each other in any order, and are checked on
 * demand.
 */
export class Definitions {
  /** The names of the variables and functions, in the order of their rules. */
  readonly names: string[] = [];
  readonly variables: Variable[] = [];
  /** The functions, each checked for the arguments of its first call. */
  readonly functions = new Map<string, DefinedFunction>();
  private readonly inference = new TypeInference();
  private readonly entries = new Map<Variable, readonly Entry[]>();
  /** The definitions and function bodies that this round has started, with their result if they have finished. */
  private progress = new Map<Variable, 'active' | 'failed' | 'done'>();
  private instances = new Map<string, DefinedFunction[]>();
  private readonly calling = new Set<string>();
  private readonly scope: Scope;

  /**
   * Declares the definitions in a scope.
   *
   * @param parameterNames - The names of the parameters, which cannot be defined as well.
   */
  constructor(parsed: readonly ParsedDefinition[], scope: Scope, parameterNames: ReadonlySet<string>) {
    this.scope = scope;
    const families = new Set(
      parsed.flatMap(({ key }) => (key.kind === 'name' && spellings(key)[0].subscripts.length > 0 ? key.name : [])),
    );
    const byName = new Map<string, Entry[]>();
    for (const { key, value } of parsed) {
      const entry = parseEntry(key, value, families);
      if (isRule(entry)) this.names.push(entry.name);
      if (entry.parameters) {
        if (byName.has(`${entry.name}(`)) fail(entry.span, `the function ${entry.name} is defined twice`);
        byName.set(`${entry.name}(`, []);
        scope.declareFunction(entry.name, this.template(entry));
      } else byName.getOrInsert(entry.name, []).push(entry);
    }
    for (const [name, entries] of byName) {
      if (entries.length === 0) continue;
      if (parameterNames.has(name))
        fail(entries[0].span, `${name} is both a parameter and a definition`, 'Remove or rename one of them.');
      const defined = variable(name, 'definition', { axes: axesOf(entries, scope.context) });
      this.variables.push(defined);
      this.entries.set(defined, [...entries.filter((entry) => !isRule(entry)), ...entries.filter(isRule)]);
      scope.declare(name, { variables: [defined], prepare: this.prepare, isSequence: true });
    }
  }

  /** @throws {@link FormulaError} for the first definition that has no meaning. */
  checkAll(): void {
    this.checkWith(() => {
      for (const defined of this.variables) if (!this.progress.has(defined)) this.checkVariable(defined);
    });
  }

  /** Runs a check that uses some of the definitions, and checks only those. */
  checkWith<T>(check: () => T): T {
    const round = (): T | undefined => {
      [this.progress, this.instances] = [new Map(), new Map()];
      this.functions.clear();
      return this.inference.attempt(check);
    };
    return this.inference.solve(
      round,
      this.variables.length,
      this.entries.get(this.variables[0])?.[0].span ?? NOWHERE,
    )!;
  }

  private prepare = (of: Variable, span: Span): void => {
    if (!this.progress.has(of)) this.checkVariable(of);
    const state = this.progress.get(of);
    // A definition in a theorem about a method is substituted where it is used, so it cannot be recursive.
    if (state === 'active' && this.scope.context.time)
      fail(
        span,
        `${of.name} is defined in terms of itself`,
        `Write a sequence as '${of.name}0 = ..., ${of.name}+ = ...'.`,
      );
    if (state === 'failed' && !this.inference.isKnown(of)) abandon();
    if (state !== 'done') this.inference.use(of, span);
  };

  private checkVariable(defined: Variable): void {
    this.progress.set(defined, 'active');
    const entries = this.entries.get(defined)!;
    const equations: Equation[] = [];
    // An equation may use the whole family, as the x_k of `x_{k+1, i<=d} = ...`.
    if (this.scope.context.system) this.inference.attempt(() => this.declareSizes(defined, entries.at(-1)!));
    for (const entry of entries) {
      const equation = this.inference.attempt(() => this.checkEquation(entry));
      if (equation) equations.push(equation);
      // An initial value gives the type that the recurrence is checked with.
      if (equation && !this.inference.isKnown(defined) && !isLiteral(equation.value, 0) && !isRule(entry))
        this.inference.determine(defined, equation.value.type);
    }
    const isComplete = equations.length === entries.length;
    const result = isComplete && this.inference.attempt(() => this.complete(defined, equations, entries.at(-1)!));
    this.progress.set(defined, result ? 'done' : 'failed');
  }

  private declareSizes(defined: Variable, { patterns }: Entry): void {
    defined.axes = defined.axes.map((axis, i) => {
      const pattern = patterns[i];
      return typeof pattern !== 'number' && pattern.size ? { ...axis, size: this.sizeOf(pattern, [], i) } : axis;
    });
  }

  private checkEquation({ patterns, value }: Entry): Equation {
    const pattern = patterns.map((subscript) =>
      typeof subscript === 'number' ? subscript : { index: this.index(subscript.name), offset: subscript.offset },
    );
    const inner = this.scope.with(
      pattern.flatMap((subscript) => (typeof subscript === 'number' ? [] : subscript.index)),
    );
    return {
      pattern,
      value: 'distribution' in value ? checkDistribution(value.distribution, inner) : inner.check(value),
    };
  }

  private index(name: string): Variable {
    const { time } = this.scope.context;
    return variable(name, 'index', {
      isInteger: true,
      sort: time && (name === time.counter || name === time.horizon ? 'iteration' : 'component'),
    });
  }

  /** Sets the type, the axes and the equations of a variable. */
  private complete(defined: Variable, equations: readonly Equation[], rule: Entry): true {
    const type = commonType(
      equations.map(({ value }) => value),
      rule.span,
    );
    const axes = axesOf(this.entries.get(defined)!, this.scope.context).map((axis, i): Axis => {
      const size = this.sizeOf(rule.patterns[i], equations, i);
      const { size: explicit } = rule.patterns[i] as Exclude<Pattern, number>;
      return size ? { first: Math.min(axis.first ?? 1, 1), size, isDeclared: explicit !== undefined } : axis;
    });
    this.inference.determine(defined, type, axes);
    defined.equations = equations.map(({ pattern, value }) => ({ pattern, value: widen(value, type) }));
    const [{ value }] = equations;
    if (this.scope.context.time && value.op === 'draw' && value.args.some(dependsOnIteration))
      defined.sort = 'iteration';
    if (this.scope.context.time) addTimeAxis(defined, this.scope.context.time.first);
    return true;
  }

  private sizeOf(pattern: Pattern, equations: readonly Equation[], axis: number): Expr | undefined {
    if (typeof pattern === 'number') return undefined;
    if (pattern.size) {
      const size = this.scope.check(pattern.size);
      return isSize(size) || isNamedSize(size)
        ? size
        : fail(size.span, 'this is not a size', "A size is a positive integer, or a parameter such as n: '1..4'.");
    }
    const uses = equations.flatMap(({ pattern: { [axis]: own }, value }) =>
      typeof own === 'number' || own.offset !== 0 ? [] : usesOf(own.index, [value]),
    );
    const sizes = impliedSizes(uses);
    return pattern.offset === 0 && sizes.length === 1 ? sizes[0] : undefined;
  }

  /** In `V(x) = |x - x_1|`, x_1 may be an iterate of the method or a coordinate of the argument. */
  private expectDistinctArguments({ parameters = [], value }: Entry): void {
    const { time, numbersCoordinates, system } = this.scope.context;
    const isIteration = (index: Node): boolean => {
      const { symbol, offset } = offsetOf(index) ?? {};
      return symbol
        ? [time?.counter, time?.horizon].includes(symbol)
        : offset === 0 || (offset !== undefined && !numbersCoordinates);
    };
    const isState = (name: string): boolean => {
      const binding = this.scope.value(name);
      const role = binding && 'variables' in binding && binding.variables[0].role;
      return role === (system ? 'definition' : 'state');
    };
    for (const node of allNodes(value as Node))
      if (
        node.kind === 'name' &&
        parameters.includes(node.name) &&
        isState(node.name) &&
        node.subscripts.some(isIteration)
      )
        fail(
          node.span,
          'it is not clear whether this is an iterate or a coordinate of the argument',
          `Give the argument another name, or write ${node.name}[i] for a coordinate.`,
        );
  }

  private template(entry: Entry): FunctionTemplate {
    const { name, patterns, parameters = [] } = entry;
    const instantiate = (types: readonly Type[], span: Span): DefinedFunction => {
      const existing = this.instances
        .get(name)
        ?.find((instance) => instance.parameters.every(({ type }, i) => isSameType(type, types[i])));
      if (existing) return existing;
      if (this.calling.has(name)) fail(span, `the function ${name} is defined in terms of itself`);
      this.calling.add(name);
      try {
        const indices = patterns.map((pattern) => this.index((pattern as Exclude<Pattern, number>).name));
        const own = parameters.map((parameter, i) => variable(parameter, 'argument', { type: types[i] }));
        this.expectDistinctArguments(entry);
        const explicit = this.scope.with([...indices, ...own]).check(entry.value as Node);
        const offsets = patterns.map((pattern) => (pattern as Exclude<Pattern, number>).offset);
        const body = indices.reduce(
          (value, index, i) => (offsets[i] ? substitute(value, index, plus(reference(index), -offsets[i])) : value),
          explicit,
        );
        const instance = { name, indices, parameters: own, body };
        this.instances.set(name, [...(this.instances.get(name) ?? []), instance]);
        if (!this.functions.has(name)) this.functions.set(name, instance);
        return instance;
      } finally {
        this.calling.delete(name);
      }
    };
    return { name, indexCount: patterns.length, parameters, instantiate };
  }
}

/** Makes the iteration the last axis of a definition that depends on it, so that `V+` is V at k + 1. */
function addTimeAxis(defined: Variable, first: number): void {
  const equations = defined.equations!;
  const own = equations.at(-1)!.pattern.at(-1);
  if (typeof own === 'object' && own.index.sort === 'iteration') {
    // The user's index counts from `first`, and the IR from 0.
    const shifted = (pattern: Equation['pattern'][number]) =>
      typeof pattern === 'number' ? pattern - first : { ...pattern, offset: pattern.offset - first };
    // On the right side of V_t, `gap` and `x` belong to iteration t.
    const atOwnIndex = (value: Expr, index: Equation['pattern'][number]): Expr =>
      substitute(value, COUNTER, plus(typeof index === 'number' ? literal(index) : reference(index.index), -first));
    defined.equations = equations.map(({ pattern, value }) => ({
      pattern: pattern.with(-1, shifted(pattern.at(-1)!)),
      value: atOwnIndex(value, pattern.at(-1)!),
    }));
    defined.axes = defined.axes.with(-1, TIME);
  } else if (equations.some(({ value }) => mentions(value, COUNTER))) {
    defined.equations = equations.map(({ pattern, value }) => ({
      pattern: [...pattern, { index: COUNTER, offset: 0 }],
      value,
    }));
    defined.axes = [...defined.axes, TIME];
  }
}

/** @param families - The names that have a rule for every index. `L_1` without such a rule is the name L1. */
function parseEntry(key: Node, value: DefinitionNode, families: ReadonlySet<string>): Entry {
  const head =
    key.kind === 'call'
      ? key.callee
      : key.kind === 'prime' && key.operand.kind === 'name'
        ? { ...key.operand, name: `${key.operand.name}'` }
        : key;
  if (head.kind !== 'name' || head.mark === '+' || head.mark === '-')
    return fail(key.span, 'this is not a name that can be defined', 'Write p, p_i, x_{t+1} or L(w).');
  const { name, subscripts } = families.has(head.name) && key.kind === 'name' ? head : spellings(head as NameNode)[0];
  const patterns = subscripts.map(patternOf);
  const parameters =
    key.kind === 'call'
      ? key.args.map((arg) => bareName(arg) ?? fail(arg.span, 'an argument must be a single symbol'))
      : undefined;
  const names = [
    ...patterns.flatMap((pattern) => (typeof pattern === 'number' ? [] : pattern.name)),
    ...(parameters ?? []),
  ];
  if (new Set(names).size < names.length)
    fail(
      key.span,
      'an index or argument occurs twice',
      "Write a diagonal matrix as diag(y), or as D_ij: 'y_i if i = j else 0'.",
    );
  return {
    name: `${name}${head.mark ?? ''}`,
    span: key.span,
    patterns,
    parameters,
    value: value.kind === 'draw' && !parameters ? { distribution: value.distribution } : formulaOfDefinition(value),
  };
}

function patternOf(node: Node): Pattern {
  const index = offsetOf(node);
  if (index && !index.symbol && Number.isInteger(index.offset)) return index.offset;
  const name = bareName(node.kind === 'binary' ? node.left : node);
  if (name && node.kind === 'name') return { name, offset: 0 };
  if (name && node.kind === 'binary' && node.operator === '<=') return { name, offset: 0, size: node.right };
  if (name && node.kind === 'binary' && node.operator === '+' && node.right.kind === 'number')
    return { name, offset: Number(node.right.digits) };
  return fail(
    node.span,
    'this subscript cannot be on the left side of a definition',
    'Write a number, i, t + 1 or i <= n.',
  );
}

/** Returns the axes as far as the left sides tell, and checks that the entries define each index once. */
function axesOf(entries: readonly Entry[], { system }: Context): Axis[] {
  const [rule, second] = entries.filter(isRule);
  const { name } = entries[0];
  if (second)
    fail(
      second.span,
      `${name} is defined twice`,
      `Write cases in one formula, as in ${name}_i: '1 if i = 0 else ...'.`,
    );
  const keys = entries.map(({ patterns }) =>
    patterns.map((pattern) => (typeof pattern === 'number' ? pattern : '')).join(),
  );
  for (const [i, { patterns, span }] of entries.entries()) {
    if (patterns.length !== rule?.patterns.length)
      fail(span, `this value of ${name} has no rule with the same number of subscripts`);
    if (keys.indexOf(keys[i]) < i) fail(span, `this value of ${name} is defined twice`);
  }
  return rule.patterns.map((pattern, axis) => {
    const starts = entries.flatMap(({ patterns: { [axis]: own } }) => (typeof own === 'number' ? own : []));
    const { name: index, offset, size } = pattern as Exclude<Pattern, number>;
    if (starts.length > 0) return { first: minOf(starts), ...(index === system?.counter && { start: system.start }) };
    return offset > 0 || size ? { first: Math.max(offset, 1) } : {};
  });
}

/** Tests for the p of a definition such as `p = 4`. */
function isNamedSize(expr: Expr): boolean {
  const equations = expr.op === 'variable' && expr.args.length === 0 ? expr.variable.equations : undefined;
  return equations?.length === 1 && isSize(equations[0].value);
}
