/**
 * Turns a rule that treats all coordinates alike into a rule of vectors, which has worst cases and proofs.
 *
 *     v_{k+1,i} = v_{k,i} + (∇_i f(x_k))^2                        v_{k+1} = v_k + (∇f(x_k))^2
 *     x_{k+1,i} = x_{k,i} - eta*∇_i f(x_k)/sqrt(v_{k+1,i})        x_{k+1} = x_k - eta*∇f(x_k)/sqrt(v_{k+1})
 *
 * Products, quotients, powers and functions of vectors are entrywise, so it is enough to remove the index. That is
 * valid only if the index does nothing but select an entry. Any other use leaves the whole statement as it is: a step
 * size eta/i, a sample ξ_{k,i}, a case distinction, or the ∇f(x_{k,i}) of a worker.
 */

import { isOracleName } from '../../../../language/check/calls.ts';
import { GRADIENT_NAMES } from '../../../../language/check/samples.ts';
import {
  flattened,
  nodesOfStatement,
  operandNodes,
  scriptsOf,
  targetNodes,
} from '../../../../language/check/targets.ts';
import { isScalarFunction } from '../../../../language/ir/functions.ts';
import {
  allNodes,
  bareName,
  childNodes,
  isGradientEntry,
  type NameNode,
  type Node,
  type NodeOf,
  type StatementNode,
} from '../../../../language/syntax/ast.ts';
import { isFreeIn } from '../../../../language/syntax/extent.ts';
import type { Item } from '../../../../language/syntax/statements.ts';
import { withoutQuantifiers } from '../../../../language/syntax/statements.ts';
import { callNode, fixedIndex, isProjectionCall, mapChildren, namesIn } from '../../formulas/nodes.ts';
import { headOf } from '../../formulas/relations.ts';
import { type Entry, linesIn, nodesOf, withTree } from '../entries.ts';
import type { Rewrite } from '../rewrite.ts';

class NotEntrywise extends Error {}

function giveUp(): never {
  throw new NotEntrywise();
}

type Assignment = Extract<StatementNode, { kind: 'assign' }>;

class Lowering {
  private readonly index: string;
  /** The names whose entries the index may select. */
  private readonly vectors: ReadonlySet<string>;
  private readonly functions: readonly string[];
  readonly lines: readonly Assignment[];

  constructor(entries: readonly Entry[], index: string) {
    this.index = index;
    const all = linesIn(entries, 'method', 'where', 'record');
    this.lines = all.filter(this.isOfEntry);
    const sequences = all.flatMap(targetNodes).filter((target) => isFreeIn('k', target));
    const targets = [...this.lines.map(({ target }) => target), ...sequences];
    this.vectors = new Set([...targets.map((target) => headOf(target)!), ...GRADIENT_NAMES]);
    this.functions = all.flatMap((line) => {
      const left = line.kind === 'suppose' && line.condition.kind === 'binary' ? line.condition.left : undefined;
      return left?.kind === 'call' ? left.callee.name : [];
    });
  }

  hasIndex = (node: Node): boolean => node.kind === 'name' && node.subscripts.map(bareName).includes(this.index);

  isOfEntry = (line: Item): line is Assignment =>
    line.kind === 'assign' && this.hasIndex(scriptsOf(line.target)?.head ?? line.target);

  /** Tests for `i = 1..d` and `∀ i`. */
  isRange = (item: Item): boolean => {
    if (item.kind === 'quantifier') return item.domain ? this.isRange(item.domain) : item.symbols.join() === this.index;
    const isFromOne = item.kind === 'range' && item.first.kind === 'number' && item.first.digits === '1';
    return isFromOne && bareName(item.target) === this.index && bareName(item.last) === 'd';
  };

  /** Returns the gradient of `∇_i f(x)` and `∇f(x)[i]`. */
  gradientOf = (node: Node): Node | undefined => {
    if (node.kind === 'derivative')
      return bareName(node.subscript) === this.index ? { ...node, subscript: undefined } : undefined;
    return node.kind === 'call' && isGradientEntry(node) && bareName(node.args[1]) === this.index
      ? node.args[0]
      : undefined;
  };

  private isShared = (node: Node): boolean => !isFreeIn(this.index, node);

  /** Returns the vector whose entries a formula computes, or the formula itself if it is the same for all entries. */
  private vectorOf = (node: Node): Node => {
    const { isShared } = this;
    if (isShared(node)) return this.isNumber(node) ? node : giveUp();
    const gradient = this.gradientOf(node);
    if (gradient)
      return isShared(gradient) && gradient.kind === 'derivative' && gradient.order === 1 ? gradient : giveUp();
    switch (node.kind) {
      case 'name': {
        const subscripts = node.subscripts.filter((script) => bareName(script) !== this.index);
        const isEntry = this.vectors.has(node.name) && subscripts.length === node.subscripts.length - 1;
        return isEntry && subscripts.length <= 1 && subscripts.every(isShared) ? { ...node, subscripts } : giveUp();
      }
      case 'bars':
        return node.subscript ? giveUp() : callNode('abs', [this.vectorOf(node.operand)], node.span);
      case 'call':
        return this.vectorOfCall(node);
      case 'product':
        return this.vectorOfProduct(node);
      case 'power':
        return isShared(node.exponent) ? { ...node, base: this.vectorOf(node.base) } : giveUp();
      case 'binary':
        return node.operator === '+' || node.operator === '-' ? mapChildren(node, this.vectorOf) : giveUp();
      case 'negate':
      case 'group':
        return mapChildren(node, this.vectorOf);
      default:
        return giveUp();
    }
  };

  private vectorOfCall(node: NodeOf<'call'>): Node {
    const { callee, args, span } = node;
    const isOwn = this.functions.includes(callee.name);
    if (isScalarFunction(callee.name) && !isOwn) return { ...node, args: args.map(this.vectorOf) };
    const isOracle = isOwn || ['f', 'P'].includes(callee.name) || isOracleName(callee.name) || isProjectionCall(node);
    if (isOracle || args.length !== 1) return giveUp();
    if (this.isShared(callee)) return { ...node, args: [this.vectorOf(args[0])] };
    const factor = { operator: '*', operand: { kind: 'group', operand: args[0], span } } as const;
    return this.vectorOf({ kind: 'product', factors: [{ operator: '', operand: callee }, factor], span });
  }

  /** Two vectors side by side could be an inner product, so they get a `*`. */
  private vectorOfProduct(node: NodeOf<'product'>): Node {
    const factors = node.factors.map(({ operator, operand }, i) => {
      const before = node.factors.slice(0, i);
      const isSecond =
        operator === '' && !this.isShared(operand) && before.some((other) => !this.isShared(other.operand));
      if (operator === 'mod' || (isSecond && before.some((other) => other.operator === '/'))) giveUp();
      return { operator: isSecond || operator === '·' ? ('*' as const) : operator, operand: this.vectorOf(operand) };
    });
    return { ...node, factors };
  }

  /** Tests that no whole vector stands outside a norm, an inner product or the argument of the objective. */
  private isNumber(node: Node): boolean {
    if (node.kind === 'bars' || node.kind === 'inner' || (node.kind === 'call' && node.callee.name === 'f'))
      return true;
    if (node.kind === 'derivative') return false;
    if (node.kind !== 'name') return childNodes(node).every((child) => this.isNumber(child));
    return !GRADIENT_NAMES.includes(node.name) && !this.lines.some(({ target }) => headOf(target) === node.name);
  }

  lowered = (item: Item): Item[] => {
    if (this.isRange(item)) return [];
    if (this.isOfEntry(item))
      return [{ ...item, target: this.vectorOf(item.target), value: this.vectorOf(item.value) }];
    const roots = flattened(withoutQuantifiers([item])).flatMap((line) =>
      [line.kind === 'range' ? line.target : targetNodes(line), operandNodes(line)].flat(),
    );
    return roots.every(this.isShared) ? [item] : giveUp();
  };

  /** Without its index, a family that only numbers define would be one number, and have another norm. */
  expectVectors(): void {
    const found = new Set<string | undefined>(['x']);
    const names = this.lines.map(({ target }) => headOf(target));
    const isOfVector = (node: Node): boolean =>
      this.gradientOf(node) !== undefined ||
      (this.hasIndex(node) && (found.has(headOf(node)) || !names.includes(headOf(node))));
    for (const _ of this.lines)
      for (const { target, value } of this.lines) if (allNodes(value).some(isOfVector)) found.add(headOf(target));
    if (!names.every((name) => found.has(name))) giveUp();
  }
}

const SIGN = { assumes: ['smooth(L)'], where: ['eta > 0'], claim: 'f(w_{t+1}) <= f(w_t) + L*d*eta^2/2' };

export const coordinates: Rewrite = {
  example: [
    { ...SIGN, method: 'w_{t+1,i} = w_{t,i} - eta*sign(∇_i f(w_t)), i = 1..d' },
    { ...SIGN, method: 'w_{t+1} = w_t - eta*sign(∇f(w_t))' },
  ],
  plan(entries) {
    const method = linesIn(entries, 'method');
    const heads = method.flatMap((line) => (line.kind === 'assign' ? (scriptsOf(line.target)?.head ?? []) : []));
    const symbols = heads.flatMap(({ subscripts }) => subscripts.flatMap((script) => bareName(script) ?? []));
    const [index, another] = new Set(symbols.filter((name) => name !== 'k'));
    if (!index || another) return undefined;
    const lowering = new Lowering(entries, index);
    const families = lowering.lines.map(({ target }) => headOf(target));

    // The index is a coordinate if it selects a partial derivative, ends at d, or if a family is used as a whole.
    const isWhole = (node: Node): boolean =>
      families.includes(headOf(node)) && scriptsOf(node)?.scripts.length === 1 && !isFreeIn(index, node);
    const isCoordinate =
      lowering.lines.flatMap(nodesOfStatement).some(lowering.gradientOf) ||
      method.some(lowering.isRange) ||
      nodesOf(entries).some((node) => isWhole(node) && fixedIndex(scriptsOf(node)!.scripts[0]) === undefined);
    const targets = linesIn(entries, 'method', 'where', 'record').flatMap(targetNodes);
    // Only a system can set the initial point.
    const setsStart = lowering.lines.some(
      ({ target }) =>
        headOf(target) === 'x' && scriptsOf(target)!.scripts.some((script) => fixedIndex(script) !== undefined),
    );
    if (!isCoordinate || setsStart) return undefined;
    if (targets.some((target) => isWhole(target) && isFreeIn('k', target))) return undefined;

    // Outside its own lines, an update rule has entries only as x_{k,j}, with an index that a sum binds.
    const others = linesIn(entries)
      .filter((line) => !lowering.isOfEntry(line))
      .flatMap(nodesOfStatement);
    const bound = nodesOf(entries).flatMap((node) => (node.kind === 'reduce' ? node.binder.variable.name : []));
    const isLast = heads.filter(lowering.hasIndex).every(({ subscripts }) => bareName(subscripts[1]) === index);
    const isUnclear = ({ name, subscripts }: NameNode): boolean =>
      families.includes(name) &&
      (isLast
        ? subscripts.length > 1 && !bound.includes(bareName(subscripts[1])!)
        : subscripts.length > 1 || bound.includes(bareName(subscripts[0])!));
    const claims = linesIn(entries, 'claims').flatMap(operandNodes);
    const uses = [
      ...namesIn(others),
      ...namesIn(lowering.lines.flatMap(nodesOfStatement)).filter((use) => !lowering.hasIndex(use)),
    ];
    if (uses.some(isUnclear) || claims.some((claim) => isFreeIn(index, claim))) return undefined;

    const change = (entry: Entry): Entry => {
      const isOfLines = entry.lines.some(lowering.isOfEntry);
      if (entry.field === 'record' && isOfLines) giveUp();
      if (entry.field !== 'method' && entry.field !== 'where') return entry;
      const isLowered = entry.field === 'method' || isOfLines || entry.tree.every(lowering.isRange);
      return isLowered ? withTree(entry, entry.tree.flatMap(lowering.lowered)) : entry;
    };
    try {
      lowering.expectVectors();
      for (const entry of entries) change(entry);
    } catch (error) {
      if (error instanceof NotEntrywise) return undefined;
      throw error;
    }
    return change;
  },
};
