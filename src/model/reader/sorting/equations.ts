/**
 * Sorts the equations among the hypotheses of a theorem into definitions, lines of the method, and conditions.
 *
 * Take the method `x_{t+1} = x_t - eta*m_t` on L-smooth functions. `new Equations(...)` sorts its hypotheses like this:
 *
 *     equation                        result                                reason
 *     m_t = beta*m_{t-1} + ∇f(x_t)    in `lines`                            the method uses m, which depends on x
 *     beta^2 = 1/4                    beta := sqrt(1/4), in `roots`         the positive root is meant
 *     eta = 1/sqrt(t)                 eta := 1/sqrt(T), in `tuned`          eta has no index, so it is a constant
 *     |x_1 - x*| = R                  R := |x_1 - x*|                       only the right side is a new symbol
 *     x* = argmin f                   dropped                               x* has this meaning anyway
 *     L = 1                           a condition                           the assumption already gives L a value
 *
 * Here := is an entry of `definitions`. `absorbs` is false for the condition, and true for the other five.
 *
 * A constant in the method's own text cannot depend on t, so `eta = 1/sqrt(t)` is read as the step size for a run of T
 * iterations, and `complete` restricts the claim to t = T. Any other way for t to reach the method through a symbol
 * without an index, such as `eta = c/L, c = 1/t`, is rejected. If the method has eta_t, the hypothesis needs an index
 * too:
 *
 *     eta_s = 1/sqrt(s)               eta_{t} := 1/sqrt(t)                  a sequence, whatever its index is called
 *     eta_t = eta                     eta is in `constant`                  no definition: eta stays a free parameter
 *
 * It would be wrong to read every equation as a definition of its left side. That would give L a second value, and
 * leave R without one. And m_t is a state that must be updated in each iteration, together with x_t.
 */

import { ownValue } from '../../../common/records.ts';
import { isOptimalValue, labelledName, spellings, splitIndexSuffix } from '../../../language/check/references.ts';
import { GRADIENT_NAMES } from '../../../language/check/samples.ts';
import { offsetOf, scriptsOf } from '../../../language/check/targets.ts';
import { rejectReset } from '../../../language/check/validateRule.ts';
import { isScalarFunction } from '../../../language/ir/functions.ts';
import type { Notation } from '../../../language/ir/nodes.ts';
import {
  allNodes,
  bareName,
  childNodes,
  type DefinitionNode,
  type Factor,
  type NameNode,
  type Node,
  type NodeOf,
  nameNode,
  replaceNodes,
  type StatementNode,
  ungrouped,
} from '../../../language/syntax/ast.ts';
import { fail, replacing, spanText } from '../../../language/syntax/source.ts';
import {
  type Equation,
  headOf,
  isEquation,
  isSpecialValue,
  numeral,
  type Relation,
  sidesOf,
  statementOf,
} from '../formulas/relations.ts';
import { checkNumbers, excerpt, printed, symbolOf, symbolsIn } from '../formulas/scalars.ts';
import { numberedTerm } from '../methodLines/initialParameters.ts';
import { type BackwardRecurrence, backwardRecurrences, expectNoLastTerm } from './backwardRecurrences.ts';

export interface RelationSetting {
  /** The symbols for the number of components. */
  readonly counts?: readonly string[];
  /** It is missing for a theorem about data. */
  readonly notation?: Notation;
  /** The variables of the method, and all symbols that its lines use. */
  readonly variables: ReadonlySet<string>;
  readonly usedByMethod: ReadonlySet<string>;
  readonly usedByClaims: ReadonlySet<string>;
  readonly claims: readonly Node[];
  /** Whether the lines of the method write the counter, as x_{t+1} does and x+ does not. */
  readonly namesCounter: boolean;
  /** Whether they write it as a superscript. */
  readonly hasSuperscripts: boolean;
  /** Whether `η = 1/√t` is the sequence η_t, and not a constant that is tuned to the last iteration. */
  readonly isVarying: boolean;
  /** Whether the problem provides x* and f*. The author's own function does not. */
  readonly hasOptimum: boolean;
  /** Tests whether the sum of some functions is what the problem minimizes. */
  readonly isObjective: (terms: readonly string[]) => boolean;
  /** Tests for a symbol that already has a value, such as a constant of an assumption. */
  readonly isKnown: (name: string) => boolean;
  /** Tests for a constant of an assumption that has a meaning if the constant is negative. */
  readonly isConstant: (name: string) => boolean;
  readonly isFunction: (name: string) => boolean;
}

export class Equations {
  /** The entries of `where`. */
  readonly definitions: Record<string, DefinitionNode> = {};
  /** The symbols that each definition uses. */
  readonly uses = new Map<string, readonly string[]>();
  /** Equations that belong to the method, because it uses them and they depend on the run. */
  readonly lines: readonly StatementNode[];
  private readonly conditions: readonly Equation[];
  /** The sequences that `η_t = η` makes constant. */
  readonly constant = new Set<string>();
  /** The parameters that are constant although their equation has the counter, as in `η = 1/√t`. */
  readonly tuned: string[] = [];
  /** The s of `η_s = 1/s`. A condition such as `s >= 1` only says where the sequence is defined. */
  readonly indices = new Set<string>();
  /** The h of `h^2 = 1/4`, which is the positive root. */
  readonly roots: string[] = [];
  private readonly defined: Set<string>;
  /** The symbols as their definitions write them, by their keys. */
  private readonly written = new Map<string, Node>();
  private readonly relations: readonly Relation[];
  private readonly setting: RelationSetting;

  constructor(relations: readonly Relation[], setting: RelationSetting) {
    this.relations = relations;
    this.setting = setting;
    // Drop the trivial equations, and set the lines of the method aside.
    const stated = relations.filter(isEquation).filter((equation) => !this.isTrivial(equation));
    const backward = setting.notation ? backwardRecurrences(stated, setting.notation) : [];
    const equations = stated.filter((equation) => !backward.some((found) => found.equations.includes(equation)));
    const lines = this.methodLines(equations);
    // The links of `y_0 = z_0 = x_0` take effect from right to left.
    const chainOf = (line: Equation): Equation[] => [
      ...lines.filter(({ left }) => 'right' in line && left === line.right).flatMap(chainOf),
      line,
    ];
    this.lines = [...new Set(lines.flatMap(chainOf))].map(statementOf);
    for (const line of lines) this.expectNoUpdate(line);
    if (setting.notation) expectNoLastTerm(lines, setting.notation);
    const draw = lines.find(({ kind, left }) => kind === 'draw' && bareName(left));
    if (draw && setting.namesCounter)
      fail(
        draw.span,
        `it is not clear whether ${spanText(draw.left.span)} is drawn once or in every iteration`,
        'A line of the method, such as "i_k ~ 1..n", draws in every iteration.',
      );
    const others = equations.filter((equation) => !lines.includes(equation));

    // Of the others, those with a new symbol on the left side are definitions.
    const definitions = others.filter((equation) => this.isDefinition(equation));
    this.defined = new Set(
      [...lines, ...definitions]
        .flatMap(({ left }) => [headOf(left)!, symbolOf(left) ?? []].flat())
        .filter((name) => !this.isLabelled(name, definitions)),
    );
    for (const equation of definitions) this.define(equation, definitions);
    for (const recurrence of backward) this.defineBackward(recurrence, equations);

    // The rest are conditions, unless they have a new symbol on the right side.
    this.conditions = others.filter((equation) => !definitions.includes(equation) && !this.defineRightSide(equation));
  }

  private defineBackward({ name, equations, definition }: BackwardRecurrence, others: readonly Equation[]): void {
    const other = others.find(({ left }) => headOf(left) === name);
    if (other)
      fail(
        other.span,
        `${name} is defined twice`,
        'A recurrence has its last term, its rule, and possibly its first term.',
      );
    this.definitions[name] = definition;
    this.defined.add(name);
    this.uses.set(
      name,
      equations
        .flatMap(sidesOf)
        .flatMap(symbolsIn)
        .filter((symbol) => symbol !== name),
    );
  }

  /** Rejects `m = 0` for a variable of the method. As one of its lines, it would run in every iteration. */
  private expectNoUpdate({ left }: Equation): void {
    const { head, scripts } = scriptsOf(left)!;
    if (this.setting.variables.has(head.name) && !scripts.some((script) => offsetOf(script)?.symbol === undefined))
      rejectReset(left, this.setting.notation!.first);
  }

  /** Tests whether a relation is a definition or a line of the method. */
  absorbs(relation: Relation): boolean {
    return isEquation(relation) && !this.conditions.includes(relation);
  }

  /** Tests whether a name is one of some symbols, or occurs in their definitions. */
  isNeededBy(symbols: ReadonlySet<string>, name: string): boolean {
    const needed = new Set(symbols);
    for (const symbol of needed)
      for (const relation of this.relations)
        if (relation.kind === 'equation' && headOf(relation.left) === symbol)
          for (const part of allNodes(relation.right)) needed.add(headOf(part) ?? symbol).add(symbolOf(part) ?? symbol);
    return needed.has(name);
  }

  /**
   * Rejects a symbol without an index that brings the counter into the method. It may be a sequence, or a constant that
   * is tuned to the last iteration.
   *
   * @param method - All nodes of the lines of the method.
   */
  expectIndexedSequences(method: readonly Node[]): void {
    const { notation, namesCounter, isVarying } = this.setting;
    if (!notation || !namesCounter || isVarying) return;
    const isIndexed = (name: string): boolean =>
      !this.constant.has(name) &&
      method.some((node) => headOf(node) === name && scriptsOf(node)?.scripts.some((script) => this.isTime(script)));
    const values = Object.entries(this.definitions).flatMap(([key, definition]) =>
      definition.kind === 'formula' ? { key, name: key.split(/_\{|\(/)[0], value: definition.node } : [],
    );
    const namesOf = (node: Node): string[] => [headOf(node) ?? [], symbolOf(node) ?? []].flat();
    const needed = new Set(method.flatMap(namesOf));
    for (const symbol of needed)
      for (const { key, value } of values.filter(({ name }) => name === symbol)) {
        for (const used of allNodes(value).flatMap(namesOf)) needed.add(used);
        const isUnclear = this.tuned.includes(key) ? isIndexed(key) : freeUses(value, notation.counter).length > 0;
        if (key === symbol && isUnclear) rejectUnindexed(this.written.get(key)!, value, notation);
      }
  }

  /** The definition of Δ_0 or L_f does not define Δ or L. */
  private isLabelled(name: string, definitions: readonly Equation[]): boolean {
    const own = definitions.filter(({ left }) => headOf(left) === name);
    return own.length > 0 && own.every((equation) => this.keyOf(equation, definitions).name !== name);
  }

  isTime(script: Node): boolean {
    const { notation } = this.setting;
    const symbol = offsetOf(script)?.symbol;
    return notation !== undefined && (symbol === notation.counter || symbol === notation.horizon);
  }

  /** Tests for `η_t = η`, and for the definitions of x* and f*, which are built in. */
  private isTrivial(equation: Equation): boolean {
    if (equation.kind === 'draw') return false;
    const { left, right } = equation;
    const use = scriptsOf(left);
    if (!use) return false;
    // `η_t = η`
    if (
      bareName(right) === use.head.name &&
      use.scripts.length === 1 &&
      this.setting.notation &&
      bareName(ungrouped(use.scripts[0])) === this.setting.notation.counter
    ) {
      this.constant.add(use.head.name);
      return true;
    }

    // `x* = argmin f` and `f* = min f`. Both must be about the whole objective.
    const { notation, variables, isFunction } = this.setting;
    const { name, mark } = use.head;
    const isMinimizer = mark === '*' && variables.has(name);
    if (!isMinimizer && !(left.kind === 'name' && isFunction(name))) return false;
    const optimized = optimizedBy(right, isMinimizer ? 'argmin' : 'min', this.setting);
    const isOfWhole = isMinimizer ? use.scripts.length === 0 : use.scripts.length === 0 || isOptimalValue(use.head);
    const isStandard =
      isOfWhole &&
      new Set(optimized).size === optimized.length &&
      this.setting.isObjective(optimized) &&
      (isMinimizer || optimized.includes(name) || optimized.length > 1);
    if (!isStandard && mark === '*' && this.setting.hasOptimum && (isMinimizer || name === notation?.objective))
      fail(
        equation.span,
        `${spanText(left.span)} is the ${isMinimizer ? 'minimizer' : 'minimum'} of the whole objective, and cannot be given another value`,
        `Write the formulas with ${notation!.iterate} - ${notation!.iterate}* and ${notation!.objective}(${notation!.iterate}) - ${notation!.objective}*, or choose another name.`,
      );
    return isStandard;
  }

  private isDefinition(equation: Equation): boolean {
    const { left } = equation;
    const { notation, isKnown } = this.setting;
    if (left.kind === 'call')
      return left.args.every(bareName) && !isKnown(left.callee.name) && !this.isValueOfBuiltIn(left, equation);
    const use = scriptsOf(left);
    if (!use || (left.kind === 'power' && !this.inverseOf(left) && !this.hasIndexAbove(left))) return false;
    if (this.inverseOf(left) === INVERSE_POWERS[2] && this.mayBeNegative(use.head.name, equation)) return false;

    const name = labelledName(use.head) ?? use.head.name;
    return name !== notation?.horizon && name !== notation?.counter && !isKnown(name);
  }

  /** `floor(a) = a` defines no function if a is a number of the theorem. */
  private isValueOfBuiltIn({ callee, args }: NodeOf<'call'>, equation: Equation): boolean {
    const { isKnown, usedByMethod, variables } = this.setting;
    const elsewhere = this.relations
      .filter((other) => other !== equation && !isEquation(other))
      .flatMap(sidesOf)
      .flatMap(symbolsIn);
    const isNumber = (name: string): boolean =>
      !variables.has(name) && (isKnown(name) || usedByMethod.has(name) || elsewhere.includes(name));
    return isScalarFunction(callee.name) && args.some((arg) => isNumber(bareName(arg)!));
  }

  /**
   * Tests for η^{(k)}, and for the η^k of a method that writes its iterations as superscripts. Otherwise it is a power.
   */
  private hasIndexAbove({ exponent }: NodeOf<'power'>): boolean {
    const { notation, hasSuperscripts, isKnown } = this.setting;
    const index = offsetOf(exponent);
    if (!index) return false;
    if (!notation) return index.symbol ? !isKnown(index.symbol) : index.offset === 0;
    if (exponent.kind === 'group' && this.isTime(exponent)) return true;
    return hasSuperscripts && (index.symbol !== undefined || index.offset === 0 || index.offset === 1);
  }

  /** For the left sides η^2 and η^{-1}, returns the function that gives the definition of η from the right side. */
  private inverseOf(left: Node): ((value: Node) => DefinitionNode) | undefined {
    const exponent = left.kind === 'power' ? offsetOf(left.exponent) : undefined;
    return exponent && !exponent.symbol ? ownValue(INVERSE_POWERS, `${exponent.offset}`) : undefined;
  }

  /**
   * An equation belongs to the method if it sets a variable, is a recurrence, or gives the method a value of the run.
   */
  private methodLines(equations: readonly Equation[]): Equation[] {
    const { notation, variables, usedByMethod } = this.setting;
    if (!notation) return [];
    const candidates = equations.filter(({ left }) => scriptsOf(left) && scriptsOf(left)!.head.mark !== '*');
    const usesOf = (equation: Equation) =>
      equation.kind === 'draw' ? [] : allNodes(equation.right).flatMap((node) => scriptsOf(node) ?? []);
    const isImplicit = (name: string): boolean =>
      usedByMethod.has(name) && !this.setting.isKnown(name) && !equations.some(({ left }) => headOf(left) === name);

    // Grow two sets to a fixed point: the names whose values depend on the run, and those that the method needs.
    const ofRun = new Set([...variables, ...GRADIENT_NAMES.filter(isImplicit)]);
    const needed = new Set(usedByMethod);
    for (let size = -1; size !== ofRun.size + needed.size;) {
      size = ofRun.size + needed.size;
      for (const candidate of candidates) {
        const name = headOf(candidate.left)!;
        const timed = usesOf(candidate).filter(({ scripts }) => scripts.some((script) => offsetOf(script)?.symbol));
        const isRecurrence =
          timed.some(({ head }) => head.name === name) &&
          scriptsOf(candidate.left)!.scripts.some((script) => this.isTime(script));
        if (isRecurrence) needed.add(name);
        if (!needed.has(name)) continue;
        for (const { head } of usesOf(candidate)) needed.add(head.name);
        const isOfRun =
          candidate.kind === 'draw' ||
          timed.some(({ head }) => ofRun.has(head.name)) ||
          this.readsStart(candidate.right);
        if (isRecurrence || isOfRun) ofRun.add(name);
      }
    }
    return candidates.filter(({ left }) => ofRun.has(headOf(left)!));
  }

  /**
   * Tests for |x_0| or |∇f(x_0)|. Before the run, only the differences |x_0 - x*| and f(x_0) - f* are known, and the
   * initial point of the author's own function.
   */
  private readsStart(node: Node): boolean {
    const { variables, hasOptimum } = this.setting;
    if (!hasOptimum) return false;
    if (node.kind === 'bars') {
      const [operand] = node.operand.kind === 'derivative' ? node.operand.args : [node.operand];
      if (variables.has(numberedTerm(operand)?.name ?? '')) return true;
    }
    return childNodes(node).some((child) => this.readsStart(child));
  }

  /** Returns the name that an equation defines, and its key in `where`. */
  private keyOf(equation: Equation, all: readonly Equation[]): { name: string; key: string } {
    const { left } = equation;
    if (left.kind === 'call') {
      // A function keeps its subscripts and arguments, as in `p_{i}(u)`.
      const { name, subscripts } = left.callee;
      const indices = subscripts.length > 0 ? `_{${subscripts.map(indexText).join(', ')}}` : '';
      return {
        name,
        key: `${name}${indices}${left.callee.mark ? `^${left.callee.mark}` : ''}(${left.args.map(bareName).join(', ')})`,
      };
    }

    // Decide which scripts are indices, as the k of η_k is, and which are labels, as the max of L_max is.
    const { head, scripts: written } = scriptsOf(left)!;
    const scripts = this.inverseOf(left) ? head.subscripts : written;
    const inValue =
      equation.kind === 'draw' ? [] : allNodes(equation.right).flatMap((node) => scriptsOf(node)?.scripts ?? []);
    const selects = (script: Node): boolean =>
      allNodes(script).some(
        (node) =>
          bareName(node) && inValue.flatMap((term) => allNodes(term)).some((part) => bareName(part) === bareName(node)),
      );
    const hasRule = all.some(
      (other) =>
        other !== equation &&
        headOf(other.left) === head.name &&
        scriptsOf(other.left)?.scripts.some(
          (script) => this.isTime(script) || (!this.setting.notation && offsetOf(script)?.symbol),
        ),
    );
    const isIndex = (script: Node): boolean =>
      this.isTime(script) ||
      selects(script) ||
      (script.kind === 'number' &&
        (this.setting.notation ? isSpecialValue(equation, all, this.setting.notation) : hasRule)) ||
      (scripts.some((other) => this.isTime(other)) && this.isOwnIndex(script, equation)) ||
      (!this.setting.notation && script.kind !== 'number');

    // The labels become part of the name.
    const indices = scripts.filter(isIndex);
    const [{ name: spelled, subscripts }] = spellings({
      ...head,
      subscripts: scripts.filter((script) => !isIndex(script)),
    });
    const name = spelled + subscripts.map(bareName).join('') + (head.mark ?? '');
    const texts = indices.map(indexText);
    return { name, key: indices.length === 0 ? name : `${name}_{${texts.join(', ')}}` };
  }

  /** Tests for the i of `w_{i,k} = i/k`. */
  private isOwnIndex(script: Node, equation: Equation): boolean {
    const name = bareName(script);
    if (!name || equation.kind === 'draw' || this.setting.isKnown(name) || this.setting.usedByMethod.has(name))
      return false;
    return allNodes(equation.right).some((node) => bareName(node) === name);
  }

  private define(equation: Equation, all: readonly Equation[]): void {
    const { name, key } = this.keyOf(equation, all);
    this.written.set(key, scriptsOf(equation.left)?.head ?? equation.left);
    this.expectWholeSequence(equation);
    if (equation.kind === 'equation' && this.defineInTime(equation)) return;
    if (Object.hasOwn(this.definitions, key))
      fail(
        equation.span,
        `${name} is defined twice`,
        'Keep one equation. It can have cases, as in "a_k = 1 if k < 5 else 2".',
      );
    if (equation.kind === 'draw') {
      this.definitions[key] = {
        kind: 'draw',
        distribution: equation.distribution,
        text: `~ ${spanText(equation.distribution.span)}`,
      };
      return;
    }
    this.definitions[key] = (this.inverseOf(equation.left) ?? definitionOf)(equation.right);
    if (this.inverseOf(equation.left) === INVERSE_POWERS[2]) this.roots.push(name);
    this.uses.set(name, symbolsIn(equation.right));
  }

  /** Rejects `η_0 = 1` next to `η_t = η`, and `η_T = 1/√T`, which may be one constant for each horizon. */
  private expectWholeSequence({ left, span }: Equation): void {
    const { notation, usedByMethod } = this.setting;
    const { head, scripts: [script] = [] } = scriptsOf(left) ?? {};
    if (!notation || !head || !script || !usedByMethod.has(head.name) || this.inverseOf(left)) return;
    if (script.kind === 'number' ? this.constant.has(head.name) : bareName(script) === notation.horizon)
      fail(
        span,
        `it is not clear whether ${head.name} changes between iterations`,
        'A constant has no index, and a sequence has the counter as its index.',
        replacing(left.span, head.name, 'for a constant'),
        replacing(left.span, `${head.name}_${notation.counter}`, 'for a sequence'),
      );
  }

  /**
   * Defines a parameter of the method, or a quantity of the run, whose equation does not use the counter as the method
   * does.
   */
  private defineInTime({ left, right }: Extract<Equation, { kind: 'equation' }>): boolean {
    const { notation, usedByMethod, namesCounter } = this.setting;
    const { head, scripts = [] } = scriptsOf(left) ?? {};
    if (!notation || !head || scripts.length > 1 || this.inverseOf(left)) return false;
    const { counter, horizon } = notation;
    const index = scripts.length === 0 ? counter : bareName(scripts[0]);
    if (!usedByMethod.has(head.name) && !(scripts.length === 1 && this.selectsIterate(head, index, right)))
      return false;

    const uses = index ? freeUses(right, index) : [];
    // `η_s = 1/s` is the sequence η_t = 1/t. The η of `η = 1/√t` has no index, so it is tuned to the last iteration.
    const isSequence = scripts.length === 1 && index !== counter && index !== horizon && this.isFree(index ?? counter);
    if (uses.length === 0 || !(isSequence || (scripts.length === 0 && namesCounter && !this.setting.isVarying)))
      return false;

    // Replace them by the counter or by the horizon.
    const time = isSequence ? counter : horizon;
    const value = replaceNodes(right, (node) => (uses.includes(node) ? nameNode(time, node.span) : undefined));
    this.definitions[isSequence ? `${head.name}_{${counter}}` : head.name] = definitionOf(value);
    this.uses.set(
      head.name,
      symbolsIn(right).filter((name) => name !== index),
    );
    if (isSequence) this.indices.add(index!);
    else this.tuned.push(head.name);
    return true;
  }

  /**
   * Tests for the s of `f(x_s)`, which is an iteration unless the method has a vector for each s. So is the s of
   * `a_s = |x_s|`, if the theorem uses a only as in a_k.
   */
  private selectsIterate(defined: NameNode, index: string | undefined, value: Node): boolean {
    const { variables, usedByMethod, isFunction } = this.setting;
    const points = allNodes(value).flatMap((node) =>
      node.kind === 'derivative' || (node.kind === 'call' && isFunction(node.callee.name)) ? node.args : [],
    );
    const isSelected = (point: Node): boolean =>
      point.kind === 'name' &&
      variables.has(point.name) &&
      point.subscripts.some((subscript) => bareName(subscript) === index);
    if (index === undefined || usedByMethod.has(index)) return false;
    return points.some(isSelected) || (allNodes(value).some(isSelected) && this.isUsedOnlyInTime(defined));
  }

  private isUsedOnlyInTime(defined: NameNode): boolean {
    const nodes = [...this.setting.claims, ...this.relations.flatMap(sidesOf)].flatMap((formula) => allNodes(formula));
    // The k of `sum_{k=1}^n` is not the counter.
    const bound = nodes.flatMap((node) => (node.kind === 'reduce' ? node.binder.variable.name : []));
    const subscripts = nodes.flatMap((node) =>
      node.kind === 'name' && node.name === defined.name && node !== defined ? node.subscripts : [],
    );
    const indices = subscripts.filter(({ kind }) => kind !== 'number');
    return (
      indices.length > 0 &&
      indices.every((index) => this.isTime(index) && !bound.includes(offsetOf(index)?.symbol ?? ''))
    );
  }

  isFree(name: string): boolean {
    const { notation, variables, isKnown, isFunction } = this.setting;
    const isTime = name === notation?.counter || name === notation?.horizon;
    const base = splitIndexSuffix(name)?.base ?? '';
    const isEntry = !notation && this.sizesOf(base) !== undefined;
    return (
      !isTime &&
      !isEntry &&
      !isKnown(name) &&
      !this.defined.has(name) &&
      !variables.has(name) &&
      !(isFunction(name) && !this.setting.usedByMethod.has(name) && notation?.objective === name)
    );
  }

  /** Returns the free parameter that a node is, or is a member of, as η_t is. */
  parameterOf(node: Node): { name: string; time?: Node } | undefined {
    const inner = ungrouped(node);
    if (this.isEntry(inner)) return undefined;
    const use = inner.kind === 'power' && !this.hasIndexAbove(inner) ? undefined : scriptsOf(inner);
    const time = use?.scripts.length === 1 && this.isTime(use.scripts[0]) ? use.scripts[0] : undefined;
    const name = time ? use!.head.name : symbolOf(inner);
    if (!name || !use || this.setting.variables.has(use.head.name) || !this.isFree(name)) return undefined;
    // After `η_t = η`, a limit on η_t is one on the constant.
    return { name, time: this.constant.has(name) ? undefined : time };
  }

  /** Tests for an entry such as x_i of a vector, a matrix or a family in a theorem about data. */
  isEntry(node: Node): boolean {
    if (this.setting.notation || node.kind !== 'name' || node.subscripts.length === 0) return false;
    return this.sizesOf(node.name) !== undefined || !this.isFree(node.name);
  }

  /** Tests for the term η^{(k)} of a sequence. */
  hasTimeAbove(node: Node): boolean {
    return node.kind === 'power' && this.isTime(node.exponent) && this.hasIndexAbove(node);
  }

  /** The notation names the iterate only if the method has several variables. */
  get iterate(): string | undefined {
    const { notation, variables } = this.setting;
    return variables.size === 1 ? [...variables][0] : notation?.iterate;
  }

  /** Returns the sizes of a vector or a matrix that a hypothesis such as `x ∈ ℝ^d` introduces. */
  sizesOf(name: string): readonly Node[] | undefined {
    const sizes = this.relations.flatMap((relation) =>
      relation.kind === 'member' &&
      bareName(relation.left) === name &&
      relation.set.kind === 'named' &&
      relation.set.sizes.length > 0
        ? [relation.set.sizes]
        : [],
    );
    return sizes[0];
  }

  /** Reads `|x_0 - x*| = R` as the definition of R. */
  private defineRightSide(equation: Equation): boolean {
    if (equation.kind === 'draw') return false;
    const { left, right } = equation;
    if (left.kind === 'power' && this.isTime(left.exponent))
      fail(
        left.span,
        'it is not clear whether this superscript is an iteration or an exponent',
        'Write the iteration as a subscript.',
      );
    const name = this.parameterOf(right)?.name;
    if (!name || name === 'I' || symbolsIn(left).includes(name)) return false;
    this.definitions[name] = definitionOf(left);
    this.written.set(name, right);
    this.defined.add(name);
    return true;
  }

  /** `h^2 = 1/4` defines the positive root, unless another hypothesis than `h > 0` is about h. */
  private mayBeNegative(name: string, equation: Equation): boolean {
    const isAbout = (side: Node): boolean => allNodes(side).some((part) => headOf(part) === name);
    const others = this.relations.filter(
      (other) => other !== equation && !isEquation(other) && sidesOf(other).some(isAbout),
    );
    const isPositive = (other: Relation): boolean =>
      other.kind === 'inequality' && other.left.kind === 'number' && other.right.kind === 'name';
    return others.length > 0 && !others.some(isPositive);
  }
}

/**
 * Returns the functions of `min f`, `min_x f(x) + h(x)` or `f(x*)`, and nothing for any other formula.
 * The set of a minimum is checked with the other sets of the theorem.
 */
function optimizedBy(original: Node, operator: 'min' | 'argmin', { variables }: RelationSetting): string[] {
  const node = ungrouped(original);
  const functionsAt = (sum: Node, isPoint: (arg: Node) => boolean): string[] => {
    const term = ungrouped(sum);
    if (term.kind === 'call') {
      const name = bareName(term.callee);
      return name && term.args.length === 1 && isPoint(term.args[0]) ? [name] : [];
    }
    const parts =
      term.kind === 'binary' && term.operator === '+'
        ? childNodes(term).map((child) => functionsAt(child, isPoint))
        : [];
    return parts.some(({ length }) => length === 0) ? [] : parts.flat();
  };

  // `min_x f(x)`
  if (node.kind === 'reduce') {
    const { variable, lower, upper, except } = node.binder;
    const isWhole = node.operator === operator && !lower && !upper && !except;
    return isWhole ? functionsAt(node.body, (arg) => bareName(arg) === variable.name) : [];
  }

  // `min f` or `min f(x)`
  const [head, operand, extra] = node.kind === 'call' ? [node.callee, ...node.args] : childNodes(node);
  const isApplied = node.kind === 'call' || (node.kind === 'product' && node.factors.at(-1)!.operator === '');
  if (isApplied && operand && !extra && bareName(head)?.replace('inf', 'min') === operator) {
    const name = bareName(operand);
    return name ? [name] : functionsAt(operand, (arg) => bareName(arg) !== undefined);
  }

  // `f(x*)`
  const isMinimizer = (arg: Node): boolean =>
    arg.kind === 'name' && arg.mark === '*' && arg.subscripts.length === 0 && variables.has(arg.name);
  return operator === 'min' ? functionsAt(node, isMinimizer) : [];
}

/** Returns the uses of an index in a formula, unless a sum binds it. */
function freeUses(formula: Node, index: string): Node[] {
  const nodes = allNodes(formula);
  const isBound = nodes.some((node) => node.kind === 'reduce' && node.binder.variable.name === index);
  return isBound ? [] : nodes.filter((node) => bareName(node) === index);
}

function rejectUnindexed(symbol: Node, value: Node, { counter, horizon }: Notation): never {
  const name = spanText(symbol.span);
  const edits = freeUses(value, counter).flatMap(({ span }) => replacing(span, horizon).edits);
  return fail(
    symbol.span,
    `it is not clear whether ${name} changes between iterations`,
    `A sequence has an index, as in a_${counter} = 1/(${counter} + 1). A constant has none, and may use the horizon, as in a = 1/(${horizon} + 1).`,
    replacing(symbol.span, `${name}_${counter}`, 'for a sequence'),
    ...(edits.length > 0 ? [{ edits, condition: 'for a constant' }] : []),
  );
}

const indexText = (index: Node): string => printed(checkNumbers(index) ?? fail(index.span, 'this is not an index'));

const definitionOf = (node: Node, text = excerpt(node.span)): DefinitionNode => ({ kind: 'formula', node, text });

function rootOf(value: Node): DefinitionNode {
  const { span } = value;
  const root: Node = { kind: 'call', callee: nameNode('sqrt', span), args: [value], isTight: true, span };
  return definitionOf(root, `(${spanText(span)})^(1/2)`);
}

function reciprocalOf(value: Node): DefinitionNode {
  const { span } = value;
  const factors: Factor[] = [
    { operator: '', operand: numeral(1, span) },
    { operator: '/', operand: { kind: 'group', operand: value, span } },
  ];
  return definitionOf({ kind: 'product', factors, span }, `1/(${spanText(span)})`);
}

const INVERSE_POWERS = { 2: rootOf, '-1': reciprocalOf };
