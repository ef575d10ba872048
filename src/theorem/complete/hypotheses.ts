/** Sorts the relations of a theorem into definitions, lines of the method, limits of parameters, and other conditions. */

import { ownValue } from '../../common/suggestions.js';
import { isOptimalValue, labelledName, spellings, splitIndexSuffix } from '../../language/check/references.js';
import { GRADIENT_NAMES } from '../../language/check/shorthands.js';
import { offsetOf, scriptsOf } from '../../language/check/targets.js';
import type { Notation } from '../../language/ir/nodes.js';
import {
  allNodes,
  bareName,
  childNodes,
  isCondition,
  type Node,
  type NodeOf,
  type SetNode,
  ungrouped,
} from '../../language/syntax/ast.js';
import { isLatex } from '../../language/syntax/lexer.js';
import { fail, type Span, spanning, spanText } from '../../language/syntax/source.js';
import { type Equation, headOf, isEquation, isSpecialValue, NUMBER_SETS, type Relation, sidesOf } from './relations.js';
import { checkNumbers, excerpt, printed, solveFor, symbolOf, symbolsIn } from './scalars.js';

export interface Limit {
  readonly text: string;
  readonly isStrict: boolean;
  readonly symbols: readonly string[];
  /** Whether it depends on the problem's points and is never negative, like |x_0 - x*|. */
  readonly isOfPoints?: boolean;
}

/** What the hypotheses say about a free parameter. */
export interface Limits {
  readonly lower: Limit[];
  readonly upper: Limit[];
  isInteger?: boolean;
  /** Whether it is any real number, and not a positive one. */
  isSigned?: boolean;
  /** The sizes of a vector or a matrix. */
  sizes?: readonly string[];
  /** Whether it has its own value in each iteration. */
  sequence?: 'any' | 'nonincreasing';
}

export interface HypothesisSetting {
  /** It is missing for a theorem about data. */
  readonly notation?: Notation;
  /** The variables of the method, and all symbols that its lines use. */
  readonly variables: ReadonlySet<string>;
  readonly usedByMethod: ReadonlySet<string>;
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
  /** Tests for an entry of `parameters` whose range is not known to be positive. */
  readonly isSigned: (name: string) => boolean;
  /** Tests for a symbol that already has a value, such as a constant of an assumption. */
  readonly isKnown: (name: string) => boolean;
  readonly isFunction: (name: string) => boolean;
}

type Inequality = Extract<Relation, { kind: 'inequality' }>;

export class Hypotheses {
  /** The entries of `where`. */
  readonly definitions: Record<string, string> = {};
  /** The symbols that each definition uses. */
  readonly uses = new Map<string, readonly string[]>();
  /** Equations that belong to the method, because it uses them and they depend on the run. */
  readonly lines: string[] = [];
  readonly limits = new Map<string, Limits>();
  readonly conditions: string[] = [];
  /** The sequences that `η_t = η` makes constant. */
  readonly constant = new Set<string>();
  /** The parameters that are constant although their equation has the counter, as in `η = 1/√t`. */
  readonly tuned: string[] = [];
  /** The s of `η_s = 1/s`. A condition such as `s >= 1` only says where the sequence is defined. */
  private readonly indices = new Set<string>();
  private readonly defined: ReadonlySet<string>;

  constructor(
    private readonly relations: readonly Relation[],
    private readonly setting: HypothesisSetting,
  ) {
    const equations = relations.filter(isEquation).filter((one) => !this.isTrivial(one));
    const lines = this.methodLines(equations);
    this.lines = lines.map(({ span }) => excerpt(span));
    const definitions = equations.filter((one) => !lines.includes(one) && this.isDefinition(one.left));
    this.defined = new Set(
      [...lines, ...definitions]
        .flatMap(({ left }) => [headOf(left)!, symbolOf(left) ?? []].flat())
        .filter((name) => !this.isLabelled(name, definitions)),
    );
    for (const equation of definitions) this.define(equation, definitions);
    if (this.tuned.length > 0) this.conditions.push(`${setting.notation!.counter} = ${setting.notation!.horizon}`);
    for (const relation of relations) {
      if (relation.kind === 'inequality') this.addInequality(relation);
      else if (relation.kind === 'member') this.addMembership(relation);
      else if (relation.kind === 'other') this.addOther(relation.left);
    }
    for (const { left, span } of relations) {
      const { name = '', time } = this.parameterOf(left) ?? {};
      if (time && this.limits.get(name)?.isSigned && this.limits.get(name)!.lower.length === 0)
        this.rejectSequence(span, name);
    }
    for (const { left } of definitions)
      if (bareName(left)?.length === 2 && [...bareName(left)!].every((letter) => this.limits.has(letter)))
        fail(left.span, 'it is not clear whether this is a product or a new symbol', 'Write a * between two factors.');
    for (const one of equations) if (!lines.includes(one) && !definitions.includes(one)) this.solve(one);
  }

  /** The definition of Δ_0 or L_f does not define Δ or L. */
  private isLabelled(name: string, definitions: readonly Equation[]): boolean {
    const own = definitions.filter(({ left }) => headOf(left) === name);
    return own.length > 0 && own.every((one) => this.keyOf(one, definitions).name !== name);
  }

  private isTime(script: Node): boolean {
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
    if (bareName(right) === use.head.name && use.scripts.length === 1 && this.isTime(use.scripts[0])) {
      this.constant.add(use.head.name);
      return true;
    }
    const { notation, variables, isFunction } = this.setting;
    const { name, mark } = use.head;
    const isMinimizer = mark === '*' && variables.has(name);
    if (!isMinimizer && !(left.kind === 'name' && isFunction(name))) return false;
    const optimized = optimizedBy(right, isMinimizer ? 'argmin' : 'min');
    const isStandard =
      this.setting.isObjective(optimized) && (isMinimizer || optimized.includes(name) || optimized.length > 1);
    if (!isStandard && mark === '*' && this.setting.hasOptimum && (isMinimizer || name === notation?.objective))
      fail(
        equation.span,
        `${spanText(left.span)} is the ${isMinimizer ? 'minimizer' : 'minimum'} of the whole objective, and cannot be given another value`,
        `Write the formulas with ${notation!.iterate} - ${notation!.iterate}* and ${notation!.objective}(${notation!.iterate}) - ${notation!.objective}*, or choose another name.`,
      );
    return isStandard;
  }

  private isDefinition(left: Node): boolean {
    const { notation, isKnown } = this.setting;
    if (left.kind === 'call') return left.args.every(bareName) && !isKnown(left.callee.name);
    const use = scriptsOf(left);
    if (!use || (left.kind === 'power' && !this.inverseOf(left) && !this.hasIndexAbove(left))) return false;
    // The square of a signed parameter does not determine it.
    if (this.inverseOf(left) && this.isSigned(use.head.name)) return false;
    const name = labelledName(use.head) ?? use.head.name;
    return name !== notation?.horizon && name !== notation?.counter && !isKnown(name);
  }

  /** Tests for η^{(k)}, and for the η^k of a method that writes its iterations as superscripts. Otherwise it is a power. */
  private hasIndexAbove({ exponent }: NodeOf<'power'>): boolean {
    const { notation, hasSuperscripts, isKnown } = this.setting;
    const index = offsetOf(exponent);
    if (!index) return false;
    if (!notation) return index.symbol ? !isKnown(index.symbol) : index.offset === 0;
    if (exponent.kind === 'group' && this.isTime(exponent)) return true;
    return hasSuperscripts && (index.symbol !== undefined || index.offset === 0 || index.offset === 1);
  }

  /** For the left sides η^2 and η^{-1}, returns the function that gives the text of η from the right side. */
  private inverseOf(left: Node): ((value: Span) => string) | undefined {
    const exponent = left.kind === 'power' ? offsetOf(left.exponent) : undefined;
    return exponent && !exponent.symbol ? ownValue(INVERSE_POWERS, `${exponent.offset}`) : undefined;
  }

  /** An equation belongs to the method if it sets a variable, is a recurrence, or gives the method a value of the run. */
  private methodLines(equations: readonly Equation[]): Equation[] {
    const { notation, variables, usedByMethod } = this.setting;
    if (!notation) return [];
    const candidates = equations.filter(({ left }) => scriptsOf(left) && scriptsOf(left)!.head.mark !== '*');
    const usesOf = (one: Equation) =>
      one.kind === 'draw' ? [] : allNodes(one.right).flatMap((node) => scriptsOf(node) ?? []);
    const isImplicit = (name: string): boolean =>
      usedByMethod.has(name) && !this.setting.isKnown(name) && !equations.some(({ left }) => headOf(left) === name);
    const [ofRun, needed] = [new Set([...variables, ...GRADIENT_NAMES.filter(isImplicit)]), new Set(usedByMethod)];
    for (let size = -1; size !== ofRun.size + needed.size; ) {
      size = ofRun.size + needed.size;
      for (const one of candidates) {
        const name = headOf(one.left)!;
        const timed = usesOf(one).filter(({ scripts }) => scripts.some((script) => offsetOf(script)?.symbol));
        const isRecurrence =
          timed.some(({ head }) => head.name === name) &&
          scriptsOf(one.left)!.scripts.some((script) => this.isTime(script));
        if (isRecurrence) needed.add(name);
        if (!needed.has(name)) continue;
        for (const { head } of usesOf(one)) needed.add(head.name);
        if (isRecurrence || one.kind === 'draw' || timed.some(({ head }) => ofRun.has(head.name))) ofRun.add(name);
      }
    }
    return candidates.filter(({ left }) => ofRun.has(headOf(left)!));
  }

  /** Returns the name that an equation defines, and its key in `where`. */
  private keyOf(equation: Equation, all: readonly Equation[]): { name: string; key: string } {
    const { left } = equation;
    if (left.kind === 'call') {
      const { name } = left.callee;
      return {
        name,
        key: bareName(left.callee) ? `${name}(${left.args.map(bareName).join(', ')})` : excerpt(left.span),
      };
    }
    const { head, scripts: written } = scriptsOf(left)!;
    const scripts = this.inverseOf(left) ? head.subscripts : written;
    const inValue =
      equation.kind === 'draw' ? [] : allNodes(equation.right).flatMap((node) => scriptsOf(node)?.scripts ?? []);
    const selects = (script: Node): boolean =>
      allNodes(script).some(
        (node) =>
          bareName(node) && inValue.flatMap((one) => allNodes(one)).some((one) => bareName(one) === bareName(node)),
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
    const indices = scripts.filter(isIndex);
    const [{ name: spelled, subscripts }] = spellings({
      ...head,
      subscripts: scripts.filter((script) => !isIndex(script)),
    });
    const name = spelled + subscripts.map(bareName).join('') + (head.mark ?? '');
    const texts = indices.map((index) => printed(checkNumbers(index) ?? fail(index.span, 'this is not an index')));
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
    this.expectWholeSequence(equation);
    if (equation.kind === 'equation' && this.defineInTime(equation)) return;
    if (Object.hasOwn(this.definitions, key)) fail(equation.span, `${name} is defined twice`);
    if (equation.kind === 'draw') {
      this.definitions[key] = `~ ${spanText({ ...equation.span, from: equation.distribution.span.from })}`;
      return;
    }
    this.definitions[key] = (this.inverseOf(equation.left) ?? excerpt)(equation.right.span);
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
        `Write ${head.name} = ... for a constant, and ${head.name}_${notation.counter} = ... for a sequence.`,
      );
  }

  /** Defines a parameter of the method, or a quantity of the run, whose equation does not use the counter as the method does. */
  private defineInTime({ left, right }: Extract<Equation, { kind: 'equation' }>): boolean {
    const { notation, usedByMethod, namesCounter } = this.setting;
    const { head, scripts = [] } = scriptsOf(left) ?? {};
    if (!notation || !head || scripts.length > 1 || this.inverseOf(left)) return false;
    const { counter, horizon } = notation;
    const index = scripts.length === 0 ? counter : bareName(scripts[0]);
    if (!usedByMethod.has(head.name) && !(scripts.length === 1 && this.selectsIterate(index, right))) return false;
    const bound = allNodes(right).flatMap((node) => (node.kind === 'reduce' ? node.binder.variable.name : []));
    const uses = allNodes(right).filter((node) => index && bareName(node) === index && !bound.includes(index));
    // `η_s = 1/s` is the sequence η_t = 1/t. The η of `η = 1/√t` has no index, so it is tuned to the last iteration.
    const isSequence = scripts.length === 1 && index !== counter && index !== horizon && this.isFree(index ?? counter);
    if (uses.length === 0 || !(isSequence || (scripts.length === 0 && namesCounter && !this.setting.isVarying)))
      return false;
    const text = excerpt(right.span, new Map(uses.map(({ span }) => [span, isSequence ? counter : horizon])));
    this.definitions[isSequence ? `${head.name}_{${counter}}` : head.name] = text;
    this.uses.set(
      head.name,
      symbolsIn(right).filter((name) => name !== index),
    );
    if (isSequence) this.indices.add(index!);
    else this.tuned.push(head.name);
    return true;
  }

  /** Tests for the s of `f(x_s)`, which is an iteration unless the method has a vector for each s. */
  private selectsIterate(index: string | undefined, value: Node): boolean {
    const { variables, usedByMethod, isFunction } = this.setting;
    const points = allNodes(value).flatMap((node) =>
      node.kind === 'derivative' || (node.kind === 'call' && isFunction(node.callee.name)) ? node.args : [],
    );
    const isSelected = (point: Node): boolean =>
      point.kind === 'name' && variables.has(point.name) && point.subscripts.some((one) => bareName(one) === index);
    return index !== undefined && !usedByMethod.has(index) && points.some(isSelected);
  }

  private isFree(name: string): boolean {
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
  private parameterOf(node: Node): { name: string; time?: Node } | undefined {
    const inner = ungrouped(node);
    const whole = this.wholeOf(inner);
    if (whole) return { name: whole };
    const use = inner.kind === 'power' && !this.hasIndexAbove(inner) ? undefined : scriptsOf(inner);
    const time = use?.scripts.length === 1 && this.isTime(use.scripts[0]) ? use.scripts[0] : undefined;
    const name = time ? use!.head.name : symbolOf(inner);
    return name && use && !this.setting.variables.has(use.head.name) && this.isFree(name) ? { name, time } : undefined;
  }

  /** Returns the parameter whose every entry a node stands for: x for the x_i of data, and x0 for the start of the author's own function. */
  private wholeOf(node: Node): string | undefined {
    const { notation, hasOptimum } = this.setting;
    if (node.kind !== 'name' || node.mark || node.subscripts.length === 0) return undefined;
    if (!notation)
      return this.sizesOf(node.name)?.length === node.subscripts.length &&
        node.subscripts.every((one) => this.isAnyIndex(one))
        ? node.name
        : undefined;
    const [index] = node.subscripts;
    return !hasOptimum &&
      node.name === this.iterate &&
      index.kind === 'number' &&
      Number(index.digits) === notation.first
      ? 'x0'
      : undefined;
  }

  /** The notation names the iterate only if the method has several variables. */
  private get iterate(): string | undefined {
    const { notation, variables } = this.setting;
    return variables.size === 1 ? [...variables][0] : notation?.iterate;
  }

  private isAnyIndex(script: Node): boolean {
    const name = bareName(script);
    return (
      name !== undefined && !this.setting.isKnown(name) && !this.relations.some(({ left }) => bareName(left) === name)
    );
  }

  /** Returns the sizes of a vector or a matrix that a hypothesis such as `x ∈ ℝ^d` introduces. */
  private sizesOf(name: string): readonly Node[] | undefined {
    const sizes = this.relations.flatMap((one) =>
      one.kind === 'member' && bareName(one.left) === name && one.set.kind === 'named' && one.set.sizes.length > 0
        ? [one.set.sizes]
        : [],
    );
    return sizes[0];
  }

  limitsOf(name: string): Limits {
    if (!this.limits.has(name)) this.limits.set(name, { lower: [], upper: [] });
    return this.limits.get(name)!;
  }

  private limit(node: Node, isStrict: boolean): Limit {
    const numbers = checkNumbers(node, this.setting.isFunction);
    return {
      text: numbers ? printed(numbers) : excerpt(node.span),
      isStrict,
      symbols: symbolsIn(node),
      isOfPoints: !numbers && this.isNonNegative(node),
    };
  }

  private addInequality(inequality: Inequality): void {
    const { left, right, isStrict } = inequality;
    const [distance, radius] = [left, right].map((side) =>
      side.kind === 'power' && side.exponent.kind === 'number' && side.exponent.digits === '2' ? side.base : undefined,
    );
    // `|x_0 - x*|^2 <= R^2` is a limit of R.
    if (distance?.kind === 'bars' && radius && this.parameterOf(radius)) {
      if (this.isSigned(this.parameterOf(radius)!.name))
        fail(radius.span, 'a radius cannot be negative', 'Leave out its range.');
      this.addInequality({ ...inequality, left: distance, right: radius });
      return;
    }
    if (
      this.addNegated(inequality) ||
      this.addSymmetric(inequality) ||
      [left, right].some((side) => this.indices.has(bareName(side)!))
    )
      return;
    this.expectAllTerms(inequality);
    const [lesser, greater] = [left, right].map((side) => this.parameterOf(side));
    if (this.addOfSequence(inequality)) return;
    // Of two parameters the lesser one is drawn second.
    const [subject, side, other] = lesser ? [lesser, 'upper' as const, right] : [greater, 'lower' as const, left];
    if (subject && !symbolsIn(other).includes(subject.name)) {
      const limits = this.limitsOf(subject.name);
      if (subject.time) limits.sequence ??= 'any';
      this.expectLimit(subject.name, side, other);
      if (subject.name === 'x0') limits.isSigned = true;
      if (!allNodes(other).every((node) => bareName(node) === 'Infinity' || node.kind === 'negate'))
        addLimit(limits[side], this.limit(other, isStrict));
      else limits.isSigned ||= side === 'lower';
      if (side === 'upper' && isNotPositive(other)) limits.isSigned = true;
      if (lesser && greater && symbolsIn(right).length > 0) this.limitsOf(greater.name);
    } else if (!this.addSolved(inequality)) this.addCondition(inequality, isStrict ? '<' : '<=');
  }

  /** Tests for sums and products of norms, of positive symbols, and of gaps such as f(x_0) - f*. */
  private isNonNegative(node: Node): boolean {
    if (node.kind === 'bars' || node.kind === 'number') return true;
    if (node.kind === 'name') return !node.mark && !this.isSigned(node.name) && !this.setting.isSigned(node.name);
    if (node.kind === 'power') return this.isNonNegative(node.base);
    if (node.kind === 'reduce') return this.isNonNegative(node.body);
    if (node.kind === 'binary' && node.operator === '-')
      return node.left.kind === 'call' && this.setting.isObjective([node.left.callee.name]) && isOptimum(node.right);
    const isMonotone =
      node.kind === 'call'
        ? ['sqrt', 'max'].includes(node.callee.name)
        : ['binary', 'product', 'group'].includes(node.kind);
    return isMonotone && childNodes(node).every((child) => this.isNonNegative(child));
  }

  /** Rejects a limit that no range can express. */
  private expectLimit(name: string, side: 'lower' | 'upper', limit: Node): void {
    const { notation, isFunction } = this.setting;
    if (!notation) {
      if (
        this.sizesOf(name)?.length === 2 &&
        this.relations.some((one) => one.kind === 'inequality' && sidesOf(one).some((node) => bareName(node) === name))
      )
        fail(
          limit.span,
          `it is not clear whether this limits the entries of ${name} or its eigenvalues`,
          `Write ${name}_{i,j} for the entries, or define a positive semidefinite matrix as B'*B.`,
        );
      return;
    }
    if (checkNumbers(limit, isFunction)) return;
    if (side === 'lower' && !this.isNonNegative(limit))
      fail(
        limit.span,
        `this limit of ${name} may be negative, which is not supported`,
        'Bound a distance or a gap, as in f(x_0) - f* <= B.',
      );
  }

  /** Handles `η_{t+1} <= η_t` and `η_1 <= 1/L`, and rejects other conditions on particular terms of a sequence. */
  private addOfSequence({ left, right, span }: Inequality): boolean {
    const [lesser, greater] = [left, right].map((side) => this.parameterOf(side));
    if (lesser?.time && lesser.name === greater?.name) {
      const [later, earlier] = [lesser, greater].map(({ time }) => offsetOf(time ?? left)!.offset);
      if (later !== earlier + 1) this.rejectSequence(span, lesser.name);
      this.limitsOf(lesser.name).sequence = 'nonincreasing';
      return true;
    }
    for (const one of [lesser, greater])
      if (one?.time && bareName(one.time) !== this.setting.notation!.counter) this.rejectSequence(span, one.name);
    const term = [left, right].find((side) => this.isTermOfSequence(side));
    if (term && !this.defined.has(headOf(term)!)) this.rejectSequence(span, headOf(term)!);
    if (term) this.conditions.push(excerpt(span));
    return term !== undefined;
  }

  /** Tests for the η_1 of a sequence η_t, unless η_1 is a constant in the formula of the sequence. */
  private isTermOfSequence(node: Node): boolean {
    if (node.kind !== 'name' || node.subscripts[0]?.kind !== 'number' || this.setting.variables.has(node.name))
      return false;
    const isTimed = (side: Node): boolean =>
      headOf(side) === node.name && !!scriptsOf(side)?.scripts.some((one) => this.isTime(one));
    const label = symbolOf(node)!;
    const isConstant = this.defined.has(label) || [...this.uses.values()].some((symbols) => symbols.includes(label));
    return !isConstant && !this.constant.has(node.name) && this.relations.flatMap(sidesOf).some(isTimed);
  }

  /** Tests whether a hypothesis allows a parameter to be negative. */
  private isSigned(name: string): boolean {
    return this.relations.some((one) => {
      if (one.kind === 'member')
        return symbolOf(one.left) === name && one.set.kind === 'named' && one.set.name === 'Reals';
      if (one.kind !== 'inequality') return false;
      if (one.left.kind === 'bars') return symbolOf(one.left.operand) === name;
      if (symbolOf(one.left) === name) return isNotPositive(one.right);
      return symbolOf(one.right) === name && allNodes(one.left).some(({ kind }) => kind === 'negate');
    });
  }

  /** Turns `-c > 0` into `c < 0`. */
  private addNegated(inequality: Inequality): boolean {
    const sides = [inequality.left, inequality.right].map(ungrouped);
    const isNegated = (side: Node): boolean => side.kind === 'negate' && this.parameterOf(side.operand) !== undefined;
    if (!sides.some(isNegated) || !sides.some(({ kind }) => kind === 'number')) return false;
    const [right, left] = sides.map((side): Node => {
      if (side.kind === 'negate') return side.operand;
      return isNotPositive(side) ? side : { kind: 'negate', operand: side, span: side.span };
    });
    this.addInequality({ ...inequality, left, right });
    return true;
  }

  /** Rejects `η_t <= 1/L for all t >= 3`, which leaves the first step sizes free. */
  private expectAllTerms({ left, right, span }: Inequality): void {
    const from = bareName(right) === this.setting.notation?.counter ? offsetOf(left) : undefined;
    if (!from || (!from.symbol && from.offset <= 1)) return;
    const limited = this.relations
      .filter((one) => one.kind === 'inequality' && one.span.source.text === span.source.text)
      .flatMap(sidesOf)
      .map((side) => this.parameterOf(side))
      .find((one) => one?.time);
    if (limited) this.rejectSequence(span, limited.name);
  }

  /** Turns `|β| < 1` into two limits of a parameter of the method. */
  private addSymmetric(inequality: Inequality): boolean {
    const { left, right } = inequality;
    const parameter = left.kind === 'bars' && !left.subscript ? this.parameterOf(left.operand) : undefined;
    if (left.kind !== 'bars' || !parameter || parameter.time) return false;
    const { usedByMethod } = this.setting;
    const inFormulas = [...this.uses].flatMap(([name, symbols]) => (usedByMethod.has(name) ? symbols : []));
    // Elsewhere |x| may be the norm of a vector.
    const isNumber = usedByMethod.has(parameter.name) || inFormulas.includes(parameter.name);
    if (!isNumber) return false;
    this.addInequality({ ...inequality, left: left.operand });
    this.addInequality({
      ...inequality,
      left: { kind: 'negate', operand: right, span: right.span },
      right: left.operand,
    });
    return true;
  }

  /** Turns `η L <= 1` into a limit of η. */
  private addSolved({ left, right, isStrict }: Inequality): boolean {
    const [a, b] = [left, right].map((side) => checkNumbers(side, this.setting.isFunction));
    const [name, second] = this.freeSymbols(left, right);
    if (!a || !b || !name || second || this.isSigned(name)) return false;
    const isLeft = symbolsIn(left).includes(name);
    const solution =
      isLeft && symbolsIn(right).includes(name) ? undefined : isLeft ? solveFor(name, a, b) : solveFor(name, b, a);
    if (!solution || [left, right].some((side) => this.hasSequence(side))) return false;
    const symbols = [left, right].flatMap(symbolsIn).filter((one) => one !== name);
    this.limitsOf(name)[isLeft === solution.isIncreasing ? 'upper' : 'lower'].push({
      text: printed(solution.value),
      isStrict,
      symbols,
    });
    return true;
  }

  private hasSequence(node: Node): boolean {
    return allNodes(node).some((part) => this.parameterOf(part)?.time);
  }

  private freeSymbols(...sides: readonly Node[]): string[] {
    const isNumber = (side: Node): boolean => checkNumbers(side, this.setting.isFunction) !== undefined;
    return [...new Set(sides.filter(isNumber).flatMap(symbolsIn))].filter((name) => this.isFree(name));
  }

  private addCondition(
    { left, right, span }: Inequality | Extract<Relation, { kind: 'equation' }>,
    sign: string,
  ): void {
    const [sequence] = [left, right]
      .flatMap((side) => allNodes(side))
      .flatMap((node) => (this.parameterOf(node)?.time ? this.parameterOf(node)! : []));
    if (sequence) this.rejectSequence(span, sequence.name);
    for (const name of this.freeSymbols(left, right)) this.limitsOf(name);
    // Every theorem is about horizons from 1.
    const isOfHorizon = this.setting.notation && bareName(right) === this.setting.notation.horizon;
    if (isOfHorizon && left.kind === 'number' && Number(left.digits) + Number(sign === '<') <= 1) return;
    const [a, b] = [left, right].map((side) => this.limit(side, false).text);
    this.conditions.push(
      sign.startsWith('<') && left.kind === 'number' ? `${b} ${sign.replace('<', '>')} ${a}` : `${a} ${sign} ${b}`,
    );
  }

  /** Adds a condition such as `a != b` or `a <= 1 or a = 2`. */
  private addOther(condition: Node): void {
    if (!isCondition(condition))
      fail(
        condition.span,
        'this is neither a definition nor a condition',
        'Write numerals without commas, and each limit on its own.',
      );
    const sequence = allNodes(condition)
      .map((node) => this.parameterOf(node))
      .find((one) => one?.time);
    if (sequence) this.rejectSequence(condition.span, sequence.name);
    this.conditions.push(excerpt(condition.span));
  }

  private rejectSequence(span: Span, name: string): never {
    const t = this.setting.notation!.counter;
    return fail(
      span,
      `this condition on the sequence ${name} is not supported`,
      `A sequence can have limits, as in 0 < ${name}_${t} <= 1/L, and can be nonincreasing: ${name}_{${t}+1} <= ${name}_${t}.`,
    );
  }

  /** Solves an equation such as `T = 4/ε^2` or `|x_0 - x*| = R` for its free symbol. */
  private solve(equation: Equation): void {
    if (equation.kind === 'draw') fail(equation.left.span, 'this cannot be drawn at random');
    const { left, right } = equation;
    if (left.kind === 'power' && this.isTime(left.exponent))
      fail(
        left.span,
        'it is not clear whether this superscript is an iteration or an exponent',
        'Write the iteration as a subscript.',
      );
    const name = this.parameterOf(right)?.name;
    const [a, b] = [left, right].map((side) => checkNumbers(side, this.setting.isFunction));
    const [free, second] = this.freeSymbols(left, right);
    const solution =
      a && b && free && !second && !this.isSigned(free) ? (solveFor(free, a, b) ?? solveFor(free, b, a)) : undefined;
    if (name && name !== 'I') this.definitions[name] = excerpt(left.span);
    else if (solution && !(symbolsIn(left).includes(free) && symbolsIn(right).includes(free))) {
      this.definitions[free] = printed(solution.value);
      const limits = this.limits.get(free);
      for (const { text, isStrict } of limits?.lower ?? [])
        this.conditions.push(`${free} ${isStrict ? '>' : '>='} ${text}`);
      for (const { text, isStrict } of limits?.upper ?? [])
        this.conditions.push(`${free} ${isStrict ? '<' : '<='} ${text}`);
      this.limits.delete(free);
    } else
      fail(
        spanning(left.span, right.span),
        'this equation defines no new symbol, and a random test would never meet it',
        'Write it as an inequality, or put the value into the assumption, as in smooth(1).',
      );
  }

  /** The points of `x ∈ ℝ^2` have two coordinates. A symbol such as the n of ℝ^n is any dimension. */
  private addDimension({ name, sizes }: Extract<SetNode, { kind: 'named' }>, span: Span): void {
    if (sizes.length > 1) fail(span, 'the iterate cannot be a matrix', 'Write it as a vector in ℝ^d.');
    if (name !== 'Reals' && NUMBER_SETS.includes(name))
      fail(span, 'the points cannot be confined to this set', 'Write ℝ or ℝ^d.');
    const size = sizes.length === 0 ? '1' : sizes[0].kind === 'number' ? sizes[0].digits : undefined;
    if (name === 'Reals' && size && !this.conditions.includes(`d = ${size}`)) this.conditions.push(`d = ${size}`);
  }

  private addIntegers(left: Node, set: Extract<SetNode, { kind: 'integers' }>, span: Span): void {
    const parameter = this.parameterOf(left);
    if (set.first.kind === 'negate')
      fail(set.first.span, 'a range of integers cannot start below 0', 'Shift the parameter.');
    if (parameter?.time)
      fail(
        span,
        'an arbitrary sequence of integers is not supported',
        `For a random index write ${spanText(left.span)} ~ 1..n.`,
      );
    if (parameter) this.limitsOf(parameter.name).isInteger = true;
    this.addInequality({ kind: 'inequality', left: set.first, right: left, isStrict: false, span });
    if (set.last) this.addInequality({ kind: 'inequality', left, right: set.last, isStrict: false, span });
  }

  private addMembership({ left, set, span }: Extract<Relation, { kind: 'member' }>): void {
    const parameter = this.parameterOf(left);
    if (set.kind === 'integers') {
      this.addIntegers(left, set, span);
      return;
    }
    const { notation } = this.setting;
    const isOfSpace = headOf(left) === (set.isDomain ? notation?.objective : this.iterate);
    if (notation && isOfSpace) this.addDimension(set, span);
    if ((notation && isOfSpace) || set.isDomain) return;
    if (notation && parameter && set.sizes.length > 0 && this.setting.usedByMethod.has(parameter.name))
      fail(
        span,
        'a parameter of a method must be a number',
        'To start a vector anywhere, add a line such as "any u0" to the method.',
      );
    const isOfNumbers = NUMBER_SETS.includes(set.name);
    if (!notation && !isOfNumbers)
      fail(span, `the set ${set.name} is not supported`, 'Write ℝ, ℝ^d, ℝ_+^d, ℕ or an interval.');
    // That a point lies in the space or in the feasible set goes without saying.
    if (!parameter || !isOfNumbers || (this.setting.notation && set.sizes.length > 0)) return;
    const limits = this.limitsOf(parameter.name);
    if (parameter.time) limits.sequence ??= 'any';
    limits.isInteger ||= set.name === 'Naturals';
    limits.isSigned = set.name === 'Reals';
    if (set.sizes.length > 0) limits.sizes = set.sizes.map((size) => spanText(size.span));
    for (const size of set.sizes.flatMap((one) => bareName(one) ?? []))
      if (this.isFree(size)) this.limitsOf(size).isInteger = true;
  }
}

/** Returns the functions of `min f`, `min_x f(x) + h(x)` or `f(x*)`, and nothing for any other formula. */
function optimizedBy(original: Node, operator: 'min' | 'argmin'): string[] {
  const node = ungrouped(original);
  const functionsAt = (sum: Node, isPoint: (arg: Node) => boolean): string[] => {
    const term = ungrouped(sum);
    if (term.kind === 'call') return term.args.length === 1 && isPoint(term.args[0]) ? [term.callee.name] : [];
    const parts =
      term.kind === 'binary' && term.operator === '+' ? childNodes(term).map((one) => functionsAt(one, isPoint)) : [];
    return parts.some(({ length }) => length === 0) ? [] : parts.flat();
  };
  if (node.kind === 'reduce' && node.operator === operator && !node.binder.upper)
    return functionsAt(node.body, (arg) => bareName(arg) === node.binder.variable.name);
  const [head, operand, extra] = node.kind === 'call' ? [node.callee, ...node.args] : childNodes(node);
  if (operand && !extra && bareName(head)?.replace('inf', 'min') === operator) {
    const name = bareName(operand);
    return name ? [name] : functionsAt(operand, (arg) => bareName(arg) !== undefined);
  }
  return operator === 'min' ? functionsAt(node, (arg) => scriptsOf(arg)?.head.mark === '*') : [];
}

/** Puts a part of a formula between two texts, in the same notation. */
function wrapped(before: string, span: Span, after: string): string {
  const text = excerpt(span);
  return isLatex(text) ? `$${before.replace('sqrt', '\\sqrt')}${text}${after}$` : before + text + after;
}

const INVERSE_POWERS = {
  2: (span: Span) => wrapped('sqrt(', span, ')'),
  '-1': (span: Span) => wrapped('1/(', span, ')'),
};

const isNotPositive = (node: Node): boolean =>
  node.kind === 'negate' || (node.kind === 'number' && Number(node.digits) === 0);

/** Of two equal limits the strict one stays. */
function addLimit(limits: Limit[], limit: Limit): void {
  const position = limits.findIndex(({ text }) => text === limit.text);
  if (position < 0) limits.push(limit);
  else if (limit.isStrict) limits[position] = limit;
}

/** Tests for f*, f(x*), inf f and min_x f(x). */
function isOptimum(node: Node): boolean {
  if (node.kind === 'name') return isOptimalValue(node);
  if (node.kind === 'reduce') return node.operator === 'min' && !node.binder.upper;
  return (
    node.kind === 'call' && (scriptsOf(node.args[0])?.head.mark === '*' || ['inf', 'min'].includes(node.callee.name))
  );
}
