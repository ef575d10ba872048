/**
 * Proves one inequality of a proof in Lean, by the identity that the checker has verified.
 *
 * From the goal it subtracts the multiples of known inequalities (facts), the squares, and then the terms whose mean is
 * 0. Our tactic `algebra` then verifies that nothing remains. A form is a linear combination of atoms, which are inner
 * products and function values, and a table has one vector for each component or worker (`space.ts`). If the method
 * flips a coin, there is one symbolic run for each outcome.
 */

import { NOW } from '../../../language/ir/build.ts';
import * as IR from '../../../language/ir/traverse.ts';
import { discharge, type Goal } from '../checker/check.ts';
import { type Fraction, isZero, MINUS_ONE, negate, ONE } from '../checker/field.ts';
import { type Obligation, STEP_SIZE } from '../checker/obligation.ts';
import { NUMBER } from '../checker/problem.ts';
import { nodesOf } from '../checker/run.ts';
import { type Basis as CheckerBasis, type ProofVector as CheckerVector, NOTHING, single } from '../checker/space.ts';
import { HINTS } from '../hints.ts';
import type { FoundSquare } from '../squares.ts';
import { has } from './coordinates.ts';
import { type Coin, CoinNeeded, coinText, type KnownState } from './evaluator.ts';
import { type Fact, type InvariantProof, LeanFacts } from './facts.ts';
import type { Numbers } from './numbers.ts';
import { Oracles } from './oracles.ts';
import type { Printer } from './printer.ts';
import { at, cast, shifted } from './scope.ts';
import { bullet, decline } from './script.ts';
import {
  type Atom,
  type Basis,
  type Form,
  filled,
  HOLE,
  type LeanVector,
  type MeanFact,
  SLOTS,
  Terms,
  type Weighted,
} from './space.ts';
import { claimText, expectationOf, isVarying } from './statement.ts';

/**
 * A multiple of a fact. `text` is the weight as a Lean term, written so that its sign is evident if the fact is an
 * inequality.
 */
interface Term {
  readonly weight: Fraction;
  readonly text: string;
  readonly fact: Fact;
}

const isMean = (fact: Fact): fact is MeanFact => 'text' in fact;

/** Runs a computation once, or for both outcomes of a coin flip if it depends on one. */
export function forEachOutcome<T>(
  numbers: Numbers,
  state: KnownState,
  compute: (run: Oracles) => T,
): { run: Oracles; result: T }[] {
  const terms = new Terms(numbers.obligation!.space, numbers.coordinates);
  const attempt = (run: Oracles) => ({ run, result: compute(run) });
  try {
    return [attempt(new Oracles(numbers, terms, state))];
  } catch (error) {
    if (!(error instanceof CoinNeeded)) throw error;
    return [true, false].map((outcome) => attempt(new Oracles(numbers, terms, state, { coin: error.coin, outcome })));
  }
}

/** Joins the tactics for the outcomes of a coin flip. */
export function byOutcome(branches: readonly { run: Oracles; lines: readonly string[] }[]): string[] {
  const blocks = branches.map(({ run, lines }) => [...run.script.lines, ...lines]);
  const { flip } = branches[0].run;
  return flip ? [`rcases Classical.em (${coinText(flip.coin)}) with coin' | coin'`, ...blocks.map(bullet)] : blocks[0];
}

/**
 * Translates a symbolic vector of the checker to Lean terms. The checker names each basis vector by the oracle that
 * returns it.
 */
function translate(vector: CheckerVector, runs: readonly Oracles[], obligation: Obligation): LeanVector {
  const [run] = runs;
  const { space, terms } = run;
  const inner = (operand: CheckerVector): LeanVector => translate(operand, runs, obligation);
  /** Returns the position of a basis vector among those that differ from it only in their random draw. */
  const rank = (basis: CheckerBasis, stem = (name: string) => name.replace(/\d+/g, '')): number =>
    obligation.space.basis
      .filter(
        (candidate) =>
          stem(candidate.name) === stem(basis.name) && space.equals(candidate.operands[0], basis.operands[0]),
      )
      .indexOf(basis);
  /** Finds the result of a line search, of a random oracle, or of another step that the run has recorded. */
  const answerTo = (basis: CheckerBasis, name: string, kind: string, ofMean: string): LeanVector => {
    const [operand] = basis.operands;
    const step = kind === 'line' ? name : kind === 'mean' ? ofMean : kind;
    const answers = runs
      .flatMap((run) => run.answers)
      .filter((answer) => operand && answer.kind === step && space.equals(answer.operand, inner(operand)));
    if (answers.length === 0) decline(`the export cannot name a vector of the kind "${kind}"; state its square(...)`);
    return (answers[rank(basis)] ?? answers[0]).value;
  };
  const withDeviation = (basis: CheckerBasis, name: string): LeanVector => {
    const [kind, , ...rest] = name.split(' ');
    const [operand, second] = basis.operands;
    const of = name.slice(name.indexOf(' of ') + 4);
    if (name === 'x*') return run.center;
    if (name === 'x0') return space.subtract(run.start, run.center);
    if (name.endsWith(' at x*')) return run.gradient(kind, run.center).vector;
    if (kind === 'state' || kind === 'choice') return stateVector(name, run, obligation);
    if (kind === 'gradient') return gradientVector(of, inner(operand), run);
    if (kind === 'subgradient')
      return run.prox(of, inner(operand), second.get(NUMBER)!, of === 'each' ? HOLE : undefined).slope;
    if (kind === 'projection' || kind === 'vertex')
      return space.subtract(run.onSet(kind, inner(operand)).vector, run.center);
    if (kind === 'entry') return sampledEntry(inner(operand), rank(basis), run);
    return answerTo(basis, name, kind, rest[0]);
  };
  return [...vector].reduce<LeanVector>((sum, [basis, weight]) => {
    const name = basis.name.replace(/^deviation of /, '');
    const all = withDeviation(basis, name);
    const mean = terms.reindex(all, HOLE);
    return space.add(sum, name === basis.name ? mean : space.subtract(all, mean), weight);
  }, NOTHING);
}

/** Translates the entry of a table at a random index. `rank` says which one, if several indices are drawn. */
function sampledEntry(stored: LeanVector, rank: number, { terms }: Oracles): LeanVector {
  const tables = [...stored.keys()].map(({ table }) => table);
  const entries = [...terms.bases.values()].filter(
    ({ table, noise, index }) => noise && tables.includes(table) && terms.randomIndices.has(index!),
  );
  return terms.reindex(stored, HOLE, [...new Set(entries.map(({ index }) => index))][rank]);
}

/** Translates a vector of the method's state, or one that the method may choose freely. */
function stateVector(name: string, run: Oracles, obligation: Obligation): LeanVector {
  const [kind, first, ...rest] = name.split(' ');
  const { space, printer } = run;
  const { rule } = printer.model.statement;
  const chosen = kind === 'choice' ? nodesOf(rule)[Number(rest[rest.indexOf('node') + 1])] : undefined;
  const variable = chosen?.op === 'variable' ? chosen.variable : rule.variables.find(({ id }) => `${id}` === first)!;
  const offset = chosen ? Number(first) + Number(variable.role === 'state') : Number(rest[0]);
  const isAnchor = offset === 0 && (variable === rule.iterate || obligation.setting.feasible.includes(variable));
  const base =
    isAnchor || (chosen && variable.isPosition)
      ? run.center
      : variable.isPosition
        ? run.variableAt(rule.iterate, run.origin)
        : NOTHING;
  return space.subtract(
    run.variableAt(variable, first === 'start' ? { base: '', offset: 0 } : shifted(run.origin, offset)),
    base,
  );
}

/** Translates the gradient of a function, or the residual of the map T. */
function gradientVector(of: string, point: LeanVector, run: Oracles): LeanVector {
  const { space, printer } = run;
  const [loss, round] = of.split(' ');
  if (loss === 'component') decline('a square contains the gradient of a component whose index the method tests');
  const subscript = of === 'each' ? HOLE : round && printer.natural(NOW, at(shifted(run.origin, Number(round))));
  const { vector: value } = run.gradient(loss, point, subscript);
  return of === 'T' ? space.subtract(point, value) : value;
}

/** Returns facts with the mean 0 that eliminate an atom from the remainder `rest`, and introduce only simpler atoms. */
function vanishing(terms: Terms, atom: Atom, rest: Form): readonly Weighted[] {
  if (atom.vanishes) return [[ONE, atom.vanishes]];
  if (!atom.pair) return [];
  const { space } = terms;
  for (const [u] of [atom.pair, atom.pair.toReversed()]) {
    const orthogonal = (
      isIndependent: (v: Basis) => boolean,
      over: MeanFact['over'],
      proof: string,
    ): Weighted[] | undefined => {
      const partners = [...rest].flatMap(([{ pair }, weight]) =>
        pair?.includes(u) ? [[pair[pair[0] === u ? 1 : 0], weight] as const] : [],
      );
      const other = new Map(partners.filter(([v]) => isIndependent(v)));
      const form = terms.inner(single(u), other);
      return form.has(atom)
        ? [
            [
              ONE,
              { sign: 'zero', text: `⟪${u.text}, ${terms.print(other)}⟫`, form, over, proof: `${proof}.orthogonal _` },
            ],
          ]
        : undefined;
    };
    const found =
      (SLOTS.includes(u.index!) && orthogonal((v) => v.index !== u.index, u.index, terms.centered(u.table!))) ||
      (u.noise && orthogonal((v) => !terms.dependsOn(v.text, u.noise!.draw), u.noise.draw, u.noise.proof));
    if (found) return found;
  }
  const [u, v] = atom.pair;
  if (!u.table || u.index !== v.index || !terms.randomIndices.has(u.index!)) return (u === v && u.square?.()) || [];
  // The product of two tables at a drawn index has the mean of their product over all indices.
  const a = terms.entry(u.table, HOLE);
  const b = terms.entry(v.table!, HOLE);
  const product = `⟪${a.text}, ${b.text}⟫`;
  const text = `mean ${terms.lambda(product, u.table.size)}`;
  const mean = terms.mean(text, u.table.size, (i) => ({
    text: filled(product, i),
    form: single(terms.product(terms.entry(a.table!, i), terms.entry(b.table!, i))),
  }));
  const fact = {
    text: `${text} - ${atom.text}`,
    form: space.subtract(mean, single(atom)),
    proof: 'Chance.value _ rfl',
  };
  return [[ONE, { ...fact, sign: 'zero', over: terms.randomIndices.get(u.index!) }]];
}

/** Returns the tactic that shows that a term does not depend on a draw. In a loop, it unrolls the earlier rounds. */
function independence(printer: Printer): string {
  const rounds = printer.model.equations.filter(({ kind }) => kind === 'entry' || kind === 'round');
  if (rounds.length === 0) return 'independent adapted';
  const lemmas = [
    'adapted',
    'copy',
    'redraw_same',
    'redraw_other',
    ...rounds.map((equation) => printer.equationName(equation)),
  ];
  return `intros; simp (disch := omega) only [${lemmas.join(', ')}]`;
}

/**
 * Merges the facts about means that the two outcomes of a coin flip use. Such facts are subtracted before the proof
 * splits by outcome, so a fact that only one outcome uses is weighted by the probability of that outcome.
 */
function averaged(numbers: Numbers, coin: Coin, [heads, tails]: readonly Term[][]): Term[] {
  const { coordinates } = numbers;
  const { region } = coordinates;
  const isIn = (terms: readonly Term[], { fact }: Term): boolean =>
    terms.some((other) => (other.fact as MeanFact).text === (fact as MeanFact).text);
  const weighted = ({ weight, text, fact }: Term, isHeads: boolean): Term => {
    const ofHeads = numbers.divisor(coin.size, {});
    const probability = isHeads ? ofHeads : region.subtract(ONE, ofHeads);
    const factor = coordinates.signed(probability)?.text ?? decline('the probability of a coin flip has no sign');
    return { weight: region.multiply(weight, probability), text: `(${text}) * ${factor}`, fact };
  };
  return [
    ...heads.map((head) => (isIn(tails, head) ? head : weighted(head, true))),
    ...tails.filter((tail) => !isIn(heads, tail)).map((tail) => weighted(tail, false)),
  ];
}

/** Returns the tactics that prove a goal. */
export function proveGoal(numbers: Numbers, state: KnownState, goal: Goal, proofOf: InvariantProof): string[] {
  const { coordinates, printer } = numbers;
  const obligation = numbers.obligation!;
  const { region, space } = obligation;
  const { statement } = printer.model;
  const identity = discharge(obligation, goal, HINTS);
  const scope = at(shifted(numbers.k, Number(goal.stage.kind === 'step')));
  const multiplier = (text: string, least?: 'strict'): string => {
    const expr = obligation.parse(text, [STEP_SIZE]);
    const size = IR.mentions(expr, STEP_SIZE) && obligation.runs[0].iteration(numbers.k.offset).stepSize;
    return numbers.multiplier(expr, { ...at(numbers.k), numbers: new Map(size ? [[STEP_SIZE, size]] : []) }, least);
  };
  const term = (weight: Fraction, fact: Fact, text = coordinates.text(weight)): Term => ({ weight, fact, text });
  const branches = forEachOutcome(numbers, state, (run) => {
    const facts = new LeanFacts(run, goal.invariants, proofOf);
    const relation = run.relation(goal.expr, scope);
    const used = identity.facts.flatMap(({ key, weight }) =>
      facts
        .named(key)
        .map((fact) =>
          term(weight, fact, fact.sign === 'zero' ? undefined : multiplier(String(goal.multipliers[key]))),
        ),
    );
    return { facts, relation, used };
  });
  const runs = branches.map(({ run }) => run);
  const [{ terms, flip }] = runs;
  const [{ relation, used }] = branches.map(({ result }) => result);
  const ofOutcomes = branches.map(({ result }) => result.used.filter(({ fact }) => isMean(fact)));
  const means = flip ? averaged(numbers, flip.coin, ofOutcomes) : ofOutcomes[0];
  const [first, second] = branches.map(({ result }) =>
    [...result.used.filter(({ fact }) => !isMean(fact)), ...means].reduce(
      (sum, { weight, fact }) => space.add(sum, fact.form, negate(weight)),
      space.scale(result.relation.form, identity.scale),
    ),
  );
  const shared: Term[] = [];
  let rest = first;
  const subtract = (list: Term[], term: Term): void => {
    list.push(term);
    rest = space.add(rest, term.fact.form, negate(term.weight));
  };

  /**
   * Removes the difference between the outcomes of a coin flip. The remainder for one outcome is the mean remainder
   * plus a multiple of (indicator - probability), and that multiple has the mean 0.
   */
  const subtractIndicator = (): void => {
    if (!flip) return;
    const { draw, target, size } = flip.coin;
    const difference = space.subtract(first, second);
    const probability = numbers.divisor(size, {});
    const indicator = `(if ${coinText(flip.coin)} then (1 : R) else 0)`;
    const factor = terms.print(difference, '0');
    if (terms.dependsOn(factor, draw))
      decline('a random integer both selects a branch or an entry to update, and occurs in the new values');
    for (const { script, flip: own } of runs)
      script.rewrite(indicator, own!.outcome ? '1' : '0', `if_${own!.outcome ? 'pos' : 'neg'} coin'`);
    numbers.script.have(has('strict', cast(printer.natural(size))), 'count_pos _');
    const text = `(${indicator} - 1 / ${cast(printer.natural(size))}) * (${factor})`;
    const form = space.scale(difference, region.subtract(ONE, probability));
    subtract(means, term(ONE, { sign: 'zero', text, form, over: draw, proof: `indicator ${target} _` }));
  };
  /** Subtracts the squares and the nonnegative constant of the certificate. */
  const subtractSquares = (): void => {
    const textOf = ({ weight, block }: FoundSquare): string =>
      block
        ? `(${multiplier(block.weight)}) / ${block.divisor}`
        : (coordinates.signed(weight)?.text ?? decline('the weight of a square has no sign'));
    for (const { weight, vector, text } of identity.squares.map((square) => ({ ...square, text: textOf(square) }))) {
      const stored = runs[0].withoutProof(() => translate(vector, runs, obligation));
      const size = [...stored.keys()].find(({ index }) => index === HOLE)?.table?.size;
      const own = size ? terms.reindex(stored, HOLE, terms.slot(size)) : stored;
      subtract(
        shared,
        term(weight, { sign: 'weak', form: terms.square(own), proof: `(Has.square (${terms.print(own)}))` }, text),
      );
    }
    if (!isZero(identity.constant)) {
      const { text } = coordinates.signed(identity.constant) ?? decline('a remaining number has no sign');
      subtract(shared, term(identity.constant, { sign: 'weak', form: single(terms.one), proof: 'Has.one' }, text));
    }
  };
  /** Subtracts the terms whose expectation is 0. */
  const subtractZeroMeans = (): void => {
    for (let isChanged = true; isChanged;) {
      isChanged = false;
      for (const atom of [...rest.keys()]) {
        const facts = rest.has(atom) ? vanishing(terms, atom, rest) : [];
        const own = facts.reduce<Form>((sum, [weight, { form }]) => space.add(sum, form, weight), NOTHING).get(atom);
        if (!own) continue;
        const factor = region.equals(own, rest.get(atom)!)
          ? ONE
          : region.multiply(rest.get(atom)!, region.inverse(own)!);
        for (const [weight, fact] of facts) subtract(means, term(region.multiply(factor, weight), fact));
        isChanged = true;
      }
    }
  };
  /** Substitutes the definitions of D and Delta, which the checker treats both as numbers and as their definitions. */
  const substituteInitial = (): void => {
    for (const name of ['Delta', 'D'] as const) {
      if (rest.size === 0 || !printer.model.isDeclared(name === 'D' ? 'center' : 'value f')) continue;
      const [atom] = (name === 'D' ? terms.square(runs[0].start) : runs[0].objective(runs[0].start)).keys();
      if (!rest.has(atom) || (name === 'Delta' && atom.pair)) continue;
      const weight = region.multiply(rest.get(atom)!, MINUS_ONE);
      for (const { result } of branches) result.used.push(term(weight, result.facts.initial(name)));
      rest = space.add(rest, used.at(-1)!.fact.form, negate(weight));
    }
  };
  subtractIndicator();
  subtractSquares();
  subtractZeroMeans();
  substituteInitial();
  const overDraws = means.map(({ fact }) => fact as MeanFact).filter(({ over }) => typeof over === 'object');
  if (overDraws.some(({ text }) => terms.dependsOnChoice(text)))
    decline('the proof needs the vector of an `any` line to be independent of a draw');
  if (rest.size > 0) decline(`${goal.label} leaves ${[...rest.keys()].map(({ text }) => text).join(', ')}`);

  const pointwise = byOutcome(
    branches.map(({ run, result }) => ({
      run,
      lines: [
        ...[...result.used.filter(({ fact }) => !isMean(fact)), ...shared].map((term) => step('Has', term)),
        'exact Has.done (by algebra)',
      ],
    })),
  );
  const isAveraged = statement.inExpectation || terms.sizes.length > 0;
  const scale = `(${multiplier(goal.multipliers.scale ?? '1', 'strict')}) (by positivity) ?_`;
  const isClaim = goal.expr === statement.claim;
  const stated =
    isClaim || !statement.inExpectation
      ? isClaim
        ? claimText(printer, scope)
        : printer.text(goal.expr, scope)
      : undefined;
  const opening = stated ? [`suffices result' : ${stated} by ${isClaim ? 'subst position; ' : ''}exact result'`] : [];
  if (!isAveraged) return [...opening, `refine ${relation.iff}.mpr (Has.unscale ${scale})`, ...pointwise];

  return [...opening, ...averagingTactics(numbers, terms.sizes, goal, { relation, scale, means }), ...pointwise];
}

/** Returns the tactic that subtracts one term from the goal. */
const step = (space: string, { text, fact }: Term, proof = fact.proof): string =>
  `refine ${space}.${fact.sign === 'zero' ? 'use' : 'drop'} (${text}) ${proof} ?_`;

/** Returns the tactics that reduce a goal about means to one about a single outcome. */
function averagingTactics(
  numbers: Numbers,
  sizes: Oracles['terms']['sizes'],
  goal: Goal,
  { relation, scale, means }: { relation: { iff: string; text: string }; scale: string; means: readonly Term[] },
): string[] {
  const { printer } = numbers;
  const { statement } = printer.model;
  const isClaim = goal.expr === statement.claim;
  const M = statement.inExpectation ? expectationOf(printer) : '(sure R)';
  const [I, J] = SLOTS.map((_, i) => (sizes[i] ? `(uniform R (${sizes[i]}))` : '(sure R)'));
  const average = (text: string): string => `Average ${M} ${I} ${J} fun ω ${SLOTS.join(' ')} => ${text}`;
  const steps = means.map((mean) => {
    const { sign, text, over, proof } = mean.fact as MeanFact;
    const wrapped =
      typeof over === 'string'
        ? `Average.over_${over[0]} fun ω ${SLOTS.find((slot) => slot !== over)} => ${proof}`
        : over
          ? `Average.over_draws fun ${SLOTS.join(' ')} => ${over.proof}.has (fun ω ξ => ${text.replaceAll(over.text, 'ξ')}) (by ${independence(printer)}) fun ω => ${proof}`
          : proof;
    return step('Average', mean, numbers.script.have(has(sign, average(text)), wrapped));
  });
  const sides = (IR.isApply(goal.expr, '>=') ? goal.expr.args.toReversed() : goal.expr.args).map((side) =>
    IR.references(side).some((use) => isVarying(printer, use)),
  );
  const difference = sides[1] ? (sides[0] ? 'difference' : 'const_difference') : 'difference_const';
  const asMean = `(Average.of_mean (M := ${M}) (I := ${I}) (J := ${J}) (φ := fun ω => ${relation.text})).mp ?_`;
  const reduced = statement.inExpectation && isClaim ? `(Chance.${difference} _ (${asMean}))` : `(${asMean})`;
  return [
    `refine ${statement.inExpectation && !isClaim ? reduced : `${relation.iff}.mpr ${reduced}`}`,
    `refine Average.unscale ${scale}`,
    ...steps,
    `refine Average.always fun ω ${SLOTS.join(' ')} => ?_`,
  ];
}
