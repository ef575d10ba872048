/**
 * Writes a theorem with its proof in Lean: the split into cases, and in each case the inductions and the conclusion.
 *
 * Take x_{k+1} = x_k - ∇f(x_k)/L on smooth convex functions, and the claim |x_k - x*|^2 <= D^2. Its proof has the claim
 * as its invariant, and adds two interpolation inequalities with the multiplier 2/L in the step. `writeTheorem` returns
 *
 *     theorem «descent»
 *         ... (method_x : ∀ k, x (k + 1) = x k - f' (x k) / L) (k : Nat)
 *         : sq (x k - x_star) ≤ D ^ 2 := by
 *       fact invariant' : ∀ m' : Nat, 0 ≤ m' → m' ≤ k → sq (x m' - x_star) ≤ D ^ 2 := by
 *         refine induction_between ?_ ?_
 *         · intro _                 ...     the start: sq (x 0 - x_star) ≤ D ^ 2
 *         · intro m' _ _ ih'        ...     the step: sq (x (m' + 1) - x_star) ≤ D ^ 2, from ih'
 *       obtain ⟨m', position⟩ : ∃ m, k = m + 0 := ⟨k - 0, by omega⟩
 *       ...                                 the conclusion: the claim, from invariant' m'
 *
 * The start, the step and the conclusion are "stages". `identity.ts` fills in each: it subtracts the inequalities with
 * their multipliers, and a square, here |∇f(x_m)|^2/L^2, and Lean checks that the rest is 0. The `0` in `0 ≤ m'` is the
 * proof's `from`: the claim at each earlier k is one more stage. The `0` in `m + 0` is its `history`, the number of
 * iterations before k that a stage executes. State invariants, such as feasibility, get an induction `state'` first.
 *
 * An induction on k itself would fail in general: a hypothesis such as k = T is false in the earlier iterations. So k
 * stays fixed, and the induction runs over m' ≤ k.
 *
 * In the Lean text, ω is a random outcome and i' a component of a finite sum. In this file, `ORIGIN` is the name m',
 * `count(ORIGIN, 1)` the iteration m' + 1, and `Numbers` evaluates scalars under the hypotheses of a stage.
 */

import { NOW, reference } from '../../../language/ir/build.ts';
import type { Expr, Reference } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import type { Proof, ProofCase } from '../../../model/definitions/proof.ts';
import { casesOf, type Goal, goalsOf } from '../checker/check.ts';
import { COMPONENT, hasPositiveGap, isVectorEquation, type Setting, type Stage } from '../checker/obligation.ts';
import { sampleNumber } from '../checker/oracles.ts';
import { nodesOf } from '../checker/run.ts';
import { selectionOf } from '../checker/selection.ts';
import type { ProofStatement } from '../checker/statement.ts';
import { feasibleText } from './assumptionProofs.ts';
import { has } from './coordinates.ts';
import type { KnownState } from './evaluator.ts';
import type { InvariantProof } from './facts.ts';
import { byOutcome, forEachOutcome, proveGoal } from './identity.ts';
import { type Equation, isChoice, Model } from './model.ts';
import { Numbers, ORIGIN } from './numbers.ts';
import { Printer } from './printer.ts';
import { at, type Count, count, countText, shifted, withTerm } from './scope.ts';
import { applied, bullet, decline, forAll, indent, Script } from './script.ts';
import { causalityName, counterOf, equationText, expectationOf, writeStatement } from './statement.ts';

interface Case {
  readonly setting: Setting;
  readonly part: ProofCase;
}

/** An invariant of a case: its name in the proof, its name in Lean, and the two goals of its induction. */
interface Invariant {
  readonly name: string;
  readonly fact: string;
  readonly start: Goal;
  readonly step: Goal;
}

/** Returns a function that applies the proof of an invariant to one iteration. */
const instancesOf =
  (invariants: readonly Invariant[]) =>
  (name: string, time: Count): string => {
    const { fact } = invariants.find((invariant) => invariant.name === name)!;
    return `${applied(fact, countText(time))} (by omega) (by omega)`;
  };

const NO_STATE: KnownState = { equations: [], feasible: new Map() };

/** The proof of one case. */
class CaseProof {
  private readonly k: string;
  private readonly printer: Printer;
  private readonly setting: Setting;
  private readonly outer: Script;

  constructor(printer: Printer, setting: Setting, outer: Script) {
    this.printer = printer;
    this.setting = setting;
    this.outer = outer;
    this.k = counterOf(printer);
  }

  /** Prints the state invariants for one iteration. */
  private stateTexts(time: Count): string[] {
    const { printer, setting } = this;
    const random = setting.statement.inExpectation ? ['ω'] : [];
    return [
      ...setting.state.map((condition) => {
        const text = printer.text(condition, withTerm(at(time), COMPONENT, "i'"));
        const index = IR.freeVariables(condition).has(COMPONENT) ? ["i'"] : [];
        return isVectorEquation(condition) ? forAll([...random, ...index], text) : text;
      }),
      ...setting.feasible.map((variable) => forAll(random, feasibleText(printer, printer.value(variable, time)))),
    ];
  }

  /**
   * Returns the tactics for one stage. They introduce the state invariants, whose proof is `source`, and the hypotheses
   * on the parameters, and then continue with those of `prove`.
   */
  private stage(stage: Stage, source: string, prove: (numbers: Numbers, state: KnownState) => string[]): string[] {
    const { setting, printer } = this;
    const script = new Script(this.outer);
    const hasFixedIteration = 'k' in stage;
    const texts = hasFixedIteration ? [] : this.stateTexts(count(ORIGIN));
    // In Lean, h.1, h.2.1, h.2.2.1, ... are the parts of a conjunction h.
    const proofs = texts.map((text, i) => script.have(text, `${source}${'.2'.repeat(i)}.1`));
    const state = {
      equations: setting.state.flatMap((expr, i) => (isVectorEquation(expr) ? { expr, proof: proofs[i] } : [])),
      feasible: new Map(setting.feasible.map((variable, i) => [variable, proofs[setting.state.length + i]])),
    };
    const numbers = new Numbers(printer, script, setting, stage);
    // No obligation is left if the hypotheses contradict each other.
    const lines = numbers.obligation ? prove(numbers, numbers.k.base ? state : NO_STATE) : [];
    return [...script.lines, ...lines];
  }

  /** Prints a proof by induction from iteration `first` to k, given the tactics of its start and its step. */
  private induction(
    name: string,
    first: number,
    statement: string,
    start: string[],
    step: string[],
    history = 0,
  ): string {
    const shift = `obtain ⟨${ORIGIN}, rfl⟩ : ∃ m, l' = m + ${history} := ⟨l' - ${history}, by omega⟩`;
    const intro = history > 0 ? ["intro l' _ _ ih'", shift] : [`intro ${ORIGIN} _ _ ih'`];
    const proof = ['refine induction_between ?_ ?_', bullet(['intro _', ...start]), bullet([...intro, ...step])];
    return `fact ${name} : ${this.inEveryIteration(first, statement)} := by\n${indent(proof)}`;
  }

  private inEveryIteration(first: number, statement: string): string {
    return `∀ ${ORIGIN} : Nat, ${first} ≤ ${ORIGIN} → ${ORIGIN} ≤ ${this.k} → ${statement}`;
  }

  /** Proves the conjunction of the state invariants by induction. */
  private proveStateInvariants(): string[] {
    const { setting } = this;
    const first = setting.from - setting.history;
    const conjunction = (time: Count): string =>
      [...this.stateTexts(time).map((text) => `(${text})`), 'True'].join(' ∧ ');
    const random = setting.statement.inExpectation ? ['intro ω'] : [];
    const prove = (stage: Stage): string[] =>
      this.stage(stage, "ih'", (numbers, state) => {
        const time = shifted(numbers.k, Number(stage.kind === 'step'));
        const scope = withTerm(at(time), COMPONENT, "i'");
        /** Closes the goal with one tactic for each outcome of the method's coin flip, if it has one. */
        const cases = (close: Parameters<typeof forEachOutcome<string>>[2]): string[] => {
          const outcomes = forEachOutcome(numbers, state, close);
          return byOutcome(outcomes.map(({ run, result }) => ({ run, lines: [result] })));
        };
        const equation = (condition: Expr): string[] => [
          ...random,
          ...(IR.freeVariables(condition).has(COMPONENT) ? ["intro i'"] : []),
          ...cases((run) => {
            // Evaluating both sides records the equations that our tactic `algebra` needs.
            for (const side of condition.args) run.vector(side, scope);
            return 'algebra';
          }),
        ];
        // One goal for each part of the conjunction: equations of vectors, bounds on numbers, and feasibility.
        const parts = [
          ...setting.state.map((condition) => {
            if (isVectorEquation(condition)) return equation(condition);
            const [, proof] = numbers.decide(condition, scope);
            return [`exact ${proof}`];
          }),
          ...setting.feasible.map((variable) => [
            ...random,
            ...cases((run) => `exact ${run.feasible(run.value(reference(variable, [NOW]), scope))}`),
          ]),
        ];
        return [
          `show ${conjunction(time)}`,
          `refine ⟨${parts.map(() => '?_, ').join('')}trivial⟩`,
          ...parts.map(bullet),
        ];
      });
    if (this.stateTexts(count(ORIGIN)).length === 0) return [];
    const start = prove({ kind: 'start', k: first });
    const step = prove({ kind: 'step', first, history: 0 });
    return [this.induction("state'", first, conjunction(count(ORIGIN)), start, step)];
  }

  /** Prints an invariant. If it is about expectations, it is the sign of the expectation of a difference. */
  private invariant(expr: Expr, time = count(ORIGIN)): string {
    const { printer } = this;
    const scope = at(time);
    if (!this.setting.statement.inExpectation) return printer.text(expr, scope);
    const [a, b] = (IR.isApply(expr, '>=') ? expr.args.toReversed() : expr.args).map((side) =>
      printer.text(side, scope),
    );
    return has(
      IR.isApply(expr, '=') ? 'zero' : 'weak',
      `${expectationOf(printer)}.mean fun ω => (${b} : R) - (${a} : R)`,
    );
  }

  private prove(goal: Goal, proofOf: InvariantProof): string[] {
    return this.stage(goal.stage, `(state' ${ORIGIN} (by omega) (by omega))`, (numbers, state) =>
      proveGoal(numbers, state, goal, proofOf),
    );
  }

  /** Proves the invariants one after the other. No step may use a later invariant. */
  private separateInductions(invariants: readonly Invariant[]): string[] {
    const { from, history } = this.setting;
    return invariants.map(({ name, fact, start, step }, i) => {
      const later = invariants.slice(i + 1).map((later) => later.name);
      const usable = new Map([...step.invariants].filter(([key]) => !later.includes(key)));
      const proofOf = instancesOf(invariants);
      const base = this.prove(start, proofOf);
      const next = this.prove({ ...step, invariants: usable }, (key, time) =>
        key === name ? "ih'" : proofOf(key, time),
      );
      return this.induction(fact, from, this.invariant(start.expr), base, next, history);
    });
  }

  /** Proves the invariants by one induction on their conjunction. */
  private simultaneousInduction(invariants: readonly Invariant[]): string[] {
    const { from, history } = this.setting;
    const position = (name: string): number => invariants.findIndex((invariant) => invariant.name === name);
    const conjunct = (proof: string, i: number): string => `${proof}${'.2'.repeat(i)}.1`;
    const proveAll = (which: 'start' | 'step', time: Count): string[] => {
      const proofOf: InvariantProof = (name, _, isNext) =>
        isNext || which === 'start' ? invariants[position(name)].fact : conjunct("ih'", position(name));
      const facts = invariants.map(({ fact, [which]: goal }) => {
        const proof = this.prove(goal, proofOf);
        return `fact ${fact} : ${this.invariant(goal.expr, time)} := by\n${indent(proof)}`;
      });
      return [...facts, `exact ⟨${invariants.map(({ fact }) => fact).join(', ')}, trivial⟩`];
    };
    const texts = invariants.map(({ start }) => this.invariant(start.expr));
    const conjunction = [...texts.map((text) => `(${text})`), 'True'].join(' ∧ ');
    const start = proveAll('start', count('', from));
    const step = proveAll('step', count(ORIGIN, history + 1));
    return [
      this.induction("invariants'", from, conjunction, start, step, history),
      ...invariants.map(({ fact }, i) => {
        const proof = `fun l' low' high' => ${conjunct("(invariants' l' low' high')", i)}`;
        return `fact ${fact} : ${this.inEveryIteration(from, texts[i])} := ${proof}`;
      }),
    ];
  }

  write(part: ProofCase): string[] {
    const { setting, printer, k } = this;
    const { from, history, horizon, statement } = setting;
    // The goals are the start and the step of each invariant, then the conclusion, then the early iterations.
    const goals = goalsOf(statement, part);
    const names = [...goals.find(({ stage }) => stage.kind === 'conclusion')!.invariants.keys()];
    const invariants = names.map((name, i) => ({
      name,
      fact: `invariant${names.length > 1 ? i + 1 : ''}'`,
      start: goals[2 * i],
      step: goals[2 * i + 1],
    }));
    const prove = (goal: Goal): string[] => this.prove(goal, instancesOf(invariants));
    // If only the proof has a horizon, it is the k of the claim.
    const T = horizon && !statement.usesHorizon && printer.model.name('T', statement.rule.notation.horizon);
    if (T) printer.model.admit('T');
    // A step that uses a later invariant needs one induction for all of them.
    const usesLater = invariants.some(({ step }, i) => names.slice(i + 1).some((name) => name in step.multipliers));
    const inductions = usesLater ? this.simultaneousInduction(invariants) : this.separateInductions(invariants);
    // The conclusion covers k >= from, and each earlier k is a case of its own.
    const [conclusion, ...early] = goals.slice(2 * names.length);
    const late = [
      `obtain ⟨${ORIGIN}, position⟩ : ∃ m, ${k} = m + ${history} := ⟨${k} - ${history}, by omega⟩`,
      ...prove(conclusion),
    ];
    const positions = [...early.map((_, i) => `${k} = ${i}`), `${from} ≤ ${k}`];
    return [
      ...(T ? [`obtain ⟨${T}, _⟩ : ∃ ${T}, ${k} = ${T} := ⟨_, rfl⟩`] : []),
      ...this.proveStateInvariants(),
      ...inductions,
      ...(from === 0
        ? late
        : [
            `rcases (by omega : ${positions.join(' ∨ ')}) with ${[...early.map(() => 'position'), '_'].join(' | ')}`,
            ...early.map((goal) => bullet(prove(goal))),
            bullet(late),
          ]),
    ];
  }
}

/** Splits the proof by the conditions of the cases. The first `depth` conditions are the same in all these cases. */
function split(printer: Printer, cases: readonly Case[], depth: number, script: Script): string[] {
  const [{ setting, part }] = cases;
  const first = setting.conditions[depth];
  if (!first) return new CaseProof(printer, setting, script).write(part);
  const textOf = (proofCase: Case): string => printer.text(proofCase.setting.conditions[depth]);
  const texts = [...new Set(cases.map(textOf))];
  const values = IR.isApply(first, '=') && `${(first.args[0] as Reference).variable.symbol}_values`;
  const total =
    values && printer.model.isDeclared(`assumed ${values}`)
      ? printer.model.hypothesis(values)
      : 'by first | omega | exact le_or_gt _ _ | exact (le_or_gt _ _).symm';
  const branches = texts.map((text) =>
    bullet(
      split(
        printer,
        cases.filter((proofCase) => textOf(proofCase) === text),
        depth + 1,
        script,
      ),
    ),
  );
  return [`rcases (${total} : ${texts.join(' ∨ ')}) with ${texts.map(() => "case'").join(' | ')}`, ...branches];
}

/** Proves that the method's variables after m iterations do not depend on the draws of iteration m or later. */
function adaptedness(printer: Printer): string[] {
  const { model } = printer;
  const random = model.equations.filter(({ variable }) => printer.isRandom(variable));
  // `redraw ω l' ξ` is the outcome ω with the draws of iteration l' replaced by ξ.
  const redrawn = (value: string): string => value.replace(' ω ', " (redraw ω l' ξ) ");
  const same = (kind: string, round?: Count): string =>
    random
      .filter((equation) => equation.kind === kind)
      .map(({ variable }) => {
        const index = model.sizeOf(variable) ? ["i'"] : [];
        const value = printer.value(variable, count(ORIGIN), round, index);
        return `(${index.map((i) => `∀ ${i}, `).join('')}${redrawn(value)} = ${value})`;
      })
      .join(' ∧ ');
  // For a variable that is chosen and not computed, this is a hypothesis of the theorem.
  const choices = random.filter(isChoice);
  const ofChoice = (choice: Equation): string => {
    const value = printer.value(choice.variable, count(ORIGIN));
    const statement = `∀ ω l' ξ ${ORIGIN}, ${ORIGIN} < l' → ${redrawn(value)} = ${value}`;
    const proof = `fun ω _ ξ _ _ => ${causalityName(printer, choice)} _ _ _ fun _ _ => redraw_other ω ξ (by omega)`;
    return `fact ${lemmaOf(choice)} : ${statement} := ${proof}`;
  };
  const lemmaOf = (equation: Equation): string =>
    isChoice(equation) ? `choice${choices.indexOf(equation) + 1}'` : printer.equationName(equation);
  const lemmas = [...random.map(lemmaOf), 'redraw_other', 'and_self', 'implies_true'].join(', ');
  const simplify = (...more: string[]): string => `simp (disch := omega) only [${[lemmas, ...more].join(', ')}]`;
  // The others follow from their equations by induction on the iteration, and on the round of an inner loop.
  const rounds = same('round', count("r'"));
  const inLoop = [
    `have rounds' : ∀ r', ${rounds} := by`,
    indent([
      "intro r'",
      "induction r' with",
      `| zero => ${simplify("ih'")}`,
      `| succ _ previous' => ${simplify("ih'", "previous'")}`,
    ]),
  ];
  const step = rounds ? [...inLoop, simplify("ih'", "rounds'")] : [simplify("ih'")];
  return [
    ...choices.map(ofChoice),
    `fact adapted : ∀ ω l' ξ ${ORIGIN}, ${ORIGIN} ≤ l' → ${same('start')} := by`,
    indent([
      `intro ω l' ξ ${ORIGIN}`,
      `induction ${ORIGIN} using Nat.strongRecOn with | _ ${ORIGIN} ih'`,
      'intro _',
      `rcases ${ORIGIN} with _ | ${ORIGIN}`,
      bullet([simplify()]),
      bullet(step),
    ]),
  ];
}

/** Proves D > 0 from the hypothesis Delta > 0, as the checker does. */
function positiveDistance({ model, problem }: Printer): string[] {
  if (!hasPositiveGap(model.statement)) return [];
  const definitions = ['D_def', 'Delta_def'].map((fact) => model.hypothesis(fact)).join(' ');
  const proof = `distance_pos (fun y' => ${problem.objective("y'")}) ${definitions} (by assumption)`;
  return [`fact distance' : ${problem.symbol('D')} > 0 := ${proof}`];
}

/** Defines the sequences of numbers that only the proof uses. */
function sequences(printer: Printer, stated: number): string[] {
  const { model, problem } = printer;
  return model.equations.slice(stated).flatMap((start) => {
    if (start.kind !== 'start') return [];
    const { variable } = start;
    const name = problem.sequence(variable);
    const step = model.equation(variable, 'step')!;
    const next = printer.text(step.value!, withTerm(at(count("l'")), variable, "t'"));
    const statement = `∃ ${name} : Nat → R, ${equationText(printer, start)} ∧ ${equationText(printer, step)}`;
    const names = [name, printer.equationName(start), printer.equationName(step)].join(', ');
    return `obtain ⟨${names}⟩ : ${statement} := ⟨Nat.rec (${printer.text(start.value!, at(count('')))}) fun l' t' => ${next}, rfl, fun _ => rfl⟩`;
  });
}

/** Refuses the rules of the checker that have no counterpart in the export. */
function declineUntranslatedRules(statement: ProofStatement, cases: readonly Case[]): void {
  if (statement.summedClaim) decline('the export does not translate the sum over coordinates');
  if (statement.sequences.some(({ isAuxiliary }) => isAuxiliary))
    decline('the export does not translate a step size that depends on a sum of squared norms');
  if (cases.some(({ part }) => part.secondMoments))
    decline('the export does not translate entrywise operations on vectors');
  if (cases.some(({ part }) => part.bound)) decline('the export does not translate the comparison of two bounds');
  if (cases.some(({ part }) => part.loop)) decline('the export does not translate the invariants of an inner loop');
  const nodes = nodesOf(statement.rule);
  if (nodes.some((node) => node.op === 'oracle' && sampleNumber(node) !== undefined))
    decline('the export does not translate several independent samples in one iteration');
  if (nodes.some((node) => selectionOf(node, statement.rule)))
    decline('the export does not translate a point that the run selects');
  if (nodes.some((node) => IR.isQuery(node, 'randomMixingWeight')))
    decline('the export does not translate a random mixing matrix');
}

/**
 * Writes a theorem and its proof, for use in the namespace of the prelude.
 *
 * @param proof - A proof that the checker accepts, and whose cases cover all parameter values.
 * @returns The text, and the modules in `Boundlab/` that it needs in addition to the prelude.
 * @throws {@link UnsupportedError} if they use something that the export does not translate.
 */
export function writeTheorem(
  name: string,
  statement: ProofStatement,
  proof: Proof,
): { text: string; modules: string[] } {
  const { cases, uncovered } = casesOf(statement, proof);
  if (uncovered.length > 0) decline('the proof does not cover all parameter values');
  declineUntranslatedRules(statement, cases);
  // Write the statement, then the proof of each case.
  const printer = new Printer(new Model(statement));
  const { model, problem } = printer;
  const header = writeStatement(
    printer,
    cases.flatMap(({ setting }) => setting.assuming),
  );
  const stated = model.equations.length;
  const body = split(printer, cases, 0, new Script());
  // Our tactic `algebra` would unfold D and Delta, which the checker treats as independent numbers. `copy` hides their
  // definitions from it.
  const hidden = ['D', 'Delta']
    .filter((symbol) => model.isDeclared(symbol) && !statement.symbols.has(symbol))
    .map((symbol) => model.hypothesis(`${symbol}_def`))
    .map((fact) => `replace ${fact} : copy _ := ${fact}`);
  // The preamble has the definitions and lemmas that all cases share.
  const defined = [...positiveDistance(printer), ...sequences(printer, stated)];
  const preamble = [
    ...hidden,
    ...problem.auxiliary,
    ...defined,
    ...(statement.inExpectation ? adaptedness(printer) : []),
  ];
  const text = `theorem «${name}»\n${indent([indent(header)])} := by\n${indent([...preamble, 'open Arithmetic in', ...body])}\n`;
  return { text, modules: [...model.modules] };
}
