/** Infers the roles of a theorem's symbols from their use: the objective, the nonsmooth term, the horizon and the first index. */

import { isScalarFunction } from '../ir/functions.js';
import type { Notation } from '../ir/nodes.js';
import { allNodes, bareName, type Node, type StatementNode, ungrouped } from '../syntax/ast.js';
import { adding, fail } from '../syntax/source.js';
import { isOracleName, proximalFactors } from './calls.js';
import { isBuiltInFunction } from './oracleFunctions.js';
import { DEFAULT_NOTATION } from './prelude.js';
import { loopOf } from './shorthands.js';
import {
  flattened,
  offsetOf,
  offsetsUsed,
  operandNodes,
  readTargets,
  scriptsOf,
  symbolsOfStatement,
  targetNodes,
} from './targets.js';

/** The syntax trees of a theorem about a method. */
export interface TheoremSyntax {
  /** The lines of the method. There are none if it comes from the library. */
  readonly method: readonly StatementNode[];
  /** The names of the variables of a method from the library. */
  readonly variables: readonly string[];
  readonly claims: readonly Node[];
  /** Both sides of the definitions, and the conditions. */
  readonly others: readonly Node[];
  /** The names of the constants, parameters and definitions. */
  readonly declared: readonly string[];
  /** The names that only conditions mention. One of them may be the horizon. */
  readonly bounded: readonly string[];
  /** The names in assumptions that are formulas. They hide built-in constants. */
  readonly ofAssumptions: readonly string[];
  /** Whether a sequence of parameters has a value of its own for the index 0. */
  readonly hasValueAtZero: boolean;
  /** Whether x_1 is a coordinate, because the theorem's own function uses it as one. */
  readonly numbersCoordinates: boolean;
  /** The names of the functions that the assumptions or the definitions introduce. */
  readonly functions: readonly string[];
}

export interface InferredNotation {
  /** The roles that were given, and those that differ from the defaults. */
  readonly notation: Partial<Notation>;
  /** Whether nothing in the text tells the first index. */
  readonly isFirstGuessed: boolean;
}

const MOMENTS = ['E', 'Var', 'Vbb'];

/** Built-in constants of the initial point. They do not tell what its index is. */
const OF_INITIAL_POINT = ['D', 'Delta'];

/**
 * @param given - The roles that the theorem states.
 * @throws {@link FormulaError} if x_1 could be the initial point as well as the result of the first iteration.
 */
export function inferNotation(syntax: TheoremSyntax, given: Partial<Notation> = {}): InferredNotation {
  const roles = new Roles(syntax, given);
  const { first, isGuessed } =
    given.first === undefined ? roles.firstIndex() : { first: given.first, isGuessed: false };
  const inferred = {
    iterate: roles.iterate(),
    objective: roles.objective(),
    regularizer: roles.regularizer(),
    first,
    ...roles.timeSymbols(),
  };
  const differing = Object.entries(inferred).filter(
    ([role, value]) => value !== undefined && value !== DEFAULT_NOTATION[role as keyof Notation],
  );
  return { notation: { ...Object.fromEntries(differing), ...given }, isFirstGuessed: isGuessed };
}

class Roles {
  private readonly statements: readonly StatementNode[];
  private readonly counting: ReturnType<typeof readTargets>;
  private readonly ofMethod: readonly Node[];
  private readonly ofFormulas: readonly Node[];
  private readonly variables: ReadonlySet<string>;
  /** Whether the lines write the counter, as x_{t+1} does and x+ does not. */
  private readonly namesCounter: boolean;

  constructor(
    private readonly syntax: TheoremSyntax,
    private readonly given: Partial<Notation>,
  ) {
    this.statements = flattened(syntax.method);
    this.counting = readTargets(this.statements, given.counter);
    const nodesOf = (roots: readonly Node[]): Node[] => roots.flatMap((node) => allNodes(node));
    this.ofMethod = nodesOf(
      this.statements.flatMap((statement) => [...targetNodes(statement), ...operandNodes(statement)]),
    );
    this.ofFormulas = nodesOf([...syntax.claims, ...syntax.others]);
    this.variables = new Set([...syntax.variables, ...[...this.counting.targets.values()].map(({ name }) => name)]);
    this.namesCounter = this.statements.flatMap(symbolsOfStatement).includes(this.counting.counter);
  }

  /** Among several variables without an x, the iterate is the one whose star is the minimizer. */
  iterate(): string | undefined {
    if (this.variables.size < 2 || this.variables.has(DEFAULT_NOTATION.iterate)) return undefined;
    const starred = [...this.variables].filter((name) =>
      this.ofFormulas.some((node) => node.kind === 'name' && node.name === name && node.mark === '*'),
    );
    return starred.length === 1 && !this.syntax.declared.includes(`${starred[0]}*`) ? starred[0] : undefined;
  }

  /** The objective is the function that the method differentiates, or else the only one that the claims evaluate. */
  objective(): string | undefined {
    const { declared, functions } = this.syntax;
    const isWhole = (node: Node) =>
      node.kind === 'derivative' && node.args.length + node.callee.subscripts.length === 1;
    // An oracle such as g(x) has no gradient and no proximal step, so a name that has one is a function.
    const operands = [...this.ofMethod, ...this.ofFormulas].flatMap((node) =>
      node.kind === 'derivative' ? node.callee.name : [],
    );
    const isUnknown = (name: string): boolean =>
      (!isOracleName(name) || [...operands, ...this.proximalNames()].includes(name)) && !functions.includes(name);
    const evaluated = this.ofFormulas.flatMap((node) => {
      if (node.kind !== 'call' && node.kind !== 'derivative') return [];
      const { name, subscripts } = node.callee;
      const isOfPoint = node.args.length === 1 && allNodes(node.args[0]).some((part) => this.isPoint(part));
      const isNumber =
        declared.includes(name) ||
        this.syntax.bounded.includes(name) ||
        this.ofMethod.some((part) => part.kind === 'name' && part.name === name);
      const isFunction =
        (node.kind === 'derivative' && node.args.length === 1) || (isOfPoint && !isNumber && !isScalarFunction(name));
      return isFunction && subscripts.length === 0 && isUnknown(name) && !MOMENTS.includes(name) ? name : [];
    });
    const differentiated = this.ofMethod.flatMap((node) =>
      node.kind === 'derivative' && isWhole(node) ? node.callee.name : [],
    );
    // A built-in function such as the loss l is the objective if the claim has its minimum.
    const isOptimized = (name: string): boolean =>
      this.ofFormulas.some((node) => {
        const at = node.kind === 'call' && node.callee.name === name ? node.args[0] : node;
        return at.kind === 'name' && at.mark === '*' && (at !== node || at.name === name);
      });
    const only = (names: readonly string[]): string | undefined => {
      const unknown = names.filter((name) => !isBuiltInFunction(name) || (name === 'l' && isOptimized(name)));
      return names.includes('f') ? 'f' : new Set(unknown).size === 1 ? unknown[0] : undefined;
    };
    const evaluatesF = [...this.ofMethod, ...this.ofFormulas].some(
      (node) => node.kind === 'call' && node.args.length === 1 && bareName(node.callee) === 'f',
    );
    if (evaluatesF && !functions.includes('f')) return 'f';
    if (differentiated.length > 0) return only(differentiated.filter(isUnknown));
    const isEvaluated = (name: string): boolean =>
      this.ofFormulas.some((node) => node.kind === 'call' && bareName(node.callee) === name);
    const hasGradients = this.ofMethod.some(({ kind }) => kind === 'derivative');
    const proximal = hasGradients
      ? []
      : this.proximalNames().filter(
          (name) => isUnknown(name) && !isBuiltInFunction(name) && !declared.includes(name) && isEvaluated(name),
        );
    return proximal.at(-1) ?? only(evaluated);
  }

  /** Tests whether a node is a variable of the method, a minimizer, or a definition such as the average of the iterates. */
  private isPoint(node: Node): boolean {
    return node.kind === 'name' && (this.variables.has(node.name) || node.mark === '*' || node.subscripts.length > 0);
  }

  private proximalNames(): string[] {
    return this.ofMethod
      .flatMap((node) => (node.kind === 'call' ? proximalFactors(node) : []))
      .flatMap(({ operator, operand }) => (operator === '/' ? [] : (bareName(operand) ?? [])));
  }

  /** The nonsmooth term is the function of a proximal step, unless that is the objective. */
  regularizer(): string | undefined {
    const { declared, functions } = this.syntax;
    const names = this.proximalNames();
    const others = ['f', this.objective(), ...functions];
    if (names.some((name) => others.includes(name) || (isBuiltInFunction(name) && !declared.includes(name))))
      return undefined;
    return names.findLast((name) => !declared.includes(name) && !this.variables.has(name));
  }

  /** A symbol that nothing declares and that subscripts an iterate is the horizon, or the counter if the method has none. */
  timeSymbols(): Partial<Notation> {
    const { counter } = this.counting;
    const horizon = this.given.horizon ?? DEFAULT_NOTATION.horizon;
    const bound = new Set(this.ofFormulas.flatMap((node) => (node.kind === 'reduce' ? node.binder.variable.name : [])));
    const inVariance = this.ofFormulas.flatMap((node) =>
      node.kind === 'bracket' && node.callee.name === 'Var' ? allNodes(node).map(bareName) : [],
    );
    const inMethod = this.ofMethod.flatMap((node) =>
      node.kind === 'reduce' && node.binder.upper ? allNodes(node.binder.upper.value).map(bareName) : [],
    );
    const usedNames = [
      ...inMethod,
      // k is the horizon only where a sum up to it has the counter as its index.
      ...(bound.has(counter) ? [] : ['k']),
      'd',
      counter,
      horizon,
      ...this.syntax.declared,
      ...this.variables,
      ...bound,
      ...inVariance,
    ];
    const symbolOf = (node: Node): string[] => {
      const name = offsetOf(node)?.symbol;
      return name?.length === 1 && !usedNames.includes(name) ? [name] : [];
    };
    const indicesOf = (node: Node): readonly Node[] => {
      const use = scriptsOf(node);
      return use && this.variables.has(use.head.name) && !use.head.mark ? use.scripts : [];
    };
    const limitOf = (node: Node): Node[] => {
      if (node.kind === 'member' && node.set.kind === 'integers') return node.set.last ? [node.set.last] : [];
      if (node.kind !== 'reduce' || !node.binder.upper) return [];
      const selects = allNodes(node.body).flatMap(indicesOf);
      const isOverTime = selects.some((index) => offsetOf(index)?.symbol === node.binder.variable.name);
      // A sum to n is over components, unless its index selects iterates.
      return isOverTime || offsetOf(node.binder.upper.value)?.symbol !== 'n' ? [node.binder.upper.value] : [];
    };
    const loopEnds = this.statements.flatMap((statement) =>
      statement.kind === 'range' && bareName(statement.target) === counter ? (statement.last ?? []) : [],
    );
    const inClaims = this.syntax.claims.flatMap((node) => allNodes(node));
    const candidates = [
      loopEnds,
      inClaims.flatMap(indicesOf),
      inClaims.flatMap(limitOf),
      this.ofFormulas.flatMap(limitOf),
    ]
      .map((nodes) => [...new Set(nodes.flatMap(symbolOf))])
      .find((names) => names.length > 0);
    if (candidates?.length !== 1) return {};
    const [free] = candidates;
    const usesCounter = inClaims.some((node) => bareName(node) === counter);
    const isHorizon = usesCounter || this.namesCounter || this.ofMethod.some((node) => bareName(node) === free);
    const hasHorizon = this.given.horizon || this.ofFormulas.some((node) => bareName(node) === horizon);
    return isHorizon ? (hasHorizon ? {} : { horizon: free }) : { counter: free };
  }

  /** The first index is 1 if the method writes `x_{t+1} = ...`, and nothing refers to an earlier value than x_1. */
  firstIndex(): { first?: 1; isGuessed: boolean } {
    const { counter, targets } = this.counting;
    const all = [...targets.values()];
    const hasLoop = this.statements.some((statement) => loopOf(statement, counter));
    // In `x_t = x_{t-1} - ...` the first iteration computes x_1.
    if (!all.some(({ offset = 0 }) => offset > 0) || !this.namesCounter || hasLoop || this.syntax.numbersCoordinates)
      return { isGuessed: false };
    const sequences = new Map(
      all.flatMap(({ name, offset, index }) => (offset === undefined || index ? [] : [[name, offset]])),
    );
    // Next to x_{t+1}, the initial value of `m_t = beta*m_{t-1} + ...` has the index before the first.
    const lag = (name: string): number =>
      Number(
        sequences.get(name) === 0 &&
          offsetsUsed(name, counter, this.statements.flatMap(operandNodes)).some((by) => by < 0),
      );
    const nodes = [...this.ofMethod, ...this.ofFormulas];
    const numbered = nodes.flatMap((node) => {
      const { head, scripts = [] } = scriptsOf(node) ?? {};
      const [, base, digit] = /^(.+)([01])$/.exec(head?.name ?? '') ?? [];
      // x0 is the initial point however the iterations are counted, but whoever writes it counts from 0.
      if (sequences.has(base)) return [{ node, index: Number(digit), isLagged: false }];
      const index = head && sequences.has(head.name) && scripts[0] ? offsetOf(scripts[0]) : undefined;
      const isPower = node.kind === 'power' && !this.counting.hasSuperscripts && index?.offset !== 0;
      return index && !index.symbol && !isPower
        ? [
            {
              node,
              index: index.offset + lag(head!.name),
              isLagged: lag(head!.name) > 0 && head!.name !== DEFAULT_NOTATION.iterate,
            },
          ]
        : [];
    });
    const usesBuiltIn = nodes.some(
      (node) =>
        OF_INITIAL_POINT.includes(bareName(node)!) &&
        ![...this.syntax.declared, ...this.syntax.bounded, ...this.syntax.ofAssumptions].includes(bareName(node)!),
    );
    const atOne = numbered.find(({ index }) => index === 1);
    if (numbered.some(({ index }) => index <= 0)) return { isGuessed: false };
    if (atOne && usesBuiltIn && !all.some(({ start }) => start !== undefined))
      fail(
        atOne.node.span,
        'it is not clear whether this is the initial value or the result of the first iteration',
        'The field notation: { first: 1 } sets the index of the initial value.',
        adding('method', `${counter} >= 1`, 'if it is the initial value'),
        adding('method', `${counter} >= 0`, 'if it is the result'),
      );
    // The m_0 of `m_t = beta*m_{t-1} + ...` may also be the value that the iteration t = 0 uses.
    if (atOne) return { first: 1, isGuessed: numbered.every(({ isLagged }) => isLagged) };
    if (
      usesBuiltIn ||
      (!this.syntax.claims.some((claim) =>
        allNodes(claim).some((node) => sequences.has(scriptsOf(node)?.head.name ?? '')),
      ) &&
        this.syntax.others.length === 0)
    )
      return { isGuessed: false };
    // Whoever writes x+ counts from 0, so a sum from 1 leaves out the initial point.
    const usesMarks = all.some(({ node }) => scriptsOf(node)?.head.mark === '+');
    const starts = usesMarks ? [] : nodes.flatMap((node) => this.firstTermOf(node, sequences));
    if (starts.some((start) => start <= 0)) return { isGuessed: false };
    const isFromOne = starts.length > 0 || (this.dividesByCounter() && !this.syntax.hasValueAtZero);
    return { first: isFromOne ? 1 : undefined, isGuessed: true };
  }

  /** Returns the first index of a sum over iterates, or that of its first iterate if this is smaller. */
  private firstTermOf(node: Node, sequences: ReadonlyMap<string, number>): number[] {
    const lower = node.kind === 'reduce' ? node.binder.lower : undefined;
    const start = lower && offsetOf(lower.value);
    if (node.kind !== 'reduce' || !start || start.symbol) return [];
    const offsets = [...sequences.keys()].flatMap((name) => offsetsUsed(name, node.binder.variable.name, [node.body]));
    return offsets.map((offset) => start.offset + Number(lower!.isStrict) + Math.min(0, offset));
  }

  /** Tests for a step size such as `1/t` or `c/(L*sqrt(t))`, in the method or in a definition without iterates. */
  private dividesByCounter(): boolean {
    const vanishes = (original: Node): boolean => {
      const node = ungrouped(original);
      if (node.kind === 'product')
        return node.factors.some(({ operator, operand }) => operator !== '/' && vanishes(operand));
      if (node.kind === 'call') return node.callee.name === 'sqrt' && vanishes(node.args[0]);
      return bareName(node.kind === 'power' ? node.base : node) === this.counting.counter;
    };
    const steps = this.syntax.others.filter(
      (node) => !allNodes(node).some((part) => part.kind === 'name' && this.variables.has(part.name)),
    );
    const nodes = [...this.ofMethod, ...steps.flatMap((node) => allNodes(node))];
    // A definition by cases may avoid the division.
    const inCases = new Set(nodes.flatMap((node) => (node.kind === 'if' ? allNodes(node) : [])));
    return nodes.some(
      (node) =>
        node.kind === 'product' &&
        !inCases.has(node) &&
        node.factors.some(({ operator, operand }) => operator === '/' && vanishes(operand)),
    );
  }
}
