/**
 * Prints one obligation of a proof as an identity that a reader can recompute. For the step of gradient descent with
 * the invariant `gap <= (1 - mu/L)^k*Delta`, the lines say:
 *
 *     The goal is            gap+ <= (1 - mu/L)^(k + 1)*Delta
 *     Multiplier 1 - mu/L    gap <= (1 - mu/L)^k*Delta
 *     Multiplier 1           f(x+) <= f(x) + <∇f(x), x+ - x> + L/2*|x+ - x|^2
 *     Multiplier 1/(2*L)     |∇f(x)|^2 >= 2*mu*gap
 *     Substitute             x+ = x - ∇f(x)/L
 *     Nothing remains.
 */

import { COMPONENT as ANY_COMPONENT, quantifiedIn, START } from '../../../language/check/condition.ts';
import * as build from '../../../language/ir/build.ts';
import { apply, literal, magnitude, NOW, reference } from '../../../language/ir/build.ts';
import type { Expr, Variable } from '../../../language/ir/nodes.ts';
import { isDraw } from '../../../language/ir/randomness.ts';
import * as IR from '../../../language/ir/traverse.ts';
import type { Node } from '../../../language/syntax/ast.ts';
import { withTarget } from '../../../model/problems/conditions/targets.ts';
import type { Condition } from '../checker/assumptions.ts';
import { discharge, type Goal } from '../checker/check.ts';
import { atIteration, type ProofRelation } from '../checker/evaluator.ts';
import { conditionName, type Invariant, jensen, ProofFacts, splitName } from '../checker/facts.ts';
import { type Fraction, integerOf, isZero, ONE } from '../checker/field.ts';
import { COMPONENT, type Obligation, type Setting } from '../checker/obligation.ts';
import type { SymbolicRun } from '../checker/oracles.ts';
import { type Basis, isAveraged } from '../checker/space.ts';
import { HINTS } from '../hints.ts';
import { namedObligation } from '../namedObligation.ts';
import { unlessCheckerRejects } from '../rejections.ts';
import { type FormulaPrinter, type Line, titleOf, wordsOf } from './formulas.ts';
import { inRound } from './rounds.ts';
import { type KnownVector, squared, type Term, VectorPrinter } from './vectors.ts';

/** Why the inequalities hold that do not come from an assumption. */
const BUILT_IN: Readonly<Record<string, string>> = {
  minimum: 'the definition of the minimum',
  jensen: "Jensen's inequality",
  logarithm: 'the concavity of the logarithm',
  exponential: 'the inequality $1 - a \\le e^{-a}$',
  harmonic: 'the bound on a harmonic sum',
  'least-term': 'the least term of a sum',
  integral: 'the comparison of a sum with an integral',
  square: 'a squared norm',
  nonnegative: 'a nonnegative number',
  bound: 'a hypothesis',
  D: 'the definition of $D$',
  Delta: 'the definition of $\\Delta$',
  condition: 'the condition in the method',
  mixing:
    'the mixing assumption, for the deviations from the mean. Gossip keeps the mean, and $W$ is independent of them',
  normalized: 'the norm of a normalized vector',
  'orthogonal-direction': 'the orthogonality of the new gradient and the search direction',
  'orthogonal-step': 'the orthogonality of the new gradient and the step',
  polyak: "the definition of Polyak's step size",
  preconditioned:
    'the bounds $\\varepsilon \\le \\sqrt{v} + \\varepsilon \\le G + \\varepsilon$ on the denominator of $p = m/(\\sqrt{v} + \\varepsilon)$, ' +
    'which give $\\langle (G + \\varepsilon) p - m, m - \\varepsilon p \\rangle \\ge 0$',
  selected:
    'the bound on a selected point. A convex combination of $p$ vectors is their mean plus $\\sqrt{p - 1}$ times a ' +
    'vector whose squared norm is at most their mean squared deviation, because the deviations sum to $0$',
  leader: 'the choice of the leader as the worker with the least loss. The index $\\ell$ is that of the old leader',
  triangle: 'the triangle inequality',
};

const ROUND_TEXTS = {
  first: ', before the loop',
  any: '',
  next: ', after the next round',
  last: ', after the last round',
};

const TOO_LONG = 'plus further nonnegative terms, which were checked by machine, and are too long to print.';

type Identity = ReturnType<typeof discharge>;

/** Returns the name of a vector that a formula defines. */
export type VectorNamer = (key: string, isTable: boolean) => Expr;

class StepPrinter {
  private readonly facts: ProofFacts;
  private vectors: VectorPrinter;
  /** The formulas that have been displayed. */
  private readonly shown: Expr[] = [];
  private readonly obligation: Obligation;
  private readonly goal: Goal;
  private readonly formulas: FormulaPrinter;
  private readonly newVectors: (step: StepPrinter) => VectorPrinter;

  constructor(
    obligation: Obligation,
    goal: Goal,
    formulas: FormulaPrinter,
    newVectors: (step: StepPrinter) => VectorPrinter,
  ) {
    this.obligation = obligation;
    this.goal = goal;
    this.formulas = formulas;
    this.newVectors = newVectors;
    this.facts = new ProofFacts(obligation, goal.invariants);
    this.vectors = newVectors(this);
  }

  private checked(node: Node): Expr {
    return this.formulas.statement.check(node, [COMPONENT]);
  }

  private at(expr: Expr, isNext = false): Expr {
    const { region, k } = this.obligation;
    return this.vectors.atItsTime(expr, atIteration(isNext ? region.add(k, ONE) : k));
  }

  private comparison({ expr, isNext, round }: Invariant): Expr {
    if (round) return this.at(inRound(expr, round, this.formulas.statement.rule));
    const { runs, setting } = this.obligation;
    const timed = this.at(expr, isNext);
    // At the start, |x - x*| is the number D, and the checker does not square it.
    const isSquared = unlessCheckerRejects(() => runs[0].relation(timed, this.obligation.environment()).isSquared);
    return isSquared === false ? timed : this.formulas.asCompared(timed, setting.statement);
  }

  /** Returns the instance of an assumption at the given points, if these are the same in all the given runs. */
  private atPoints(condition: Condition, name: string, args: readonly Node[], runs: readonly SymbolicRun[]): Expr[] {
    const { statement } = this.formulas;
    const left = [...args];
    const component = name === conditionName(name) ? reference(COMPONENT) : this.checked(left.shift()!);
    const values = new Map<Variable, Expr>([
      [ANY_COMPONENT, component],
      [START, reference(statement.rule.iterate, [literal(0)])],
    ]);
    for (const { kind, variable } of quantifiedIn(condition)) {
      if (kind === 'index' && !condition.target) values.set(variable, this.drawnIndex() ?? component);
      if (kind === 'round' || kind === 'index') continue;
      const node = left.shift()!;
      const written = unlessCheckerRejects(() => this.checked(node));
      const points = written ? [written] : runs.map((run) => this.vectors.formula(this.facts.point(run, node), run));
      if (points.some((point) => !IR.isSame(point, points[0]))) return [];
      values.set(variable, points[0]);
    }
    const { holds } = withTarget(condition, condition.target);
    const instance = IR.rewrite(holds, (part) => (part.op === 'variable' ? values.get(part.variable) : undefined));
    return [this.at(this.formulas.asCompared(instance, this.obligation.setting.statement))];
  }

  /** Returns the coordinate that an iteration draws. */
  private drawnIndex(): Expr | undefined {
    const formulas = IR.allStatements(this.formulas.statement.rule.statements).flatMap(IR.expressionsOf);
    return formulas.flatMap((formula) => IR.subexpressions(formula)).find((part) => IR.isQuery(part, 'partial'))
      ?.args[1];
  }

  /** Returns the instance of an assumption on a random oracle for each call of an iteration. */
  private atCalls(condition: Condition, [time, ordinal]: readonly Node[], run: SymbolicRun): Expr[] {
    const { obligation, vectors } = this;
    const [{ variable }] = quantifiedIn(condition);
    const assumed = IR.subexpressions(condition.holds).find(isDraw)!;
    const offset = run.offsetOf(time ? this.checked(time) : NOW, obligation.environment());
    const calls = run
      .iteration(offset)
      .calls.filter(({ expr }) => assumed.op === 'oracle' && expr.query === assumed.query);
    const chosen = ordinal ? [calls[IR.constantIndex(this.checked(ordinal))! - 1]] : calls;
    return chosen.map(({ expr, point, answer }) => {
      const { holds } = withTarget(condition, build.sampledComponent(expr) ? 'each' : '');
      const instance = IR.rewrite(holds, (part) => {
        if (isDraw(part) && part.op === 'oracle') return vectors.formula(answer, run);
        return IR.isVariable(part, variable) ? vectors.formula(point, run) : undefined;
      });
      return this.formulas.asCompared(instance, obligation.setting.statement);
    });
  }

  /** Returns a named inequality as it is usually written, or nothing if only the checker's form is known. */
  private written(key: string, runs: readonly SymbolicRun[]): Expr[] {
    const { statement } = this.formulas;
    const invariant = this.goal.invariants.get(key);
    if (invariant) return [this.comparison(invariant)];
    const { name, args } = splitName(key);
    const condition = statement.assumptions.conditions.get(conditionName(name));
    if (condition && !IR.contains(condition.holds, isDraw)) return this.atPoints(condition, name, args, runs);
    if (condition) return runs.length === 1 ? this.atCalls(condition, args, runs[0]) : [];
    const ofNumbers = this.facts.betweenNumbers(runs[0], name, args);
    if (ofNumbers) return [this.at(ofNumbers)];
    if (name === 'jensen') return [this.at(jensen(statement, runs[0], this.checked(args[0])))];
    if (name === 'square') return [this.at(apply('<=', [literal(0), squared(magnitude(this.checked(args[0])))]))];
    if (name !== 'minimum') return [];
    const [minimum, index] = args.map((arg) => this.checked(arg));
    const [, last, term] = minimum.args;
    const shorter = { ...minimum, args: minimum.args.with(1, IR.plus(last, -1)) };
    return [this.at(apply('<=', [minimum, index ? IR.substitute(term, IR.boundBy(minimum)!, index) : shorter]))];
  }

  private reason(key: string): string {
    const { name } = splitName(key);
    const invariant = this.goal.invariants.get(key);
    if (invariant?.round) return `the loop invariant on ${name.replace('+', '')}${ROUND_TEXTS[invariant.round]}`;
    if (invariant) {
      const title = name.startsWith('invariant') ? 'the invariant' : `the lemma on ${name.replace('+', '')}`;
      return invariant.isNext ? `${title}, after the step` : title;
    }
    const condition = this.formulas.statement.assumptions.conditions.get(conditionName(name));
    if (!condition) return BUILT_IN[name] ?? `the rule ${name}`;
    const sources = condition.needs.map((need) => wordsOf(need)[0]);
    const isDerived = !sources.includes(wordsOf(name)[0]) && !name.startsWith('assumption');
    return titleOf(name) + (isDerived ? ` (a consequence of: ${sources.join(', ')})` : '');
  }

  private display(expr: Expr): Line {
    this.shown.push(expr);
    return { formula: this.formulas.latex(expr) };
  }

  /** Prints a multiplier as the proof writes it, unless it distinguishes cases. */
  private multiplier(text: string, value: Fraction): string {
    const expr = this.formulas.parse(text);
    const isConditional = IR.contains(expr, ({ op }) => op === 'if');
    return `$${this.formulas.latex(isConditional ? this.vectors.coefficient(value) : this.at(expr))}$`;
  }

  private runsOf(key: string): SymbolicRun[] {
    const { obligation } = this;
    const { event } = splitName(key);
    return obligation.runs.filter((run) => !event || run.holds(obligation.parse(event), obligation.environment()));
  }

  private hasEqualSides(expr: Expr): boolean {
    return IR.isApply(expr, '=') && this.formulas.latex(expr.args[0]) === this.formulas.latex(expr.args[1]);
  }

  private fact(key: string, weight: Fraction, relation: ProofRelation): Line[] {
    const { name, args, event } = splitName(key);
    const runs = this.runsOf(key);
    const written = this.written(key, runs);
    const isOfOneRun = runs.length === 1;
    const ofChecker = (): Expr =>
      this.vectors.relation(isOfOneRun ? this.facts.instance(runs[0], name, args) : relation, runs[0]);
    const inequalities = written.length > 0 ? written : [ofChecker()];
    // The checker may have two names for one quantity, such as a squared gradient. Their equation would read a = a.
    if (inequalities.every((expr) => this.hasEqualSides(expr))) return [];
    const isRestricted = event && (written.length > 0 || isOfOneRun);
    const restriction = isRestricted
      ? `, on the event $${this.formulas.latex(this.at(this.formulas.parse(event)))}$`
      : '';
    const multiplier = this.multiplier(String(this.goal.multipliers[key]), weight);
    return [
      `Multiplier ${multiplier}: ${this.reason(key)}${restriction}.`,
      ...inequalities.map((expr) => this.display(expr)),
    ];
  }

  /** Describes the runs or the pass of a loop in which a formula has its value. */
  scope(known: KnownVector): string {
    const { run, round } = known;
    const passes = round
      ?.trim()
      .split(' ')
      .map((position) => Number(position.split('.')[1]) + 1);
    const inLoop = passes?.length && round ? ` \\text{ in pass ${passes.join(', ')} of the loop}` : '';
    if (this.vectors.holdsInAllRuns(known)) return inLoop;
    const tests = this.formulas.statement.expressions
      .flatMap((expr) => IR.subexpressions(expr))
      .flatMap((part) => (part.op === 'if' && IR.isApply(part.args[0], '=') ? part.args[0] : []));
    const outcomes = tests.flatMap((test) => {
      const { history = 0 } = this.obligation.stage as { history?: number };
      const last = Number(this.obligation.stage.kind === 'step');
      return Array.from({ length: history + last }, (_, i) => {
        const timed = this.at(IR.substitute(test, build.COUNTER, IR.plus(NOW, i - history)));
        return this.formulas.latex(apply(run.holds(timed, this.obligation.environment()) ? '=' : '!=', timed.args));
      });
    });
    return outcomes.length > 0 ? `${inLoop} \\text{ if } ${[...new Set(outcomes)].join(',\\; ')}` : inLoop;
  }

  /** Defines the named vectors, and writes the values that the method computes in terms of them. */
  private notation(): Line[] {
    const { vectors, formulas } = this;
    const equation = (known: KnownVector): string => {
      const sides = [known.expr, vectors.combination(known.vector)].map(formulas.latex);
      const isName = known.vector.size === 1 && [...known.vector.values()].every((weight) => integerOf(weight) === 1);
      return sides[0] === sides[1] ? '' : (isName ? sides.reverse() : sides).join(' = ') + this.scope(known);
    };
    // An identity between norms holds as it is written.
    const values = this.obligation.setting.statement.norms ? [] : vectors.valuesIn(this.shown).map(equation);
    const moves = this.goal.stage.kind === 'step' && this.obligation.runs.length === 1 ? this.movesOfNamedPoints() : [];
    // A definition may use further vectors, which this loop then reaches.
    const definitions: string[] = [];
    for (const [{ stored }, { definition }] of vectors.names) {
      if (definition) definitions.push(equation(definition));
      if (stored) vectors.basis(stored);
    }
    const displayed = (title: string, equations: readonly string[]): Line[] =>
      equations.some(Boolean)
        ? [title, ...[...new Set(equations)].filter(Boolean).map((formula) => ({ formula }))]
        : [];
    return [
      ...displayed('Define vectors by', definitions),
      ...displayed(
        'Then',
        [...values, ...moves].filter((value) => !definitions.includes(value)),
      ),
      ...this.moments(),
    ];
  }

  /** Returns the step of each auxiliary point, such as z_{k+1} - z_k = -eta*g. */
  private movesOfNamedPoints(): string[] {
    const { obligation, formulas, vectors } = this;
    return formulas.sequences
      .filter(({ value }) => !IR.isScalar(value))
      .flatMap(({ value }) => {
        const move = apply('subtract', [this.at(value, true), this.at(value)]);
        const vector = unlessCheckerRejects(() => obligation.runs[0].vector(move, obligation.environment()));
        return vector ? formulas.latex(apply('=', [move, vectors.combination(vector)])) : [];
      });
  }

  /** States what is known about the means and the variances of the named vectors. */
  private moments(): string[] {
    const { vectors, formulas, obligation } = this;
    const named = [...vectors.names.keys()];
    const listed = (list: readonly Basis[]): string =>
      list.map((basis) => `$${formulas.latex(vectors.basis(basis))}$`).join(', ');
    const deviations = named.filter(isAveraged);
    const sentences = deviations.length > 0 ? [`The mean over $i$ of ${listed(deviations)} is $0$.`] : [];
    for (const basis of named.filter(({ isNoise }) => isNoise)) {
      const earlier = named.filter((other) => other.level < basis.level && isAveraged(other) === isAveraged(basis));
      const origin = basis.stored ? ` is ${listed([basis.stored])} at a uniformly drawn $i$. It` : '';
      const orthogonal = earlier.length > 0 ? `, and so is orthogonal in expectation to ${listed(earlier)}` : '';
      sentences.push(`The vector ${listed([basis])}${origin} has the mean $0$ given all earlier draws${orthogonal}.`);
      if (!basis.square) continue;
      const variance = apply('=', [
        squared(magnitude(vectors.basis(basis))),
        vectors.form(basis.square, obligation.runs[0]),
      ]);
      const reason = isAveraged(basis) ? 'Since the draws are independent across $i$' : 'By its distribution';
      sentences.push(`${reason}, $${formulas.latex(variance)}$ in the mean.`);
    }
    return sentences.length > 0 ? [sentences.join(' ')] : [];
  }

  /** Evaluates the vectors of the inequalities, so that their formulas can name basis vectors. */
  private learnFormulas(keys: readonly string[]): void {
    const env = { ...this.obligation.environment(), anySubgradient: true };
    for (const key of keys)
      for (const run of this.runsOf(key))
        for (const part of this.written(key, [run]).flatMap((expr) => IR.subexpressions(expr)))
          if (!IR.contains(part, isDraw))
            unlessCheckerRejects(() => (IR.isScalar(part) ? run.scalar(part, env) : run.vector(part, env)));
    this.vectors = this.newVectors(this);
  }

  lines({ facts, scale, squares, constant }: Identity): Line[] {
    const { goal } = this;
    const used = facts.filter(({ weight, relation }) => !isZero(weight) && relation.form.size > 0);
    this.learnFormulas(used.map(({ key }) => key));
    const { vectors } = this;
    const scaled = goal.multipliers.scale
      ? `, whose slack we multiply by ${this.multiplier(goal.multipliers.scale, scale)},`
      : '';
    const target = this.display(this.comparison({ ...goal, isNext: goal.stage.kind === 'step' }));
    const inequalities = used.flatMap(({ key, weight, relation }) => this.fact(key, weight, relation));
    const terms = squares.map(({ weight, vector }): Term => [weight, squared(magnitude(vectors.combination(vector)))]);
    if (!isZero(constant)) terms.push([constant]);
    const printable = terms.filter((term) => unlessCheckerRejects(() => vectors.sum([term])));
    const remainder = [
      { formula: this.formulas.latex(vectors.sum(printable)) },
      ...(printable.length < terms.length ? [TOO_LONG] : []),
    ];
    const hasIdentity = squares.length > 0 || used.some(({ key }) => !goal.invariants.has(key));
    const subject = used.length > 0 ? 'The slack of the goal minus the weighted slacks is' : 'Its slack is';
    const ending = terms.length > 0 ? [`${subject} nonnegative term by term:`, ...remainder] : [`${subject} $0$.`];
    const notation = hasIdentity ? this.notation() : [];
    const roots = (unlessCheckerRejects(() => vectors.roots) ?? []).map((root) => ({
      formula: this.formulas.latex(root),
    }));
    const abbreviations = roots.length > 0 ? ['The coefficients use', ...roots] : [];
    return [`The goal${scaled} is`, target, ...inequalities, ...notation, ...ending, ...abbreviations];
  }
}

/** Prints the proof of a goal in one case. Returns nothing if no parameter values belong to that case. */
export function stepLines(setting: Setting, goal: Goal, formulas: FormulaPrinter, nameFor: VectorNamer): Line[] {
  const named = namedObligation(setting, goal.stage);
  if (!named) return [];
  const { obligation, names } = named;
  const identity = discharge(obligation, goal, HINTS);
  const newVectors = (step: StepPrinter): VectorPrinter =>
    new VectorPrinter(obligation, names, formulas.definitions, (known, basis) => {
      const isTable = isAveraged(basis);
      return nameFor(`${formulas.latex(known.expr)} ${step.scope(known)} ${known.vector.size} ${isTable}`, isTable);
    });
  return new StepPrinter(obligation, goal, formulas, newVectors).lines(identity);
}
