/**
 * Decides whether a parenthesis after a sequence is its index. The parser reads `a(b)` as a call or a product, so
 * `x(0)` would be x times 0.
 *
 *     x(t+1) = x(t) - α(t)*∇f(x(t))     x_{t+1} = x_{t} - α_{t}*∇f(x_{t})     the method writes its indices so
 *     x_i(t+1), α^2(t)                  x_{i,t+1}, α_{t}^2                    in the same statement
 *     x(0), next to x^{(k)}             x_{0}                                 nobody multiplies by (0)
 *     α(t+1), next to α_t               refused                               α may also be a constant
 *     α(1 - β), next to α_t             a product                             1 - β is no index
 *
 * A variable that has no index anywhere in the text is left to the type checker, which refuses such a parenthesis.
 */

import { FormulaError } from '../../../../common/errors.ts';
import { ASYMPTOTIC } from '../../../../language/check/calls.ts';
import { DEFAULT_NOTATION } from '../../../../language/check/prelude.ts';
import { offsetOf, scriptsOf } from '../../../../language/check/targets.ts';
import { isScalarFunction } from '../../../../language/ir/functions.ts';
import type { StatementNode } from '../../../../language/syntax/ast.ts';
import { allNodes, bareName, type NameNode, type Node, ungrouped } from '../../../../language/syntax/ast.ts';
import { failAsIndexOrFactor, type Span, spanning, spanText } from '../../../../language/syntax/source.ts';
import type { Item } from '../../../../language/syntax/statements.ts';
import type { Rules, TheoremSpec } from '../../fields/theoremSpec.ts';
import { mapChildren } from '../../formulas/nodes.ts';
import { type Entry, linesIn, nodesOf, replacedIn, withTree } from '../entries.ts';
import type { Spelling } from '../rewrite.ts';

/** A name with a parenthesis after it, as in `x_i(t)` and `α^2(t)`. */
interface Application {
  readonly head: NameNode;
  readonly exponent?: Node;
  readonly content: Node;
  readonly span: Span;
}

function applicationsIn(node: Node): Application[] {
  if (node.kind === 'call' && node.args.length === 1)
    return [{ head: node.callee, content: node.args[0], span: node.span }];
  if (node.kind !== 'product') return [];
  return node.factors.slice(1).flatMap(({ operator, operand }, i) => {
    const power = node.factors[i].operand;
    if (operator !== '' || operand.kind !== 'group' || !spanText(operand.span).endsWith(')')) return [];
    if (power.kind !== 'power' || power.base.kind !== 'name' || power.exponent.kind !== 'number') return [];
    const span = spanning(power.span, operand.span);
    return { head: power.base, exponent: power.exponent, content: operand.operand, span };
  });
}

/** Returns the t of a line `x(t+1) = ...` or `x(t) = x(t-1) - ...`. */
function counterInParentheses(method: readonly StatementNode[]): string | undefined {
  const counterOf = (line: StatementNode): string | undefined => {
    const equation = line.kind === 'suppose' && line.condition.kind === 'binary' ? line.condition : undefined;
    if (equation?.operator !== '=' || equation.left.kind !== 'call') return undefined;
    const [target] = applicationsIn(equation.left);
    const index = target && offsetOf(target.content);
    const isEarlier = ({ head, content }: Application): boolean =>
      head.name === target.head.name && offsetOf(content)?.symbol === index?.symbol && offsetOf(content)!.offset < 0;
    if (!index?.symbol) return undefined;
    const isStep = index.offset > 0 || allNodes(equation.right).flatMap(applicationsIn).some(isEarlier);
    return isStep ? index.symbol : undefined;
  };
  return method.map(counterOf).find(Boolean);
}

/** The symbols of a statement that are sequences, and those that count their terms. */
class Sequences {
  private readonly counters: ReadonlySet<string>;
  /** The names that have an iteration as a subscript or a superscript, or the mark of `x+`. */
  private readonly indexed = new Set<string>();
  /** The names that have the counter in parentheses, if the method writes it so. */
  private readonly applied: ReadonlySet<string>;
  /** The symbols that some sequence has in its index, and the horizon. */
  private readonly indices: Set<string>;
  private readonly nodes: readonly Node[];

  /** All nodes but those of the assumptions, in which the letter of the iterate is any point. */
  private readonly ofRun: readonly Node[];

  constructor(
    entries: readonly Entry[],
    { counter, horizon = DEFAULT_NOTATION.horizon }: NonNullable<TheoremSpec<Rules>['notation']>,
  ) {
    const nodes = (this.nodes = nodesOf(entries));
    const method = nodesOf(entries, 'method');
    const written = counterInParentheses(linesIn(entries, 'method'));
    this.ofRun = nodesOf(entries, 'method', 'where', 'record', 'claims');
    const scripts = method.flatMap((node) => scriptsOf(node)?.scripts ?? []).map(offsetOf);
    const shifted = scripts.flatMap((script) => (script?.symbol && script.offset !== 0 ? script.symbol : []));
    const named = [counter ?? [], written ?? [], shifted].flat();
    this.counters = new Set(named.length > 0 ? named : [DEFAULT_NOTATION.counter]);
    for (const node of nodes) {
      const use = scriptsOf(node);
      const isPower = node.kind === 'power' && !method.some((other) => this.isLaterTerm(other, use?.head.name));
      const scripts = isPower ? use?.head.subscripts : use?.scripts;
      if (use && (use.head.mark === '+' || scripts!.some(this.isIteration))) this.indexed.add(use.head.name);
    }
    this.applied = new Set(written ? this.namesWithParentheses(method, written) : []);
    const ofSequences = nodes.flatMap((node) => (node.kind === 'name' && this.indexed.has(node.name) ? node : []));
    const subscripts = ofSequences.flatMap(({ subscripts }) => subscripts.flatMap((index) => allNodes(index)));
    this.indices = new Set([...this.counters, horizon, ...subscripts.flatMap((node) => bareName(node) ?? [])]);
  }

  /** Returns the α of each `α(t)`, and of each `α(t+1)` or `α(t-1)` in the method. */
  private namesWithParentheses(method: readonly Node[], counter: string): string[] {
    const used = this.nodes.flatMap(applicationsIn).filter(({ content }) => bareName(content) === counter);
    const ofMethod = method.flatMap(applicationsIn).filter(({ content }) => this.isIteration(content));
    return [...used, ...ofMethod]
      .map(({ head }) => head.name)
      .filter((name) => !isScalarFunction(name) && !ASYMPTOTIC.has(name));
  }

  private isIteration = (script: Node): boolean => this.counters.has(offsetOf(script)?.symbol ?? '');

  /** Tests for `x^{k+1}`. Without such a term, `β^k` is a power. */
  private isLaterTerm(node: Node, name: string | undefined): boolean {
    if (node.kind !== 'binary' && node.kind !== 'power') return false;
    const power = node.kind === 'binary' ? node.left : node;
    return power.kind === 'power' && scriptsOf(power)?.head.name === name && this.isIteration(power.exponent);
  }

  /** Tests whether a name also stands without an index, as the constant of `α(t) = α/√t` does. */
  private isAlsoConstant(name: string): boolean {
    const heads = new Set<Node>(this.nodes.flatMap(applicationsIn).map(({ head }) => head));
    return this.ofRun.some((node) => bareName(node) === name && !heads.has(node));
  }

  /** Tests for a formula of numbers, as opposed to the point in `f(x(t))`. */
  private isNumber(content: Node): boolean {
    const isPoint = (name: string): boolean => this.applied.has(name) || this.indexed.has(name);
    return allNodes(content).every((node) => node.kind !== 'name' || (!node.mark && !isPoint(node.name)));
  }

  private isFunction(name: string): boolean {
    return this.nodes.some((node) => node.kind === 'derivative' && node.callee.name === name);
  }

  /** @throws {@link FormulaError} if the parenthesis could be an index as well as a factor. */
  isIndex({ head, content, span }: Application): boolean {
    const { name } = head;
    const isTerm = head.mark || head.subscripts.some((index) => this.isIteration(index));
    if (isTerm || !(this.applied.has(name) || this.indexed.has(name))) return false;
    const isSingle = ['name', 'number'].includes(ungrouped(content).kind);
    const symbols = allNodes(content).flatMap((node) => (node.kind === 'name' ? node.name : []));
    const isOfIndices = symbols.every((symbol) => this.indices.has(symbol)) && !allNodes(content).some(isRealFunction);
    if (this.applied.has(name)) {
      if (this.isFunction(name)) return this.isIteration(content);
      const hasCall = allNodes(content).some(({ kind }) => kind === 'call' || kind === 'derivative');
      if (hasCall || !this.isNumber(content)) return false;
      if (isSingle || !this.isAlsoConstant(name)) return true;
    } else if (this.isFunction(name) || head.subscripts.some((index) => offsetOf(index)?.symbol === undefined))
      return false;
    else if (isSingle && symbols.length === 0) return true;
    if (isOfIndices && symbols.length > 0) failAsIndexOrFactor(span, head.span, content.span);
    return false;
  }
}

/** The value of such a call, as in `η²(1 + log T)`, is no whole number. */
const isRealFunction = (node: Node): boolean =>
  node.kind === 'call' && ['log', 'ln', 'exp', 'sqrt'].includes(node.callee.name);

/** Returns `x_{i,t}` for `x_i(t)`, and `α_t^2` for `α^2(t)`. */
function withSubscript({ head, exponent, content, span }: Application, lower: (node: Node) => Node): Node {
  const base = { ...head, subscripts: [...head.subscripts, content].map(lower), span };
  return exponent ? { kind: 'power', base, exponent, span } : base;
}

/** A line `x(t+1) = ...` was parsed as a condition. With its subscript, it is an assignment. */
function asAssignment(item: Item): Item {
  const equation = item.kind === 'suppose' && item.condition.kind === 'binary' ? item.condition : undefined;
  return equation?.operator === '=' && scriptsOf(equation.left)
    ? { kind: 'assign', target: equation.left, value: equation.right, span: equation.span }
    : item;
}

const DESCENT = { assumes: ['smooth(L)'] };

export const parenthesizedIndices: Spelling = {
  example: [
    { ...DESCENT, method: 'x(t+1) = x(t) - a(t)*∇f(x(t))', where: ['a(t) <= 1/L'], claim: 'f(x(t)) <= f(x(0))' },
    { ...DESCENT, method: 'x_{t+1} = x_t - a_t*∇f(x_t)', where: ['a_t <= 1/L'], claim: 'f(x_t) <= f(x_0)' },
  ],
  plan(entries, { method, notation = {} }) {
    if (
      !method ||
      !nodesOf(entries)
        .flatMap(applicationsIn)
        .some(({ content }) => mayBeIndex(content))
    )
      return undefined;
    const sequences = new Sequences(entries, notation);
    const lower = (node: Node): Node => lowered(node) ?? mapChildren(node, lower);
    const lowered = (node: Node): Node | undefined => {
      const indices = applicationsIn(node).filter((application) => sequences.isIndex(application));
      if (indices.length === 0) return undefined;
      if (node.kind !== 'product') return withSubscript(indices[0], lower);
      // The parenthesis of `α^2(t)` is a factor of its own.
      const factors = node.factors.flatMap((factor) => {
        const { operand } = factor;
        const found = indices.find(({ head }) => operand.kind === 'power' && operand.base === head);
        if (indices.some(({ content }) => operand.kind === 'group' && operand.operand === content)) return [];
        return { ...factor, operand: found ? withSubscript(found, lower) : lower(operand) };
      });
      return factors.length === 1 ? factors[0].operand : { ...node, factors };
    };
    return (entry) => {
      const changed = replacedIn(entry, lowered);
      const hasLines = changed.field === 'method' || changed.field === 'where' || changed.field === 'assumes';
      return changed !== entry && hasLines ? withTree(changed, changed.tree.map(asAssignment)) : changed;
    };
  },
};

const mayBeIndex = (content: Node): boolean =>
  allNodes(content).every((node) => node.kind !== 'derivative' && node.kind !== 'bars');
