/**
 * Writes the symbolic vectors and forms of an obligation as formulas of the theorem.
 *
 * The checker knows a vector only as a combination of unknown basis vectors. It also keeps each formula that it has
 * evaluated, and a basis vector is named after the shortest of these, or of their differences, that equals it. For SGD:
 *
 *     evaluated             basis vector   printed as
 *     x* = b1               b1             x*
 *     x = b1 + b2           b2             u_1, with the definition u_1 = x - x*
 *     ∇f(x) = b3            b3             ∇f(x)
 *     g(x) = b3 + b4        b4             u_2, with the definition u_2 = g(x) - ∇f(x)
 *
 * Two basis vectors may have the same description, such as "deviation of a gradient", but never the same formula.
 */

import { append } from '../../../common/arrays.ts';
import { memoizeByText } from '../../../common/lazy.ts';
import * as build from '../../../language/ir/build.ts';
import { apply, COUNT, literal, magnitude, NOW, POINT, reference, SCALAR } from '../../../language/ir/build.ts';
import type { Expr, Reference, UpdateRule, Variable } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import type { DefiningLine } from '../../../model/definitions/theorem.ts';
import { atIteration, type Environment, type ProofRelation } from '../checker/evaluator.ts';
import { type Fraction, fraction, integerOf, isZero, negate, ONE, reject, ZERO } from '../checker/field.ts';
import { ROUND } from '../checker/loops.ts';
import { COMPONENT, type Obligation, STEP_SIZE } from '../checker/obligation.ts';
import { type SymbolicRun, sampleNumber } from '../checker/oracles.ts';
import {
  type Atom,
  type Basis,
  CONSTANT,
  type Form,
  freeIndices,
  levelOf,
  type ProofVector,
  STORED,
  single,
} from '../checker/space.ts';
import type { CoordinateNames } from '../notation.ts';
import { unlessCheckerRejects } from '../rejections.ts';
import { divide, rowOf } from '../squares.ts';
import { isOfLoop, primed } from './rounds.ts';

/** A formula with its value in one run. Within a loop, the formula has that value only in one pass. */
export interface KnownVector {
  readonly expr: Expr;
  readonly vector: ProofVector;
  readonly run: SymbolicRun;
  readonly round?: string;
}

/** How a basis vector is printed. A name such as u_1 has the formula that defines it, or of which it is a term. */
interface VectorName {
  readonly symbol: Expr;
  readonly definition?: KnownVector;
}

type Evaluation = SymbolicRun['evaluated'][number];

export type Term = readonly [weight: Fraction, of?: Expr];

/** A formula with more nodes gets a name. ∇f(x_{k+1}) has five. */
const MAX_INLINE_NODES = 5;

/** The index of a worker that the run has singled out, such as the old leader. */
const SINGLE_WORKER = build.variable('l', 'index', { isInteger: true, sort: 'component' });

export const squared = (expr: Expr): Expr => apply('power', [expr, literal(2)]);

/** Lists the tables of which an iteration replaces one entry, as in SAGA. */
export const partlyUpdated = ({ statements }: UpdateRule): Variable[] =>
  IR.allStatements(statements).flatMap((line) =>
    line.kind === 'assign' && !line.each && line.target.variable.axes.length > 1 ? line.target.variable : [],
  );

const sizeOf = ({ expr, round }: KnownVector): number => IR.subexpressions(expr).length + (round ? 100 : 0);

const bySize = (a: KnownVector, b: KnownVector): number => sizeOf(a) - sizeOf(b);

export class VectorPrinter {
  /** The basis vectors that have been printed, in the order of their first use. */
  readonly names = new Map<Basis, VectorName>();
  private readonly known: KnownVector[];
  /** Basis vectors that occur only in a sum with a later one, which stands for that sum. */
  private readonly merged = new Set<Basis>();
  private readonly obligation: Obligation;
  private readonly coordinates: CoordinateNames;
  private readonly definitions: readonly DefiningLine[];
  private readonly nameFor: (definition: KnownVector, basis: Basis) => Expr;

  /** @param nameFor - Returns the name of a formula, which is the same throughout the proof. */
  constructor(
    obligation: Obligation,
    coordinates: CoordinateNames,
    definitions: readonly DefiningLine[],
    nameFor: (definition: KnownVector, basis: Basis) => Expr,
  ) {
    this.obligation = obligation;
    this.coordinates = coordinates;
    this.definitions = definitions;
    this.nameFor = nameFor;
    this.isNegative = memoizeByText(
      (text) =>
        text.includes('-') &&
        !!unlessCheckerRejects(() => this.obligation.region.sign(negate(this.obligation.multiplier(text).value))),
    );
    const { space, region, runs } = obligation;
    const known = runs.flatMap((run) => this.knownIn(run));
    const haveEqualWeights = (a: Basis, b: Basis): boolean =>
      known.every(
        ({ vector }) =>
          vector.has(a) === vector.has(b) && (!vector.has(a) || region.equals(vector.get(a)!, vector.get(b)!)),
      );
    for (const [i, basis] of space.basis.entries()) {
      const later = space.basis.slice(i + 1).filter(({ name, index }) => name.startsWith('state') && !index);
      if (basis.name.startsWith('state') && later.some((other) => haveEqualWeights(basis, other)))
        this.merged.add(basis);
    }
    // Of two formulas of equal size, that of the iterate is preferred: x_0, and not y_0.
    const lacksIterate = ({ expr }: KnownVector): number =>
      Number(!IR.mentions(expr, obligation.setting.statement.rule.iterate));
    this.known = known
      .map((entry) => ({ ...entry, vector: this.visible(entry.vector) }))
      .sort((a, b) => bySize(a, b) || lacksIterate(a) - lacksIterate(b));
  }

  /** Drops the merged vectors, and noise without variance. */
  private visible(vector: ProofVector): ProofVector {
    return new Map([...vector].filter(([basis]) => !this.merged.has(basis) && basis.square?.size !== 0));
  }

  /**
   * Evaluates the formulas of which an oracle's answer is made: the exact gradient, and the term of every component.
   */
  private evaluateParts(run: SymbolicRun): void {
    const { obligation } = this;
    const { iterate, notation } = obligation.setting.statement.rule;
    const of = { name: notation.objective, symbol: 'f', role: 'objective' } as const;
    const evaluate = (expr: Expr, env: Environment): unknown => unlessCheckerRejects(() => run.vector(expr, env));
    const isDrawn = (part: Expr): boolean =>
      part.op === 'variable' && part.variable.role === 'local' && IR.isScalar(part);
    const now = obligation.environment();
    evaluate(build.oracle('minimizer', [], { type: POINT, span: build.NOWHERE }), now);
    for (const time of [literal(0), NOW, IR.plus(NOW, -obligation.setting.history)])
      evaluate(reference(iterate, [time]), now);
    for (const { expr, env, round } of [...run.evaluated]) {
      if (env.vectors || (round && !obligation.setting.statement.hasLoopInvariants)) continue;
      const atEveryIndex = { ...env, indices: new Map([...now.indices!, ...(env.indices ?? [])]) };
      const general = IR.rewrite(expr, (part) => (isDrawn(part) ? reference(COMPONENT) : undefined));
      const isSubscripted = (expr.op === 'variable' || IR.isQuery(expr, 'gradient')) && general !== expr;
      if (isSubscripted && expr.args.some(isDrawn)) evaluate(general, atEveryIndex);
      if (!IR.isQuery(expr, 'sample', 'inexactGradient', 'partial', 'gradient')) continue;
      const component = build.sampledComponent(expr) ?? reference(COMPONENT);
      for (const indices of [[], [component]])
        evaluate(build.oracle('gradient', [expr.args[0]], { ...expr, of, indices }), atEveryIndex);
    }
  }

  /**
   * Primes the variables of a loop with invariants that had their next value in a formula. Drops their first values.
   */
  private withRounds(entry: Evaluation, run: SymbolicRun): Evaluation[] {
    const { space, setting } = this.obligation;
    const { rule, hasLoopInvariants } = setting.statement;
    if (!hasLoopInvariants) return [entry];
    const rounds = entry.env.numbers?.get(ROUND);
    if (rounds && isZero(rounds)) return [];
    const expr = IR.rewrite(entry.expr, (part) => {
      if (!isOfLoop(part, rule)) return undefined;
      const use = run.evaluated.find((other) => other.expr === part && other.env === entry.env);
      return !use || space.equals(use.vector, run.vector(part, { ...entry.env })) ? undefined : primed(part);
    });
    return [{ ...entry, expr, round: undefined }];
  }

  /** Returns the exact gradient for each numbered sample. Its point may use a draw, and cannot be evaluated again. */
  private gradientsOfNumbered(evaluated: readonly Evaluation[]): Evaluation[] {
    const { problem, setting } = this.obligation;
    const of = { name: setting.statement.rule.notation.objective, symbol: 'f', role: 'objective' } as const;
    return evaluated.flatMap((sample) => {
      const { expr, env } = sample;
      if (!IR.isQuery(expr, 'sample') || sampleNumber(expr) === undefined) return [];
      const point = evaluated.find((other) => other.expr === expr.args[0] && other.env === env);
      const gradient = build.oracle('gradient', [expr.args[0]], { of, type: expr.type, span: expr.span });
      return point ? { ...sample, expr: gradient, vector: problem.gradient('f', point.vector) } : [];
    });
  }

  /** Returns each stochastic gradient minus its exact gradient, if the run has evaluated both. */
  private errorsIn(evaluated: readonly Evaluation[]): Evaluation[] {
    const { space } = this.obligation;
    const gradients = evaluated.filter(({ expr }) => IR.isQuery(expr, 'gradient'));
    return evaluated.flatMap((sample) =>
      (IR.isQuery(sample.expr, 'sample') ? gradients : []).flatMap((gradient) => {
        const vector = space.subtract(sample.vector, gradient.vector);
        const isError =
          IR.isSame(gradient.expr.args[0], sample.expr.args[0]) &&
          [...vector.keys()].every(({ level }) => level > levelOf(gradient.vector));
        return isError ? { ...sample, expr: apply('subtract', [sample.expr, gradient.expr]), vector } : [];
      }),
    );
  }

  /** Lists the evaluated formulas in terms of k and i. A table comes with its mean. */
  private knownIn(run: SymbolicRun): KnownVector[] {
    const { space, setting, region } = this.obligation;
    const size = setting.statement.rule.variables.find(({ axes }) => axes.length === 2)?.axes[0].size;
    const found = new Map<string, KnownVector>();
    const add = (expr: Expr, vector: ProofVector, round?: string): unknown =>
      found.set(`${IR.keyOf(expr)} ${round ?? ''}`, { expr, vector, run, round });
    // Within a sum, the checker reads such a table as it was before, and adds the change of its one entry afterwards.
    const updated = partlyUpdated(setting.statement.rule);
    const origin = this.atItsTime(NOW, atIteration(run.origin));
    const isPartlyUpdated = (use: Reference): boolean =>
      updated.includes(use.variable) && !IR.isSame(IR.timeOf(use)!, origin);
    this.evaluateParts(run);
    const evaluated = [...run.evaluated].flatMap((entry) => this.withRounds(entry, run));
    append(evaluated, this.gradientsOfNumbered(evaluated));
    for (const { expr, env, vector, round } of [...evaluated, ...this.errorsIn(evaluated)]) {
      const free = [...IR.freeVariables(expr)];
      const [index, other] = free.filter((variable) => env.indices?.has(variable));
      const timed = env.vectors || other ? undefined : unlessCheckerRejects(() => this.atItsTime(expr, env));
      const value = index && env.indices!.get(index)!;
      if (!timed || value?.level !== undefined || (value && IR.references(timed).some(isPartlyUpdated))) continue;
      if (!value) add(timed, vector, round);
      else if (
        region.equals(value.count, ONE) &&
        size &&
        !region.equals(run.number(setting.statement.expand(size), {}), ONE)
      )
        add(IR.substitute(timed, index, reference(SINGLE_WORKER)), space.reindex(vector, value), round);
      else {
        const table = IR.substitute(timed, index, reference(COMPONENT));
        const args = [literal(1), size ?? reference(COUNT), table];
        add(table, space.reindex(vector, value, STORED), round);
        add(
          { op: 'reduce', by: 'mean', index: COMPONENT, args, type: POINT, span: table.span },
          space.reindex(vector, value),
          round,
        );
      }
    }
    return [...found.values()];
  }

  /** Replaces the iterations that an environment binds by their formulas, such as k - 1 or 0. */
  atItsTime(expr: Expr, { numbers }: Environment): Expr {
    const { region, k } = this.obligation;
    const free = IR.freeVariables(expr);
    const timeOf = (variable: Variable): Expr | undefined => {
      const value = free.has(variable) ? numbers?.get(variable) : undefined;
      if (!value) return undefined;
      const fixed = integerOf(value);
      if (fixed !== undefined) return literal(fixed);
      return IR.plus(NOW, integerOf(region.subtract(value, k)) ?? reject('an iteration is not near k'));
    };
    return IR.rewrite(expr, (part) => (part.op === 'variable' ? timeOf(part.variable) : undefined));
  }

  /** Returns the shortest known formula, or difference of two, that equals a vector. */
  private find(vector: ProofVector, among: readonly KnownVector[]): KnownVector | undefined {
    const { space } = this.obligation;
    const matches = among.flatMap((first) => {
      if (![...vector.keys()].some((basis) => first.vector.has(basis))) return [];
      const rest = space.subtract(first.vector, vector);
      if (rest.size === 0) return first;
      const second = among.find((other) => other.run === first.run && !other.round && space.equals(other.vector, rest));
      return second ? { ...first, vector, expr: apply('subtract', [first.expr, second.expr]) } : [];
    });
    return matches.sort(bySize)[0];
  }

  /** Tests whether a formula has its value whatever the outcomes of the coin flips are. */
  holdsInAllRuns({ expr, vector }: KnownVector): boolean {
    const { space, runs } = this.obligation;
    const isEqualIn = (run: SymbolicRun): boolean => {
      const own = this.known.filter(
        (entry) => entry.run === run && IR.contains(expr, (part) => IR.isSame(part, entry.expr)),
      );
      return !!this.find(vector, own) || own.some((entry) => space.equals(entry.vector, vector));
    };
    return runs.length === 1 || runs.every(isEqualIn);
  }

  basis(basis: Basis): Expr {
    return this.names.getOrInsertComputed(basis, () => this.nameOf(basis)).symbol;
  }

  private nameOf(basis: Basis): VectorName {
    const { space } = this.obligation;
    if (basis.name === 'ones') return { symbol: reference(build.variable('ones', 'argument', { type: POINT })) };
    const exact = this.find(single(basis), this.known) ?? this.asGradient(basis);
    const isPlain = exact && !basis.isNoise && !basis.index && !exact.round && this.holdsInAllRuns(exact);
    if (isPlain && exact.expr.op !== 'apply' && sizeOf(exact) <= MAX_INLINE_NODES) return { symbol: exact.expr };
    // Otherwise the vector is the one new term of some formula. Of a table, its mean and its deviation are both new.
    const position = (other: Basis): number => space.basis.indexOf(other);
    const isLast = (vector: ProofVector): boolean =>
      vector.has(basis) && [...vector.keys()].every((other) => position(other) <= position(basis));
    const definition =
      exact ?? this.known.find(({ vector }) => isLast(vector)) ?? reject(`${basis.name} has no formula`);
    return { symbol: this.nameFor(definition, basis), definition };
  }

  private asGradient(basis: Basis): KnownVector | undefined {
    const { runs, setting } = this.obligation;
    if (basis.name !== 'gradient of f' || basis.operands.some((point) => freeIndices(point).length > 0))
      return undefined;
    const of = { name: setting.statement.rule.notation.objective, symbol: 'f', role: 'objective' } as const;
    const expr = build.oracle('gradient', [this.combination(basis.operands[0])], {
      of,
      type: POINT,
      span: build.NOWHERE,
    });
    return { expr, vector: single(basis), run: runs[0] };
  }

  private isNegative;

  private number(text: string): Expr {
    const roots = [...this.coordinates.longRoots.keys()].map((name) => build.variable(name, 'argument'));
    const { obligation } = this;
    const evaluate = (expr: Expr) =>
      unlessCheckerRejects(() => obligation.runs[0].number(expr, obligation.environment()));
    // A maximum or a minimum that the theorem defines keeps its name, although its operands have been rearranged.
    return IR.rewrite(obligation.parse(text, [STEP_SIZE, ROUND, ...roots]), (part) => {
      const value = IR.isApply(part, 'max', 'min') && evaluate(part);
      return value
        ? this.definitions.find((line) => obligation.region.equals(value, evaluate(line.value) ?? ZERO))?.target
        : undefined;
    });
  }

  coefficient(value: Fraction): Expr {
    return this.number(this.coordinates.factored(value, this.isNegative));
  }

  /** Returns the definitions of the roots that the coefficients abbreviate. */
  get roots(): Expr[] {
    return [...this.coordinates.longRoots].map(([name, root]) => this.number(`${name} = ${root}`));
  }

  /** Writes a sum of terms. A weight that is seen to be negative becomes a subtraction. */
  sum(terms: readonly Term[]): Expr {
    const { region } = this.obligation;
    const signed = terms.map(([weight, of]) => {
      const isNegative = !region.sign(weight) && region.sign(negate(weight)) !== undefined;
      const size = isNegative ? negate(weight) : weight;
      const factors = [...(of && region.equals(size, ONE) ? [] : [this.coefficient(size)]), ...(of ? [of] : [])];
      return { isNegative, expr: factors.length > 1 ? apply('multiply', factors) : factors[0] };
    });
    const [first, ...others] = signed;
    if (!first) return literal(0);
    return others.reduce<Expr>(
      (total, { isNegative, expr }) => apply(isNegative ? 'subtract' : 'add', [total, expr]),
      first.isNegative ? apply('negate', [first.expr]) : first.expr,
    );
  }

  /** Writes a vector in terms of the basis. */
  combination(vector: ProofVector): Expr {
    return this.sum([...this.visible(vector)].map(([basis, weight]) => [weight, this.basis(basis)]));
  }

  /** Writes a vector as a formula of the theorem, if it has one in a run. */
  formula(vector: ProofVector, run: SymbolicRun): Expr {
    const own = this.known.filter((entry) => entry.run === run && !entry.round);
    return this.find(this.visible(vector), own)?.expr ?? this.combination(vector);
  }

  /**
   * Returns the values of the variables and of the random answers in some formulas. A point is taken relative to x*.
   */
  valuesIn(formulas: readonly Expr[]): KnownVector[] {
    const { space, problem } = this.obligation;
    // The point of an oracle call stays as it is written.
    const partsOf = (expr: Expr): Expr[] => [expr, ...(expr.op === 'oracle' ? [] : expr.args.flatMap(partsOf))];
    const parts = formulas.flatMap(partsOf);
    const isUsed = (expr: Expr): boolean =>
      expr.op === 'variable'
        ? parts.some(
            (part) =>
              part.op === 'variable' &&
              part.variable === expr.variable &&
              IR.isSame(part.args.at(-1)!, expr.args.at(-1)!),
          )
        : IR.isQuery(expr, 'sample', 'gradient') && parts.some((part) => IR.isSame(part, expr));
    const solution = this.known.find(({ expr }) => IR.isQuery(expr, 'minimizer'));
    const [center] = problem.center.keys();
    return this.known
      .filter(({ expr, round }) => !round && isUsed(expr))
      .map((entry) =>
        solution && entry.vector.has(center)
          ? {
              ...entry,
              expr: apply('subtract', [entry.expr, solution.expr]),
              vector: space.subtract(entry.vector, problem.center),
            }
          : entry,
      );
  }

  private atom(atom: Atom, run: SymbolicRun): Expr | undefined {
    if (atom === CONSTANT) return undefined;
    if (atom.name === 'norm') return magnitude(this.formula(atom.operands[0], run));
    const { statement } = this.obligation.setting;
    const { objective, iterate } = statement.rule.notation;
    if (atom.name === 'f*') return this.obligation.parse(`${objective}*`);
    // The value of a function is stored relative to its value at x*.
    const isComposite = statement.assumptions.has('composite');
    const name = { 'value of f': objective, 'value of h': 'h' }[atom.name] ?? reject(`${atom.name} has no formula`);
    const atCenter = isComposite ? `${name}(${iterate}*)` : `${name}*`;
    const of = { name, symbol: atom.name.at(-1)!, role: name === objective ? 'objective' : 'regularizer' } as const;
    const details = { of, type: SCALAR, span: build.NOWHERE };
    const value = build.oracle('value', [this.formula(atom.operands[0], run)], details);
    const hasCenter = isComposite || statement.assumptions.hasMinimum;
    return hasCenter ? apply('subtract', [value, this.obligation.parse(atCenter)]) : value;
  }

  /** Splits a form into squares of either sign, inner products and numbers. The latest vectors are eliminated first. */
  private terms(form: Form, run: SymbolicRun): Term[] {
    const { space, region } = this.obligation;
    const u = space.basis.findLast((basis) => rowOf(form, basis).size > 0);
    if (!u) return [...form].map(([atom, weight]) => [weight, this.atom(atom, run)]);
    const row = rowOf(form, u);
    const weight = row.get(u);
    const ratios = [...row].map(([v, entry]) => {
      const ratio = v === u ? ONE : weight && divide(region, region.multiply(entry, fraction(1, 2)), weight);
      return [v, ratio] as const;
    });
    if (weight && ratios.every(([, ratio]) => ratio)) {
      const vector = new Map(ratios) as ProofVector;
      const rest = space.add(form, space.inner(vector, vector), negate(weight));
      return [[weight, squared(magnitude(this.combination(vector)))], ...this.terms(rest, run)];
    }
    const product = apply('inner', [this.basis(u), this.combination(row)], SCALAR);
    return [[ONE, product], ...this.terms(space.subtract(form, space.inner(single(u), row)), run)];
  }

  form(form: Form, run: SymbolicRun): Expr {
    return this.sum(this.terms(form, run));
  }

  /** Writes `form >= 0` with the negative terms on the left. */
  relation({ form, isEquation }: ProofRelation, run: SymbolicRun): Expr {
    const { region } = this.obligation;
    const terms = this.terms(form, run);
    const negative = terms.filter(([weight]) => !region.sign(weight) && region.sign(negate(weight)));
    const left = this.sum(negative.map(([weight, of]) => [negate(weight), of]));
    const right = this.sum(terms.filter((term) => !negative.includes(term)));
    return apply(isEquation ? '=' : '<=', [left, right], SCALAR);
  }
}
