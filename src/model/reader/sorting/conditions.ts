/**
 * Translates the relations that are neither assumptions nor definitions into conditions, and finds their free symbols.
 * Nothing is solved or simplified here.
 */

import { offsetOf, scriptsOf } from '../../../language/check/targets.ts';
import { isReserved } from '../../../language/ir/symbols.ts';
import {
  allNodes,
  bareName,
  childNodes,
  isCondition,
  type Node,
  nameNode,
  replaceNodes,
  type SetNode,
  ungrouped,
} from '../../../language/syntax/ast.ts';
import { fail, type Span, spanText } from '../../../language/syntax/source.ts';
import type { FreeSymbol, WrittenCondition } from '../fields/theoremSpec.ts';
import { Quantifiers } from '../formulas/quantifiers.ts';
import { comparison, headOf, NUMBER_SETS, numeral, type Relation, sidesOf } from '../formulas/relations.ts';
import { checkNumbers, symbolOf, symbolsIn } from '../formulas/scalars.ts';
import { numberedTerm } from '../methodLines/initialParameters.ts';
import type { Equations, RelationSetting } from './equations.ts';

type Membership = Extract<Relation, { kind: 'member' }>;
type NamedSet = Extract<SetNode, { kind: 'named' }>;

export class Conditions {
  readonly symbols = new Map<string, FreeSymbol>();
  readonly formulas: WrittenCondition[] = [];
  /** The smallest horizon, if a hypothesis such as `T >= 0` repeats or replaces the default 1. */
  leastHorizon?: number;
  private readonly quantifiers: Quantifiers;
  private readonly relations: readonly Relation[];
  private readonly equations: Equations;
  private readonly setting: RelationSetting;

  constructor(relations: readonly Relation[], equations: Equations, setting: RelationSetting) {
    this.relations = relations;
    this.equations = equations;
    this.setting = setting;
    this.quantifiers = new Quantifiers(relations, equations, setting);
    for (const relation of relations)
      if (!equations.absorbs(relation) && !this.quantifiers.absorbs(relation))
        for (const node of this.translate(relation)) this.add(node, relation);
    for (const relation of relations) this.expectUnambiguous(relation);
  }

  declare(name: string, details: Partial<FreeSymbol> = {}): void {
    this.symbols.set(name, { ...this.symbols.get(name), ...details, name });
  }

  /** Returns the conditions of a relation. They are none only if it gives the sort of a symbol, or is always true. */
  private translate(relation: Relation): Node[] {
    const { left, span } = relation;
    switch (relation.kind) {
      case 'inequality':
        return this.inequality(left, relation.right, relation.isStrict, span);
      case 'equation':
        return [comparison('=', left, relation.right, span)];
      case 'member':
        return this.membership(relation);
      case 'draw':
        return fail(left.span, 'this cannot be drawn at random');
      case 'other':
        return isCondition(left)
          ? [left]
          : fail(
              span,
              'this is neither a definition nor a condition',
              'Write numerals without commas, and each limit on its own.',
            );
    }
  }

  private inequality(lesser: Node, greater: Node, isStrict: boolean, span: Span): Node[] {
    if (isInfinity(greater)) return this.withSort(lesser, {});
    if (lesser.kind === 'negate' && isInfinity(lesser.operand) && !this.setting.isConstant(symbolOf(greater)!))
      return this.withSort(greater, { isSigned: true });
    const limit = offsetOf(lesser);
    const { notation, isKnown } = this.setting;
    // A horizon with a declared range has no default to replace.
    const isOfHorizon = notation && bareName(greater) === notation.horizon && !isKnown(notation.horizon);
    if (isOfHorizon && limit && !limit.symbol && limit.offset + Number(isStrict) <= 1) {
      this.leastHorizon = Math.max(this.leastHorizon ?? 0, limit.offset + Number(isStrict));
      return [];
    }
    return [comparison(isStrict ? '<' : '<=', lesser, greater, span)];
  }

  private withSort(element: Node, details: Partial<FreeSymbol>): Node[] {
    for (const symbol of this.freeSymbolsIn(element)) this.declare(symbol.name, { ...symbol, ...details });
    return [];
  }

  private membership(relation: Membership): Node[] {
    const { left, set, span } = relation;
    if (set.kind === 'integers') return this.integers(relation, set.first, set.last);
    const { notation, usedByMethod } = this.setting;
    if (notation && headOf(left) === (set.isDomain ? notation.objective : this.equations.iterate))
      return dimensionOf(set, span);
    if (set.isDomain) return [];
    const isOfNumbers = NUMBER_SETS.includes(set.name);
    const parameter = this.equations.parameterOf(left);
    if (notation && parameter && set.sizes.length > 0 && usedByMethod.has(parameter.name))
      fail(
        span,
        'a parameter of a method must be a number',
        'To start a vector anywhere, add a line such as "any u0" to the method.',
      );
    // The space and the feasible set contain points. `expectUnambiguous` rejects a number in them.
    if (notation && (!isOfNumbers || set.sizes.length > 0)) return [];
    if (!isOfNumbers) rejectSet(set, span);
    if (set.name === 'Naturals') return this.integers(relation, numeral(1, span));
    if (parameter && set.sizes.length > 0) this.declareArray(parameter.name, set.sizes);
    if (set.name === 'Reals')
      return this.inequality({ kind: 'negate', operand: nameNode('Infinity', span), span }, left, true, span);
    return this.inequality(numeral(0, span), entryOf(left, set.sizes.length), set.name === 'PositiveReals', span);
  }

  private declareArray(name: string, sizes: readonly Node[]): void {
    this.declare(name, { isSigned: true, sizes: sizes.map((size) => bareName(size) ?? spanText(size.span)) });
    for (const size of sizes.flatMap((node) => bareName(node) ?? []))
      if (this.equations.isFree(size)) this.declare(size, { isInteger: true });
  }

  private integers(relation: Membership, first: Node, last?: Node): Node[] {
    const { left, span } = relation;
    if (first.kind === 'negate') fail(first.span, 'a range of integers cannot start below 0', 'Shift the parameter.');
    const limits = [
      ...this.inequality(first, left, false, span),
      ...(last ? this.inequality(left, last, false, span) : []),
    ];
    if (this.equations.isTime(left) || this.setting.counts?.includes(bareName(left) ?? '')) return limits;
    const parameter = this.equations.parameterOf(left);
    const isEveryTerm = (time: Node): boolean =>
      bareName(time) === this.setting.notation?.counter && !this.quantifiers.iterationsOf(left, relation)?.length;
    if (parameter && !this.isTermOfSequence(left) && (!parameter.time || isEveryTerm(parameter.time))) {
      this.declare(parameter.name, { isInteger: true });
      return limits;
    }
    const floor: Node = { kind: 'call', callee: nameNode('floor', span), args: [left], isTight: true, span };
    return [...limits, comparison('=', floor, left, span)];
  }

  private add(condition: Node, relation: Relation): void {
    for (const symbol of this.introducedBy(condition)) this.declare(symbol.name, symbol);
    if (this.setting.notation) {
      this.formulas.push({ node: condition, forAllIterations: this.quantifiers.iterationsOf(condition, relation) });
      return;
    }
    const matrix = childNodes(condition)
      .map(bareName)
      .find((name) => name && this.equations.sizesOf(name)?.length === 2);
    if (matrix && relation.kind === 'inequality')
      fail(
        condition.span,
        `it is not clear whether this limits the entries of ${matrix} or its eigenvalues`,
        `Write ${matrix}_{i,j} for the entries, or define a positive semidefinite matrix as B'*B. A claim A ⪯ C is lambdaMax(A - C) <= 0.`,
      );
    this.formulas.push({ node: this.quantifiers.overEntries(condition, relation) });
  }

  /** `eta <= 1/L` introduces only eta, so that a missing assumption with the constant L is noticed. */
  private introducedBy(condition: Node): FreeSymbol[] {
    const sides = childNodes(condition).map(ungrouped);
    if (sides.some(isCondition)) return sides.flatMap((side) => this.introducedBy(side));
    const bare = sides.filter((side) => this.equations.parameterOf(side));
    return (bare.length > 0 ? bare : sides).flatMap((side) => this.freeSymbolsIn(side));
  }

  private freeSymbolsIn(side: Node): FreeSymbol[] {
    const { equations, setting } = this;
    if (this.isTermOfSequence(side)) return [];
    if (this.isOwnStart(side)) return [{ name: 'x0', isSigned: true }];
    const parameter = equations.parameterOf(side);
    if (parameter) return [{ name: parameter.name, ...(parameter.time && { isSequence: true }) }];
    const sequences = allNodes(side).filter((part) => this.isNumberOfMethod(part) && equations.parameterOf(part)?.time);
    const ofConstants = replaceNodes(side, (part) => {
      const isTerm = part.kind === 'name' && part.subscripts.some((index) => equations.isTime(index));
      if (isTerm || this.isTermOfSequence(part) || equations.isEntry(part)) return numeral(1, part.span);
      // Elsewhere |x| may be the norm of a vector.
      const isAbsolute = part.kind === 'bars' && allNodes(part).some((inner) => this.isNumberOfMethod(inner));
      return isAbsolute && sequences.length === 0 ? part.operand : undefined;
    });
    const names = checkNumbers(ofConstants, setting.isFunction) ? symbolsIn(ofConstants) : [];
    // The phi of phi(x) may be a function, so it is a number only if it is also used as a number.
    const operands = allNodes(ofConstants).map(symbolOf);
    const numbers = names.filter((name) => operands.includes(name) || equations.isNeededBy(setting.usedByMethod, name));
    const isBuiltIn = (name: string): boolean =>
      setting.notation !== undefined && (isReserved(name) || name === 'kappa');
    return [
      ...sequences.flatMap((term) => this.freeSymbolsIn(term)),
      ...numbers.filter((name) => equations.isFree(name) && !isBuiltIn(name)).map((name) => ({ name })),
    ];
  }

  private isNumberOfMethod(node: Node): boolean {
    const name = this.equations.parameterOf(node)?.name;
    return name !== undefined && this.equations.isNeededBy(this.setting.usedByMethod, name);
  }

  /** With the author's own function, the initial point is a parameter. */
  private isOwnStart(node: Node): boolean {
    const { notation, hasOptimum } = this.setting;
    const term = numberedTerm(node);
    return !hasOptimum && term !== undefined && term.name === this.equations.iterate && term.index === notation?.first;
  }

  /** Tests for the η_1 of a sequence η_t, unless η_1 is a constant in the formula of the sequence. */
  private isTermOfSequence(node: Node): boolean {
    const { equations } = this;
    if (node.kind !== 'name' || node.subscripts[0]?.kind !== 'number' || this.setting.variables.has(node.name))
      return false;
    const isTimed = (part: Node): boolean =>
      headOf(part) === node.name && !!scriptsOf(part)?.scripts.some((index) => equations.isTime(index));
    const label = symbolOf(node)!;
    const isConstant =
      !equations.isFree(label) || [...equations.uses.values()].some((symbols) => symbols.includes(label));
    const parts = this.relations.flatMap(sidesOf).flatMap((side) => allNodes(side));
    return !isConstant && !equations.constant.has(node.name) && parts.some(isTimed);
  }

  /** Rejects what can only be recognized when all free symbols are known. */
  private expectUnambiguous(relation: Relation): void {
    const { left, span } = relation;
    if (relation.kind !== 'member' || relation.set.kind !== 'named' || !this.setting.notation) return;
    const { set } = relation;
    if (set.isDomain || (NUMBER_SETS.includes(set.name) && set.sizes.length === 0)) return;
    const isNumber = (part: Node): boolean =>
      this.symbols.has(headOf(part)!) ||
      this.setting.isKnown(headOf(part)!) ||
      this.equations.isTime(part) ||
      this.isNumberOfMethod(part);
    const isOfNumbers = (part: Node): boolean =>
      part.kind === 'name' ? isNumber(part) : childNodes(part).every(isOfNumbers);
    const isFormulaInSet = set.name !== 'Reals' && !scriptsOf(left);
    if (isOfNumbers(left) || isFormulaInSet) rejectSet(set, span);
  }
}

const isInfinity = (node: Node): boolean => bareName(node) === 'Infinity' || bareName(node) === 'inf';

const rejectSet = ({ name }: NamedSet, span: Span): never =>
  fail(span, `the set ${name} is not supported here`, 'Write ℝ, ℝ^d, ℝ_+^d, ℕ or an interval.');

/** Returns A_{i,j} for a matrix A. A vector is compared entry by entry anyway. */
function entryOf(array: Node, rank: number): Node {
  if (rank < 2 || array.kind !== 'name') return array;
  return {
    ...array,
    subscripts: Array.from({ length: rank }, (_, axis) => nameNode(`i${"'".repeat(axis + 1)}`, array.span)),
  };
}

/** The points of `x ∈ ℝ^2` have two coordinates. A symbol such as the n of ℝ^n is any dimension. */
function dimensionOf({ name, sizes }: NamedSet, span: Span): Node[] {
  if (sizes.length > 1) fail(span, 'the iterate cannot be a matrix', 'Write it as a vector in ℝ^d.');
  if (name !== 'Reals' && NUMBER_SETS.includes(name))
    fail(span, 'the points cannot be confined to this set', 'Write ℝ or ℝ^d.');
  const [size = numeral(1, span)] = sizes;
  return name === 'Reals' && size.kind === 'number' ? [comparison('=', nameNode('d', span), size, span)] : [];
}
