/**
 * Checks a proof. There is one rule: if the invariants hold at the start, are kept by every step, and imply the claim,
 * then the claim holds for every k.
 *
 * Each of these obligations is checked in the same way. A positive multiple of the goal, minus known inequalities with
 * nonnegative multipliers, must be a sum of squares with nonnegative weights plus a nonnegative number.
 *
 * The region is the set of parameter values that satisfy the hypotheses, and a proof may split it into cases. A form is
 * an affine function of inner products and function values, whose coefficients are rational functions of the
 * parameters. `region.sign` returns a sign only if it can show that a coefficient is nonnegative, and `reject` throws.
 */

import { append } from '../../../common/arrays.ts';
import { BoundlabError, UnsupportedError } from '../../../common/errors.ts';
import { apply, COUNTER, literal, NOW, reference } from '../../../language/ir/build.ts';
import type { Expr, ExprOf, Variable } from '../../../language/ir/nodes.ts';
import { symbolFor } from '../../../language/ir/symbols.ts';
import { isOfRun } from '../../../language/ir/time.ts';
import * as IR from '../../../language/ir/traverse.ts';
import type { Induction, Multipliers, Proof, ProofCase, Squares } from '../../../model/definitions/proof.ts';
import { TooLargeError } from '../../../numerics/exact/polynomial.ts';
import { symbolNamed } from './assumptions.ts';
import { type Invariant, type Invariants, ProofFacts } from './facts.ts';
import { type Fraction, negate, ONE, reject, ZERO } from './field.ts';
import { isDeterministic, MAX_ITERATIONS } from './history.ts';
import { expectSimpleLoop, ROUND, type Round } from './loops.ts';
import { COMPONENT, isVectorEquation, Obligation, parseIn, type Setting, type Stage } from './obligation.ts';
import type { SymbolicRun } from './oracles.ts';
import { EmptyRegion } from './region.ts';
import { CONSTANT, type Form, type ProofVector } from './space.ts';
import { canonicalKey, type ProofStatement } from './statement.ts';

export interface Square {
  readonly weight: Fraction;
  readonly vector: ProofVector;
}

/** The choices that a proof leaves open. The code that makes them is not trusted: the checker verifies each one. */
export interface Hints<S extends Square = Square> {
  /** Chooses the coordinates of an obligation. */
  parametrize(obligation: Obligation): void;
  /** Proposes squares that add up to a form, apart from a number. The proof may have blocks of such squares. */
  completeSquares(form: Form, obligation: Obligation, blocks: readonly Squares[]): readonly S[];
}

/** One inequality of a proof. */
export interface Goal {
  /** For messages: 'the step of the invariant'. */
  readonly label: string;
  readonly stage: Stage;
  readonly expr: Expr;
  /** For a loop invariant: the round of iteration k in which it is to be shown. */
  readonly round?: Round;
  readonly invariants: Invariants;
  readonly multipliers: Multipliers;
}

export const CONTRADICTION = 'the hypotheses contradict each other';

export type Verdict =
  /** `uncovered` has the conditions of each part of the region that has no case. */
  | { readonly isValid: true; readonly assuming: readonly Expr[]; readonly uncovered: readonly (readonly Expr[])[] }
  | { readonly isValid: false; readonly reason: string };

/**
 * Checks a proof of a statement in exact arithmetic. The claim holds for all parameter values that satisfy the
 * hypotheses and `assuming`, apart from those in `uncovered`.
 */
export function checkProof(statement: ProofStatement, proof: Proof, hints: Hints): Verdict {
  try {
    const { cases, uncovered } = casesOf(statement, proof);
    let isVacuous = true;
    for (const { setting, part } of cases) {
      checkWithLabel('the state', () => checkState(setting, hints));
      for (const goal of goalsOf(setting.statement, part))
        checkWithLabel(goal.label, () => {
          const obligation = new Obligation(setting, goal.stage, hints.parametrize);
          discharge(obligation, goal, hints);
          if (goal.expr === setting.statement.claim) isVacuous = false;
        });
    }
    if (isVacuous) reject(cases.length > 0 ? CONTRADICTION : 'there is no proof');
    return { isValid: true, assuming: cases.flatMap(({ setting }) => setting.assuming), uncovered };
  } catch (error) {
    return { isValid: false, reason: reasonOf(error) };
  }
}

/** Returns the message of an error that rejects a proof. Any other error is a defect, and is thrown again. */
export function reasonOf(error: unknown): string {
  if (error instanceof UnsupportedError) return error.reason;
  if (error instanceof BoundlabError) return `${error.problem}${error.source ? ` in "${error.source}"` : ''}`;
  if (error instanceof TooLargeError) return error.message;
  throw error;
}

/** Runs a check, and adds a label to its rejection. On an empty region there is nothing to show. */
function checkWithLabel(label: string, check: () => unknown): void {
  try {
    check();
  } catch (error) {
    if (!(error instanceof EmptyRegion)) reject(`${label}: ${reasonOf(error)}`);
  }
}

const OPPOSITES = { '<': '>=', '<=': '>', '>': '<=', '>=': '<' } as const;

/** Returns the opposite of an inequality. */
export const negated = ({ primitive, args }: ExprOf<'apply'>): Expr =>
  apply(OPPOSITES[primitive as keyof typeof OPPOSITES], args);

/**
 * Lists the cases of a proof, each with all its conditions. Cases are tried in order, like `if` and `else if`.
 *
 * @param outer - The conditions of the enclosing cases.
 * @param excluded - The conditions with which those exclude degenerate constants, such as mu < L.
 */
export function casesOf(
  statement: ProofStatement,
  proof: Proof,
  outer: readonly Expr[] = [],
  excluded: readonly Expr[] = [],
) {
  const cases: { setting: Setting; part: ProofCase }[] = [];
  const uncovered: (readonly Expr[])[] = [];
  // The part of the region that no case has covered yet. It is undefined after a case without a condition.
  let remaining: readonly Expr[] | undefined = outer;
  for (const part of proof) {
    const before: readonly Expr[] = remaining ?? reject('only the last case can have no `when`');
    const [when, otherwise] = part.when === undefined ? [] : parseCaseSplit(statement, part.when);
    const conditions = when ? [...before, when] : before;
    remaining = otherwise && [...before, otherwise];
    const exclusions = (part.assuming ?? []).map((text) => parseExclusion(statement, text));
    const assuming = [...excluded, ...exclusions];
    if (part.cases) {
      const nested = casesOf(statement, part.cases, conditions, assuming);
      append(uncovered, nested.uncovered);
      append(cases, nested.cases);
      continue;
    }
    for (const [stated, proved] of throughBound(statement, part))
      for (const values of enumerateSubcases(statement, part.each ?? [])) {
        const setting = parseSetting(stated, proved, assuming, [...conditions, ...values]);
        cases.push({ setting, part: proved });
      }
  }
  return { cases, uncovered: remaining ? [...uncovered, remaining] : uncovered };
}

/**
 * With a `bound` B, the claim a <= b follows from two statements: a <= B, which the case proves as usual, and B <= b.
 * Neither B nor b is random, so this is also valid for expectations.
 */
function throughBound(statement: ProofStatement, part: ProofCase): [ProofStatement, ProofCase][] {
  const { bound, comparison, coordinates, each } = part;
  if (bound === undefined) return comparison ? reject('a `comparison` needs a `bound`') : [[statement, part]];
  const { claim, expressions, withConstants } = statement;
  const numbers = [parseIn(statement, bound), claim.args[1]].map(withConstants);
  if (!numbers.every((number) => isDeterministic(statement, number)))
    reject('`bound` and the right side of the claim must be numbers that do not depend on the run');
  const withSides = (args: readonly Expr[]): ProofStatement => {
    const restated = { ...claim, args };
    return { ...statement, claim: restated, expressions: expressions.with(0, restated) };
  };
  return [
    [withSides([claim.args[0], numbers[0]]), part],
    [
      { ...withSides(numbers), comparesNumbers: true },
      { conclusion: comparison, coordinates, each },
    ],
  ];
}

/**
 * Parses a condition under `assuming`. Only those that the assumptions list as excluding a degenerate case are allowed.
 */
function parseExclusion(statement: ProofStatement, text: string): Expr {
  const key = canonicalKey(parseIn(statement, text));
  const exclusion = statement.assumptions.exclusions.find(({ condition }) => canonicalKey(condition) === key);
  return exclusion?.condition ?? reject(`"${text}" excludes more than a degenerate case`);
}

/** Returns an inequality between parameters, and its negation. */
function parseCaseSplit(statement: ProofStatement, text: string): Expr[] {
  const expr = parseIn(statement, text);
  if (!IR.isApply(expr, '<', '<=', '>', '>=') || IR.mentions(expr, COUNTER) || IR.references(expr).some(isOfRun))
    return reject(`"${text}" is neither an inequality between parameters nor a parameter with finitely many values`);
  return [expr, negated(expr)];
}

/** Returns the conditions for every combination of the values of some parameters and inequalities. */
function enumerateSubcases(statement: ProofStatement, texts: readonly string[]): Expr[][] {
  let combinations: Expr[][] = [[]];
  for (const text of texts) {
    const symbol = symbolFor(text);
    const equations = statement.choices.get(symbol)?.map((value) => apply('=', [symbolNamed(symbol), literal(value)]));
    combinations = combinations.flatMap((conditions) => {
      const outcomes = equations ?? outcomesOf(statement, text);
      return outcomes.map((outcome) => [...conditions, outcome]);
    });
  }
  return combinations;
}

/**
 * The cases of `each` share their invariants, so they may depend on k: mod(k, H) is H - 1, or at most H - 2. H is an
 * integer of at least 1 and is not random, so these two cover every k, and a run may move from one to the other. Cases
 * under `when` have their own invariants, and therefore cannot mention k.
 */
function outcomesOf(statement: ProofStatement, text: string): Expr[] {
  const expr = parseIn(statement, text);
  if (!IR.isApply(expr, 'mod')) return parseCaseSplit(statement, text);
  const [, period] = expr.args;
  return [apply('=', [expr, IR.plus(period, -1)]), apply('<=', [expr, IR.plus(period, -2)])];
}

/**
 * Parses what all goals of a case share. The induction starts at k = `from`, and a step sees `history` earlier
 * iterations.
 */
function parseSetting(
  statement: ProofStatement,
  part: ProofCase,
  assuming: readonly Expr[],
  conditions: readonly Expr[],
): Setting {
  const { from = 0, history = 0, horizon = false, coordinates } = part;
  if (history > from || from >= MAX_ITERATIONS)
    reject(`\`history\` must be at most \`from\`, and \`from\` less than ${MAX_ITERATIONS}`);
  const stateVariable = (expr: Expr): Variable => {
    const isCurrent = expr.op === 'variable' && expr.variable.role === 'state' && IR.isSame(IR.timeOf(expr)!, NOW);
    const isEntireVariable = isCurrent && IR.indicesOf(expr).every((index) => IR.isVariable(index, COMPONENT));
    return isEntireVariable
      ? expr.variable
      : reject('`feasible`, and the left side of an equation in `state`, must be a variable of the method');
  };
  const state = (part.state ?? []).map((text) => parseIn(statement, text, [COMPONENT]));
  for (const { args } of state.filter(isVectorEquation))
    if (stateVariable(args[0]).axes.length === 1 && IR.freeVariables(args[1]).has(COMPONENT))
      reject('a vector in `state` equals a table');
  const feasible = (part.feasible ?? []).map((text) => stateVariable(parseIn(statement, text)));
  const secondMoments = part.secondMoments?.map((text) => stateVariable(parseIn(statement, text)));
  const hasLoopInvariants = part.loop !== undefined;
  if (hasLoopInvariants) expectSimpleLoop(statement.rule);
  const extendedStatement =
    part.norms || secondMoments || hasLoopInvariants
      ? { ...statement, norms: part.norms, secondMoments, hasLoopInvariants }
      : statement;
  return { statement: extendedStatement, assuming, conditions, from, history, horizon, state, feasible, coordinates };
}

/** Shows the invariants that need no multipliers, by induction. */
export function checkState(setting: Setting, { parametrize }: Hints): void {
  const { statement, state, feasible, from, history } = setting;
  const { secondMoments = [] } = statement;
  if (state.length + feasible.length + secondMoments.length === 0) return;
  const stages: Stage[] = [
    { kind: 'start', k: from - history },
    { kind: 'step', first: from - history, history: 0 },
  ];
  for (const stage of stages)
    checkWithLabel(stage.kind === 'start' ? 'at the start' : 'after a step', () => {
      const obligation = new Obligation(setting, stage, parametrize);
      const { region, space, problem } = obligation;
      const env = obligation.environment(region.add(obligation.k, stage.kind === 'step' ? ONE : ZERO));
      const holdsIn = (run: SymbolicRun, expr: Expr): boolean =>
        isVectorEquation(expr)
          ? space.equals(run.vector(expr.args[0], env), run.vector(expr.args[1], env))
          : isDeterministic(statement, expr) && run.holds(expr, env);
      const checkIn = (run: SymbolicRun): void => {
        for (const condition of state)
          if (!holdsIn(run, condition)) reject(`${run.text(condition)} is not seen to hold`);
        for (const variable of secondMoments) run.secondMoment(reference(variable, [NOW]), env);
        for (const variable of feasible)
          if (!problem.isFeasible(run.vector(reference(variable, [NOW]), env)))
            reject(`${variable.name} is not seen to be feasible`);
      };
      obligation.withCoins(() => obligation.runs.forEach(checkIn));
    });
}

/**
 * Lists the inequalities that together prove the claim in one case.
 *
 * The step of each invariant may use all invariants at k, which is an induction on their conjunction. A start may use
 * only the invariants that are listed before it, and so may a step at k + 1, so there is no cycle.
 */
export function goalsOf(statement: ProofStatement, part: ProofCase): Goal[] {
  const { from = 0, history = 0, invariant, lemmas = {}, loop = {}, conclusion, early = [] } = part;
  const names = ['invariant', ...Object.keys(lemmas), ...Object.keys(loop)];
  if (names.some((name, i) => names.indexOf(name) < i || name.endsWith('+'))) reject('a lemma has a reserved name');
  const inductions = Object.entries<Partial<Induction>>(
    invariant === undefined ? lemmas : { ...lemmas, invariant: part },
  );
  if ((inductions.length > 0 || from > 1) && statement.isConditional)
    reject('a claim about one step in expectation cannot use invariants or earlier steps');
  const invariantsAtK = inductions.map(([name, induction]): [string, Invariant] => {
    const text = induction.invariant ?? reject(`the lemma ${name} has no invariant`);
    return [name, { expr: parseIn(statement, text), isNext: false }];
  });
  const invariantsAfterStep: [string, Invariant][] = [];
  const { goals, afterLoop } = loopGoalsOf(statement, part, invariantsAtK);
  const addGoal = (
    label: string,
    stage: Stage,
    expr: Expr,
    usable: typeof invariantsAtK,
    multipliers: Multipliers = {},
  ): unknown => goals.push({ label, stage, expr, invariants: new Map(usable), multipliers });
  for (const [i, [name, { start, step }]] of inductions.entries()) {
    const [, { expr }] = invariantsAtK[i];
    const title = name === 'invariant' ? 'the invariant' : `the lemma ${name}`;
    // The base case may use the invariants that are listed earlier.
    addGoal(`the start of ${title}`, { kind: 'start', k: from }, expr, invariantsAtK.slice(0, i), start);
    // The step may use all invariants at k, and the earlier ones at k + 1. Its own has the multiplier 1 by default.
    const usable = [...invariantsAtK, ...afterLoop, ...invariantsAfterStep];
    const stepMultipliers = { [name]: '1', ...step };
    addGoal(`the step of ${title}`, { kind: 'step', first: from, history }, expr, usable, stepMultipliers);
    invariantsAfterStep.push([`${name}+`, { expr, isNext: true }]);
  }
  const multipliers = invariant === undefined ? conclusion : { invariant: '1', ...conclusion };
  const ending = statement.comparesNumbers ? 'the comparison' : 'the conclusion';
  addGoal(ending, { kind: 'conclusion', first: from, history }, statement.claim, invariantsAtK, multipliers);
  for (let k = 0; k < from; k++)
    addGoal(`the claim after ${k} iterations`, { kind: 'early', k }, statement.claim, [], early[k]);
  return goals;
}

/**
 * Lists the goals of the induction over the rounds of the inner loop, in any iteration k. They may use the invariants
 * at k. Returns also the loop invariants after the last round, which the steps to k + 1 may use.
 */
function loopGoalsOf(statement: ProofStatement, part: ProofCase, invariantsAtK: readonly [string, Invariant][]) {
  const { from = 0, history = 0, loop = {} } = part;
  const stage: Stage = { kind: 'step', first: from, history };
  const lemmas = Object.entries(loop).map(([name, { invariant, start = {}, step }]) => {
    const expr = parseIn(statement, invariant ?? reject(`the lemma ${name} has no invariant`), [ROUND]);
    return { name, expr, start, step: { [name]: '1', ...step } };
  });
  const inRound = (round: Round, suffix = ''): [string, Invariant][] =>
    lemmas.map(({ name, expr }) => [name + suffix, { expr, isNext: false, round }]);
  const goals = lemmas.flatMap(({ name, expr, start, step }, i): Goal[] => {
    const atStart = new Map([...invariantsAtK, ...inRound('first').slice(0, i)]);
    const inStep = new Map([...invariantsAtK, ...inRound('any'), ...inRound('next', '+').slice(0, i)]);
    const title = `the loop invariant ${name}`;
    return [
      { label: `the start of ${title}`, stage, expr, round: 'first', invariants: atStart, multipliers: start },
      { label: `the step of ${title}`, stage, expr, round: 'next', invariants: inStep, multipliers: step },
    ];
  });
  return { goals, afterLoop: inRound('last') };
}

/** Returns the terms of the identity that shows a goal. The remainder is the scaled goal minus the weighted facts. */
export function identityOf(obligation: Obligation, { stage, expr, round, invariants, multipliers }: Goal) {
  const { space } = obligation;
  const { scale: factor = '1', squares: _, ...weights } = multipliers;
  const available = new ProofFacts(obligation, invariants);
  // If the method branches on a random draw, this is evaluated again with a run for each outcome.
  return obligation.withCoins(() => {
    const goal = available.comparison(expr, stage.kind === 'step' && !round, round);
    const scale = obligation.multiplier(factor);
    if (scale.sign !== 'positive') reject(`the scale "${factor}" is not seen to be positive`);
    const facts = Object.entries(weights).flatMap(([key, text]) => {
      if (text === '0') return [];
      const relation = available.named(key);
      const weight = obligation.multiplier(String(text));
      if (!relation.isEquation && goal.isEquation) reject(`an equation cannot follow from the inequality ${key}`);
      if (!relation.isEquation && !weight.sign) reject(`the multiplier of ${key} is not seen to be nonnegative`);
      return [{ key, weight: weight.value, relation }];
    });
    let remainder = space.scale(goal.form, scale.value);
    for (const { weight, relation } of facts) remainder = space.add(remainder, relation.form, negate(weight));
    return { goal, scale: scale.value, facts, remainder };
  });
}

/** Checks one goal, and returns the terms of its identity. */
export function discharge<S extends Square>(obligation: Obligation, goal: Goal, hints: Hints<S>) {
  const { region, space } = obligation;
  const identity = identityOf(obligation, goal);
  const { isEquation } = identity.goal;
  let residual = identity.remainder;
  const squares = isEquation ? [] : hints.completeSquares(residual, obligation, goal.multipliers.squares ?? []);
  for (const { weight, vector } of squares) {
    if (!region.sign(weight)) reject('the weight of a square is not seen to be nonnegative');
    residual = space.add(residual, space.inner(vector, vector), negate(weight));
  }
  const constant = residual.get(CONSTANT) ?? ZERO;
  const uncanceledTerms = [...residual.keys()].filter((atom) => atom !== CONSTANT);
  if (uncanceledTerms.some(({ pair }) => !pair)) reject('the function values, sums and minima do not cancel');
  if (uncanceledTerms.length > 0)
    reject(isEquation ? 'the two sides differ' : 'the remainder is not seen to be a sum of squares');
  if (isEquation ? residual.size > 0 : !region.sign(constant))
    reject('a number remains that is not seen to be nonnegative');
  return { ...identity, squares, constant };
}
