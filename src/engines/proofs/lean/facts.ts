/**
 * Proves in Lean the known inequalities that a proof refers to by name, such as `strongly-convex(x, x*)`.
 *
 * It mirrors `checker/facts.ts`, which defines these names. Each inequality becomes a fact: the difference of its sides
 * as a form (a linear combination of inner products and function values), and a Lean proof of its sign. A scope gives
 * the Lean terms of a formula's bound variables (`scope.ts`).
 */

import { append } from '../../../common/arrays.ts';
import { quantifiedIn } from '../../../language/check/condition.ts';
import { apply, COUNTER, magnitude, NOW, sampledComponent } from '../../../language/ir/build.ts';
import type { Expr, ExprOf, Reference } from '../../../language/ir/nodes.ts';
import { isDraw } from '../../../language/ir/randomness.ts';
import * as IR from '../../../language/ir/traverse.ts';
import type { Node } from '../../../language/syntax/ast.ts';
import { type Condition, symbolNamed } from '../checker/assumptions.ts';
import { conditionName, type Invariants, jensen, RECORDED, splitName } from '../checker/facts.ts';
import { COMPONENT } from '../checker/obligation.ts';
import { single } from '../checker/space.ts';
import { has } from './coordinates.ts';
import { type Bindings, bind, type Value } from './evaluator.ts';
import type { Oracles, PointFact } from './oracles.ts';
import { gossipStep } from './printer.ts';
import { at, type Count, count, countText, shifted, withTerm } from './scope.ts';
import { applied, atom, decline } from './script.ts';
import type { MeanFact } from './space.ts';
import { functionOf } from './statement.ts';

/** A fact that holds for every outcome of the random draws, or only on average. */
export type Fact = PointFact | MeanFact;

/** Returns the proof of an invariant in an iteration. `isNext` tells whether that is the one after the step. */
export type InvariantProof = (name: string, k: Count, isNext: boolean) => string;

/** The names of the inequalities that the export translates, apart from the conditions of the assumptions. */
const TRANSLATED = [
  ...['condition', 'mixing', 'normalized', 'orthogonal-direction', 'orthogonal-step', 'polyak'],
  ...['D', 'Delta', 'minimum', 'bound', 'square', 'nonnegative', 'jensen', 'triangle'],
];

/** A node of the update rule in one iteration. */
interface Occurrence {
  readonly expr: Expr;
  readonly scope: Bindings;
}

/** Looks up the named inequalities in one symbolic run. */
export class LeanFacts {
  private readonly run: Oracles;
  private readonly invariants: Invariants;
  private readonly proofOf: InvariantProof;

  constructor(run: Oracles, invariants: Invariants, proofOf: InvariantProof) {
    this.run = run;
    this.invariants = invariants;
    this.proofOf = proofOf;
  }

  private get statement() {
    return this.run.printer.model.statement;
  }

  /** Returns a scope that binds k, and the component index i if the formula uses it. */
  scope(expr?: Expr, k = this.run.numbers.k): Bindings {
    const table =
      expr && IR.references(expr).find((use) => use.args.length > 1 && IR.isVariable(use.args[0], COMPONENT));
    const { printer, terms } = this.run;
    if (!expr || !IR.freeVariables(expr).has(COMPONENT)) return at(k);
    return withTerm(
      at(k),
      COMPONENT,
      terms.slot(table ? printer.natural(printer.model.sizeOf(table.variable)!) : printer.problem.size),
    );
  }

  /** Returns the facts whose sum a name stands for. */
  named(key: string): Fact[] {
    const { run, statement } = this;
    const { printer, numbers, terms } = run;
    if (this.invariants.has(key)) return [this.invariant(key)];
    const { name, args, event } = splitName(key);
    const condition = statement.assumptions.conditions.get(conditionName(name));
    if (!condition && !TRANSLATED.includes(name)) decline(`the export does not translate the inequality ${key}`);
    // The checker allows an event only for inequalities that hold in every run.
    if (event !== undefined && !run.decide(numbers.obligation!.parse(event), this.scope())[0]) return [];
    if (condition && name !== conditionName(name)) {
      const component = run.index(this.checked(args[0]), this.scope());
      return [this.ofPoints(conditionName(name), condition, args.slice(1), component)];
    }
    if (name === 'triangle') return [this.triangle(args)];
    if (condition)
      return IR.contains(condition.holds, isDraw)
        ? this.ofCalls(name, condition, args)
        : [this.ofPoints(name, condition, args)];
    if (RECORDED.includes(name)) return this.chosen(this.recorded(name, this.time(args[0])), args[1]);
    if (name === 'D' || name === 'Delta') return [this.initial(name)];
    const expr = this.checked(args[0]);
    const scope = this.scope(expr);
    if (name === 'minimum') return [this.minimum(expr as ExprOf<'reduce'>, args[1] && this.checked(args[1]))];
    if (name === 'bound') {
      const { args: sides } = statement.bounds.get((expr as Reference).variable.symbol)!;
      return [this.comparison(apply('<=', sides), scope, () => 'by first | assumption | exact le_of_lt ‹_›')];
    }
    if (name === 'square') {
      const { text, vector } = run.value(expr, scope);
      return [{ sign: 'weak', form: terms.square(vector), proof: `(${applied('Has.square', text)})` }];
    }
    if (name === 'nonnegative') {
      const proof = run.script.have(has('weak', numbers.multiplier(expr, scope)), 'by positivity');
      return [{ sign: 'weak', form: single(terms.one, numbers.peek(expr, scope)), proof }];
    }
    if (expr.op !== 'reduce' || expr.by !== 'mean')
      return decline(`the export does not translate the inequality ${key}`);
    const inequality = jensen(statement, numbers.obligation!.runs[0], expr);
    const { terms: points } = printer.summand(expr, scope);
    return [
      this.comparison(
        inequality,
        scope,
        () => `Convex.jensen ${run.assumptionProofs.proveAssumption('convex')} (${points}) _ (by omega)`,
      ),
    ];
  }

  private checked(node: Node): Expr {
    return this.statement.check(node, [COMPONENT]);
  }

  private time(node?: Node): Count {
    return this.run.printer.count(node ? this.checked(node) : NOW, this.scope());
  }

  private chosen<T>(all: T[], ordinal?: Node): T[] {
    return ordinal ? all.filter((_, i) => i + 1 === IR.constantIndex(this.checked(ordinal))) : all;
  }

  private comparison(expr: Expr, scope: Bindings, proof: () => string): PointFact {
    const { script, printer } = this.run;
    const { sign, form, iff } = this.run.relation(expr, scope);
    return { sign, form, proof: `(${iff}.mp ${script.have(printer.text(expr, scope), proof)})` };
  }

  private invariant(key: string): Fact {
    const { expr, isNext } = this.invariants.get(key)!;
    const k = shifted(this.run.numbers.k, Number(isNext));
    const proof = this.proofOf(isNext ? key.slice(0, -1) : key, k, isNext);
    if (!this.statement.inExpectation) return this.comparison(expr, at(k), () => proof);
    return { ...this.run.relation(expr, at(k)), proof: `Average.of_mean.mpr (${proof})` };
  }

  /** Returns the equation that defines D or Delta. */
  initial(name: 'D' | 'Delta'): PointFact {
    const { run } = this;
    const { space, terms, printer, numbers } = run;
    const { problem, model } = printer;
    const value = numbers.value(symbolNamed(name), {});
    const symbol = problem.symbol(name);
    const definition = model.hypothesis(`${name}_def`);
    const [text, form, proof] =
      name === 'D'
        ? [
            `${symbol} * ${symbol} - sq (${problem.start} - ${problem.center})`,
            space.subtract(
              single(terms.one, terms.coordinates.region.power(value, 2)),
              terms.square(space.subtract(run.start, run.center)),
            ),
            `Has.distance ${definition}`,
          ]
        : [
            `${symbol} - (${problem.objective(problem.start)} - ${problem.minimum})`,
            space.subtract(single(terms.one, value), space.subtract(run.objective(run.start), run.minimum)),
            `Equal.sub (Eq.symm ${definition})`,
          ];
    return { sign: 'zero', form, proof: run.script.have(has('zero', text), proof) };
  }

  /** Proves |a*u + b*v + ...| <= |a|*|u| + |b|*|v| + ... for the arguments a, u, b, v, ... */
  private triangle(nodes: readonly Node[]): PointFact {
    const args = nodes.map((node) => this.checked(node));
    const pairs = args.flatMap((weight, i) => (i % 2 === 0 ? [[weight, args[i + 1]]] : []));
    const total = (terms: readonly Expr[]): Expr => terms.reduce((a, b) => apply('add', [a, b]));
    const sum = total(pairs.map((pair) => apply('multiply', pair)));
    const bound = total(pairs.map((pair) => apply('multiply', pair.map(magnitude))));
    const proof = pairs.map(() => 'norm_smul_le _ _').reduce((a, b) => applied('norm_add_le', a, b));
    this.run.printer.model.modules.add('Norms');
    const inequality = apply('<=', [magnitude(sum), bound]);
    return this.comparison(inequality, this.scope(inequality), () => proof);
  }

  private minimum(expr: ExprOf<'reduce'>, index?: Expr): PointFact {
    const { run } = this;
    const { length, termAt } = run.printer.summand(expr, this.scope());
    const least = run.least(expr, length);
    const position = index && shifted(run.printer.count(index, this.scope()), -IR.constantIndex(expr.args[0])!);
    const larger = position
      ? { text: run.printer.text(expr.args[2], termAt(position)), form: run.form(expr.args[2], termAt(position)) }
      : run.least(expr, shifted(length, -1));
    const lemma = position
      ? applied('least_le', least.summand, countText(position))
      : applied('least_mono', least.summand);
    const proof = run.script.have(has('weak', `(${larger.text}) - ${least.text}`), `${lemma} (by omega)`);
    return { sign: 'weak', form: run.space.subtract(larger.form, least.form), proof };
  }

  /** Lists the nodes of the update rule that iteration k evaluates, in the same order as the checker. */
  private occurrences(k: Count): Occurrence[] {
    const { run } = this;
    const { printer, terms } = run;
    const { model } = printer;
    const found: Occurrence[] = [];
    const visit = (expr: Expr, scope: Bindings): void => {
      if (expr.op === 'if') {
        visit(run.branch(expr, scope), scope);
        return;
      }
      const isTable = expr.op === 'reduce' && expr.index.sort !== 'iteration';
      const inner = isTable ? withTerm(scope, expr.index, terms.slot(printer.natural(expr.args[1], scope))) : scope;
      const operands =
        expr.op === 'minimize'
          ? [
              expr.args[0].args[0].args[0],
              ...expr.args[0].args[0].args[1].args.filter((factor) => !IR.isScalar(factor)),
            ]
          : expr.args;
      for (const arg of operands) if (IR.isScalar(expr) || !IR.isScalar(arg)) visit(arg, inner);
      found.push({ expr, scope });
    };
    const execute = (kinds: readonly string[], lines: readonly unknown[], round: number): void => {
      for (const equation of model.equations) {
        const { line, kind, variable } = equation;
        if (!line || !kinds.includes(kind) || !lines.includes(line)) continue;
        const size = model.sizeOf(variable);
        const { scope } = printer.instance(
          equation,
          k,
          count('', round),
          size ? terms.slot(printer.natural(size)) : '',
        );
        if (line.kind === 'assign') visit(line.value, scope);
        else if (line.kind === 'choose' && line.condition) found.push({ expr: line.condition, scope });
      }
    };
    for (const line of model.statement.rule.statements)
      if (line.kind !== 'repeat') execute(['step', 'entry'], [line], 0);
      else for (let round = 0; round < run.rounds; round++) execute(['round'], line.body, round);
    return found;
  }

  private calls(k: Count): (Occurrence & { expr: ExprOf<'oracle'> })[] {
    const texts = new Set<string>();
    return this.occurrences(k).flatMap(({ expr, scope }) => {
      if (expr.op !== 'oracle' || IR.isScalar(expr) || expr.query === 'minimizer') return [];
      const text = this.run.printer.text(expr, scope);
      const isRepeated = isDraw(expr) && texts.has(text);
      texts.add(text);
      return isRepeated ? [] : { expr, scope };
    });
  }

  private recorded(name: string, k: Count): Fact[] {
    const { run } = this;
    const { model } = run.printer;
    if (name === 'condition')
      return model.equations.flatMap((equation) => {
        const { line, kind, variable } = equation;
        if (line?.kind !== 'choose' || kind !== 'step' || !line.condition || line.targets[0].variable !== variable)
          return [];
        const { scope, args } = run.printer.instance(equation, k, count(''), '');
        const all = applied(run.printer.equationName(equation), ...args);
        return IR.conjuncts(line.condition).map((conjunct) =>
          this.comparison(conjunct, scope, () => `by simp only [${all}]`),
        );
      });
    return this.occurrences(k).flatMap(({ expr, scope }) => {
      const isStep =
        IR.isApply(expr, 'multiply', 'divide', 'divideOrZero') &&
        expr.args.some((arg) => IR.isScalar(arg) && model.dependsOnRun(arg));
      const isGossip = expr.op === 'reduce' && gossipStep(expr);
      if (IR.isScalar(expr) || !(name === 'mixing' ? isGossip : isStep)) return [];
      run.vector(expr, scope);
      return run.recorded.get(`${name} ${run.printer.text(expr, scope)}`) ?? [];
    });
  }

  /**
   * Proves a condition on a random oracle, such as a variance bound, for each call in one iteration. Outside an inner
   * loop, the point of the call is printed in expanded form.
   */
  private ofCalls(key: string, condition: Condition, [time, ordinal]: readonly Node[]): Fact[] {
    const { run } = this;
    const { printer, terms, space } = run;
    const { holds } = condition;
    const [{ variable }] = quantifiedIn(condition);
    const query = (IR.subexpressions(holds).find(isDraw) as ExprOf<'oracle'>).query;
    const calls = this.calls(this.time(time)).filter(({ expr }) => expr.query === query);
    return this.chosen(calls, ordinal).map(({ expr, scope }) => {
      const vector = run.vector(expr.args[0], scope);
      const point = { text: scope.round ? printer.text(expr.args[0], scope) : terms.print(vector), vector };
      const call = { ...expr, args: expr.args.with(0, { ...expr.args[0] }) };
      const answer = run.value(call, bind(scope, call.args[0], point));
      const { own, worker } = run.drawsOf(expr, scope);
      const about: Bindings = sampledComponent(expr) ? { target: 'each', component: worker } : { target: '' };
      const inner = IR.subexpressions(holds)
        .filter(isDraw)
        .reduce((all, draw) => bind(all, draw, answer), bind(about, variable, point));
      const index = printer.problem.isOfWorker(query) ? [worker!] : [];
      const premises = condition.isOnSet ? [run.feasible(point)] : [];
      const [mean, bound] = holds.args;
      if (mean.op !== 'statistic')
        return this.comparison(holds, inner, () =>
          applied(
            run.assumptionProofs.proveAssumption(key),
            ...index,
            printer.problem.outcomeOf(expr, scope).outcome,
            point.text,
            ...premises,
          ),
        );
      if (!own || premises.length > 0 || IR.isApply(holds, '>=')) decline(`the condition ${key} is not exported here`);
      const sign = IR.isApply(holds, '=') ? 'zero' : 'weak';
      const text = `(${printer.text(bound, inner)}) - (${printer.text(mean.args[0], inner)})`;
      const form = space.subtract(run.form(bound, inner), run.form(mean.args[0], inner));
      const proof = `Chance.${sign === 'zero' ? 'value' : 'bound'} _ (${applied(run.assumptionProofs.proveAssumption(key), ...index, point.text)})`;
      return { sign, text, form, over: own, proof };
    });
  }

  private point(node: Node): Value {
    if (node.kind !== 'call' || node.callee.name !== 'query')
      return this.run.value(this.checked(node), this.scope(this.checked(node)));
    const [{ expr, scope }] = this.chosen(this.calls(this.time(node.args[0])), node.args[1]);
    return this.run.value(IR.isQuery(expr, 'prox', 'project', 'linearMinimizer') ? expr : expr.args[0], scope);
  }

  /** @param randomIndex - The component that the condition is applied to, if it is drawn at random. */
  private ofPoints(key: string, condition: Condition, nodes: readonly Node[], randomIndex?: string): PointFact {
    const { run } = this;
    const { printer, numbers, terms, assumptionProofs } = run;
    const { problem } = printer;
    const { holds, when, target } = condition;
    const property = key.split('@')[0];
    const name = functionOf(target);
    const component = target === 'each' ? (randomIndex ?? terms.slot(problem.size)) : undefined;
    const left = [...nodes];
    const args: string[] = [];
    const premises: string[] = [];
    const points: Value[] = [];
    let scope: Bindings = { target: target || undefined, component, counts: new Map([[COUNTER, numbers.k]]) };
    for (const { kind, variable } of quantifiedIn(condition))
      if (kind === 'round') args.push(atom(countText(numbers.k)));
      else if (kind === 'index') {
        const index = this.indexFor(holds);
        scope = withTerm(scope, variable, index);
        args.push(index);
      } else if (kind === 'number') {
        const expr = this.checked(left.shift()!);
        const text = printer.typed(expr, this.scope());
        scope = {
          ...withTerm(scope, variable, text),
          numbers: new Map(scope.numbers).set(variable, numbers.value(expr, this.scope())),
        };
        premises.push(numbers.prove(expr, this.scope(), 'weak'));
        args.push(text);
      } else {
        const point = this.point(left.shift()!);
        scope = bind(scope, variable, point);
        points.push(point);
        args.push(atom(point.text));
      }
    const isNormal = name === 'h' && problem.has('feasible-set');
    if (property === 'convex' || property === 'strongly-convex') {
      const gradient = IR.subexpressions(holds).find((part) => IR.isQuery(part, 'gradient'))!;
      const { point, value, proof } = run.subgradient(name, points[0], component);
      const inner = bind(bind(scope, (gradient.args[0] as Reference).variable, point), gradient, value);
      const strong = property === 'convex' ? '' : `.strong ${assumptionProofs.proveAssumption(key, component)}`;
      return this.comparison(
        holds,
        inner,
        () => `(${proof()})${strong} ${args[1]} ${isNormal ? run.feasible(points[1]) : ''}`,
      );
    }
    const isOnSet = condition.isOnSet || (property === 'optimality' && problem.has('feasible-set'));
    if (isOnSet) premises.unshift(...points.map((point) => run.feasible(point)));
    if (isOnSet) scope = { ...scope, target };
    const conditions = when ? IR.conjuncts(when) : [];
    append(
      premises,
      conditions.map((premise) => this.premise(premise, scope)),
    );
    const positive = (): string => {
      if (property === 'sublevel-descent') return numbers.decide(apply('<', conditions.at(-1)!.args), scope)[1];
      return numbers.prove(
        IR.subexpressions(holds).findLast(
          (part) => IR.isApply(part, 'divide', 'divideOrZero') && IR.references(part.args[1]).length > 0,
        )!.args[1],
        scope,
        'strict',
      );
    };
    return this.comparison(holds, scope, () =>
      assumptionProofs.condition(key, name, component, [...args, ...premises], positive),
    );
  }

  /** Returns the sampled coordinate for a condition on partial derivatives, and otherwise an arbitrary index. */
  private indexFor(holds: Expr): string {
    const { run } = this;
    const { printer, numbers, terms } = run;
    const { problem, model } = printer;
    const site =
      IR.contains(holds, (part) => IR.isQuery(part, 'partial')) && model.sites.findLast((site) => site.variable);
    const index = site ? printer.draw(site, numbers.k, {}) : terms.slot(problem.size);
    if (site) terms.randomIndices.set(index, run.draw(site, numbers.k, {}));
    return index;
  }

  /** Proves a premise of a condition. It is a comparison of parameters, or equals one of the invariants. */
  private premise(expr: Expr, scope: Bindings): string {
    const { run } = this;
    if (!run.printer.model.dependsOnRun(expr)) return run.numbers.decide(expr, scope)[1];
    const { form, iff } = run.relation(expr, scope);
    const same = [...this.invariants.keys()]
      .map((key) => this.invariant(key))
      .find((invariant) => run.space.equals(invariant.form, form));
    return run.script.have(
      run.printer.text(expr, scope),
      `${iff}.mpr (${same ? `Has.of_eq ${same.proof}` : 'Has.done'} (by algebra))`,
    );
  }
}
