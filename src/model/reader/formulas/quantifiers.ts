/** Keeps a quantifier such as `∀ k >= 3` with the formulas in the same entry of `where`. */

import { maxOf, minOf } from '../../../common/arrays.ts';
import { offsetOf, offsetsUsed, scriptsOf } from '../../../language/check/targets.ts';
import type { Notation } from '../../../language/ir/nodes.ts';
import { allNodes, type Binder, bareName, type Node, nameNode } from '../../../language/syntax/ast.ts';
import { fail } from '../../../language/syntax/source.ts';
import type { Equations, RelationSetting } from '../sorting/equations.ts';
import { comparison, headOf, numeral, type Relation, sidesOf } from './relations.ts';

type Limits = Pick<Binder, 'lower' | 'upper'>;

export class Quantifiers {
  private readonly relations: readonly Relation[];
  private readonly equations: Equations;
  private readonly setting: RelationSetting;

  constructor(relations: readonly Relation[], equations: Equations, setting: RelationSetting) {
    this.relations = relations;
    this.equations = equations;
    this.setting = setting;
  }

  /**
   * Tests whether a relation is the quantifier of other formulas, and so no hypothesis of its own.
   *
   * @throws {@link FormulaError} if it leaves some terms of a sequence in the method undefined, or its scope is
   *   unclear.
   */
  absorbs(relation: Relation): boolean {
    const index = this.indexOf(relation);
    if (index === undefined) {
      this.expectNoBoundNumber(relation);
      return false;
    }
    const isOwnIndex = this.equations.indices.has(index);
    const scope = isOwnIndex ? this.relations : this.entryOf(relation);
    const formulas = scope.filter((other) => !this.indexOf(other) && this.isBound(index, sidesOf(other), other));
    const definitions = formulas.filter((other) => this.equations.absorbs(other));
    const hasConditions = definitions.length < formulas.length;
    if (!this.setting.notation) return hasConditions;
    if (formulas.length === 0) return false;
    const partial = definitions.filter((definition) => !this.definesAllTerms(definition, relation, index));
    const neededBy = (symbols: ReadonlySet<string>): string | undefined =>
      partial.map(({ left }) => headOf(left)!).find((name) => this.equations.isNeededBy(symbols, name));
    const name = neededBy(this.setting.usedByMethod);
    if (name)
      fail(
        relation.span,
        `the method needs ${name} in every iteration, but this defines only some of its terms`,
        'Define the first terms too, or use cases, as in "a_k = 1 if k < 5 else 2". To restrict the claim instead, put this condition after the claim.',
      );
    for (const definition of partial) this.expectDefinedTerms(definition, limitsOf(relation, index)?.lower);
    // A claim that uses the sequence is about the iterations in which it is defined.
    return (
      isOwnIndex ||
      !neededBy(this.setting.usedByClaims) ||
      partial.every((definition) => this.isUsedWithinRange(definition, relation))
    );
  }

  /**
   * Tests for a claim that has only V_{k+1}, next to `V_k = ..., k >= 1`. That range leaves out none of its iterations.
   *
   * @throws {@link FormulaError} if it leaves out some, which are not those of the range.
   */
  private isUsedWithinRange(definition: Relation, range: Relation): boolean {
    const { counter, first } = this.setting.notation!;
    const name = headOf(definition.left)!;
    const formulas = [
      ...this.setting.claims,
      ...this.relations.filter((other) => other !== definition).flatMap(sidesOf),
    ];
    const ahead = minOf(offsetsUsed(name, counter, formulas)) - offsetsUsed(name, counter, [definition.left])[0];
    if (!(ahead > 0 && ahead < Infinity)) return false;
    const { lower, upper } = limitsOf(range, counter) ?? {};
    if (lower && !upper && firstIndex(lower) - ahead <= first) return true;
    return fail(
      range.span,
      `the claim uses ${name} in other iterations than this range has`,
      'Define all its terms, and put the range after the claim.',
    );
  }

  /** 1 if a claim has x_{T+1}, and so needs the iteration T. */
  private get beyondHorizon(): number {
    const { claims, variables, notation } = this.setting;
    return Math.max(0, maxOf([...variables].flatMap((name) => offsetsUsed(name, notation!.horizon, claims))));
  }

  /** Returns the conditions on k under which a condition is assumed, or undefined if it is not about all iterations. */
  iterationsOf(condition: Node, relation: Relation): Node[] | undefined {
    const { counter } = this.setting.notation!;
    if (this.indexOf(relation) || !this.isBound(counter, [condition], relation)) return undefined;
    const isInClaim = allNodes(condition).some(
      (part) => hasIndex(part, counter) && this.equations.isNeededBy(this.setting.usedByClaims, headOf(part)!),
    );
    return this.quantifiersOf(relation, counter).flatMap((quantifier) => {
      const limits = limitsOf(quantifier, counter);
      if (!limits) return asCondition(quantifier);
      const { lower, upper } = limits;
      const k = nameNode(counter, quantifier.span);
      const isFromStart = !lower || firstIndex(lower) <= this.setting.notation!.first;
      const isToEnd = !upper || reachesEnd(this.setting.notation!, upper, Number(isInClaim) + this.beyondHorizon);
      return [
        ...(isFromStart ? [] : [comparison(lower.isStrict ? '>' : '>=', k, lower.value, k.span)]),
        ...(isToEnd ? [] : [comparison(upper.isStrict ? '<' : '<=', k, upper.value, k.span)]),
      ];
    });
  }

  /** Turns the `x_i >= 0` of a theorem about data into `all_i x_i >= 0`. */
  overEntries(condition: Node, relation: Relation): Node {
    const { span } = condition;
    const parts = allNodes(condition);
    const bound = parts.flatMap((part) => (part.kind === 'reduce' ? part.binder.variable.name : []));
    const subscripts = parts.flatMap((part) =>
      part.kind === 'name' && this.equations.isEntry(part) ? part.subscripts : [],
    );
    const isDeclared = (name: string): boolean =>
      !this.equations.isFree(name) ||
      this.relations.some((other) => declaredIn(other).includes(name) && !this.absorbs(other));
    const indices = [...new Set(subscripts.flatMap((index) => offsetOf(index)?.symbol ?? []))];
    return indices
      .filter((name) => !bound.includes(name) && !isDeclared(name))
      .reduceRight<Node>((body, name) => {
        const binder = { variable: nameNode(name, span), ...this.rangeOf(relation, name) };
        return { kind: 'reduce', operator: 'all', binder, body: { kind: 'group', operand: body, span }, span };
      }, condition);
  }

  private rangeOf(relation: Relation, index: string): Limits {
    return this.quantifiersOf(relation, index).reduce<Limits>((range, quantifier) => {
      const limits = limitsOf(quantifier, index);
      if (!limits || (limits.lower && range.lower) || (limits.upper && range.upper))
        fail(
          quantifier.span,
          `this range of ${index} is not supported`,
          'A range has one lower and one upper limit, as in i = 1..n.',
        );
      return { lower: range.lower ?? limits.lower, upper: range.upper ?? limits.upper };
    }, {});
  }

  private entryOf({ span }: Relation): Relation[] {
    return this.relations.filter((other) => other.span.source.text === span.source.text);
  }

  private quantifiersOf(relation: Relation, index: string): Relation[] {
    return this.entryOf(relation).filter((other) => this.indexOf(other) === index);
  }

  /** Returns the index whose range a relation gives. */
  private indexOf(relation: Relation): string | undefined {
    const { notation } = this.setting;
    const parts = sidesOf(relation).flatMap((side) => allNodes(side));
    const isIndex = (name: string): boolean =>
      notation
        ? name === notation.counter || this.equations.indices.has(name)
        : this.entryOf(relation).some((other) => this.isBound(name, sidesOf(other)));
    const isMarked = relation.isQuantifier || (relation.kind === 'member' && relation.set.kind === 'integers');
    if (this.equations.absorbs(relation) || (!notation && !isMarked)) return undefined;
    const names = relation.isQuantifier ? parts.flatMap((part) => bareName(part) ?? []) : declaredIn(relation);
    return names.find((name) => isIndex(name) && !parts.some((part) => hasIndex(part, name)));
  }

  /** Tests whether some formulas have an index as a subscript, or have it at all next to a ∀ on it. */
  private isBound(index: string, formulas: readonly Node[], relation?: Relation): boolean {
    const isExplicit = relation?.quantified?.includes(index);
    return formulas
      .flatMap((formula) => allNodes(formula))
      .some(
        (part) =>
          hasIndex(part, index) || this.equations.hasTimeAbove(part) || (isExplicit && bareName(part) === index),
      );
  }

  /** Rejects a_0, a_{k-1} and a sum from 0 in a claim, if a_k is defined only from a later iteration on. */
  private expectDefinedTerms({ left }: Relation, lower: Limits['lower']): void {
    if (!lower) return;
    const nodes = this.setting.claims.flatMap((claim) => allNodes(claim));
    const binders = nodes.flatMap((node) => (node.kind === 'reduce' ? node.binder : []));
    const shift = scriptsOf(left)?.scripts.map(offsetOf).at(-1)?.offset ?? 0;
    const isDefined = (script: Node): boolean => {
      const { symbol, offset = -Infinity } = offsetOf(script) ?? {};
      const starts = binders
        .filter(({ variable }) => variable.name === symbol)
        .map((binder) => (binder.lower ? (offsetOf(binder.lower.value)?.offset ?? 0) : 0));
      if (symbol && starts.length === 0) return offset >= shift;
      return (symbol ? minOf(starts) : 0) + offset >= firstIndex(lower) + shift;
    };
    const term = nodes.find(
      (node) => node.kind === 'name' && node.name === headOf(left) && !node.subscripts.slice(-1).every(isDefined),
    );
    if (term)
      fail(
        term.span,
        'this term is outside the range in which the sequence is defined',
        'Define the earlier terms too.',
      );
  }

  /**
   * Tests whether an equation in a range of iterations, with the equations of single terms, defines a whole sequence.
   */
  private definesAllTerms({ left }: Relation, quantifier: Relation, index: string): boolean {
    const limits = limitsOf(quantifier, index);
    if (!limits) return false;
    const timeOf = (term: Node) => scriptsOf(term)?.scripts.map(offsetOf).at(-1);
    const offset = timeOf(left)?.offset ?? 0;
    const singleTerms = this.relations
      .filter((other) => other.kind === 'equation' && headOf(other.left) === headOf(left))
      .flatMap((other) => timeOf(other.left) ?? [])
      .flatMap((time) => (time.symbol ? [] : time.offset));
    // The method gives a recurrence its initial value.
    let firstMissing = this.setting.notation!.first + Math.max(0, offset);
    while (singleTerms.includes(firstMissing)) firstMissing++;
    const isFromStart = !limits.lower || firstIndex(limits.lower) + offset <= firstMissing;
    return (
      isFromStart && (!limits.upper || reachesEnd(this.setting.notation!, limits.upper, this.beyondHorizon - offset))
    );
  }

  /** `a <= ε, ∀ ε > 0` may mean a <= 0, or may introduce ε for the whole theorem. */
  private expectNoBoundNumber(relation: Relation): void {
    const isOfPoints = relation.kind === 'member' && relation.set.kind === 'named';
    const names =
      relation.isQuantifier && !isOfPoints ? declaredIn(relation).filter((name) => this.equations.isFree(name)) : [];
    const earlier = this.entryOf(relation).filter(
      (other) => other.span.from < relation.span.from && !other.isQuantifier && !this.equations.absorbs(other),
    );
    const name = names.find((symbol) => earlier.some((other) => this.isBound(symbol, sidesOf(other), other)));
    if (name)
      fail(
        relation.span,
        `a condition cannot be assumed for all values of ${name}`,
        `If ${name} is a parameter of the whole theorem, leave out the quantifier.`,
      );
  }
}

const hasIndex = (node: Node, index: string): boolean =>
  node.kind === 'name' && node.subscripts.some((script) => allNodes(script).some((part) => bareName(part) === index));

/** Returns the symbols that are alone on one side of a relation, and the sizes of its set. */
function declaredIn(relation: Relation): string[] {
  const sizes = relation.kind === 'member' && relation.set.kind === 'named' ? relation.set.sizes : [];
  return [relation.left, ...('right' in relation ? [relation.right] : sizes)].flatMap((node) => bareName(node) ?? []);
}

/** Returns the first index that a lower limit allows, or infinity if it is not a numeral. */
function firstIndex({ value, isStrict }: NonNullable<Limits['lower']>): number {
  const index = offsetOf(value);
  return index && !index.symbol ? index.offset + Number(isStrict) : Infinity;
}

function limitsOf(relation: Relation, index: string): Limits | undefined {
  const isLeft = bareName(relation.left) === index;
  if (relation.kind === 'inequality') {
    const { left, right, isStrict } = relation;
    if (isLeft) return { upper: { value: right, isStrict } };
    return bareName(right) === index ? { lower: { value: left, isStrict } } : undefined;
  }
  if (relation.kind !== 'member' || !isLeft) return undefined;
  const { set, span } = relation;
  const closed = (value?: Node) => value && { value, isStrict: false };
  if (set.kind === 'integers') return { lower: closed(set.first), upper: closed(set.last) };
  return set.name === 'Naturals' ? { lower: closed(numeral(1, span)) } : undefined;
}

function asCondition(relation: Relation): Node {
  const { left, span } = relation;
  if (relation.kind === 'equation') return comparison('=', left, relation.right, span);
  if (relation.kind === 'inequality') return comparison(relation.isStrict ? '<' : '<=', left, relation.right, span);
  return sidesOf(relation)[0];
}

/** Tests whether an upper limit includes the last iteration of the run, and some more. */
function reachesEnd(
  { horizon, first }: Notation,
  { value, isStrict }: NonNullable<Limits['upper']>,
  beyond: number,
): boolean {
  const last = offsetOf(value);
  return last?.symbol === horizon && last.offset - Number(isStrict) >= Math.min(0, first - 1 + beyond);
}

/** Tests whether a range of the counter has all iterations of the run. Returns undefined for any other relation. */
export function coversRun(relation: Relation, notation: Notation): boolean | undefined {
  const limits = limitsOf(relation, notation.counter);
  if (!limits) return undefined;
  const isFromStart = !limits.lower || firstIndex(limits.lower) <= notation.first;
  return isFromStart && (!limits.upper || reachesEnd(notation, limits.upper, 1));
}
