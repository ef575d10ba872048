/**
 * Evaluates the formulas of a theorem symbolically, and records the equations with which Lean repeats the evaluation.
 *
 * A vector evaluates to a linear combination of Lean terms, and a number to a form: a linear combination of inner
 * products and function values (`space.ts`). The equations let `algebra`, our Lean tactic for identities, unfold the
 * update rule in the same way. The run is unfolded back to its origin, the first iteration that is executed, in which
 * the state is arbitrary. A table is a variable with one vector for each component or worker, and a round is one pass
 * of the method's inner loop.
 */

import { START } from '../../../language/check/condition.ts';
import { literal, reference } from '../../../language/ir/build.ts';
import type { Expr, ExprOf, Reference, Variable } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import { MINUS_ONE, ONE } from '../checker/field.ts';
import { NOTHING, type Space, single } from '../checker/space.ts';
import { type Equation, isChoice } from './model.ts';
import { type NumberScope, type Numbers, ORIGIN } from './numbers.ts';
import { gossipStep, type Printer } from './printer.ts';
import { at, type Count, cast, count, countText, shifted, withTerm } from './scope.ts';
import { applied, decline, indent, Script } from './script.ts';
import { type Draw, type Form, filled, HOLE, type LeanVector, type Terms } from './space.ts';
import { counterOf } from './statement.ts';

/** The Lean terms of a formula's bound variables, with the values of those that are vectors. */
export interface Bindings extends NumberScope {
  readonly vectors?: ReadonlyMap<Variable | Expr, LeanVector>;
}

/** A vector as a Lean term, and its symbolic value. */
export interface Value {
  readonly text: string;
  readonly vector: LeanVector;
}

export const bind = (scope: Bindings, of: Variable | Expr, { text, vector }: Value): Bindings => ({
  ...withTerm(scope, of, text),
  vectors: new Map(scope.vectors).set(of, vector),
});

/** A coin flip: the test whether a random integer from 0 to `size - 1` equals `target`. */
export interface Coin {
  readonly draw: Draw;
  readonly target: string;
  readonly size: Expr;
}

export const coinText = ({ draw, target }: Coin): string => `${draw.text} = ${target}`;

/** The formula depends on a coin flip. The caller evaluates it again for both outcomes. */
export class CoinNeeded extends Error {
  readonly coin: Coin;

  constructor(coin: Coin) {
    super();
    this.coin = coin;
  }
}

/** What the invariants say about the state at the origin, with proofs: equations, and the points that are feasible. */
export interface KnownState {
  readonly equations: readonly { readonly expr: Expr; readonly proof: string }[];
  readonly feasible: ReadonlyMap<Variable, string>;
}

/**
 * A nonnegative number, given by its square as a term and as a form. `proof` shows that it is the root of that square.
 */
interface Root {
  readonly text: string;
  readonly form: Form;
  readonly proof: string;
}

/** Evaluates the arithmetic and the variables of a method. The subclass in `oracles.ts` evaluates the oracle calls. */
export abstract class Evaluator {
  readonly printer: Printer;
  readonly space: Space;
  /** The equations so far. If the method flips a coin, each outcome has its own evaluator and equations. */
  script: Script;
  readonly numbers: Numbers;
  readonly terms: Terms;
  readonly state: KnownState;
  readonly flip?: { readonly coin: Coin; readonly outcome: boolean };

  constructor(
    numbers: Numbers,
    terms: Terms,
    state: KnownState,
    flip?: { readonly coin: Coin; readonly outcome: boolean },
  ) {
    this.numbers = numbers;
    this.terms = terms;
    this.state = state;
    this.flip = flip;
    [this.printer, this.space] = [numbers.printer, terms.space];
    this.script = new Script(numbers.script);
  }

  /** The initial point. */
  abstract get start(): LeanVector;
  protected abstract call(expr: ExprOf<'oracle'>, scope: Bindings): LeanVector;
  protected abstract functionValue(expr: ExprOf<'oracle'>, scope: Bindings): Form;
  /** Evaluates a step whose length depends on the run. */
  protected abstract adaptiveStep(expr: Expr, scope: Bindings): LeanVector | undefined;
  protected abstract gossip(expr: ExprOf<'reduce'>, scope: Bindings): LeanVector;

  value(expr: Expr, scope: Bindings): Value {
    return { text: this.printer.text(expr, scope), vector: this.vector(expr, scope) };
  }

  /** Computes a value, and discards the equations that would prove it. */
  withoutProof<T>(compute: () => T): T {
    const { script } = this;
    this.script = new Script(script);
    const result = compute();
    this.script = script;
    return result;
  }

  /** Returns the random draw that a node of the update rule makes in iteration k. */
  draw(site: Parameters<Printer['draw']>[0], k: Count, scope: Bindings): Draw {
    const { model, problem } = this.printer;
    const position = model.sites.indexOf(site);
    const first = position < model.sites.length - 1 ? '.first' : '';
    const last = counterOf(this.printer);
    const proof = `(${applied(`${problem.outcomes.chance}.draw`, last, countText(k))} (by omega))${'.second'.repeat(position)}${first}`;
    const text = this.printer.draw(site, k, scope);
    return {
      text,
      proof: site.isInLoop ? `(${applied(`${proof}.member`, countText(scope.round!.count))} (by omega))` : proof,
    };
  }

  /** Prints a subscript, and records it if it is a random index. */
  index(expr: Expr, scope: Bindings): string {
    const text = this.printer.text(expr, scope);
    const site = this.printer.siteOf(expr);
    if (site)
      this.terms.randomIndices.set(
        text,
        this.draw(site, this.printer.count(IR.timeOf(expr as Reference)!, scope), scope),
      );
    return text;
  }

  /** Decides a condition for this outcome of the coin flip, and proves it or its negation. */
  decide(condition: Expr, scope: Bindings): [holds: boolean, proof: string] {
    return this.numbers.decide(condition, scope, (test) => {
      const [integer] = test.args;
      const draw = this.terms.randomIndices.get(this.index(integer, scope))!;
      const coin = {
        draw,
        target: this.printer.sides(test, scope)[1],
        size: this.printer.siteOf(integer)!.expr.args[1],
      };
      if (!IR.isApply(test, '=', '!=')) this.printer.unsupported(test);
      if (!this.flip) throw new CoinNeeded(coin);
      if (coinText(coin) !== coinText(this.flip.coin)) decline('the proof depends on several coin flips');
      if (IR.isApply(test, '=')) return [this.flip.outcome, "coin'"];
      return this.flip.outcome ? [false, "(not_not_intro coin')"] : [true, "coin'"];
    });
  }

  /** Returns the branch that a conditional takes. */
  branch(expr: Expr, scope: Bindings): Expr {
    const [holds, proof] = this.decide(expr.args[0], scope);
    const chosen = expr.args[holds ? 1 : 2];
    this.script.rewrite(
      this.printer.text(expr, scope),
      this.printer.text(chosen, scope),
      `if_${holds ? 'pos' : 'neg'} ${proof}`,
    );
    return chosen;
  }

  vector(expr: Expr, scope: Bindings): LeanVector {
    const { space, numbers } = this;
    const [first, second] = expr.args;
    const bound = scope.vectors?.get(expr) ?? (expr.op === 'variable' ? scope.vectors?.get(expr.variable) : undefined);
    if (bound) return bound;
    if (expr.op === 'fill') return NOTHING;
    if (expr.op === 'if') return this.vector(this.branch(expr, scope), scope);
    if (expr.op === 'variable') return expr.variable === START ? this.start : this.stored(expr, scope);
    if (expr.op === 'oracle') return this.call(expr, scope);
    if (expr.op === 'reduce') return this.vectorSum(expr, scope);
    if (IR.isApply(expr, 'add', 'subtract'))
      return space.add(
        this.vector(first, scope),
        this.vector(second, scope),
        expr.primitive === 'add' ? ONE : MINUS_ONE,
      );
    if (IR.isApply(expr, 'negate')) return space.scale(this.vector(first, scope), MINUS_ONE);
    const adaptive = this.adaptiveStep(expr, scope);
    if (adaptive) return adaptive;
    if (!IR.isApply(expr, 'multiply')) return space.scale(this.vector(first, scope), numbers.divisor(second, scope));
    const [factor, vector] = IR.isScalar(first) ? expr.args : expr.args.toReversed();
    return space.scale(this.vector(vector, scope), numbers.value(factor, scope));
  }

  /** Finds the equation that gives a variable its value, unless the value is arbitrary. */
  private definition(expr: Reference, scope: Bindings, index: string) {
    const { printer } = this;
    const { variable } = expr;
    const time = printer.count(IR.timeOf(expr)!, scope);
    const round = printer.roundOf(variable, scope);
    const isLocal = variable.role === 'local';
    if (time.base && time.offset < Number(!isLocal)) return undefined;
    const rounds = round?.base ? this.rounds : (round?.offset ?? 0);
    const kind: Equation['kind'] = round
      ? rounds > 0
        ? 'round'
        : 'entry'
      : isLocal || time.offset > 0
        ? 'step'
        : 'start';
    const equation = printer.model.equation(variable, kind) ?? printer.unsupported(expr);
    const instance = printer.instance(equation, shifted(time, isLocal ? 0 : -1), count('', rounds - 1), index);
    const text = printer.text(expr, scope);
    const proof = applied(printer.equationName(equation), ...instance.args);
    if (round?.base) {
      const at = (r: string): string => printer.value(variable, time, count(r), index ? [index] : []);
      this.script.rewrite(text, instance.target, `congrArg (fun r' => ${at("r'")}) (by omega)`);
    }
    if (equation.value)
      this.script.rewrite(round?.base ? instance.target : text, printer.text(equation.value, instance.scope), proof);
    return { ...instance, equation, proof };
  }

  /** The number of rounds of the loop. */
  get rounds(): number {
    const { numerator } = this.numbers.peek(this.printer.model.loop!.count, {});
    return Number(numerator.get(0n) ?? 0n);
  }

  private stored(expr: Reference, scope: Bindings): LeanVector {
    const { printer, terms } = this;
    const { model } = printer;
    const { variable } = expr;
    const [subscript] = IR.indicesOf(expr);
    const index = subscript ? this.index(subscript, scope) : '';
    const text = printer.text(expr, scope);
    if (text === printer.problem.start) return this.start;
    const found = this.definition(expr, scope, index);
    if (found?.equation.value) return this.vector(found.equation.value, found.scope);
    const time = printer.count(IR.timeOf(expr)!, scope);
    const isOrigin = time.base !== '' && time.offset === 0;
    const { equations, feasible } = this.state;
    const position = equations.findIndex(({ expr: { args } }) => IR.isVariable(args[0], variable));
    if (isOrigin && position >= 0 && !scope.copied?.includes(variable)) {
      // The right side may mention this variable or a later one. They are wrapped in `copy`, so that rewriting ends.
      const { expr: equation, proof } = equations[position];
      const copied = equations.slice(position).map(({ expr: { args } }) => (args[0] as Reference).variable);
      const [own] = IR.indicesOf(equation.args[0] as Reference);
      const inner = { ...(own ? withTerm(at(time), (own as Reference).variable, index) : at(time)), copied };
      const args = [...(model.statement.inExpectation ? ['ω'] : []), ...(own ? [index] : [])];
      this.script.rewrite(text, printer.text(equation.args[1], inner), applied(proof, ...args));
      return this.vector(equation.args[1], inner);
    }
    let entry = printer.value(variable, time, undefined, subscript ? [HOLE] : [], scope);
    const isChosen = model.equations.some((equation) => equation.variable === variable && isChoice(equation));
    if (isChosen) terms.choices.add(entry);
    else if (found && printer.isRandom(variable)) {
      const isIterate = variable === model.statement.rule.iterate;
      entry = isIterate
        ? printer.problem.start
        : applied(model.name(`start ${variable.id}`), ...(subscript ? [HOLE] : []));
      this.script.rewrite(text, filled(entry, index), found.proof);
    }
    if (entry === printer.problem.start) return this.start;
    const inside = isOrigin && feasible.get(variable);
    const details = inside ? { feasible: () => `(${inside}${model.statement.inExpectation ? ' ω' : ''})` } : {};
    const size = model.sizeOf(variable);
    return terms.reindex(terms.unknown(entry, size && printer.natural(size), details), HOLE, index);
  }

  /**
   * Evaluates the summand of a sum over components. Returns its value with the placeholder {@link HOLE} as the index,
   * and a function that prints the proof of this value for every index.
   */
  protected table({ index }: ExprOf<'reduce'>, body: Expr, scope: Bindings) {
    const outer = this.script;
    const i = this.script.fresh('i');
    this.script = new Script(outer);
    const vector = this.terms.reindex(this.vector(body, withTerm(scope, index, i)), i, HOLE);
    const { lines } = this.script;
    this.script = outer;
    return { vector, pointwise: () => `(fun ${i} => by\n${indent([...lines, 'algebra'])})` };
  }

  /** Returns a proof that the mean of a table is what remains if its terms with the mean 0 are dropped. */
  protected meanOf(table: LeanVector, size: string, pointwise: string): string {
    const { terms } = this;
    const centered = [...table]
      .filter(([{ index }]) => index === HOLE)
      .reduce(
        (sum, [basis, weight]) => `(${sum}.add ${terms.coordinates.text(weight)} ${terms.centered(basis.table!)})`,
        `(Unbiased.zero (M := uniform R (${size})) (E := E))`,
      );
    return `Unbiased.mean_eq ${centered} ${pointwise}`;
  }

  private vectorSum(expr: ExprOf<'reduce'>, scope: Bindings): LeanVector {
    const { printer, terms, space, numbers } = this;
    const [, last, body] = expr.args;
    if (expr.index.sort === 'iteration')
      return this.overIterations(
        expr,
        scope,
        '(0 : E)',
        (text) => terms.vector(text),
        (inner) => this.vector(body, inner),
      );
    if (gossipStep(expr)) return this.gossip(expr, scope);
    const { vector, pointwise } = this.table(expr, body, scope);
    const mean = terms.reindex(vector, HOLE);
    const text = applied('vectorMean', printer.table(expr, scope));
    this.script.rewrite(text, terms.print(mean), () => this.meanOf(vector, printer.natural(last, scope), pointwise()));
    return expr.by === 'sum' ? space.scale(mean, numbers.value(last, scope)) : mean;
  }

  /** Splits the last terms off a sum over iterations, down to the origin. */
  private overIterations<K>(
    expr: ExprOf<'reduce'>,
    scope: Bindings,
    zero: string,
    unknown: (text: string) => ReadonlyMap<K, typeof ONE>,
    term: (scope: Bindings) => ReadonlyMap<K, typeof ONE>,
  ) {
    const { printer, numbers, space } = this;
    const { length, termAt } = printer.summand(expr, scope);
    const { terms: summand } = printer.summand({ ...expr, args: expr.args.with(1, literal(0)) }, {});
    const sum = (n: Count): string => applied(IR.isScalar(expr) ? 'total' : 'vectorTotal', summand, countText(n));
    const upTo = (n: Count): ReadonlyMap<K, typeof ONE> => {
      if (n.base && n.offset <= 0) return unknown(sum(n));
      const previous = shifted(n, -1);
      this.script.rewrite(
        sum(n),
        n.offset > 0 ? `${sum(previous)} + (${printer.text(expr.args[2], termAt(previous))})` : zero,
        'rfl',
      );
      return n.offset > 0 ? space.add(upTo(previous), term(termAt(previous))) : NOTHING;
    };
    if (expr.by === 'sum') return upTo(length);
    const size = numbers.peek(IR.plus(expr.args[1], 1 - IR.constantIndex(expr.args[0])!), scope);
    numbers.coordinates.prove(size, 'strict', cast(countText(length)));
    return space.scale(upTo(length), numbers.coordinates.region.inverse(size)!);
  }

  /** Evaluates a minimum over the first `length` iterations. */
  least(expr: ExprOf<'reduce'>, length: Count): { text: string; form: Form; summand: string } {
    const { terms: summand, termAt } = this.printer.summand({ ...expr, args: expr.args.with(1, literal(0)) }, {});
    const text = applied('least', summand, countText(length));
    if (length.base || length.offset > 1) return { text, summand, form: this.terms.number(text) };
    const first = termAt(count(''));
    this.script.rewrite(text, this.printer.text(expr.args[2], first), length.offset === 1 ? 'least_one _' : 'rfl');
    return { text, summand, form: this.form(expr.args[2], first) };
  }

  form(expr: Expr, scope: Bindings): Form {
    const { space, numbers, printer, terms } = this;
    const [first, second] = expr.args;
    const isNumber = (part: Expr): boolean => !printer.model.dependsOnRun(part);
    if (isNumber(expr)) return single(terms.one, numbers.value(expr, scope));
    if (expr.op === 'if') return this.form(this.branch(expr, scope), scope);
    if (expr.op === 'oracle') return this.functionValue(expr, scope);
    if (expr.op === 'variable') {
      const found = this.definition(expr, scope, '');
      return found?.equation.value
        ? this.form(found.equation.value, found.scope)
        : terms.number(printer.text(expr, scope));
    }
    if (expr.op === 'reduce') return this.scalarSum(expr, scope);
    if (expr.op === 'norm' && this.hasNorms) return this.norm(expr, scope);
    if (IR.isApply(expr, 'add', 'subtract'))
      return space.add(this.form(first, scope), this.form(second, scope), expr.primitive === 'add' ? ONE : MINUS_ONE);
    if (IR.isApply(expr, 'negate')) return space.scale(this.form(first, scope), MINUS_ONE);
    if (IR.isApply(expr, 'inner')) return terms.inner(this.vector(first, scope), this.vector(second, scope));
    if (IR.isApply(expr, 'divide', 'divideOrZero'))
      return space.scale(this.form(first, scope), numbers.divisor(second, scope));
    if (IR.isApply(expr, 'multiply') && expr.args.some(isNumber)) {
      const [factor, rest] = isNumber(first) ? expr.args : expr.args.toReversed();
      return space.scale(this.form(rest, scope), numbers.value(factor, scope));
    }
    const squared = IR.squaredNormOf(expr);
    if (squared) return terms.square(this.vector(squared, scope));
    return IR.isApply(expr, 'power') && printer.isSquaredRoot(expr)
      ? this.form(first.args[0], scope)
      : printer.unsupported(expr);
  }

  /** Whether the proof treats each norm as an unknown number, and does not square it. */
  private get hasNorms(): boolean {
    return this.numbers.obligation!.setting.statement.norms === true;
  }

  private norm(expr: Expr, scope: Bindings): Form {
    const text = this.printer.text(expr, scope);
    const vector = this.vector(expr.args[0], scope);
    if (vector.size === 0) {
      this.script.rewrite(text, '0', 'sqrt_eq (le_refl 0) (by algebra)');
      return NOTHING;
    }
    const canonical = this.terms.apply('norm', vector);
    this.script.rewrite(text, canonical, 'congrArg norm (by algebra)');
    return this.terms.number(canonical);
  }

  private scalarSum(expr: ExprOf<'reduce'>, scope: Bindings): Form {
    const { printer, terms } = this;
    const [, last, body] = expr.args;
    if (expr.by === 'min') return this.least(expr, printer.summand(expr, scope).length).form;
    if (expr.index.sort === 'iteration')
      return this.overIterations(
        expr,
        scope,
        '0',
        (text) => terms.number(text),
        (inner) => this.form(body, inner),
      );
    const mean = terms.mean(applied('mean', printer.table(expr, scope)), printer.natural(last, scope), (i) => {
      const inner = withTerm(scope, expr.index, i);
      return { text: printer.text(body, inner), form: this.form(body, inner) };
    });
    return expr.by === 'sum' ? this.space.scale(mean, this.numbers.value(last, scope)) : mean;
  }

  private isRoot(expr: Expr, includesNorms = true): boolean {
    if ((expr.op === 'norm' && includesNorms) || IR.isApply(expr, 'sqrt')) return this.printer.model.dependsOnRun(expr);
    return IR.isApply(expr, 'multiply', 'divide') && expr.args.some((arg) => this.isRoot(arg, includesNorms));
  }

  private root(expr: Expr, scope: Bindings): Root {
    const { printer, numbers, space, terms } = this;
    const { region } = numbers.coordinates;
    const [first, second] = expr.args;
    if (!this.isRoot(expr)) {
      const text = printer.typed(expr, scope);
      const value = numbers.value(expr, scope);
      const proof = `(Root.number ${numbers.prove(expr, scope, 'weak')})`;
      return { text: `${text} * ${text}`, form: single(terms.one, region.power(value, 2)), proof };
    }
    if (expr.op === 'norm') {
      const { text, vector } = this.value(first, scope);
      return { text: applied('sq', text), form: terms.square(vector), proof: `(${applied('Root.norm', text)})` };
    }
    if (IR.isApply(expr, 'sqrt')) {
      const means = 'first | positivity | refine mean_nonneg fun _ => ?_ | refine mul_nonneg (by positivity) ?_';
      const text = printer.text(first, scope);
      return { text, form: this.form(first, scope), proof: `(Root.sqrt (s := ${text}) (by repeat ${means}))` };
    }
    const a = this.root(first, scope);
    if (IR.isApply(expr, 'divide')) {
      const text = printer.typed(second, scope);
      const inverse = numbers.divisor(second, scope);
      const proof = `(${a.proof}.div ${numbers.prove(second, scope, 'strict')})`;
      return { text: `(${a.text}) / ${text} / ${text}`, form: space.scale(a.form, region.power(inverse, 2)), proof };
    }
    const b = this.root(second, scope);
    const [factor, rest] = this.isRoot(first) ? [second, a] : [first, b];
    const form = space.scale(rest.form, region.power(numbers.value(factor, scope), 2));
    return { text: `(${a.text}) * (${b.text})`, form, proof: `(${a.proof}.mul ${b.proof})` };
  }

  /** Writes a comparison as the sign of a difference. `iff` proves that the two are equivalent. */
  relation(expr: Expr, scope: Bindings): { sign: 'zero' | 'weak'; text: string; form: Form; iff: string } {
    const sides = IR.isApply(expr, '>=') ? expr.args.toReversed() : expr.args;
    const [sign, lemma] = IR.isApply(expr, '=') ? (['zero', 'eq_iff'] as const) : (['weak', 'le_iff'] as const);
    const isSquared = sides.some((side) => this.isRoot(side, !this.hasNorms));
    const [a, b] = sides.map((side) =>
      isSquared
        ? this.root(side, scope)
        : { text: this.printer.text(side, scope), form: this.form(side, scope), proof: '' },
    );
    const iff = isSquared ? `(${a.proof}.${lemma} ${b.proof})` : `Has.${lemma}`;
    return { sign, text: `(${b.text} : R) - (${a.text} : R)`, form: this.space.subtract(b.form, a.form), iff };
  }

  /** Returns a variable of the method in one iteration. A table has the placeholder {@link HOLE} as its index. */
  variableAt(of: Variable, time: Count): LeanVector {
    const indexVariable = (id: number): Variable => ({ ...of, id, role: 'index', axes: [] });
    const k = indexVariable(-2);
    const i = indexVariable(-3);
    const args = [...(this.printer.model.sizeOf(of) ? [reference(i)] : []), reference(k)];
    return this.vector(reference(of, args), withTerm({ counts: new Map([[k, time]]) }, i, HOLE));
  }

  /** The first iteration that is executed: 0 in a statement about one fixed k, and otherwise a Lean variable. */
  get origin(): Count {
    return count(this.numbers.k.base && ORIGIN);
  }
}
