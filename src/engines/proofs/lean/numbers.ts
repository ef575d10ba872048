/**
 * Handles the formulas that depend only on k and the parameters, for one inequality (obligation) of a Lean proof.
 *
 * The checker evaluates such a formula to a rational function of the coordinates that parametrize the hypotheses
 * (`coordinates.ts`). This file proves in Lean that the formula has that value, so that our tactic `algebra` can use
 * it, and decides comparisons. The proofs are appended to a `Script`. A scope gives the Lean terms of a formula's bound
 * variables (`scope.ts`).
 */

import { append } from '../../../common/arrays.ts';
import { COUNTER, HORIZON, reference } from '../../../language/ir/build.ts';
import type { Limit } from '../../../language/ir/inequalities.ts';
import type { Expr, ExprOf, Reference, Variable } from '../../../language/ir/nodes.ts';
import { isOfRun } from '../../../language/ir/time.ts';
import * as IR from '../../../language/ir/traverse.ts';
import type { Environment } from '../checker/evaluator.ts';
import { type Fraction, fraction, integerOf, negate, ZERO } from '../checker/field.ts';
import { keyOfTerms } from '../checker/history.ts';
import type { ArbitrarySequence } from '../checker/hypotheses.ts';
import { Obligation, type Setting, type Stage } from '../checker/obligation.ts';
import type { SymbolicRun } from '../checker/oracles.ts';
import { EmptyRegion } from '../checker/region.ts';
import { canonicalKey } from '../checker/statement.ts';
import { type Observer, parametrize } from '../parametrization.ts';
import { type Coordinate, Coordinates, has, type RegionSymbol, type Sign, type Signed } from './coordinates.ts';
import type { Printer } from './printer.ts';
import { at, type Count, cast, count, countText, type Scope, shifted } from './scope.ts';
import { applied, decline, type Script } from './script.ts';

/** A scope that also has the values of its bound numbers. */
export interface NumberScope extends Scope {
  readonly numbers?: ReadonlyMap<Variable, Fraction>;
}

/** The Lean variable for the origin: the first iteration that is executed in an obligation about every k. */
export const ORIGIN = "m'";

/** Imposes the hypotheses of one obligation, and evaluates numbers under them. */
export class Numbers {
  coordinates!: Coordinates;
  /**
   * The checker's obligation. It is missing if the hypotheses contradict each other, which already ends the Lean proof.
   */
  readonly obligation?: Obligation;
  /** The iteration that the obligation is about. */
  k: Count;
  private run!: SymbolicRun;
  private readonly linked = new Set<string>();
  private readonly history: number;
  readonly printer: Printer;
  readonly script: Script;

  constructor(printer: Printer, script: Script, setting: Setting, stage: Stage) {
    this.printer = printer;
    this.script = script;
    this.history = 'history' in stage ? stage.history : 0;
    this.k = 'k' in stage ? count('', stage.k) : count(ORIGIN, stage.history);
    const observer: Observer = {
      region: (region) => {
        const describe = {
          symbol: (symbol: RegionSymbol) => this.symbol(symbol),
          count: (value: Fraction) => this.countOf(value),
        };
        this.coordinates = new Coordinates(region, script, describe);
      },
      change: (change) => this.coordinates.change(change),
      hypothesis: (condition, value, run) => this.assume(condition, value, run),
    };
    try {
      this.obligation = new Obligation(setting, stage, (obligation) => parametrize(obligation, observer));
    } catch (error) {
      if (!(error instanceof EmptyRegion)) throw error;
      script.lines.push(`exact (${this.coordinates.contradiction()}).elim`);
      return;
    }
    [this.run] = this.obligation.runs;
    const fixed = integerOf(this.obligation.k);
    if (fixed === undefined || 'k' in stage) return;
    script.lines.push(`obtain rfl : ${ORIGIN} = ${fixed - this.history} := by omega`);
    this.k = count('', fixed);
  }

  private get region() {
    return this.coordinates.region;
  }

  private symbol({ name, operands }: RegionSymbol): Coordinate {
    const { printer, script } = this;
    const { problem, model } = printer;
    const sequence = model.statement.sequences.find(({ term }) => name === `term ${canonicalKey(term)}`);
    if (sequence) return this.term(sequence, operands[0]);
    if (/^(sum|product) /.test(name))
      decline('the export does not translate a sum or product over iterations in a multiplier');
    if (name === 'the iteration') {
      const origin = cast(ORIGIN);
      const history = this.history;
      return {
        name: script.obtain('uh', `(⟨${origin} + ${history}, by algebra⟩ : ∃ k : R, ${origin} = k - ${history})`)[0],
      };
    }
    const isInitial = (name === 'D' || name === 'Delta') && !model.statement.symbols.has(name);
    if (!isInitial && !model.statement.symbols.has(name) && !model.naturals.has(name))
      decline(`the export has no "${name}"`);
    const text = problem.symbol(name);
    if (!isInitial) return { name: model.naturals.has(name) ? cast(text) : text };
    const inside = problem.has('feasible-set') ? ` ${model.hypothesis('start_feasible')}` : '';
    const sign = name === 'D' ? 'norm_nonneg _' : `sub_nonneg (${model.hypothesis('minimizer')} _${inside})`;
    return { name: text, low: script.have(has('weak', text), `of_eq (${sign}) ${model.hypothesis(`${name}_def`)}`) };
  }

  /** Introduces the coordinate of one term of an arbitrary sequence, which measures its position between the limits. */
  private term(sequence: ArbitrarySequence, time: Fraction): Coordinate {
    const { printer, script, region } = this;
    const { lower, upper } = sequence;
    const name = printer.problem.arbitrarySequence(sequence);
    const base = this.k.base;
    const offset = integerOf(region.subtract(time, this.valueOf(count(base)))) ?? -1;
    if (offset < 0) decline(`the proof uses a term of ${name} outside the iterations that it executes`);
    const k = countText(count(base, offset));
    const text = applied(name, k);
    const proveLimit = (limit: Limit): string => {
      this.value(limit.value, {});
      const hypothesis = applied(printer.model.hypothesis(`${name}_${limit.side}`), k);
      return `(Has.${limit.isStrict ? 'lt' : 'le'}_iff.mp (${hypothesis}))`;
    };
    const above = lower && proveLimit(lower);
    const below = upper && proveLimit(upper);
    if (!above && !below) return { name: `(${text})` };
    if (!above || !below) {
      const [distance, low] = script.obtain('uhh', above ? `Has.above ${above}` : `Has.below ${below}`);
      return { name: distance, low };
    }
    const from = printer.typed(lower.value, {});
    const to = printer.typed(upper.value, {});
    const room = `(Has.of_eq (a := ${to} - ${from} - (${text} - ${from})) ${below} (by algebra))`;
    const [position, low, high, equation] = script.obtain('uhhh', `Has.scaled ${room} ${above}`);
    script.rewrite(text, `${from} + (${to} - ${from}) * ${position}`, `by rw [← ${equation}]; algebra`);
    return { name: position, low, high };
  }

  /** Prints the symbolic exponent of a power, which is the origin or the horizon. */
  private countOf(value: Fraction): string {
    const isOrigin = this.k.base && this.region.equals(value, this.valueOf(count(ORIGIN)));
    return isOrigin ? ORIGIN : this.printer.natural(reference(HORIZON));
  }

  private valueOf({ base, offset }: Count): Fraction {
    const origin = base ? this.region.subtract(this.region.symbol('the iteration'), fraction(this.history)) : ZERO;
    return this.region.add(origin, fraction(offset));
  }

  environment({ counts = new Map(), numbers = new Map() }: NumberScope): Environment {
    return { numbers: new Map([...[...counts].map(([of, value]) => [of, this.valueOf(value)] as const), ...numbers]) };
  }

  /** Returns the value of a number without proving anything about it. */
  peek(expr: Expr, scope: NumberScope): Fraction {
    return this.run.number(expr, this.environment(scope));
  }

  private assume(condition: Expr, value: Fraction, run: SymbolicRun): void {
    const { printer, script } = this;
    this.run = run;
    const scope = IR.mentions(condition, COUNTER) ? at(this.k) : {};
    const { primitive } = condition as ExprOf<'apply'>;
    const [lesser, greater] = primitive.startsWith('<') ? condition.args : condition.args.toReversed();
    const checked = run.comparison(condition, this.environment(scope)).sign;
    const sign = ({ zero: 'zero', nonnegative: 'weak', positive: 'strict' } as const)[checked];
    let text = '';
    let proof = '';
    if (printer.isNaturalComparison(condition)) {
      const a = printer.natural(lesser, scope);
      const b = printer.natural(greater, scope);
      // The checker reads a < b for iterations as a + 1 <= b.
      const low =
        primitive.endsWith('=') || sign === 'strict' ? a : countText(shifted(printer.count(lesser, scope), 1));
      text = `${cast(b)} - ${cast(low)}`;
      proof = `Has.nat_${{ zero: 'eq', weak: 'le', strict: 'lt' }[sign]} (by omega)`;
    } else {
      for (const side of condition.args) this.value(side, scope);
      text = `${printer.typed(greater, scope)} - ${printer.typed(lesser, scope)}`;
      const hypothesis = `(by first | with_reducible assumption | (subst position; assumption) : ${printer.text(condition, scope)})`;
      proof =
        sign === 'zero'
          ? `Has.eq_iff.mp (Eq.symm ${hypothesis})`
          : `Has.${sign === 'weak' ? 'le' : 'lt'}_iff.mp ${hypothesis}`;
    }
    this.coordinates.assume({ sign, text, proof: script.have(has(sign, text), proof) }, value);
  }

  /** Returns the value of a number, and adds the equations with which `algebra` computes the same value. */
  value(expr: Expr, scope: NumberScope): Fraction {
    const value = this.peek(expr, scope);
    const text = this.printer.text(expr, scope);
    if (!this.linked.has(text)) {
      this.link(expr, scope, text, value);
      this.linked.add(text);
    }
    return value;
  }

  /** Proves the sign of a number as it is written. */
  prove(expr: Expr, scope: NumberScope, sign: Sign): string {
    return this.coordinates.prove(this.value(expr, scope), sign, this.printer.typed(expr, scope));
  }

  /** Returns the reciprocal of a number, and proves the signs from which `algebra` sees that it is not 0. */
  divisor(expr: Expr, scope: NumberScope): Fraction {
    const isPower = IR.isApply(expr, 'power') && IR.constantIndex(expr.args[1]) !== undefined;
    if (IR.isApply(expr, 'multiply') || isPower)
      for (const arg of expr.args.slice(0, isPower ? 1 : 2)) this.divisor(arg, scope);
    else if (expr.op !== 'literal') this.prove(expr, scope, 'strict');
    return this.region.inverseOfPositive(this.value(expr, scope));
  }

  private link(expr: Expr, scope: NumberScope, text: string, value: Fraction): void {
    const { coordinates, script, printer } = this;
    const [first, second] = expr.args;
    const rule = (proof?: string): void => {
      if (proof) script.rewrite(text, coordinates.text(value), proof);
    };
    const rewritten = printer.rewritten(expr);
    if (rewritten) this.value(rewritten, scope);
    else if (expr.op === 'variable') this.variable(expr, scope, text, value);
    else if (expr.op === 'reduce' && expr.by === 'sum' && expr.index.sort === 'iteration') this.sum(expr, scope);
    else if (expr.op === 'if') {
      const [holds, proof] = this.decide(first, scope);
      this.value(expr.args[holds ? 1 : 2], scope);
      rule(`(if_${holds ? 'pos' : 'neg'} ${proof}).trans (by algebra)`);
    } else if (IR.isApply(expr, 'divide', 'divideOrZero')) {
      this.value(first, scope);
      this.divisor(second, scope);
    } else if (IR.isApply(expr, 'sqrt')) {
      this.value(first, scope);
      rule(`sqrt_eq ${coordinates.prove(value, 'weak')} (by algebra)`);
    } else if (IR.isApply(expr, 'power')) rule(this.power(expr, scope));
    else if (IR.isApply(expr, 'max', 'min', 'abs')) rule(this.extremum(expr, scope, value));
    else if (IR.isApply(expr, 'add', 'subtract', 'multiply', 'negate'))
      for (const arg of expr.args) this.value(arg, scope);
    else if (expr.op !== 'literal') printer.unsupported(expr);
  }

  private variable(expr: Reference, scope: NumberScope, text: string, value: Fraction): void {
    const { printer, coordinates, script } = this;
    const { model } = printer;
    const { variable } = expr;
    const definition = variable.role === 'parameter' && model.statement.definitions.get(variable.symbol);
    const define = (proof: string): void =>
      script.rewrite(text, coordinates.text(value), `Eq.trans (${proof}) (by algebra)`);
    if (scope.numbers?.has(variable)) return;
    if (definition) {
      this.value(definition, {});
      define(model.hypothesis(`${variable.symbol}_def`));
    } else if (isOfRun(expr)) {
      const time = printer.count(IR.timeOf(expr)!, scope);
      const isLocal = variable.role === 'local';
      if (time.base && time.offset <= 0 && !isLocal) {
        coordinates.adopt(value, { name: `(${text} : R)` });
        return;
      }
      const equation = model.equation(variable, isLocal || time.offset > 0 ? 'step' : 'start');
      if (!equation?.value) printer.unsupported(expr);
      const instance = printer.instance(equation!, shifted(time, isLocal ? 0 : -1), count(''), '');
      this.value(equation!.value!, instance.scope);
      define(applied(printer.equationName(equation!), ...instance.args));
    } else coordinates.text(value);
  }

  /** Splits the last terms off a sum of numbers. The sum up to the origin is a coordinate, whose sign is not proved. */
  private sum(expr: ExprOf<'reduce'>, scope: NumberScope): void {
    const { printer, script, region } = this;
    const { terms, length, termAt } = printer.summand(expr, scope);
    const total = (offset: number): string => applied('total', terms, countText(count(length.base, offset)));
    if (length.offset < 0 || (length.base && length.base !== ORIGIN)) printer.unsupported(expr);
    if (length.base) {
      const key = `sum ${keyOfTerms(expr)}`;
      const origin = this.valueOf(count(ORIGIN));
      const symbol = region.symbols.find(({ name, operands }) => name === key && region.equals(operands[0], origin));
      const { value } = symbol ?? printer.unsupported(expr);
      this.coordinates.adoptUnsigned(value, `(${total(0)})`);
    } else script.rewrite(total(0), '0', 'rfl');
    for (let offset = 0; offset < length.offset; offset++) {
      const inner = termAt(count(length.base, offset));
      this.value(expr.args[2], inner);
      script.rewrite(total(offset + 1), `${total(offset)} + (${printer.text(expr.args[2], inner)})`, 'rfl');
    }
  }

  /** Returns a proof of the value of a power, unless its exponent is a numeral. */
  private power(expr: Expr, scope: NumberScope): string | undefined {
    const { region, printer } = this;
    const base = this.value(expr.args[0], scope);
    const exponent = this.peek(expr.args[1], scope);
    const text = printer.typed(expr.args[0], scope);
    const fixed = integerOf(exponent);
    const exponentText = printer.natural(expr.args[1], scope);
    if (`${fixed}` === exponentText) return undefined;
    if (fixed !== undefined)
      return `(congrArg (fun n : Nat => ${text} ^ n) (by omega : (${exponentText} : Nat) = ${fixed})).trans (by algebra)`;
    for (const symbol of region.symbols.filter(({ name }) => name === 'power'))
      for (const multiple of [1, 2, 3, 4]) {
        const [root, times] = symbol.operands;
        const rest = integerOf(region.subtract(exponent, region.multiply(fraction(multiple), times))) ?? -1;
        const degree = [1, 2, 3, 4, 6, 8].find(
          (l) => rest >= 0 && region.equals(region.power(root, l), region.power(base, multiple)),
        );
        const split = `${multiple} ${degree} ${rest} (by omega) (by algebra)`;
        if (degree)
          return `(power_eq (base := ${text}) ${this.coordinates.equationOf(symbol)} ${split}).trans (by algebra)`;
      }
    return printer.unsupported(expr);
  }

  /**
   * Returns a proof of the value of a maximum, a minimum or an absolute value. It drops the operands that others
   * dominate, by a lemma that it first proves for arbitrary numbers in the same order.
   */
  private extremum(expr: ExprOf<'apply'>, scope: NumberScope, result: Fraction): string {
    const { region, printer, coordinates } = this;
    const which = expr.primitive === 'min' ? 'min' : 'max';
    const operands: string[] = [];
    const candidates: { name: string; text: string; value: Fraction }[] = [];
    const abstract = (part: Expr): string => {
      if (IR.isApply(part, which)) return part.args.map(abstract).reduce((a, b) => `(${which} ${a} ${b})`);
      const isAbs = which === 'max' && IR.isApply(part, 'abs');
      const operand = isAbs ? part.args[0] : part;
      const value = this.value(operand, scope);
      const text = printer.typed(operand, scope);
      const name = `a${operands.push(text)}'`;
      append(candidates, [
        { name, text, value },
        ...(isAbs ? [{ name: `(-${name})`, text: `(-${text})`, value: negate(value) }] : []),
      ]);
      return isAbs ? `(abs ${name})` : name;
    };
    const pattern = abstract(expr);
    const premises: string[] = [];
    const proofs: string[] = [];
    const dominates = (a: (typeof candidates)[number], b: typeof a): boolean => {
      const [high, low] = which === 'max' ? [a, b] : [b, a];
      const gap = region.subtract(high.value, low.value);
      if (!region.sign(gap)) return false;
      premises.push(`Has .weak (${high.name} - ${low.name}) → `);
      proofs.push(coordinates.prove(gap, 'weak', `${high.text} - ${low.text}`));
      return true;
    };
    let left: typeof candidates = [];
    for (const next of candidates)
      if (!left.some((kept) => dominates(kept, next))) left = [...left.filter((kept) => !dominates(next, kept)), next];
    const names = operands.map((_, i) => `a${i + 1}'`).join(' ');
    const reduced = left.map(({ name }) => name).reduce((a, b) => `(${which} ${a} ${b})`);
    const lemma = this.script.have(
      `∀ ${names} : R, ${premises.join('')}${pattern} = ${reduced}`,
      `by intro ${names}; extrema`,
    );
    const simplified = `(${[lemma, ...operands, ...proofs].join(' ')})`;
    if (left.length === 1) return `${simplified}.trans (by algebra)`;
    const symbol =
      left.length === 2 && region.symbols.find(({ name, value }) => name === which && region.equals(value, result));
    const equation = symbol ? coordinates.equationOf(symbol) : printer.unsupported(expr);
    return `${simplified}.trans (congr_pair ${which} ${equation} (by algebra) (by algebra) (by algebra))`;
  }

  /**
   * Decides a condition, and proves it or its negation.
   *
   * @param coin - Decides a test of a random integer.
   */
  decide(expr: Expr, scope: NumberScope, coin?: (test: Expr) => [boolean, string]): [holds: boolean, proof: string] {
    const { printer } = this;
    const [first, second] = expr.args;
    if (IR.isApply(expr, 'not')) {
      const [holds, proof] = this.decide(first, scope, coin);
      return [!holds, holds ? `(not_not_intro ${proof})` : proof];
    }
    if (IR.isApply(expr, 'or', 'and')) {
      const isOr = expr.primitive === 'or';
      const [a, p] = this.decide(first, scope, coin);
      if (a === isOr) return [a, isOr ? `(Or.inl ${p})` : `(not_and_of_not_left _ ${p})`];
      const [b, q] = this.decide(second, scope, coin);
      if (b === isOr) return [b, isOr ? `(Or.inr ${q})` : `(not_and_of_not_right _ ${q})`];
      return [b, isOr ? `(not_or.mpr ⟨${p}, ${q}⟩)` : `(And.intro ${p} ${q})`];
    }
    if (printer.siteOf(first)) return coin?.(expr) ?? printer.unsupported(expr);
    return this.decideComparison(expr, scope);
  }

  private decideComparison(expr: Expr, scope: NumberScope): [holds: boolean, proof: string] {
    const { printer, coordinates, region } = this;
    const holds = this.run.holds(expr, this.environment(scope));
    if (printer.isNaturalComparison(expr)) return [holds, '(by omega)'];
    const { primitive } = expr as ExprOf<'apply'>;
    const [a, b] = expr.args.map((side) => ({ value: this.value(side, scope), text: printer.typed(side, scope) }));
    const above = (low: typeof a, high: typeof a, sign: Sign): string =>
      `(Has.${sign === 'weak' ? 'le' : 'lt'}_iff.mpr ${coordinates.prove(region.subtract(high.value, low.value), sign, `${high.text} - ${low.text}`)})`;
    if (primitive === '=' || primitive === '!=') {
      if (holds === (primitive === '=')) return [holds, holds ? '(by algebra)' : '(not_not_intro (by algebra))'];
      const isLess = region.sign(region.subtract(b.value, a.value));
      return [
        holds,
        isLess ? `(Std.ne_of_lt ${above(a, b, 'strict')})` : `(Std.ne_of_lt ${above(b, a, 'strict')}).symm`,
      ];
    }
    const [low, high] = primitive.startsWith('<') ? [a, b] : [b, a];
    const isWeak = primitive.endsWith('=');
    if (holds) return [true, above(low, high, isWeak ? 'weak' : 'strict')];
    return [false, `(Std.not_${isWeak ? 'le' : 'lt'}.mpr ${above(high, low, isWeak ? 'strict' : 'weak')})`];
  }

  /** Prints a multiplier so that `positivity` sees its sign: by its value, or else by the signs of its parts. */
  multiplier(expr: Expr, scope: NumberScope, least: Sign = 'weak'): string {
    const found: Signed | undefined = this.coordinates.signed(this.peek(expr, scope));
    if (found && (least === 'weak' || found.sign === 'strict')) return found.text;
    const [first, second] = expr.args;
    const exponent = IR.isApply(expr, 'power') ? IR.constantIndex(second) : undefined;
    if (exponent !== undefined && exponent % 2 === 0)
      return `(${this.coordinates.text(this.peek(first, scope))} ^ 2) ^ ${exponent / 2}`;
    if (exponent !== undefined) return `(${this.multiplier(first, scope, least)}) ^ ${exponent}`;
    if (!IR.isApply(expr, 'add', 'multiply', 'divide')) decline('the sign of a multiplier is not exported');
    const [a, b] = expr.args.map((arg) => `(${this.multiplier(arg, scope)})`);
    return `${a} ${expr.primitive === 'add' ? '+' : expr.primitive === 'multiply' ? '*' : '/'} ${b}`;
  }
}
